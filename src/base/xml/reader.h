/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads XML in pieces, as it arrives, and tells of each element: nothing is kept of the document.
 * The caller names the words that it knows; elements and attributes come as their numbers, so that a
 * caller can `switch` over them.
 *
 * Nothing is fetched and no entity but the five of XML is ever expanded: a DOCTYPE ends the reading.
 * So do more than XML_READER_TOKEN_MAX bytes without a tag or wanted text, and more than
 * XML_READER_DEPTH_MAX levels. Names with a prefix are known to nobody. Nothing is printed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/slice.h"

/* A tag or a comment is held in memory until its end has come; Pacemaker's longest are some kB. */
#define XML_READER_TOKEN_MAX ((size_t)1024 * 1024)

/* Pacemaker nests ten levels at most. */
#define XML_READER_DEPTH_MAX 256

/* A name that is not among the caller's words. */
#define XML_WORD_UNKNOWN (-1)

struct xml_reader;
struct _xmlNode; /* libxml2's */

/* The attributes of the element that begins: xml_attribute() looks into it. */
struct xml_attributes {
	const unsigned char **given; /* by libxml2: where a value begins, then where it ends */
	const uint32_t *places; /* by word: where its value is in `given`, or 0 */
	const int *words; /* the word of each, in their order; XML_WORD_UNKNOWN for other names */
	size_t count;
};

/* What a reader calls. False with `err` ends the reading with that error. */
struct xml_handler {
	/* An element begins. `name` is for messages. */
	bool (*start)(void *user, int word, const char *name, struct error *err);
	/* It ends. NULL is fine. */
	bool (*end)(void *user, int word, struct error *err);
	/* Text inside an element, in pieces of any size, while it is wanted. It is decoded, in UTF-8, and
	 * valid only during the call. */
	void (*text)(void *user, struct slice text);
};

/* A reader that knows `words` (`count` of them; NULL: a number without a name). `handler` and `user` must outlive it. */
struct xml_reader *xml_reader_new(const char *const *words, size_t count,
				  const struct xml_handler *handler, void *user);
void xml_reader_free(struct xml_reader *reader); /* NULL is fine */

/* Begins another document. It costs less than a new reader, which has to learn the words. */
void xml_reader_restart(struct xml_reader *reader);

/* Reads a piece of any size. False with `err` ("line 3: …") where this is not XML, where the handler
 * said so, and on each later call. */
bool xml_reader_feed(struct xml_reader *reader, const char *data, size_t len, struct error *err);

/* Reads a document that a library of Pacemaker's holds as a tree, in place of pieces of it: all is told but text. False with
 * `err` where the handler said so. */
bool xml_reader_walk(struct xml_reader *reader, const struct _xmlNode *root, struct error *err);

/* How many bytes of the last piece came behind the end of the document, 0 before it. They are the caller's then; where
 * nobody takes them, anything but blanks and comments there is an error in the end. */
size_t xml_reader_take_rest(struct xml_reader *reader);

/* Has it repair what Pacemaker's tools write that is no XML (base/xml/repair.h), in documents
 * without text between their tags; and how often it did. */
void xml_reader_mend(struct xml_reader *reader);
size_t xml_reader_mended(const struct xml_reader *reader);

/* Says that the document is whole. False with `err` where it is not. */
bool xml_reader_end(struct xml_reader *reader, struct error *err);

/* Whether text is to be told from here on; at first it is not. */
void xml_reader_want_text(struct xml_reader *reader, bool wanted);

/* Where `start` finds the attributes; valid as long as the reader, its contents until `start` returns. */
const struct xml_attributes *xml_reader_attributes(const struct xml_reader *reader);

/* The value of an attribute, decoded, in UTF-8, and valid only during the handler's call. `s` is
 * NULL if there is none. */
static inline struct slice xml_attribute(const struct xml_attributes *attributes, int word)
{
	size_t index = attributes->places[word];
	if (index == 0)
		return (struct slice){ NULL, 0 };
	const unsigned char *begin = attributes->given[index];
	return (struct slice){ (const char *)begin,
			       (size_t)(attributes->given[index + 1] - begin) };
}

/* The value of one of them by its place, for those whose names are no words, and its name; NULL: that is not known. */
const char *xml_attribute_at(const struct xml_attributes *attributes, size_t at,
			     struct slice *value);

/* The line that was reached, from 1. */
int xml_reader_line(const struct xml_reader *reader);
