/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets a level by the successes that are missing while unusual refusals arrive. */

#include "diagnosis/requests/detector_alarm.h"

#include <math.h>
#include <string.h>
#include <sys/param.h>

#include "diagnosis/requests/shortfall_detector.h"

/* HAProxy's totals may be from a busier time of the day, so they weigh only so many successes. */
#define SEEDED_GOOD 30

/* A flood has so many times the usual rate, which takes this long to learn. */
#define FLOOD_TIMES 5
#define HISTORY_MS  (5 * CLOCK_MINUTE_MS)

/* Per millisecond: port checks hardly exceed it. */
#define STORM_RATE 0.002

/* A scan is over within this time, and several scans in a row within the next two. */
#define SCAN_MS        45000
#define FLOOD_TOTAL_MS 120000
#define FLOOD_MS       180000

static const struct request_sum none;

static double shortfall_port_checks(const struct shortfall_state *s)
{
	return s->recent.failed / fmax(s->recent.ms, 1);
}

/* One client in holter's first poll would make a quiet site seem busy, and its next scan an outage. */
static double shortfall_expected(const struct shortfall_state *s, struct request_sum sum)
{
	return s->recent.good < FEW_LEAST ? 0 : recent_requests_expect(&s->recent, sum.ms);
}

static double shortfall_missing(const struct shortfall_state *s, struct request_sum sum)
{
	return shortfall_expected(s, sum) - (double)request_sum_good(sum);
}

static double shortfall_unusual(const struct shortfall_state *s, struct request_sum sum)
{
	return (double)sum.failed - shortfall_port_checks(s) * (double)sum.ms;
}

/* By how many the port checks vary by chance. */
static double shortfall_noise(const struct shortfall_state *s, struct request_sum sum)
{
	return sqrt(shortfall_port_checks(s) * (double)sum.ms);
}

/* Positive if unusual refusals explain less than half of the missing successes. Clients may then
 * have left, or be cut off earlier on their way. */
static double shortfall_unexplained(const struct shortfall_state *s, struct request_sum sum)
{
	return shortfall_missing(s, sum) - shortfall_unusual(s, sum) / HALF;
}

/* The evidence that clients have left: the refusals are too few to be theirs and the port checks'
 * together. The lack of a surplus shows less, since the port checks can be rare by chance. */
static double shortfall_weigh_leaving(const struct shortfall_state *s, struct request_sum sum)
{
	const double due = shortfall_missing(s, sum) + shortfall_port_checks(s) * (double)sum.ms;
	return request_sum_surprise(fmin((double)sum.failed, due), due);
}

/* The evidence that successes have become rarer. The rate's own error weighs more in a long sum. */
static double shortfall_weigh(const struct shortfall_state *s, struct request_sum sum)
{
	const double evidence =
		request_sum_surprise((double)request_sum_good(sum), shortfall_expected(s, sum));
	return copysign(evidence, shortfall_missing(s, sum)) /
	       (1 + HALF * (double)sum.ms / HISTORY_MS);
}

static bool shortfall_has_succeeded(const struct shortfall_state *s)
{
	return request_sum_good(s->alarm.usual) > 0 || s->recent.good > 0;
}

/* The recent rate knows of new port checks, and the usual one is more exact. */
static double shortfall_flood_rate(const struct shortfall_state *s)
{
	const double recent = s->recent.failed / fmax(s->recent.ms, HISTORY_MS);
	return FLOOD_TIMES * fmax(request_sum_rate(s->alarm.usual), recent);
}

static bool shortfall_is_flood(const struct shortfall_state *s, struct request_sum sum)
{
	return s->alarm.usual.ms >= HISTORY_MS && request_sum_rate(sum) >= shortfall_flood_rate(s);
}

static void shortfall_extend(struct request_sum *run, struct request_sum longer, bool holds)
{
	*run = holds ? longer : none;
}

static void shortfall_follow_dry(struct shortfall_state *s, struct request_sum increase)
{
	const struct request_sum run = request_sum_plus(s->runs[RUN_DRY], increase);
	const double strays = (1 - NEARLY_ALL) * shortfall_expected(s, increase);
	/* A pause before the first refusal belongs to the fault only if chance can explain it. */
	const double most = run.failed > 0 ? ALARM_LEAST : EVIDENCE_WEAK;
	shortfall_extend(&s->runs[RUN_DRY], run,
			 (double)request_sum_good(increase) <= strays &&
				 shortfall_unexplained(s, run) <= most);
}

