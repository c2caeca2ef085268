/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/replay/scene.h"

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
#include "history/archives/past.h"
#include "history/timeline/state_read.h"
#include "model/pacemaker.h"

/* The texts of a past's documents, unpacked in pieces, because a large one takes longer than a key may wait. The last ones are kept,
 * because each scheduler input is needed more than once. */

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
	const struct past *past;
	struct text kept[KEPT];
	uint64_t uses;
};

static void scene_text_drop(struct text *text)
{
	decode_free(text->decode);
	bytes_done(&text->packed);
	bytes_done(&text->text);
	*text = (struct text){ .document = SIZE_MAX };
}

static bool scene_text_append(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

/* Finds the place of a document; if it has none, the place that was not used for longest. */
static struct text *scene_text_find(struct texts *texts, size_t index)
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
static void scene_text_assign(struct texts *texts, struct text *text, size_t index)
{
	scene_text_drop(text);
	text->document = index;
	text->used = ++texts->uses;
}

static void scene_text_unpack(struct text *text)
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

static enum texts_state scene_texts_get(struct texts *texts, size_t index, const struct bytes **out,
					struct error *err);

/* Makes a settled CIB from the scheduler inputs around it. */
static enum texts_state scene_text_settle(struct texts *texts, size_t index,
					  const struct bytes **out, struct error *err)
{
	const struct bytes *before;
	const struct bytes *after;
	size_t first = past_neighbour(texts->past, index, -1);
	enum texts_state state = scene_texts_get(texts, first, &before, err);
	if (state == TEXTS_READY)
		state = scene_texts_get(texts, past_neighbour(texts->past, index, 1), &after, err);
	if (state != TEXTS_READY)
		return state;
	struct text *text = scene_text_find(texts, index);
	scene_text_assign(texts, text, index);
	past_write_settled(texts->past, index, before, after, &text->text);
	*out = &text->text;
	return TEXTS_READY;
}

/* Unpacks a piece of a document. READY: `*out` has its text, valid until another document is requested; FAILED: `err` has the reason. */
static enum texts_state scene_texts_get(struct texts *texts, size_t index, const struct bytes **out,
					struct error *err)
{
	struct text *text = scene_text_find(texts, index);
	bool new = text->document != index;
	if (new && texts->past->documents[index].settled_ms != 0)
		return scene_text_settle(texts, index, out, err);
	if (new) {
		scene_text_assign(texts, text, index);
		if (past_read_packed(texts->past, index, &text->packed, &text->error)) {
			text->error.text[0] = '\0';
			text->decode =
				decode_new(PAST_DOCUMENT_MAX, scene_text_append, &text->text);
		}
	}
	if (text->decode != NULL) {
		scene_text_unpack(text);
		return TEXTS_MORE;
	}
	*out = &text->text;
	if (text->error.text[0] == '\0')
		return TEXTS_READY;
	*err = text->error;
	return TEXTS_FAILED;
}

/* The source that a form of document belongs to; SECTION_KIND_COUNT: it is no state. */
static enum section_kind scene_section(enum past_form form)
{
	switch (form) {
	case PAST_STATUS:
	case PAST_CIB: return SECTION_PACEMAKER;
	case PAST_COROSYNC: return SECTION_COROSYNC;
	case PAST_HAPROXY: return SECTION_HAPROXY;
	default: return SECTION_KIND_COUNT;
	}
}

bool scene_uses_document(const struct past_document *document)
{
	return document->form == PAST_CONFIGURATION || past_is_state(document);
}

/* Names the HAProxy of a document: each node can have its own. */
static const char *scene_instance(const struct past_document *document)
{
	static const char prefix[] = "haproxy:";
	if (document->node == NULL && text_has_prefix(document->source, prefix))
		return document->source + strlen(prefix);
	return document->node != NULL && document->node[0] != '\0' ? document->node : "haproxy";
}

static struct scene_source *scene_find_source(const struct scene *scene,
					      const struct past_document *document)
{
	enum section_kind section = scene_section(document->form);
	for (size_t i = 0; i < scene->source_count; i++) {
		struct scene_source *known = &scene->sources[i];
		if (known->source.section == section &&
		    (section != SECTION_HAPROXY ||
		     strcmp(known->source.instance, scene_instance(document)) == 0))
			return known;
	}
	return NULL;
}

/* Why a source has no data at a moment. */
static const char *scene_silence_reason(const struct past *past, enum section_kind section)
{
	for (size_t i = 0; i < past->document_count; i++) {
		if (scene_section(past->documents[i].form) == section)
			return SCENE_SILENT;
	}
	return SCENE_NO_DATA;
}

static void scene_add(struct scene *scene, size_t *cap, enum section_kind section,
		      const char *instance, const struct zone *zone)
{
	const char *kind = collector_for(section)->name;
	scene->sources = arena_grow(scene->arena, scene->sources, scene->source_count, cap,
				    sizeof(*scene->sources));
	scene->sources[scene->source_count++] = (struct scene_source){
		.source = { .kind = SOURCE_OFF,
			    .section = section,
			    .name = instance == NULL
					    ? kind
					    : arena_printf(scene->arena, "%s:%s", kind, instance),
			    .instance = instance,
			    .spec = "off",
			    .zone = zone,
			    .off_reason = scene_silence_reason(scene->past, section) },
		.document = SCENE_NONE,
		.cib = SCENE_NONE,
		.read = SCENE_NONE,
		.given = SCENE_NONE,
	};
}

/* The source of a network document; adds it if it is new. */
static struct scene_source *scene_get_network(struct scene *scene, const char *name)
{
	VEC_FOREACH (struct scene_source, from, &scene->network) {
		if (strcmp(from->source.name, name) == 0)
			return from;
	}
	struct scene_source *from = vec_add(&scene->network, sizeof(*from));
	from->source = (struct source){
		.kind = SOURCE_FILE, .section = SECTION_NETWORK, .name = name, .spec = name
	};
	from->document = from->read = from->given = SCENE_NONE;
	return from;
}

/* Bytes that are parsed at once. */
#define TEXT_PIECE ((size_t)65536)

/* Parses a document in pieces, because a large one takes longer than a key may wait. A CIB is parsed twice, for two sections. */
struct scene_reading {
	struct texts texts;
	struct source source; /* borrowed by `parser` */
	struct document *parser; /* NULL: nothing is being parsed */
	size_t parsed; /* how much of the text is parsed */
};

/* The first statuses may be damaged, or of a cluster that is down. */
#define ZONE_TRIES 8

/* The time that a status gives itself, as if it were UTC; or CLOCK_UNKNOWN. */
static int64_t scene_read_zoneless_time(const struct past *past, size_t index)
{
	const struct source source = {
		.kind = SOURCE_FILE, .section = SECTION_PACEMAKER, .name = "pacemaker", .spec = ""
	};
	struct bytes text = { 0 };
	struct error ignored;
	struct section *section = NULL;
	int64_t ms = CLOCK_UNKNOWN;
	if (past_read(past, index, &text, &ignored) && text.len > 0)
		section = collector_parse(collector_for(SECTION_PACEMAKER), &source, text.data,
					  text.len, NULL, &ignored);
	if (section != NULL)
		clock_parse(section->data.pacemaker->summary.last_update.text, &zone_utc, &ms);
	section_unref(section);
	bytes_done(&text);
	return ms;
}

const struct zone *scene_find_zone(const struct past *past, const struct zone *configured)
{
	if (!past->watched || configured == NULL)
		return configured;
	for (size_t i = 0, tries = 0; i < past->document_count && tries < ZONE_TRIES; i++) {
		if (past->documents[i].form != PAST_STATUS)
			continue;
		const int64_t ms = scene_read_zoneless_time(past, i);
		if (ms != CLOCK_UNKNOWN)
			return state_read_is_utc(ms, past->documents[i].at_ms) ? &zone_utc
									       : configured;
		tries++;
	}
	return configured;
}

struct scene *scene_new(const struct past *past, const struct zone *zone)
{
	struct scene *scene = xcalloc(1, sizeof(*scene));
	size_t cap = 0;
	scene->past = past;
	scene->silences = past_silences_new(past);
	scene->arena = arena_new();
	scene->cib_read = SCENE_NONE;
	scene->diagnosis = SCENE_NONE;
	scene->mounts = (struct scene_source){
		.source = { .kind = SOURCE_FILE, .section = SECTION_MOUNTS, .name = "mounts" },
		.document = SCENE_NONE,
		.read = SCENE_NONE,
		.given = SCENE_NONE,
	};
	scene->reading = xcalloc(1, sizeof(*scene->reading));
	scene->reading->texts.past = past;
	for (size_t i = 0; i < KEPT; i++)
		scene->reading->texts.kept[i].document = SIZE_MAX;
	scene->at_ms = CLOCK_UNKNOWN;
	scene_add(scene, &cap, SECTION_PACEMAKER, NULL, scene_find_zone(past, zone));
	scene_add(scene, &cap, SECTION_COROSYNC, NULL, zone);
	for (size_t i = 0; i < past->document_count; i++) {
		const struct past_document *document = &past->documents[i];
		if (!past_is_state(document))
			continue;
		struct scene_source *from = scene_find_source(scene, document);
		if (from == NULL) {
			scene_add(scene, &cap, SECTION_HAPROXY, scene_instance(document), zone);
			from = &scene->sources[scene->source_count - 1];
		}
		from->recorded_name = document->source;
	}
	scene->configuration = SCENE_NONE;
	return scene;
}

void scene_free(struct scene *scene)
{
	if (scene == NULL)
		return;
	for (size_t i = 0; i < scene->source_count; i++) {
		section_unref(scene->sources[i].section);
		section_unref(scene->sources[i].given_section);
	}
	VEC_FOREACH (struct scene_source, from, &scene->network)
		section_unref(from->section);
	vec_done(&scene->network);
	section_unref(scene->cib);
	section_unref(scene->mounts.section);
	document_drop(scene->reading->parser);
	for (size_t i = 0; i < KEPT; i++)
		scene_text_drop(&scene->reading->texts.kept[i]);
	free(scene->reading);
	past_silences_free(scene->silences);
	arena_free(scene->arena);
	free(scene);
}

/* Makes a document the last one of its source. */
static void scene_add_document(struct scene *scene, size_t index)
{
	const struct past_document *document = &scene->past->documents[index];
	struct scene_source *from =
		past_is_state(document) ? scene_find_source(scene, document) : NULL;
	if (document->form == PAST_NETWORK)
		scene_get_network(scene, document->source)->document = index;
	if (document->form == PAST_CONFIGURATION)
		scene->configuration = index;
	if (document->form == PAST_CONFIGURATION && !scene->states_only)
		scene->sources[0].cib = index;
	if (document->form == PAST_DIAGNOSIS)
		scene->diagnosis = index;
	if (document->form == PAST_MOUNTS)
		scene->mounts.document = index;
	if (from == NULL)
		return;
	from->document = index;
	from->source.kind = document->form == PAST_CIB ? SOURCE_CIB : SOURCE_FILE;
	if (document->form == PAST_CIB)
		from->cib = index;
}

void scene_go_to(struct scene *scene, int64_t at_ms)
{
	if (at_ms < scene->at_ms) {
		scene->next = 0;
		scene->diagnosis = SCENE_NONE;
		scene->mounts.document = SCENE_NONE;
		scene->configuration = SCENE_NONE;
		for (size_t i = 0; i < scene->source_count; i++) {
			scene->sources[i].document = SCENE_NONE;
			scene->sources[i].cib = SCENE_NONE;
			scene->sources[i].source.kind = SOURCE_OFF;
		}
		VEC_FOREACH (struct scene_source, from, &scene->network)
			from->document = SCENE_NONE;
	}
	scene->at_ms = at_ms;
	while (scene->next < scene->past->document_count &&
	       scene->past->documents[scene->next].at_ms <= at_ms)
		scene_add_document(scene, scene->next++);
	past_silences_move(scene->silences, at_ms);
	for (size_t i = 0; i < scene->source_count; i++) {
		struct scene_source *from = &scene->sources[i];
		if (from->recorded_name != NULL)
			from->silence = past_silences_find(scene->silences, from->recorded_name);
	}
}

void scene_use_configuration(struct scene *scene)
{
	if (scene->configuration != SCENE_NONE)
		scene->sources[0].cib = scene->configuration;
}

int64_t scene_confirmed_ms(const struct scene *scene, const struct scene_source *source)
{
	const struct past_silence *all = past_silences_find(scene->silences, NULL);
	int64_t until_ms = scene->at_ms;
	if (source->document == SCENE_NONE)
		return CLOCK_UNKNOWN;
	int64_t recorded_ms = scene->past->documents[source->document].at_ms;
	/* Without a recorder, no later reading has confirmed the state. */
	if (!scene->past->watched)
		return recorded_ms;
	if (source->silence != NULL && source->silence->from_ms < until_ms)
		until_ms = source->silence->from_ms;
	if (all != NULL && all->from_ms < until_ms)
		until_ms = all->from_ms;
	return MAX(until_ms, recorded_ms);
}

/* Parses a piece. True: more to do; else `*section` is set, or NULL with `err`. */
static bool scene_parse_piece(struct scene_reading *reading, const struct bytes *text,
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
static bool scene_read_piece(struct scene *scene, size_t index, const struct source *source,
			     struct section **section, struct error *err)
{
	const struct bytes *text;
	*section = NULL;
	enum texts_state state = scene_texts_get(&scene->reading->texts, index, &text, err);
	if (state != TEXTS_READY)
		return state == TEXTS_MORE;
	if (scene_parse_piece(scene->reading, text, source, section, err))
		return true;
	if (*section != NULL)
		(*section)->taken_wall_ms = scene->past->documents[index].at_ms;
	return false;
}

void scene_set_section(struct scene *scene, size_t document, struct section *section)
{
	struct scene_source *from = scene_find_source(scene, &scene->past->documents[document]);
	if (from == NULL)
		return;
	section->taken_wall_ms = scene->past->documents[document].at_ms;
	section_ref(section);
	section_unref(from->given_section);
	from->given_section = section;
	from->given = document;
}

struct section *scene_get_section(const struct scene *scene, size_t document)
{
	const struct scene_source *from =
		scene_find_source(scene, &scene->past->documents[document]);
	return from == NULL ? NULL : from->given_section;
}

void scene_drop_sections(struct scene *scene)
{
	for (size_t i = 0; i < scene->source_count; i++) {
		struct scene_source *from = &scene->sources[i];
		if (from->section != NULL && from->section == from->given_section)
			from->read = SCENE_NONE;
		section_unref(from->given_section);
		from->given_section = NULL;
		from->given = SCENE_NONE;
	}
}

static void scene_read_source(struct scene *scene, struct scene_source *from)
{
	section_unref(from->section);
	from->section = NULL;
	from->error.text[0] = '\0';
	if (from->document != SCENE_NONE && from->document == from->given)
		from->section = section_ref(from->given_section);
	else if (from->document != SCENE_NONE &&
		 scene_read_piece(scene, from->document, &from->source, &from->section,
				  &from->error))
		return;
	from->read = from->document;
}

/* The configuration is another section of the same document. */
static void scene_read_cib(struct scene *scene)
{
	const struct scene_source *pacemaker = &scene->sources[0];
	struct source source = pacemaker->source;
	section_unref(scene->cib);
	scene->cib = NULL;
	scene->cib_error.text[0] = '\0';
	source.kind = SOURCE_CIB;
	source.section = SECTION_CIB;
	source.name = "cib";
	if (pacemaker->cib != SCENE_NONE &&
	    scene_read_piece(scene, pacemaker->cib, &source, &scene->cib, &scene->cib_error))
		return;
	scene->cib_read = pacemaker->cib;
}

/* Reads a piece of the next document. False: everything is read. */
static bool scene_read_next(struct scene *scene)
{
	VEC_FOREACH (struct scene_source, from, &scene->network) {
		if (from->read != from->document) {
			scene_read_source(scene, from);
			return true;
		}
	}
	for (size_t i = 0; i < scene->source_count; i++) {
		if (scene->sources[i].read != scene->sources[i].document) {
			scene_read_source(scene, &scene->sources[i]);
			return true;
		}
		/* The text is still unpacked. */
		if (i == 0 && scene->cib_read != scene->sources[0].cib) {
			scene_read_cib(scene);
			return true;
		}
	}
	if (scene->mounts.read == scene->mounts.document)
		return false;
	scene_read_source(scene, &scene->mounts);
	return true;
}

bool scene_read_step(struct scene *scene, int64_t budget_us)
{
	int64_t end_us = clock_mono_us() + budget_us;
	do {
		if (!scene_read_next(scene))
			return false;
	} while (clock_mono_us() < end_us);
	return true;
}

void scene_read(struct scene *scene)
{
	while (scene_read_next(scene))
		;
}

static struct section *scene_section_ref(struct section *section)
{
	return section == NULL ? NULL : section_ref(section);
}

static struct fetch_status scene_status(const struct section *section, int64_t confirmed_ms,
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
static bool scene_is_unrecorded(const struct scene *scene)
{
	const struct past_silence *gap = past_silences_find(scene->silences, NULL);
	return gap != NULL && scene->past->watched && gap->from_ms != scene->at_ms &&
	       gap->to_ms != INT64_MAX;
}

bool scene_is_off(const struct scene_source *source)
{
	return source->silence != NULL && source->silence->is_off;
}

const char *scene_why_silent(const struct scene *scene, const struct scene_source *source)
{
	if (source->silence != NULL)
		return text_or(source->silence->reason, SCENE_SILENT);
	if (source->document == SCENE_NONE || !scene_is_unrecorded(scene))
		return NULL;
	return "nothing was recorded at this time";
}

bool scene_read_diagnosis(const struct scene *scene, struct bytes *text, enum severity *verdict)
{
	struct diagnosis diagnosis;
	struct error ignored;
	if (scene->diagnosis == SCENE_NONE || scene_is_unrecorded(scene) ||
	    !past_read(scene->past, scene->diagnosis, text, &ignored))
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
static struct fetch_status scene_source_status(const struct scene *scene,
					       const struct scene_source *from)
{
	if (scene_is_off(from))
		return scene_status(NULL, CLOCK_UNKNOWN, from->silence->reason);
	const char *reason =
		from->error.text[0] != '\0' ? from->error.text : from->source.off_reason;
	struct fetch_status status =
		scene_status(from->section, scene_confirmed_ms(scene, from), reason);
	if (from->error.text[0] != '\0')
		status.state = FETCH_FAILED;
	const char *silent = scene_why_silent(scene, from);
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

struct snapshot *scene_snapshot(const struct scene *scene, uint64_t seq)
{
	struct snapshot *snapshot = snapshot_new(scene->source_count);
	snapshot->seq = seq;
	snapshot->data_seq = seq;
	snapshot->wall_ms = scene->at_ms;
	VEC_FOREACH (const struct scene_source, from, &scene->network)
		snapshot_add_network(snapshot, from->source.name, NULL, from->section);
	for (size_t i = 0; i < scene->source_count; i++) {
		const struct scene_source *from = &scene->sources[i];
		struct snapshot_source *to = &snapshot->sources[i];
		*to = (struct snapshot_source){
			.name = from->source.name,
			.kind = source_kind_name(from->source.kind),
			.instance = from->source.instance,
			.section_kind = from->source.section,
			.section = scene_is_off(from) ? NULL : scene_section_ref(from->section),
			.status = scene_source_status(scene, from),
		};
	}
	snapshot->mounts = scene_section_ref(scene->mounts.section);
	snapshot->cib = scene_section_ref(scene->cib);
	snapshot->cib_status = scene_status(
		scene->cib, scene->cib == NULL ? CLOCK_UNKNOWN : scene->cib->taken_wall_ms,
		scene->cib_error.text[0] != '\0' ? scene->cib_error.text : SCENE_SILENT);
	return snapshot;
}

/* Only the configuration of the result is complete. NULL if it is unreadable. */
static struct section *scene_peek_cib(const struct past *past, size_t index)
{
	const struct source source = {
		.kind = SOURCE_CIB, .section = SECTION_CIB, .name = "cib", .spec = ""
	};
	struct section *section = NULL;
	struct bytes room = { 0 };
	struct error ignored;
	const struct bytes *text = past_peek(past, index, &room, &ignored);
	if (text != NULL && text->len > 0)
		section = collector_parse(collector_for(SECTION_CIB), &source, text->data,
					  text->len, NULL, &ignored);
	bytes_done(&room);
	return section;
}

const char *scene_cluster_name(const struct past *past, struct arena *arena)
{
	if (past->cluster != NULL || past->until_ms == CLOCK_UNKNOWN)
		return past->cluster;
	struct scene *scene = scene_new(past, NULL);
	/* A recorded CIB takes long to restore, and corosync mostly has the name. */
	scene->states_only = past->watched;
	scene_go_to(scene, past->until_ms);
	scene_read(scene);
	const char *name = NULL;
	for (size_t i = 0; i < scene->source_count && name == NULL; i++)
		name = collector_cluster_name(scene->sources[i].section);
	if (name == NULL && scene->states_only && scene->configuration != SCENE_NONE)
		scene->cib = scene_peek_cib(past, scene->configuration);
	if (name == NULL)
		name = collector_cluster_name(scene->cib);
	name = arena_strdup(arena, name);
	scene_free(scene);
	return name;
}
