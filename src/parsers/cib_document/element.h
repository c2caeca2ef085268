/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The configuration of a CIB as a tree, with the names of words.h. Elements that Pacemaker makes itself (a bundle's containers, a guest's
 * connection) are added in the same way. */

#pragma once

#include <stddef.h>

#include "parsers/cib_document/words.h"

struct arena;
struct bytes;
struct cib_rule;

struct element_attribute {
	int word; /* as that of an element */
	const char *name;
	const char *value;
};

struct element {
	int word; /* XML_WORD_UNKNOWN: words.h does not have its name */
	const char *name; /* the unknown name, if the reader keeps it; else NULL */
	size_t attribute_count;
	struct element_attribute *attributes;
	struct element *parent; /* of a copy, that of the original */
	const struct element *named; /* by its id-ref or template; NULL: there is none */
	const struct cib_rule *rule; /* see cib_resolve_rule(); NULL: not read yet */
	struct element *child; /* the first one */
	struct element *last; /* the last child */
	struct element *next;
};

/* The name of a word in the document. */
const char *element_word(int word);

/* The names that a reader must know, with NULL in place of the others. */
void element_words(enum word_use use, const char *out[SW_COUNT]);

/* The value of an attribute, or NULL. `element` may be NULL. */
const char *element_get(const struct element *element, int word);

/* The first child of this name, and the next sibling of the same name; or NULL. */
const struct element *element_child(const struct element *parent, int word);
const struct element *element_next(const struct element *element);

/* As element_child(), for code that changes the child. */
struct element *element_mutable_child(struct element *parent, int word);

/* The first child of any name, or NULL. `parent` may be NULL. */
struct element *element_first(const struct element *parent);

/* The element that `id-ref` names, or the element itself. NULL: there is none. */
const struct element *element_follow(const struct element *element);

/* Adds a last child without attributes. `parent` NULL: the element stands alone. */
struct element *element_add(struct element *parent, int word, struct arena *arena);

/* Adds an element that stands alone as the last child. */
void element_append(struct element *parent, struct element *child);

/* Sets an attribute that is not there yet; NULL does nothing. The value is borrowed. */
void element_set(struct element *element, int word, const char *value, struct arena *arena);

void element_add_pair(struct element *set, const char *name, const char *value,
		      struct arena *arena);

/* An element of this name with the attributes and children of another, which keeps them. */
struct element *element_copy(const struct element *element, int word, struct arena *arena);

/* Adds copies of the children of another element. */
void element_add_children(struct element *element, const struct element *from, struct arena *arena);

/* The name in the document; NULL if it has no word, and the reader has not kept it. */
const char *element_name(const struct element *element);
const char *element_attribute_name(const struct element_attribute *attribute);

/* Appends an element with all that is in it as XML, on one line. */
void element_write(const struct element *element, struct bytes *out);

/* Its attributes but the id, for a reader: "hours=9-16 weekdays=1-5". */
const char *element_summary(const struct element *element, struct arena *arena);
