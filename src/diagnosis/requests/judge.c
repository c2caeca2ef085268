/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a proxy's error rate has risen significantly, and sets the alarm level. */

#include "diagnosis/requests/judge.h"

#include <math.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"

#define NOTICE_SHARE 0.01
#define HIGH_SHARE   0.1
#define MOST_SHARE   0.5
#define TOTAL_SHARE  0.9

/* Log-likelihood ratios. Chance reaches N about once in e^N tries, and a site has a million polls
 * of backends a day. A limit is tested only once per segment, in effect. */
#define RISE_EVIDENCE  15
#define EARLY_EVIDENCE 9 /* of a rise, while the history is too short to give more */
#define FALL_EVIDENCE  11
#define ONCE_EVIDENCE  7 /* of a rise, if no other poll follows */
#define LIMIT_EVIDENCE 5
#define HINT_EVIDENCE  3

/* The failures that an alarm needs: if most requests fail, in general, and within seconds. */
#define FEW_LEAST   3
#define ALARM_LEAST 10
#define QUICK_LEAST 15

/* Anything shorter is a burst. */
#define TOTAL_MS    2000
#define CRITICAL_MS 5000
#define SPARSE_MS   15000 /* for fewer than QUICK_LEAST failures */
#define WARNING_MS  30000

/* Two bursts have a lull between them, and are both over within this time. */
#define LULL_MS   20000
#define BURSTS_MS 45000

#define CLEAN_LEAST          40
#define RETURN_LEAST         500 /* the requests that show the usual share again */
#define RECOVERY_LEAST       4
#define RECOVERY_MS          1500
#define RECOVERY_MOST_MS     8000 /* the hold of the service's level bridges the rest of a relapse */
#define PERIODIC_RECOVERY_MS 5000
#define RELAPSE_MS           10000

/* The requests that show a usual share, and a high one. */
#define USUAL_LEAST      50
#define HIGH_USUAL_LEAST 1000

/* HAProxy's totals may be from a busier time of the day, so they weigh only so many successes. */
#define SEEDED_GOOD 30

/* A flood has so many failures from the start, or outlasts a scan at several times the recent rate. */
#define FLOOD_LEAST     100
#define FLOOD_MS        45000
#define FLOOD_TIMES     5
#define FLOOD_BEFORE_MS (5 * CLOCK_MINUTE_MS)
#define FALSE_START_MS  (10 * CLOCK_MINUTE_MS)

/* A scan touches two blocks at most. An episode is a fault once it has gone on for so long after
 * its first. */
#define BLOCK_MS         30000
#define EPISODE_TOTAL_MS (3 * BLOCK_MS)
#define EPISODE_MS       (5 * BLOCK_MS)

/* Failures per ms that port checks hardly exceed: beside an earlier rate, and without one. */
#define KNOCK_RATE      0.002
#define KNOCK_RATE_MOST 0.005

/* The successes that end a critical surge beside the usual knocks. */
#define RETURNED_LEAST 15

#define RECENT_MS (10.0 * CLOCK_MINUTE_MS)
#define SUM_MOST  INT64_C(100000000000000)

struct judge_sum judge_plus(struct judge_sum a, struct judge_sum b)
{
	return (struct judge_sum){ MIN(a.failed + b.failed, SUM_MOST), MIN(a.all + b.all, SUM_MOST),
				   MIN(a.ms + b.ms, SUM_MOST) };
}

static struct judge_sum judge_range(const struct judge *j, size_t from, size_t to)
{
	struct judge_sum sum = { 0 };
	for (size_t i = from; i < to; i++)
		sum = judge_plus(sum, j->slices[i]);
	return sum;
}

static double judge_evidence(struct judge_sum sum, double share)
{
	const double own = judge_ratio(sum);
	double ratio = 0;
	share = MIN(MAX(share, 1e-15), 1 - 1e-15);
	if (own > 0)
		ratio += own * log(own / share);
	if (own < 1)
		ratio += (1 - own) * log((1 - own) / (1 - share));
	return ratio * (double)sum.all;
}

double judge_difference(struct judge_sum a, struct judge_sum b)
{
	const double pooled = judge_ratio(judge_plus(a, b));
	return judge_evidence(a, pooled) + judge_evidence(b, pooled);
}

double judge_excess(struct judge_sum sum, double share)
{
	return judge_ratio(sum) > share ? judge_evidence(sum, share) : 0;
}

bool judge_is_suspect(const struct judge *j, struct judge_sum increase)
{
	return judge_ratio(increase) >= HIGH_SHARE / 2 &&
	       judge_excess(increase, judge_ratio(j->usual)) >= HINT_EVIDENCE;
}

/* The shares at which the levels begin. */
struct judge_limits {
	double usual; /* as observed */
	double base; /* the same, or what is assumed or tolerated */
	double rise; /* a warning if it differs from the usual share */
	double steady; /* a warning in any case */
	double critical;
};

static struct judge_limits judge_find_limits(const struct judge *j, const struct judge_policy *p)
{
	struct judge_limits l = { .usual = judge_ratio(j->usual) };
	l.base = l.usual;
	if (p->surge.least > 0) {
		l.rise = MAX((double)p->surge.percent / 100, (double)p->surge.times * l.usual);
		l.steady = l.critical = TOTAL_SHARE;
		return l;
	}
	if (j->usual.all < USUAL_LEAST && !p->has_bad_server)
		l.base = HIGH_SHARE;
	l.rise = MAX(NOTICE_SHARE, 2 * l.base);
	l.steady = p->is_unrouted ? MOST_SHARE : HIGH_SHARE;
	if (p->tolerated > 0) {
		l.rise = l.steady = p->tolerated;
		l.base = MAX(l.base, p->tolerated);
	}
	l.critical = MIN(MAX(l.base + MIN(l.base, HIGH_SHARE), HIGH_SHARE), MOST_SHARE);
	if (p->is_unrouted && p->tolerated > 0)
		l.critical = MOST_SHARE;
	return l;
}

