/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability of resources and servers in the last day or month, from the cluster's recording. Runs `holter
 * report` in a process of its own, again from time to time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/query.h"

struct arena;
struct day;
struct day_summary;

/* Its strings are borrowed. */
struct day_summary_options {
	struct query_scheduler *scheduler;
	enum query_id id;
	const char *path; /* of the recording */
	const char *const *words; /* from engine_report_options() */
	int64_t length_ms;
	bool is_sparing; /* nobody has asked for this recording, so its reports must cost next to nothing */
	uint64_t state; /* see day_summary_tick() */
	void (*changed)(void *user); /* called from the loop for each new summary */
	void *user;
};

struct day_summary *day_summary_new(const struct day_summary_options *options);
void day_summary_free(struct day_summary *summary); /* cancels the request; NULL is fine */

/* Call it each second. The summary is renewed early if `state` has changed. NULL is fine. */
void day_summary_tick(struct day_summary *summary, uint64_t state);

/* Runs no report until the next tick. NULL is fine. */
void day_summary_pause(struct day_summary *summary);

/* The newest summary, or NULL. Valid until the loop runs again. */
const struct day *day_summary_get(const struct day_summary *summary);