static void shortfall_follow_dip(struct shortfall_state *s, struct request_sum increase,
				 const struct refusal *refusal)
{
	const struct request_sum run = request_sum_plus(s->runs[RUN_DIP], increase);
	const bool is_refused = run.failed > 0 && shortfall_unusual(s, run) >=
							  HALF * refusal->share * (double)run.all;
	const bool is_short =
		refusal->kind == REFUSAL_RETRY || s->recent.ms <= 0 ||
		((double)request_sum_good(run) <= NEARLY_ALL * shortfall_expected(s, run) &&
		 shortfall_unexplained(s, run) <= ALARM_LEAST);
	shortfall_extend(&s->runs[RUN_DIP], run,
			 detector_is_alarmed(&s->alarm) || (is_refused && is_short));
}

/* Each refusal pays for the time in which a flood would have one. */
static void shortfall_follow_flood(struct shortfall_state *s, struct request_sum increase,
				   const struct refusal *refusal)
{
	const struct request_sum run = request_sum_plus(s->runs[RUN_FLOOD], increase);
	const double rate = fmax(shortfall_flood_rate(s), 1.0 / HISTORY_MS);
	const double paid_ms = (double)increase.failed / rate - (double)increase.ms;
	s->slack_ms = fmin(fmax(s->slack_ms + paid_ms, 0), LASTING_MS);
	shortfall_extend(&s->runs[RUN_FLOOD], run,
			 s->slack_ms > 0 && request_sum_share(run) >= HALF * refusal->share);

	const bool is_fast =
		request_sum_rate(increase) > STORM_RATE && shortfall_is_flood(s, increase);
	const int64_t storm_ms = s->storm_ms + (is_fast ? increase.ms : -increase.ms);
	s->storm_ms = request_sum_good(increase) == 0 ? MAX(storm_ms, 0) : 0;
	s->calm_ms = increase.failed == 0 ? s->calm_ms + increase.ms : 0;
}

/* Whether a flood has outlasted any scan, and still goes on. */
static bool shortfall_has_flooded(const struct shortfall_state *s, const struct refusal *refusal,
				  int64_t least_ms)
{
	const struct request_sum flood = s->runs[RUN_FLOOD];
	return s->slack_ms >= LASTING_MS && flood.ms >= least_ms &&
	       flood.failed >= refusal->least && request_sum_share(flood) >= refusal->share &&
	       shortfall_is_flood(s, flood);
}

/* Whether the clients had been away for a minute when a run began. Their successes are then missing
 * anyway, and irregular port checks have all night to make a small surplus by chance. */
static bool shortfall_follows_lull(const struct shortfall_state *s, struct request_sum run)
{
	return s->runs[RUN_UNSERVED].ms - run.ms >= CLOCK_MINUTE_MS;
}

/* The level that the successes prove by having stopped. */
static enum severity shortfall_prove_dry(const struct shortfall_state *s,
					 const struct shortfall_rules *rules)
{
	const struct request_sum dry = s->runs[RUN_DRY];
	const enum refusal_kind kind = rules->refusal.kind;
	if (kind < REFUSAL_PLAIN || dry.failed < DETECTOR_TOTAL_LEAST || dry.ms < TOTAL_MS)
		return SEVERITY_OK;
	if (rules->is_proven)
		return SEVERITY_CRITICAL;
	const double missing = shortfall_missing(s, dry);
	/* While clients stay away, chance alone can give the port checks such a surplus. In holter's
	 * first minutes, it can also raise their recent rate, and HAProxy's totals are more exact. */
	const double most = s->recent.ms < HISTORY_MS ? request_sum_rate(s->alarm.usual) : INFINITY;
	const double port_checks = fmin(shortfall_port_checks(s), most) * (double)dry.ms;
	/* On a quiet site, chance can also keep the refusals below half of what is missing. The run
	 * ends if they fall far behind. */
	const bool is_explained =
		shortfall_unexplained(s, dry) <= 0 || shortfall_unusual(s, dry) >= ALARM_LEAST;
	const double least = shortfall_follows_lull(s, dry) ? EVIDENCE_FAIR : EVIDENCE_HINT;
	if (missing < ALARM_LEAST || !is_explained ||
	    request_sum_surprise((double)dry.failed, port_checks) < least)
		return SEVERITY_OK;
	return kind == REFUSAL_PLAIN || missing >= ROBOT_LEAST ? SEVERITY_CRITICAL
							       : SEVERITY_WARNING;
}