/* The highest level that a sum keeps up. It holds until halfway back to the usual share. */
static enum severity judge_sustained(struct judge_sum sum, const struct judge_limits *l)
{
	const double share = sum.failed > 1 ? judge_ratio(sum) : 0;
	const double warning = MIN(l->rise, l->steady);
	const bool is_unusual = judge_excess(sum, l->usual) >= HINT_EVIDENCE;
	const bool is_few = sum.failed < ALARM_LEAST;
	if (is_unusual && share >= (is_few ? l->critical : (l->base + l->critical) / 2))
		return SEVERITY_CRITICAL;
	if ((is_unusual || l->usual >= warning) &&
	    share >= MIN((l->base + warning) / 2, 0.9 * warning))
		return SEVERITY_WARNING;
	return share >= NOTICE_SHARE / 2 ? SEVERITY_INFO : SEVERITY_OK;
}

static void judge_learn(struct judge *j, struct judge_sum more)
{
	/* HAProxy's totals included an outage. */
	if (judge_ratio(j->usual) >= HIGH_SHARE && judge_ratio(more) < HIGH_SHARE / 2 &&
	    more.all >= USUAL_LEAST && more.ms >= WARNING_MS)
		j->usual = (struct judge_sum){ 0 };
	struct judge_sum *u = &j->usual;
	*u = judge_plus(*u, more);
	while (u->ms > 2 * CLOCK_DAY_MS && u->all > 2 * HIGH_USUAL_LEAST)
		*u = (struct judge_sum){ u->failed / 2, u->all / 2, u->ms / 2 };
}

void judge_seed(struct judge *j, struct judge_sum before, const struct judge_policy *p)
{
	const double most = before.all >= HIGH_USUAL_LEAST ? MOST_SHARE : HIGH_SHARE;
	if (p->surge.least > 0 || judge_ratio(before) < most)
		judge_learn(j, before);
	/* A check cannot correct the rate of another time of the day, so it avoids it if it can. */
	if (!p->has_knocks || before.ms <= 0 ||
	    (!p->surge.is_common && p->pace != JUDGE_CONTINUOUS))
		return;
	const double good = (double)(before.all - before.failed);
	const double part = MIN(SEEDED_GOOD / MAX(good, 1), 1);
	if (part * (double)before.ms > RECENT_MS || part * good <= j->recent_good)
		return;
	j->recent_good = part * good;
	j->recent_failed = part * (double)before.failed;
	j->recent_ms = part * (double)before.ms;
}

static void judge_remove(struct judge *j, size_t from, size_t to)
{
	memmove(&j->slices[from], &j->slices[to], (j->count - to) * sizeof(*j->slices));
	j->count -= to - from;
}

/* Begins a new segment at a slice. */
static void judge_cut(struct judge *j, size_t at)
{
	const struct judge_sum before = judge_range(j, 0, at);
	if (!judge_is_alarmed(j) && judge_ratio(before) < MOST_SHARE + judge_ratio(j->usual))
		judge_learn(j, before);
	judge_remove(j, 0, at);
}

/* Makes room by giving up the least likely change point. */
static void judge_merge_closest(struct judge *j)
{
	size_t best = 1;
	double least = INFINITY;
	for (size_t i = 1; i + 1 < j->count; i++) {
		const double difference = judge_difference(j->slices[i - 1], j->slices[i]);
		if (difference < least) {
			least = difference;
			best = i;
		}
	}
	j->slices[best - 1] = judge_range(j, best - 1, best + 1);
	judge_remove(j, best, best + 1);
}

/* No change lies within a run of equal outcomes, so a healthy backend has a single slice. */
static void judge_append(struct judge *j, struct judge_sum increase)
{
	if (j->count > 0) {
		const struct judge_sum run = judge_plus(j->slices[j->count - 1], increase);
		if (increase.all == 0 || run.failed == 0 || run.failed == run.all) {
			j->slices[j->count - 1] = run;
			return;
		}
	}
	if (j->count == JUDGE_SLICES)
		judge_merge_closest(j);
	if (increase.all > 0)
		j->slices[j->count++] = increase;
}

static bool judge_is_rise(const struct judge *j, double evidence)
{
	const bool is_early = j->usual.all < HIGH_USUAL_LEAST && !judge_is_alarmed(j);
	return evidence >= (is_early ? EARLY_EVIDENCE : RISE_EVIDENCE);
}

struct judge_change {
	size_t at;
	double evidence;
};

/* The evidence that an alarm has ended, from requests of which none has failed. The GLR test allows
 * for an uncertain share, so a few failures would hardly ever differ from the successes after them. */
static double judge_clean_evidence(const struct judge *j, struct judge_sum before,
				   struct judge_sum after)
{
	if (after.all >= 4 * before.all)
		return FALL_EVIDENCE;
	/* The failures of a single poll may all have come at its start. */
	for (size_t i = 0; i < j->count; i++) {
		const double share = judge_ratio(j->slices[i]);
		if (j->slices[i].failed == before.failed && share < HIGH_SHARE)
			return 3 * share * (double)after.all;
	}
	/* What is left of an alarm after a fall may be too little to have raised it. */
	const bool is_remnant = before.failed < QUICK_LEAST && judge_ratio(before) < HIGH_SHARE &&
				after.ms >= WARNING_MS;
	return (is_remnant ? 3 : 1) * judge_ratio(before) * (double)after.all;
}

