/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Both sides of the judge on seeded random traffic: healthy backends stay calm, and faults are found
 * in time. JUDGE_SEED selects other traffic. */

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/attr.h"
#include "diagnosis/requests/judge.h"
#include "diagnosis/requests/lost_requests.h"
#include "support/test.h"

#define POLL_S 2
#define TRIALS 300

struct backend {
	struct judge judge;
	struct judge_policy policy;
	double rate; /* requests a second */
};

static int64_t draw_poisson(double mean)
{
	if (mean > 50)
		return llround(mean +
			       sqrt(-2 * mean * log(1 - drand48())) * cos(2 * M_PI * drand48()));
	int64_t count = 0;
	double product = drand48() * exp(mean);
	for (; product > 1; count++)
		product *= drand48();
	return count;
}

static struct judge_sum draw(const struct backend *b, double share, int64_t seconds)
{
	const double mean = b->rate * (double)seconds;
	const int64_t failed = draw_poisson(mean * share);
	return (struct judge_sum){ failed, failed + draw_poisson(mean * (1 - share)),
				   seconds * 1000 };
}

static enum severity play(struct backend *b, double share, int seconds)
{
	for (; seconds > 0; seconds -= POLL_S)
		judge_add(&b->judge, draw(b, share, POLL_S), &b->policy);
	return b->judge.level;
}

/* HAProxy has run for a day, and holter for up to five minutes. */
static struct backend begin(double rate, double share)
{
	struct backend b = { .rate = rate };
	judge_seed(&b.judge, draw(&b, share, 86400), &b.policy);
	play(&b, share, (int)(lrand48() % 300));
	return b;
}

/* Bursts of up to 20s come every ten minutes, on average. */
static void a_day_of_bursty_errors_is_calm(void **state)
{
	static const double shares[] = { 0, 0.001, 0.005, 0.02, 0.04, 0.07 };
	int warnings = 0;
	int critical = 0;
	for (int i = 0; i < 30; i++) {
		struct backend b = begin(pow(10, i % 5 - 1), shares[i / 5]);
		double burst = 0;
		for (int now = 0, until = 0; now < 86400; now += POLL_S) {
			if (now > until + 60 && lrand48() % (540 / POLL_S) == 0) {
				until = now + (int)(lrand48() % 20);
				burst = MAX(0.09 * drand48(), shares[i / 5]);
			}
			const bool was_alarmed = judge_is_alarmed(&b.judge);
			critical += play(&b, now < until ? burst : shares[i / 5], POLL_S) ==
				    SEVERITY_CRITICAL;
			if (was_alarmed || !judge_is_alarmed(&b.judge))
				continue;
			const struct judge_sum sum = judge_segment(&b.judge);
			print_message("%d of %d failed in %ds, usually %g\n", (int)sum.failed,
				      (int)sum.all, (int)(sum.ms / 1000), shares[i / 5]);
			warnings++;
		}
	}
	print_message("%d warnings, %d critical polls\n", warnings, critical);
	assert_int_equal(critical, 0);
	assert_in_range(warnings, 0, 1);
}

/* Chance decides how many requests fail in the first seconds, so a few trials take longer. */
static void check_fault(double usual, double share, enum severity level, int within_s,
			int recovery_s)
{
	int late = 0;
	int falls = 0;
	int lingering = 0;
	for (int trial = 0; trial < TRIALS; trial++) {
		struct backend b = begin(10, usual);
		late += play(&b, share, within_s) != level;
		assert_int_equal(play(&b, share, 2 * within_s), level);
		bool has_fallen = false;
		for (int s = 0; s < 300; s += POLL_S)
			has_fallen |= play(&b, share, POLL_S) < level;
		falls += has_fallen;
		lingering += play(&b, usual, recovery_s) >= SEVERITY_WARNING;
	}
	print_message("%g%% to %g%%: %d late, %d fell, %d lingered\n", usual * 100, share * 100,
		      late, falls, lingering);
	assert_in_range(late, 0, TRIALS / 20);
	assert_in_range(falls, 0, TRIALS / 100);
	assert_in_range(lingering, 0, TRIALS / 20);
}

