/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Schedules follow-up queries: runs each when its inputs change, and retries with backoff. */

#include "engine/query.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"

#define NEVER INT64_MAX

/* A fault of holter's own host costs the nodes nothing, so there is no backoff. */
#define OWN_FAULT_RETRY_MS 2000

/* For the kinds that span clusters. */
static struct query_lane process_lanes[QUERY_COUNT];

static enum query_id query_id_of(const struct query *query)
{
	return (enum query_id)(query->kind - query_kinds);
}

static int64_t query_default_timeout_ms(const struct query_scheduler *scheduler, enum query_id id)
{
	const struct query_kind *kind = &query_kinds[id];
	if (scheduler->polling.once && kind->once_timeout_ms != 0)
		return kind->once_timeout_ms;
	return kind->timeout_ms;
}

int64_t query_timeout_ms(const struct query_scheduler *scheduler, enum query_id id)
{
	const int64_t default_ms = query_default_timeout_ms(scheduler, id);
	if (default_ms == 0)
		return scheduler->polling.timeout_ms;
	if (scheduler->timeout_ms == 0 || query_kinds[id].role == QUERY_HISTORY)
		return MAX(scheduler->timeout_ms, default_ms);
	return scheduler->timeout_ms;
}

int64_t query_patience_ms(const struct query_scheduler *scheduler, enum query_id id)
{
	int64_t default_ms = query_kinds[id].patience_ms;
	if (default_ms == 0 || scheduler->polling.once)
		default_ms = query_default_timeout_ms(scheduler, id);
	return default_ms == 0 ? 0 : MAX(default_ms, scheduler->timeout_ms / 2);
}

/* The time between two runs with the same key, after this many failures in a row; 0: forever. */
static int64_t query_pause_ms(const struct query *query, unsigned failures)
{
	const struct query_kind *kind = query->kind;
	if (snapshot_failed_here(&query->status) && kind->retry_ms != 0)
		return OWN_FAULT_RETRY_MS;
	int64_t first_ms =
		failures > 0 && kind->retry_ms != 0 ? kind->retry_ms : query->interval_ms;
	if (kind->obeys_interval && query->scheduler->polling.interval_ms >= 0)
		first_ms = query->scheduler->polling.interval_ms;
	return timer_backoff_ms(first_ms, MAX(first_ms, kind->retry_max_ms), failures);
}

static bool query_has_news(const struct query *query)
{
	return query->key != query->run_key || query->repeat_ms != NEVER;
}

/* When the next run should start, apart from the limits of the lane. */
static int64_t query_due_ms(const struct query *query)
{
	const struct query_kind *kind = query->kind;
	if (query->key == 0 || query->scheduler->has_given_up)
		return NEVER;
	if (query->runs == 0)
		return 0;
	if (query->repeat_ms != NEVER)
		return query->repeat_ms;
	if (query->scheduler->polling.once && kind->once_runs != 0) {
		const bool has_runs_left = query->failures == 0 && query->runs < kind->once_runs;
		return has_runs_left && query_has_news(query) ? 0 : NEVER;
	}
	const int64_t rest_ms = kind->cost * MAX(query->status.took_ms, 0);
	if (query_has_news(query))
		return query->ended_ms + rest_ms;
	const int64_t pause_ms = query_pause_ms(query, query->failures);
	return pause_ms == 0 ? NEVER : query->ended_ms + MAX(pause_ms, rest_ms);
}

bool query_is_pending(const struct query *query)
{
	if (query->is_running && !query->is_routine)
		return query->key != 0;
	return query_has_news(query) && query_due_ms(query) <= clock_mono_ms();
}

void query_publish(const struct query_scheduler *scheduler)
{
	if (scheduler->polling.changed != NULL)
		scheduler->polling.changed(scheduler->polling.user);
}

static void query_run_lane(void *user);

/* Runs start only from the loop, so that no owner is called back while it changes its queries. */
static void query_wake_lane(struct query_lane *lane)
{
	const struct query *first = TAILQ_FIRST(&lane->queries);
	if (first == NULL)
		timer_stop(&lane->timer);
	else
		timer_start(first->scheduler->polling.io, &lane->timer, 0, query_run_lane, lane);
}

static void query_stop(struct query *query)
{
	query->lane->running -= query->is_running;
	query->is_running = query->is_overdue = false;
	query->job = NULL;
	timer_stop(&query->deadline);
	query_wake_lane(query->lane);
}

static void query_cancel(struct query *query)
{
	io_cancel(query->job);
	if (query->is_running && query->ops->cancel != NULL)
		query->ops->cancel(query->owner);
}

static void query_notify(struct query *query)
{
	if (query->ops->ended != NULL)
		query->ops->ended(query->owner);
	else
		query_publish(query->scheduler);
}

