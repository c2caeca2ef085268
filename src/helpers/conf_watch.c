/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the previous version of a daemon's configuration, to report what an edit changed. */

#include "helpers/conf_watch.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "model/network/edits.h"

/* Of a change before the first reading, only the time is known. An older one explains nothing. */
#define UNSEEN_MS CLOCK_HOUR_MS

/* The start of a process is not known exactly, so a file that was written just before it may seem newer. */
#define START_MS CLOCK_SECOND_MS

/* Moves on to a new version. Returns false if that is the former one again, which is a fix rather than an edit. */
static bool conf_watch_advance(struct conf_watch *watch, const char *text)
{
	const bool is_revert = same_text(watch->base, text);
	if (is_revert || watch->is_loaded) {
		free(watch->base);
		watch->base = is_revert ? NULL : xstrdup(watch->text);
	}
	free(watch->text);
	watch->text = xstrdup(text);
	watch->is_loaded = is_revert;
	return !is_revert;
}

void conf_watch_read(struct conf_watch *watch, const char *text, const struct network_edit *like,
		     int64_t started_ms)
{
	const bool is_first = watch->text == NULL;
	if (same_text(watch->text, text))
		return;
	arena_free(watch->arena);
	watch->arena = arena_new();
	watch->edit_count = 0;
	if (!conf_watch_advance(watch, text))
		return;
	struct network_edit edit = *like;
	edit.file = arena_strdup(watch->arena, like->file);
	if (watch->base != NULL) {
		watch->edits =
			edits_compare(watch->base, text, &edit, watch->arena, &watch->edit_count);
	} else if (!is_first || (started_ms > 0 && started_ms + START_MS < edit.at_ms &&
				 clock_wall_ms() - edit.at_ms < UNSEEN_MS)) {
		watch->edits = arena_copy(watch->arena, &edit, 1, sizeof(edit));
		watch->edit_count = 1;
	}
}

void conf_watch_load(struct conf_watch *watch, int64_t at_ms)
{
	for (size_t i = 0; !watch->is_loaded && i < watch->edit_count; i++) {
		watch->edits[i].is_loaded = true;
		/* An edit before the first reading may have been loaded by any earlier reload. */
		if (watch->base != NULL)
			watch->edits[i].at_ms = at_ms;
	}
	watch->is_loaded = true;
}
