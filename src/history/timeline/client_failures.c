/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the times in which many requests to a service of HAProxy failed, by the counters of a recording. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "history/archives/past.h"
#include "history/recording/numbers.h"
#include "history/timeline/reported.h"
#include "history/timeline/steps.h"
#include "model/day.h"

/* Fewer failures, or a smaller share of all requests, are ordinary. */
#define FAILED_LEAST 10
#define FAILED_SHARE 10
/* Requests are counted every five minutes. */
#define APART_MS ((int64_t)330000)
/* Bursts are exact to a poll, and one event if they are this close. */
#define POLL_MS         2000
#define BURSTS_APART_MS 30000

struct failures {
	int64_t failed;
	int64_t all; /* requests, or sessions; -1: not counted */
	int64_t lost_ms; /* see struct timeline_failures */
	int64_t from_ms;
	int64_t to_ms;
	int64_t first_failed; /* in the first minute … */
	int64_t first_to_ms; /* … which ends then */
};

/* A service in one HAProxy. */
struct counted_service {
	const char *haproxy; /* the name of the source */
	const char *name;
	double rate; /* requests in a millisecond, when they were counted last */
	int64_t counted_ms;
	struct failures last; /* since its requests were counted */
	struct failures period; /* in which many failed; 0 of them: there is none */
	struct failures burst; /* the same by exact records, which replace the period */
	int64_t burst_end_ms; /* of the last one that is an event */
};

struct counting {
	const struct past *past;
	struct reported *said;
	struct map places; /* by "HAPROXY\nSERVICE" */
	struct bytes key;
	struct vec services; /* struct counted_service */
};

static void client_failures_add_event(const struct counting *counting,
				      const struct counted_service *service,
				      const struct failures *period, bool is_exact)
{
	const char *colon = strchr(service->haproxy, ':');
	const char *node = colon == NULL ? service->haproxy : colon + 1;
	struct arena *arena = counting->said->arena;
	uint32_t source = 0;
	while (source + 1 < counting->past->document_count &&
	       strcmp(counting->past->documents[source].source, service->haproxy) != 0)
		source++;
	struct reported_event *event =
		reported_add(counting->said, TIMELINE_CLIENTS_FAILED, period->from_ms,
			     reported_text(counting->said, node), source);
	event->later_ms = is_exact ? POLL_MS : 60000;
	event->failures = (struct timeline_failures){ period->to_ms - period->from_ms,
						      period->lost_ms, is_exact };
	event->subject = event->resource = service->name;
	/* A reload resets the counters. */
	const char *of = period->all < period->failed
				 ? ""
				 : arena_printf(arena, " of %" PRId64, period->all);
	event->text = arena_printf(arena, "clients of %s: %" PRId64 "%s requests failed in %s",
				   service->name, period->failed, of,
				   CLOCK_DURATION(period->to_ms - period->from_ms));
}

static void client_failures_end_burst(const struct counting *counting,
				      struct counted_service *service)
{
	if (service->burst.failed >= FAILED_LEAST) {
		client_failures_add_event(counting, service, &service->burst, true);
		service->burst_end_ms = service->burst.to_ms;
	}
	service->burst = (struct failures){ 0 };
}

/* The failures began within their first minute: late in it, if it has fewer than the following ones. */
static void client_failures_narrow(struct failures *period)
{
	const int64_t later = period->failed - period->first_failed;
	if (later <= 0 || period->to_ms <= period->first_to_ms)
		return;
	const double took_ms = (double)period->first_failed / (double)later *
			       (double)(period->to_ms - period->first_to_ms);
	if (took_ms < (double)(period->first_to_ms - period->from_ms))
		period->from_ms = period->first_to_ms - (int64_t)took_ms;
}

static void client_failures_end_period(const struct counting *counting,
				       struct counted_service *service)
{
	const int64_t exact_ms = service->burst.failed >= FAILED_LEAST ? service->burst.to_ms
								       : service->burst_end_ms;
	if (service->period.failed > 0 && exact_ms < service->period.from_ms) {
		client_failures_narrow(&service->period);
		client_failures_add_event(counting, service, &service->period, false);
	}
	service->period = (struct failures){ 0 };
}

/* Judges the failures since the last time. `all`: the requests in that time, or -1. */
static void client_failures_judge(const struct counting *counting, struct counted_service *service,
				  int64_t all)
{
	const struct failures last = service->last;
	struct failures *period = &service->period;
	/* Their share is that of the minutes in which they failed, not of all five. */
	const double meanwhile = service->rate * (double)(last.to_ms - last.from_ms);
	const bool many =
		last.failed >= FAILED_LEAST && (last.failed * FAILED_SHARE >= all ||
						(double)(last.failed * FAILED_SHARE) >= meanwhile);
	if (!many || last.from_ms - period->to_ms > APART_MS)
		client_failures_end_period(counting, service);
	if (many && period->failed == 0)
		*period = (struct failures){ .from_ms = last.from_ms,
					     .first_failed = last.first_failed,
					     .first_to_ms = last.first_to_ms };
	if (many) {
		period->failed += last.failed;
		period->all = all < 0 || period->all < 0 ? -1 : period->all + all;
		period->to_ms = last.to_ms;
		if (service->rate > 0)
			period->lost_ms += (int64_t)MIN((double)last.failed / service->rate,
							(double)(last.to_ms - last.from_ms));
	}
	service->last = (struct failures){ 0 };
}