/* Ends a run whose status is set. */
static void query_finish(struct query *query)
{
	const struct query_kind *kind = query->kind;
	struct query_lane *lane = query->lane;
	const bool has_failed = query->status.state == FETCH_FAILED;
	const bool was_awaited = !query->is_routine && kind->role != QUERY_BACKGROUND;
	query->ended_ms = clock_mono_ms();
	query->earlier_failures = query->failures;
	query->status.failures = query->failures = has_failed ? query->failures + 1 : 0;
	if (!has_failed)
		query->answer_key = query->run_key;
	lane->failures = has_failed && kind->shares_backoff ? lane->failures + 1 : 0;
	lane->retry_ms = query->ended_ms + query_pause_ms(query, lane->failures);
	query_stop(query);
	if (was_awaited && !query_is_awaited(query->scheduler, query_id_of(query)))
		query_publish(query->scheduler);
	query_notify(query);
}

void query_back_off(struct query *query)
{
	query->failures = query->earlier_failures + 1;
}

void query_end(struct query *query, const char *reason, bool is_late)
{
	struct fetch_status *status = &query->status;
	status->state = reason == NULL ? FETCH_OK : FETCH_FAILED;
	status->failure = is_late ? FAILURE_LATE : FAILURE_OTHER;
	status->took_ms = clock_mono_ms() - query->started_ms;
	snprintf(status->reason, sizeof(status->reason), "%s", text_or(reason, ""));
	text_trim_partial(status->reason);
	query_finish(query);
}

static void query_take_poll(void *user)
{
	struct query *query = user;
	timer_stop(&query->handoff);
	if (!poller_is_answered(query->poller))
		return;
	const struct snapshot_source polled = poller_source(query->poller);
	query->status = polled.status;
	if (polled.section != NULL) {
		section_unref(query->answer);
		query->answer = polled.section;
	}
	if (query->is_running)
		query_finish(query);
	else
		query_notify(query);
}

static void query_on_poll(void *user)
{
	struct query *query = user;
	timer_start(query->scheduler->polling.io, &query->handoff, 0, query_take_poll, query);
}

/* A stream has no deadline of its own. It stays open, because its first report may still come. */
static void query_on_silent_stream(void *user)
{
	struct query *query = user;
	if (!poller_is_answered(query->poller))
		query_end(query, "timed out before the first report", true);
}

static void query_on_overdue(void *user)
{
	struct query *query = user;
	const int64_t left_ms = query->started_ms - clock_mono_ms() +
				query_timeout_ms(query->scheduler, query_id_of(query));
	if (query->poller != NULL && poller_status(query->poller)->pushed)
		timer_start(query->scheduler->polling.io, &query->deadline, left_ms,
			    query_on_silent_stream, query);
	query->is_overdue = left_ms > 0;
	if (!query->is_overdue)
		return;
	query_publish(query->scheduler);
	if (query->ops->overdue != NULL)
		query->ops->overdue(query->owner);
}

static void query_run(struct query *query)
{
	const struct query_scheduler *scheduler = query->scheduler;
	const int64_t patience_ms = MIN(query_patience_ms(scheduler, query_id_of(query)),
					query_timeout_ms(scheduler, query_id_of(query)));
	query->is_routine = !query_has_news(query);
	query->is_running = true;
	query->run_key = query->key;
	query->repeat_ms = NEVER;
	query->started_ms = clock_mono_ms();
	query->runs++;
	query->lane->running++;
	query->lane->hold_ms = query->started_ms + query->kind->spacing_ms;
	if (patience_ms > 0 && query->kind->role == QUERY_FACTS)
		timer_start(scheduler->polling.io, &query->deadline, patience_ms, query_on_overdue,
			    query);
	if (query->ops->prepare != NULL)
		query->ops->prepare(query->owner);
	if (query->ops->start != NULL) {
		query->ops->start(query->owner);
		return;
	}
	/* A poll that began earlier may miss what this run is for. */
	if (poller_is_reading(query->poller) && !poller_status(query->poller)->pushed)
		query->repeat_ms = query->started_ms;
	poller_read_anew(query->poller);
	if (!poller_is_reading(query->poller))
		query_on_poll(query);
}

