/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the requests that failed during an incident, from HAProxy's recorded counters. */

#include "history/incident/client_errors.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/text.h"
#include "model/day.h"
#include "model/live_incident.h"

/* Errors are counted from this long before the loss of a node is known until HAProxy uses a server again. */
#define AROUND_MS 10000

/* The number of sessions in some time. */
struct visits {
	int64_t sessions;
	int64_t ms;
};

/* How many sessions fewer than usual there were; 0 if that can be chance: the number is small, or less than a quarter is missing. */
static int64_t client_errors_count_fewer(const struct visits *before,
					 const struct visits *meanwhile)
{
	if (before->ms < FAILED_BEFORE_MS / 4 || meanwhile->ms == 0)
		return 0;
	int64_t usual = before->sessions * (meanwhile->ms / 1000) / (before->ms / 1000);
	int64_t fewer = usual - meanwhile->sessions;
	return fewer * 4 >= usual && fewer * fewer > 9 * usual ? fewer : 0;
}

/* The requests of a service's series in a span. A time without any has no record. */
struct stretch {
	int64_t requests;
	int64_t from_ms;
	int64_t to_ms; /* 0: it has no record */
};

static void client_errors_stretch(struct stretch *stretch, const struct traffic *item)
{
	stretch->requests += item->counts[TRAFFIC_ENDED];
	stretch->from_ms =
		stretch->to_ms == 0 ? item->from_ms : MIN(stretch->from_ms, item->from_ms);
	stretch->to_ms = MAX(stretch->to_ms, item->to_ms);
}

/* The sums of a service. */
struct tally {
	const char *service;
	struct visits before;
	struct visits meanwhile;
	struct stretch series_before;
	struct stretch series;
	int64_t requests;
	int64_t answers; /* with status 5xx */
	int64_t connections; /* that failed */
	int64_t failed; /* by its series, which takes the place of the last two */
	bool has_sessions;
};

static void client_errors_add(struct tally *tally, const struct traffic *item, int64_t from_ms,
			      int64_t to_ms)
{
	bool within = item->to_ms > from_ms - AROUND_MS && item->from_ms < to_ms + AROUND_MS;
	const bool is_before = item->to_ms > from_ms - FAILED_BEFORE_MS && item->to_ms <= from_ms;
	struct visits *visits = within ? &tally->meanwhile : &tally->before;
	int64_t answers = MAX(item->counts[TRAFFIC_ANSWERS_5XX], 0);
	tally->requests += MAX(item->counts[TRAFFIC_REQUESTS], 0) + answers;
	if (item->counts[TRAFFIC_ENDED] > 0 && (within || is_before))
		client_errors_stretch(within ? &tally->series : &tally->series_before, item);
	if (item->counts[TRAFFIC_SESSIONS] >= 0 && !item->is_partial && (within || is_before)) {
		visits->sessions += item->counts[TRAFFIC_SESSIONS];
		visits->ms += item->to_ms - item->from_ms;
	}
	tally->has_sessions |= item->counts[TRAFFIC_SESSIONS] > 0;
	if (!within)
		return;
	tally->failed += MAX(item->counts[TRAFFIC_FAILED], 0);
	tally->answers += answers;
	tally->connections += MAX(item->counts[TRAFFIC_CONNECTION_ERRORS], 0) +
			      MAX(item->counts[TRAFFIC_RESPONSE_ERRORS], 0);
}

/* Prefers the series, once it has caught up. Each HAProxy's own counts lose their last minutes with
 * its node, and span all the time in which it was passive. */
static int64_t client_errors_find_fewer(const struct tally *tally, int64_t from_ms, int64_t to_ms)
{
	const struct stretch *before = &tally->series_before;
	const struct stretch *series = &tally->series;
	if (before->to_ms == 0 || series->to_ms < to_ms)
		return client_errors_count_fewer(&tally->before, &tally->meanwhile);
	const int64_t start_ms = MIN(series->from_ms, from_ms);
	return client_errors_count_fewer(
		&(struct visits){ before->requests, before->to_ms - before->from_ms },
		&(struct visits){ series->requests, series->to_ms - start_ms });
}

static int client_errors_most_first(const void *a, const void *b)
{
	const struct client_errors *x = a;
	const struct client_errors *y = b;
	int64_t more = y->count + y->fewer - x->count - x->fewer;
	return more != 0 ? (more > 0) - (more < 0) : strcmp(x->service, y->service);
}

struct vec client_errors_find(const struct traffic *items, size_t count, int64_t from_ms,
			      int64_t to_ms)
{
	struct map indexes = { 0 };
	struct vec tallies = { 0 };
	struct vec found = { 0 };
	for (size_t i = 0; i < count; i++) {
		if (strcmp(items[i].name, "BACKEND") != 0)
			continue;
		size_t at = map_add_or_get(&indexes, items[i].proxy, tallies.count);
		struct tally *tally = at < tallies.count ? (struct tally *)tallies.items + at
							 : vec_add(&tallies, sizeof(*tally));
		tally->service = items[i].proxy;
		client_errors_add(tally, &items[i], from_ms, to_ms);
	}
	VEC_FOREACH (const struct tally, sums, &tallies) {
		/* A failed connection is a 5xx response, too, if the service is HTTP. */
		bool requests = sums->requests > 0 || (sums->failed > 0 && !sums->has_sessions);
		const struct client_errors failed = {
			.service = sums->service,
			.count = sums->failed + (requests ? sums->answers : sums->connections),
			.requests = requests,
			.is_tcp = !requests && sums->has_sessions,
			.fewer = client_errors_find_fewer(sums, from_ms, to_ms),
		};
		if (failed.count > 0 || failed.fewer > 0 || sums->meanwhile.ms > 0)
			VEC_PUSH(&found, struct client_errors, failed);
	}
	map_done(&indexes);
	vec_done(&tallies);
	vec_sort(&found, sizeof(struct client_errors), client_errors_most_first);
	return found;
}

void client_errors_take_costs(struct vec *found, const struct service_cost *costs, size_t count)
{
	struct map indexes = { 0 };
	for (size_t i = 0; i < found->count; i++) {
		struct client_errors *item = (struct client_errors *)found->items + i;
		item->count = 0;
		map_add(&indexes, item->service, i);
	}
	for (size_t i = 0; i < count; i++) {
		const size_t at = map_get(&indexes, costs[i].service);
		if (at != MAP_NONE)
			((struct client_errors *)found->items)[at].count = costs[i].failed_requests;
		else if (costs[i].failed_requests > 0)
			VEC_ADD(found, struct client_errors, costs[i].service,
				costs[i].failed_requests, .requests = true);
	}
	map_done(&indexes);
	vec_sort(found, sizeof(struct client_errors), client_errors_most_first);
}

const char *client_errors_text(const struct client_errors *failed, struct arena *arena)
{
	const char *what = failed->requests ? "request" : "connection";
	const char *fewer = NULL;
	if (failed->fewer != 0)
		fewer = arena_printf(arena, "about %" PRId64 " fewer sessions than usual",
				     failed->fewer);
	if (failed->count == 0)
		return fewer;
	return arena_printf(arena, "%" PRId64 " %s%s failed%s", failed->count, what,
			    text_plural(failed->count), arena_prefixed(arena, ", ", fewer));
}
