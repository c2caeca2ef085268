/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the last change in the share of failed requests, and sets the level by the share since. */

#include "diagnosis/requests/detector_alarm.h"

#include <math.h>
#include <string.h>
#include <sys/param.h>

#include "diagnosis/requests/share_detector.h"

#define NOTICE_SHARE 0.01
#define HIGH_SHARE   0.1

/* An alarm is tested for its end at each poll, but only while it lasts. */
#define EVIDENCE_FALL 11

/* Fewer requests cannot show that a share is below HIGH_SHARE. */
#define SAMPLE_LEAST 40

/* The shares at which the levels begin. */
struct share_limits {
	double usual; /* as observed */
	double base; /* the same, or what is assumed or tolerated */
	double rise; /* a warning if it differs from the usual share */
	double steady; /* a warning in any case */
	double critical;
};

/* A point in the segment, with the requests on either side. */
struct share_change {
	size_t at;
	struct request_sum before;
	struct request_sum after;
	double evidence;
};

static struct request_sum share_range(const struct share_state *s, size_t from, size_t to)
{
	struct request_sum sum = { 0 };
	for (size_t i = from; i < to; i++)
		sum = request_sum_plus(sum, s->slices[i]);
	return sum;
}

static struct share_change share_split(const struct share_state *s, size_t at)
{
	struct share_change c = { at, share_range(s, 0, at), share_range(s, at, s->count), 0 };
	c.evidence = request_sum_difference(c.before, c.after);
	return c;
}

static struct share_limits share_find_limits(const struct share_state *s,
					     const struct share_rules *rules)
{
	struct share_limits l = { .usual = request_sum_share(s->alarm.usual) };
	const bool is_known = s->alarm.usual.all >= SAMPLE_LEAST || rules->suspect == SHARE_NOTHING;
	l.base = fmax(is_known ? l.usual : HIGH_SHARE, rules->tolerated);
	l.rise = fmax(NOTICE_SHARE, l.base + l.base);
	l.steady = rules->suspect == SHARE_SCAN ? HALF : HIGH_SHARE;
	l.critical = fmin(fmax(l.base + fmin(l.base, HIGH_SHARE), HIGH_SHARE), HALF);
	if (rules->tolerated > 0) {
		l.rise = l.steady = rules->tolerated;
		/* Scanners get a declared error page all day. */
		l.critical = rules->suspect == SHARE_SCAN ? HALF : l.critical;
	}
	return l;
}

/* The highest level that these requests keep up. Each holds until halfway back to the usual share. */
static enum severity share_sustained(struct request_sum sum, const struct share_limits *l)
{
	const double share = sum.failed > 1 ? request_sum_share(sum) : 0;
	const double warning = fmin(l->rise, l->steady);
	const bool is_unusual = request_sum_excess(sum, l->usual) >= EVIDENCE_HINT;
	if (is_unusual && share >= HALF * (l->base + l->critical))
		return SEVERITY_CRITICAL;
	if ((is_unusual || l->usual >= warning) &&
	    share >= HALF * (fmin(l->base, HALF * warning) + warning))
		return SEVERITY_WARNING;
	return share >= HALF * NOTICE_SHARE ? SEVERITY_INFO : SEVERITY_OK;
}

static void share_remove(struct share_state *s, size_t from, size_t to)
{
	memmove(&s->slices[from], &s->slices[to], (s->count - to) * sizeof(*s->slices));
	s->count -= to - from;
}

/* Begins a new segment at a slice. What came before is usual, unless it was a fault. */
static void share_cut(struct share_state *s, size_t at)
{
	const struct request_sum before = share_range(s, 0, at);
	const double share = request_sum_share(before);
	const double usual = request_sum_share(s->alarm.usual);
	share_remove(s, 0, at);
	if (detector_is_alarmed(&s->alarm) || share >= usual + HALF)
		return;
	/* HAProxy's totals included an outage, which would hide the next one. */
	if (usual >= HIGH_SHARE && share < HALF * HIGH_SHARE && before.all >= SAMPLE_LEAST &&
	    before.ms >= LASTING_MS)
		s->alarm.usual = (struct request_sum){ 0 };
	detector_learn(&s->alarm, before);
}

