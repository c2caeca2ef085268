/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sums a proxy's counter increases over all HAProxys into one series that survives reloads. */

#include "diagnosis/requests/request_series.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"

/* A delayed response takes so many times the mean of at least so many earlier ones. */
#define DELAY_TIMES 10
#define MEAN_LEAST  10

/* A lag is at least this slow, for so many responses and so long. */
#define LAG_MS      500
#define LAG_LEAST   20
#define LAG_SPAN_MS 10000

/* A rule that has denied so many requests since HAProxy's start, and let none pass, is wrong. */
#define DENIED_LEAST 15

static const struct refusal any_refusal = {
	.kind = REFUSAL_COMMON, .least = 100, .share = 0.2, .times = 10
};

/* The body of a stream lasts at least about a second. */
#define STREAM_MS   900
#define BRIEF_LEAST 10

/* An alarm is named after about so many of its last failures. Before it, they fade with time. */
#define NAMING_FAILURES 20
#define NAMING_MS       5000

size_t request_series_index(enum problem_code code)
{
	return (size_t)(requests_mode_find(code) - requests_mode_at(0));
}

int64_t request_series_failed(const struct request_increase *increase)
{
	int64_t failed = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++) {
		if (increase->lost[i] > 0 && requests_mode_at(i)->refusal.kind == REFUSAL_NONE)
			failed += increase->lost[i];
	}
	return failed;
}

/* A backend counts a WebSocket among its requests when it ends, which can be hours after its success.
 * Returns the correction that counts it at its upgrade instead. */
static int64_t request_series_shift_upgrades(const struct served_counts *before,
					     const struct served_counts *now)
{
	const int64_t ended = requests_increase(before, now, SERVED_UPGRADES_ENDED);
	const int64_t begun = now->of[SERVED_OPEN] - before->of[SERVED_OPEN] + ended;
	return MIN(requests_increase(before, now, SERVED_UPGRADED), MAX(begun, 0)) - ended;
}

struct request_increase request_series_count(const struct served_proxy *served, int64_t astray)
{
	const struct served_counts *before = &served->readings->previous;
	const struct served_counts *now = &served->readings->last;
	const int64_t denied = now->of[SERVED_DENIED];
	struct request_increase more = {
		.ms = before->ms < 0 ? 0 : now->ms - before->ms,
		.all = requests_increase(before, now, SERVED_REQUESTS),
		.handshakes = requests_increase(before, now, SERVED_TLS),
		/* A rule that responds with a 5xx is a maintenance page. */
		.denies_all = served->readings->never_succeeded && denied >= DENIED_LEAST &&
			      now->of[SERVED_ERRORS] * 2 < denied,
	};
	const struct failure_mode *mode = requests_mode_at(0);
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++, mode++) {
		if (mode->type != served->proxy->row->type)
			continue;
		const int64_t lost = requests_count_lost(mode, served, before);
		more.lost[i] = mode->of == SERVED_ASTRAY ? MIN(lost, astray) : lost;
	}
	for (enum requests_count early = SERVED_TURNED_AWAY; early <= SERVED_HTTP2_REQUESTS;
	     early++)
		more.all += requests_increase(before, now, early);
	if (served->proxy->row->type == HAP_FRONTEND)
		more.all += requests_increase(before, now, SERVED_DROPPED);
	else if (served->servers > 0)
		more.all = MAX(more.all + request_series_shift_upgrades(before, now), 0);
	const int64_t open = MAX(now->of[SERVED_OPEN], 0);
	const int64_t begun = requests_increase(before, now, SERVED_BEGUN);
	more.sessions.open_ms = (double)open * (double)more.ms;
	more.sessions.ended = (double)MAX(begun + before->of[SERVED_OPEN] - open, 0);
	more.timing.ms = requests_response_ms(before, now);
	if (more.timing.ms >= 0 && now->of[SERVED_ERRORS] >= 0)
		more.timing.requests = requests_increase(before, now, SERVED_REQUESTS);
	if (before->of[SERVED_REQUESTS] >= MEAN_LEAST)
		more.timing.before_ms = MAX(before->of[SERVED_MEAN_MS], 1);

	/* A TCP session is counted when it begins. That is no success while none gets a response. */
	const bool is_in_doubt = requests_increase(before, now, SERVED_RETRIED) > 0 ||
				 more.lost[request_series_index(PROBLEM_CONNECTIONS_CLOSED)] > 0;
	if (now->of[SERVED_ERRORS] < 0 && is_in_doubt &&
	    requests_increase(before, now, SERVED_BYTES_OUT) == 0)
		more.all = MAX(more.all + before->of[SERVED_OPEN] - now->of[SERVED_OPEN], 0);
	return more;
}

