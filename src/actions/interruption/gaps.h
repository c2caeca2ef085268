/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads each service's gaps from a schedule: the times in which no host has all of its parts. */

#pragma once

#include "actions/interruption/pace.h"

struct schedule;
struct used_services;

struct gaps {
	int64_t total_ms; /* of those that end */
	int64_t begin_ms; /* of the first, if there is one */
	uint32_t count;
	bool lasts; /* the last one does not end */
	bool guessed; /* their length depends on a guess; valid for PACE_MOST */
};

/* Returns an item for each service, in the schedule's arena. The schedule's order must be that of
 * `pace`. A service has no gap before it has first been up. */
struct gaps *gaps_find(const struct schedule *s, const struct used_services *services,
		       enum pace pace);
