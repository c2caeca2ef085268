/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Buffers each backend's request counts and alarm periods until they are due to be recorded. */

#include "history/recording/request_log.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "diagnosis/changes/request_meters.h"
#include "history/recording/request_lines.h"
#include "history/recording/traffic.h"

/* An alarm is written in parts of this length, and an outage as soon as its failures pause. */
#define PART_MS  CLOCK_MINUTE_MS
#define QUIET_MS 5000

/* See request_log_save_part(). */
#define WAITING_KEPT 30

/* The shortest time between two records of counts, at the start and after an outage. */
#define SOON_MS 10000

/* A frontend or backend. */
struct logged_proxy {
	char *key;
	int64_t seen_ms; /* of its last round */
	uint64_t haproxy;
	struct request_sum ended; /* since the counts were written */
	bool is_overdue; /* some of those are from before that */
	int64_t timed; /* of those, the requests with a response time … */
	double response_ms; /* … and the sum of their times */
	struct failed_requests open; /* the current part of its alarm, up to the last failure */
	int64_t later; /* requests since then, which count if more fail */
	struct vec closed; /* struct failed_requests: the parts that wait to be written */
	bool is_hanging; /* in its last round */
	bool is_forgotten; /* see request_log_forget() */
	char name[];
};

static struct logged_proxy *request_log_get(struct request_log *log,
					    const struct request_meter *meter)
{
	struct logged_proxy *proxy = keyed_find(&log->proxies, meter->key);
	if (proxy != NULL)
		return proxy;
	/* Strays are recorded as failures of their frontend. */
	size_t length = strlen(meter->name);
	if (meter->error_page != NULL)
		length -= strlen(meter->error_page) + 1;
	proxy = keyed_add(&log->proxies, xstrdup(meter->key), sizeof(*proxy) + length + 1);
	proxy->open.proxy = memcpy(proxy->name, meter->name, length);
	/* The alarm of one that returns must not reach back over its absence. New strays were not
	 * absent: their first round has waited for haproxy.cfg. */
	const bool has_waited = meter->error_page != NULL && meter->rounds == 1;
	proxy->open.from_ms = proxy->open.to_ms =
		MAX(has_waited ? 0 : log->counted_ms, log->begun_ms);
	return proxy;
}

static void request_log_close_part(struct logged_proxy *proxy)
{
	struct failed_requests *open = &proxy->open;
	open->requests = MAX(open->requests, open->failed);
	if (open->failed > 0 && open->to_ms > open->from_ms)
		VEC_PUSH(&proxy->closed, struct failed_requests, *open);
	open->from_ms = open->to_ms;
	open->requests = open->failed = 0;
	open->has_repeat = false;
}

/* Closes the part of an outage that may go on. A part needs a failure, but blocked clients send no
 * new requests. So a hang keeps some for its next parts, and then repeats the last one. */
static void request_log_save_part(struct logged_proxy *proxy)
{
	struct failed_requests *open = &proxy->open;
	if (!proxy->is_hanging || open->failed == 0) {
		request_log_close_part(proxy);
		return;
	}
	if (open->to_ms - open->from_ms <= 1)
		return;
	const int64_t most = open->requests > open->failed ? 1 : WAITING_KEPT;
	const int64_t kept = MIN(open->failed - 1, most);
	open->failed -= kept;
	open->requests -= kept;
	/* Those need a time of their own, in case the hang ends here. */
	open->to_ms -= kept > 0;
	request_log_close_part(proxy);
	open->to_ms += kept > 0;
	open->requests = open->failed = MAX(kept, 1);
	open->has_repeat = kept == 0;
}

/* The last `ms` of a sum, as if its requests had come evenly. */
static struct request_sum request_log_clip(struct request_sum sum, int64_t ms)
{
	if (sum.ms <= ms)
		return sum;
	const double part = (double)ms / (double)sum.ms;
	return (struct request_sum){ (int64_t)(part * (double)sum.failed + 0.5),
				     (int64_t)(part * (double)sum.all + 0.5), ms };
}

/* A detector needs some polls to be sure, so a higher level reaches back to where it began. */
static void request_log_raise(struct logged_proxy *proxy, const struct request_verdict *verdict,
			      int64_t now_ms)
{
	struct failed_requests *open = &proxy->open;
	const int64_t open_ms = now_ms - open->from_ms;
	const struct request_sum segment = request_log_clip(verdict->current, open_ms);
	/* If the open part has the whole segment, its own figures stay: clipping only estimates. */
	if (open->failed > 0 && segment.ms == open_ms && segment.failed <= open->failed)
		return;
	open->to_ms = now_ms - segment.ms;
	open->requests += proxy->later - segment.all;
	open->failed -= segment.failed;
	request_log_close_part(proxy);
	open->to_ms = MAX(now_ms - verdict->idle_ms, open->from_ms);
	open->requests = segment.all;
	open->failed = segment.failed;
	proxy->later = 0;
}

