/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a temporary recording of a console session, so that the user can step back in time. */

#include "engine/watched.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/log.h"
#include "base/mem.h"
#include "collectors/source.h"
#include "engine/recording_writer.h"

/* The directory is usually in memory. The limit is for all clusters, but each gets the minimum. */
#define BYTES_MAX ((uint64_t)32 * 1000 * 1000)
#define BYTES_MIN ((uint64_t)1000 * 1000)
#define AGE_MS    (7 * CLOCK_DAY_MS)

/* Packing a larger document would delay a key. */
#define DOCUMENT_MAX ((size_t)1 << 20)

struct watched {
	const char *cluster;
	uint64_t max_bytes;
	struct engine *engine;
	struct folder *dir; /* NULL with `writer` */
	struct recording_writer *writer; /* NULL: there was no document yet, or it has given up */
	bool has_given_up;
};

static void watched_close(struct watched *watched)
{
	if (watched->writer != NULL)
		recording_writer_detach(watched->writer);
	recording_writer_close(watched->writer, NULL);
	folder_free(watched->dir);
	watched->writer = NULL;
	watched->dir = NULL;
}

static void watched_give_up(struct watched *watched, const char *reason)
{
	log_notice("%s: the console keeps no history: %s", watched->cluster, reason);
	watched_close(watched);
	watched->has_given_up = true;
}

static void watched_open(struct watched *watched)
{
	struct error err;
	watched->dir = folder_new(&err);
	if (watched->dir != NULL) {
		const struct recording_writer_options options = { .dir = folder_path(watched->dir),
								  .cluster = watched->cluster,
								  .max_bytes = watched->max_bytes,
								  .max_age_ms = AGE_MS };
		watched->writer = recording_writer_open(&options, &err);
	}
	if (watched->writer == NULL) {
		watched_give_up(watched, err.text);
		return;
	}
	recording_writer_attach(watched->writer, watched->engine);
}

/* A recording would recreate a removed directory, which anyone may have taken meanwhile. A new one
 * would lack the documents that are sent only when they change. */
static bool watched_is_open(struct watched *watched)
{
	if (watched == NULL || watched->writer == NULL)
		return false;
	if (!private_folder_is_intact(watched->dir))
		watched_give_up(watched, "its directory was removed");
	return watched->writer != NULL;
}

static void watched_on_document(void *user, UNUSED size_t cluster, const struct source *source,
				const struct section *section, const char *text, size_t len)
{
	struct watched *watched = user;
	if (watched->writer == NULL && !watched->has_given_up && watched->engine != NULL)
		watched_open(watched);
	if (!watched_is_open(watched))
		return;
	if (len <= DOCUMENT_MAX)
		recording_writer_take_document(watched->writer, source, section, text, len);
	else if (source->section == SECTION_CIB) /* a replay can do without it */
		recording_writer_take_document(watched->writer, source, section, NULL, 0);
	else
		watched_give_up(watched, "the cluster is too large");
}

struct watched *watched_new(const char *cluster, size_t count)
{
	struct watched *watched = xcalloc(1, sizeof(*watched));
	watched->cluster = cluster;
	watched->max_bytes = MAX(BYTES_MAX / count, BYTES_MIN);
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
	free(watched);
}

void watched_tick(struct watched *watched)
{
	if (!watched_is_open(watched))
		return;
	recording_writer_tick(watched->writer);
	recording_writer_note_state(watched->writer);
}

const char *watched_flush(struct watched *watched)
{
	watched_tick(watched);
	if (!watched_is_open(watched))
		return NULL;
	recording_writer_mark(watched->writer);
	return folder_path(watched->dir);
}
