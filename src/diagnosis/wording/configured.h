/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The configuration of a CIB as a list of its elements (history/timeline/cib_configured.c), and its differences from another one in
 * words: for a time line, and for `holter diff`. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "model/severity.h"

struct bytes;

enum configured_owner {
	OWNED_BY_CLUSTER = 0, /* a property */
	OWNED_BY_NODE,
	OWNED_BY_RESOURCE,
	OWNED_BY_NONE, /* defaults, constraints … */
};

/* Hashes that show whether an element has changed. */
struct configured_hash {
	uint32_t all;
	uint32_t open; /* all but secrets */
	bool is_masked; /* its secrets are hidden already, as in a recording: whether they have changed is not known */
};

/* An element with an id. Strings are borrowed, and NULL if there is none. */
struct configured_item {
	const char *id;
	const char *key; /* of a pair: its name and owner. Several pairs can have the same */
	const char *element; /* "nvpair", "rsc_location" … */
	const char *name; /* of a pair */
	const char *value; /* of a pair */
	const char *says; /* the attributes of an element that is no pair; or NULL */
	const char *resource; /* CONSTRAINTS: the one that it restricts, rsc or then */
	bool is_parameter; /* of a resource's agent */
	bool is_meta; /* a meta attribute of a resource */
	bool is_private; /* its agent declares the value a secret */
	bool bans; /* it can keep a resource from running */
	const char *owner; /* a node's or resource's name */
	enum configured_owner owned_by;
	bool shell; /* only holds other elements */
	int32_t parent; /* the index of the element around it that is no shell, or -1 */
	struct configured_hash hash;
};

struct configured {
	struct vec items; /* struct configured_item */
	struct map ids; /* of elements without a key */
	struct map pairs; /* the ids of those with one */
};

void configured_done(struct configured *configured);

/* Begins another attribute of an element, "score"; the caller appends its value. */
void configured_begin_attribute(struct bytes *out, const char *name);

enum configured_edit {
	CONFIGURED_ADDED,
	CONFIGURED_CHANGED,
	CONFIGURED_DELETED,
	CONFIGURED_REORDERED
};

/* Gets an element that was edited. A reordered pair takes effect now, and `before` did. Else `before` is the earlier element,
 * or NULL. */
typedef void (*configured_taker)(void *user, const struct configured_item *item,
				 enum configured_edit what, const struct configured_item *before);

/* Calls `take` for each difference, except elements that came or went with the one around them, and values that agents
 * store. */
void configured_each(const struct configured *older, const struct configured *newer,
		     configured_taker take, void *user);

/* Whether nothing differs, not even the values that agents store. */
bool configured_is_same(const struct configured *older, const struct configured *newer);

/* The size of the words for one change: names are not shortened, so that they can be copied. */
#define CONFIGURED_TEXT_SIZE 512

/* Describes an element that was "added", "changed", "deleted" or "reordered": "standby of node2 set to "on", was "off"",
 * "constraint off added (resource web, node n1)". `before` is as for a taker. */
void configured_text(const struct configured_item *item, enum configured_edit what,
		     const struct configured_item *before, char *out, size_t size);

/* The severity of a change: a warning if the setting keeps the cluster from doing its work. */
enum severity configured_severity(const struct configured_item *item, enum configured_edit what);

/* The name by which a program finds the element, as in `changed` of holter-events/1: "standby@node2", or the id if it is no
 * option. Returns the length that it needs. */
size_t configured_item_name(const struct configured_item *item, char *out, size_t size);

/* Whether an attribute of a node means something to a person: scores, counters and marks of agents do not. */
bool configured_is_meaningful(const char *attribute);

/* Pacemaker runs no monitors while a resource, its node or the cluster is in maintenance. */
enum configured_watch { WATCH_AS_BEFORE = 0, WATCH_ENDS, WATCH_BEGINS };

/* Bytes that no XML has. */
#define CONFIGURED_CELL "\x1f"
#define CONFIGURED_END  "\x1e"

struct configured_change {
	char text[4 * CONFIGURED_TEXT_SIZE]; /* "standby=on for node2"; "" if nothing differs */
	const char *node; /* if all differences are of one */
	const char *resource;
	size_t count;
	enum severity severity; /* of the worst */
	enum configured_watch watch;
	bool by_drbd; /* it only adds DRBD's fencing constraints, which a handler does, not a person */
	char names[CONFIGURED_TEXT_SIZE]; /* "standby@node2 maintenance-mode", as far as they fit */
	/* The settings among them: for each its kind, owner, part, name, value and former value, as in history/timeline/events_wire.h. */
	char settings[2 * CONFIGURED_TEXT_SIZE];
};

/* Whether the settings of an event, which may be NULL, have one of this kind (diagnosis/changes/old_values.h). */
bool configured_has_setting(const char *settings, const char *kind);

/* Adds an element to a change, as a taker gets it. */
void configured_add(struct configured_change *change, const struct configured_item *item,
		    enum configured_edit what, const struct configured_item *before);

void configured_compare(const struct configured *older, const struct configured *newer,
			struct configured_change *change);