/* The same beside usual errors, where no run is clean: that the requests from a slice on fit the usual
 * share better than that of the alarm. */
static double judge_return_evidence(const struct judge *j, size_t at)
{
	const struct judge_sum before = judge_range(j, 0, at);
	const struct judge_sum after = judge_range(j, at, j->count);
	const double usual = judge_ratio(j->usual);
	double share = judge_ratio(before);
	if (j->usual.all < USUAL_LEAST || share <= usual || after.all < RETURN_LEAST ||
	    after.ms < SPARSE_MS || before.failed < QUICK_LEAST)
		return 0;
	/* The segment may have begun before the fault. Only a steep fall allows for that, since chance
	 * gives any share a peak. */
	for (size_t from = 1; from < at && 3 * judge_ratio(after) <= judge_ratio(before); from++) {
		const struct judge_sum peak = judge_range(j, from, at);
		if (peak.failed >= QUICK_LEAST + ALARM_LEAST)
			share = MAX(share, judge_ratio(peak));
	}
	return judge_evidence(after, share) - judge_excess(after, usual);
}

static struct judge_change judge_find_change(const struct judge *j, bool is_rise)
{
	struct judge_change best = { 0 };
	for (size_t at = 1; at < j->count; at++) {
		const struct judge_sum before = judge_range(j, 0, at);
		const struct judge_sum after = judge_range(j, at, j->count);
		if ((judge_ratio(after) > judge_ratio(before)) != is_rise)
			continue;
		double evidence = judge_difference(before, after);
		/* The usual requests make up for a short segment, so the uptime does not matter. */
		if (is_rise && !judge_is_alarmed(j) && judge_ratio(after) > judge_ratio(j->usual)) {
			const double here = judge_difference(judge_plus(j->usual, before), after);
			if (here > judge_difference(j->usual, judge_plus(before, after)))
				evidence = MAX(evidence, here);
		}
		if (judge_is_alarmed(j) && after.failed == 0)
			evidence = MAX(evidence, judge_clean_evidence(j, before, after));
		if (judge_is_alarmed(j) && !is_rise)
			evidence = MAX(evidence, judge_return_evidence(j, at));
		if (evidence > best.evidence)
			best = (struct judge_change){ at, evidence };
	}
	return best;
}

/* Whether a healthy backend's new warning has got worse. That has few requests to differ from, and
 * few tries. A short streak does not count, since chance gives those at any share. */
static bool judge_is_escalation(const struct judge *j, struct judge_change rise)
{
	const bool was_healthy =
		j->usual.all >= USUAL_LEAST && judge_ratio(j->usual) < HIGH_SHARE / 2;
	return j->level == SEVERITY_WARNING && was_healthy && rise.evidence >= EARLY_EVIDENCE &&
	       judge_segment(j).all < HIGH_USUAL_LEAST &&
	       judge_range(j, rise.at, j->count).failed >= QUICK_LEAST;
}

/* Failures per ms. */
static double judge_rate(struct judge_sum sum)
{
	return (double)sum.failed / (double)MAX(sum.ms, 1);
}

/* Whether a slice is a single poll. One can be long, as after lost access, but the latest ones have
 * hardly been merged. A surge has too high a limit for the end of a fault to keep it up. */
static bool judge_is_poll(const struct judge *j, size_t at, const struct judge_policy *p)
{
	return j->slices[at].ms <= CRITICAL_MS || (p->surge.least == 0 && at + 3 >= j->count);
}

/* Begins a new segment after a significant fall, once that has lasted. */
static void judge_follow_fall(struct judge *j, size_t at, const struct judge_policy *p)
{
	const struct judge_limits limits = judge_find_limits(j, p);
	int64_t least_ms = PERIODIC_RECOVERY_MS;
	if (p->pace == JUDGE_CONTINUOUS) {
		least_ms = MIN(RECOVERY_MS + j->relapse_ms, RECOVERY_MOST_MS);
		/* By chance, the last poll before a gap can look like a part of the fall. */
		if (judge_is_alarmed(j) && at + 1 < j->count && j->slices[at].ms <= CRITICAL_MS &&
		    j->slices[at + 1].ms > SPARSE_MS && judge_is_poll(j, at + 1, p))
			at++;
		/* The poll in which a fault ends still has some of its failures. */
		if (judge_is_alarmed(j) && judge_is_poll(j, at, p) &&
		    judge_sustained(j->slices[at], &limits) >= SEVERITY_WARNING)
			at++;
	}
	const struct judge_sum after = judge_range(j, at, j->count);
	if (after.all < RECOVERY_LEAST || after.ms < least_ms)
		return;
	/* A new segment would have to last anew before it is critical. */
	if (j->level < SEVERITY_CRITICAL && after.ms < CRITICAL_MS &&
	    judge_ratio(after) >= limits.critical)
		return;
	if (judge_is_alarmed(j) && judge_sustained(after, &limits) < SEVERITY_WARNING) {
		j->past = judge_range(j, 0, at);
		j->past_age_ms = after.ms;
	}
	judge_cut(j, at);
}

/* The first of the last slices in which nearly all requests have failed. */
static size_t judge_find_streak(const struct judge *j)
{
	size_t at = j->count;
	while (at > 0 && judge_ratio(j->slices[at - 1]) >= TOTAL_SHARE)
		at--;
	return at;
}