/* Leaves out up to `most` requests that may have timed out, and returns their number. */
static int64_t request_series_drop_late(struct request_increase *more, int64_t most)
{
	int64_t dropped = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT && dropped < most; i++) {
		if (!requests_mode_at(i)->can_be_late)
			continue;
		const int64_t late = MIN(more->lost[i], most - dropped);
		more->lost[i] -= late;
		dropped += late;
	}
	return dropped;
}

void request_series_count_hung(struct request_increase *more, const struct served_proxy *served,
			       struct request_backlog *backlog)
{
	const struct served_readings *r = served->readings;
	const struct served_loss hanging = requests_count_hanging(served);
	const int64_t open = MAX(r->last.of[SERVED_OPEN], 0);
	/* No failure mode has the aborted TCP sessions, so they would excuse another fault's failures. */
	const int64_t aborted = r->last.of[SERVED_ERRORS] < 0
					? requests_increase(&r->previous, &r->last, SERVED_CUT)
					: 0;
	const int64_t caught =
		hanging.lost > 0 ? backlog->hung : backlog->stragglers - open - aborted;
	const int64_t late = request_series_drop_late(more, caught);
	/* HAProxy has no counter for the timeouts of TCP sessions. */
	const int64_t uncounted = MAX(r->timeouts - backlog->hung, 0);
	const int64_t counted = MAX(backlog->hung - MAX(late, r->timeouts), 0);
	const int64_t fresh = hanging.lost == 0 ? 0 : MAX(hanging.lost - counted, 0) + uncounted;
	more->lost[request_series_index(PROBLEM_ANSWERS_STOPPED)] = fresh;
	/* A hanging TCP session was counted among the requests when it began. */
	if (r->last.of[SERVED_ERRORS] >= 0 || hanging.lost == 0)
		more->all = MAX(more->all - late, 0) + fresh;
	else if (hanging.is_total)
		more->all = fresh;
	/* A hang began polls before it could be told from slow responses. */
	if (backlog->hung == 0)
		more->ms = MAX(more->ms, hanging.span_ms);
	more->is_hanging = hanging.lost > 0;
	more->is_waiting = (r->is_waiting || more->is_hanging) && r->last.of[SERVED_ERRORS] >= 0;
	backlog->hung = more->is_hanging ? MAX(counted, hanging.lost) : 0;
	backlog->stragglers = more->is_hanging ? open : MIN(backlog->stragglers, open);
}

void request_series_excuse_streams(struct request_series *s, struct request_increase *more,
				   const struct hap_row *backend, int64_t timeout_ms)
{
	const int64_t *numbers = backend->numbers;
	const int64_t body_ms = numbers[HAP_TTIME] - MAX(numbers[HAP_RTIME], 0);
	/* A backend that has ever been brief serves no streams, so its long responses are a fault. */
	if (body_ms < STREAM_MS / 2 && numbers[HAP_HRSP_2XX] >= BRIEF_LEAST)
		s->was_brief = true;
	if (!s->was_brief && body_ms >= MAX(STREAM_MS, timeout_ms - timeout_ms / 10) &&
	    numbers[HAP_SRV_ABRT] >= numbers[HAP_HRSP_2XX] / 2)
		more->lost[request_series_index(PROBLEM_ANSWERS_CUT)] = 0;
}

