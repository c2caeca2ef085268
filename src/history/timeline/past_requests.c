/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the request alarms of a recording, and computes them for recordings that predate alarms. */

#include "history/timeline/past_requests.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "diagnosis/requests/share_detector.h"
#include "history/recording/request_lines.h"
#include "model/purpose.h"

/* Bursts that are this close may be parts of one outage. */
#define RUN_GAP_MS 30000

/* The time between two counts of a backend's requests, usually five minutes. */
struct window {
	int64_t to_ms;
	struct request_sum sum;
	bool is_partial; /* as in struct traffic */
};

/* A proxy in one HAProxy, as an earlier release has recorded it. The lists are in order of time. */
struct old_proxy {
	const char *haproxy;
	const char *name;
	struct vec windows; /* struct window */
	struct vec minutes; /* struct failed_requests: the errors, still without their requests */
	struct vec bursts; /* struct failed_requests */
	enum traffic_era era;
	struct request_sum usual;
	double tolerated;
};

struct reading {
	const struct past_requests *requests;
	const struct numbers_taker *taker;
	struct arena *arena;
	struct map indexes; /* by "HAPROXY\nNAME" */
	struct bytes key;
	struct vec proxies; /* struct old_proxy */
	size_t next; /* the index after that of the last proxy */
};

static double past_requests_tolerated(const struct reading *r, const char *name)
{
	return purpose_find_tolerated(r->requests->purposes, r->requests->purpose_count, name);
}

/* Returns the index of a proxy, and adds it if it is new. */
static size_t past_requests_find_index(struct reading *r, const char *haproxy, const char *name)
{
	bytes_reset(&r->key);
	bytes_append_string(&r->key, haproxy);
	bytes_append_string(&r->key, "\n");
	bytes_append_string(&r->key, name);
	const size_t at = map_get(&r->indexes, r->key.data);
	if (at != MAP_NONE)
		return at;
	map_add(&r->indexes, arena_strdup(r->arena, r->key.data), r->proxies.count);
	struct old_proxy *proxy = vec_add(&r->proxies, sizeof(*proxy));
	proxy->haproxy = arena_strdup(r->arena, haproxy);
	proxy->name = arena_strdup(r->arena, name);
	proxy->tolerated = past_requests_tolerated(r, name);
	return r->proxies.count - 1;
}

/* Each record lists the proxies in the same order, so the next one is usually right. */
static struct old_proxy *past_requests_get(struct reading *r, const char *haproxy, const char *name)
{
	const struct old_proxy *known = r->proxies.items;
	size_t at = r->next;
	if (at == r->proxies.count || strcmp(known[at].name, name) != 0 ||
	    strcmp(known[at].haproxy, haproxy) != 0)
		at = past_requests_find_index(r, haproxy, name);
	r->next = at + 1;
	return (struct old_proxy *)r->proxies.items + at;
}

static int64_t past_requests_count(const struct traffic *row, enum traffic_count which)
{
	return MIN(MAX(row->counts[which], 0), REQUEST_LINES_COUNT_MOST);
}

/* A backend's own 5xx include the pages that it returns on purpose, so those of its servers count.
 * A reset after a good response is both a response error and a server abort. */
static int64_t past_requests_count_failed(const struct traffic *row)
{
	if (strcmp(row->name, "BACKEND") != 0)
		return past_requests_count(row, TRAFFIC_ANSWERS_5XX);
	const int64_t unanswered = past_requests_count(row, TRAFFIC_RESPONSE_ERRORS) -
				   past_requests_count(row, TRAFFIC_CUT_ANSWERS);
	return past_requests_count(row, TRAFFIC_CONNECTION_ERRORS) + MAX(unanswered, 0);
}

