/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rebuilds each source's data as of a given time in a saved history. */

#include "engine/replay/replay_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/zone.h"
#include "collectors/cluster_name.h"
#include "collectors/collector.h"
#include "collectors/document.h"
#include "diagnosis/recorded/diagnosis.h"
#include "history/archives/saved_history.h"
#include "history/timeline/state_read.h"
#include "model/pacemaker.h"

/* The texts of a saved history's documents, unpacked in pieces, because a large one takes longer
 * than a key may wait. The last ones are kept, because each scheduler input is needed more than
 * once. */

enum texts_state {
	TEXTS_MORE = 0, /* call again */
	TEXTS_READY,
	TEXTS_FAILED,
};

/* Two scheduler inputs, and the CIB that was settled from them. */
#define KEPT 3
/* Packed bytes that are unpacked at once. */
#define PIECE ((size_t)4096)

struct text {
	size_t document; /* SIZE_MAX: none */
	uint64_t used; /* the count of `uses` when it was last requested */
	struct bytes packed;
	size_t unpacked; /* how much of `packed` is unpacked */
	struct decode *decode; /* NULL: `text` is complete */
	struct bytes text;
	struct error error; /* why it cannot be read; "": no error */
};

struct texts {
	const struct saved_history *saved;
	struct text kept[KEPT];
	uint64_t uses;
};

static void replay_state_text_drop(struct text *text)
{
	decode_free(text->decode);
	bytes_done(&text->packed);
	bytes_done(&text->text);
	*text = (struct text){ .document = SIZE_MAX };
}

