/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the elements of crm_mon's XML that are rows of the model, without parsing it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct bytes;
struct pacemaker;

/* Elements that can be parsed without the rest of their document, in the order in which crm_mon prints them. */
enum status_element {
	STATUS_UPDATE = 0,
	STATUS_NODE,
	STATUS_RESOURCE, /* a primitive */
	STATUS_HISTORY,
	STATUS_ELEMENT_COUNT,
};

struct status_span {
	size_t at; /* offset in the text */
	size_t len; /* 0: the element cannot be handled alone */
	enum status_element element;
	uint32_t row; /* in the model; set by status_spans_number() */
	uint32_t earlier_row; /* with the same text in the earlier status; or STATUS_NO_ROW */
};

#define STATUS_NO_ROW UINT32_MAX

/* A status that was read. */
struct status_index {
	const char *text;
	const struct vec *spans; /* struct status_span */
};

/* Replaces `spans` with the elements of a text, in order. False if the text has markup that can hide elements. */
bool status_spans_find(const char *text, size_t len, struct vec *spans);

/* The same, and appends the text to `out` with references to the rows of `earlier` in place of the resources and histories that it has
 * unchanged (see pacemaker_doc_set_earlier()). */
bool status_spans_abridge(const struct status_index *earlier, const char *text, size_t len,
			  struct vec *spans, struct bytes *out);

/* Sets the row of each span. False if the spans are not exactly the rows of the model. */
bool status_spans_number(struct vec *spans, const struct pacemaker *model);

/* The length of the element that begins at `at`. 0 if it is not of this kind, does not end, or is not ASCII: other characters can change
 * how the whole text is decoded. */
size_t status_spans_measure(enum status_element element, const char *at, const char *end);

/* Appends an element within the parents that it has in a status. */
void status_spans_wrap(enum status_element element, const char *text, size_t len,
		       struct bytes *out);
