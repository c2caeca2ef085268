/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers with which the readers of archives and recordings add documents, gaps and notes. */

#include "history/archives/store.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "history/recording/record.h"

void store_add_kept(struct saved_list *list, const struct saved_document *document)
{
	struct saved_document *added = vec_push(&list->documents, sizeof(*added));
	*added = *document;
	if (added->at_ms < 0 || added->at_ms >= CLOCK_END_MS)
		added->at_ms = CLOCK_UNKNOWN;
}

void store_add_document(struct saved_list *list, const struct saved_document *document)
{
	struct saved_document copy = *document;
	copy.node = arena_strdup(list->arena, document->node);
	copy.source = arena_strdup(list->arena, document->source);
	store_add_kept(list, &copy);
}

void store_add_silence(struct saved_list *list, int64_t from_ms, int64_t to_ms, const char *source,
		       const char *reason)
{
	const struct record_stopped stopped = record_parse_stopped(reason);
	struct saved_silence *silence = vec_push(&list->silences, sizeof(*silence));
	*silence = (struct saved_silence){ .from_ms = from_ms,
					   .to_ms = to_ms,
					   .source = arena_strdup(list->arena, source),
					   .reason = arena_strdup(list->arena, stopped.reason),
					   .stopped_hosts = stopped.count,
					   .may_be_more_stopped = stopped.may_be_more };
	const enum record_off off = record_parse_off(reason);
	silence->is_off = off != RECORD_NOT_OFF;
	silence->is_harmless = silence->is_off && off != RECORD_OFF_NO_STATS;
	silence->is_late = reason != NULL && record_is_late(reason, &silence->late_ms);
}

/* Each note is compared with the others, and an archive can have a flaw in each file. */
#define NOTES_MAX 200

void store_note(struct saved_list *list, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	if (list->notes.count > NOTES_MAX ||
	    text_is_among(list->notes.items, list->notes.count, text))
		return;
	const char *note =
		list->notes.count < NOTES_MAX ? text : "more data is missing than is listed here";
	VEC_PUSH(&list->notes, const char *, arena_strdup(list->arena, note));
}
