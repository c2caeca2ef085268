/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resolves the references in a configuration: templates, the order of sets, and the ids that stand for several resources. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;
struct cib_rule;
struct cib_tags;
struct element;

/* A set of name/value pairs, among others of its kind. */
struct resolved_set {
	const struct element *set; /* see element_follow(); NULL: behind the last one */
	int64_t rank;
	size_t position; /* in the document */
};

/* The sets of a kind (SW_META_ATTRIBUTES …) below an element, which may be NULL: by descending score, and of equal ones the last in the
 * document first. For each name Pacemaker takes the first value. */
const struct resolved_set *cib_resolve_sets(const struct element *owner, int kind,
					    struct arena *arena);

/* The first pair of a set, or NULL. */
const struct element *cib_resolve_first_pair(const struct element *set);

/* The element of a bundle that describes its containers, or NULL. */
const struct element *cib_resolve_container(const struct element *bundle);

/* Merges a resource with its template; returns the element itself if it has none. NULL: the template is missing. */
const struct element *cib_resolve_template(const struct element *resource, struct arena *arena);

/* Reads a rule, with those that it refers to. `arena` must live as long as the document. */
const struct cib_rule *cib_resolve_rule(const struct element *element, struct arena *arena);

/* Lists the tags, and each template with the resources that are made from it: a constraint can name these by its id. */
struct cib_tags cib_resolve_tags(const struct element *configuration, struct arena *arena);