/* Whether successes have stopped, and port checks may be hiding the clients' failed handshakes. A
 * monitor's are steady, so without any surplus, the clients have only paused. A first check knows
 * the rate too poorly, and after FLOOD_MS, the lull itself lowers it. */
static bool shortfall_may_be_hidden(const struct shortfall_state *s,
				    const struct shortfall_rules *rules)
{
	const struct request_sum run = s->runs[RUN_UNSERVED];
	return rules->refusal.kind == REFUSAL_HANDSHAKE && rules->pace != DETECTOR_ONCE &&
	       run.failed >= ALARM_LEAST && run.ms >= BURST_MS && run.ms < FLOOD_MS &&
	       shortfall_missing(s, run) >= ALARM_LEAST + shortfall_noise(s, run) / HALF &&
	       shortfall_unusual(s, run) >= shortfall_noise(s, run) &&
	       shortfall_weigh_leaving(s, run) < EVIDENCE_WEAK;
}

/* The level that failed handshakes prove by lasting. Clients may be too few to be missed, or retry
 * until they succeed, and then only time tells a fault from a scan. */
static enum severity shortfall_prove_flood(const struct shortfall_state *s,
					   const struct shortfall_rules *rules)
{
	if (rules->refusal.kind != REFUSAL_HANDSHAKE)
		return SEVERITY_OK;
	/* The next check may be minutes away. */
	const int64_t least_ms =
		rules->pace == DETECTOR_CONTINUOUS ? FLOOD_TOTAL_MS : CLOCK_MINUTE_MS;
	const bool is_total = s->runs[RUN_UNSERVED].ms >= least_ms &&
			      shortfall_has_flooded(s, &rules->refusal, least_ms);
	if ((is_total || s->storm_ms >= SCAN_MS) && shortfall_has_succeeded(s))
		return SEVERITY_CRITICAL;
	return shortfall_has_flooded(s, &rules->refusal, FLOOD_MS) ? SEVERITY_WARNING : SEVERITY_OK;
}

/* Whether enough successes are missing for a warning, and enough refusals have taken their place. */
static bool shortfall_proves_dip(const struct shortfall_state *s, const struct refusal *refusal)
{
	const struct request_sum dip = s->runs[RUN_DIP];
	/* The refusals of an outage that has just eased count toward what is left of it. */
	const int64_t earlier = s->alarm.past_age_ms < CLOCK_MINUTE_MS ? s->alarm.past.failed : 0;
	const double limit =
		fmax(refusal->share, refusal->times * request_sum_share(s->alarm.usual));
	if (dip.failed < ALARM_LEAST || dip.failed + earlier < refusal->least ||
	    request_sum_share(dip) < limit)
		return false;
	const bool is_handshake = refusal->kind == REFUSAL_HANDSHAKE;
	if (refusal->kind == REFUSAL_RETRY)
		return true;
	if (is_handshake ? shortfall_follows_lull(s, dip) : s->alarm.usual.all < KNOWN_LEAST)
		return false;
	/* A first check knows no rate, and has only the share to go by. */
	if (s->recent.ms <= 0)
		return refusal->kind < REFUSAL_COMMON;
	const double expected = shortfall_expected(s, dip);
	const double part = is_handshake && dip.ms >= SCAN_MS ? refusal->share : HALF;
	return expected >= ALARM_LEAST && shortfall_missing(s, dip) > part * expected &&
	       shortfall_unexplained(s, dip) <= 0 &&
	       (refusal->kind < REFUSAL_COMMON || shortfall_weigh(s, dip) >= EVIDENCE_STRONG);
}

/* Lowers an outage to a warning once most clients get through, whatever a robot does meanwhile.
 * Ends that once the refusals are as rare as before. */
