/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter record --earlier`: backfills a recording from the scheduler's saved inputs. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "config.h"
#include "config/settings.h"
#include "engine/collect_logs.h"
#include "engine/stored/recordings.h"
#include "engine/stored/site.h"
#include "engine/stored/state.h"
#include "history/archives/saved_history.h"
#include "history/recording/normalize.h"
#include "history/recording/segments.h"
#include "history/recording/writer.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/cib_status/print.h"

enum { EXIT_NOT_TAKEN = 2 };

struct earlier {
	const struct saved_history *saved;
	struct writer *writer; /* NULL: there is no document yet */
	struct bytes out; /* the segment */
	struct bytes steady; /* normalized text of the last document */
	int64_t first_ms;
	uint16_t source;
};

/* Prints a line, cleaned: it may contain text from another host. */
static PRINTF_LIKE(1, 2) void earlier_print(const char *fmt, ...)
{
	char text[1024];
	char shown[sizeof(text)];
	TEXT_FORMAT(text, fmt);
	fprintf(stderr, "holter: %s\n", text_clean(text, shown, sizeof(shown)));
}

/* Appends the status that crm_mon would have printed. False if the CIB has too little information for it. */
static bool earlier_derive_status(const struct bytes *cib, struct bytes *out)
{
	struct cib_status_verdict verdict = { 0 };
	struct error err;
	struct arena *arena = arena_new();
	struct cib_status *status = cib_status_new();
	struct pacemaker *model = NULL;
	if (cib_status_feed(status, cib->data, cib->len, &err))
		model = cib_status_end(status, CLOCK_UNKNOWN, arena, &verdict, &err);
	bool ok = model != NULL && !verdict.has_no_status && !verdict.is_unknown_schema;
	if (ok)
		cib_status_print(model, out);
	cib_status_free(status);
	arena_free(arena);
	return ok;
}

/* The nodes that wrote the scheduler inputs: "mars, venus". */
static const char *earlier_name_nodes(const struct saved_history *saved, struct arena *arena)
{
	struct name_list names = name_list_new(SIZE_MAX, NULL);
	for (size_t i = 0; i < saved->document_count; i++) {
		const struct saved_document *document = &saved->documents[i];
		bool known = document->form != SAVED_CIB || document->node == NULL;
		for (size_t k = 0; k < i && !known; k++)
			known = saved->documents[k].form == SAVED_CIB &&
				same_text(saved->documents[k].node, document->node);
		if (!known)
			name_list_add(&names, document->node);
	}
	return names.count == 0 ? "this node" : name_list_take(&names, arena);
}

static void earlier_begin(struct earlier *earlier, const char *cluster, int64_t at_ms)
{
	struct arena *arena = arena_new();
	const struct record_time time = { .wall_ms = at_ms };
	earlier->writer = writer_new();
	earlier->first_ms = at_ms;
	writer_begin(earlier->writer, time,
		     arena_printf(arena, "program %s\ncluster %s\nfrom scheduler inputs of %s\n",
				  PACKAGE_VERSION, cluster,
				  earlier_name_nodes(earlier->saved, arena)),
		     &earlier->out);
	earlier->source =
		writer_source(earlier->writer, time, recording_form_word(RECORDING_STATUS),
			      "pacemaker", &earlier->out);
	arena_free(arena);
}

/* Adds a document if it differs from the last one. */
static void earlier_add_document(struct earlier *earlier, const char *cluster, size_t index)
{
	struct bytes cib = { 0 };
	struct bytes text = { 0 };
	struct bytes steady = { 0 };
	struct error err;
	if (saved_history_read(earlier->saved, index, &cib, &err) && cib.len > 0 &&
	    earlier_derive_status(&cib, &text))
		normalize_text(RECORDING_STATUS, text.data, text.len, &steady);
	if (steady.len > 0 && (steady.len != earlier->steady.len ||
			       memcmp(steady.data, earlier->steady.data, steady.len) != 0)) {
		const struct record_time time = {
			.wall_ms = earlier->saved->documents[index].at_ms,
		};
		if (earlier->writer == NULL)
			earlier_begin(earlier, cluster, time.wall_ms);
		struct bytes masked = { 0 };
		secret_mask(&masked, text.data, text.len, NULL);
		writer_document(earlier->writer, time, earlier->source, masked.data, masked.len,
				&earlier->out);
		bytes_done(&masked);
		bytes_reset(&earlier->steady);
		bytes_append(&earlier->steady, steady.data, steady.len);
	}
	bytes_done(&steady);
	bytes_done(&text);
	bytes_done(&cib);
}

/* The segment has the number 0, so it is the first to be removed. */
static bool earlier_write_segment(const struct earlier *earlier, const char *dir,
				  struct arena *arena, struct error *err)
{
	char stamp[32];
	struct tm utc;
	const time_t first = (time_t)(earlier->first_ms / 1000);
	gmtime_r(&first, &utc);
	strftime(stamp, sizeof(stamp), "%Y%m%dT%H%M%SZ", &utc);
	const char *path = arena_printf(arena, "%s/00000000-%s.rec", dir, stamp);
	return state_write_text(path, earlier->out.data, earlier->out.len, err);
}

/* When the recording begins; CLOCK_UNKNOWN: its first segment is gone, or earlier states were added already. */
static int64_t earlier_recorded_since(const char *dir)
{
	struct vec files = { 0 };
	int64_t since_ms = clock_wall_ms();
	if (segments_list(dir, &files, NULL) && files.count > 0) {
		const struct segment_file *first = files.items;
		since_ms = first->number == 1 ? first->begun_ms : CLOCK_UNKNOWN;
	}
	vec_done(&files);
	return since_ms;
}

static bool earlier_add_cluster(const struct settings *settings,
				const struct cluster_settings *cluster, struct arena *arena,
				struct error *err)
{
	const char *name = cluster_settings_name(cluster);
	const struct site_id site = site_of_settings(cluster);
	const char *dir = recordings_path(settings, &site, arena, err);
	if (dir == NULL)
		return false;
	int64_t until_ms = earlier_recorded_since(dir);
	if (until_ms == CLOCK_UNKNOWN)
		return true;
	struct saved_history *saved =
		collect_history(settings, cluster, GATHER_INPUTS,
				until_ms - settings_ms(settings, OPT_KEEP, 0), err);
	if (saved == NULL)
		return false;
	saved_history_settle(saved, -1);
	struct earlier earlier = { .saved = saved };
	for (size_t i = 0; i < saved->document_count; i++) {
		const struct saved_document *document = &saved->documents[i];
		if (document->form == SAVED_CIB && document->at_ms >= 0 &&
		    document->at_ms < until_ms)
			earlier_add_document(&earlier, name, i);
	}
	bool ok = earlier.writer == NULL || earlier_write_segment(&earlier, dir, arena, err);
	if (ok && earlier.writer != NULL)
		earlier_print("imported the history of %s since %s from the scheduler inputs on %s",
			      name, CLOCK_RFC3339(earlier.first_ms),
			      earlier_name_nodes(saved, arena));
	for (size_t i = 0; earlier.writer == NULL && i < saved->note_count; i++)
		earlier_print("no earlier history found for %s: %s", name, saved->notes[i]);
	writer_free(earlier.writer);
	bytes_done(&earlier.out);
	bytes_done(&earlier.steady);
	saved_history_free(saved);
	return ok;
}

int earlier_run(const struct settings *settings)
{
	int status = EXIT_SUCCESS;
	for (size_t i = 0; i < settings->cluster_count; i++) {
		struct error err;
		if (earlier_add_cluster(settings, &settings->clusters[i], settings->arena, &err))
			continue;
		earlier_print("%s", err.text);
		status = EXIT_NOT_TAKEN;
	}
	return status;
}
