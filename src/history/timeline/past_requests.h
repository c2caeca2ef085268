/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The request series of a recording. Releases up to ce83af368 stored only HAProxy's counters and
 * unjudged bursts, so diagnosis/requests/share_detector.h gives their verdict now. Pure. */

#pragma once

#include "history/recording/numbers.h"

struct purpose_declaration;

struct past_requests {
	struct numbers_source counters;
	const struct purpose_declaration *purposes; /* for the tolerated shares */
	size_t purpose_count;
};

/* Passes what was recorded in a span, in no order: to `traffic` the rows with TRAFFIC_ENDED and
 * TRAFFIC_FAILED, and to `failed` the warnings and critical alarms. Without a series, the rows of a
 * proxy in one HAProxy come together, the oldest first. */
void past_requests_read(const struct past_requests *requests, int64_t from_ms, int64_t to_ms,
			const struct numbers_taker *taker);
