/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds pieces in the text of a CIB, for code that writes a CIB again with all parts that it does not know. The histories are nearly all of
 * a large CIB, and stay text: to make a tree of them takes longer than all the rest. This works since Pacemaker escapes ">" and quotes in
 * values. Code that only reads a CIB uses cib_document. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

/* Borrowed. `s` is NULL if nothing was found. */
struct xml_span {
	const char *s;
	const char *end;
};

static inline bool xml_span_is_empty(struct xml_span span)
{
	return span.s == NULL || span.s >= span.end;
}

/* The first place of a text in a span, or NULL. */
const char *xml_span_find(struct xml_span in, const char *what);

/* The next piece from `open` to the end of `close`. */
struct xml_span xml_span_between(struct xml_span in, const char *open, const char *close);

/* The same for an element ("<lrm_resource ", "</lrm_resource>"), which may be empty. */
struct xml_span xml_span_element(struct xml_span in, const char *open, const char *close);

/* The value of an attribute (" id=\"") of the element at the start of a span. */
struct xml_span xml_span_attribute(struct xml_span element, const char *name);

/* Appends the text between two places. */
void xml_span_put(const char *from, const char *to, struct bytes *out);
