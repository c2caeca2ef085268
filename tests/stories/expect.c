/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/expect.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/mem.h"

/* The table of times. */
#define CRITICAL_SHARE  0.3
#define WARNING_SHARE   0.1
#define WARNING_S       60
#define FAILED_LEAST    20
#define MISSING_LEAST   12
#define REFUSED_LEAST_S 5
#define SERVED_LEAST    40
#define HEALTHY_LEAST   300
#define STEADY_RATE     1 /* requests per second */

/* The sentence about slower recoveries. */
#define LOW_SHARE    0.04
#define SPARED_LEAST 12

/* The table of shares. */
#define NOTICE_SHARE 0.01
#define RISE_LEAST   10 /* failures */

/* Successes are due at the rate of this time. */
#define RATE_WINDOW_S 600

/* From this rate on, every poll has enough requests to show a share. */
#define BUSY_RATE 10

/* holter's timeout and longest backoff. */
#define RETRY_S (10 + 30)

struct expect_bounds expect_bounds(const struct story *story)
{
	const int poll_s = story->interval_s > 0 ? story->interval_s : 2;
	const int delay_s = story->delay_s > 0 ? story->delay_s : 5;
	return (struct expect_bounds){
		.poll_s = poll_s,
		.see_s = 2 * poll_s + 1,
		.detect_s = BALANCER_FALL * BALANCER_INTER_S + 2 * poll_s,
		.recover_s = (BALANCER_RISE + BALANCER_FALL) * BALANCER_INTER_S + 4 * poll_s,
		.tell_s = delay_s + poll_s + 2,
		.settle_s = 12 * delay_s,
		.flapping_s = 120 * delay_s,
	};
}

/* The sources that holter has read since they became readable, or has had the time to. */
static uint32_t *expect_find_visibility(const struct trace *trace)
{
	uint32_t *visibility = xcalloc((size_t)trace->length_s + 1, sizeof(*visibility));
	for (int source = 0; source < TRACE_SOURCES; source++) {
		for (int at_s = 0, waited_s = 0; at_s < trace->length_s; at_s++) {
			const struct trace_second *now = &trace->seconds[at_s];
			waited_s = story_has(now->readable, source) ? waited_s + 1 : 0;
			if (story_has(now->read, source))
				waited_s = RETRY_S;
			visibility[at_s] |= (uint32_t)(waited_s >= RETRY_S) << source;
		}
	}
	return visibility;
}

/* An unbroken period in which a condition holds. */
struct expect_run {
	int length_s;
	double requests;
	int proven_s; /* for how long it has had enough of them */
};

static void expect_extend(struct expect_run *run, bool holds, double requests, int enough)
{
	if (!holds) {
		*run = (struct expect_run){ 0 };
		return;
	}
	run->length_s++;
	run->requests += requests;
	run->proven_s += run->requests >= enough;
}

static int expect_source(const struct truth *truth)
{
	return truth->entry < 0 ? TRACE_PACEMAKER : truth->entry;
}

static bool expect_is_refused(const struct truth *truth)
{
	return truth->fails_tls || truth->is_denied;
}

/* The share that really failed in the last seconds, which chance can keep below the risk. */
static double expect_share(const struct trace *trace, int service, int at_s, int length_s)
{
	double failed = 0, served = 0;
	for (int i = at_s - length_s + 1; i <= at_s; i++) {
		failed += trace_truth(trace, i, service)->traffic.failed;
		served += trace_truth(trace, i, service)->traffic.served;
	}
	return failed / MAX(failed + served, 1);
}

/* A time in which no client is served, and HAProxy counts only what a robot could also cause. */
struct expect_refusal {
	double rate; /* of the successes before it */
	int length_s, refused;
	int missing_s, critical_s; /* for how long it has been enough for each level */
};

