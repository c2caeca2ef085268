/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps what consoles have watched, so that the user can step back in time. */

#include "engine/watched.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/vec.h"
#include "collectors/source.h"
#include "config/cluster.h"
#include "diagnosis/changes/history.h"
#include "engine/engine.h"
#include "engine/recording_writer.h"
#include "engine/stored/watched_files.h"
#include "model/snapshot.h"

/* A kill loses this much, and other consoles see the recording end this much earlier. */
#define MARK_MS 15000
/* How often a console tries to become the writer. */
#define RETRY_MS 2000

/* Packing a larger document would delay a key. */
#define DOCUMENT_MAX ((size_t)1 << 20)

/* A source's last document. Some come only when they change, so a writer must begin with them. */
struct held_document {
	struct source source; /* only what the writer reads */
	char *name;
	struct section *section;
	struct bytes text;
};

struct watched {
	const struct cluster_settings *cluster;
	struct engine *engine;
	struct recording_writer *writer; /* NULL: it is waiting, or has given up */
	struct vec held; /* struct held_document, while there is no writer */
	char *name; /* of the writer's directory */
	int64_t due_ms; /* monotonic: the next mark, or attempt to write; INT64_MAX: it has given up */
};

static void watched_drop_held(struct watched *watched)
{
	VEC_FOREACH (struct held_document, held, &watched->held) {
		free(held->name);
		section_unref(held->section);
		bytes_done(&held->text);
	}
	vec_done(&watched->held);
}

static struct held_document *watched_get_held(struct watched *watched, const struct source *source)
{
	VEC_FOREACH (struct held_document, held, &watched->held) {
		if (held->source.section == source->section &&
		    strcmp(held->name, source->name) == 0)
			return held;
	}
	struct held_document *held = vec_add(&watched->held, sizeof(*held));
	held->name = xstrdup(source->name);
	held->source = (struct source){ .section = source->section, .name = held->name };
	return held;
}

static void watched_hold(struct watched *watched, const struct source *source,
			 const struct section *section, const char *text, size_t len)
{
	struct held_document *held = watched_get_held(watched, source);
	struct section *replaced = held->section;
	held->source.kind = source->kind;
	held->section = section_ref((struct section *)(uintptr_t)section);
	section_unref(replaced);
	bytes_reset(&held->text);
	bytes_append(&held->text, text, len);
}

/* Lets other routes find the recording, and restores the list of owners if that was removed. */
static void watched_note_owner(const struct watched *watched)
{
	struct arena *arena = arena_new();
	const struct owners_slot slot = watched_files_slot(watched->cluster, arena);
	owners_note(&slot, engine_world(watched->engine).site, watched->name);
	arena_free(arena);
}

/* Ends it for good. */
static void watched_close(struct watched *watched)
{
	watched->due_ms = INT64_MAX;
	if (watched->writer == NULL)
		return;
	watched_note_owner(watched);
	recording_writer_detach(watched->writer);
	recording_writer_close(watched->writer, "the console has ended");
	watched->writer = NULL;
}

/* NULL while another console writes, or the disk is full. */
static struct recording_writer *watched_open_writer(struct watched *watched,
						    const struct site_id *site, struct arena *arena)
{
	const struct owners_slot slot = watched_files_slot(watched->cluster, arena);
	if (slot.directory == NULL)
		return NULL;
	free(watched->name);
	watched->name = xstrdup(owners_claim(&slot, site, arena));
	const struct recording_writer_options options = {
		.dir = watched_files_path(watched->name, arena),
		.cluster = cluster_settings_name(watched->cluster),
		.max_bytes = WATCHED_FILES_BYTES,
		.max_age_ms = WATCHED_FILES_AGE_MS,
	};
	engine_take_watched(watched->engine, options.dir);
	return recording_writer_open(&options, NULL);
}

/* Only when each source has responded or failed is it known which cluster this is. */
static void watched_try_to_write(struct watched *watched)
{
	const struct site_id *site = engine_world(watched->engine).site;
	if (engine_history(watched->engine)->note_turn == 0 || site->is_implied)
		return;
	struct arena *arena = arena_new();
	watched->writer = watched_open_writer(watched, site, arena);
	arena_free(arena);
	watched->due_ms = clock_mono_ms() + RETRY_MS;
	if (watched->writer == NULL)
		return;
	recording_writer_attach(watched->writer, watched->engine);
	VEC_FOREACH (const struct held_document, held, &watched->held)
		recording_writer_take_document(watched->writer, &held->source, held->section,
					       held->text.data, held->text.len);
	watched_drop_held(watched);
}

static void watched_on_document(void *user, UNUSED size_t cluster, const struct source *source,
				const struct section *section, const char *text, size_t len)
{
	struct watched *watched = user;
	if (len > DOCUMENT_MAX) {
		/* A replay can do without the CIB. */
		if (source->section != SECTION_CIB) {
			log_notice("%s: too large for the console's history", source->name);
			watched_close(watched);
		}
		len = 0;
	}
	if (watched->writer != NULL)
		recording_writer_take_document(watched->writer, source, section, text, len);
	else
		watched_hold(watched, source, section, text, len);
}

struct watched *watched_new(const struct cluster_settings *cluster)
{
	struct watched *watched = xcalloc(1, sizeof(*watched));
	watched->cluster = cluster;
	return watched;
}

struct document_hook watched_hook(struct watched *watched)
{
	return (struct document_hook){ .document = watched_on_document,
				       .user = watched,
				       .is_passive = true };
}

void watched_attach(struct watched *watched, struct engine *engine)
{
	watched->engine = engine;
}

void watched_free(struct watched *watched)
{
	if (watched == NULL)
		return;
	watched_close(watched);
	watched_drop_held(watched);
	free(watched->name);
	free(watched);
}

static void watched_update(struct watched *watched, bool must_mark)
{
	if (watched == NULL)
		return;
	const bool is_due = clock_mono_ms() >= watched->due_ms;
	if (watched->writer == NULL && is_due)
		watched_try_to_write(watched);
	if (watched->writer == NULL)
		return;
	recording_writer_tick(watched->writer);
	recording_writer_note_state(watched->writer);
	if (!is_due && !must_mark)
		return;
	recording_writer_mark(watched->writer);
	watched_note_owner(watched);
	watched->due_ms = clock_mono_ms() + MARK_MS;
}

void watched_tick(struct watched *watched)
{
	watched_update(watched, false);
}

void watched_flush(struct watched *watched)
{
	watched_update(watched, true);
}
