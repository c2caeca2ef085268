/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last data of each source at a moment of the past. Going to a later moment reads only new documents. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/vec.h"
#include "collectors/source.h"
#include "history/archives/saved_history.h"
#include "model/severity.h"
#include "model/snapshot.h"

struct arena;
struct saved_silence;
struct silences;
struct zone;

#define REPLAY_STATE_NONE SIZE_MAX

/* Why a source is off if the saved history has no data of it. */
#define REPLAY_STATE_NO_DATA "not in the history"
/* Why a source is silent at a moment, if the saved history has no reason. */
#define REPLAY_STATE_SILENT "it had not responded yet"

/* A source of the saved history. */
struct replay_state_source {
	struct source source; /* kind OFF until its first document */
	const char *recorded_name; /* in documents and silences, or NULL */
	const struct saved_silence *silence; /* if it does not answer at the moment; else NULL */
	size_t document; /* the last one; REPLAY_STATE_NONE: none yet */
	size_t cib; /* Pacemaker: the last CIB, which may be older than the status; REPLAY_STATE_NONE */
	size_t read; /* the document of `section` */
	size_t given; /* the last document of it that replay_state_set_section() got; REPLAY_STATE_NONE */
	struct section *given_section;
	struct section *section; /* NULL: not read, or unreadable */
	struct error error; /* why it is unreadable; else "" */
};

struct replay_state {
	const struct saved_history *saved;
	struct silences *silences;
	struct arena *arena;
	int64_t at_ms;
	size_t next; /* the first document that is later */
	struct replay_state_source *sources; /* Pacemaker, corosync, then each HAProxy */
	size_t source_count;
	struct vec network; /* struct replay_state_source: the hosts and the probes */
	/* Reads no CIB besides a status: in a scan of the whole saved history that would take
	 * longer than all the rest. */
	bool states_only;
	size_t configuration; /* the last CIB without a status, also if it is not read; REPLAY_STATE_NONE */
	struct section *cib; /* Pacemaker's configuration, with the status */
	struct error cib_error; /* why there is none, if known; else "" */
	size_t cib_read;
	struct replay_state_source mounts; /* the file systems, which are no source of a snapshot */
	size_t diagnosis; /* the last such document; REPLAY_STATE_NONE */
	struct replay_state_reading *reading; /* of the current document */
};

/* Whether a document is a state, or a configuration without one. */
bool replay_state_uses_document(const struct saved_document *document);

/* Starts before the first document. The saved history is borrowed; `zone` is for times without one;
 * NULL: unknown. */
struct replay_state *replay_state_new(const struct saved_history *saved, const struct zone *zone);
void replay_state_free(struct replay_state *state); /* or NULL */

/* Goes to a moment, forward or back; reads nothing yet. */
void replay_state_go_to(struct replay_state *state, int64_t at_ms);

/* Uses the last CIB from now on, although the replay state is `states_only`. */
void replay_state_use_configuration(struct replay_state *state);

/* Until when the last data of a source is known to be right, at most until the moment of the replay
 * state. CLOCK_UNKNOWN: there is none. */
int64_t replay_state_confirmed_ms(const struct replay_state *state,
				  const struct replay_state_source *source);

/* Why the state of a source is unknown at the moment: it did not answer, or nothing was recorded. NULL: it is known. */
const char *replay_state_why_silent(const struct replay_state *state,
				    const struct replay_state_source *source);

/* Whether its last document is void at the moment. Its silence has the reason. */
bool replay_state_is_off(const struct replay_state_source *source);

/* Appends the recorded diagnosis of the moment, and sets its verdict. False if there is none that
 * this build can read. */
bool replay_state_read_diagnosis(const struct replay_state *state, struct bytes *text,
				 enum severity *verdict);

/* Uses the section of a document that another reader has parsed, until the next one of its source. Sets its time to
 * that of the document. */
void replay_state_set_section(struct replay_state *state, size_t document, struct section *section);

/* The last section that was given for the source of this document, or NULL. */
struct section *replay_state_get_section(const struct replay_state *state, size_t document);

/* Stops using those sections, because they will change: from now on the replay state reads
 * everything itself. */
void replay_state_drop_sections(struct replay_state *state);

/* Reads the sources that have a new document, for about this time, since a key may be waiting. True: more to do. */
bool replay_state_read_step(struct replay_state *state, int64_t budget_us);

void replay_state_read(struct replay_state *state);

/* Makes a snapshot of the sections that were read, as they were known at that moment. The caller has one reference.
 * `seq` is its number. */
struct snapshot *replay_state_snapshot(const struct replay_state *state, uint64_t seq);

/* The name of the cluster in a saved history, in `arena`: the one in the recorder's configuration,
 * else its own at the end. NULL: unknown. */
const char *replay_state_cluster_name(const struct saved_history *saved, struct arena *arena);

/* The zone of the times in a saved history's statuses. That is `configured`, which may be NULL,
 * except in a recording of a live cluster: holter runs crm_mon in UTC. */
const struct zone *replay_state_find_zone(const struct saved_history *saved,
					  const struct zone *configured);
