/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the on-demand queries that a view asks for, and keeps their results while it is open. */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/fetch.h"

struct item {
	struct query query;
	enum section_kind kind;
	char *subject;
	char *host; /* the host to ask, or NULL */
};

struct questions {
	const struct source *pacemaker;
	struct query_lane *items;
	void (*changed)(void *user);
	struct asked *answers;
	int dialects[SECTION_KIND_COUNT]; /* that worked: the next question begins with them */
};

static void questions_answered(void *owner)
{
	const struct item *item = owner;
	struct questions *questions = item->query.context;
	questions->dialects[item->kind] = poller_get_source(item->query.poller)->dialect;
	questions->changed(item->query.scheduler->polling.user);
}

static void questions_release(void *owner)
{
	const struct item *item = owner;
	free(item->subject);
	free(item->host);
}

struct questions *questions_new(const struct source *pacemaker, struct query_scheduler *scheduler,
				void (*changed)(void *user))
{
	static const struct query_ops ops = { .ended = questions_answered,
					      .release = questions_release,
					      .size = sizeof(struct item) };
	struct questions *questions = xcalloc(1, sizeof(*questions));
	questions->pacemaker = pacemaker;
	questions->items = query_open_lane(scheduler, QUERY_DETAILS, &ops, questions);
	questions->changed = changed;
	return questions;
}

static void questions_free(void *asked)
{
	struct questions *questions = asked;
	free(questions->answers);
	free(questions);
}

static void questions_item_init(const struct questions *questions, struct item *item,
				const struct need *need)
{
	struct error err;
	item->kind = need->kind;
	item->subject = xstrdup(need->subject);
	item->host = xstrdup(need->host);
	struct source source = *questions->pacemaker;
	source.section = need->kind;
	source.name = collector_for(need->kind)->name;
	source.subject = item->subject;
	source.dialect = questions->dialects[need->kind];
	if (item->host != NULL)
		source_set_host(&source, (const char *const *)&item->host,
				item->query.scheduler->polling.gate);
	if (need->kind == SECTION_SERVICES) {
		source.helper = SERVICES_HELPER;
		source.kind = item->host == NULL ? SOURCE_LOCAL : SOURCE_SSH;
	}
	if (fetch_is_possible(&source, &err)) {
		query_set_source(&item->query, &source, true);
		query_set_interval(&item->query, collector_for(need->kind)->interval_ms);
		query_want(&item->query, 1);
		return;
	}
	struct fetch_status *off = &item->query.status;
	off->state = FETCH_OFF;
	snprintf(off->reason, sizeof(off->reason), "%.255s", err.text);
	text_trim_partial(off->reason);
}

void questions_want(struct questions *questions, const struct need *needs, size_t count)
{
	if (count > questions->items->count)
		questions->answers =
			xreallocarray(questions->answers, count, sizeof(*questions->answers));
	for (size_t i = 0; i < count; i++) {
		struct bytes target = { 0 };
		bytes_printf(&target, "%d %s %s", (int)needs[i].kind, text_or(needs[i].host, ""),
			     needs[i].subject);
		struct item *item = query_get(questions->items, target.data);
		if (item->subject == NULL)
			questions_item_init(questions, item, &needs[i]);
		bytes_done(&target);
	}
	query_sweep(questions->items);
}

const struct asked *questions_answers(struct questions *questions, size_t *count)
{
	*count = 0;
	QUERY_FOREACH (const struct item, item, questions->items) {
		questions->answers[(*count)++] = (struct asked){
			.kind = item->kind,
			.subject = item->subject,
			.host = item->host,
			.section = item->query.answer,
			.status = item->query.status,
			.reading = item->query.is_running || query_is_pending(&item->query),
		};
	}
	return questions->answers;
}

const struct follow_up_kind questions_follow_up = { .free = questions_free };
