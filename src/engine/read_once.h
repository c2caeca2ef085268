/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads every source of every cluster once, for commands that print and end. Read-only unless `acts` is set. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "model/world.h"

struct engine;
struct simulation;
struct io;
struct main_loop;
struct outcome;
struct read_once;
struct request;
struct settings;
struct source;

struct read_once_options {
	const struct simulation *simulation; /* or NULL */
	int64_t timeout_ms; /* limit for all sources; -1: their own limits */
	bool is_punctual; /* the limit is for the whole command, which ends a second before it */
	bool is_service; /* signals are taken as in struct main_loop_shutdown */
	const char *state; /* file with the histories of earlier runs, or NULL */
	bool acks; /* read the acknowledgements */
	/* Gets HAProxy's counts since this user's last such run, or within a second, and takes a
	 * longer look at what is suspicious. */
	bool counts;
	bool counts_anew; /* with `counts`: always within a second */
	bool acts; /* the caller may change the cluster afterward, if the settings allow it */
	bool exports; /* also ask for data that only metrics need */
	bool explains_fencing; /* wait some seconds for the logs after a recent fencing */
	bool recalls; /* wait some seconds for the events of the last day */
	bool wants_day; /* and for the summary of that day, if there is a recording */
};

/* The time that the sources get; -1: their own limits. */
int64_t read_once_limit_ms(const struct read_once_options *options);

/* How long a punctual command waits for a locked file, with `left_ms` of that time unused. */
int64_t read_once_patience_ms(int64_t left_ms);

/* Reads everything. NULL with `err` if the simulation cannot start. */
struct read_once *read_once_run(const struct settings *settings,
				const struct read_once_options *options, struct error *err);

/* Why the state file could not be used, so that the histories began anew; NULL: it was used, or there is none. */
const char *read_once_state_error(const struct read_once *reading);

/* Saves the histories for the next run. Keeps a damaged file under another name. Does not replace a file that could not
 * be read, which may be good. `is_late` tells whether it has failed only because the time limit cut
 * the wait for another writer short. */
bool read_once_save_state(const struct read_once *reading, const char *path, bool *is_late,
			  struct error *err);

/* Saves HAProxy's counters for the next run of this user. If that fails, that run counts anew. */
void read_once_save_counts(const struct read_once *reading);
void read_once_free(struct read_once *reading); /* NULL is fine */

/* The clusters that were read; valid until read_once_free(). */
struct world read_once_world(const struct read_once *reading);

/* How a source of that cluster was read, such as with sudo. NULL if it is off. */
const struct source *read_once_source(const struct read_once *reading, size_t cluster,
				      const struct snapshot_source *source);

/* For the state of its connections. */
const struct io *read_once_io(const struct read_once *reading);

/* Starts one more request over the connections that are open. `done` has been called when
 * read_once_wait() returns. That also invalidates read_once_world(). */
void read_once_query(struct read_once *reading, const struct request *request,
		     void (*done)(void *user, const struct outcome *outcome), void *user);
void read_once_wait(struct read_once *reading);

/* For a caller that goes on by itself. Running the loop invalidates read_once_world(). */
struct main_loop *read_once_loop(struct read_once *reading);
const struct engine *read_once_engine(const struct read_once *reading, size_t cluster);