/* Makes room by giving up the least likely change. */
static void share_merge_closest(struct share_state *s)
{
	size_t best = 1;
	double least = INFINITY;
	for (size_t i = 1; i + 1 < s->count; i++) {
		const double difference = request_sum_difference(s->slices[i - 1], s->slices[i]);
		if (difference < least) {
			least = difference;
			best = i;
		}
	}
	s->slices[best - 1] = share_range(s, best - 1, best + 1);
	share_remove(s, best, best + 1);
}

/* No change lies within a run of equal outcomes, so a healthy backend has a single slice. */
static void share_append(struct share_state *s, struct request_sum increase)
{
	if (s->count > 0) {
		const struct request_sum run = request_sum_plus(s->slices[s->count - 1], increase);
		if (increase.all == 0 || run.failed == 0 || run.failed == run.all) {
			s->slices[s->count - 1] = run;
			return;
		}
	}
	if (s->count == DETECTOR_SLICES)
		share_merge_closest(s);
	if (increase.all > 0)
		s->slices[s->count++] = increase;
}

/* A short history cannot give strong evidence, and has had few tries at it. */
static bool share_is_rise(struct request_sum history, double evidence)
{
	return evidence >= (history.all < KNOWN_LEAST ? EVIDENCE_FAIR : EVIDENCE_STRONG);
}

static void share_follow_rise(struct share_state *s)
{
	const struct request_sum usual =
		detector_is_alarmed(&s->alarm) ? (struct request_sum){ 0 } : s->alarm.usual;
	struct share_change best = { 0 };
	for (size_t at = 1; at < s->count; at++) {
		struct share_change c = share_split(s, at);
		if (request_sum_share(c.after) <= request_sum_share(c.before))
			continue;
		/* The usual requests make up for a short segment, so holter's uptime does not
		 * matter. The rise may also have been at the segment's start. */
		c.before = request_sum_plus(usual, c.before);
		const double here = request_sum_difference(c.before, c.after);
		if (request_sum_share(c.after) > request_sum_share(usual) &&
		    here > request_sum_difference(usual, share_range(s, 0, s->count)))
			c.evidence = fmax(c.evidence, here);
		if (c.evidence > best.evidence)
			best = c;
	}
	if (share_is_rise(request_sum_plus(s->alarm.usual, share_range(s, 0, best.at)),
			  best.evidence))
		share_cut(s, best.at);
}

/* The evidence that an alarm's share has given way to the usual one. Both are taken as known:
 * otherwise a few failures would hardly ever differ from the successes after them. */
static double share_weigh_return(struct share_change c, const struct share_limits *l)
{
	const double failed = (double)c.after.failed;
	const double all = (double)c.after.all;
	return request_sum_surprise(failed, all * request_sum_share(c.before)) -
	       request_sum_surprise(failed, all * l->usual);
}

static void share_follow_fall(struct share_state *s, const struct share_rules *rules)
{
	const struct share_limits limits = share_find_limits(s, rules);
	const bool is_alarmed = detector_is_alarmed(&s->alarm);
	struct share_change best = { 0 };
	for (size_t at = 1; at < s->count; at++) {
		struct share_change c = share_split(s, at);
		if (request_sum_share(c.after) >= request_sum_share(c.before))
			continue;
		if (is_alarmed)
			c.evidence = fmax(c.evidence, share_weigh_return(c, &limits));
		if (c.evidence > best.evidence)
			best = c;
	}
	if (best.evidence < EVIDENCE_FALL)
		return;
	/* The poll in which a fault ends still has some of its failures. */
	const bool is_continuous = rules->pace == DETECTOR_CONTINUOUS;
	if (is_continuous && is_alarmed && s->count - best.at <= FEW_LEAST &&
	    share_sustained(s->slices[best.at], &limits) >= SEVERITY_WARNING)
		best = share_split(s, best.at + 1);
	/* Failures that come in waves are one alarm, so after a relapse, successes must last longer. */
	const int64_t least_ms = RECOVERY_MS + (is_alarmed ? s->relapse_ms : 0);
	if (best.after.all <= FEW_LEAST || best.after.ms < (is_continuous ? least_ms : BURST_MS))
		return;
	if (is_alarmed && share_sustained(best.after, &limits) < SEVERITY_WARNING) {
		s->alarm.past = best.before;
		s->alarm.past_age_ms = best.after.ms;
		s->since = best.after;
	}
	share_cut(s, best.at);
}

