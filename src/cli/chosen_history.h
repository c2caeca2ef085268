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

/* Returns `path`, or the directory of the cluster's recording if that is NULL. NULL with `err` if
 * there is none. */
const char *chosen_recording_path(const struct settings *settings, const char *path,
				  struct error *err);

/* Opens `path`, or the cluster's recording if NULL; fetches it if another host records the cluster. NULL with `err`. */
struct saved_history *chosen_recording(const struct settings *settings, const char *path,
				       int64_t since_ms, struct error *err);
