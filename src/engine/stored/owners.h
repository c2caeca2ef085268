/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides under which name a cluster's state is stored. The first cluster that writes a kind of
 * state owns its usual name, which earlier releases used for all. Any other gets "NAME-HASH".
 * The file ".owners" of each directory lists them: see doc/formats/README.md. */

#pragma once

#include "engine/stored/site.h"

/* A kind of state. */
struct owners_slot {
	const char *directory; /* NULL: the user's state directory */
	const char *kind;
	const char *usual; /* the name that is used unless another cluster owns it */
	bool is_per_name; /* `usual` is the cluster's own name; state under another is not its */
	/* For state that a running process keeps to itself, or NULL. A new route takes over no state
	 * that is in use, since it may be that of a clone. */
	bool (*is_in_use)(const struct owners_slot *slot, const char *name);
};

/* Accepted findings go with the acknowledgments. */
#define OWNERS_ACKS(name) (&(const struct owners_slot){ NULL, "acks", name, true, NULL })
#define OWNERS_TEMP_CHANGES(name) \
	(&(const struct owners_slot){ NULL, "stopgaps", name, true, NULL })

/* The journal, the lock of an action, and the copy of a job's state. */
#define OWNERS_ACTIONS(name) (&(const struct owners_slot){ NULL, "actions", name, true, NULL })

/* Returns the name for a site's state, which is its configured one if it has that. */
const char *owners_find(const struct owners_slot *slot, const struct site_id *site,
			struct arena *arena);

/* Notes that the state under a name is this site's. A failure is only logged, since the state's own
 * writer will report it. */
void owners_note(const struct owners_slot *slot, const struct site_id *site, const char *name);

/* Does both at once, before state is written. */
const char *owners_claim(const struct owners_slot *slot, const struct site_id *site,
			 struct arena *arena);

/* Whether no owner has been read by one of the site's routes, but a reading could show it to be
 * one of them. */
bool owners_is_new_route(const struct owners_slot *slot, const struct site_id *site);

/* The names besides `name` whose state may be this site's: "local, local-1f2e3d4c", or NULL. */
const char *owners_list_others(const struct owners_slot *slot, const struct site_id *site,
			       const char *name, struct arena *arena);

/* Whether another cluster owns a name. */
bool owners_is_foreign(const struct owners_slot *slot, const struct site_id *site,
		       const char *name);

/* site_of_settings(), and what this user's earlier readings by the same route have shown. */
struct site_id owners_recall(const struct cluster_settings *settings);

/* Turns an implied site into the only cluster that this user has stored state of, unless that
 * includes this host. False if there are several. */
bool owners_resolve(struct site_id *site);

/* Changes with the list in the user's state directory. */
uint64_t owners_stamp(void);
