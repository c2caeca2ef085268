/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the saved history for a command: data that a live cluster has kept, a recording, a
 * directory or an archive. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "config/option.h"

struct cluster_settings;
struct saved_history;
struct settings;

/* A cluster of the settings, with the hosts of --hosts added. */
bool chosen_cluster(const struct settings *settings, size_t number,
		    struct cluster_settings *cluster, struct error *err);

/* Collects the saved history of the only cluster in the settings, including --hosts, as
 * collect_history(). */
struct saved_history *chosen_history(const struct settings *settings, int64_t since_ms,
				     struct error *err);

/* The index of the last CIB with its status, or SIZE_MAX. */
size_t chosen_last_cib(const struct saved_history *saved);

/* The end of the saved data: durations count back from there. */
int64_t chosen_end_ms(const struct saved_history *saved);

bool chosen_has_log(const struct saved_history *saved);

/* Prints what was cut or skipped on standard error, for output that has no place for it. */
void chosen_print_notes(const struct saved_history *saved);

/* Reads a time option; durations count from `now_ms`. Without the option, `out_ms` is not changed. */
bool chosen_moment(const struct settings *settings, enum option_id id, int64_t now_ms,
		   int64_t *out_ms, struct error *err);

/* The directory of the cluster's recording by `holter record`. NULL with `err` if there is none. */
const char *chosen_recording_path(const struct settings *settings, struct error *err);

/* The directory in which consoles have kept its history, or NULL. */
const char *chosen_watched_path(const struct settings *settings);

/* Whether a better source gives way to `other`, which covers far more of a span. Both may be NULL. */
bool chosen_gives_way(const struct saved_history *better, const struct saved_history *other,
		      int64_t from_ms, int64_t to_ms);

/* The history of the only cluster in the settings. Ends with chosen_past_done(). */
struct chosen_past {
	struct saved_history *saved; /* NULL: there is none, and `err` has the reason */
	struct saved_history *recording; /* besides the nodes' data in `saved`; or NULL */
	bool is_live; /* `saved` was just read from the cluster */
};

/* Reads what the nodes have kept, and the recording of a span: the recorder's, or that of the
 * consoles, which is the only one with --watched. It takes the place of the nodes if they have
 * nothing. */
struct chosen_past chosen_past_read(const struct settings *settings, int64_t from_ms, int64_t to_ms,
				    struct error *err);

/* The same, but a recorder's recording makes the nodes unnecessary. `err` is about that recording,
 * which users can start. */
struct chosen_past chosen_past_read_recorded(const struct settings *settings, int64_t from_ms,
					     int64_t to_ms, struct error *err);

void chosen_past_done(struct chosen_past *past);
