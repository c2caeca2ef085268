/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the recording of a cluster. */

#pragma once

#include "base/error.h"

struct arena;
struct owners_slot;
struct settings;
struct site_id;

/* Returns where the recording of a cluster is written: below --recordings, else for root below /var/lib/holter, else in
 * the user's state directory. NULL with `err` if there is no place for it. */
const char *recordings_path(const struct settings *settings, const struct site_id *site,
			    struct arena *arena, struct error *err);

/* The kind of state that a recorder claims. False with `err` if there is no place for it. */
bool recordings_get_slot(const struct settings *settings, struct owners_slot *slot,
			 struct arena *arena, struct error *err);

/* Like recordings_path(), for a recorder: from now on, the recording is this cluster's alone. */
const char *recordings_claim(const struct settings *settings, const struct site_id *site,
			     struct arena *arena, struct error *err);

/* Saves what the recorder has learned about the cluster, so that other routes find `path` too. */
void recordings_note_owner(const char *path, const struct site_id *site);

/* Returns the recording that exists: the one above, else that of the service. NULL with `err` if there is none. */
const char *recordings_find(const struct settings *settings, const struct site_id *site,
			    struct arena *arena, struct error *err);

/* The same, but where no source is given and this host is in no known cluster, as on a jump host,
 * the first recording without a name is meant. */
const char *recordings_find_or_default(const struct settings *settings, const struct site_id *site,
				       struct arena *arena, struct error *err);

/* Makes the recording of an unnamed cluster available under the cluster's own name, by a symbolic link, so that it is also found once
 * the configuration has that name. Returns the link; NULL if the name is taken by something else, or the link cannot be made. */
const char *recordings_link(const char *path, const char *name, struct arena *arena);

/* Watches for a failing recorder of a cluster on this host: the user's own, or the service. Either
 * may start later. It lives in `arena`, and borrows `site`. */
struct recordings_watch;
struct recordings_watch *recordings_watch_new(const struct settings *settings,
					      const struct site_id *site, struct arena *arena);

/* False with `err` if one is running, but is hung or cannot write. Call it each second. */
bool recordings_check_recorders(struct recordings_watch *watch, struct error *err);
