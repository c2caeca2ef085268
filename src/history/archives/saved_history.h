/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The saved history of a cluster from any kind of store: directories of scheduler inputs, a
 * directory for each node, support archives, recordings. A kind of store is a file of this
 * directory and a row in list.h. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/vec.h"
#include "history/archives/document.h"

struct bytes;
struct gathered;
struct numbers_taker;
struct silences;

/* Without a recorder, a state holds only this long: a cluster writes nothing while nothing changes, but also nothing while it
 * is stopped, and its files can be lost. */
#define SAVED_STATE_HOLDS_MS ((int64_t)24 * 3600 * 1000)

struct saved_history {
	const struct saved_document *documents; /* by time; those without a time are first */
	size_t document_count;
	/* From the first state to the last moment with a known state: in a recording that is its end. CLOCK_UNKNOWN: there are
	 * only logs. */
	int64_t from_ms;
	int64_t until_ms;
	/* A recorder watched all the time: a state holds until the next one, except in silences. Without a recorder, it holds
	 * until the next one, but no longer than a day. */
	bool watched;
	const char *cluster; /* recorded name of the cluster; NULL: unknown */
	const char *dir; /* of a recording's segments and index; NULL: it has none to keep */
	const struct saved_silence *silences; /* by start */
	size_t silence_count;
	const char *const *notes; /* sentences about missing or unreadable data */
	size_t note_count;
	size_t late_note_count; /* the last so many only say that a log begins late */
};

/* Opens a directory, an archive or a single document. NULL with `err` if it contains nothing
 * readable. */
struct saved_history *saved_history_open(const char *path, struct error *err);

/* Opens one or more paths as one saved history. A recording or a JSON snapshot must be the only
 * one. */
struct saved_history *saved_history_open_all(const char *const *paths, size_t count,
					     struct error *err);

/* Adds the states that followed each scheduler input, as far as the next input shows them: for callers that display or add up
 * states. This reads each input; after `budget_us` (-1: no limit) the times for the older ones are approximate. */
void saved_history_settle(struct saved_history *saved, int64_t budget_us);

/* Calls `take` for each document and each record of numbers. The saved history must be
 * `watched`. */
void saved_history_list_checksums(const struct saved_history *saved, saved_checksum_fn *take,
				  void *user);

/* How often a damaged or missing record could not be read so far. The saved history must be
 * `watched`. */
uint64_t saved_history_count_failed_reads(const struct saved_history *saved);

/* Index of the CIB before (`step` -1) or after (1) documents[index], which saved_history_settle() added. */
size_t saved_history_neighbour(const struct saved_history *saved, size_t index, int step);

/* Appends the text of documents[index], computed from the texts of these two CIBs. */
void saved_history_write_settled(const struct saved_history *saved, size_t index,
				 const struct bytes *before, const struct bytes *after,
				 struct bytes *out);

/* Appends the unpacked text of documents[index] to `out`. False with `err` if it cannot be read to its end: `out` then has the
 * part before that, which is useful in a log. The other documents remain readable. */
bool saved_history_read(const struct saved_history *saved, size_t index, struct bytes *out,
			struct error *err);

/* Returns the text without a copy if the store can, and else in `room`. It is valid until the next read. NULL with `err`.
 * A recorded CIB stays in its short form (history/recording/cib.h). */
const struct bytes *saved_history_peek(const struct saved_history *saved, size_t index,
				       struct bytes *room, struct error *err);

/* Appends the header and the changed rows of a HAProxy's table, compared with its earlier document `before`. False if the store cannot
 * tell, or more than the values of rows has changed: then the document must be read whole. */
bool saved_history_read_changes(const struct saved_history *saved, size_t before, size_t index,
				struct bytes *out);

/* The same as saved_history_read() for a later moment at which the state still held: the ages in the text are greater. */
bool saved_history_read_later(const struct saved_history *saved, size_t index, int64_t at_ms,
			      struct bytes *out, struct error *err);

/* The same, but packed if the store has it so: for callers that unpack it in pieces (base/files/decode.h). */
bool saved_history_read_packed(const struct saved_history *saved, size_t index, struct bytes *out,
			       struct error *err);

/* Whether a document is a state of the cluster, not a log or only a configuration. */
bool saved_history_is_state(const struct saved_document *document);

/* For how much of a span the state is known. A recorder that is still running covers all that follows.
 * `saved` may be NULL. */
int64_t saved_history_covered_ms(const struct saved_history *saved, int64_t from_ms, int64_t to_ms);

/* Passes on the numbers of a span, if the saved history has any. Both times are included. */
void saved_history_read_numbers(const struct saved_history *saved, int64_t from_ms, int64_t to_ms,
				const struct numbers_taker *taker);

void saved_history_free(struct saved_history *saved); /* NULL is fine */

struct saved_list;
struct saved_store;

/* Makes a saved history of a store's state. Takes ownership of the list and the state. */
struct saved_history *saved_history_make(const struct saved_store *store, void *state,
					 struct saved_list *list);

/* Finds the silences of sources at a moment of a saved history. Moving forward looks at each
 * silence only once. */
struct silences *saved_history_silences_new(const struct saved_history *saved); /* borrowed */
void saved_history_silences_free(struct silences *silences); /* NULL is fine */

/* Moves to a moment, forward or back. */
void saved_history_silences_move(struct silences *silences, int64_t at_ms);

/* Returns the silence of a source at that moment. For `source` NULL: a span in which nothing was recorded. Returns NULL
 * if there is none. */
const struct saved_silence *saved_history_silences_find(const struct silences *silences,
							const char *source);

/* Builds a saved history in memory from the answers of a live cluster's nodes. */
struct gathered *saved_history_gather(void);

/* Adds a file of a node. `name` determines its type, as in an archive: "journal.log", "cib.xml". Takes ownership of `data`. */
void saved_history_gather_file(struct gathered *gathered, const char *node, const char *name,
			       int64_t at_ms, struct bytes *data);

bool saved_history_gather_tar(struct gathered *gathered, const char *node, const char *data,
			      size_t len, struct error *err);

/* Adds a sentence about missing data. */
void saved_history_gather_note(struct gathered *gathered, const char *text);

/* A note about a log that was read, but does not reach back to the start of the period. */
void saved_history_gather_late_note(struct gathered *gathered, const char *text);

/* Returns the saved history and frees `gathered`. Never NULL: the saved history may have only
 * notes. */
struct saved_history *saved_history_gathered(struct gathered *gathered);

/* Computes the state of a cluster some time after a scheduler input. An input is the state on which the cluster is about to
 * act. The next input may come days later, and contains the operations that were done meanwhile. Pure. */

/* Appends the CIB `before` with the operations from `after`, except those that failed after `since_s` (seconds since 1970):
 * such a failure leads to another input. A resource whose start, stop or the like ended on a node after `until_ms` keeps its
 * old state there. */
void settled_cib(const struct bytes *before, const struct bytes *after, int64_t since_s,
		 int64_t until_ms, struct bytes *out);

/* Returns the times between `from_ms` and `to_ms` (ms since 1970) at which resources were started, stopped or the like, as
 * int64_t in order; of close ones only the last. `cib` is from the end of that span. The caller calls vec_done(). */
struct vec settled_times(const struct bytes *cib, int64_t from_ms, int64_t to_ms);
