/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares the age of a source's data with its poll interval. */

#include "report/tables/freshness.h"

#include "base/clock.h"

bool freshness_is_timely(const struct fetch_status *status, int64_t now_ms)
{
	const int64_t age_ms = fetch_age_ms(status, now_ms);
	/* In whole seconds, as ages are shown. */
	return status->state == FETCH_OK && !clock_stands() && status->interval_ms > 0 &&
	       age_ms >= 0 && age_ms / 1000 * 1000 <= 2 * status->interval_ms + FRESHNESS_SLACK_MS;
}

bool freshness_is_live(const struct fetch_status *status, int64_t now_ms)
{
	return freshness_is_timely(status, now_ms) && status->polled[0] == '\0';
}
