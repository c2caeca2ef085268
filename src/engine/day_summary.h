/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability of resources and servers in the last day or month, from the cluster's recording. Runs `holter
 * report` in a process of its own, again from time to time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct day;
struct io;
struct day_summary;

/* Its strings are borrowed. */
struct day_summary_options {
	struct io *io;
	const char *path; /* of the recording */
	const char *const *words; /* from engine_report_options() */
	int64_t length_ms;
	int64_t timeout_ms;
	uint64_t state; /* see day_summary_tick() */
	bool takes_turns; /* with those of other clusters, so that only two reports run at once */
	void (*changed)(void *user); /* called from the loop for each new summary */
	void *user;
};

struct day_summary *day_summary_new(const struct day_summary_options *options);
void day_summary_free(struct day_summary *summary); /* cancels the request; NULL is fine */

/* Asks again when that is due; call it each second. It is due early if `state` has changed.
 * NULL is fine. */
void day_summary_tick(struct day_summary *summary, uint64_t state);

/* Whether the first question has been answered or has failed. True for NULL. */
bool day_summary_is_done(const struct day_summary *summary);
void day_summary_give_up(struct day_summary *summary); /* NULL is fine */

/* The newest summary, or NULL. Valid until the loop runs again. */
const struct day *day_summary_get(const struct day_summary *summary);

/* Parses a report in the format holter-report/1; NULL if it has another one. Also for tests. */
struct day *day_summary_read(const char *text, size_t len, int64_t length_ms, struct arena *arena);