static void request_log_extend(struct logged_proxy *proxy, struct request_sum round,
			       bool is_hanging, int64_t now_ms)
{
	proxy->later += round.all;
	/* Clients that are blocked send no new requests, but a part needs a failure. */
	if (is_hanging && proxy->open.level == SEVERITY_CRITICAL &&
	    proxy->open.failed + round.failed == 0) {
		proxy->open.requests++;
		proxy->open.failed++;
		proxy->open.has_repeat = true;
	}
	if (round.failed == 0 && (!is_hanging || proxy->open.failed == 0))
		return;
	proxy->open.to_ms = now_ms;
	proxy->open.requests += proxy->later;
	proxy->open.failed += round.failed;
	proxy->later = 0;
}

/* The failure mode that names the verdict. Refusals, such as denials, count once they are an
 * outage. */
static size_t request_log_find_failure_mode(const struct request_series *series)
{
	for (size_t i = 0;
	     i < FAILURE_MODE_COUNT && series->failures.verdict.level != SEVERITY_CRITICAL; i++) {
		const struct failure_mode *mode = requests_mode_at(i);
		if (mode->type == series->type && mode->refusal.kind != REFUSAL_NONE &&
		    request_series_loss(series, mode).level == SEVERITY_CRITICAL)
			return i;
	}
	return series->dominant;
}

static void request_log_follow(struct logged_proxy *proxy, const struct request_meter *meter,
			       int64_t now_ms)
{
	const struct request_increase *round = &meter->round;
	const size_t mode = request_log_find_failure_mode(&meter->series);
	const size_t track = request_series_find_track(&meter->series, requests_mode_at(mode));
	const struct request_verdict *verdict = request_series_verdict(&meter->series, track);
	const enum severity level =
		request_verdict_is_alarm(verdict) ? verdict->level : SEVERITY_OK;
	struct failed_requests *open = &proxy->open;
	const bool follows_gap = now_ms - round->ms - proxy->seen_ms > QUIET_MS;
	if (level < open->level || (follows_gap && open->level != SEVERITY_OK)) {
		request_log_close_part(proxy);
		open->from_ms = open->to_ms = MAX(now_ms - round->ms, open->to_ms);
		open->level = MIN(open->level, level);
		proxy->later = 0;
	}
	if (level == SEVERITY_OK)
		return;
	const struct request_sum sum = request_series_sum(round, meter->series.type, track);
	/* An outcome such as a 4xx counts as served, unless it is the outage. */
	if (track != 0 && meter->series.type == HAP_BACKEND && level == SEVERITY_CRITICAL) {
		const int64_t lost = level > open->level ? verdict->current.failed : sum.failed;
		proxy->ended.failed += MAX(lost - meter->ended.failed, 0);
	}
	if (open->level != SEVERITY_OK)
		request_log_extend(proxy, sum, round->is_hanging, now_ms);
	if (level > open->level)
		request_log_raise(proxy, verdict, now_ms);
	open->level = level;
	open->code = problem_code_name(requests_mode_at(mode)->code);
	proxy->haproxy = track == 0 && meter->witness != 0 ? meter->witness : meter->carrier;
}

static void request_log_add_timing(struct logged_proxy *proxy, const struct request_meter *meter)
{
	const double response_ms = trend_value(meter->log.trend.current, TREND_LATENCY);
	if (response_ms < 0)
		return;
	proxy->timed += meter->round.timing.requests;
	proxy->response_ms += response_ms * (double)meter->round.timing.requests;
}

static int64_t request_log_mean_ms(const struct logged_proxy *proxy)
{
	return proxy->timed <= 0 ? -1 : (int64_t)(proxy->response_ms / (double)proxy->timed + 0.5);
}

/* An HAProxy that can be read again has the requests of its whole absence, which began at `from_ms`.
 * In the usual span, they would be a spike. */
static void request_log_note_overdue(struct request_log *log, struct logged_proxy *proxy,
				     int64_t from_ms)
{
	const int64_t overdue_ms = log->counted_ms - MAX(from_ms, log->begun_ms);
	if (overdue_ms <= SOON_MS)
		return;
	proxy->is_overdue = true;
	log->overdue_ms = MAX(log->overdue_ms, overdue_ms);
}

void request_log_add(struct request_log *log, const struct request_meter *meter, int64_t read_ms)
{
	struct logged_proxy *proxy = request_log_get(log, meter);
	const int64_t now_ms = MAX(read_ms, MAX(proxy->seen_ms, proxy->open.to_ms));
	/* A first round can have requests from before the recording. */
	if (meter->series.type == HAP_BACKEND && proxy->seen_ms != 0) {
		proxy->ended.all = MIN(proxy->ended.all + meter->ended.all, SERVED_MOST);
		proxy->ended.failed = MIN(proxy->ended.failed + meter->ended.failed, SERVED_MOST);
		request_log_note_overdue(log, proxy, now_ms - (int64_t)meter->timing.seen_ms);
		request_log_add_timing(proxy, meter);
	}
	request_log_follow(proxy, meter, now_ms);
	proxy->seen_ms = now_ms;
	proxy->is_hanging = meter->round.is_hanging;
	proxy->is_forgotten = false;
}

void request_log_forget(struct request_log *log, const struct request_meter *meter)
{
	struct logged_proxy *proxy = keyed_find(&log->proxies, meter->key);
	if (proxy == NULL)
		return;
	request_log_close_part(proxy);
	proxy->is_forgotten = true;
}