static bool replay_state_text_append(void *user, const char *data, size_t len,
				     UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

/* Finds the place of a document; if it has none, the place that was not used for longest. */
static struct text *replay_state_text_find(struct texts *texts, size_t index)
{
	struct text *oldest = &texts->kept[0];
	for (size_t i = 0; i < KEPT; i++) {
		struct text *text = &texts->kept[i];
		if (text->document == index) {
			text->used = ++texts->uses;
			return text;
		}
		if (text->used < oldest->used)
			oldest = text;
	}
	return oldest;
}

/* Gives a place to a document. */
static void replay_state_text_assign(struct texts *texts, struct text *text, size_t index)
{
	replay_state_text_drop(text);
	text->document = index;
	text->used = ++texts->uses;
}

static void replay_state_text_unpack(struct text *text)
{
	struct error err = { "" };
	size_t len = MIN(text->packed.len - text->unpacked, PIECE);
	bool ok = len == 0 ||
		  decode_feed(text->decode, text->packed.data + text->unpacked, len, &err);
	text->unpacked += len;
	if (ok && text->unpacked < text->packed.len)
		return;
	if (!ok || !decode_end(text->decode, &err))
		text->error = err;
	decode_free(text->decode);
	text->decode = NULL;
	bytes_done(&text->packed);
}

static enum texts_state replay_state_texts_get(struct texts *texts, size_t index,
					       const struct bytes **out, struct error *err);

/* Makes a settled CIB from the scheduler inputs around it. */
static enum texts_state replay_state_text_settle(struct texts *texts, size_t index,
						 const struct bytes **out, struct error *err)
{
	const struct bytes *before;
	const struct bytes *after;
	size_t first = saved_history_neighbour(texts->saved, index, -1);
	enum texts_state state = replay_state_texts_get(texts, first, &before, err);
	if (state == TEXTS_READY)
		state = replay_state_texts_get(
			texts, saved_history_neighbour(texts->saved, index, 1), &after, err);
	if (state != TEXTS_READY)
		return state;
	struct text *text = replay_state_text_find(texts, index);
	replay_state_text_assign(texts, text, index);
	saved_history_write_settled(texts->saved, index, before, after, &text->text);
	*out = &text->text;
	return TEXTS_READY;
}

/* Unpacks a piece of a document. READY: `*out` has its text, valid until another document is requested; FAILED: `err` has the reason. */
static enum texts_state replay_state_texts_get(struct texts *texts, size_t index,
					       const struct bytes **out, struct error *err)
{
	struct text *text = replay_state_text_find(texts, index);
	bool new = text->document != index;
	if (new && texts->saved->documents[index].settled_ms != 0)
		return replay_state_text_settle(texts, index, out, err);
	if (new) {
		replay_state_text_assign(texts, text, index);
		if (saved_history_read_packed(texts->saved, index, &text->packed, &text->error)) {
			text->error.text[0] = '\0';
			text->decode = decode_new(SAVED_DOCUMENT_MAX, replay_state_text_append,
						  &text->text);
		}
	}
	if (text->decode != NULL) {
		replay_state_text_unpack(text);
		return TEXTS_MORE;
	}
	*out = &text->text;
	if (text->error.text[0] == '\0')
		return TEXTS_READY;
	*err = text->error;
	return TEXTS_FAILED;
}

/* The source that a form of document belongs to; SECTION_KIND_COUNT: it is no state. */
static enum section_kind replay_state_section(enum saved_form form)
{
	switch (form) {
	case SAVED_STATUS:
	case SAVED_CIB: return SECTION_PACEMAKER;
	case SAVED_COROSYNC: return SECTION_COROSYNC;
	case SAVED_HAPROXY: return SECTION_HAPROXY;
	default: return SECTION_KIND_COUNT;
	}
}

bool replay_state_uses_document(const struct saved_document *document)
{
	return document->form == SAVED_CONFIGURATION || saved_history_is_state(document);
}

/* Names the HAProxy of a document: each node can have its own. */
static const char *replay_state_instance(const struct saved_document *document)
{
	static const char prefix[] = "haproxy:";
	if (document->node == NULL && text_has_prefix(document->source, prefix))
		return document->source + strlen(prefix);
	return text_if_empty(document->node, "haproxy");
}

static struct replay_state_source *replay_state_find_source(const struct replay_state *state,
							    const struct saved_document *document)
{
	enum section_kind section = replay_state_section(document->form);
	for (size_t i = 0; i < state->source_count; i++) {
		struct replay_state_source *known = &state->sources[i];
		if (known->source.section == section &&
		    (section != SECTION_HAPROXY ||
		     strcmp(known->source.instance, replay_state_instance(document)) == 0))
			return known;
	}
	return NULL;
}

/* Why a source has no data at a moment. */
static const char *replay_state_silence_reason(const struct saved_history *saved,
					       enum section_kind section)
{
	for (size_t i = 0; i < saved->document_count; i++) {
		if (replay_state_section(saved->documents[i].form) == section)
			return REPLAY_STATE_SILENT;
	}
	return REPLAY_STATE_NO_DATA;
}

static void replay_state_add(struct replay_state *state, size_t *cap, enum section_kind section,
			     const char *instance, const struct zone *zone)
{
	const char *kind = collector_for(section)->name;
	state->sources = arena_grow(state->arena, state->sources, state->source_count, cap,
				    sizeof(*state->sources));
	state->sources[state->source_count++] = (struct replay_state_source){
		.source = { .kind = SOURCE_OFF,
			    .section = section,
			    .name = instance == NULL
					    ? kind
					    : arena_printf(state->arena, "%s:%s", kind, instance),
			    .instance = instance,
			    .spec = "off",
			    .zone = zone,
			    .off_reason = replay_state_silence_reason(state->saved, section) },
		.document = REPLAY_STATE_NONE,
		.cib = REPLAY_STATE_NONE,
		.read = REPLAY_STATE_NONE,
		.given = REPLAY_STATE_NONE,
	};
}

/* The source of a network document; adds it if it is new. */
static struct replay_state_source *replay_state_get_network(struct replay_state *state,
							    const char *name)
{
	VEC_FOREACH (struct replay_state_source, from, &state->network) {
		if (strcmp(from->source.name, name) == 0)
			return from;
	}
	struct replay_state_source *from = vec_add(&state->network, sizeof(*from));
	from->source = (struct source){
		.kind = SOURCE_FILE, .section = SECTION_NETWORK, .name = name, .spec = name
	};
	from->document = from->read = from->given = REPLAY_STATE_NONE;
	return from;
}

/* Bytes that are parsed at once. */
#define TEXT_PIECE ((size_t)65536)

/* Parses a document in pieces, because a large one takes longer than a key may wait. A CIB is parsed twice, for two sections. */
struct replay_state_reading {
	struct texts texts;
	struct source source; /* borrowed by `parser` */
	struct document *parser; /* NULL: nothing is being parsed */
	size_t parsed; /* how much of the text is parsed */
};

/* The first statuses may be damaged, or of a cluster that is down. */
#define ZONE_TRIES 8

/* The time that a status gives itself, as if it were UTC; or CLOCK_UNKNOWN. */
static int64_t replay_state_read_zoneless_time(const struct saved_history *saved, size_t index)
{
	const struct source source = {
		.kind = SOURCE_FILE, .section = SECTION_PACEMAKER, .name = "pacemaker", .spec = ""
	};
	struct bytes text = { 0 };
	struct error ignored;
	struct section *section = NULL;
	int64_t ms = CLOCK_UNKNOWN;
	if (saved_history_read(saved, index, &text, &ignored) && text.len > 0)
		section = collector_parse(collector_for(SECTION_PACEMAKER), &source, text.data,
					  text.len, NULL, &ignored);
	if (section != NULL)
		clock_parse(section->data.pacemaker->summary.last_update.text, &zone_utc, &ms);
	section_unref(section);
	bytes_done(&text);
	return ms;
}

const struct zone *replay_state_find_zone(const struct saved_history *saved,
					  const struct zone *configured)
{
	if (!saved->watched || configured == NULL)
		return configured;
	for (size_t i = 0, tries = 0; i < saved->document_count && tries < ZONE_TRIES; i++) {
		if (saved->documents[i].form != SAVED_STATUS)
			continue;
		const int64_t ms = replay_state_read_zoneless_time(saved, i);
		if (ms != CLOCK_UNKNOWN)
			return state_read_is_utc(ms, saved->documents[i].at_ms) ? &zone_utc
										: configured;
		tries++;
	}
	return configured;
}

struct replay_state *replay_state_new(const struct saved_history *saved, const struct zone *zone)
{
	struct replay_state *state = xcalloc(1, sizeof(*state));
	size_t cap = 0;
	state->saved = saved;
	state->silences = saved_history_silences_new(saved);
	state->arena = arena_new();
	state->cib_read = REPLAY_STATE_NONE;
	state->diagnosis = REPLAY_STATE_NONE;
	state->mounts = (struct replay_state_source){
		.source = { .kind = SOURCE_FILE, .section = SECTION_MOUNTS, .name = "mounts" },
		.document = REPLAY_STATE_NONE,
		.read = REPLAY_STATE_NONE,
		.given = REPLAY_STATE_NONE,
	};
	state->reading = xcalloc(1, sizeof(*state->reading));
	state->reading->texts.saved = saved;
	for (size_t i = 0; i < KEPT; i++)
		state->reading->texts.kept[i].document = SIZE_MAX;
	state->at_ms = CLOCK_UNKNOWN;
	replay_state_add(state, &cap, SECTION_PACEMAKER, NULL, replay_state_find_zone(saved, zone));
	replay_state_add(state, &cap, SECTION_COROSYNC, NULL, zone);
	for (size_t i = 0; i < saved->document_count; i++) {
		const struct saved_document *document = &saved->documents[i];
		if (!saved_history_is_state(document))
			continue;
		struct replay_state_source *from = replay_state_find_source(state, document);
		if (from == NULL) {
			replay_state_add(state, &cap, SECTION_HAPROXY,
					 replay_state_instance(document), zone);
			from = &state->sources[state->source_count - 1];
		}
		from->recorded_name = document->source;
	}
	state->configuration = REPLAY_STATE_NONE;
	return state;
}

void replay_state_free(struct replay_state *state)
{
	if (state == NULL)
		return;
	for (size_t i = 0; i < state->source_count; i++) {
		section_unref(state->sources[i].section);
		section_unref(state->sources[i].given_section);
	}
	VEC_FOREACH (struct replay_state_source, from, &state->network)
		section_unref(from->section);
	vec_done(&state->network);
	section_unref(state->cib);
	section_unref(state->mounts.section);
	document_drop(state->reading->parser);
	for (size_t i = 0; i < KEPT; i++)
		replay_state_text_drop(&state->reading->texts.kept[i]);
	free(state->reading);
	saved_history_silences_free(state->silences);
	arena_free(state->arena);
	free(state);
}

/* Makes a document the last one of its source. */
static void replay_state_add_document(struct replay_state *state, size_t index)
{
	const struct saved_document *document = &state->saved->documents[index];
	struct replay_state_source *from =
		saved_history_is_state(document) ? replay_state_find_source(state, document) : NULL;
	if (document->form == SAVED_NETWORK)
		replay_state_get_network(state, document->source)->document = index;
	if (document->form == SAVED_CONFIGURATION)
		state->configuration = index;
	if (document->form == SAVED_CONFIGURATION && !state->states_only)
		state->sources[0].cib = index;
	if (document->form == SAVED_DIAGNOSIS)
		state->diagnosis = index;
	if (document->form == SAVED_MOUNTS)
		state->mounts.document = index;
	if (from == NULL)
		return;
	from->document = index;
	from->source.kind = document->form == SAVED_CIB ? SOURCE_CIB : SOURCE_FILE;
	if (document->form == SAVED_CIB)
		from->cib = index;
}

void replay_state_go_to(struct replay_state *state, int64_t at_ms)
{
	if (at_ms < state->at_ms) {
		state->next = 0;
		state->diagnosis = REPLAY_STATE_NONE;
		state->mounts.document = REPLAY_STATE_NONE;
		state->configuration = REPLAY_STATE_NONE;
		for (size_t i = 0; i < state->source_count; i++) {
			state->sources[i].document = REPLAY_STATE_NONE;
			state->sources[i].cib = REPLAY_STATE_NONE;
			state->sources[i].source.kind = SOURCE_OFF;
		}
		VEC_FOREACH (struct replay_state_source, from, &state->network)
			from->document = REPLAY_STATE_NONE;
	}
	state->at_ms = at_ms;
	while (state->next < state->saved->document_count &&
	       state->saved->documents[state->next].at_ms <= at_ms)
		replay_state_add_document(state, state->next++);
	saved_history_silences_move(state->silences, at_ms);
	for (size_t i = 0; i < state->source_count; i++) {
		struct replay_state_source *from = &state->sources[i];
		if (from->recorded_name != NULL)
			from->silence =
				saved_history_silences_find(state->silences, from->recorded_name);
	}
}

void replay_state_use_configuration(struct replay_state *state)
{
	if (state->configuration != REPLAY_STATE_NONE)
		state->sources[0].cib = state->configuration;
}

int64_t replay_state_confirmed_ms(const struct replay_state *state,
				  const struct replay_state_source *source)
{
	const struct saved_silence *all = saved_history_silences_find(state->silences, NULL);
	int64_t until_ms = state->at_ms;
	if (source->document == REPLAY_STATE_NONE)
		return CLOCK_UNKNOWN;
	int64_t recorded_ms = state->saved->documents[source->document].at_ms;
	/* Without a recorder, no later reading has confirmed the state. */
	if (!state->saved->watched)
		return recorded_ms;
	if (source->silence != NULL && source->silence->from_ms < until_ms)
		until_ms = source->silence->from_ms;
	if (all != NULL && all->from_ms < until_ms)
		until_ms = all->from_ms;
	return MAX(until_ms, recorded_ms);
}

/* Parses a piece. True: more to do; else `*section` is set, or NULL with `err`. */
static bool replay_state_parse_piece(struct replay_state_reading *reading, const struct bytes *text,
				     const struct source *source, struct section **section,
				     struct error *err)
{
	static const struct outcome good = { .transport = TRANSPORT_OK };
	if (reading->parser == NULL) {
		reading->source = *source;
		reading->parser = document_begin(collector_for(source->section), &reading->source);
		reading->parsed = 0;
	}
	size_t len = MIN(text->len - reading->parsed, TEXT_PIECE);
	const char *piece = text->data == NULL ? "" : text->data + reading->parsed;
	if (!document_feed(reading->parser, piece, len, err)) {
		document_drop(reading->parser);
		reading->parser = NULL;
		return false;
	}
	reading->parsed += len;
	if (reading->parsed < text->len)
		return true;
	*section = document_end(reading->parser, &good, 1, err);
	reading->parser = NULL;
	return false;
}

/* Reads on in a document. True: more to do; else `*section` is set, or NULL with `err`. */
static bool replay_state_read_piece(struct replay_state *replay_state, size_t index,
				    const struct source *source, struct section **section,
				    struct error *err)
{
	const struct bytes *text;
	*section = NULL;
	enum texts_state state =
		replay_state_texts_get(&replay_state->reading->texts, index, &text, err);
	if (state != TEXTS_READY)
		return state == TEXTS_MORE;
	if (replay_state_parse_piece(replay_state->reading, text, source, section, err))
		return true;
	if (*section != NULL)
		(*section)->taken_wall_ms = replay_state->saved->documents[index].at_ms;
	return false;
}

void replay_state_set_section(struct replay_state *state, size_t document, struct section *section)
{
	struct replay_state_source *from =
		replay_state_find_source(state, &state->saved->documents[document]);
	if (from == NULL)
		return;
	section->taken_wall_ms = state->saved->documents[document].at_ms;
	section_ref(section);
	section_unref(from->given_section);
	from->given_section = section;
	from->given = document;
}

struct section *replay_state_get_section(const struct replay_state *state, size_t document)
{
	const struct replay_state_source *from =
		replay_state_find_source(state, &state->saved->documents[document]);
	return from == NULL ? NULL : from->given_section;
}

void replay_state_drop_sections(struct replay_state *state)
{
	for (size_t i = 0; i < state->source_count; i++) {
		struct replay_state_source *from = &state->sources[i];
		if (from->section != NULL && from->section == from->given_section)
			from->read = REPLAY_STATE_NONE;
		section_unref(from->given_section);
		from->given_section = NULL;
		from->given = REPLAY_STATE_NONE;
	}
}

static void replay_state_read_source(struct replay_state *state, struct replay_state_source *from)
{
	section_unref(from->section);
	from->section = NULL;
	from->error.text[0] = '\0';
	if (from->document != REPLAY_STATE_NONE && from->document == from->given)
		from->section = section_ref(from->given_section);
	else if (from->document != REPLAY_STATE_NONE &&
		 replay_state_read_piece(state, from->document, &from->source, &from->section,
					 &from->error))
		return;
	from->read = from->document;
}

/* The configuration is another section of the same document. */
static void replay_state_read_cib(struct replay_state *state)
{
	const struct replay_state_source *pacemaker = &state->sources[0];
	struct source source = pacemaker->source;
	section_unref(state->cib);
	state->cib = NULL;
	state->cib_error.text[0] = '\0';
	source.kind = SOURCE_CIB;
	source.section = SECTION_CIB;
	source.name = "cib";
	if (pacemaker->cib != REPLAY_STATE_NONE &&
	    replay_state_read_piece(state, pacemaker->cib, &source, &state->cib, &state->cib_error))
		return;
	state->cib_read = pacemaker->cib;
}

/* Reads a piece of the next document. False: everything is read. */
static bool replay_state_read_next(struct replay_state *state)
{
	VEC_FOREACH (struct replay_state_source, from, &state->network) {
		if (from->read != from->document) {
			replay_state_read_source(state, from);
			return true;
		}
	}
	for (size_t i = 0; i < state->source_count; i++) {
		if (state->sources[i].read != state->sources[i].document) {
			replay_state_read_source(state, &state->sources[i]);
			return true;
		}
		/* The text is still unpacked. */
		if (i == 0 && state->cib_read != state->sources[0].cib) {
			replay_state_read_cib(state);
			return true;
		}
	}
	if (state->mounts.read == state->mounts.document)
		return false;
	replay_state_read_source(state, &state->mounts);
	return true;
}

bool replay_state_read_step(struct replay_state *state, int64_t budget_us)
{
	int64_t end_us = clock_mono_us() + budget_us;
	do {
		if (!replay_state_read_next(state))
			return false;
	} while (clock_mono_us() < end_us);
	return true;
}

void replay_state_read(struct replay_state *state)
{
	while (replay_state_read_next(state))
		;
}

static struct fetch_status replay_state_status(const struct section *section, int64_t confirmed_ms,
					       const char *reason)
{
	struct fetch_status status = {
		.state = section != NULL ? FETCH_OK : FETCH_OFF,
		.changed_ms = section != NULL ? section->taken_wall_ms : CLOCK_UNKNOWN,
		.confirmed_ms = section != NULL ? confirmed_ms : CLOCK_UNKNOWN,
		.tried_mono_ms = CLOCK_UNKNOWN,
		.took_ms = -1,
	};
	if (section == NULL)
		snprintf(status.reason, sizeof(status.reason), "%s", reason);
	return status;
}

/* The state at the very start of a gap is known, and the end of a recording shows its last state. */
static bool replay_state_is_unrecorded(const struct replay_state *state)
{
	const struct saved_silence *gap = saved_history_silences_find(state->silences, NULL);
	return gap != NULL && state->saved->watched && gap->from_ms != state->at_ms &&
	       gap->to_ms != INT64_MAX;
}

bool replay_state_is_off(const struct replay_state_source *source)
{
	return source->silence != NULL && source->silence->is_off;
}

const char *replay_state_why_silent(const struct replay_state *state,
				    const struct replay_state_source *source)
{
	if (source->silence != NULL)
		return text_or(source->silence->reason, REPLAY_STATE_SILENT);
	if (source->document == REPLAY_STATE_NONE || !replay_state_is_unrecorded(state))
		return NULL;
	return "nothing was recorded at this time";
}

bool replay_state_read_diagnosis(const struct replay_state *state, struct bytes *text,
				 enum severity *verdict)
{
	struct diagnosis diagnosis;
	struct error ignored;
	if (state->diagnosis == REPLAY_STATE_NONE || replay_state_is_unrecorded(state) ||
	    !saved_history_read(state->saved, state->diagnosis, text, &ignored))
		return false;
	struct arena *arena = arena_new();
	const bool ok = diagnosis_read(text, arena, &diagnosis);
	if (ok) {
		*verdict = diagnosis.verdict;
		diagnosis_done(&diagnosis);
	}
	arena_free(arena);
	return ok;
}

/* The status of a source at the moment, as far as the source was read. */
static struct fetch_status replay_state_source_status(const struct replay_state *state,
						      const struct replay_state_source *from)
{
	if (replay_state_is_off(from))
		return replay_state_status(NULL, CLOCK_UNKNOWN, from->silence->reason);
	const char *reason = text_if_empty(from->error.text, from->source.off_reason);
	struct fetch_status status =
		replay_state_status(from->section, replay_state_confirmed_ms(state, from), reason);
	if (from->error.text[0] != '\0')
		status.state = FETCH_FAILED;
	const char *silent = replay_state_why_silent(state, from);
	if (silent != NULL) {
		status.state = FETCH_FAILED;
		snprintf(status.reason, sizeof(status.reason), "%s", silent);
	}
	if (from->silence != NULL && from->silence->is_late) {
		status.failure = FAILURE_LATE;
		if (status.confirmed_ms != CLOCK_UNKNOWN)
			status.confirmed_ms = MAX(status.confirmed_ms - from->silence->late_ms,
						  status.changed_ms);
	}
	return status;
}

struct snapshot *replay_state_snapshot(const struct replay_state *state, uint64_t seq)
{
	struct snapshot *snapshot = snapshot_new(state->source_count);
	snapshot->seq = seq;
	snapshot->data_seq = seq;
	snapshot->wall_ms = state->at_ms;
	VEC_FOREACH (const struct replay_state_source, from, &state->network)
		snapshot_add_network(snapshot, from->source.name, NULL, from->section);
	for (size_t i = 0; i < state->source_count; i++) {
		const struct replay_state_source *from = &state->sources[i];
		struct snapshot_source *to = &snapshot->sources[i];
		*to = (struct snapshot_source){
			.name = from->source.name,
			.kind = source_kind_name(from->source.kind),
			.instance = from->source.instance,
			.section_kind = from->source.section,
			.section = replay_state_is_off(from) ? NULL : section_ref(from->section),
			.status = replay_state_source_status(state, from),
		};
	}
	snapshot->mounts = section_ref(state->mounts.section);
	snapshot->cib = section_ref(state->cib);
	snapshot->cib_status = replay_state_status(
		state->cib, state->cib == NULL ? CLOCK_UNKNOWN : state->cib->taken_wall_ms,
		text_if_empty(state->cib_error.text, REPLAY_STATE_SILENT));
	return snapshot;
}

/* Only the configuration of the result is complete. NULL if it is unreadable. */
static struct section *replay_state_peek_cib(const struct saved_history *saved, size_t index)
{
	const struct source source = {
		.kind = SOURCE_CIB, .section = SECTION_CIB, .name = "cib", .spec = ""
	};
	struct section *section = NULL;
	struct bytes room = { 0 };
	struct error ignored;
	const struct bytes *text = saved_history_peek(saved, index, &room, &ignored);
	if (text != NULL && text->len > 0)
		section = collector_parse(collector_for(SECTION_CIB), &source, text->data,
					  text->len, NULL, &ignored);
	bytes_done(&room);
	return section;
}

const char *replay_state_cluster_name(const struct saved_history *saved, struct arena *arena)
{
	if (saved->cluster != NULL || saved->until_ms == CLOCK_UNKNOWN)
		return saved->cluster;
	struct replay_state *state = replay_state_new(saved, NULL);
	/* A recorded CIB takes long to restore, and corosync mostly has the name. */
	state->states_only = saved->watched;
	replay_state_go_to(state, saved->until_ms);
	replay_state_read(state);
	const char *name = NULL;
	for (size_t i = 0; i < state->source_count && name == NULL; i++)
		name = collector_cluster_name(state->sources[i].section);
	if (name == NULL && state->states_only && state->configuration != REPLAY_STATE_NONE)
		state->cib = replay_state_peek_cib(saved, state->configuration);
	if (name == NULL)
		name = collector_cluster_name(state->cib);
	name = arena_strdup(arena, name);
	replay_state_free(state);
	return name;
}
