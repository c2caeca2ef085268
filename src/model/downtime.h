/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When a service was down. Each source only reports what it saw, and how exactly; downtime_merge()
 * makes the outages that a card and an action's result show. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

/* In rising order of precedence: the closer to the clients, the better it knows when they were
 * served again. */
enum downtime_source { DOWNTIME_BY_PACEMAKER, DOWNTIME_BY_CHECKS, DOWNTIME_BY_REQUESTS };

/* The time of an end that has not come yet. */
#define DOWNTIME_OPEN INT64_MAX

/* A change was seen at `to_ms`, and happened at `from_ms` at the earliest. */
struct downtime_edge {
	int64_t from_ms;
	int64_t to_ms;
};

/* One source's observation, or an outage. */
struct downtime {
	struct downtime_edge began;
	struct downtime_edge ended;
	enum downtime_source source; /* the best one */
};

/* Replaces one service's observations, which have one clock, with its outages, in order. Returns
 * their number. */
size_t downtime_merge(struct downtime *items, size_t count);