static void request_log_write_alarms(struct request_log *log, int64_t now_ms,
				     request_log_write_fn *write, void *user)
{
	struct bytes text = { 0 };
	uint64_t haproxy = 0;
	size_t size = 0;
	for (size_t i = 0; i < log->proxies.count; i++) {
		struct logged_proxy *proxy = log->proxies.items[i];
		if (proxy->closed.count == 0)
			continue;
		if (proxy->haproxy != haproxy && text.len > 0) {
			write(user, haproxy, &text);
			size += text.len;
			bytes_reset(&text);
		}
		haproxy = proxy->haproxy;
		VEC_FOREACH (const struct failed_requests, part, &proxy->closed) {
			request_lines_put_alarm(&text, now_ms, part);
			if (part->level == SEVERITY_CRITICAL && log->pause_ms <= CLOCK_MINUTE_MS)
				log->pause_ms = 0;
		}
		vec_done(&proxy->closed);
	}
	if (text.len > 0) {
		write(user, haproxy, &text);
		log->save_ms = now_ms + (int64_t)(size + text.len) * TRAFFIC_MS_PER_BYTE;
	}
	bytes_done(&text);
}

static int64_t request_log_uncounted_ms(const struct request_log *log, int64_t now_ms)
{
	return now_ms - MAX(log->counted_ms, log->begun_ms);
}

static bool request_log_are_counts_due(const struct request_log *log, int64_t now_ms)
{
	return request_log_uncounted_ms(log, now_ms) >= MAX(log->pause_ms, SOON_MS);
}

/* Writes the counts of all proxies if they are due, and else those of the forgotten ones. Also
 * drops the proxies that are gone. */
static void request_log_write_counts(struct request_log *log, int64_t now_ms, bool is_due,
				     request_log_write_fn *write, void *user)
{
	const int64_t usual_ms = request_log_uncounted_ms(log, now_ms);
	const int64_t spans_ms[] = { usual_ms, usual_ms + log->overdue_ms };
	struct bytes texts[2] = { { 0 } }; /* for each span */
	for (size_t i = 0; i < log->proxies.count; i++) {
		struct logged_proxy *proxy = log->proxies.items[i];
		if (!is_due && !proxy->is_forgotten)
			continue;
		if (proxy->ended.all + proxy->ended.failed > 0)
			request_lines_put_count(&texts[proxy->is_overdue],
						spans_ms[proxy->is_overdue], proxy->open.proxy,
						proxy->ended.all, proxy->ended.failed,
						request_log_mean_ms(proxy));
		proxy->ended = (struct request_sum){ 0 };
		proxy->is_overdue = false;
		proxy->timed = 0;
		proxy->response_ms = 0;
		if (proxy->is_forgotten || now_ms - proxy->seen_ms > REQUEST_LOG_LATE_MS)
			keyed_drop(&log->proxies, i);
	}
	keyed_compact(&log->proxies);
	if (is_due) {
		log->counted_ms = now_ms;
		log->overdue_ms = 0;
		log->pause_ms = MAX((int64_t)(texts[0].len + texts[1].len) * TRAFFIC_MS_PER_BYTE,
				    CLOCK_MINUTE_MS);
		log->pause_ms = MIN(log->pause_ms, REQUEST_LOG_LATE_MS - SOON_MS);
	}
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		if (texts[i].len > 0)
			write(user, 0, &texts[i]);
		bytes_done(&texts[i]);
	}
}

void request_log_tick(struct request_log *log, int64_t now_ms, request_log_write_fn *write,
		      void *user)
{
	bool must_save = log->is_overtaken || now_ms >= log->save_ms ||
			 request_log_are_counts_due(log, now_ms);
	for (size_t i = 0; i < log->proxies.count; i++) {
		struct logged_proxy *proxy = log->proxies.items[i];
		const struct failed_requests *open = &proxy->open;
		if (open->level == SEVERITY_CRITICAL && now_ms - open->to_ms >= QUIET_MS)
			request_log_close_part(proxy);
		else if (now_ms - open->from_ms >= PART_MS)
			request_log_save_part(proxy);
		must_save |= proxy->closed.count > 0 || proxy->is_forgotten;
	}
	for (size_t i = 0; must_save && i < log->proxies.count; i++) {
		struct logged_proxy *proxy = log->proxies.items[i];
		if (proxy->open.level == SEVERITY_CRITICAL)
			request_log_save_part(proxy);
	}
	request_log_write_alarms(log, now_ms, write, user);
	request_log_write_counts(log, now_ms, request_log_are_counts_due(log, now_ms), write, user);
	log->is_overtaken = false;
}

void request_log_end(struct request_log *log, int64_t now_ms, request_log_write_fn *write,
		     void *user)
{
	for (size_t i = 0; i < log->proxies.count; i++)
		request_log_close_part(log->proxies.items[i]);
	request_log_write_alarms(log, now_ms, write, user);
	request_log_write_counts(log, now_ms, true, write, user);
	keyed_done(&log->proxies);
}
