/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts with Pacemaker's scheduler the effects of a command on each node of a job, before the job begins.
 * Warnings come from each node alone, on the cluster as it is now. If
 * the nodes return, outages come from a tour of all of them: what leaves one may have to leave the next. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct engine;
struct io;
struct job_forecast;
struct preview;

struct job_foreseen {
	const char *node;
	bool known; /* false: `text` has the reason */
	const char *text; /* "Short outage: web is interrupted for about 4 s" */
	const char *on_return; /* the same for its return; NULL: no outage, or unknown */
	const char *stops; /* "web stops, and no other node takes it"; NULL: nothing stops */
	const char *const *warnings; /* only those that no earlier node had */
	size_t warning_count;
};

struct job_forecast_options {
	struct io *io;
	struct engine *engine; /* of the cluster; it has been read */
	const char *command; /* "evacuate {node}" */
	const char *fixes; /* see struct plan */
	bool returns; /* the node comes back: count the interruptions by its return, too */
	/* Called from the loop: for each node, and after the last. */
	void (*foreseen)(void *user, const struct job_foreseen *node);
	void (*done)(void *user);
	void *user;
};

/* `nodes` are names with blanks between them. Copies the options. */
struct job_forecast *job_forecast_new(const struct job_forecast_options *options,
				      const char *nodes);
/* May call all callbacks before it returns. */
void job_forecast_start(struct job_forecast *forecast);
void job_forecast_free(struct job_forecast *forecast); /* NULL is fine */

/* All warnings so far, for job_run_options.known. Valid until the forecast is freed. */
const char *const *job_forecast_warnings(const struct job_forecast *forecast, size_t *count);

/* The first resource that runs now, but nowhere after the command: "web stops, and no other node takes it"; NULL: there is none. */
const char *job_forecast_stop(const struct preview *preview, struct arena *arena);

/* Whether `known` has a warning. Numbers in it, such as ages, may differ. */
bool job_forecast_has(const char *const *known, size_t count, const char *warning);

/* A sentence about the interruptions by all nodes together; NULL: there are none, or nothing is known. In the arena. */
const char *job_forecast_total(const struct job_forecast *forecast, struct arena *arena);

/* The warning for an unknown impact. It names no server, so that one confirmation covers a job
 * wherever the resources are by then. */
#define JOB_IMPACT_UNKNOWN \
	"impact unknown: not every effect can be predicted; holter do --preview shows why"