/* Before the story, a service had its usual traffic. A lucky stretch does not shorten a bound. */
static double expect_recent_rate(const struct trace *trace, int service, int at_s)
{
	const struct story_service *usual = &trace->story->services[service];
	const double rate = usual->rate * (1 - usual->usual_share);
	double served = 0;
	for (int i = at_s - RATE_WINDOW_S; i < at_s; i++)
		served += i < 0 ? rate : trace_truth(trace, i, service)->traffic.served;
	return MIN(rate, served / RATE_WINDOW_S);
}

/* Whether so many successes were due, and have been refused. Port checks vary by chance. */
static bool expect_has_missed(const struct expect_refusal *refusal, double knocks, int requests)
{
	const double least = requests + 2 * sqrt(knocks * refusal->length_s);
	return refusal->length_s >= REFUSED_LEAST_S && refusal->refused >= requests &&
	       refusal->rate * refusal->length_s >= least;
}

static void expect_follow_refusal(struct expect_refusal *refusal, const struct trace *trace,
				  int service, int at_s, bool is_counted)
{
	const struct truth *truth = trace_truth(trace, at_s, service);
	if (!is_counted || truth->least_risk < 1 ||
	    !(expect_is_refused(truth) || truth->is_aborted)) {
		*refusal = (struct expect_refusal){ 0 };
		return;
	}
	const double knocks = truth->fails_tls ? trace->story->services[service].knocks : 0;
	if (refusal->length_s++ == 0)
		refusal->rate = expect_recent_rate(trace, service, at_s);
	refusal->refused += truth->traffic.counted;
	refusal->missing_s += expect_has_missed(refusal, knocks, MISSING_LEAST);
	refusal->critical_s += expect_has_missed(refusal, knocks, FAILED_LEAST);
}

static void expect_alarms(const struct trace *trace, const uint32_t *visibility, int service,
			  struct expectation *all)
{
	const struct expect_bounds bounds = expect_bounds(trace->story);
	const struct story_service *usual = &trace->story->services[service];
	struct expect_run severe = { 0 }, mild = { 0 };
	struct expect_refusal refusal = { 0 };
	for (int at_s = 0, down_s = 0; at_s < trace->length_s; at_s++) {
		const struct truth *truth = trace_truth(trace, at_s, service);
		const struct traffic *got = &truth->traffic;
		const bool is_seen = story_has(visibility[at_s], expect_source(truth));
		/* A reload discards the failures since the last poll, and those still to come. */
		const bool is_counted = is_seen && truth->entry >= 0 &&
					!story_has(trace->seconds[at_s].kinds, STORY_RELOAD);
		const bool has_share =
			is_counted && !expect_is_refused(truth) && !truth->is_aborted;
		down_s = is_seen && truth->is_shown_down ? down_s + 1 : 0;
		expect_follow_refusal(&refusal, trace, service, at_s, is_counted);
		expect_extend(&severe, has_share && truth->least_risk >= CRITICAL_SHARE,
			      got->counted, FAILED_LEAST);
		expect_extend(&mild, has_share && truth->least_risk >= WARNING_SHARE,
			      got->counted - usual->usual_share * (got->served + got->failed),
			      FAILED_LEAST);
		if (refusal.missing_s > bounds.see_s)
			all[at_s].missing |= 1U << service;
		if (down_s > bounds.see_s ||
		    (mild.length_s > WARNING_S && mild.proven_s > bounds.see_s &&
		     expect_share(trace, service, at_s, mild.length_s) >= WARNING_SHARE))
			all[at_s].warning |= 1U << service;
		if ((down_s > bounds.see_s && usual->rate >= STEADY_RATE) ||
		    refusal.critical_s > bounds.see_s ||
		    (severe.proven_s > bounds.detect_s &&
		     expect_share(trace, service, at_s, severe.length_s) >= CRITICAL_SHARE))
			all[at_s].critical |= 1U << service;
	}
}

/* Whether this second could be taken for a recovery. With little traffic, a few successes can, and
 * with hardly any, passing health checks. */
