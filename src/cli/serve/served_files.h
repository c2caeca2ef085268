/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names under which `holter serve` stores a cluster's state, whichever route leads to it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "engine/stored/site.h"

struct fleet;
struct settings;

enum served_file { SERVED_OUTAGES, SERVED_MESSAGES, SERVED_FILE_COUNT };

/* Of a cluster without a configured name, which is then the only one. Zero-initialize it. */
struct served_files {
	struct site_id site; /* as it was last saved */
	const char *names[SERVED_FILE_COUNT]; /* NULL: not claimed */
	int routes; /* holds the name of the messages, if that is claimed; or -1 */
};

/* Call it before the loop begins: see new_route_identify(). The settings own the names. */
void served_files_claim(struct served_files *files, const struct settings *settings,
			bool has_messages);
void served_files_done(struct served_files *files);

const char *served_files_name(const struct served_files *files, enum served_file which,
			      const struct fleet *fleet, size_t index);

/* Saves what has been read of the cluster, so that other routes find its files. */
void served_files_note(struct served_files *files, const struct fleet *fleet);
