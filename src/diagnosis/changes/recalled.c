/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Seeds the history from the events before holter started: former values of settings, and the
 * logged reasons for failures. */

#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"

/* Whether the last event of a resource before this time is a failure. */
static bool recalled_is_failing(const struct event_list *past, const char *resource, int64_t at_ms)
{
	const struct event *last = NULL;
	for (size_t i = 0; i < past->count; i++) {
		const struct event *event = &past->items[i];
		if (event->wall_ms < at_ms && (last == NULL || event->wall_ms >= last->wall_ms) &&
		    strcmp(event->subject, resource) == 0 &&
		    (event->logged == TIMELINE_START || event->logged == TIMELINE_FAILURE))
			last = event;
	}
	return last != NULL && last->logged == TIMELINE_FAILURE;
}

void recalled_old_values(struct old_values *old_values, const struct event_list *past,
			 const struct vec *settings)
{
	VEC_FOREACH (const struct old_value, setting, settings) {
		struct old_value change = *setting;
		change.is_recalled = true;
		change.was_failing = (change.kind == OLD_VALUE_PARAMETER ||
				      change.kind == OLD_VALUE_OPERATION) &&
				     change.owner != NULL &&
				     recalled_is_failing(past, change.owner, change.at_ms);
		old_values_note(old_values, &change);
	}
}

/* Beyond this many reasons, the oldest is dropped. */
#define RECALLED_REASONS_MOST 200

/* Pacemaker tries a resource that has failed on the other nodes within this time. */
#define RECALLED_RETRY_MS INT64_C(60000)

/* Until when a failure's reason can be that of further ones: until the next start, or as far as the
 * logs were read. */
static int64_t recalled_until_ms(const struct event_list *past, const struct event *failure)
{
	int64_t until_ms = failure->wall_ms + RECALLED_RETRY_MS;
	int64_t read_ms = failure->wall_ms;
	for (size_t i = 0; i < past->count; i++) {
		const struct event *event = &past->items[i];
		read_ms = MAX(read_ms, event->wall_ms);
		if (event->kind == EVENT_STARTED && event->wall_ms > failure->wall_ms &&
		    same_text(event->subject, failure->subject))
			until_ms = MIN(until_ms, event->wall_ms);
	}
	return MIN(until_ms, read_ms);
}

void recalled_reasons(struct history *history, const struct event_list *past)
{
	for (size_t i = 0; i < past->count; i++) {
		const struct event *event = &past->items[i];
		const char *why = event_statement(event).why;
		if (event->is_failed_stop) {
			nodes_recall_failed_stop(&history->nodes, event->location, event->subject,
						 why, event->wall_ms);
			history->old_values.is_new = true;
		}
		if (event->logged != TIMELINE_FAILURE || text_is_empty(why))
			continue;
		if (history->reasons.count == RECALLED_REASONS_MOST) {
			struct history_reason *oldest = history->reasons.items;
			history_reason_done(oldest);
			memmove(oldest, oldest + 1, --history->reasons.count * sizeof(*oldest));
		}
		VEC_ADD(&history->reasons, struct history_reason, xstrdup(event->subject),
			xstrdup(event->location), xstrdup(why), event->wall_ms,
			recalled_until_ms(past, event));
		history->old_values.is_new = true; /* the rules must run again */
	}
}

const char *recalled_reason(const struct history *history, const char *resource, const char *node,
			    int64_t failed_ms)
{
	const struct history_reason *best = NULL;
	bool is_here = false;
	VEC_FOREACH (const struct history_reason, reason, &history->reasons) {
		const bool same = same_text(reason->node, node);
		const int64_t until_ms = same ? reason->at_ms : reason->until_ms;
		if (until_ms + RECALLED_SLACK_MS < failed_ms ||
		    !same_text(reason->resource, resource) || (is_here && !same) ||
		    (is_here == same && best != NULL && reason->at_ms < best->at_ms))
			continue;
		best = reason;
		is_here = same;
	}
	return best == NULL ? NULL : best->text;
}