static bool expect_looks_better(const struct truth *truth, double rate)
{
	return truth->least_risk < (truth->is_aborted ? 1 : CRITICAL_SHARE) ||
	       (rate < BUSY_RATE && truth->traffic.served > 0) ||
	       (rate < STEADY_RATE && !truth->is_shown_down);
}

static void expect_holds(const struct trace *trace, int service, struct expectation *all)
{
	const struct expect_bounds bounds = expect_bounds(trace->story);
	bool is_held = false, was_better = false;
	for (int at_s = 0, total_s = 0; at_s < trace->length_s; at_s++) {
		const struct truth *truth = trace_truth(trace, at_s, service);
		const struct trace_second *now = &trace->seconds[at_s];
		const bool is_better =
			expect_looks_better(truth, trace->story->services[service].rate);
		total_s = !is_better && truth->least_risk >= 1 ? total_s + 1 : 0;
		was_better = was_better || is_better;
		if (was_better && now->read != 0) {
			/* Successes stay in HAProxy's counters until that is read. */
			was_better = !story_has(now->read, expect_source(truth));
			is_held = false;
			total_s = 0;
		} else if (story_has(now->outage, service) && now->readable != 0 &&
			   (story_has(all[at_s].critical, service) || total_s > bounds.detect_s)) {
			is_held = true;
		}
		all[at_s].held |= (uint32_t)is_held << service;
	}
}

/* What the counters have shown of a fault, and of its end. Refusals say nothing about the servers,
 * and are left out. */
struct expect_fault {
	struct traffic whole;
	struct traffic latest; /* since its share last changed */
	struct traffic after; /* since its end */
	double risk; /* of the second before; negative after its end */
	double latest_share; /* 0: it has not had enough failures for one */
};

static void expect_add_traffic(struct traffic *sum, const struct truth *truth)
{
	sum->failed += expect_is_refused(truth) ? 0 : truth->traffic.failed;
	sum->served += truth->traffic.served;
}

static double expect_traffic_share(const struct traffic *traffic)
{
	return traffic->failed / MAX((double)traffic->failed + traffic->served, 1);
}

/* `goes_on`: the counters cannot tell this second from those of the fault. */
static void expect_follow_fault(struct expect_fault *fault, const struct truth *truth, bool goes_on)
{
	if (!goes_on) {
		fault->risk = -1;
		expect_add_traffic(&fault->after, truth);
		return;
	}
	if (fault->risk < 0 ||
	    (truth->most_risk > 0 && fabs(truth->most_risk - fault->risk) > 1e-6))
		fault->latest = (struct traffic){ 0 };
	fault->risk = truth->most_risk;
	fault->after = (struct traffic){ 0 };
	expect_add_traffic(&fault->whole, truth);
	expect_add_traffic(&fault->latest, truth);
	if (fault->latest.failed >= RISE_LEAST)
		fault->latest_share = expect_traffic_share(&fault->latest);
}

/* An earlier, higher share does not make the end of the latest one any easier to see. */
static double expect_last_share(const struct expect_fault *fault)
{
	const double whole = expect_traffic_share(&fault->whole);
	return fault->latest_share > 0 ? MIN(whole, fault->latest_share) : whole;
}

/* Whether the requests since a fault have had too few failures to be more of it. */
static bool expect_has_ended(const struct expect_fault *fault, double usual)
{
	const double share = expect_last_share(fault);
	const int failed = fault->after.failed;
	const bool is_alarm = share >= MIN(MAX(NOTICE_SHARE, 2 * usual), WARNING_SHARE);
	if (!is_alarm || (usual <= 0 && failed == 0 && share >= LOW_SHARE))
		return true;
	return share * (fault->after.served + failed) >= failed + SPARED_LEAST + 3 * sqrt(failed);
}