/* The successes that the recent rate would give in the time of a sum. */
static double judge_expect(const struct judge *j, struct judge_sum sum)
{
	return j->recent_good * (double)sum.ms / MAX(j->recent_ms, 1);
}

static double judge_count_beyond_knocks(const struct judge *j, struct judge_sum sum)
{
	return (double)sum.failed - j->recent_failed * (double)sum.ms / MAX(j->recent_ms, 1);
}

/* The log-likelihood ratio that successes have become rarer, if they are a Poisson process. */
static double judge_drop_evidence(double good, double expected)
{
	return good >= expected ? 0 : expected - good + good * log(MAX(good, 1) / expected);
}

/* A robot adds requests, whereas a fault turns successes into something else. They have halved or,
 * if a dip is enough, been a fifth fewer for longer than a scan takes. */
static bool judge_replaces_successes(const struct judge *j, struct judge_sum sum,
				     const struct judge_policy *p, bool needs_only_dip)
{
	const double expected = judge_expect(j, sum);
	const double good = (double)(sum.all - sum.failed);
	const double missing = expected - good;
	/* The recent rate has its own error, which a long sum multiplies. */
	const double needed = RISE_EVIDENCE * (1 + (double)sum.ms / RECENT_MS);
	if (p->surge.is_common && judge_drop_evidence(good, expected) < needed)
		return false;
	const int part = needs_only_dip && sum.ms >= FLOOD_MS ? 5 : 2;
	return expected >= ALARM_LEAST && part * missing > expected &&
	       2 * judge_count_beyond_knocks(j, sum) >= missing;
}

static double judge_knock_rate(const struct judge *j)
{
	const bool has_recent = j->recent_ms >= FLOOD_BEFORE_MS || j->usual.ms <= 0;
	return has_recent ? j->recent_failed / MAX(j->recent_ms, 1) : judge_rate(j->usual);
}

/* The usual requests and the segment. */
static struct judge_sum judge_life(const struct judge *j)
{
	return judge_plus(j->usual, judge_range(j, 0, j->count));
}

static bool judge_has_succeeded(const struct judge *j)
{
	const struct judge_sum life = judge_life(j);
	return life.failed < life.all || j->recent_good > 0;
}

/* Whether failures come at several times their usual rate, if that is known. */
static bool judge_is_frequent(const struct judge *j, struct judge_sum sum)
{
	const bool has_usual = j->usual.ms >= FLOOD_BEFORE_MS;
	return (has_usual || j->recent_ms >= FLOOD_BEFORE_MS) && sum.failed > 1 &&
	       judge_rate(sum) >=
		       FLOOD_TIMES * (has_usual ? judge_rate(j->usual) : judge_knock_rate(j));
}

/* Clients may be too few to be missed, or retry until they succeed. Only time tells that from a scan. */
static void judge_time_episode(struct judge *j, struct judge_sum increase,
			       const struct judge_policy *p)
{
	if (!p->surge.needs_only_dip)
		return;
	j->block = judge_plus(j->block, increase);
	if (j->block.ms < BLOCK_MS)
		return;
	const bool goes_on = judge_is_frequent(j, j->block) &&
			     200 * judge_ratio(j->block) >= (double)p->surge.percent;
	j->episode = goes_on && j->has_episode ? judge_plus(j->episode, j->block)
					       : (struct judge_sum){ 0 };
	j->has_episode = goes_on;
	j->block = (struct judge_sum){ 0 };
}

static bool judge_is_episode(const struct judge *j, struct judge_sum sum,
			     const struct judge_policy *p)
{
	return p->surge.needs_only_dip && judge_is_frequent(j, sum) &&
	       100 * judge_ratio(sum) >= (double)p->surge.percent;
}

/* A check does not save its episode, so it takes the segment after the interval of the onset. */
static struct judge_sum judge_find_episode(const struct judge *j, const struct judge_policy *p)
{
	const struct judge_sum sum =
		p->pace == JUDGE_CONTINUOUS ? j->episode : judge_range(j, 1, j->count);
	if (!judge_is_episode(j, sum, p))
		return (struct judge_sum){ 0 };
	/* Once all slices are in use, later intervals are merged into the first. */
	return p->pace != JUDGE_CONTINUOUS && j->count == JUDGE_SLICES ? judge_range(j, 0, j->count)
								       : sum;
}

/* Whether an episode has no success, where there have been some. A check cannot wait for a scan's
 * end. */
static bool judge_is_total_episode(const struct judge *j, struct judge_sum streak,
				   struct judge_sum increase, const struct judge_policy *p)
{
	struct judge_sum sum = j->episode;
	if (p->pace != JUDGE_CONTINUOUS)
		sum = increase.failed >= p->surge.least ? increase : streak;
	else if (sum.ms < EPISODE_TOTAL_MS || j->block.failed < j->block.all)
		return false;
	return streak.failed >= p->surge.least && sum.failed == sum.all &&
	       judge_is_episode(j, sum, p) && judge_has_succeeded(j);
}

/* A slower poll counts against the time of a flood, and a success ends it. */
static void judge_time_flood(struct judge *j, struct judge_sum increase,
			     const struct judge_policy *p)
{
	const bool has_recent = j->recent_ms >= FLOOD_BEFORE_MS;
	const double earlier = has_recent ? j->recent_failed / j->recent_ms : judge_rate(j->usual);
	const bool is_fast = (has_recent || j->usual.ms >= FLOOD_BEFORE_MS) &&
			     judge_rate(increase) > MAX(KNOCK_RATE, FLOOD_TIMES * earlier);
	const int64_t ms = j->flood_ms + (is_fast ? increase.ms : -increase.ms);
	j->flood_ms = p->is_barren && increase.failed == increase.all ? MAX(ms, 0) : 0;
}

