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

struct status_place {
	size_t at; /* offset in the text */
	size_t len; /* 0: the element cannot be handled alone */
	enum status_element element;
	uint32_t row; /* in the model; set by status_places_number() */
	uint32_t earlier_row; /* with the same text in the earlier status; or STATUS_NO_ROW */
};

#define STATUS_NO_ROW UINT32_MAX

/* A status that was read. */
struct status_index {
	const char *text;
	const struct vec *places; /* struct status_place */
};

/* Replaces `places` with the elements of a text, in order. False if the text has markup that can hide elements. */
bool status_places_find(const char *text, size_t len, struct vec *places);

/* The same, and appends the text to `out` with references to the rows of `earlier` in place of the resources and histories that it has
 * unchanged (see pacemaker_doc_set_earlier()). */
bool status_places_abridge(const struct status_index *earlier, const char *text, size_t len,
			   struct vec *places, struct bytes *out);

/* Sets the row of each place. False if the places are not exactly the rows of the model. */
bool status_places_number(struct vec *places, const struct pacemaker *model);

/* The length of the element that begins at `at`. 0 if it is not of this kind, does not end, or is not ASCII: other characters can change
 * how the whole text is decoded. */
size_t status_places_measure(enum status_element element, const char *at, const char *end);

/* Appends an element within the parents that it has in a status. */
void status_places_wrap(enum status_element element, const char *text, size_t len,
			struct bytes *out);
