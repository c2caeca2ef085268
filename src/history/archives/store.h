/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The interface between saved_history.h and the kinds of stores. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>

#include "base/attr.h"
#include "base/error.h"
#include "base/vec.h"
#include "history/archives/document.h"
#include "parsers/detect/detect.h"

struct arena;
struct bytes;
struct numbers_taker;

/* The contents of a store. */
struct saved_list {
	struct arena *arena; /* lives as long as the store's state */
	struct vec documents; /* struct saved_document */
	struct vec notes; /* const char * */
	struct vec silences; /* struct saved_silence */
	const char *cluster; /* see struct saved_history */
	const char *dir; /* see struct saved_history */
	int64_t collected_ms; /* of the newest sosreport, within a time zone; 0: there is none */
	int64_t until_ms; /* end of a recording; 0: the last document is the end */
};

struct saved_store {
	enum file_kind kind; /* that it reads; the directory store takes all others */
	/* Lists the contents with store_add_document() and store_note(). Returns the store's state, or NULL with `err`. */
	void *(*open)(const char *path, struct saved_list *list, struct error *err);
	/* Appends the text of the document with this number. */
	bool (*read)(void *state, size_t number, struct bytes *out, struct error *err);
	/* The same for a later moment at which the state still held; NULL: the texts contain no ages. */
	bool (*read_later)(void *state, size_t number, int64_t at_ms, struct bytes *out,
			   struct error *err);
	/* The same, but packed if the store has it so; NULL: nothing is packed. */
	bool (*read_packed)(void *state, size_t number, struct bytes *out, struct error *err);
	/* As saved_history_peek(), saved_history_read_changes() and saved_history_list_checksums() need them; NULL: the store is no recording. */
	const struct bytes *(*peek)(void *state, size_t number, struct bytes *room,
				    struct error *err);
	bool (*read_changes)(void *state, size_t before, size_t number, struct bytes *out);
	void (*list_checksums)(void *state, saved_checksum_fn *take, void *user);
	uint64_t (*count_failed_reads)(void *state); /* likewise */
	/* Passes the counters of this time to `taker`; NULL: the store has no numbers. */
	void (*read_numbers)(void *state, int64_t from_ms, int64_t to_ms,
			     const struct numbers_taker *taker);
	void (*free)(void *state);
	/* A recorder watched all the time: the store itself adds the silences. */
	bool watched;
};

/* Adds a document; its strings are copied. */
void store_add_document(struct saved_list *list, const struct saved_document *document);

/* The same without copies: strings must live as long as the list's arena. A recording has some 100,000 documents. */
void store_add_kept(struct saved_list *list, const struct saved_document *document);

/* Adds a span in which `source` did not answer; NULL: nothing was recorded. `reason` may be NULL. */
void store_add_silence(struct saved_list *list, int64_t from_ms, int64_t to_ms, const char *source,
		       const char *reason);

/* Adds a sentence about missing data; the same one only once. */
void store_note(struct saved_list *list, const char *fmt, ...) PRINTF_LIKE(2, 3);