static void past_requests_add_errors(struct old_proxy *proxy, const struct traffic *row)
{
	const int64_t failed = past_requests_count_failed(row);
	struct vec *minutes = &proxy->minutes;
	if (failed == 0)
		return;
	struct failed_requests *last =
		minutes->count == 0 ? NULL : vec_last(minutes, sizeof(*last));
	if (last != NULL && last->to_ms == row->to_ms)
		last->failed = MIN(last->failed + failed, REQUEST_LINES_COUNT_MOST);
	else
		VEC_ADD(minutes, struct failed_requests, proxy->name, row->from_ms, row->to_ms,
			.failed = failed, .is_coarse = true);
}

static void past_requests_add_window(struct old_proxy *proxy, const struct traffic *row)
{
	int64_t all = past_requests_count(row, TRAFFIC_REQUESTS);
	if (all == 0)
		all = past_requests_count(row, TRAFFIC_SESSIONS);
	VEC_ADD(&proxy->windows, struct window, row->to_ms,
		{ .all = all, .ms = MAX(row->to_ms - row->from_ms, 1) }, row->is_partial);
}

static void past_requests_take_rows(void *user, const char *haproxy, const struct traffic *rows,
				    size_t count)
{
	struct reading *r = user;
	if (rows->counts[TRAFFIC_ENDED] >= 0 && r->taker->traffic != NULL)
		r->taker->traffic(r->taker->user, haproxy, rows, count);
	for (const struct traffic *row = rows; row < rows + count; row++) {
		if (row->era == TRAFFIC_WITH_SERIES || strcmp(row->name, "FRONTEND") == 0)
			continue;
		struct old_proxy *proxy = past_requests_get(r, haproxy, row->proxy);
		proxy->era = row->era;
		if (row->counts[TRAFFIC_REQUESTS] < 0)
			past_requests_add_errors(proxy, row);
		else if (strcmp(row->name, "BACKEND") == 0)
			past_requests_add_window(proxy, row);
	}
}

static void past_requests_take_alarm(void *user, const char *haproxy,
				     const struct failed_requests *alarm)
{
	struct reading *r = user;
	if (alarm->level == SEVERITY_UNKNOWN) {
		struct old_proxy *proxy = past_requests_get(r, haproxy, alarm->proxy);
		struct failed_requests burst = *alarm;
		burst.proxy = proxy->name;
		VEC_PUSH(&proxy->bursts, struct failed_requests, burst);
		return;
	}
	/* The share may have been declared after the recording. */
	if ((double)alarm->failed >=
	    past_requests_tolerated(r, alarm->proxy) * (double)alarm->requests)
		r->taker->failed(r->taker->user, haproxy, alarm);
}

/* Requests per ms; 0: unknown. A move of the VIP, or a reload that no document shows, leaves a
 * window with too few, so its neighbors count as well. */
static double past_requests_find_rate(const struct vec *windows, size_t at)
{
	const struct window *all = windows->items;
	double rate = 0;
	for (size_t i = MAX(at, 1) - 1; i <= at + 1 && i < windows->count; i++) {
		if (!all[i].is_partial)
			rate = MAX(rate, (double)all[i].sum.all / (double)all[i].sum.ms);
	}
	return rate;
}

/* Gives each window its failures, and each minute its requests. */
static void past_requests_match(struct old_proxy *proxy)
{
	struct window *windows = proxy->windows.items;
	size_t at = 0;
	VEC_FOREACH (struct failed_requests, minute, &proxy->minutes) {
		const int64_t ms = MAX(minute->to_ms - minute->from_ms, 0);
		const int64_t middle_ms = minute->to_ms - ms / 2;
		while (at < proxy->windows.count && windows[at].to_ms < middle_ms)
			at++;
		const double requests = past_requests_find_rate(&proxy->windows, at) * (double)ms;
		if (requests > 0)
			minute->requests =
				(int64_t)MAX(MIN(requests + 0.5, (double)REQUEST_LINES_COUNT_MOST),
					     (double)minute->failed);
		minute->is_uncounted = at == proxy->windows.count || windows[at].is_partial ||
				       middle_ms < windows[at].to_ms - windows[at].sum.ms;
		if (!minute->is_uncounted)
			windows[at].sum.failed =
				MIN(windows[at].sum.failed + minute->failed, windows[at].sum.all);
	}
}

