/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers a backend's latest time without requests, and how long such times usually are. */

#include "diagnosis/requests/lulls.h"

#include <math.h>

#include "base/clock.h"

#define FADES_MS (30.0 * CLOCK_MINUTE_MS)

void lulls_note_requests(struct lulls *lulls, int64_t before_ms, int64_t now_ms, int64_t served_ms,
			 bool has_fault)
{
	const int64_t used_ms = lulls->used_ms;
	double *longest = lulls->longest_ms;
	if (now_ms <= used_ms)
		return;
	lulls->used_ms = now_ms;
	const double kept = FADES_MS / (FADES_MS + (double)(now_ms - used_ms));
	longest[0] *= kept;
	longest[1] *= kept;
	if (used_ms == 0 || before_ms <= used_ms || served_ms < used_ms)
		return;
	lulls->from_ms = used_ms;
	lulls->to_ms = before_ms;
	lulls->resumed_ms = now_ms;
	const double ms = has_fault ? 0 : (double)(before_ms - used_ms);
	lulls->is_unusual = ms > 2 * longest[1];
	longest[1] = fmax(longest[1], fmin(longest[0], ms));
	longest[0] = fmax(longest[0], ms);
}