/* The first of the last slices in which nearly all requests have failed. */
static size_t share_find_streak(const struct share_state *s)
{
	size_t at = s->count;
	while (at > 0 && request_sum_share(s->slices[at - 1]) >= NEARLY_ALL)
		at--;
	return at;
}

static bool share_is_total(const struct share_state *s)
{
	const struct request_sum streak = share_range(s, share_find_streak(s), s->count);
	return streak.failed >= DETECTOR_TOTAL_LEAST && streak.ms >= TOTAL_MS;
}

/* Whether the latest requests hint that the segment was only a burst. */
static bool share_is_fading(const struct share_state *s, const struct share_limits *l)
{
	for (size_t at = 1; at < s->count; at++) {
		const struct share_change c = share_split(s, at);
		if (c.evidence >= HALF * EVIDENCE_HINT &&
		    share_sustained(c.after, l) < SEVERITY_WARNING)
			return true;
	}
	return false;
}

/* Whether only the next requests can tell a fault from a robot's visit. */
static bool share_may_be_robot(const struct share_state *s, const struct share_rules *rules,
			       const struct share_limits *l)
{
	const struct request_sum sum = share_range(s, 0, s->count);
	const double share = request_sum_share(sum);
	const bool is_periodic = rules->pace == DETECTOR_PERIODIC;
	/* Between two checks, a scan looks like the loss of a minor route. */
	const bool is_scan = rules->suspect == SHARE_SCAN && is_periodic && share < HIGH_SHARE;
	/* A crawler can outnumber the clients for seconds, but the next check may be minutes away. */
	const bool is_crawl = rules->suspect == SHARE_CRAWLER && sum.failed < ROBOT_LEAST &&
			      share < (is_periodic ? HALF : NEARLY_ALL);
	/* The first slice may be the whole time between two checks. */
	return (is_scan || is_crawl) &&
	       (share_range(s, 1, s->count).ms < LASTING_MS || share_is_fading(s, l));
}

/* The level that the segment proves. */
static enum severity share_prove(const struct share_state *s, const struct share_rules *rules,
				 const struct share_limits *l)
{
	const struct request_sum sum = share_range(s, 0, s->count);
	const double share = request_sum_share(sum);
	if (sum.failed < (share >= HALF ? FEW_LEAST : ALARM_LEAST) ||
	    share_may_be_robot(s, rules, l))
		return SEVERITY_OK;

	/* After lost access, the first slice is one long poll, which may have had only a burst. */
	const bool is_repeated =
		share >= HIGH_SHARE || s->count == DETECTOR_SLICES ||
		share_sustained(share_range(s, 1, s->count), l) >= SEVERITY_WARNING;
	const bool has_lasted = rules->pace != DETECTOR_CONTINUOUS || rules->is_hanging ||
				(sum.ms >= LASTING_MS && is_repeated && !share_is_fading(s, l));
	const bool is_final =
		rules->pace == DETECTOR_ONCE && request_sum_excess(sum, l->usual) >= EVIDENCE_FAIR;
	const double needed = is_final || rules->suspect == SHARE_NOTHING ? 0 : EVIDENCE_WEAK;

	/* A scan can outlast a burst, but is rarely most of the traffic. */
	const bool may_be_scan = rules->suspect == SHARE_SCAN && share < HALF;
	const bool goes_on = s->high_ms >= (share >= NEARLY_ALL ? TOTAL_MS : BURST_MS) &&
			     s->slices[s->count - 1].failed > 0;
	const bool is_critical =
		share >= l->critical && sum.failed >= ALARM_LEAST &&
		request_sum_excess(sum, fmax(HALF * (l->base + l->critical), HIGH_SHARE)) >= needed;
	if (is_critical && (has_lasted || (goes_on && !may_be_scan)))
		return SEVERITY_CRITICAL;
	if (is_critical && sum.failed >= ROBOT_LEAST && !may_be_scan)
		return SEVERITY_WARNING;

	const bool is_high = share >= l->steady && request_sum_excess(sum, l->steady) >= needed;
	/* Among many backends, chance can triple a low share for minutes. */
	const bool is_clear =
		rules->pace != DETECTOR_CONTINUOUS || request_sum_excess(sum, l->rise) >= needed;
	const bool has_risen =
		share >= l->rise && is_clear &&
		(is_final ||
		 share_is_rise(s->alarm.usual, request_sum_difference(s->alarm.usual, sum)));
	if (fmin(share, l->usual) >= l->steady || (has_lasted && (is_high || has_risen)))
		return SEVERITY_WARNING;

	const bool is_notable = rules->suspect != SHARE_SCAN && rules->tolerated <= 0 &&
				share >= NOTICE_SHARE && (has_lasted || l->usual >= NOTICE_SHARE);
	return is_notable ? SEVERITY_INFO : SEVERITY_OK;
}

