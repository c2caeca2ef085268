/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/fetch.h"

struct item {
	struct questions *questions;
	enum section_kind kind;
	char *subject;
	char *host; /* the host to ask, or NULL */
	struct query query;
};

struct questions {
	const struct source *pacemaker;
	struct query_scheduler *scheduler;
	void (*changed)(void *user);
	struct item *items[NEEDS_MAX]; /* NULL: moved to the new list */
	size_t count;
	struct asked *answers;
	int dialects[SECTION_KIND_COUNT]; /* that worked: the next question begins with them */
};

static void questions_answered(void *owner)
{
	const struct item *item = owner;
	struct questions *questions = item->questions;
	questions->dialects[item->kind] = poller_get_source(item->query.poller)->dialect;
	questions->changed(questions->scheduler->polling.user);
}

struct questions *questions_new(const struct source *pacemaker, struct query_scheduler *scheduler,
				void (*changed)(void *user))
{
	struct questions *questions = xcalloc(1, sizeof(*questions));
	questions->pacemaker = pacemaker;
	questions->scheduler = scheduler;
	questions->changed = changed;
	return questions;
}

static void questions_drop_items(const struct questions *questions)
{
	for (size_t i = 0; i < questions->count; i++) {
		struct item *item = questions->items[i];
		if (item == NULL)
			continue;
		query_remove(&item->query);
		free(item->subject);
		free(item->host);
		free(item);
	}
}

static void questions_free(void *asked)
{
	struct questions *questions = asked;
	questions_drop_items(questions);
	free(questions->answers);
	free(questions);
}

static struct item *questions_make_item(struct questions *questions, const struct need *need)
{
	static const struct query_ops ops = { .ended = questions_answered };
	struct error err;
	struct item *item = xcalloc(1, sizeof(*item));
	*item = (struct item){ .questions = questions,
			       .kind = need->kind,
			       .subject = xstrdup(need->subject),
			       .host = xstrdup(need->host) };
	struct source source = *questions->pacemaker;
	source.section = need->kind;
	source.name = collector_for(need->kind)->name;
	source.subject = item->subject;
	source.dialect = questions->dialects[need->kind];
	if (item->host != NULL)
		source_set_host(&source, (const char *const *)&item->host,
				questions->scheduler->polling.gate);
	if (need->kind == SECTION_SERVICES) {
		source.helper = SERVICES_HELPER;
		source.kind = item->host == NULL ? SOURCE_LOCAL : SOURCE_SSH;
	}
	query_add(questions->scheduler, &item->query, QUERY_DETAILS, &ops, item);
	if (fetch_is_possible(&source, &err)) {
		query_set_source(&item->query, &source, true);
		query_set_interval(&item->query, collector_for(need->kind)->interval_ms);
		query_want(&item->query, 1);
		return item;
	}
	struct fetch_status *off = &item->query.status;
	off->state = FETCH_OFF;
	snprintf(off->reason, sizeof(off->reason), "%.255s", err.text);
	text_trim_partial(off->reason);
	return item;
}

/* Takes the item for a need out of the list, or makes one. */
static struct item *questions_get_item(struct questions *questions, const struct need *need)
{
	for (size_t i = 0; i < questions->count; i++) {
		struct item *item = questions->items[i];
		if (item != NULL && item->kind == need->kind &&
		    same_text(item->subject, need->subject) &&
		    same_or_none(item->host, need->host)) {
			questions->items[i] = NULL;
			return item;
		}
	}
	return questions_make_item(questions, need);
}

void questions_want(struct questions *questions, const struct need *needs, size_t count)
{
	struct item *items[NEEDS_MAX] = { NULL };
	for (size_t i = 0; i < count; i++)
		items[i] = questions_get_item(questions, &needs[i]);
	questions_drop_items(questions);
	memcpy(questions->items, items, sizeof(items));
	if (count > questions->count)
		questions->answers =
			xreallocarray(questions->answers, count, sizeof(*questions->answers));
	questions->count = count;
}

static void questions_refresh(void *asked)
{
	const struct questions *questions = asked;
	for (size_t i = 0; i < questions->count; i++) {
		if (!questions->items[i]->query.is_running)
			query_repeat(&questions->items[i]->query, 0);
	}
}

const struct asked *questions_answers(struct questions *questions, size_t *count)
{
	for (size_t i = 0; i < questions->count; i++) {
		const struct item *item = questions->items[i];
		questions->answers[i] = (struct asked){
			.kind = item->kind,
			.subject = item->subject,
			.host = item->host,
			.section = item->query.answer,
			.status = item->query.status,
			.reading = item->query.is_running || query_is_pending(&item->query),
		};
	}
	*count = questions->count;
	return questions->answers;
}

const struct follow_up_kind questions_follow_up = {
	.refresh = questions_refresh,
	.free = questions_free,
};