static void shortfall_follow_back(struct shortfall_state *s, struct request_sum increase,
				  const struct shortfall_rules *rules)
{
	const struct request_sum back = request_sum_plus(s->runs[RUN_BACK], increase);
	const struct request_sum dip = s->runs[RUN_DIP];
	/* The runs of a damaged state file need not contain each other. */
	const int64_t failed = MAX(dip.failed - back.failed, 0);
	const struct request_sum before = { failed, MAX(dip.all - back.all, failed),
					    MAX(dip.ms - back.ms, 0) };
	const double good = (double)request_sum_good(back);
	const double unusual = fmax(shortfall_unusual(s, back) - shortfall_noise(s, back), 0);
	/* The refusals that a warning would have had by now, less twice those that came. */
	const double calm = rules->refusal.share * good - unusual / HALF;
	const bool is_outage = s->alarm.level == SEVERITY_CRITICAL;
	const bool holds =
		is_outage ? good > fmin(unusual, HALF * shortfall_expected(s, back)) : calm > 0;
	shortfall_extend(&s->runs[RUN_BACK], back, holds);
	const int64_t least_ms = rules->pace == DETECTOR_CONTINUOUS ? RECOVERY_MS : BURST_MS;
	if (!holds || good <= FEW_LEAST || back.ms < least_ms)
		return;
	const bool differs = request_sum_difference(before, back) >= EVIDENCE_FAIR;
	if (!differs && (is_outage ? good < ROBOT_LEAST : calm < EVIDENCE_FAIR))
		return;
	s->alarm.level = calm > 0 ? SEVERITY_OK : SEVERITY_WARNING;
	s->alarm.past = before;
	s->alarm.past.all = dip.all;
	s->alarm.past_age_ms = back.ms;
	memset(s->runs, 0, sizeof(s->runs));
	shortfall_extend(&s->runs[RUN_DIP], back, calm <= 0);
}

/* Whether a warning's refusals are only a robot's, as when a scan outlasts an outage. */
static bool shortfall_is_served(const struct shortfall_state *s, const struct refusal *refusal)
{
	const struct request_sum dip = s->runs[RUN_DIP];
	const double expected = shortfall_expected(s, dip);
	return s->alarm.level == SEVERITY_WARNING && refusal->kind != REFUSAL_RETRY &&
	       s->runs[RUN_FLOOD].ms < FLOOD_MS && expected >= ROBOT_LEAST &&
	       (double)request_sum_good(dip) >= NEARLY_ALL * expected;
}

/* Whether an alarm's clients have left. Beside port checks, the refusals of a quiet service are too
 * few to stand out within a minute, but they still make up for its missing successes. */
static bool shortfall_is_abandoned(const struct shortfall_state *s)
{
	const struct request_sum idle = s->alarm.idle;
	/* Nothing arrives during a failover, but the refusals since then can show the clients. */
	const struct request_sum dry = s->runs[RUN_DRY];
	return detector_has_expired(&s->alarm, s->runs[RUN_DIP]) &&
	       (shortfall_missing(s, idle) < ALARM_LEAST ||
		(shortfall_weigh_leaving(s, idle) >= EVIDENCE_FAIR &&
		 shortfall_missing(s, dry) < ALARM_LEAST));
}

/* Learns from a poll, unless a fault may be in it. */
static void shortfall_learn(struct shortfall_state *s, struct request_sum increase,
			    const struct refusal *refusal)
{
	const struct request_sum dip = s->runs[RUN_DIP];
	/* On a quiet site, a partial fault needs minutes for its proof, but its evidence keeps growing. */
	const double least = EVIDENCE_HINT * fmax((double)dip.ms / FLOOD_MS, 1);
	const bool may_be_refused = dip.failed >= FEW_LEAST && shortfall_weigh(s, dip) >= least;
	if (detector_is_alarmed(&s->alarm) || may_be_refused)
		return;
	/* A flood must not pass for the usual port checks before it has had the time and the count
	 * to be an alarm. A scan would otherwise hide an outage for minutes. */
	const struct request_sum flood = s->runs[RUN_FLOOD];
	const bool is_young = flood.ms - increase.ms < FLOOD_MS || flood.failed <= refusal->least;
	const int64_t good = request_sum_good(increase);
	if (is_young && flood.failed >= FEW_LEAST && shortfall_is_flood(s, flood)) {
		const double usual = shortfall_port_checks(s) * (double)increase.ms;
		recent_requests_add(&s->recent, (double)good, usual, increase.ms);
		return;
	}
	recent_requests_add(&s->recent, (double)good, (double)increase.failed, increase.ms);
	detector_learn(&s->alarm, increase);
}

/* A time without successes may be the start of an outage, and must not lower the rate that would
 * show it. A running holter therefore learns from it only once it has ended, or has lasted so long
 * that the clients have left. `unserved` is that time before this poll. */
static void shortfall_learn_late(struct shortfall_state *s, struct request_sum unserved,
				 struct request_sum increase, const struct refusal *refusal)
{
	const bool has_success = request_sum_good(increase) > 0;
	if (!has_success && unserved.ms + increase.ms < FLOOD_MS)
		return;
	/* A VIP that was down has brought no requests, and the frontend may fail as it returns. */
	const bool was_outage = has_success && shortfall_missing(s, unserved) >= ALARM_LEAST;
	const bool is_due = unserved.ms < FLOOD_MS && !was_outage;
	shortfall_learn(s, is_due ? request_sum_plus(unserved, increase) : increase, refusal);
}

