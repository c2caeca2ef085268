/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A configuration as lines, which `holter config` prints and the console draws. Texts live in the arena or in the CIB, and are not cleaned. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "diagnosis/listing/selection.h"

enum listing_kind {
	LISTING_HEADING,
	LISTING_TITLE, /* of a resource or node */
	LISTING_ROW,
};

struct listing_line {
	enum listing_kind kind;
	bool has_gap; /* an empty line comes before it */
	int indent; /* column of the label */
	int text_indent; /* column of the text, also where it wraps */
	const char *label; /* or "" */
	const char *text;
	const char *note; /* where a value comes from, or an id; or NULL */
	const char *resource; /* that the line leads to, or NULL */
};

struct listing {
	const struct listing_line *lines;
	size_t count;
};

/* `now_s` is the time for rules, or RULE_NO_TIME. */
struct listing listing_make(const struct selection *selection, int64_t now_s, struct arena *arena);

/* Only the trees of what a resource depends on, and of what depends on it. */
struct listing listing_dependencies(const struct cib *cib, const struct cib_resource *r,
				    struct arena *arena);