void request_series_merge(struct request_increase *round, const struct request_increase *more)
{
	round->ms = MAX(round->ms, more->ms);
	round->counted_ms = MAX(round->counted_ms, more->counted_ms);
	round->all = MIN(round->all + more->all, SERVED_MOST);
	round->handshakes = MIN(round->handshakes + more->handshakes, SERVED_MOST);
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++)
		round->lost[i] = MIN(round->lost[i] + more->lost[i], SERVED_MOST);
	if (more->timing.ms >= round->timing.ms)
		round->timing = more->timing;
	round->sessions.open_ms += more->sessions.open_ms;
	round->sessions.ended += more->sessions.ended;
	round->is_hanging |= more->is_hanging;
	round->is_waiting |= more->is_waiting;
	round->has_bad_server |= more->has_bad_server;
	round->has_clear_error |= more->has_clear_error;
	round->denies_all |= more->denies_all;
}

size_t request_series_track(const struct failure_mode *mode)
{
	size_t track = 0;
	for (const struct failure_mode *w = requests_mode_at(0);
	     mode->refusal.kind != REFUSAL_NONE && w <= mode; w++)
		track += w->type == mode->type && w->refusal.kind != REFUSAL_NONE;
	return track;
}

static bool request_series_is_refusal(const struct failure_mode *mode)
{
	return mode->type == HAP_FRONTEND && mode->refusal.kind != REFUSAL_NONE;
}

size_t request_series_find_track(const struct request_series *s, const struct failure_mode *mode)
{
	const size_t own = request_series_track(mode);
	const bool is_worse = request_series_all_refusals(s)->verdict.level >
			      request_series_verdict(s, own)->level;
	return s->refusal != 0 && mode == requests_mode_at(s->refusal) && is_worse
		       ? REQUEST_REFUSALS
		       : own;
}

void request_series_close(struct request_series *s, size_t track)
{
	if (track == 0)
		share_detector_close(&s->failures);
	else
		shortfall_detector_close(&s->refusals[track - 1]);
}

struct detector_record request_series_save(const struct request_series *s, size_t track)
{
	if (track > 0)
		return shortfall_detector_save(&s->refusals[track - 1]);
	struct detector_record record = share_detector_save(&s->failures);
	record.recent = s->successes;
	return record;
}

void request_series_restore(struct request_series *s, size_t track,
			    const struct detector_record *record)
{
	if (track > 0) {
		shortfall_detector_restore(&s->refusals[track - 1], record);
		return;
	}
	share_detector_restore(&s->failures, record);
	s->successes = record->recent;
}

/* The successes that a reload has discarded are not missing. */
static int64_t request_series_counted_ms(const struct request_increase *more)
{
	return more->counted_ms > 0 ? more->counted_ms : more->ms;
}

/* Handshakes are compared with each other: requests go on over open connections and other ports. */
static struct request_sum request_series_sum_mode(const struct request_increase *more, size_t mode)
{
	const int64_t lost = more->lost[mode];
	const int64_t ms = request_series_counted_ms(more);
	if (requests_mode_at(mode)->code == PROBLEM_TLS_REFUSED)
		return (struct request_sum){ lost, lost + more->handshakes, ms };
	return (struct request_sum){ MIN(lost, more->all), more->all, ms };
}

static struct request_sum request_series_sum_refusals(const struct request_increase *more)
{
	const int64_t all = more->all + more->lost[request_series_index(PROBLEM_TLS_REFUSED)];
	int64_t refused = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++)
		refused += request_series_is_refusal(requests_mode_at(i)) ? more->lost[i] : 0;
	return (struct request_sum){ MIN(refused, all), all, request_series_counted_ms(more) };
}

struct request_sum request_series_sum(const struct request_increase *more, enum hap_type type,
				      size_t track)
{
	if (track == REQUEST_REFUSALS)
		return request_series_sum_refusals(more);
	for (size_t i = 0; track > 0 && i < FAILURE_MODE_COUNT; i++) {
		if (requests_mode_at(i)->type == type &&
		    request_series_track(requests_mode_at(i)) == track)
			return request_series_sum_mode(more, i);
	}
	const int64_t failed = request_series_failed(more);
	return (struct request_sum){ failed, MAX(more->all, failed), more->ms };
}

