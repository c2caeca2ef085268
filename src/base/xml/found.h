/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the XML documents of Pacemaker in a text that a person has saved, for every reader of such files: below a prompt, a title or a code
 * fence, several one after the other, in the frame that `cibadmin --output-as=xml` puts around a CIB, and with lines that a terminal has
 * broken. The text is decoded already (base/files/decode.h), so declarations, which may name its old encoding, are left out. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;
struct xml_found;

/* If a function returns false, the reading ends with its `err`. */
struct xml_found_handler {
	/* A document begins; the one before it is complete. */
	bool (*begin)(void *user, struct error *err);
	/* A piece of the document. */
	bool (*text)(void *user, const char *data, size_t len, struct error *err);
};

/* `handler` and `user` must outlive the result. */
struct xml_found *xml_found_new(const struct xml_found_handler *handler, void *user);
void xml_found_free(struct xml_found *found); /* NULL is fine */

/* Takes a piece of any size. */
bool xml_found_feed(struct xml_found *found, const char *data, size_t len, struct error *err);

/* The text has ended. */
bool xml_found_end(struct xml_found *found, struct error *err);

/* Removes everything from byte `from` on but the last document. Does nothing if there is none. */
void xml_found_keep_last(struct bytes *text, size_t from);