/* Whether requests have failed fast since a recent start. If that stays, it is a standby's port checks. */
static bool judge_is_false_start(const struct judge *j)
{
	const struct judge_sum segment = judge_range(j, 0, j->count);
	const struct judge_sum life = judge_life(j);
	const double rate = (j->recent_failed + (double)segment.failed) /
			    MAX(j->recent_ms + (double)segment.ms, 1);
	return !judge_has_succeeded(j) && life.ms < FALSE_START_MS && life.failed >= FLOOD_LEAST &&
	       MIN(rate, judge_rate(life)) >= KNOCK_RATE_MOST;
}

/* Whether nothing has succeeded for too long. A scan can have begun the streak before the fault did,
 * while the clients still got through. */
static bool judge_has_lost_clients(const struct judge *j, const struct judge_policy *p)
{
	const struct judge_sum last = j->slices[j->count - 1];
	return p->surge.is_common && last.failed == last.all && last.failed >= JUDGE_TOTAL_LEAST &&
	       last.ms >= TOTAL_MS && judge_replaces_successes(j, last, p, false);
}

static bool judge_is_total(const struct judge *j, struct judge_sum increase,
			   const struct judge_policy *p)
{
	const struct judge_sum streak = judge_range(j, judge_find_streak(j), j->count);
	if (streak.failed < JUDGE_TOTAL_LEAST || streak.ms < TOTAL_MS || p->surge.is_served)
		return false;
	return p->surge.least == 0 || j->is_total ||
	       (p->is_barren && (j->flood_ms >= FLOOD_MS || judge_is_false_start(j))) ||
	       judge_is_total_episode(j, streak, increase, p) ||
	       judge_replaces_successes(j, streak, p, false) || judge_has_lost_clients(j, p);
}

/* Knocks or a robot can keep the share of a surge high after the clients are back. So the alarm ends
 * once requests succeed with no more failures than before, and is no outage once as many succeed. */
static void judge_follow_return(struct judge *j, const struct judge_policy *p)
{
	const bool is_critical = j->level == SEVERITY_CRITICAL;
	/* A warning's share would give twenty failures among them. */
	const int64_t least = is_critical ? RETURNED_LEAST : 2000 / p->surge.percent;
	for (size_t at = 1; at < j->count; at++) {
		const struct judge_sum after = judge_range(j, at, j->count);
		const int64_t good = after.all - after.failed;
		if (after.ms < PERIODIC_RECOVERY_MS || good < least)
			return;
		const bool is_over = judge_count_beyond_knocks(j, after) <= (is_critical ? 1 : 5);
		if (!is_over && ((!is_critical && !p->has_parts) || good < CLEAN_LEAST ||
				 (double)good < TOTAL_SHARE * judge_expect(j, after)))
			continue;
		if (is_over) {
			j->past = judge_range(j, 0, at);
			j->past_age_ms = after.ms;
		}
		judge_cut(j, at);
		j->level = is_over || p->has_parts ? SEVERITY_OK : SEVERITY_WARNING;
		j->is_total = false;
		return;
	}
}

static enum severity judge_prove_surge(const struct judge *j, const struct judge_policy *p,
				       const struct judge_limits *l)
{
	const struct judge_sum sum = judge_segment(j);
	if (judge_find_episode(j, p).ms >= EPISODE_MS && sum.failed >= p->surge.least &&
	    100 * judge_ratio(sum) >= (double)p->surge.percent)
		return SEVERITY_WARNING;
	const int64_t earlier = j->past_age_ms < CLOCK_MINUTE_MS ? j->past.failed : 0;
	if (sum.failed < ALARM_LEAST || sum.failed + earlier < p->surge.least ||
	    judge_ratio(sum) < l->rise)
		return SEVERITY_OK;
	const bool replaces = judge_replaces_successes(j, sum, p, p->surge.needs_only_dip);
	const bool is_new = p->surge.needs_only_dip ? replaces
						    : j->usual.all >= HIGH_USUAL_LEAST &&
							      (j->recent_ms <= 0 || replaces);
	return is_new || p->surge.times == 0 ? SEVERITY_WARNING : SEVERITY_OK;
}

/* Whether the latest requests hint that the segment was only a burst. */
static bool judge_is_fading(const struct judge *j, const struct judge_limits *l)
{
	for (size_t at = 1; at < j->count; at++) {
		const struct judge_sum after = judge_range(j, at, j->count);
		if (judge_sustained(after, l) < SEVERITY_WARNING &&
		    judge_difference(judge_range(j, 0, at), after) >= HINT_EVIDENCE / 2.0)
			return true;
	}
	return false;
}

/* Whether the failures of one slice outweigh all others, and the later ones have yet to show that
 * they go on. A long poll, as after lost access, may have had only a burst. */
static bool judge_rests_on_one_poll(const struct judge *j, const struct judge_limits *l)
{
	const int64_t failed = judge_range(j, 0, j->count).failed;
	/* Once all slices are in use, a long one may be many polls. */
	for (size_t at = 0; j->count < JUDGE_SLICES && at < j->count; at++) {
		if (2 * j->slices[at].failed > failed && j->slices[at].ms > SPARSE_MS)
			return judge_sustained(judge_range(j, at + 1, j->count), l) <
			       SEVERITY_WARNING;
	}
	return false;
}

