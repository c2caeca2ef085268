/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last change of each setting, with its former value. If something fails after a change, causes/ names it and offers to revert it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct arena;
struct cib;
struct cluster;

/* X(enumerator, word in JSON). The comment has the members that name the setting. */
#define FORMER_KINDS(X) \
	X(FORMER_PARAMETER, "parameter") /* `name` of resource `owner` */ \
	X(FORMER_META, "meta-attribute") /* likewise */ \
	X(FORMER_OPERATION, "operation") /* `name` of its operation `part`, as in "monitor:10s" */ \
	X(FORMER_CONSTRAINT, "constraint") /* id `name`, on `owner` and `part`; values are XML */ \
	X(FORMER_PROPERTY, "property") /* `name` */ \
	X(FORMER_NODE_ATTRIBUTE, "node-attribute") /* `name` of node `owner` */ \
	X(FORMER_DEFAULT, "default") /* `name` in `part`: "rsc_defaults" or "op_defaults" */ \
	X(FORMER_RUNTIME, "haproxy-runtime") /* `name` of proxy `owner`, or its server `part` */ \
	X(FORMER_FILE, "file") /* a line in section `part` of file `name` on host `owner` */

#define X(id, word) id,
enum former_kind { FORMER_KINDS(X) FORMER_KIND_COUNT };
#undef X

struct former {
	enum former_kind kind;
	const char *owner; /* or NULL, as `part` */
	const char *part;
	const char *name;
	const char *was; /* NULL: it was not set; if `is` is NULL too, neither is known */
	const char *is; /* NULL: it was deleted */
	const char *by; /* "root via crm_resource on node1"; NULL: unknown */
	int64_t at_ms; /* or CLOCK_UNKNOWN */
	bool was_failing; /* its resource was down with the former value too */
	bool is_recalled; /* it was read from the cluster's files, and not observed */
	bool is_return; /* it has restored an earlier value, so it may have been a fix */
};

/* Zero-initialize it. */
struct formers {
	struct vec kept; /* private; see formers_at() */
	bool is_new; /* the rules have not run since the last change */
};

/* Adds a copy of a change. The changes of one setting must be in order. */
void formers_note(struct formers *formers, const struct former *change);

/* Adds the differences between two readings. */
void formers_compare(struct formers *formers, const struct cluster *before,
		     const struct cluster *now, int64_t now_ms);

/* Adds the differences between two saved versions of the CIB; `newer` was written at `at_ms`. */
void formers_recall(struct formers *formers, const struct cib *older, const struct cib *newer,
		    int64_t at_ms);

static inline size_t formers_count(const struct formers *formers)
{
	return formers->kept.count;
}

/* Valid until the next change is added. */
const struct former *formers_at(const struct formers *formers, size_t index);

/* A copy whose strings are in the arena. */
struct former *formers_copy(const struct former *former, struct arena *arena);

/* Whether the setting still has the value that the change gave it. */
bool formers_is_in_effect(const struct former *former, const struct cib *cib);

const char *formers_kind_word(enum former_kind kind);

/* FORMER_KIND_COUNT: there is no such kind. */
enum former_kind formers_kind_find(const char *word);

void formers_done(struct formers *formers);
