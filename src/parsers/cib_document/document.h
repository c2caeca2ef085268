/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A CIB while it is read, for all that is computed from it. The configuration is small and kept as a tree. Nearly all
 * of a large CIB are the histories of operations: of these, only the attributes that a status depends on are kept, as
 * numbers if possible. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "parsers/cib_document/record.h"

struct arena;
struct element;
struct histories;

struct cib_document {
	const struct element *cib; /* the root, without its children */
	struct element *configuration; /* NULL: none */
	const struct element *tickets; /* <tickets>, or NULL */
	struct status_node_state *states;
	size_t state_count;
	bool has_status;
	size_t hidden; /* secret values of the configuration that were left out */
	int64_t latest_s; /* when the result of an operation last changed; 0: none */
};

/* Gets the parts of a document while it is read. The document then keeps no operations, and hides no secrets. */
struct document_follower {
	void *user;
	/* The document begins. Returns whether the configuration is wanted, too. */
	bool (*root)(void *user, const struct element *cib);
	void (*configuration)(void *user, const struct element *configuration);
	void (*state)(void *user, const struct status_node_state *state);
	/* `o` has only the values of record_result(); `source` has all attributes. */
	void (*operation)(void *user, const struct status_entry *entry,
			  const struct status_operation *o, const struct record_source *source);
};

struct document_reader;
struct _xmlNode;

/* A reader whose document goes into `arena` (borrowed). `model` (or NULL) is the arena of a model that will be made
 * from the configuration: it gets the words and values of the document without secrets, and only operations with a
 * reason or of a stopped node are kept.
 * `follower` (borrowed, or NULL) gets the whole document. */
struct document_reader *document_reader_new(struct arena *arena, struct arena *model,
					    const struct document_follower *follower);
void document_reader_free(struct document_reader *reader); /* NULL is fine */

/* Begins another document, in another arena. */
void document_reader_restart(struct document_reader *reader, struct arena *arena);

/* Reads a piece of any size. False with `err` if it is no CIB. */
bool document_reader_feed(struct document_reader *reader, const char *data, size_t len,
			  struct error *err);

/* As xml_reader_walk(). `histories` (or NULL) has those that were taken out of the tree, and must outlive the document; latest_s does not
 * include them. */
bool document_reader_walk(struct document_reader *reader, const struct _xmlNode *cib,
			  const struct histories *histories, struct error *err);

/* As xml_reader_take_rest(). */
size_t document_reader_take_rest(struct document_reader *reader);

/* As xml_reader_mended(). */
size_t document_reader_repaired(const struct document_reader *reader);

/* Ends the document. NULL with `err` if it is incomplete. */
const struct cib_document *document_reader_end(struct document_reader *reader, struct error *err);