static enum share_suspect request_series_find_suspect(const struct request_series *s,
						      const struct request_increase *round,
						      enum detector_pace pace)
{
	const enum problem_code code = requests_mode_at(s->dominant)->code;
	if (round->has_bad_server)
		return SHARE_NOTHING;
	if (s->type == HAP_FRONTEND && code != PROBLEM_FRONTEND_ERRORS)
		return SHARE_SCAN;
	/* A declared share already allows for crawlers, and a single check cannot wait for one. */
	const bool can_wait = s->tolerated <= 0 && pace != DETECTOR_ONCE;
	const bool may_be_crawler =
		code == PROBLEM_APPLICATION_ERRORS || code == PROBLEM_LOGGED_ERRORS;
	return may_be_crawler && can_wait ? SHARE_CRAWLER : SHARE_CHANCE;
}

static void
request_series_feed_refusals(struct request_series *s, const struct request_increase *more,
			     enum detector_pace pace,
			     void (*feed)(struct shortfall_detector *, struct request_sum,
					  const struct shortfall_rules *))
{
	struct shortfall_detector *all = &s->refusals[REQUEST_REFUSALS - 1];
	if (s->type == HAP_FRONTEND)
		feed(all, request_series_sum_refusals(more),
		     &(struct shortfall_rules){ .pace = pace, .refusal = any_refusal });
	struct shortfall_detector *detector = s->refusals;
	const struct failure_mode *mode = requests_mode_at(0);
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++, mode++) {
		if (mode->type != s->type || mode->refusal.kind == REFUSAL_NONE)
			continue;
		feed(detector++, request_series_sum_mode(more, i),
		     &(struct shortfall_rules){
			     .pace = pace,
			     .refusal = mode->refusal,
			     .is_proven = mode->code == PROBLEM_REQUESTS_DENIED && more->denies_all,
			     .is_unused = s->type == HAP_FRONTEND &&
					  request_sum_good(all->verdict.usual) == 0 });
	}
}

void request_series_seed(struct request_series *s, const struct request_increase *totals,
			 enum detector_pace pace)
{
	share_detector_seed(&s->failures, request_series_sum(totals, s->type, 0));
	request_series_feed_refusals(s, totals, pace, shortfall_detector_seed);
	/* The next reading may be of a new process, which has no earlier mean to compare with. */
	if (totals->timing.requests >= MEAN_LEAST)
		s->delay.before_ms = MAX(totals->timing.ms, 1);
}

/* An alarm keeps its name until another kind of failure is twice as frequent. */
static void request_series_name(struct request_series *s, const struct request_increase *round,
				int64_t failed)
{
	const bool is_alarmed = request_series_is_failing(s);
	const float age =
		is_alarmed ? (float)failed / NAMING_FAILURES : (float)round->ms / NAMING_MS;
	size_t heaviest = s->dominant;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++)
		s->weights[i] /= 1 + age;
	for (size_t i = 0; failed > 0 && requests_mode_at(i)->refusal.kind == REFUSAL_NONE; i++) {
		s->weights[i] += (float)round->lost[i];
		if (s->weights[i] > s->weights[heaviest])
			heaviest = i;
		if (round->lost[i] > round->lost[s->latest])
			s->latest = i;
	}
	if (s->weights[heaviest] > (is_alarmed ? 2.0F : 1.0F) * s->weights[s->dominant])
		s->dominant = heaviest;
}

/* Refusals are named after the failure mode whose rate has risen most, until another's has twice as
 * much. */
static void request_series_name_refusals(struct request_series *s,
					 const struct request_increase *round)
{
	if (!request_verdict_is_alarm(&request_series_all_refusals(s)->verdict)) {
		s->refusal = 0;
		return;
	}
	const size_t named = s->refusal;
	double most = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++) {
		if (!request_series_is_refusal(requests_mode_at(i)))
			continue;
		const struct shortfall_detector *d =
			&s->refusals[request_series_track(requests_mode_at(i)) - 1];
		const double rate = request_sum_rate(
			request_sum_plus(d->verdict.current, request_series_sum_mode(round, i)));
		const double rise = MAX(d->unusual_rate, rate / 10) * (i == named ? 2 : 1);
		if (rise > most) {
			most = rise;
			s->refusal = i;
		}
	}
}

bool request_series_is_diverted(const struct request_series *s)
{
	return request_series_is_failing(s) &&
	       requests_mode_at(s->dominant)->code == PROBLEM_TRAFFIC_STOPPED;
}