/* Whether these requests show a lower share, as well as SAMPLE_LEAST successes do for HIGH_SHARE. */
static bool share_is_below(struct request_sum sum, double share)
{
	const double expected = (double)sum.all * share;
	return request_sum_surprise(fmin((double)sum.failed, expected), expected) >=
	       request_sum_surprise(0, SAMPLE_LEAST * HIGH_SHARE);
}

/* The level that an alarm keeps without new proof. */
static enum severity share_hold(const struct share_state *s, const struct share_limits *l)
{
	enum severity held = MIN(s->alarm.level, share_sustained(share_range(s, 0, s->count), l));
	/* A share just above the critical limit needs a hundred successes to show that it has ended,
	 * but fewer to show that it has fallen. */
	for (size_t at = 1; held == SEVERITY_CRITICAL && at < s->count; at++) {
		const struct request_sum run = share_range(s, at, s->count);
		if (run.ms >= HALF * LASTING_MS && request_sum_excess(run, l->usual) < 1 &&
		    share_is_below(run, l->critical))
			held = SEVERITY_WARNING;
	}
	return detector_is_alarmed(&s->alarm) && held < SEVERITY_WARNING ? SEVERITY_OK : held;
}

static void share_conclude(struct share_detector *d, enum detector_pace pace)
{
	const struct share_state *s = &d->state;
	const bool is_total = s->alarm.level == SEVERITY_CRITICAL && share_is_total(s);
	const struct request_sum sum =
		share_range(s, is_total ? share_find_streak(s) : 0, s->count);
	d->verdict = detector_conclude(&s->alarm, sum, is_total, pace);
	d->verdict.is_undecided |= s->alarm.level < SEVERITY_CRITICAL && sum.failed >= FEW_LEAST &&
				   request_sum_share(sum) >= HIGH_SHARE && sum.all < KNOWN_LEAST &&
				   sum.ms < HALF * LASTING_MS;
}

void share_detector_seed(struct share_detector *d, struct request_sum before)
{
	if (request_sum_share(before) < (before.all >= KNOWN_LEAST ? HALF : HIGH_SHARE))
		detector_learn(&d->state.alarm, before);
	share_conclude(d, DETECTOR_CONTINUOUS);
}

void share_detector_add(struct share_detector *d, struct request_sum increase,
			const struct share_rules *rules)
{
	struct share_state *s = &d->state;
	detector_age(&s->alarm, increase, 0);
	share_append(s, increase);
	/* The servers can close an alarm at any poll. Its latest successes then still count. */
	const int64_t good = request_sum_good(share_range(s, MAX(s->count, 1) - 1, s->count));
	s->since = detector_is_alarmed(&s->alarm) ? (struct request_sum){ .all = good }
						  : request_sum_plus(s->since, increase);
	share_follow_rise(s);
	if (rules->is_hanging)
		s->alarm.idle = s->alarm.fresh = (struct request_sum){ 0 };
	else
		share_follow_fall(s, rules);
	const bool is_total = share_is_total(s);
	if (is_total && s->alarm.level != SEVERITY_CRITICAL)
		share_cut(s, share_find_streak(s));

	const struct share_limits limits = share_find_limits(s, rules);
	const struct request_sum sum = share_range(s, 0, s->count);
	const bool is_high = request_sum_share(sum) >= limits.critical;
	s->high_ms = is_high ? MAX(s->high_ms + increase.ms, sum.ms) : 0;
	const enum severity proven = is_total ? SEVERITY_CRITICAL : share_prove(s, rules, &limits);
	const enum severity held = rules->is_hanging ? s->alarm.level : share_hold(s, &limits);
	if (!detector_is_alarmed(&s->alarm)) {
		const int64_t pause_ms = s->alarm.past_age_ms - sum.ms;
		const bool is_relapse = s->alarm.past.failed > 0 && pause_ms < HALF * LASTING_MS;
		s->relapse_ms = is_relapse ? MIN(MAX(pause_ms, 0), BURST_MS) : 0;
	}
	const enum severity most = rules->is_unproven ? SEVERITY_WARNING : SEVERITY_CRITICAL;
	s->alarm.level = severity_worse(MIN(proven, most), held);
	share_conclude(d, rules->is_hanging ? DETECTOR_CONTINUOUS : rules->pace);
	if (detector_has_expired(&s->alarm, sum))
		share_detector_close(d);
}

