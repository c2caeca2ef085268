/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Chooses the clusters for a run from the configuration, and makes their settings. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "config/cluster.h"
#include "config/config_file.h"
#include "model/snapshot.h"

struct arena;

/* The inputs of the choice, all borrowed. */
struct choice {
	const struct config_file *files; /* in the order of reading */
	size_t file_count;
	const char *const *dirs; /* directories (`include`) whose files are among them */
	size_t dir_count;
	const char *exec_refused_by; /* the first file with allow-exec = no, or NULL */
	const char *const *names; /* from the user; none: all */
	size_t name_count;
	const char *targets; /* lists of hosts to follow (config/targets.h); NULL: none */
	const char *filter; /* for names and labels; NULL: none */
	const char *follow_login_file; /* for followed clusters without a login; or NULL */
	const char *follow_ca_file; /* for those without an authority; or NULL */
	struct permits permits;
};

struct chosen {
	struct cluster_settings *clusters;
	size_t count;
};

/* Whether the files or lists contain any cluster. */
bool chosen_has_clusters(const struct choice *choice);

/* Makes the settings of the clusters, in the order of the names or of the configuration; they live in `arena`. False with `err`
 * if one is invalid, or none is left. */
bool chosen_make(const struct choice *choice, struct arena *arena, struct chosen *out,
		 struct error *err);

/* Adds the common settings: for applications, and for followed clusters. Refuses sources that the files forbid. */
bool chosen_finish(const struct choice *choice, struct arena *arena, const struct chosen *chosen,
		   struct error *err);

/* A hash that changes when a file or list with clusters changes, appears or disappears. */
uint64_t chosen_stamp(const struct choice *choice);

/* Copies a cluster into another arena. The common settings are those from the start. NULL with `err`. */
const struct cluster_settings *chosen_copy(const struct choice *choice,
					   const struct cluster_settings *cluster,
					   struct arena *arena, struct error *err);
