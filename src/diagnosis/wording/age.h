/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An age is the age of the statement beside it. Every output takes it from here. */

#pragma once

#include "model/live_incident.h"

struct age {
	int64_t since_ms; /* when the statement became true, or -1 */
	bool is_past; /* it is about a moment that is over, and not about a state */
	bool is_stated; /* the statement has its own time, so no note follows it */
};

/* That of a problem's own statement. */
struct age age_of_problem(const struct problems *problems, size_t index);

/* That of a root cause's line, which is only as old as the youngest problem that it names. */
struct age age_of_line(const struct problems *problems, size_t root);

/* Once an incident's cause is gone, its statement is that the cause is back. */
struct age age_of_incident(const struct live_incident *incident);

/* "for 3m"; "3m ago" if it is over, or "3m before" in a past state; "" if it has just begun, or the
 * time is not known. Returns `out`. */
char *age_text(struct age age, int64_t now_ms, char *out, size_t size);

/* The same, to follow a sentence: " (for 3m)". */
char *age_note(struct age age, int64_t now_ms, char *out, size_t size);

#define AGE_SIZE 48

#define AGE_TEXT(age, now_ms) age_text(age, now_ms, (char[AGE_SIZE]){ 0 }, AGE_SIZE)
#define AGE_NOTE(age, now_ms) age_note(age, now_ms, (char[AGE_SIZE]){ 0 }, AGE_SIZE)

struct rounded_time {
	int64_t number;
	const char *unit;
};

/* An estimate of downtime in whole seconds, or from two minutes on in whole minutes. `rounding_ms`
 * is 0 for a lower bound, 500 for a likely time and 999 for an upper bound. */
struct rounded_time age_round_estimate(int64_t ms, int64_t rounding_ms);