/* Whether a young segment has a long lull, so that it may be only two bursts. */
static bool judge_has_lull(const struct judge *j, const struct judge_limits *l)
{
	const struct judge_sum sum = judge_range(j, 0, j->count);
	for (size_t from = 1; sum.ms < BURSTS_MS && from < j->count; from++) {
		for (size_t to = from + 1; to < j->count; to++) {
			const struct judge_sum lull = judge_range(j, from, to);
			const struct judge_sum rest = { sum.failed - lull.failed,
							sum.all - lull.all, 0 };
			if (lull.ms >= LULL_MS && judge_ratio(rest) > judge_ratio(lull) &&
			    judge_sustained(lull, l) < SEVERITY_WARNING &&
			    judge_difference(rest, lull) >= LIMIT_EVIDENCE)
				return true;
		}
	}
	return false;
}

/* Whether only the next requests can tell a fault from a robot's visit: a crawler's few errors beside
 * successes or, in a periodic check, a scan that may be the loss of a minor route. */
static bool judge_may_be_robot(const struct judge *j, const struct judge_policy *p,
			       const struct judge_limits *l)
{
	const struct judge_sum sum = judge_segment(j);
	const bool is_scan =
		p->is_unrouted && p->pace == JUDGE_PERIODIC && judge_ratio(sum) < HIGH_SHARE;
	/* A crawler can outnumber the clients for seconds, but the next check may be minutes away. */
	const double most = p->pace == JUDGE_PERIODIC ? MOST_SHARE : TOTAL_SHARE;
	const bool is_crawl = p->are_responses && p->tolerated <= 0 && p->pace != JUDGE_ONCE &&
			      !p->has_bad_server && sum.failed < QUICK_LEAST &&
			      judge_ratio(sum) < most;
	/* The first slice may be the whole time between two checks. */
	const bool is_new = judge_range(j, 1, j->count).ms < WARNING_MS;
	return (is_scan || is_crawl) && (is_new || judge_is_fading(j, l));
}

/* The level that the segment proves. */
static enum severity judge_prove(const struct judge *j, const struct judge_policy *p,
				 const struct judge_limits *l)
{
	const struct judge_sum sum = judge_segment(j);
	const double share = judge_ratio(sum);
	/* Failures that go on right after an alarm are no burst. */
	const bool resumes = j->past.failed > 0 && j->past_age_ms - sum.ms <= TOTAL_MS;
	if (sum.failed < (share >= MOST_SHARE ? FEW_LEAST : ALARM_LEAST) ||
	    (!resumes && judge_may_be_robot(j, p, l)))
		return SEVERITY_OK;
	const bool waits = p->pace == JUDGE_CONTINUOUS && !p->is_hanging;
	const bool may_be_burst =
		waits && share >= MIN(l->rise, l->steady) &&
		(judge_is_fading(j, l) ||
		 (share < HIGH_SHARE && (judge_rests_on_one_poll(j, l) || judge_has_lull(j, l))));
	const bool has_lasted = !waits || (sum.ms >= WARNING_MS && !may_be_burst);
	const bool is_final = p->pace == JUDGE_ONCE && judge_excess(sum, l->usual) >= ONCE_EVIDENCE;
	const double needed = is_final || p->has_bad_server ? 0 : LIMIT_EVIDENCE;

	const bool is_clear = !waits || resumes || p->has_bad_server || sum.ms >= SPARSE_MS ||
			      share >= TOTAL_SHARE;
	if (share >= l->critical && sum.failed >= (is_clear ? ALARM_LEAST : QUICK_LEAST) &&
	    judge_excess(sum, MAX((l->base + l->critical) / 2, HIGH_SHARE)) >= needed &&
	    (has_lasted || !p->is_unrouted || share >= MOST_SHARE)) {
		const bool continues =
			MAX(sum.ms, j->high_ms) >=
				(resumes || share >= TOTAL_SHARE ? TOTAL_MS : CRITICAL_MS) &&
			j->slices[j->count - 1].failed > 0;
		if (has_lasted || continues)
			return SEVERITY_CRITICAL;
		if (sum.failed >= QUICK_LEAST)
			return SEVERITY_WARNING;
	}
	const bool is_high =
		share >= l->steady && judge_excess(sum, l->steady) >= (waits ? 2 : 1) * needed;
	const bool is_known_high = MIN(share, l->usual) >= l->steady;
	const bool is_enough = !waits || share >= HIGH_SHARE ||
			       (sum.failed >= QUICK_LEAST && judge_excess(sum, l->rise) >= needed);
	const bool has_risen = is_enough && share >= l->rise &&
			       (is_final || judge_is_rise(j, judge_difference(j->usual, sum)));
	const bool is_streak = share >= TOTAL_SHARE && sum.ms >= CRITICAL_MS;
	if (is_known_high ||
	    ((is_high || has_risen) && (has_lasted || is_streak || (resumes && !may_be_burst))))
		return SEVERITY_WARNING;
	if (p->is_unrouted || p->tolerated > 0 || share < NOTICE_SHARE ||
	    (!has_lasted && l->usual < NOTICE_SHARE))
		return SEVERITY_OK;
	return SEVERITY_INFO;
}

/* Whether the latest requests are too good for a critical share. A share just above that limit
 * needs a hundred successes to show that it has ended, but fewer to show that it has fallen. */
static bool judge_has_clean_run(const struct judge *j, const struct judge_limits *l)
{
	/* A run with the usual failures must weigh as much as one without any. */
	const double needed = judge_evidence((struct judge_sum){ 0, CLEAN_LEAST, 0 }, HIGH_SHARE);
	for (size_t at = 0; at < j->count; at++) {
		const struct judge_sum run = judge_range(j, at, j->count);
		if (run.all >= CLEAN_LEAST && run.ms >= SPARSE_MS &&
		    judge_ratio(run) <= MIN(2 * l->usual, HIGH_SHARE / 2) &&
		    judge_evidence(run, HIGH_SHARE) >= needed)
			return true;
	}
	return false;
}

