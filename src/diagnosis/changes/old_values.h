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
#define OLD_VALUE_KINDS(X) \
	X(OLD_VALUE_PARAMETER, "parameter") /* `name` of resource `owner` */ \
	X(OLD_VALUE_META, "meta-attribute") /* likewise */ \
	X(OLD_VALUE_OPERATION, \
	  "operation") /* `name` of its operation `part`, as in "monitor:10s" */ \
	X(OLD_VALUE_CONSTRAINT, \
	  "constraint") /* id `name`, on `owner` and `part`; values are XML */ \
	X(OLD_VALUE_PROPERTY, "property") /* `name` */ \
	X(OLD_VALUE_NODE_ATTRIBUTE, "node-attribute") /* `name` of node `owner` */ \
	X(OLD_VALUE_DEFAULT, "default") /* `name` in `part`: "rsc_defaults" or "op_defaults" */ \
	X(OLD_VALUE_RUNTIME, \
	  "haproxy-runtime") /* `name` of proxy `owner`, or its server `part` */ \
	X(OLD_VALUE_FILE, "file") /* a line in section `part` of file `name` on host `owner` */

#define X(id, word) id,
enum old_value_kind { OLD_VALUE_KINDS(X) OLD_VALUE_KIND_COUNT };
#undef X

struct old_value {
	enum old_value_kind kind;
	const char *owner; /* or NULL, as `part` */
	const char *part;
	const char *name;
	const char *was; /* NULL: it was not set; if `is` is NULL too, neither is known */
	const char *is; /* NULL: it was deleted */
	const char *by; /* "root via crm_resource on node1"; NULL: unknown */
	const char *action; /* that made it, as by action_note_author(); NULL: none is known to */
	int64_t at_ms; /* or CLOCK_UNKNOWN */
	int64_t earlier_ms; /* that of the setting's change before it; 0: none is known */
	bool is_intended; /* no one else can have made it during `action` */
	bool was_failing; /* its resource was down with the former value too */
	bool is_recalled; /* it was read from the cluster's files, and not observed */
	bool is_return; /* it has restored an earlier value, so it may have been a fix */
};

/* Zero-initialize it. */
struct old_values {
	struct vec kept; /* private; see old_values_at() */
	struct old_value
		*latest; /* the last change, even if it has left no value to keep; or NULL */
	struct arena *latest_arena;
	bool is_new; /* the rules have not run since the last change */
};

/* Adds a copy of a change. The changes of one setting must be in order. */
void old_values_note(struct old_values *old_values, const struct old_value *change);

/* Adds the differences between two readings, and credits changes to the actions in the newer one.
 * A change keeps its action when the cluster no longer has the note. */
void old_values_compare(struct old_values *old_values, const struct cluster *before,
			const struct cluster *now, int64_t now_ms);

/* The login if the CIB's change at this time is the latest here, and an action made it;
 * else NULL. */
const char *old_values_operator(const struct old_values *old_values, int64_t changed_ms);

/* Adds the differences between two saved versions of the CIB; `newer` was written at `at_ms`. */
void old_values_recall(struct old_values *old_values, const struct cib *older,
		       const struct cib *newer, int64_t at_ms);

static inline size_t old_values_count(const struct old_values *old_values)
{
	return old_values->kept.count;
}

/* Valid until the next change is added. */
const struct old_value *old_values_at(const struct old_values *old_values, size_t index);

/* A copy whose strings are in the arena. */
struct old_value *old_values_copy(const struct old_value *old_value, struct arena *arena);

/* Whether the setting still has the value that the change gave it. */
bool old_values_is_in_effect(const struct old_value *old_value, const struct cib *cib);

const char *old_values_kind_word(enum old_value_kind kind);

/* OLD_VALUE_KIND_COUNT: there is no such kind. */
enum old_value_kind old_values_kind_find(const char *word);

void old_values_done(struct old_values *old_values);