void share_detector_close(struct share_detector *d)
{
	struct share_state *s = &d->state;
	const struct request_sum current = d->verdict.current;
	share_cut(s, s->count);
	detector_close(&s->alarm, current);
	share_conclude(d, DETECTOR_CONTINUOUS);
}

enum severity share_detector_grade(struct request_sum usual, struct request_sum sample,
				   const struct share_rules *rules)
{
	struct share_detector d = { 0 };
	share_detector_seed(&d, usual);
	share_detector_add(&d, sample, rules);
	return d.verdict.level;
}

bool share_detector_is_hint(struct request_sum usual, struct request_sum increase)
{
	return request_sum_share(increase) >= HALF * HIGH_SHARE &&
	       request_sum_excess(increase, request_sum_share(usual)) >= EVIDENCE_HINT;
}

/* Whether these requests show that fewer than a tenth fail, or that no more do than usual. */
static bool share_is_calm(struct request_sum sum, double usual)
{
	const bool is_enough = request_sum_good(sum) >= SAMPLE_LEAST || sum.ms >= CLOCK_MINUTE_MS;
	return share_is_below(sum, HIGH_SHARE) ||
	       (is_enough && request_sum_excess(sum, usual) < EVIDENCE_HINT);
}

enum share_recovery share_detector_judge_recovery(const struct share_detector *d)
{
	const struct share_state *s = &d->state;
	const struct request_sum since = s->since;
	const double usual = request_sum_share(s->alarm.usual);
	bool is_calm = share_is_calm(since, usual);
	for (size_t at = 0; at < s->count; at++)
		is_calm |= share_is_calm(share_range(s, at, s->count), usual);
	if (is_calm || detector_is_alarmed(&s->alarm) || s->alarm.idle.ms >= LASTING_MS ||
	    s->alarm.past.failed == 0 || s->alarm.past_age_ms >= since.ms + LASTING_MS)
		return SHARE_RECOVERED;
	if (request_sum_share(since) >= usual + HIGH_SHARE) {
		/* A single failure may be the last of the alarm. */
		return since.failed > 1 && request_sum_excess(since, usual) >= EVIDENCE_HINT
			       ? SHARE_RELAPSING
			       : SHARE_UNCLEAR;
	}
	if (s->alarm.past.failed + since.failed < ALARM_LEAST)
		return SHARE_RECOVERED;
	return request_sum_good(since) < FEW_LEAST ? SHARE_UNCLEAR : SHARE_RECOVERING;
}

struct detector_record share_detector_save(const struct share_detector *d)
{
	struct detector_record record = detector_save(&d->state.alarm);
	record.is_total = share_is_total(&d->state);
	record.count = d->state.count;
	memcpy(record.slices, d->state.slices, sizeof(record.slices));
	return record;
}

void share_detector_restore(struct share_detector *d, const struct detector_record *record)
{
	d->state =
		(struct share_state){ .alarm = detector_restore(record), .count = record->count };
	memcpy(d->state.slices, record->slices, sizeof(record->slices));
	d->state.since = share_range(&d->state, 0, record->count);
	share_conclude(d, DETECTOR_CONTINUOUS);
}
