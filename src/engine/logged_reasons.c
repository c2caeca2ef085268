/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rereads the nodes' logs after a failure whose reason the status does not give. */

#include "engine/logged_reasons.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "engine/earlier_events.h"
#include "model/problem.h"

/* Daemons and agents log the reason a moment before or after the failure is seen. */
#define SETTLE_MS 5000

/* The reason can be this much older than the problem. */
#define BEFORE_MS INT64_C(300000)

struct logged_reasons {
	struct query_scheduler *scheduler;
	const struct cluster_settings *cluster;
	void (*take)(void *user, const struct event_list *past);
	void *user;
	struct earlier_events *question; /* the last one; NULL: none yet */
	int64_t newest_ms; /* when the newest problem began that was asked for */
	struct events *events;
};

struct logged_reasons *logged_reasons_new(struct query_scheduler *scheduler,
					  const struct cluster_settings *cluster,
					  void (*take)(void *user, const struct event_list *past),
					  void *user)
{
	struct logged_reasons *reasons = xcalloc(1, sizeof(*reasons));
	*reasons = (struct logged_reasons){
		.scheduler = scheduler,
		.cluster = cluster,
		.take = take,
		.user = user,
		/* Earlier events have the reasons of what failed before. */
		.newest_ms = clock_wall_ms() - SETTLE_MS,
	};
	return reasons;
}

void logged_reasons_free(struct logged_reasons *reasons)
{
	if (reasons == NULL)
		return;
	earlier_events_free(reasons->question);
	events_free(reasons->events);
	free(reasons);
}

static void logged_reasons_take(void *user, const struct event_list *past,
				UNUSED const struct vec *settings, const struct event_cover *cover)
{
	struct logged_reasons *reasons = user;
	if (past->count == 0)
		return;
	/* A full ring would keep the old events. */
	if (events_count(reasons->events) + past->count > EVENTS_MAX) {
		events_free(reasons->events);
		reasons->events = NULL;
	}
	if (reasons->events == NULL)
		reasons->events = events_new();
	events_add_past(reasons->events, past, cover);
	reasons->take(reasons->user, past);
}

void logged_reasons_tick(struct logged_reasons *reasons, const struct source *pacemaker,
			 const struct problems *problems, const struct history *history)
{
	const int64_t now_ms = clock_wall_ms();
	int64_t oldest_ms = INT64_MAX;
	int64_t newest_ms = -1;
	if (!earlier_events_is_done(reasons->question))
		return;
	if (reasons->newest_ms > now_ms) /* the clock was set */
		reasons->newest_ms = now_ms;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (!events_can_explain(p, TIMELINE_KIND_COUNT))
			continue;
		int64_t begun_ms = history_since_ms(history, p->code, p->subject);
		/* Only its source knows when a problem began that was there before the first reading. */
		if (begun_ms < 0)
			begun_ms = p->since_ms;
		if (begun_ms <= reasons->newest_ms || now_ms - begun_ms < SETTLE_MS)
			continue;
		oldest_ms = MIN(oldest_ms, begun_ms);
		newest_ms = MAX(newest_ms, begun_ms);
	}
	if (newest_ms < 0)
		return;
	earlier_events_free(reasons->question);
	reasons->question = earlier_events_new(
		reasons->scheduler, QUERY_REASONS, pacemaker, reasons->cluster, NULL, NULL,
		CLOCK_RFC3339(oldest_ms - BEFORE_MS), logged_reasons_take, reasons);
	reasons->newest_ms = newest_ms;
}

const struct events *logged_reasons_events(const struct logged_reasons *reasons)
{
	return reasons == NULL ? NULL : reasons->events;
}
