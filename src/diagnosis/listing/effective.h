/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The values that Pacemaker uses, and where each comes from. Results live in the arena, and borrow from the CIB. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/cib.h"

enum effective_origin {
	EFFECTIVE_OWN,
	EFFECTIVE_PARENT, /* the group, clone or bundle `from` */
	EFFECTIVE_TEMPLATE, /* `from`, which may also be a shared list of operations */
	EFFECTIVE_DEFAULTS, /* `from` is "rsc_defaults" or "op_defaults" */
	EFFECTIVE_FORCED, /* the setting `from` overrides what is configured */
	EFFECTIVE_BUILTIN, /* Pacemaker's default */
};

struct effective {
	const char *name;
	const char *value;
	enum effective_origin origin;
	const char *from;
	const struct cib_rule *rule; /* on which it depends, or NULL */
	int8_t applies; /* TRI_UNKNOWN: that depends on the node, or on a time zone or calendar */
	bool masked;
};

/* Of several with one name, the first that applies is used. Values that never apply are listed only for their owner. */
struct effectives {
	const struct effective *items;
	size_t count;
};

struct effective_context {
	const struct cib *cib;
	int64_t now_s; /* for rules; RULE_NO_TIME: unknown */
	bool builtin; /* also list Pacemaker's defaults; without it only the most important ones */
	struct arena *arena;
};

/* Parameters, utilization or node attributes. `r` is their resource, or NULL. */
struct effectives effective_pairs(const struct effective_context *c, const struct cib_resource *r,
				  const struct cib_pairs *pairs);

/* Defaults, whose rules depend on the resource. */
struct effectives effective_defaults(const struct effective_context *c,
				     const struct cib_pairs *pairs);

struct effectives effective_meta(const struct effective_context *c, const struct cib_resource *r);
struct effectives effective_properties(const struct effective_context *c);

struct effective_operation {
	const char *id; /* NULL: it is not configured */
	const char *name;
	struct effectives values;
};

/* The operations of a resource; with c->builtin also start and stop, which Pacemaker runs in any case. */
const struct effective_operation *effective_operations(const struct effective_context *c,
						       const struct cib_resource *r, size_t *count);

/* "own", "parent" …, as in the JSON. */
const char *effective_origin_name(enum effective_origin origin);
