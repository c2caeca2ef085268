/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judges the readings of one row as a periodic check does, without a history. */

#pragma once

#include "diagnosis/requests/request_series.h"

/* Call it after each reading. */
static inline void series_feed(struct request_series *series, const struct served_proxy *served)
{
	const struct request_increase more = request_series_count(served, 0);
	series->type = served->proxy->row->type;
	if (served->readings->previous.ms < 0)
		request_series_seed(series, &more, DETECTOR_PERIODIC);
	else
		request_series_add(series, &more, DETECTOR_PERIODIC);
}
