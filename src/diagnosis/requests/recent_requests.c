/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Averages the rate of requests, with an exponential decay. */

#include "diagnosis/requests/recent_requests.h"

#include <math.h>

#include "base/clock.h"

#define RECENT_MS (10.0 * CLOCK_MINUTE_MS)

void recent_requests_add(struct recent_requests *recent, double good, double failed, int64_t ms)
{
	const double kept = RECENT_MS / (RECENT_MS + (double)ms);
	*recent = (struct recent_requests){ recent->good * kept + good,
					    recent->failed * kept + failed,
					    recent->ms * kept + (double)ms };
}

double recent_requests_expect(const struct recent_requests *recent, int64_t ms)
{
	return recent->good * (double)ms / fmax(recent->ms, 1);
}
