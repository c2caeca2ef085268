/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/stored/service_notes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/host.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "engine/stored/state.h"

#define WORD "service"

/* The notes of holter-record.service, which runs as a user of its own. */
#define SERVICE_FOLDER "/var/lib/holter/.local/state/holter/services-"

enum {
	FIELD_WORD,
	FIELD_NODE,
	FIELD_ADDRESS,
	FIELD_SEEN,
	FIELD_UNIT,
	FIELD_CONTAINER,
	FIELD_ENGINE,
	FIELD_COUNT
};

struct service_notes {
	struct arena *arena;
	const char *path; /* NULL: there is no place for them */
	struct vec items; /* struct service_note */
};

static struct service_note *service_notes_find_same(const struct service_notes *notes,
						    const char *node, const char *address)
{
	VEC_FOREACH (struct service_note, note, &notes->items) {
		if (host_is_same(note->node, node) && strcmp(note->address, address) == 0)
			return note;
	}
	return NULL;
}

static struct service_words service_notes_copy(const char *const *words, size_t count,
					       struct arena *arena)
{
	const char **items = arena_array(arena, count + 1, sizeof(*items));
	for (size_t i = 0; i < count; i++)
		items[i] = arena_strdup(arena, words[i]);
	return (struct service_words){ .items = items, .count = count };
}

/* Copies a note into the list, in place of one on the same port. */
static void service_notes_put(struct service_notes *notes, const struct service_note *note)
{
	struct arena *arena = notes->arena;
	struct service_note *place = service_notes_find_same(notes, note->node, note->address);
	if (place == NULL)
		place = vec_add(&notes->items, sizeof(*place));
	*place = (struct service_note){
		.node = arena_strdup(arena, note->node),
		.address = arena_strdup(arena, note->address),
		.seen_ms = note->seen_ms,
		.unit = arena_strdup(arena, note->unit),
		.container = arena_strdup(arena, note->container),
		.engine = arena_strdup(arena, note->engine),
		.logs = service_notes_copy(note->logs.items, note->logs.count, arena),
	};
}

/* Adds the notes of a file that are newer than the known ones. */
static void service_notes_read(struct service_notes *notes, const char *path)
{
	struct bytes text = { 0 };
	struct fields fields = { 0 };
	struct error err;
	if (!state_read_text(path, &text, &err))
		log_debug("%s", err.text);
	for (size_t at = 0, len; at < text.len; at += len + 1) {
		struct service_note note;
		len = strcspn(text.data + at, "\n");
		if (!fields_read(&fields, text.data + at, len) || fields.count < FIELD_COUNT ||
		    strcmp(fields.items[FIELD_WORD], WORD) != 0 ||
		    !num_i64(fields.items[FIELD_SEEN], 0, INT64_MAX, &note.seen_ms))
			continue;
		note.node = fields.items[FIELD_NODE];
		note.address = fields.items[FIELD_ADDRESS];
		note.unit = fields.items[FIELD_UNIT];
		note.container = fields.items[FIELD_CONTAINER];
		note.engine = fields.items[FIELD_ENGINE];
		note.logs = (struct service_words){
			.items = (const char *const *)&fields.items[FIELD_COUNT],
			.count = fields.count - FIELD_COUNT,
		};
		const struct service_note *known =
			service_notes_find_same(notes, note.node, note.address);
		if (known == NULL || known->seen_ms < note.seen_ms)
			service_notes_put(notes, &note);
	}
	fields_done(&fields);
	bytes_done(&text);
}

struct service_notes *service_notes_new(const char *cluster)
{
	struct error err;
	struct service_notes *notes = xcalloc(1, sizeof(*notes));
	notes->arena = arena_new();
	notes->path = state_path("services-", cluster, notes->arena, &err);
	if (notes->path != NULL)
		service_notes_read(notes, notes->path);
	service_notes_read(notes, arena_printf(notes->arena, SERVICE_FOLDER "%s",
					       state_file_name(cluster, notes->arena)));
	return notes;
}

void service_notes_free(struct service_notes *notes)
{
	if (notes == NULL)
		return;
	vec_done(&notes->items);
	arena_free(notes->arena);
	free(notes);
}

const struct service_note *service_notes_find(const struct service_notes *notes, const char *node,
					      const char *address)
{
	const char *port = strrchr(address, ':');
	const struct service_note *same = service_notes_find_same(notes, node, address);
	if (same != NULL)
		return same;
	VEC_FOREACH (const struct service_note, note, &notes->items) {
		if (text_has_prefix_of("*:|0.0.0.0:|[::]:", note->address) &&
		    same_text(strrchr(note->address, ':'), port) && host_is_same(note->node, node))
			return note;
	}
	return NULL;
}

static void service_notes_write(const struct service_notes *notes)
{
	struct bytes out = { 0 };
	struct error err;
	VEC_FOREACH (const struct service_note, n, &notes->items) {
		char seen[24];
		snprintf(seen, sizeof(seen), "%" PRId64, n->seen_ms);
		FIELDS_PUT(&out, n->logs.items, WORD, n->node, n->address, seen, n->unit,
			   n->container, n->engine);
	}
	if (!state_write_text(notes->path, out.data, out.len, &err))
		log_warning("cannot save the list of services behind HAProxy: %s", err.text);
	bytes_done(&out);
}

static bool service_notes_are_same(const struct service_note *a, const struct service_note *b)
{
	bool same = strcmp(a->unit, b->unit) == 0 && strcmp(a->container, b->container) == 0 &&
		    strcmp(a->engine, b->engine) == 0 && a->logs.count == b->logs.count;
	for (size_t i = 0; same && i < a->logs.count; i++)
		same = text_is_among(b->logs.items, b->logs.count, a->logs.items[i]);
	return same;
}

/* Whether a listener may be noted as the owner of its port. An intruder must not replace the note that exposes it. */
static bool service_notes_accept(const struct service_notes *notes,
				 const struct node_service *service,
				 const struct service_note *note)
{
	if (service->found != SERVICE_LISTENS || service->holder != HOLDER_NONE ||
	    holder_of_unit(service->unit) != HOLDER_NONE)
		return false;
	const struct service_note *former = service_notes_find(notes, note->node, note->address);
	return former == NULL || service->successor ||
	       holder_of_unit(former->unit) != HOLDER_NONE ||
	       service_is_same_owner(former->unit, former->container, note->unit, note->container);
}

void service_notes_take(struct service_notes *notes, const char *node,
			const struct node_services *services, int64_t now_ms)
{
	bool news = false;
	int lock = -1;
	/* While another console adds its notes to the same file, nothing is noted: the next answer has the same services. */
	if (notes->path != NULL && !state_hold(notes->path, &lock))
		return;
	if (notes->path != NULL)
		service_notes_read(notes, notes->path);
	for (size_t i = 0; i < services->count; i++) {
		const struct node_service *service = &services->items[i];
		const struct service_note note = {
			.node = node,
			.address = service->address,
			.seen_ms = now_ms,
			.unit = service->pacemaker ? "pacemaker.service"
						   : text_or(service->unit, ""),
			.container = text_or(service->container, ""),
			.engine = text_or(service->engine, ""),
			.logs = service->logs,
		};
		const struct service_note *known =
			service_notes_find_same(notes, node, service->address);
		if (!service_notes_accept(notes, service, &note) ||
		    (known != NULL && service_notes_are_same(known, &note) &&
		     now_ms - known->seen_ms < CLOCK_DAY_MS))
			continue;
		service_notes_put(notes, &note);
		news = true;
	}
	if (news && notes->path != NULL)
		service_notes_write(notes);
	state_unlock(lock);
}