static void judge_set_level(struct judge *j, const struct judge_policy *p)
{
	const struct judge_limits limits = judge_find_limits(j, p);
	const struct judge_sum segment = judge_segment(j);
	enum severity level = SEVERITY_CRITICAL;
	if (!j->is_total)
		level = p->surge.least > 0 ? judge_prove_surge(j, p, &limits)
					   : judge_prove(j, p, &limits);
	enum severity held = j->level;
	if (!p->is_hanging)
		held = MIN(held, judge_sustained(segment, &limits));
	if (judge_is_alarmed(j) && held < SEVERITY_WARNING)
		held = SEVERITY_OK;
	if (!judge_is_alarmed(j)) {
		const int64_t pause_ms = j->past_age_ms - segment.ms;
		j->relapse_ms = j->past.failed > 0 && pause_ms <= RELAPSE_MS ? MAX(pause_ms, 0) : 0;
	}
	j->level = MAX(level, held);
	if (!p->is_hanging && j->level == SEVERITY_CRITICAL && judge_has_clean_run(j, &limits))
		j->level = SEVERITY_WARNING;
}

/* Whether requests have stayed away for a minute, and for ten times their usual gap. */
static bool judge_has_expired(const struct judge *j)
{
	const struct judge_sum sum = judge_segment(j);
	return j->idle_ms >= MAX(CLOCK_MINUTE_MS, 10 * (sum.ms - j->idle_ms) / MAX(sum.all, 1));
}

/* Each rise begins a new segment, which must not restart the wait for a critical level. */
static void judge_time_high_share(struct judge *j, struct judge_sum increase,
				  const struct judge_policy *p)
{
	const struct judge_sum segment = judge_segment(j);
	const double share = MIN(j->count == 0 ? 1 : judge_ratio(segment), judge_ratio(increase));
	if ((judge_is_alarmed(j) || j->high_ms > 0) && share >= judge_find_limits(j, p).critical)
		j->high_ms = (int16_t)MIN(MAX(j->high_ms, segment.ms) + increase.ms, CRITICAL_MS);
	else
		j->high_ms = 0;
}

/* The last failures in a row if they are that new, and mostly no knocks; else none. */
static struct judge_sum judge_find_onset(const struct judge *j, int64_t most_ms)
{
	const struct judge_sum streak = judge_range(j, judge_find_streak(j), j->count);
	const bool is_onset = streak.failed >= FEW_LEAST && streak.ms < most_ms &&
			      2 * judge_count_beyond_knocks(j, streak) > (double)streak.failed;
	return is_onset ? streak : (struct judge_sum){ 0 };
}

bool judge_has_onset(const struct judge *j)
{
	return judge_find_onset(j, CLOCK_MINUTE_MS).failed > 0;
}

/* Knocks are counted over the whole pause, since a single poll is too short to show their rate. */
static void judge_time_idle(struct judge *j, struct judge_sum increase,
			    const struct judge_policy *p)
{
	j->idle_ms += increase.ms;
	j->idle_knocks += increase.failed;
	const double usual = p->has_knocks ? judge_knock_rate(j) * (double)j->idle_ms : 0;
	const double most = usual > 0 ? usual + 2 * sqrt(usual) + 1 : 0;
	if (p->is_hanging || increase.failed < increase.all || (double)j->idle_knocks > most ||
	    (p->is_barren && judge_is_false_start(j)))
		j->idle_ms = j->idle_knocks = 0;
}

/* A scan must not pass for the usual knocks, or it would hide an outage for minutes afterward. */
static double judge_count_knocks(const struct judge *j, struct judge_sum increase)
{
	const double usual = j->recent_failed / MAX(j->recent_ms, 1);
	const bool is_scan = j->recent_ms > 0 && judge_segment(j).ms < FLOOD_MS &&
			     judge_rate(increase) > MAX(KNOCK_RATE_MOST, FLOOD_TIMES * usual);
	return is_scan ? usual * (double)increase.ms : (double)increase.failed;
}

/* Whether a poll says nothing about the clients' rate. They may have just been cut off earlier on
 * their way, or an onset that was out of sight shares the poll with the successes before it. */
static bool judge_may_hide_fault(const struct judge *j, struct judge_sum increase,
				 const struct judge_policy *p)
{
	if (p->pace != JUDGE_CONTINUOUS)
		return false;
	return (j->idle_ms < CLOCK_MINUTE_MS &&
		judge_expect(j, (struct judge_sum){ .ms = j->idle_ms }) >= RISE_EVIDENCE) ||
	       (increase.ms > SPARSE_MS && judge_ratio(increase) >= MOST_SHARE);
}

/* Polls without requests join the last slice. If that has the first failures, and only failures
 * follow, the successes were already missing in those polls. Returns the time that it gives up. */
static int64_t judge_take_pause(struct judge *j, struct judge_sum increase)
{
	struct judge_sum *last = &j->slices[MAX(j->count, 1) - 1];
	if (j->count == 0 || increase.all == 0 || increase.failed < increase.all ||
	    last->failed == 0 || last->failed == last->all || j->idle_ms >= last->ms)
		return 0;
	last->ms -= j->idle_ms;
	return j->idle_ms;
}