/* Port checks and rejected certificates look alike, and without any success nothing tells them apart. */
static enum severity shortfall_grade_unused(const struct shortfall_state *s,
					    const struct shortfall_rules *rules,
					    enum severity shown)
{
	if (rules->refusal.kind != REFUSAL_HANDSHAKE || !rules->is_unused ||
	    s->alarm.usual.failed < rules->refusal.least || s->runs[RUN_UNSERVED].failed == 0 ||
	    s->calm_ms >= LASTING_MS)
		return SEVERITY_OK;
	/* A rate near the limit must not make the status flap. */
	const bool is_fast = shown == SEVERITY_UNKNOWN || shortfall_port_checks(s) > STORM_RATE ||
			     s->storm_ms >= SCAN_MS;
	return is_fast ? SEVERITY_UNKNOWN : SEVERITY_INFO;
}

static void shortfall_conclude(struct shortfall_detector *d, enum detector_pace pace)
{
	const struct shortfall_state *s = &d->state;
	const struct request_sum dry = s->runs[RUN_DRY];
	const struct request_sum dip = s->runs[RUN_DIP];
	const bool is_outage = s->alarm.level == SEVERITY_CRITICAL;
	d->verdict = detector_conclude(&s->alarm, dip, is_outage, pace);
	d->is_ambiguous = shortfall_weigh(s, dip) < EVIDENCE_HINT ||
			  shortfall_unusual(s, dip) < shortfall_noise(s, dip) / HALF;
	d->unusual_rate = shortfall_unusual(s, dip) / (double)MAX(dip.ms, 1);
	d->has_onset = dry.failed >= FEW_LEAST && dry.ms < CLOCK_MINUTE_MS &&
		       shortfall_unusual(s, dry) > HALF * (double)dry.failed;
	/* In HAProxy's totals, a long outage passes for port checks. Its successes are still missed. */
	d->verdict.is_undecided |= !is_outage && (d->has_onset || shortfall_missing(s, dry) >= 1) &&
				   dry.ms < HALF * LASTING_MS && request_sum_rate(dry) > STORM_RATE;
}

/* An alarm's requests are those of the run that has proved its level. */
static void shortfall_raise(struct shortfall_state *s, enum severity level,
			    enum shortfall_run proof)
{
	if (level <= s->alarm.level)
		return;
	s->alarm.level = level;
	s->runs[RUN_DIP] = s->runs[proof];
	s->runs[RUN_BACK] = none;
}

void shortfall_detector_seed(struct shortfall_detector *d, struct request_sum before,
			     const struct shortfall_rules *rules)
{
	struct shortfall_state *s = &d->state;
	detector_learn(&s->alarm, before);
	d->verdict.usual = s->alarm.usual;
	/* A check cannot correct the rate of another time of the day, so it avoids it if it can. */
	if (rules->pace != DETECTOR_CONTINUOUS && rules->refusal.kind < REFUSAL_COMMON)
		return;
	const double good = (double)request_sum_good(before);
	const double ms = (double)before.ms;
	const double part = fmin(SEEDED_GOOD / fmax(good, 1), 1);
	/* A long uptime with few clients says nothing about their rate now. Of several HAProxys, the
	 * busiest counts. */
	if (ms > 0 && HALF * part * ms <= HISTORY_MS &&
	    good / ms > recent_requests_expect(&s->recent, 1))
		s->recent = (struct recent_requests){ part * good, part * (double)before.failed,
						      part * ms };
}

