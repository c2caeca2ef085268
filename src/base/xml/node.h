/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads XML elements that Pacemaker's libraries hold as trees of libxml2. */

#pragma once

#include <stdbool.h>

struct bytes;
struct _xmlNode; /* libxml2's */

/* The first child element, with this name if `name` is not NULL; or NULL. `parent` may be NULL. */
struct _xmlNode *xml_node_child(const struct _xmlNode *parent, const char *name);

/* The next sibling element, or NULL. */
struct _xmlNode *xml_node_next(const struct _xmlNode *element);

bool xml_node_is(const struct _xmlNode *element, const char *name);

/* The value of an attribute, borrowed; or NULL. */
const char *xml_node_get(const struct _xmlNode *element, const char *attribute);

/* Removes an attribute, if it is there. */
void xml_node_unset(struct _xmlNode *element, const char *attribute);

/* Removes an element from its tree, and frees it with all that is in it. */
void xml_node_remove(struct _xmlNode *element);

/* Appends an element as text, with a newline at the end. `indented`: for people. */
void xml_node_print(struct _xmlNode *element, bool indented, struct bytes *out);

/* Frees a root with its document. NULL is fine. */
void xml_node_free(struct _xmlNode *root);