static int past_requests_compare_shares(const void *a, const void *b)
{
	const double x = request_sum_share(*(const struct request_sum *)a);
	const double y = request_sum_share(*(const struct request_sum *)b);
	return (x > y) - (x < y);
}

/* The better half of the windows, so that outages do not become usual. */
static struct request_sum past_requests_find_usual(const struct vec *windows)
{
	struct request_sum usual = { 0 };
	struct vec sums = { 0 };
	VEC_FOREACH (const struct window, window, windows) {
		if (!window->is_partial && window->sum.all > 0)
			VEC_PUSH(&sums, struct request_sum, window->sum);
	}
	vec_sort(&sums, sizeof(struct request_sum), past_requests_compare_shares);
	sums.count -= sums.count / 2;
	VEC_FOREACH (const struct request_sum, sum, &sums) {
		usual.failed = MIN(usual.failed + sum->failed, REQUEST_LINES_COUNT_MOST);
		usual.all = MIN(usual.all + sum->all, REQUEST_LINES_COUNT_MOST);
	}
	vec_done(&sums);
	return usual;
}

static enum severity past_requests_judge(const struct old_proxy *proxy,
					 const struct failed_requests *span)
{
	const struct request_sum sum = { span->failed, MAX(span->requests, span->failed),
					 MAX(span->to_ms - span->from_ms, 0) };
	return share_detector_grade(proxy->usual, sum,
				    &(struct share_rules){ .tolerated = proxy->tolerated });
}

/* Failures began late in their first minute if it has fewer of them than the next. */
static void past_requests_narrow(struct failed_requests *first, const struct failed_requests *next)
{
	if (next->from_ms > first->to_ms + CLOCK_SECOND_MS || next->failed <= first->failed)
		return;
	const double part = (double)first->failed / (double)next->failed;
	first->from_ms = first->to_ms - (int64_t)(part * (double)(first->to_ms - first->from_ms));
	if (first->requests > 0)
		first->requests = MAX((int64_t)(part * (double)first->requests), first->failed);
}

/* Minutes count only where no burst was recorded, and their estimates prove nothing but an outage.
 * Errors without any requests are reported if the recording has nothing better. */
static void past_requests_judge_minutes(struct old_proxy *proxy, const struct numbers_taker *taker)
{
	const struct failed_requests *bursts = proxy->bursts.items;
	const bool needs_requests =
		proxy->windows.count > 0 || proxy->era == TRAFFIC_WITH_DIAGNOSIS;
	size_t at = 0;
	int64_t alarm_ms = 0;
	VEC_FOREACH (struct failed_requests, minute, &proxy->minutes) {
		while (at < proxy->bursts.count && bursts[at].to_ms < minute->from_ms)
			at++;
		if ((at < proxy->bursts.count && bursts[at].from_ms < minute->to_ms) ||
		    (minute->requests == 0 && needs_requests))
			continue;
		minute->level = past_requests_judge(proxy, minute);
		if (minute->level != SEVERITY_CRITICAL)
			continue;
		if (minute->from_ms > alarm_ms + CLOCK_SECOND_MS &&
		    minute != vec_last(&proxy->minutes, sizeof(*minute)))
			past_requests_narrow(minute, minute + 1);
		alarm_ms = minute->to_ms;
		taker->failed(taker->user, proxy->haproxy, minute);
	}
}

