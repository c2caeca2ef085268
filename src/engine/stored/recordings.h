/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the recording of a cluster. */

#pragma once

#include "base/error.h"

struct arena;
struct settings;

/* Returns where the recording of a cluster is written: below --recordings, else for root below /var/lib/holter, else in
 * the user's state folder. `cluster` is its name (fleet_name()). NULL with `err` if there is no place for it. */
const char *recordings_path(const struct settings *settings, const char *cluster,
			    struct arena *arena, struct error *err);

/* Returns the recording that exists: the one above, else that of the service. NULL with `err` if there is none. */
const char *recordings_find(const struct settings *settings, const char *cluster,
			    struct arena *arena, struct error *err);

/* Makes the recording of the unnamed cluster available under the cluster's own name, by a symbolic link, so that it is also found once
 * the configuration has that name. Returns the link; NULL if the name is taken by something else, or the link cannot be made. */
const char *recordings_link(const struct settings *settings, const char *name, struct arena *arena);

/* Watches for a failing recorder of a cluster on this host: the user's own, or the service. Either
 * may start later. It lives in `arena`. */
struct recordings_watch;
struct recordings_watch *recordings_watch_new(const struct settings *settings, const char *cluster,
					      struct arena *arena);

/* False with `err` if one is running, but is hung or cannot write. Call it each second. */
bool recordings_check_recorders(struct recordings_watch *watch, struct error *err);
