/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What this run was told: the configuration files and the command line, merged. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/error.h"
#include "config/cluster.h"
#include "config/option.h"
#include "config/own_command.h"
#include "ui/keymap.h"

struct arena;
struct choice;
struct zone;

/* More than any command takes, to say so; a job takes the names of many nodes. */
#define SETTINGS_ARGS_MAX 100

struct settings {
	struct arena *arena;
	const char *values[OPTION_COUNT];
	const char *origins[OPTION_COUNT]; /* "default", "command line", "FILE:LINE" */
	struct keymap keymap;
	const char *key_origins[BINDING_COUNT]; /* "default", "FILE:LINE" */
	struct own_command *commands; /* each has a key that is no action's */
	size_t command_count;
	size_t command_cap;
	struct own_job *jobs; /* of the configuration */
	size_t job_count;
	size_t job_cap;
	const char *exec_refused_by; /* the file that says allow-exec = no, or NULL */
	/* The arguments that are no options, of a subcommand that takes some; the other entries are
	 * NULL. */
	const char *args[SETTINGS_ARGS_MAX];
	size_t arg_count;
	struct cluster_settings *clusters; /* at least one */
	size_t cluster_count;
	const struct choice *choice; /* how they were found; NULL: the command line tells of them */
	unsigned command; /* what it was loaded with */
	int argc;
	char **argv;
};

/* Reads the system's, the user's and --config's file and then the command line. False with `err` for
 * anything that is not understood: holter never starts with half a configuration. --help and --version
 * are answered before anything is read: then only those values are set. */
bool settings_load(struct settings *settings, unsigned command, int argc, char **argv,
		   struct error *err);
void config_settings_done(struct settings *settings);

/* Loads them once more as they are now: files may have changed. */
bool settings_load_again(const struct settings *settings, struct settings *now, struct error *err);

/* Typed values. A duration that is not set gives `unset`. */
bool settings_bool(const struct settings *settings, enum option_id id);
int64_t settings_ms(const struct settings *settings, enum option_id id, int64_t unset);
int64_t settings_number(const struct settings *settings, enum option_id id);
const char *settings_text(const struct settings *settings, enum option_id id);

/* Whether the command line or a file sets an option, even to its default. */
bool settings_is_given(const struct settings *settings, enum option_id id);

/* For commands that work on a single cluster. False with `err` if there are several. */
bool settings_check_one_cluster(const struct settings *settings, struct error *err);

/* Whether nothing may act: the option says so, or the section of every cluster. */
bool settings_is_read_only(const struct settings *settings);

/* The zone that all clusters have, or NULL where they have several, or none. */
const struct zone *settings_zone(const struct settings *settings);

/* The words to start another subcommand with: `first`, of which those that are NULL are left out, what was told on our command line that it knows
 * too, and this cluster; NULL: none. NULL-terminated; all live in the arena. */
const char *const *settings_pass_on(const struct settings *settings, unsigned command,
				    const struct cluster_config *config, const char *const *first,
				    size_t count, struct arena *arena);

/* The options that select a cluster of the configuration file in another process, ended by NULL.
 * NULL for any other cluster. */
const char *const *settings_select_cluster(const struct settings *settings,
					   const struct cluster_settings *cluster,
					   struct arena *arena);

/* --print-config: each option of the subcommand with its value, where that came from and what it
 * means, then the clusters. Secrets are not printed. */
void settings_print(const struct settings *settings, unsigned command, FILE *out);
