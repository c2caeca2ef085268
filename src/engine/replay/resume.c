/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the open incidents from the end of a recording, so that a restart continues them. */

#include "engine/replay/resume.h"

#include "diagnosis/incidents/adopt.h"
#include "diagnosis/recorded/stored.h"
#include "history/archives/saved_history.h"
#include "history/recording/segments.h"

/* A recorder can end before its first diagnosis, and the new one has begun a segment, too. */
#define SEGMENTS_TRIED 4

/* False if the segment has no diagnosis. */
static bool resume_read(const struct saved_history *saved, int64_t pause_max_ms, int64_t now_ms,
			struct live_incidents **out)
{
	struct error ignored;
	struct bytes text = { 0 };
	size_t end = saved->document_count;
	while (end > 0 && saved->documents[end - 1].form != SAVED_DIAGNOSIS)
		end--;
	if (end == 0)
		return false;
	const struct saved_document *last = &saved->documents[end - 1];
	const int64_t pause_ms = now_ms - saved->until_ms;
	if (pause_ms >= 0 && pause_ms <= pause_max_ms &&
	    saved_history_read(saved, end - 1, &text, &ignored))
		*out = stored_read(&text);
	live_incidents_clock_set(*out, last->moved_ms);
	if (*out != NULL)
		adopt_after_restart(*out, last->at_ms, saved->until_ms, now_ms);
	bytes_done(&text);
	return true;
}

struct live_incidents *resume_incidents(const char *dir, int64_t pause_max_ms, int64_t now_ms)
{
	struct error ignored;
	struct vec files = { 0 };
	struct live_incidents *all = NULL;
	bool is_done = !segments_list(dir, &files, &ignored);
	for (size_t i = 1; !is_done && i <= files.count && i <= SEGMENTS_TRIED; i++) {
		const struct segment_file *items = files.items;
		struct bytes path = { 0 };
		bytes_printf(&path, "%s/%s", dir, items[files.count - i].name);
		struct saved_history *saved = saved_history_open(path.data, &ignored);
		is_done = saved != NULL && resume_read(saved, pause_max_ms, now_ms, &all);
		saved_history_free(saved);
		bytes_done(&path);
	}
	vec_done(&files);
	if (all != NULL && all->open_count > 0)
		return all;
	live_incidents_unref(all);
	return NULL;
}