/* Starts the query that has been due for the longest time, or waits for the next. */
static void query_run_lane(void *user)
{
	struct query_lane *lane = user;
	struct query *next = NULL;
	int64_t due_ms = NEVER;
	QUERY_FOREACH (struct query, query, lane) {
		const int64_t own_ms = query_due_ms(query);
		if (query->scheduler->is_started && !query->is_running && own_ms < due_ms) {
			next = query;
			due_ms = own_ms;
		}
	}
	if (next == NULL || (lane->running > 0 && lane->running == next->kind->running_max))
		return;
	due_ms = MAX(due_ms, lane->hold_ms);
	if (lane->failures > 0)
		due_ms = MAX(due_ms, lane->retry_ms);
	const int64_t wait_ms = due_ms - clock_mono_ms();
	timer_start(next->scheduler->polling.io, &lane->timer, wait_ms, query_run_lane, lane);
	if (wait_ms <= 0)
		query_run(next);
}

void query_add(struct query_scheduler *scheduler, struct query *query, enum query_id id,
	       const struct query_ops *ops, void *owner)
{
	static const struct query_ops defaults = { 0 };
	const bool is_shared = query_kinds[id].spans_clusters && !scheduler->polling.once;
	*query = (struct query){
		.scheduler = scheduler,
		.status = { .changed_ms = -1,
			    .confirmed_ms = -1,
			    .tried_mono_ms = -1,
			    .took_ms = -1 },
		.kind = &query_kinds[id],
		.ops = ops == NULL ? &defaults : ops,
		.owner = owner,
		.lane = is_shared ? &process_lanes[id] : &scheduler->lanes[id],
		.interval_ms = query_kinds[id].interval_ms,
		.repeat_ms = NEVER,
	};
	if (TAILQ_EMPTY(&query->lane->queries))
		TAILQ_INIT(&query->lane->queries);
	query->lane->count++;
	TAILQ_INSERT_TAIL(&query->lane->queries, query, others);
}

void query_remove(struct query *query)
{
	if (query->scheduler == NULL)
		return;
	query->lane->count--;
	TAILQ_REMOVE(&query->lane->queries, query, others);
	query_cancel(query);
	query_stop(query);
	timer_stop(&query->handoff);
	poller_free(query->poller);
	section_unref(query->answer);
	if (query->ops->release != NULL)
		query->ops->release(query->owner);
	if (query->ops->size != 0)
		free(query);
	else
		*query = (struct query){ 0 };
}

struct query_lane *query_open_lane(struct query_scheduler *scheduler, enum query_id id,
				   const struct query_ops *ops, void *context)
{
	scheduler->lanes[id] =
		(struct query_lane){ .scheduler = scheduler, .ops = ops, .context = context };
	return &scheduler->lanes[id];
}

void *query_new(struct query_lane *lane, const char *target)
{
	const size_t target_size = strlen(target) + 1;
	struct query *query = xcalloc(1, lane->ops->size + target_size);
	query_add(lane->scheduler, query, (enum query_id)(lane - lane->scheduler->lanes), lane->ops,
		  query);
	query->target = memcpy((char *)query + lane->ops->size, target, target_size);
	query->context = lane->context;
	return query;
}

void *query_find(const struct query_lane *lane, const char *target)
{
	QUERY_FOREACH (struct query, query, lane) {
		if (same_text(query->target, target))
			return query;
	}
	return NULL;
}

void *query_get(struct query_lane *lane, const char *target)
{
	struct query *query = query_find(lane, target);
	if (query == NULL)
		query = query_new(lane, target);
	query->is_kept = true;
	TAILQ_REMOVE(&lane->queries, query, others);
	TAILQ_INSERT_TAIL(&lane->queries, query, others);
	return query;
}

void query_sweep(struct query_lane *lane)
{
	for (struct query *query = TAILQ_FIRST(&lane->queries), *next; query != NULL;
	     query = next) {
		next = TAILQ_NEXT(query, others);
		if (query->is_kept)
			query->is_kept = false;
		else
			query_remove(query);
	}
}

void query_set_source(struct query *query, const struct source *source, bool is_tapped)
{
	struct discovered item = { .source = *source };
	struct poller_options options = query->scheduler->polling;
	item.source.timeout_ms = query->scheduler->timeout_ms;
	options.timeout_ms = query_timeout_ms(query->scheduler, query_id_of(query));
	options.interval_ms = -1;
	options.once = options.once || !query->kind->is_polled;
	options.changed = query_on_poll;
	options.user = query;
	if (!is_tapped)
		options.tap.document = NULL;
	poller_free(query->poller);
	query->poller = poller_new(&item, &options);
}

void query_send(struct query *query, struct request *request, const struct io_callbacks *callbacks)
{
	struct error err;
	request->timeout_ms = query_timeout_ms(query->scheduler, query_id_of(query));
	query->job = io_start(query->scheduler->polling.io, request, callbacks, query->owner, &err);
	if (query->job == NULL)
		query_end(query, err.text, false);
}

void query_want(struct query *query, uint64_t key)
{
	if (key == query->key)
		return;
	query->key = key;
	query->lane->failures = 0;
	query_wake_lane(query->lane);
}

