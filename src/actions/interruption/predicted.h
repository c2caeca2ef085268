/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts the gaps of each service while transitions run: times in which no node has all of its parts. A server may
 * stop answering as soon as its stop begins; an address answers until its stop has ended. A live migration is no gap. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/interruption/course.h"

struct cluster;
struct used_services;

/* A transition with the times of its actions. */
struct run_transition {
	const struct transition *transition;
	const struct course_step *steps;
};

struct predicted {
	int64_t total_ms; /* of gaps that end */
	int64_t begin_ms; /* of the first gap, or -1 */
	uint32_t count;
	bool lasts; /* the last gap does not end */
	bool guessed; /* their length depends on a guess */
};

/* Sets the gaps of each service. The nodes in `lost` are lost at the start. */
void predicted_find(const struct cluster *cluster, const struct used_services *services,
		    const struct run_transition *runs, size_t run_count, const char *const *lost,
		    size_t lost_count, struct predicted *out);