static int64_t client_failures_count(const struct traffic *item, enum traffic_count which)
{
	const int64_t most = INT64_C(1) << 40; /* in minutes: more is damage */
	const int64_t count = item->counts[which];
	return count < 0 ? 0 : MIN(count, most);
}

/* A server that resets a connection behind a good answer counts as an error and as a cut answer. */
static int64_t client_failures_failed(const struct traffic *item)
{
	int64_t errors = client_failures_count(item, TRAFFIC_RESPONSE_ERRORS);
	int64_t cut = client_failures_count(item, TRAFFIC_CUT_ANSWERS);
	if (strcmp(item->name, "FRONTEND") == 0)
		return 0;
	if (strcmp(item->name, "BACKEND") != 0)
		return client_failures_count(item, TRAFFIC_ANSWERS_5XX);
	return client_failures_count(item, TRAFFIC_CONNECTION_ERRORS) + MAX(errors - cut, 0);
}

static struct counted_service *client_failures_service(struct counting *counting,
						       const char *haproxy, const char *name)
{
	bytes_reset(&counting->key);
	bytes_append_string(&counting->key, haproxy);
	bytes_append_string(&counting->key, "\n");
	bytes_append_string(&counting->key, name);
	size_t at = map_get(&counting->places, counting->key.data);
	if (at != MAP_NONE)
		return (struct counted_service *)counting->services.items + at;
	const char *key = arena_strdup(counting->said->arena, counting->key.data);
	map_add(&counting->places, key, counting->services.count);
	struct counted_service *service = vec_add(&counting->services, sizeof(*service));
	service->name = strchr(key, '\n') + 1;
	service->haproxy = arena_strndup(counting->said->arena, key, strlen(haproxy));
	return service;
}

static void client_failures_take(void *user, const char *haproxy, const struct traffic *items,
				 size_t count)
{
	struct counting *counting = user;
	for (size_t i = 0; i < count; i++) {
		int64_t failed = client_failures_failed(&items[i]);
		int64_t all = client_failures_count(&items[i], TRAFFIC_REQUESTS);
		bool counts = items[i].counts[TRAFFIC_REQUESTS] >= 0 &&
			      strcmp(items[i].name, "BACKEND") == 0;
		if (failed == 0 && !counts)
			continue;
		struct counted_service *service =
			client_failures_service(counting, haproxy, items[i].proxy);
		if (failed > 0 && service->last.failed == 0) {
			service->last.from_ms = items[i].from_ms;
			service->last.first_to_ms = items[i].to_ms;
		}
		if (items[i].to_ms == service->last.first_to_ms)
			service->last.first_failed += failed;
		if (failed > 0)
			service->last.to_ms = items[i].to_ms;
		service->last.failed += failed;
		if (!counts)
			continue;
		all = all > 0 ? all : client_failures_count(&items[i], TRAFFIC_SESSIONS);
		service->rate = (double)all / (double)MAX(items[i].to_ms - items[i].from_ms, 1);
		service->counted_ms = items[i].to_ms;
		client_failures_judge(counting, service, all);
	}
}

static void client_failures_take_burst(void *user, const char *haproxy,
				       const struct failed_requests *failed)
{
	struct counting *counting = user;
	struct counted_service *service = client_failures_service(counting, haproxy, failed->proxy);
	struct failures *burst = &service->burst;
	if (failed->from_ms - burst->to_ms > BURSTS_APART_MS)
		client_failures_end_burst(counting, service);
	if (burst->failed == 0)
		burst->from_ms = failed->from_ms;
	burst->to_ms = MAX(failed->to_ms, burst->to_ms);
	burst->failed += failed->failed;
	burst->all += failed->requests;
	burst->lost_ms += (int64_t)((double)(failed->to_ms - failed->from_ms) *
				    (double)failed->failed / (double)failed->requests);
}

/* The requests of the last minutes were not counted. Those before show whether so many failures are ordinary. */
static bool client_failures_is_ordinary(const struct counted_service *service)
{
	/* A longer time was not recorded. */
	const int64_t span_ms = MIN(service->last.to_ms - service->counted_ms, APART_MS);
	const double expected = service->rate * (double)span_ms;
	return (double)(service->last.failed * FAILED_SHARE) < expected;
}

void client_failures_add(struct reported *said, const struct past *past,
			 const struct numbers_source *counters, int64_t from_ms, int64_t to_ms)
{
	struct counting counting = { .past = past, .said = said };
	const struct numbers_taker taker = { .traffic = client_failures_take,
					     .failed = client_failures_take_burst,
					     .user = &counting };
	counters->read(counters->user, from_ms, to_ms, &taker);
	VEC_FOREACH (struct counted_service, service, &counting.services) {
		if (service->last.failed > 0 && service->period.failed == 0 &&
		    !client_failures_is_ordinary(service))
			client_failures_judge(&counting, service, -1);
		client_failures_end_burst(&counting, service);
		client_failures_end_period(&counting, service);
	}
	vec_done(&counting.services);
	map_done(&counting.places);
	bytes_done(&counting.key);
}
