/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An XML document that can be changed: only for copies of a CIB, which the sandbox works on, and for
 * the short answers of Pacemaker's tools about them. Status is read by the reader, which builds no tree.
 * Comments and blanks between elements are dropped. A document with a DOCTYPE is refused before any
 * entity can exist: Pacemaker writes none. */

#pragma once

#include <stddef.h>

#include "base/error.h"

struct bytes;

struct xml_edit; /* a document */
struct xml_element; /* an element of it; lives as long as the document, or until it is removed */

/* Reads a document, which is repaired (base/xml/repair.h) where it needs that. The caller frees it.
 * NULL and `err` (with the line) where it is not well-formed. */
struct xml_edit *xml_edit_parse(const char *data, size_t len, struct error *err);
void xml_edit_free(struct xml_edit *edit); /* NULL is fine */

/* Appends the document to `out`, indented, without an XML declaration, as Pacemaker writes a CIB. */
void xml_edit_write(const struct xml_edit *edit, struct bytes *out);

struct xml_element *xml_edit_root(const struct xml_edit *edit);
const char *xml_edit_name(const struct xml_element *element);

/* The first child, and the next sibling, of this name; of any name where it is NULL. NULL: none. */
struct xml_element *xml_edit_child(const struct xml_element *parent, const char *name);
struct xml_element *xml_edit_next(const struct xml_element *element, const char *name);

/* The first child of this name whose attribute has this value, or NULL. */
struct xml_element *xml_edit_child_with(const struct xml_element *parent, const char *name,
					const char *attribute, const char *value);

/* The element after `at` in document order (`at` NULL: the first) below `root`, of this name, or NULL. */
struct xml_element *xml_edit_walk(const struct xml_element *root, const struct xml_element *at,
				  const char *name);

/* The element below `root` of this name with this id, at any depth, or NULL. */
struct xml_element *xml_edit_by_id(const struct xml_element *root, const char *name,
				   const char *id);

/* The value of an attribute, borrowed until it is set again; NULL where there is none. */
const char *xml_edit_get(const struct xml_element *element, const char *attribute);

/* The name of the attribute at an index, in document order; NULL behind the last one. */
const char *xml_edit_attribute_name(const struct xml_element *element, size_t index);

/* Sets an attribute; NULL takes it away. `value` is valid UTF-8. */
void xml_edit_set(struct xml_element *element, const char *attribute, const char *value);

/* Adds an empty element after the last child. */
struct xml_element *xml_edit_add(struct xml_element *parent, const char *name);

/* The child of this name, which is added where there is none. */
struct xml_element *xml_edit_need(struct xml_element *parent, const char *name);

/* Takes an element with all that is in it out of the document and frees it. */
void xml_edit_remove(struct xml_element *element);

/* Zero-initialise to begin. */
struct xml_operation {
	const struct xml_element *state; /* <node_state> */
	const struct xml_element *resource; /* <lrm_resource> */
	const struct xml_element *operation; /* <lrm_rsc_op> */
	const char *node; /* name of the node; NULL: it is not in the CIB */
};

/* Finds the next operation. `cib` is the root of the document. False at the end. */
bool xml_operation_next(const struct xml_element *cib, struct xml_operation *at);