static void faults_are_found_in_time_and_stay(void **state)
{
	check_fault(0.005, 1, SEVERITY_CRITICAL, 2, 2);
	check_fault(0.005, 0.3, SEVERITY_CRITICAL, 10, 8);
	check_fault(0.02, 0.3, SEVERITY_CRITICAL, 10, 10);
	check_fault(0.005, 0.05, SEVERITY_WARNING, 60, 70);
}

static void a_steady_share_has_its_level(void **state)
{
	static const struct {
		double share, tolerated;
		bool is_unrouted;
		enum severity level;
	} rows[] = {
		{ 0.002, 0, false, SEVERITY_OK },        { 0.06, 0, false, SEVERITY_INFO },
		{ 0.14, 0, false, SEVERITY_WARNING },    { 0.6, 0, false, SEVERITY_CRITICAL },
		{ 0.14, 0.2, false, SEVERITY_OK },       { 0.004, 0.001, false, SEVERITY_WARNING },
		{ 0.6, 0.49, false, SEVERITY_CRITICAL }, { 0.3, 0, true, SEVERITY_OK },
		{ 0.7, 0, true, SEVERITY_CRITICAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b = { .rate = 100,
				     .policy = { .tolerated = rows[i].tolerated,
						 .is_unrouted = rows[i].is_unrouted } };
		judge_seed(&b.judge, draw(&b, rows[i].share, 3600), &b.policy);
		assert_int_equal(play(&b, rows[i].share, 300), rows[i].level);
	}
}

/* A check polls for up to seven seconds. */
static enum severity check_once(double usual, double share)
{
	struct backend b = { .rate = 40, .policy.pace = JUDGE_ONCE };
	judge_seed(&b.judge, draw(&b, usual, 3600), &b.policy);
	for (int poll = 0; poll < 7 && (poll == 0 || judge_is_undecided(&b.judge)); poll++)
		judge_add(&b.judge, draw(&b, share, 1), &b.policy);
	return b.judge.level;
}

static void a_single_check_tells_a_steady_share_from_a_rise(void **state)
{
	int alarms = 0;
	int misses = 0;
	for (int trial = 0; trial < TRIALS; trial++) {
		alarms += check_once(0.06, 0.06) >= SEVERITY_WARNING;
		misses += check_once(0.06, 0.3) != SEVERITY_CRITICAL;
	}
	assert_in_range(alarms, 0, TRIALS / 100);
	assert_in_range(misses, 0, TRIALS / 100);
}

static void a_bad_release_never_becomes_usual(void **state)
{
	struct backend b = begin(10, 0.005);
	assert_int_equal(play(&b, 0.05, 86400), SEVERITY_WARNING);
	assert_true(judge_usual(&b.judge) < 0.006);
}

static void a_burst_expires_only_without_requests(void **state)
{
	struct backend b = begin(10, 0);
	play(&b, 1, 10);
	b.rate = 0;
	b.policy.is_hanging = true;
	assert_int_equal(play(&b, 0, 300), SEVERITY_CRITICAL);
	b.policy.is_hanging = false;
	assert_int_equal(play(&b, 0, 50), SEVERITY_CRITICAL);
	assert_int_equal(play(&b, 0, 20), SEVERITY_OK);
}

static void a_periodic_check_waits_out_a_scan_but_not_a_lost_route(void **state)
{
	static const struct judge_policy policy = { .pace = JUDGE_PERIODIC, .is_unrouted = true };
	static const struct {
		int64_t failed[2]; /* of 5000 in each run */
		enum severity level[2];
	} rows[] = {
		{ { 140, 15 }, { SEVERITY_OK, SEVERITY_OK } },
		{ { 140, 130 }, { SEVERITY_OK, SEVERITY_WARNING } },
		{ { 1500, 1500 }, { SEVERITY_CRITICAL, SEVERITY_CRITICAL } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judge judge = { 0 };
		judge_add(&judge, (struct judge_sum){ 15, 5000, 60000 }, &policy);
		for (size_t run = 0; run < 2; run++) {
			judge_add(&judge, (struct judge_sum){ rows[i].failed[run], 5000, 60000 },
				  &policy);
			assert_int_equal(judge.level, rows[i].level[run]);
		}
	}
}

/* Twelve errors in 12s, every five minutes, beside a request a second. */
static int count_crawler_alarms(enum judge_pace pace, int poll_s)
{
	struct backend b = { .rate = 1, .policy = { .pace = pace, .are_responses = true } };
	const int start = 60 + (int)(lrand48() % 220);
	int alarms = 0;
	for (int now = 0; now < 1500; now += poll_s) {
		struct judge_sum more = draw(&b, 0, poll_s);
		for (int s = now % 300; s < now % 300 + poll_s; s++)
			more.failed += s >= start && s < start + 12;
		more.all += more.failed;
		const bool was_alarmed = judge_is_alarmed(&b.judge);
		judge_add(&b.judge, more, &b.policy);
		/* By chance, no other client may come for some seconds. That is a total loss. */
		alarms += !was_alarmed && judge_is_alarmed(&b.judge) && !b.judge.is_total;
	}
	return alarms;
}

/* Each trial has five visits. One that spans two periodic checks can be a warning. */
static void a_crawler_is_no_fault_but_errors_that_go_on_are(void **state)
{
	int continuous = 0;
	int periodic = 0;
	for (int trial = 0; trial < TRIALS; trial++) {
		continuous += count_crawler_alarms(JUDGE_CONTINUOUS, POLL_S);
		periodic += count_crawler_alarms(JUDGE_PERIODIC, 60);
	}
	assert_in_range(continuous, 0, 5 * TRIALS / 100);
	assert_in_range(periodic, 0, 5 * TRIALS / 10);

	struct backend b = begin(1, 0);
	b.policy.are_responses = true;
	for (int poll = 0; poll < 8; poll++)
		judge_add(&b.judge, (struct judge_sum){ 2, 4, 2000 }, &b.policy);
	assert_int_equal(b.judge.level, SEVERITY_CRITICAL);
}

static void a_periodic_check_does_not_wait_if_most_requests_fail(void **state)
{
	static const struct judge_policy policy = { .pace = JUDGE_PERIODIC, .are_responses = true };
	for (int all = 14; all <= 28; all++) {
		struct judge judge = { 0 };
		judge_seed(&judge, (struct judge_sum){ 0, 20000, 86400000 }, &policy);
		judge_add(&judge, (struct judge_sum){ 0, all, 60000 }, &policy);
		judge_add(&judge, (struct judge_sum){ 14, all, 60000 }, &policy);
		assert_int_equal(judge.level, SEVERITY_CRITICAL);
	}
}

/* Polls of 20 requests, of which first one in 200 fails, and then one in 30. */
static void the_time_to_a_warning_does_not_depend_on_the_uptime(void **state)
{
	static const struct judge_policy policy = { 0 };
	for (int uptime = 0; uptime <= 300; uptime += 10) {
		struct judge judge = { 0 };
		judge_seed(&judge, (struct judge_sum){ 4320, 864000, 86400000 }, &policy);
		for (int poll = 0; poll < uptime; poll++)
			judge_add(&judge, (struct judge_sum){ poll % 10 == 0, 20, 2000 }, &policy);
		int polls = 0;
		for (; polls < 100 && !judge_is_alarmed(&judge); polls++)
			judge_add(&judge, (struct judge_sum){ polls % 3 < 2, 20, 2000 }, &policy);
		assert_in_range(polls, 20, 23);
	}
}

/* Among many backends, chance can triple a usual 1% for two minutes. */
static void a_small_rise_must_be_clearly_above_its_limit(void **state)
{
	struct backend b = { 0 };
	judge_seed(&b.judge, (struct judge_sum){ 8640, 864000, 86400000 }, &b.policy);
	for (int poll = 1; poll <= 150; poll++) {
		judge_add(&b.judge, (struct judge_sum){ poll % 5 < 3, 20, 2000 }, &b.policy);
		assert_true(poll > 75 || !judge_is_alarmed(&b.judge));
	}
	assert_int_equal(b.judge.level, SEVERITY_WARNING);
}

/* Scans of up to 30s come every ten minutes, on average. */
static void a_day_of_knocks_and_scans_is_calm(void **state)
{
	static const double knocks[] = { 0, 0.1, 0.5, 1.5 };
	for (int i = 0; i < 20; i++) {
		struct judge_policy policy = {
			.has_knocks = true, .surge = requests_mode_find(PROBLEM_TLS_REFUSED)->surge
		};
		const struct backend clients = { .rate = pow(10, i % 5 - 2) };
		struct judge judge = { 0 };
		double scan = 0;
		for (int now = 0, until = 0; now < 86400; now += POLL_S) {
			if (now > until + 60 && lrand48() % (540 / POLL_S) == 0) {
				until = now + (int)(lrand48() % 30);
				scan = pow(50, drand48());
			}
			const int seconds = now == 0 ? 86400 : POLL_S;
			struct judge_sum more = draw(&clients, 0, seconds);
			policy.is_barren = more.all == 0;
			more.failed =
				draw_poisson((knocks[i / 5] + (now < until ? scan : 0)) * seconds);
			more.all += more.failed;
			(now == 0 ? judge_seed : judge_add)(&judge, more, &policy);
			if (judge_is_alarmed(&judge))
				fail_msg("site %d has an alarm after %ds", i, now);
		}
	}
}

/* Evenly spaced handshakes, by their number a minute. */
static void shake(struct judge *judge, const struct judge_policy *policy, int64_t good,
		  int64_t failed, int64_t seconds)
{
	const int64_t step = policy->pace == JUDGE_CONTINUOUS ? POLL_S : 60;
	for (int64_t now = 0; now < seconds; now += step) {
		const int64_t bad = failed * (now + step) / 60 - failed * now / 60;
		const int64_t fine = good * (now + step) / 60 - good * now / 60;
		judge_add(judge, (struct judge_sum){ bad, bad + fine, step * 1000 }, policy);
	}
}

static void failed_handshakes_count_if_they_last(void **state)
{
	static const struct {
		enum judge_pace pace;
		int64_t usual, knocks, good, failed, seconds, calm_s;
		enum severity level;
	} rows[] = {
		{ JUDGE_CONTINUOUS, 1, 0, 0, 6, 240, 0, SEVERITY_CRITICAL },
		{ JUDGE_CONTINUOUS, 1, 0, 0, 6, 3600, 0, SEVERITY_CRITICAL },
		{ JUDGE_CONTINUOUS, 1, 0, 0, 600, 30, 0, SEVERITY_OK }, /* a scan */
		{ JUDGE_CONTINUOUS, 1, 6, 0, 6, 600, 0, SEVERITY_OK },
		{ JUDGE_CONTINUOUS, 0, 0, 0, 6, 600, 0, SEVERITY_WARNING }, /* no client is known */
		{ JUDGE_PERIODIC, 1, 0, 0, 30, 60, 0, SEVERITY_CRITICAL },
		{ JUDGE_PERIODIC, 1, 30, 0, 30, 60, 0, SEVERITY_OK },
		/* Only the port checks remain, or the fault does. */
		{ JUDGE_CONTINUOUS, 1, 2, 0, 600, 180, 180, SEVERITY_OK },
		{ JUDGE_CONTINUOUS, 1, 30, 0, 600, 180, 180, SEVERITY_OK },
		{ JUDGE_CONTINUOUS, 1, 30, 0, 600, 360, 0, SEVERITY_CRITICAL },
		/* As many succeed as ever. */
		{ JUDGE_CONTINUOUS, 120, 0, 120, 60, 240, 0, SEVERITY_WARNING },
		{ JUDGE_CONTINUOUS, 120, 0, 120, 60, 7200, 0, SEVERITY_WARNING },
		{ JUDGE_CONTINUOUS, 120, 0, 120, 60, 90, 0, SEVERITY_OK },
		{ JUDGE_CONTINUOUS, 120, 0, 120, 20, 600, 0, SEVERITY_OK },
		{ JUDGE_CONTINUOUS, 120, 60, 120, 60, 600, 0, SEVERITY_OK },
		{ JUDGE_PERIODIC, 120, 0, 120, 60, 300, 0, SEVERITY_WARNING },
		{ JUDGE_PERIODIC, 120, 0, 120, 60, 60, 0, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct judge_policy policy = {
			.pace = rows[i].pace,
			.has_knocks = true,
			.surge = requests_mode_find(PROBLEM_TLS_REFUSED)->surge,
		};
		const int64_t knocks = 1440 * rows[i].knocks;
		struct judge judge = { 0 };
		judge_seed(&judge,
			   (struct judge_sum){ knocks, knocks + 1440 * rows[i].usual, 86400000 },
			   &policy);
		shake(&judge, &policy, rows[i].usual, rows[i].knocks, 600);
		shake(&judge, &policy, rows[i].good, rows[i].failed, rows[i].seconds);
		shake(&judge, &policy, 0, rows[i].knocks, rows[i].calm_s);
		if (judge.level != rows[i].level)
			fail_msg("row %zu has level %d", i, judge.level);
	}
}

static void a_single_check_needs_missing_successes_only_for_what_scans_cause(void **state)
{
	for (int is_common = 0; is_common <= 1; is_common++) {
		const struct judge_policy policy = {
			.pace = JUDGE_ONCE,
			.has_knocks = true,
			.surge = { .least = 20,
				   .percent = 20,
				   .times = 10,
				   .is_common = is_common },
		};
		struct judge judge = { 0 };
		judge_seed(&judge, (struct judge_sum){ 0, 36000, 3600000 }, &policy);
		judge_add(&judge, (struct judge_sum){ 40, 60, 2000 }, &policy);
		assert_int_equal(judge.level, is_common ? SEVERITY_OK : SEVERITY_WARNING);
	}
}

static void a_long_poll_warns_only_if_its_failures_go_on(void **state)
{
	for (int goes_on = 0; goes_on <= 1; goes_on++) {
		const struct judge_policy policy = { 0 };
		struct judge judge = { 0 };
		judge_seed(&judge, (struct judge_sum){ 5000, 1000000, 86400000 }, &policy);
		judge_add(&judge, (struct judge_sum){ 300, 6000, 60000 }, &policy);
		assert_false(judge_is_alarmed(&judge));
		judge_add(&judge, (struct judge_sum){ goes_on ? 10 : 1, 200, 2000 }, &policy);
		assert_int_equal(judge_is_alarmed(&judge), goes_on);
	}
}

static void a_heavy_scan_hides_no_outage(void **state)
{
	for (int64_t good = 0; good <= 60; good += 60) {
		const struct judge_policy policy = {
			.has_knocks = true,
			.surge = requests_mode_find(PROBLEM_TLS_REFUSED)->surge,
		};
		struct judge judge = { 0 };
		judge_seed(&judge, (struct judge_sum){ 0, 86400, 86400000 }, &policy);
		shake(&judge, &policy, 60, 3000, 12);
		shake(&judge, &policy, good, 3000, 18);
		assert_int_equal(judge.level, good == 0 ? SEVERITY_CRITICAL : SEVERITY_OK);
	}
}

int main(void)
{
	const char *seed = getenv("JUDGE_SEED");
	srand48(seed == NULL ? 1 : strtol(seed, NULL, 10));
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_day_of_bursty_errors_is_calm),
		cmocka_unit_test(a_day_of_knocks_and_scans_is_calm),
		cmocka_unit_test(failed_handshakes_count_if_they_last),
		cmocka_unit_test(a_single_check_needs_missing_successes_only_for_what_scans_cause),
		cmocka_unit_test(a_long_poll_warns_only_if_its_failures_go_on),
		cmocka_unit_test(a_heavy_scan_hides_no_outage),
		cmocka_unit_test(faults_are_found_in_time_and_stay),
		cmocka_unit_test(a_steady_share_has_its_level),
		cmocka_unit_test(a_bad_release_never_becomes_usual),
		cmocka_unit_test(a_burst_expires_only_without_requests),
		cmocka_unit_test(a_periodic_check_waits_out_a_scan_but_not_a_lost_route),
		cmocka_unit_test(a_single_check_tells_a_steady_share_from_a_rise),
		cmocka_unit_test(a_crawler_is_no_fault_but_errors_that_go_on_are),
		cmocka_unit_test(a_periodic_check_does_not_wait_if_most_requests_fail),
		cmocka_unit_test(the_time_to_a_warning_does_not_depend_on_the_uptime),
		cmocka_unit_test(a_small_rise_must_be_clearly_above_its_limit),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