void judge_add(struct judge *j, struct judge_sum increase, const struct judge_policy *p)
{
	const double missed = judge_expect(j, (struct judge_sum){ .ms = j->idle_ms });
	struct judge_sum slice = increase;
	if (p->surge.is_common && p->pace == JUDGE_CONTINUOUS && missed < LIMIT_EVIDENCE)
		slice.ms += judge_take_pause(j, increase);
	judge_time_idle(j, increase, p);
	/* The clients that a silence has cost are not missed in the failures before and after it. */
	if (p->has_knocks && p->pace == JUDGE_CONTINUOUS && j->idle_ms == 0 &&
	    missed >= RISE_EVIDENCE && !judge_is_alarmed(j))
		judge_remove(j, judge_find_streak(j), j->count);
	judge_time_episode(j, increase, p);
	j->past_age_ms += increase.ms;
	judge_time_high_share(j, increase, p);
	judge_time_flood(j, increase, p);
	judge_append(j, slice);

	const struct judge_change rise = judge_find_change(j, true);
	if (judge_is_rise(j, rise.evidence) || judge_is_escalation(j, rise))
		judge_cut(j, rise.at);
	const struct judge_change fall = judge_find_change(j, false);
	if (fall.evidence >= FALL_EVIDENCE && !p->is_hanging)
		judge_follow_fall(j, fall.at, p);
	if (p->has_knocks && p->surge.least > 0 && judge_is_alarmed(j))
		judge_follow_return(j, p);
	j->is_total = judge_is_total(j, increase, p);
	if (j->is_total && j->level != SEVERITY_CRITICAL)
		judge_cut(j, judge_find_streak(j));
	judge_set_level(j, p);

	/* 4xx responses or redirects that have stayed for a day are how the service works now. */
	if (p->surge.times > 0 && judge_is_alarmed(j) && judge_segment(j).ms >= CLOCK_DAY_MS &&
	    !j->is_total) {
		j->usual = judge_segment(j);
		judge_close(j);
	}
	/* So are failed handshakes that have been there from the start, without any success. */
	if (p->is_barren && j->is_total && !judge_has_succeeded(j) &&
	    j->usual.ms < FLOOD_BEFORE_MS && j->recent_ms < FLOOD_BEFORE_MS &&
	    judge_life(j).ms >= FALSE_START_MS) {
		j->usual = judge_life(j);
		judge_close(j);
	}
	if (j->level != SEVERITY_OK && judge_has_expired(j))
		judge_close(j);
	/* Without the polls that have only knocks, a quiet frontend would seem to be busy. */
	const bool is_undecided = p->pace != JUDGE_CONTINUOUS && judge_may_turn_total(j);
	const bool is_odd = p->has_knocks ? judge_has_onset(j) || is_undecided ||
						    judge_may_hide_fault(j, increase, p)
					  : judge_ratio(increase) >= TOTAL_SHARE;
	if (!judge_is_alarmed(j) && !is_odd && judge_find_episode(j, p).ms == 0) {
		const double kept = RECENT_MS / (RECENT_MS + (double)increase.ms);
		j->recent_good = j->recent_good * kept + (double)(increase.all - increase.failed);
		if (p->has_knocks)
			j->recent_failed =
				j->recent_failed * kept + judge_count_knocks(j, increase);
		j->recent_ms = j->recent_ms * kept + (double)increase.ms;
	}
}

void judge_close(struct judge *j)
{
	/* If failures go on without a pause, those of the first cause were no burst either. */
	const struct judge_sum sum = judge_segment(j);
	const bool was_high = sum.failed >= ALARM_LEAST && judge_ratio(sum) >= MOST_SHARE;
	j->high_ms = (int16_t)(was_high && !judge_is_alarmed(j) ? MIN(sum.ms, TOTAL_MS) : 0);
	if (judge_is_alarmed(j)) {
		j->past = judge_segment(j);
		j->past_age_ms = MIN(j->idle_ms, j->past.ms);
		j->past.ms -= j->past_age_ms;
	}
	judge_cut(j, j->count);
	j->level = SEVERITY_OK;
	j->is_total = j->has_episode = false;
	j->episode = (struct judge_sum){ 0 };
	j->flood_ms = 0;
}

struct judge_sum judge_segment(const struct judge *j)
{
	return judge_range(j, j->is_total ? judge_find_streak(j) : 0, j->count);
}

bool judge_is_undecided(const struct judge *j)
{
	const struct judge_sum sum = judge_segment(j);
	return j->level < SEVERITY_CRITICAL && sum.failed >= FEW_LEAST &&
	       judge_ratio(sum) >= HIGH_SHARE && sum.all < HIGH_USUAL_LEAST && sum.ms < SPARSE_MS;
}

bool judge_may_turn_total(const struct judge *j)
{
	const struct judge_sum streak = judge_range(j, judge_find_streak(j), j->count);
	/* In HAProxy's totals, a long outage passes for knocks. Its successes are still missed. */
	const bool had_clients =
		judge_expect(j, (struct judge_sum){ .ms = SPARSE_MS }) >= RISE_EVIDENCE;
	return j->level < SEVERITY_CRITICAL && streak.failed >= FEW_LEAST &&
	       streak.ms < SPARSE_MS && judge_rate(streak) > KNOCK_RATE &&
	       (had_clients || judge_has_onset(j));
}

double judge_usual(const struct judge *j)
{
	const struct judge_sum segment = judge_segment(j);
	const bool is_usual = !judge_is_alarmed(j) && segment.ms >= WARNING_MS;
	return judge_ratio(is_usual ? judge_plus(j->usual, segment) : j->usual);
}