void shortfall_detector_add(struct shortfall_detector *d, struct request_sum increase,
			    const struct shortfall_rules *rules)
{
	struct shortfall_state *s = &d->state;
	const struct refusal *refusal = &rules->refusal;
	const enum severity shown = d->verdict.level;
	detector_age(&s->alarm, increase, shortfall_port_checks(s));
	/* A check words a recent alarm as a share of all requests since it began. */
	if (!detector_is_alarmed(&s->alarm) && s->alarm.past.failed > 0 &&
	    s->alarm.past_age_ms < CLOCK_MINUTE_MS)
		s->alarm.past =
			request_sum_plus(s->alarm.past, (struct request_sum){ 0, increase.all, 0 });
	/* The poll in which an outage ends still has some of its refusals. */
	const bool may_be_mixed = s->runs[RUN_DRY].all > 0 && s->runs[RUN_BACK].all == 0 &&
				  increase.failed > 0 && increase.ms <= BURST_MS;
	const struct request_sum unserved = s->runs[RUN_UNSERVED];
	shortfall_extend(&s->runs[RUN_UNSERVED], request_sum_plus(unserved, increase),
			 request_sum_good(increase) == 0);
	shortfall_follow_dry(s, increase);
	shortfall_follow_dip(s, increase, refusal);
	shortfall_follow_flood(s, increase, refusal);
	if (detector_is_alarmed(&s->alarm) && !may_be_mixed)
		shortfall_follow_back(s, increase, rules);
	if (shortfall_is_served(s, refusal))
		s->alarm.level = SEVERITY_OK;

	shortfall_raise(s, shortfall_prove_dry(s, rules), RUN_DRY);
	if (shortfall_proves_dip(s, refusal))
		shortfall_raise(s, SEVERITY_WARNING, RUN_DIP);
	shortfall_raise(s, shortfall_prove_flood(s, rules), RUN_FLOOD);
	if (shortfall_may_be_hidden(s, rules))
		shortfall_raise(s, SEVERITY_WARNING, RUN_UNSERVED);
	if (rules->pace == DETECTOR_CONTINUOUS && !rules->is_unused)
		shortfall_learn_late(s, unserved, increase, refusal);
	else
		shortfall_learn(s, increase, refusal);
	shortfall_conclude(d, rules->pace);

	/* 4xx responses or redirects that have stayed for a day are how the service works now. */
	const struct request_sum dip = s->runs[RUN_DIP];
	const bool is_usual = s->alarm.level == SEVERITY_WARNING && dip.ms >= CLOCK_DAY_MS &&
			      refusal->kind != REFUSAL_RETRY;
	if (is_usual) {
		s->alarm.usual = dip;
		s->recent = (struct recent_requests){ 0 };
	}
	if (is_usual || shortfall_is_abandoned(s)) {
		/* The rest of the same lull must not raise the alarm again. */
		const struct request_sum lull = s->runs[RUN_UNSERVED];
		shortfall_detector_close(d);
		s->runs[RUN_UNSERVED] = lull;
	}
	const enum severity unused = shortfall_grade_unused(s, rules, shown);
	if (unused > d->verdict.level) {
		d->verdict.level = unused;
		d->verdict.current = s->runs[RUN_UNSERVED];
	}
}

void shortfall_detector_close(struct shortfall_detector *d)
{
	struct shortfall_state *s = &d->state;
	detector_close(&s->alarm, s->runs[RUN_DIP]);
	memset(s->runs, 0, sizeof(s->runs));
	s->storm_ms = 0;
	shortfall_conclude(d, DETECTOR_CONTINUOUS);
}

double shortfall_detector_usual_ms(const struct shortfall_detector *d, int64_t count,
				   bool with_refusals)
{
	const struct recent_requests *recent = &d->state.recent;
	if (recent->good < 1)
		return -1;
	return (double)count * recent->ms / (recent->good + (with_refusals ? recent->failed : 0));
}

struct detector_record shortfall_detector_save(const struct shortfall_detector *d)
{
	struct detector_record record = detector_save(&d->state.alarm);
	record.recent = d->state.recent;
	record.slack_ms = llround(d->state.slack_ms);
	record.is_total = record.level == SEVERITY_CRITICAL;
	record.count = detector_is_alarmed(&d->state.alarm);
	record.slices[0] = d->state.runs[RUN_DIP];
	memcpy(record.runs, d->state.runs, sizeof(record.runs));
	return record;
}

void shortfall_detector_restore(struct shortfall_detector *d, const struct detector_record *record)
{
	struct shortfall_state *s = &d->state;
	*s = (struct shortfall_state){ .alarm = detector_restore(record),
				       .recent = record->recent };
	memcpy(s->runs, record->runs, sizeof(s->runs));
	/* Releases up to 1.1.0 have no runs, and many slices even without an alarm. */
	struct request_sum current = none;
	for (size_t i = 0; i < record->count; i++)
		current = request_sum_plus(current, record->slices[i]);
	if (detector_is_alarmed(&s->alarm))
		s->runs[RUN_DIP] = current;
	else
		detector_learn(&s->alarm, current);
	s->slack_ms = (double)record->slack_ms;
	shortfall_conclude(d, DETECTOR_CONTINUOUS);
}
