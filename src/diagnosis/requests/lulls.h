/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The times in which a backend got no request. Its clients may have paused, or been unable to reach
 * it, and only their habits tell which. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

/* Times are those of readings, or 0. Zero-initialize it. */
struct lulls {
	int64_t used_ms; /* of the last one with a new request */
	/* The latest lull that followed a success. No request came between the first two. */
	int64_t from_ms;
	int64_t to_ms;
	int64_t resumed_ms;
	bool is_unusual; /* it was far longer than the clients' pauses */
	double longest_ms[2]; /* of the clients' own pauses; they fade with time */
};

/* Notes that requests have come between two readings. `served_ms` is the last earlier reading with
 * a success. A lull during a known fault is no habit of the clients. */
void lulls_note_requests(struct lulls *lulls, int64_t before_ms, int64_t now_ms, int64_t served_ms,
			 bool has_fault);

/* For how long the clients are used to pausing. A single lull may have been an unseen outage. */
static inline int64_t lulls_usual_ms(const struct lulls *lulls)
{
	return (int64_t)lulls->longest_ms[1];
}