void query_repeat(struct query *query, int64_t delay_ms)
{
	query->repeat_ms = clock_mono_ms() + delay_ms;
	query_wake_lane(query->lane);
}

void query_set_interval(struct query *query, int64_t interval_ms)
{
	if (interval_ms != query->interval_ms)
		query_wake_lane(query->lane);
	query->interval_ms = interval_ms;
}

void query_hold(struct query_scheduler *scheduler, enum query_id id, int64_t until_ms)
{
	scheduler->lanes[id].hold_ms = until_ms;
	query_wake_lane(&scheduler->lanes[id]);
}

void query_init(struct query_scheduler *scheduler, const struct poller_options *polling,
		int64_t timeout_ms)
{
	*scheduler = (struct query_scheduler){ .polling = *polling, .timeout_ms = timeout_ms };
}

void query_done(struct query_scheduler *scheduler)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++)
		query_sweep(&scheduler->lanes[id]);
}

void query_refresh(struct query_scheduler *scheduler)
{
	scheduler->is_started = true;
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		query_wake_lane(&scheduler->lanes[id]);
		query_wake_lane(&process_lanes[id]);
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			/* Only an action needs an answer that began after the refresh. */
			if (query->kind->is_refreshed &&
			    (!query->is_running || query->kind->role == QUERY_FACTS))
				query->repeat_ms = clock_mono_ms();
		}
	}
}

void query_start_alone(struct query_scheduler *scheduler, struct io *io)
{
	query_init(scheduler,
		   &(struct poller_options){ .io = io, .interval_ms = -1, .timeout_ms = -1 }, 0);
	query_refresh(scheduler);
}

/* Facts from before a login may lack what only root sees. History has its own retries. */
static bool query_predates_login(const struct query *query, int64_t login_ms)
{
	if (query->runs == 0 || query->is_running || query->kind->role == QUERY_HISTORY)
		return false;
	return query->status.state == FETCH_FAILED ||
	       (query->kind->role == QUERY_FACTS && query->ended_ms < login_ms);
}

void query_retry_after_login(struct query_scheduler *scheduler, int64_t login_ms)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		scheduler->lanes[id].failures = 0;
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query_predates_login(query, login_ms))
				query_repeat(query, 0);
		}
	}
}

void query_tick(struct query_scheduler *scheduler)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query->kind->is_polled && query->runs > 0 && !query->is_running)
				poller_tick(query->poller, clock_wall_ms());
		}
	}
}

void query_clock_set(struct query_scheduler *scheduler)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query->poller == NULL)
				continue;
			poller_clock_set(query->poller);
			query->status.changed_ms = poller_status(query->poller)->changed_ms;
			query->status.confirmed_ms = poller_status(query->poller)->confirmed_ms;
		}
	}
}

static void query_abandon(struct query *query, const char *reason)
{
	query->run_key = query->key;
	query->repeat_ms = NEVER;
	if (query->is_running && query->poller != NULL) {
		poller_give_up(query->poller, reason);
		query_take_poll(query);
		return;
	}
	query_cancel(query);
	query_end(query, reason, true);
}

void query_give_up(struct query_scheduler *scheduler, const char *reason)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query->kind->role != QUERY_BACKGROUND && query_is_pending(query))
				query_abandon(query, reason);
		}
	}
	scheduler->has_given_up = true;
	query_publish(scheduler);
}

bool query_is_awaited(const struct query_scheduler *scheduler, enum query_id id)
{
	QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
		if (!query->is_overdue && query_is_pending(query))
			return true;
	}
	return false;
}

bool query_has_facts(const struct query_scheduler *scheduler)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		if (query_kinds[id].role == QUERY_FACTS && query_is_awaited(scheduler, id))
			return false;
	}
	return true;
}

bool query_is_settled(const struct query_scheduler *scheduler)
{
	if (!scheduler->polling.once)
		return query_has_facts(scheduler);
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query->kind->role != QUERY_BACKGROUND && query_is_pending(query))
				return false;
		}
	}
	return true;
}

static bool query_is_unanswered(const struct query *query)
{
	return query->key != 0 && query->status.state == FETCH_FAILED &&
	       (query->status.failure == FAILURE_LATE || query->answer_key != 0);
}

void query_list_unanswered(const struct query_scheduler *scheduler, struct snapshot *snapshot)
{
	for (enum query_id id = 0; id < QUERY_COUNT; id++) {
		QUERY_FOREACH (struct query, query, &scheduler->lanes[id]) {
			if (query->kind->name != NULL && query_is_unanswered(query))
				snapshot_add_unanswered(snapshot, query->kind->name, query->target,
							query->status.reason);
		}
	}
}