void request_series_retire_name(struct request_series *s)
{
	s->past = s->dominant;
	memset(s->weights, 0, sizeof(s->weights));
}

/* A delay that has stayed for a day is how the service works now. */
static void request_series_time(struct served_delay *delay, const struct request_increase *round,
				int64_t least_ms)
{
	const struct served_delay *more = &round->timing;
	delay->span_ms = (delay->requests == 0 ? 0 : delay->span_ms) + round->ms;
	if (more->requests == 0)
		return;
	if (more->before_ms > 0 && (delay->requests == 0 || delay->span_ms >= CLOCK_DAY_MS))
		delay->before_ms = more->before_ms;
	const bool is_slow = more->ms >= least_ms && delay->before_ms > 0 &&
			     more->ms / DELAY_TIMES >= delay->before_ms;
	delay->requests = is_slow ? MIN(delay->requests + more->requests, SERVED_MOST) : 0;
	delay->ms = more->ms;
}

int64_t request_series_lag_ms(const struct request_series *s)
{
	return s->lag.requests >= LAG_LEAST && s->lag.span_ms >= LAG_SPAN_MS &&
			       s->failures.verdict.idle_ms < CLOCK_MINUTE_MS
		       ? s->lag.ms
		       : -1;
}

void request_series_add(struct request_series *s, const struct request_increase *round,
			enum detector_pace pace)
{
	const int64_t failed = request_series_failed(round);
	const bool was_alarmed = request_series_is_failing(s);
	request_series_name(s, round, failed);
	request_series_time(&s->delay, round, SERVED_DELAY_MS);
	request_series_time(&s->lag, round, LAG_MS);
	session_length_add(&s->sessions,
			   (struct session_sum){ round->sessions.open_ms, round->sessions.ended,
						 (double)round->ms });
	const struct request_sum sum = request_series_sum(round, s->type, 0);
	/* An upgrade can add a harmless warning to each session. */
	const bool is_logged = requests_mode_at(s->dominant)->code == PROBLEM_LOGGED_ERRORS;
	share_detector_add(
		&s->failures, sum,
		&(struct share_rules){ .pace = pace,
				       .suspect = request_series_find_suspect(s, round, pace),
				       .tolerated = s->tolerated,
				       .is_hanging = round->is_hanging,
				       .is_unproven = is_logged && !round->has_clear_error });
	/* The first polls of an outage come before its alarm. */
	if (!request_series_is_failing(s) && request_sum_share(sum) < 0.9)
		recent_requests_add(&s->successes, (double)request_sum_good(sum), 0, sum.ms);
	request_series_feed_refusals(s, round, pace, shortfall_detector_add);
	request_series_name_refusals(s, round);
	/* Sessions that hang or fail say nothing about their usual length. */
	if (request_series_is_failing(s))
		s->sessions = (struct session_length){ 0 };
	if (was_alarmed && !request_series_is_failing(s))
		request_series_retire_name(s);
	series_push(&s->shares, round->all == 0 ? -1 : failed * 1000 / MAX(round->all, failed));
	series_push(&s->usual_shares, (int64_t)(s->failures.verdict.usual_share * 1000));
}

struct served_loss request_series_loss(const struct request_series *s,
				       const struct failure_mode *mode)
{
	const size_t track = request_series_find_track(s, mode);
	const struct request_verdict *verdict = request_series_verdict(s, track);
	const bool is_part = request_series_is_refusal(mode) && s->refusal != 0 &&
			     mode != requests_mode_at(s->refusal) &&
			     verdict->level <= request_series_all_refusals(s)->verdict.level;
	if (verdict->level == SEVERITY_OK || is_part ||
	    (track == 0 && mode != requests_mode_at(s->dominant)))
		return (struct served_loss){ 0 };
	const double usual = verdict->usual_share;
	return (struct served_loss){ .lost = verdict->current.failed,
				     .all = verdict->current.all,
				     .span_ms = verdict->current.ms,
				     .usual = (int64_t)(usual * 1000 + 0.5),
				     .is_total = verdict->is_total,
				     .level = verdict->level };
}