/* Adds up bursts. Requests in the gaps are assumed to have come at the same rate, and succeeded. */
static struct failed_requests past_requests_sum_run(const struct failed_requests *bursts,
						    size_t count)
{
	struct failed_requests run = { .from_ms = bursts->from_ms,
				       .to_ms = bursts[count - 1].to_ms };
	struct request_sum sum = { 0 };
	for (const struct failed_requests *b = bursts; b < bursts + count; b++)
		sum = request_sum_plus(sum, (struct request_sum){ b->failed, b->requests,
								  MAX(b->to_ms - b->from_ms, 1) });
	const double scale = MAX((double)(run.to_ms - run.from_ms) / (double)MAX(sum.ms, 1), 1);
	run.requests = (int64_t)MIN(scale * (double)sum.all, (double)REQUEST_LINES_COUNT_MOST);
	run.failed = MIN(sum.failed, run.requests);
	return run;
}

/* A quiet service's outage was recorded as a run of bursts, each too small to prove it. A burst that
 * is critical by itself is no part of a run, since it would raise the ordinary ones beside it. */
static void past_requests_judge_bursts(struct old_proxy *proxy)
{
	struct failed_requests *bursts = proxy->bursts.items;
	const size_t count = proxy->bursts.count;
	for (size_t i = 0; i < count; i++)
		bursts[i].level = past_requests_judge(proxy, &bursts[i]);
	for (size_t first = 0, end; first < count; first = end) {
		end = first + 1;
		while (end < count &&
		       MAX(bursts[first].level, bursts[end].level) < SEVERITY_CRITICAL &&
		       bursts[end].from_ms - bursts[end - 1].to_ms <= RUN_GAP_MS)
			end++;
		const struct failed_requests run =
			past_requests_sum_run(&bursts[first], end - first);
		if (past_requests_judge(proxy, &run) != SEVERITY_CRITICAL)
			continue;
		for (size_t i = first; i < end; i++)
			bursts[i].level = SEVERITY_CRITICAL;
	}
}

static void past_requests_pass_alarms(struct old_proxy *proxy, const struct numbers_taker *taker)
{
	if (proxy->bursts.count == 0 && proxy->minutes.count == 0)
		return;
	proxy->usual = past_requests_find_usual(&proxy->windows);
	past_requests_judge_bursts(proxy);
	VEC_FOREACH (const struct failed_requests, burst, &proxy->bursts) {
		if (burst->level >= SEVERITY_WARNING)
			taker->failed(taker->user, proxy->haproxy, burst);
	}
	past_requests_judge_minutes(proxy, taker);
}

static void past_requests_pass_counts(const struct old_proxy *proxy,
				      const struct numbers_taker *taker)
{
	VEC_FOREACH (const struct window, w, &proxy->windows) {
		struct traffic row = request_lines_make_count(proxy->name, w->to_ms - w->sum.ms,
							      w->to_ms, w->sum.all, w->sum.failed);
		row.era = proxy->era;
		if (!w->is_partial)
			taker->traffic(taker->user, proxy->haproxy, &row, 1);
	}
}

void past_requests_read(const struct past_requests *requests, int64_t from_ms, int64_t to_ms,
			const struct numbers_taker *taker)
{
	struct reading r = { .requests = requests, .taker = taker, .arena = arena_new() };
	const struct numbers_taker own = { .traffic = past_requests_take_rows,
					   .failed = taker->failed == NULL
							     ? NULL
							     : past_requests_take_alarm,
					   .user = &r };
	requests->counters.read(requests->counters.user, from_ms, to_ms, &own);
	VEC_FOREACH (struct old_proxy, proxy, &r.proxies) {
		past_requests_match(proxy);
		if (taker->traffic != NULL)
			past_requests_pass_counts(proxy, taker);
		if (taker->failed != NULL)
			past_requests_pass_alarms(proxy, taker);
		vec_done(&proxy->windows);
		vec_done(&proxy->minutes);
		vec_done(&proxy->bursts);
	}
	vec_done(&r.proxies);
	map_done(&r.indexes);
	bytes_done(&r.key);
	arena_free(r.arena);
}
