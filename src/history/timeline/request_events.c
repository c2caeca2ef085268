/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the alarms of a recording's request series into events. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "history/archives/saved_history.h"
#include "history/recording/request_lines.h"
#include "history/timeline/past_requests.h"
#include "history/timeline/reported.h"
#include "history/timeline/steps.h"

#define POLL_MS 2000
/* Alarms of one level are one event if they are this close. */
#define APART_MS 30000

struct alarm {
	struct failed_requests span;
	const char *haproxy; /* the name of its source */
	int64_t lost_ms; /* see struct timeline_failures */
};

struct collecting {
	struct reported *reported;
	struct vec alarms; /* struct alarm */
};

static void request_events_take(void *user, const char *haproxy, const struct failed_requests *span)
{
	struct collecting *c = user;
	struct alarm *alarm = vec_add(&c->alarms, sizeof(*alarm));
	alarm->span = *span;
	alarm->span.proxy = reported_text(c->reported, span->proxy);
	alarm->haproxy = reported_text(c->reported, haproxy);
	if (span->level == SEVERITY_CRITICAL && span->requests > 0)
		alarm->lost_ms = (int64_t)((double)(span->to_ms - span->from_ms) *
					   (double)span->failed / (double)span->requests);
}

static int request_events_compare(const void *a, const void *b)
{
	const struct failed_requests *x = &((const struct alarm *)a)->span;
	const struct failed_requests *y = &((const struct alarm *)b)->span;
	const int order = strcmp(x->proxy, y->proxy);
	return order != 0 ? order : num_cmp(&x->from_ms, &y->from_ms);
}

/* False if `next` is another event. A brief warning belongs to the outage beside it, but a long one
 * would hide when that began. */
static bool request_events_join(struct alarm *event, const struct alarm *next)
{
	struct failed_requests *sum = &event->span;
	const struct failed_requests *more = &next->span;
	const struct failed_requests *lower = sum->level < more->level ? sum : more;
	if (strcmp(sum->proxy, more->proxy) != 0 || more->from_ms - sum->to_ms > APART_MS ||
	    (sum->level != more->level && lower->to_ms - lower->from_ms > APART_MS))
		return false;
	sum->to_ms = MAX(sum->to_ms, more->to_ms);
	sum->level = MAX(sum->level, more->level);
	sum->failed = MIN(sum->failed + more->failed - more->has_repeat, REQUEST_LINES_COUNT_MOST);
	sum->requests =
		MIN(sum->requests + more->requests - more->has_repeat, REQUEST_LINES_COUNT_MOST);
	sum->is_uncounted |= more->is_uncounted;
	event->lost_ms = MIN(event->lost_ms + next->lost_ms, sum->to_ms - sum->from_ms);
	return true;
}

static void request_events_report(struct reported *reported, const struct saved_history *saved,
				  const struct alarm *alarm)
{
	const struct failed_requests *span = &alarm->span;
	const int64_t span_ms = span->to_ms - span->from_ms;
	const char *colon = strchr(alarm->haproxy, ':');
	uint32_t source = 0;
	while (source + 1 < saved->document_count &&
	       strcmp(saved->documents[source].source, alarm->haproxy) != 0)
		source++;
	struct reported_event *event = reported_add(
		reported, TIMELINE_CLIENTS_FAILED, span->from_ms,
		reported_text(reported, colon == NULL ? alarm->haproxy : colon + 1), source);
	event->later_ms = span->is_coarse ? CLOCK_MINUTE_MS : POLL_MS;
	event->failures = (struct timeline_failures){ span_ms, alarm->lost_ms, !span->is_coarse };
	event->severity = span->level;
	event->subject = event->resource = span->proxy;
	const char *of = span->is_uncounted
				 ? ""
				 : arena_printf(reported->arena, " of %" PRId64, span->requests);
	event->text =
		arena_printf(reported->arena, "clients of %s: %" PRId64 "%s requests failed in %s",
			     span->proxy, span->failed, of, CLOCK_DURATION(span_ms));
}

void request_events_add(struct reported *reported, const struct saved_history *saved,
			const struct past_requests *requests, int64_t from_ms, int64_t to_ms)
{
	struct collecting c = { .reported = reported };
	past_requests_read(requests, from_ms, to_ms,
			   &(struct numbers_taker){ .failed = request_events_take, .user = &c });
	vec_sort(&c.alarms, sizeof(struct alarm), request_events_compare);
	struct alarm *alarms = c.alarms.items;
	for (size_t first = 0, end; first < c.alarms.count; first = end) {
		end = first + 1;
		while (end < c.alarms.count && request_events_join(&alarms[first], &alarms[end]))
			end++;
		request_events_report(reported, saved, &alarms[first]);
	}
	vec_done(&c.alarms);
}
