/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"

/* Questions that run the scheduler cost as much as reading the status. */
#define RUNNING_MAX 2

/* Longest pause before a failed question is asked again. */
#define RETRY_MAX_MS 60000

struct item {
	enum section_kind kind;
	char *subject; /* NULL: moved to the new list */
	char *host; /* the host to ask, or NULL */
	const char **hosts; /* `host` as a list, for the poller's source */
	struct poller *poller; /* NULL: this source cannot be asked */
	struct fetch_status off; /* the reason for that */
	bool was_reading;
	int64_t due_ms; /* monotonic */
};

struct questions {
	const struct source *pacemaker;
	struct asker asker;
	struct item *items;
	size_t count;
	struct asked *answers;
	int dialects[SECTION_KIND_COUNT]; /* that worked: the next question begins with them */
};

static void questions_ask_due(struct questions *questions);

static void questions_answered(void *data)
{
	struct questions *questions = data;
	questions_ask_due(questions);
	questions->asker.changed(questions->asker.user);
}

struct questions *questions_new(const struct source *pacemaker,
				const struct poller_options *options)
{
	struct questions *questions = xcalloc(1, sizeof(*questions));
	questions->pacemaker = pacemaker;
	follow_up_init(&questions->asker, options, questions_answered, questions);
	return questions;
}

static void questions_item_done(struct item *item)
{
	poller_free(item->poller);
	free(item->subject);
	free(item->host);
	free(item->hosts);
}

static void questions_free(void *asked)
{
	struct questions *questions = asked;
	timer_stop(&questions->asker.timer);
	for (size_t i = 0; i < questions->count; i++)
		questions_item_done(&questions->items[i]);
	free(questions->items);
	free(questions->answers);
	free(questions);
}

static void questions_item_init(struct questions *questions, struct item *item,
				const struct need *need)
{
	struct error err;
	*item = (struct item){
		.kind = need->kind,
		.subject = xstrdup(need->subject),
		.host = xstrdup(need->host),
		.off = { .changed_ms = -1, .confirmed_ms = -1, .tried_mono_ms = -1, .took_ms = -1 },
	};
	struct discovered what = { .source = *questions->pacemaker };
	what.source.section = need->kind;
	what.source.name = collector_for(need->kind)->name;
	what.source.subject = item->subject;
	what.source.dialect = questions->dialects[need->kind];
	if (item->host != NULL) {
		item->hosts = xcalloc(1, sizeof(*item->hosts));
		item->hosts[0] = item->host;
		what.source.kind = SOURCE_SSH;
		what.source.hosts = item->hosts;
		what.source.host_count = 1;
		what.source.host = item->host;
		what.source.gate = questions->asker.polling.gate;
	}
	if (need->kind == SECTION_SERVICES) {
		what.source.helper = SERVICES_HELPER;
		what.source.kind = item->host == NULL ? SOURCE_LOCAL : SOURCE_SSH;
	}
	if (follow_up_can_ask(&what.source, &err)) {
		item->poller = poller_new(&what, &questions->asker.polling);
		return;
	}
	item->off.state = FETCH_OFF;
	snprintf(item->off.reason, sizeof(item->off.reason), "%.255s", err.text);
	text_trim_partial(item->off.reason);
}

static struct item *questions_find(const struct questions *questions, const struct need *need)
{
	for (size_t i = 0; i < questions->count; i++) {
		struct item *item = &questions->items[i];
		if (item->kind == need->kind && same_text(item->subject, need->subject) &&
		    same_or_none(item->host, need->host))
			return item;
	}
	return NULL;
}

void questions_want(struct questions *questions, const struct need *needs, size_t count)
{
	bool same = count == questions->count;
	for (size_t i = 0; same && i < count; i++)
		same = questions_find(questions, &needs[i]) != NULL;
	if (questions->pacemaker == NULL || same)
		return;
	struct item *items = count > 0 ? xcalloc(count, sizeof(*items)) : NULL;
	for (size_t i = 0; i < count; i++) {
		struct item *old = questions_find(questions, &needs[i]);
		if (old == NULL) {
			questions_item_init(questions, &items[i], &needs[i]);
			continue;
		}
		items[i] = *old;
		*old = (struct item){ .subject = NULL };
	}
	for (size_t i = 0; i < questions->count; i++)
		questions_item_done(&questions->items[i]);
	free(questions->items);
	questions->items = items;
	questions->count = count;
	questions->answers =
		xreallocarray(questions->answers, count + 1, sizeof(*questions->answers));
	questions_ask_due(questions);
}

static void questions_refresh(void *asked)
{
	struct questions *questions = asked;
	for (size_t i = 0; i < questions->count; i++)
		questions->items[i].due_ms = 0;
	questions_ask_due(questions);
}

/* Returns when to ask again: a question never takes more than a third of the time. */
static int64_t questions_next_due_ms(const struct item *item)
{
	const struct fetch_status *status = poller_status(item->poller);
	int64_t interval_ms = collector_for(item->kind)->interval_ms;
	if (status->state == FETCH_FAILED)
		return clock_mono_ms() + MIN(interval_ms * status->failures, RETRY_MAX_MS);
	return clock_mono_ms() + MAX(interval_ms, 2 * status->took_ms);
}

static void questions_ask_due(struct questions *questions)
{
	size_t running = 0;
	int64_t now = clock_mono_ms();
	for (size_t i = 0; i < questions->count; i++) {
		struct item *item = &questions->items[i];
		if (item->poller == NULL)
			continue;
		bool reading = poller_is_reading(item->poller);
		if (item->was_reading && !reading) {
			item->due_ms = questions_next_due_ms(item);
			questions->dialects[item->kind] = poller_get_source(item->poller)->dialect;
		}
		item->was_reading = reading;
		running += reading;
	}
	for (size_t i = 0; i < questions->count && running < RUNNING_MAX; i++) {
		struct item *item = &questions->items[i];
		if (item->poller == NULL || item->was_reading || item->due_ms > now)
			continue;
		item->was_reading = true; /* also if it fails at once: then it is due later */
		running++;
		poller_read(item->poller);
	}
}

const struct asked *questions_answers(struct questions *questions, size_t *count)
{
	for (size_t i = 0; i < questions->count; i++) {
		const struct item *item = &questions->items[i];
		struct asked *answer = &questions->answers[i];
		*answer = (struct asked){
			.kind = item->kind,
			.subject = item->subject,
			.host = item->host,
			.status = item->off,
		};
		if (item->poller == NULL)
			continue;
		answer->section = poller_section(item->poller);
		answer->status = *poller_status(item->poller);
		answer->reading = poller_is_reading(item->poller);
	}
	*count = questions->count;
	return questions->answers;
}

static bool questions_tick(void *asked, UNUSED const struct cluster *cluster)
{
	questions_ask_due(asked);
	return false;
}

const struct follow_up_kind questions_follow_up = {
	.tick = questions_tick,
	.refresh = questions_refresh,
	.free = questions_free,
};
