/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The definition of flapping. Something flaps once it has failed several times within a window, and
 * until it has been quiet for a while. Planned changes are not failures. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define FLAPPING_FAILURES  3
#define FLAPPING_WINDOW_MS INT64_C(600000)

#define FLAPPING_KEPT 8

/* What is counted. The more common a failure is on a healthy site, the shorter its window. */
enum flapping_kind {
	FLAPPING_OUTAGES, /* of a server or a service */
	FLAPPING_CHANGES, /* of state, two for each outage */
	FLAPPING_DROPS, /* of a link or a host */
	FLAPPING_PROBES, /* failed attempts */
	FLAPPING_INTERMITTENT_FAILURES, /* failed or slow checks and connections of a server in rotation */
	FLAPPING_ALERTS, /* about anything but an outage */
};

/* The latest failures, oldest first, on any one clock. Zero-initialize it. */
struct flapping {
	size_t count;
	int64_t at_ms[FLAPPING_KEPT];
};

void flapping_add(struct flapping *flapping, int64_t now_ms);

/* Notes that the last failure continues, or adds the first. */
void flapping_prolong(struct flapping *flapping, int64_t now_ms);

/* The time of the last failure, or -1. */
int64_t flapping_last_ms(const struct flapping *flapping);

/* The failures within the last window; 0 after a quiet period. */
size_t flapping_count(const struct flapping *flapping, enum flapping_kind kind, int64_t now_ms);

/* Whether the last window has enough failures. */
bool flapping_is_frequent(const struct flapping *flapping, enum flapping_kind kind, int64_t now_ms);

/* Whether any window since the last quiet period had. */
bool flapping_holds(const struct flapping *flapping, enum flapping_kind kind, int64_t now_ms);

/* The longer of the last two intervals since a quiet period, or 0. */
int64_t flapping_pace_ms(const struct flapping *flapping, enum flapping_kind kind);

/* Whether it holds, and has not missed two turns at its pace. This ends sooner, but only a caller
 * that sees each failure as it happens knows the pace. */
bool flapping_is_active(const struct flapping *flapping, enum flapping_kind kind, int64_t now_ms);