static void expect_recoveries(const struct trace *trace, const uint32_t *visibility, int service,
			      struct expectation *all)
{
	const int recover_s = expect_bounds(trace->story).recover_s;
	const double usual = trace->story->services[service].usual_share;
	struct expect_run served = { 0 }, healthy = { 0 };
	struct expect_fault fault = { 0 };
	bool has_failed = false;
	for (int at_s = 0, waiting_s = 0; at_s < trace->length_s; at_s++) {
		const struct truth *truth = trace_truth(trace, at_s, service);
		const bool is_faulty =
			truth->most_risk > 0 || truth->has_no_server || waiting_s > 0;
		const bool is_seen = story_has(visibility[at_s], expect_source(truth));
		const bool is_clear = !is_faulty && is_seen && trace->seconds[at_s].has_screen &&
				      (!trace->story->has_cluster ||
				       story_has(visibility[at_s], TRACE_PACEMAKER));
		waiting_s = MAX(waiting_s - 1, truth->traffic.waiting_s);
		has_failed = has_failed || is_faulty;
		if (!is_faulty && is_seen && (!has_failed || healthy.proven_s > recover_s))
			fault = (struct expect_fault){ 0 };
		expect_follow_fault(&fault, truth, is_faulty || !is_seen);
		expect_extend(&served, is_clear, truth->traffic.served,
			      has_failed ? SERVED_LEAST : 0);
		expect_extend(&healthy, is_clear, truth->traffic.served,
			      has_failed ? HEALTHY_LEAST : 0);
		if (has_failed && !expect_has_ended(&fault, usual)) {
			healthy.proven_s = 0;
			if (expect_last_share(&fault) >= WARNING_SHARE)
				served.proven_s = 0;
		}
		all[at_s].served |= (uint32_t)(served.proven_s > recover_s) << service;
		all[at_s].healthy |= (uint32_t)(healthy.proven_s > recover_s) << service;
	}
}

/* The first second in which something could be good news: a fault ends, one begins that can heal
 * by itself, or a service that has failed requests serves one. */
static int expect_find_first_hope(const struct trace *trace)
{
	int first_s = trace->length_s;
	VEC_FOREACH (const struct story_event, event, &trace->story->events) {
		if (event->kind == STORY_DEAD)
			first_s = MIN(first_s, event->until_s);
		else if (event->kind < STORY_RELOAD || event->kind > STORY_RESTART)
			first_s = MIN(first_s, event->from_s);
	}
	for (int service = 0; service < trace->story->service_count; service++) {
		bool has_failed = false;
		for (int at_s = 0; at_s < first_s; at_s++) {
			const struct traffic *got = &trace_truth(trace, at_s, service)->traffic;
			if (has_failed && got->served > 0)
				first_s = at_s;
			has_failed = has_failed || got->failed > 0;
		}
	}
	return first_s;
}

struct expectation *expect_all(const struct trace *trace)
{
	struct expectation *all = xcalloc((size_t)trace->length_s + 1, sizeof(*all));
	uint32_t *visibility = expect_find_visibility(trace);
	const int hope_s = expect_find_first_hope(trace);
	bool has_names = false;
	for (int at_s = 0; at_s < trace->length_s; at_s++) {
		const struct trace_second *now = &trace->seconds[at_s];
		has_names = has_names || (now->read & ~(1U << TRACE_PACEMAKER)) != 0;
		all[at_s].has_only_worsened = at_s < hope_s;
		all[at_s].has_names = has_names;
		has_names = has_names && !story_has(now->kinds, STORY_RESTART);
		all[at_s].is_in_sight = visibility[at_s] ==
					(trace->story->has_cluster ? (1U << TRACE_SOURCES) - 1 : 1);
	}
	for (int service = 0; service < trace->story->service_count; service++) {
		expect_alarms(trace, visibility, service, all);
		expect_holds(trace, service, all);
		expect_recoveries(trace, visibility, service, all);
	}
	free(visibility);
	return all;
}
