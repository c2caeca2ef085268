/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A line of the palette: its commands, the names of entities, and running it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "model/world.h"

struct actor;
struct screen;
struct subject;
struct table;

/* Types of arguments, for their completion. */
enum palette_argument {
	PALETTE_NOTHING = 0,
	PALETTE_VIEW,
	PALETTE_CLUSTER,
	PALETTE_NODE,
	PALETTE_RESOURCE,
	PALETTE_SERVER,
	PALETTE_PARAMETER, /* of the resource in the argument before */
	PALETTE_META, /* the name of a meta attribute */
	PALETTE_PROPERTY,
	PALETTE_ATTRIBUTE, /* of nodes */
	PALETTE_OPERATION, /* of the resource in the argument before */
	PALETTE_ASSIGNMENT, /* "NAME=VALUE" for the operation in the argument before */
	PALETTE_CONSTRAINT,
	PALETTE_ENTITY, /* a node, resource, service or server */
	PALETTE_PROBLEM, /* "CODE:SUBJECT" */
	PALETTE_DURATION,
	PALETTE_COLUMN, /* of the table that is shown */
	PALETTE_THEME,
	PALETTE_TEXT, /* anything, to the end of the line */
	PALETTE_FILTER, /* the same, or one that was saved */
	PALETTE_FILE, /* a path, to the end of the line */
};

#define PALETTE_ARGUMENTS_MAX 3
#define PALETTE_TYPED_MAX     32

/* A command of the palette. It gets its arguments as words, split at blanks (PALETTE_TEXT, PALETTE_FILTER and PALETTE_FILE take the rest of
 * the line); as many as were typed, at most PALETTE_TYPED_MAX. */
struct palette_verb {
	const char *name; /* "standby" */
	enum palette_argument arguments[PALETTE_ARGUMENTS_MAX];
	bool repeats; /* the last argument can be repeated */
	const char *help; /* one line */
	/* Returns false with `err` if it fails: the palette stays open and shows that. */
	bool (*run)(void *user, struct screen *screen, const struct world *world, size_t count,
		    const char *const *arguments, struct error *err);
	void *user; /* argument of `run`; NULL: the actor's */
};

/* The commands that a screen has without an actor. */
const struct palette_verb *palette_screen_verbs(size_t *count);

/* Returns the command of this name, the screen's or the actor's, and the `user` for its `run`; NULL: there is none. `actor` may be NULL. */
const struct palette_verb *palette_verb_find(const struct actor *actor, const char *name,
					     void **user);

/* The type of an argument by its index, from 0. */
enum palette_argument palette_argument(const struct palette_verb *verb, size_t index);

/* Whether a line with only this word does something else than open the entity of this name. */
bool palette_is_command(const struct actor *actor, const char *name);

/* The name that an entity has in a line. `scratch` has SCRATCH_SIZE bytes. */
const char *palette_thing_name(const struct table *table, const struct world_cluster *wc,
			       size_t row, char *scratch);

/* Finds a table's entity by the name that it has in a line. */
bool palette_find_in(const struct world_cluster *wc, const struct table *table, const char *name,
		     struct subject *out);

/* Finds the node, resource, server or service of this name, in that order. */
bool palette_find_thing(const struct world_cluster *wc, const char *name, struct subject *out);

/* Runs a line: a command with its arguments, the name of a key's action, a view, a cluster, or an
 * entity, whose details are shown. Returns false with `err` if it is none of these, or fails. */
bool palette_run(struct screen *screen, const struct world *world, const char *line,
		 struct error *err);

/* "BACKEND/SERVER" in `scratch` (SCRATCH_SIZE bytes), or "" if that is too long. */
const char *palette_proxy_name(const struct hap_row *r, char *scratch);
