/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/expect.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/mem.h"

#define CRITICAL_SHARE 0.3
#define WARNING_SHARE  0.1
#define WARNING_S      60

/* So many requests are beyond chance. */
#define FAILED_LEAST  20
#define SERVED_LEAST  40
#define HEALTHY_LEAST 300

/* A low share has ended once so many failures are missing. Less than 1% is no alarm. */
#define MISSING_LEAST 11
#define NOTICE_SHARE  0.01

/* Requests per second. */
#define STEADY_RATE 1
#define BUSY_RATE   10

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
	int requests;
	int proven_s; /* for how long it has had enough of them */
};

static void expect_extend(struct expect_run *run, bool holds, int requests, int enough)
{
	if (!holds) {
		*run = (struct expect_run){ 0 };
		return;
	}
	run->length_s++;
	run->requests = MIN(run->requests + requests, enough);
	run->proven_s += run->requests == enough;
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

/* A frontend refuses a robot any number of times, so the proof is in the successes that should have
 * come, and in more failed handshakes than chance gives the port checks. */
static bool expect_is_no_robot(const struct story_service *service, const struct truth *truth,
			       int length_s)
{
	const double knocks = truth->fails_tls ? service->knocks : 0;
	return length_s > 0 &&
	       service->rate * length_s >= FAILED_LEAST + 2 * sqrt(knocks * length_s);
}

static void expect_alarms(const struct trace *trace, const uint32_t *visibility, int service,
			  struct expectation *all)
{
	const struct expect_bounds bounds = expect_bounds(trace->story);
	const double rate = trace->story->services[service].rate;
	struct expect_run severe = { 0 }, mild = { 0 };
	const double usual = trace->story->services[service].usual_share;
	const int mild_least = (int)(FAILED_LEAST * (1 + usual / WARNING_SHARE));
	bool has_hung = false;
	int uncounted = 0, earlier = 0, waiting_s = 0; /* requests that have yet to time out */
	for (int at_s = 0, down_s = 0, refusing_s = 0; at_s < trace->length_s; at_s++) {
		const struct truth *truth = trace_truth(trace, at_s, service);
		const bool is_seen = story_has(visibility[at_s], expect_source(truth));
		/* A reload discards the failures since the last poll, and those still to come. */
		const bool is_counted = is_seen && truth->entry >= 0 &&
					!story_has(trace->seconds[at_s].kinds, STORY_RELOAD);
		/* With little traffic, a lower share needs its own proof. Timeouts of earlier requests
		 * are none. */
		if (rate < BUSY_RATE && at_s > 0 &&
		    truth->least_risk < trace_truth(trace, at_s - 1, service)->least_risk) {
			severe = mild = (struct expect_run){ 0 };
			earlier = uncounted;
		}
		const int counted = MAX(truth->traffic.counted - earlier, 0);
		earlier = MAX(earlier - truth->traffic.counted, 0);
		uncounted = MAX(uncounted + truth->traffic.failed - truth->traffic.counted, 0);
		if (truth->traffic.waiting_s > 0)
			waiting_s = truth->traffic.waiting_s;
		if (waiting_s-- <= 0 || story_has(trace->seconds[at_s].kinds, STORY_RELOAD))
			earlier = uncounted = 0;
		/* A hang shows in no counter, so earlier errors that were too brief give no head start. */
		const bool hangs = truth->traffic.waiting_s == BALANCER_TIMEOUT_S;
		if (hangs && !has_hung && severe.length_s <= bounds.detect_s)
			severe.length_s = 0;
		has_hung = hangs || (has_hung && severe.length_s > 0);
		down_s = is_seen && truth->is_shown_down ? down_s + 1 : 0;
		expect_extend(&severe, is_counted && truth->least_risk >= CRITICAL_SHARE, counted,
			      FAILED_LEAST);
		expect_extend(&mild, is_counted && truth->least_risk >= WARNING_SHARE, counted,
			      mild_least);
		/* The failures of an earlier fault prove nothing about refusals, unless they were an
		 * outage already. A denial needs less proof, so it gets no extra time to be seen. */
		refusing_s = expect_is_refused(truth) ? MIN(refusing_s + 1, severe.length_s) : 0;
		if (at_s > 0 && story_has(all[at_s - 1].critical, service))
			refusing_s = severe.length_s;
		const int refused_s = refusing_s - (truth->fails_tls ? bounds.see_s : 0);
		if (expect_is_refused(truth) && down_s <= bounds.see_s &&
		    !expect_is_no_robot(&trace->story->services[service], truth, refused_s))
			continue;
		if (down_s > bounds.see_s ||
		    (mild.length_s > WARNING_S && mild.proven_s > bounds.see_s))
			all[at_s].warning |= 1U << service;
		if ((down_s > bounds.see_s && rate >= STEADY_RATE) ||
		    (severe.length_s > bounds.detect_s && severe.proven_s > bounds.see_s &&
		     expect_share(trace, service, at_s, severe.length_s) >= CRITICAL_SHARE))
			all[at_s].critical |= 1U << service;
	}
}

/* Whether this second could be taken for a recovery. With little traffic, a few successes can, and
 * with hardly any, passing health checks. */
static bool expect_looks_better(const struct truth *truth, double rate)
{
	return truth->least_risk < CRITICAL_SHARE ||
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

/* The requests that tell the usual share from a higher one. */
static int expect_count_telling(double usual, double share)
{
	if (usual <= 0)
		return (int)(MISSING_LEAST / share);
	const double evidence =
		usual * log(usual / share) + (1 - usual) * log((1 - usual) / (1 - share));
	return (int)(MISSING_LEAST / evidence);
}

/* The successes that prove the end of this share of failures. Less than twice the usual share is no
 * alarm, or a critical one. */
static int expect_count_proof(double usual, double share)
{
	if (share < MAX(NOTICE_SHARE, 2 * usual) || share >= 1)
		return HEALTHY_LEAST;
	return MAX(HEALTHY_LEAST, expect_count_telling(usual, share));
}

/* The successes that tell a usual share from the least one that is critical beside it. */
static int expect_count_served(double usual)
{
	if (usual <= 0)
		return SERVED_LEAST;
	const double limit = MAX(WARNING_SHARE, usual + MIN(usual, WARNING_SHARE));
	return limit >= 1 ? SERVED_LEAST : expect_count_telling(usual, limit);
}

/* What the counters have shown of a fault, and of its end. */
struct expect_fault {
	/* Without refusals, which say nothing about the servers: in all, and since its last pause. */
	struct traffic whole, latest;
	bool is_paused;
	double evidence; /* the log-likelihood ratio that the share has been the usual one since */
};

/* An earlier, higher share does not make the end of the latest one any easier to see. */
static double expect_fault_share(const struct expect_fault *fault)
{
	const struct traffic *whole = &fault->whole, *latest = &fault->latest;
	const double share = whole->failed / MAX((double)whole->failed + whole->served, 1);
	return latest->failed < FAILED_LEAST / 2
		       ? share
		       : MIN(share, latest->failed / ((double)latest->failed + latest->served));
}

/* `goes_on`: the counters cannot tell this second from those of the fault. */
static void expect_follow_fault(struct expect_fault *fault, const struct truth *truth, double usual,
				bool goes_on)
{
	const struct traffic *got = &truth->traffic;
	const double share = expect_fault_share(fault);
	if (goes_on && fault->is_paused && !expect_is_refused(truth))
		fault->latest = (struct traffic){ 0 };
	fault->is_paused = !goes_on;
	if (goes_on) {
		const int failed = expect_is_refused(truth) ? 0 : got->failed;
		fault->whole.failed += failed;
		fault->whole.served += got->served;
		fault->latest.failed += failed;
		fault->latest.served += got->served;
		fault->evidence = 0;
	} else if (share < MAX(NOTICE_SHARE, 2 * usual) || share >= 1) {
		fault->evidence = MISSING_LEAST;
	} else if (fault->evidence < MISSING_LEAST) {
		const double more = got->served * log((1 - usual) / (1 - share)) +
				    got->failed * log(MAX(usual, 1e-9) / share);
		fault->evidence = MAX(fault->evidence + more, 0);
	}
}

static void expect_recoveries(const struct trace *trace, const uint32_t *visibility, int service,
			      struct expectation *all)
{
	const int recover_s = expect_bounds(trace->story).recover_s;
	const double usual = trace->story->services[service].usual_share;
	const int served_least = expect_count_served(usual);
	struct expect_run served = { 0 }, healthy = { 0 };
	bool has_failed = false, fails_tls = false;
	struct expect_fault fault = { 0 };
	int proof = 0;
	for (int at_s = 0, waiting_s = 0; at_s < trace->length_s; at_s++) {
		const struct truth *truth = trace_truth(trace, at_s, service);
		const bool is_faulty =
			truth->most_risk > 0 || truth->has_no_server || waiting_s > 0;
		const bool is_clear = !is_faulty && trace->seconds[at_s].has_screen &&
				      story_has(visibility[at_s], expect_source(truth)) &&
				      (!trace->story->has_cluster ||
				       story_has(visibility[at_s], TRACE_PACEMAKER));
		waiting_s = MAX(waiting_s - 1, truth->traffic.waiting_s);
		has_failed = has_failed || is_faulty;
		const bool is_seen = story_has(visibility[at_s], expect_source(truth));
		if (!is_faulty && is_seen && (!has_failed || healthy.proven_s > recover_s))
			fault = (struct expect_fault){ 0 };
		expect_follow_fault(&fault, truth, usual, is_faulty || !is_seen);
		if (is_faulty || !is_seen)
			proof = expect_count_proof(usual, expect_fault_share(&fault));
		expect_extend(&served, is_clear, truth->traffic.served,
			      has_failed ? served_least : 0);
		/* A scan that follows failed handshakes looks like their rest. */
		fails_tls = truth->fails_tls || (fails_tls && healthy.proven_s <= recover_s);
		expect_extend(&healthy, is_clear && !(fails_tls && truth->is_scanned),
			      truth->traffic.served, has_failed ? MAX(proof, served_least) : 0);
		if (has_failed && fault.evidence < MISSING_LEAST)
			healthy.proven_s = 0;
		all[at_s].served |= (uint32_t)(served.proven_s > recover_s) << service;
		all[at_s].healthy |= (uint32_t)(healthy.proven_s > recover_s) << service;
	}
}

struct expectation *expect_all(const struct trace *trace)
{
	struct expectation *all = xcalloc((size_t)trace->length_s + 1, sizeof(*all));
	uint32_t *visibility = expect_find_visibility(trace);
	bool has_names = false;
	for (int at_s = 0; at_s < trace->length_s; at_s++) {
		const struct trace_second *now = &trace->seconds[at_s];
		has_names = has_names || (now->read & ~(1U << TRACE_PACEMAKER)) != 0;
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
