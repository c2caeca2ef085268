/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Both sides of the detectors on seeded random traffic: healthy backends stay calm, and faults are found
 * in time. DETECTOR_SEED selects other traffic. */

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/attr.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/requests/share_detector.h"
#include "support/test.h"

#define POLL_S 2
#define TRIALS 300

struct backend {
	struct share_detector detector;
	struct share_rules rules;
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

static struct request_sum draw(const struct backend *b, double share, int64_t seconds)
{
	const double mean = b->rate * (double)seconds;
	const int64_t failed = draw_poisson(mean * share);
	return (struct request_sum){ failed, failed + draw_poisson(mean * (1 - share)),
				     seconds * 1000 };
}

static enum severity play(struct backend *b, double share, int seconds)
{
	for (; seconds > 0; seconds -= POLL_S)
		share_detector_add(&b->detector, draw(b, share, POLL_S), &b->rules);
	return b->detector.verdict.level;
}

/* HAProxy has run for a day, and holter for up to five minutes. */
static struct backend begin(double rate, double share)
{
	struct backend b = { .rate = rate };
	share_detector_seed(&b.detector, draw(&b, share, 86400));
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
			const bool was_alarmed = request_verdict_is_alarm(&b.detector.verdict);
			critical += play(&b, now < until ? burst : shares[i / 5], POLL_S) ==
				    SEVERITY_CRITICAL;
			if (was_alarmed || !request_verdict_is_alarm(&b.detector.verdict))
				continue;
			const struct request_sum sum = b.detector.verdict.current;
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
				     .rules = { .tolerated = rows[i].tolerated,
						.suspect = rows[i].is_unrouted ? SHARE_SCAN
									       : SHARE_CHANCE } };
		share_detector_seed(&b.detector, draw(&b, rows[i].share, 3600));
		assert_int_equal(play(&b, rows[i].share, 300), rows[i].level);
	}
}

/* A check polls for up to seven seconds. */
static enum severity check_once(double usual, double share)
{
	struct backend b = { .rate = 40, .rules.pace = DETECTOR_ONCE };
	share_detector_seed(&b.detector, draw(&b, usual, 3600));
	for (int poll = 0; poll < 7 && (poll == 0 || b.detector.verdict.is_undecided); poll++)
		share_detector_add(&b.detector, draw(&b, share, 1), &b.rules);
	return b.detector.verdict.level;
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
	assert_true(b.detector.verdict.usual_share < 0.006);
}

static void a_burst_expires_only_without_requests(void **state)
{
	struct backend b = begin(10, 0);
	play(&b, 1, 10);
	b.rate = 0;
	b.rules.is_hanging = true;
	assert_int_equal(play(&b, 0, 300), SEVERITY_CRITICAL);
	b.rules.is_hanging = false;
	assert_int_equal(play(&b, 0, 50), SEVERITY_CRITICAL);
	assert_int_equal(play(&b, 0, 20), SEVERITY_OK);
}

static void a_periodic_check_waits_out_a_scan_but_not_a_lost_route(void **state)
{
	static const struct share_rules rules = { .pace = DETECTOR_PERIODIC,
						  .suspect = SHARE_SCAN };
	static const struct {
		int64_t failed[2]; /* of 5000 in each run */
		enum severity level[2];
	} rows[] = {
		{ { 140, 15 }, { SEVERITY_OK, SEVERITY_OK } },
		{ { 140, 130 }, { SEVERITY_OK, SEVERITY_WARNING } },
		{ { 1500, 1500 }, { SEVERITY_CRITICAL, SEVERITY_CRITICAL } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct share_detector detector = { 0 };
		share_detector_add(&detector, (struct request_sum){ 15, 5000, 60000 }, &rules);
		for (size_t run = 0; run < 2; run++) {
			share_detector_add(&detector,
					   (struct request_sum){ rows[i].failed[run], 5000, 60000 },
					   &rules);
			assert_int_equal(detector.verdict.level, rows[i].level[run]);
		}
	}
}

/* Twelve errors in 12s, every five minutes, beside a request a second. */
static int count_crawler_alarms(enum detector_pace pace, int poll_s)
{
	struct backend b = { .rate = 1, .rules = { .pace = pace, .suspect = SHARE_CRAWLER } };
	const int start = 60 + (int)(lrand48() % 220);
	int alarms = 0;
	for (int now = 0; now < 1500; now += poll_s) {
		struct request_sum more = draw(&b, 0, poll_s);
		for (int s = now % 300; s < now % 300 + poll_s; s++)
			more.failed += s >= start && s < start + 12;
		more.all += more.failed;
		const bool was_alarmed = request_verdict_is_alarm(&b.detector.verdict);
		share_detector_add(&b.detector, more, &b.rules);
		/* By chance, no other client may come for some seconds. That is a total loss. */
		alarms += !was_alarmed && request_verdict_is_alarm(&b.detector.verdict) &&
			  !b.detector.verdict.is_total;
	}
	return alarms;
}

/* Each trial has five visits. One that spans two periodic checks can be a warning. */
static void a_crawler_is_no_fault_but_errors_that_go_on_are(void **state)
{
	int continuous = 0;
	int periodic = 0;
	for (int trial = 0; trial < TRIALS; trial++) {
		continuous += count_crawler_alarms(DETECTOR_CONTINUOUS, POLL_S);
		periodic += count_crawler_alarms(DETECTOR_PERIODIC, 60);
	}
	assert_in_range(continuous, 0, 5 * TRIALS / 100);
	assert_in_range(periodic, 0, 5 * TRIALS / 10);

	struct backend b = begin(1, 0);
	b.rules.suspect = SHARE_CRAWLER;
	for (int poll = 0; poll < 8; poll++)
		share_detector_add(&b.detector, (struct request_sum){ 2, 4, 2000 }, &b.rules);
	assert_int_equal(b.detector.verdict.level, SEVERITY_CRITICAL);
}

static void a_periodic_check_does_not_wait_if_most_requests_fail(void **state)
{
	static const struct share_rules rules = { .pace = DETECTOR_PERIODIC,
						  .suspect = SHARE_CRAWLER };
	for (int all = 14; all <= 28; all++) {
		struct share_detector detector = { 0 };
		share_detector_seed(&detector, (struct request_sum){ 0, 20000, 86400000 });
		share_detector_add(&detector, (struct request_sum){ 0, all, 60000 }, &rules);
		share_detector_add(&detector, (struct request_sum){ 14, all, 60000 }, &rules);
		assert_int_equal(detector.verdict.level, SEVERITY_CRITICAL);
	}
}

/* Polls of 20 requests, of which first one in 200 fails, and then one in 30. */
static void the_time_to_a_warning_does_not_depend_on_the_uptime(void **state)
{
	static const struct share_rules rules = { 0 };
	for (int uptime = 0; uptime <= 300; uptime += 10) {
		struct share_detector detector = { 0 };
		share_detector_seed(&detector, (struct request_sum){ 4320, 864000, 86400000 });
		for (int poll = 0; poll < uptime; poll++)
			share_detector_add(&detector,
					   (struct request_sum){ poll % 10 == 0, 20, 2000 },
					   &rules);
		int polls = 0;
		for (; polls < 100 && !request_verdict_is_alarm(&detector.verdict); polls++)
			share_detector_add(&detector,
					   (struct request_sum){ polls % 3 < 2, 20, 2000 }, &rules);
		assert_in_range(polls, 20, 23);
	}
}

/* Among many backends, chance can triple a usual 1% for two minutes. */
static void a_small_rise_must_be_clearly_above_its_limit(void **state)
{
	struct backend b = { 0 };
	share_detector_seed(&b.detector, (struct request_sum){ 8640, 864000, 86400000 });
	for (int poll = 1; poll <= 150; poll++) {
		share_detector_add(&b.detector, (struct request_sum){ poll % 5 < 3, 20, 2000 },
				   &b.rules);
		assert_true(poll > 75 || !request_verdict_is_alarm(&b.detector.verdict));
	}
	assert_int_equal(b.detector.verdict.level, SEVERITY_WARNING);
}

/* Scans of up to 30s come every ten minutes, on average. */
static void a_day_of_knocks_and_scans_is_calm(void **state)
{
	static const double knocks[] = { 0, 0.1, 0.5, 1.5 };
	for (int i = 0; i < 20; i++) {
		struct shortfall_rules rules = {
			.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
		};
		const struct backend clients = { .rate = pow(10, i % 5 - 2) };
		struct shortfall_detector detector = { 0 };
		double scan = 0;
		for (int now = 0, until = 0; now < 86400; now += POLL_S) {
			if (now > until + 60 && lrand48() % (540 / POLL_S) == 0) {
				until = now + (int)(lrand48() % 30);
				scan = pow(50, drand48());
			}
			const int seconds = now == 0 ? 86400 : POLL_S;
			struct request_sum more = draw(&clients, 0, seconds);
			more.failed =
				draw_poisson((knocks[i / 5] + (now < until ? scan : 0)) * seconds);
			more.all += more.failed;
			(now == 0 ? shortfall_detector_seed : shortfall_detector_add)(&detector,
										      more, &rules);
			if (request_verdict_is_alarm(&detector.verdict))
				fail_msg("site %d has an alarm after %ds", i, now);
		}
	}
}

/* Evenly spaced handshakes, by their number a minute. */
static void shake(struct shortfall_detector *detector, const struct shortfall_rules *rules,
		  int64_t good, int64_t failed, int64_t seconds)
{
	const int64_t step = rules->pace == DETECTOR_CONTINUOUS ? POLL_S : 60;
	for (int64_t now = 0; now < seconds; now += step) {
		const int64_t bad = failed * (now + step) / 60 - failed * now / 60;
		const int64_t fine = good * (now + step) / 60 - good * now / 60;
		shortfall_detector_add(detector,
				       (struct request_sum){ bad, bad + fine, step * 1000 }, rules);
	}
}

static void failed_handshakes_count_if_they_last(void **state)
{
	static const struct {
		enum detector_pace pace;
		int64_t usual, knocks, good, failed, seconds, calm_s;
		enum severity level;
	} rows[] = {
		{ DETECTOR_CONTINUOUS, 1, 0, 0, 6, 240, 0, SEVERITY_CRITICAL },
		{ DETECTOR_CONTINUOUS, 1, 0, 0, 6, 3600, 0, SEVERITY_CRITICAL },
		{ DETECTOR_CONTINUOUS, 1, 0, 0, 600, 30, 0, SEVERITY_OK }, /* a scan */
		{ DETECTOR_CONTINUOUS, 1, 6, 0, 6, 600, 0, SEVERITY_OK },
		{ DETECTOR_CONTINUOUS, 0, 0, 0, 6, 600, 0,
		  SEVERITY_WARNING }, /* no client is known */
		{ DETECTOR_PERIODIC, 1, 0, 0, 30, 60, 0, SEVERITY_CRITICAL },
		{ DETECTOR_PERIODIC, 1, 30, 0, 30, 60, 0, SEVERITY_OK },
		/* Only the port checks remain, or the fault does. */
		{ DETECTOR_CONTINUOUS, 1, 2, 0, 600, 180, 180, SEVERITY_OK },
		{ DETECTOR_CONTINUOUS, 1, 30, 0, 600, 180, 180, SEVERITY_OK },
		{ DETECTOR_CONTINUOUS, 1, 30, 0, 600, 360, 0, SEVERITY_CRITICAL },
		/* As many succeed as ever. */
		{ DETECTOR_CONTINUOUS, 120, 0, 120, 60, 240, 0, SEVERITY_WARNING },
		{ DETECTOR_CONTINUOUS, 120, 0, 120, 60, 7200, 0, SEVERITY_WARNING },
		{ DETECTOR_CONTINUOUS, 120, 0, 120, 60, 90, 0, SEVERITY_OK },
		{ DETECTOR_CONTINUOUS, 120, 0, 120, 20, 600, 0, SEVERITY_OK },
		{ DETECTOR_CONTINUOUS, 120, 60, 120, 60, 600, 0, SEVERITY_OK },
		{ DETECTOR_PERIODIC, 120, 0, 120, 60, 300, 0, SEVERITY_WARNING },
		{ DETECTOR_PERIODIC, 120, 0, 120, 60, 60, 0, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct shortfall_rules rules = {
			.pace = rows[i].pace,
			.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal,
		};
		const int64_t knocks = 1440 * rows[i].knocks;
		struct shortfall_detector detector = { 0 };
		shortfall_detector_seed(
			&detector,
			(struct request_sum){ knocks, knocks + 1440 * rows[i].usual, 86400000 },
			&rules);
		shake(&detector, &rules, rows[i].usual, rows[i].knocks, 600);
		shake(&detector, &rules, rows[i].good, rows[i].failed, rows[i].seconds);
		shake(&detector, &rules, 0, rows[i].knocks, rows[i].calm_s);
		if (detector.verdict.level != rows[i].level)
			fail_msg("row %zu has level %d", i, detector.verdict.level);
	}
}

/* A detector that has learned these rates, each by the minute. */
static struct shortfall_detector learn(const struct shortfall_rules *rules, int64_t good,
				       int64_t port_checks)
{
	struct shortfall_detector detector = { 0 };
	shake(&detector, rules, good, port_checks, 600);
	return detector;
}

static void successes_that_stop_among_port_checks_warn_without_a_cause(void **state)
{
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	/* The port checks are rare by chance, so the clients' failures are hardly a surplus. */
	struct shortfall_detector detector = learn(&rules, 60, 90);
	shake(&detector, &rules, 0, 110, 24);
	assert_int_equal(detector.verdict.level, SEVERITY_WARNING);
	assert_true(detector.is_ambiguous);

	/* If the clients have only left, the warning ends, and does not return. */
	shake(&detector, &rules, 0, 90, 50);
	for (int i = 0; i < 300; i++) {
		assert_int_equal(detector.verdict.level, SEVERITY_OK);
		shake(&detector, &rules, 0, 90, 4);
	}

	/* These port checks are too few to hide so many clients. */
	detector = learn(&rules, 300, 90);
	for (int i = 0; i < 300; i++) {
		shake(&detector, &rules, 0, 90, 4);
		assert_int_equal(detector.verdict.level, SEVERITY_OK);
	}
}

static void a_night_with_only_a_monitors_port_checks_is_calm(void **state)
{
	static const int64_t clients[] = { 6, 18, 60, 300 };
	static const int64_t port_checks[] = { 6, 30, 90, 360 };
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	for (size_t i = 0; i < ARRAY_SIZE(clients) * ARRAY_SIZE(port_checks); i++) {
		const int64_t rate = port_checks[i % ARRAY_SIZE(port_checks)];
		struct shortfall_detector detector =
			learn(&rules, clients[i / ARRAY_SIZE(port_checks)], rate);
		for (int now = 0; now < 3600; now += POLL_S) {
			const int64_t failed = rate * (now + POLL_S) / 60 - rate * now / 60;
			const struct request_sum more = { failed, failed, POLL_S * 1000 };
			shortfall_detector_add(&detector, more, &rules);
			if (detector.verdict.level != SEVERITY_OK)
				fail_msg("site %zu has an alarm after %ds", i, now);
		}
	}
}

static void a_chance_surplus_of_port_checks_late_in_a_lull_is_no_outage(void **state)
{
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	struct shortfall_detector detector = learn(&rules, 60, 90);
	shake(&detector, &rules, 0, 90, 120);
	for (int now = 0; now < 16; now += POLL_S) {
		shake(&detector, &rules, 0, 150, POLL_S);
		assert_int_equal(detector.verdict.level, SEVERITY_OK);
	}

	/* Clients that return to a rejected certificate keep the surplus up. */
	shake(&detector, &rules, 0, 150, 30);
	assert_int_equal(detector.verdict.level, SEVERITY_CRITICAL);
}

static void a_single_check_needs_missing_successes_only_for_what_scans_cause(void **state)
{
	for (int is_common = 0; is_common <= 1; is_common++) {
		const struct shortfall_rules rules = {
			.pace = DETECTOR_ONCE,
			.refusal = { is_common ? REFUSAL_COMMON : REFUSAL_PLAIN, 20, 0.2, 10 },
		};
		struct shortfall_detector detector = { 0 };
		shortfall_detector_seed(&detector, (struct request_sum){ 0, 36000, 3600000 },
					&rules);
		shortfall_detector_add(&detector, (struct request_sum){ 40, 60, 2000 }, &rules);
		assert_int_equal(detector.verdict.level,
				 is_common ? SEVERITY_OK : SEVERITY_WARNING);
	}
}

static void a_long_poll_warns_only_if_its_failures_go_on(void **state)
{
	for (int goes_on = 0; goes_on <= 1; goes_on++) {
		const struct share_rules rules = { 0 };
		struct share_detector detector = { 0 };
		share_detector_seed(&detector, (struct request_sum){ 5000, 1000000, 86400000 });
		share_detector_add(&detector, (struct request_sum){ 300, 6000, 60000 }, &rules);
		assert_false(request_verdict_is_alarm(&detector.verdict));
		share_detector_add(&detector, (struct request_sum){ goes_on ? 10 : 1, 200, 2000 },
				   &rules);
		assert_int_equal(request_verdict_is_alarm(&detector.verdict), goes_on);
	}
}

static void a_heavy_scan_hides_no_outage(void **state)
{
	for (int64_t good = 0; good <= 60; good += 60) {
		const struct shortfall_rules rules = {
			.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal,
		};
		struct shortfall_detector detector = { 0 };
		shortfall_detector_seed(&detector, (struct request_sum){ 0, 86400, 86400000 },
					&rules);
		shake(&detector, &rules, 60, 3000, 12);
		shake(&detector, &rules, good, 3000, 18);
		assert_int_equal(detector.verdict.level,
				 good == 0 ? SEVERITY_CRITICAL : SEVERITY_OK);
	}
}

/* A client each second, or fewer, and then only failed handshakes. */
static void a_quiet_outage_warns_once_ten_successes_are_missing(void **state)
{
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	for (int64_t rate = 18; rate <= 60; rate += 42) {
		struct shortfall_detector detector = { 0 };
		shake(&detector, &rules, rate, 0, 60);
		struct shortfall_detector scanned = detector;
		shake(&detector, &rules, 0, rate, 12 * 60 / rate);
		assert_int_equal(detector.verdict.level, SEVERITY_WARNING);
		assert_false(detector.is_ambiguous);
		shake(&detector, &rules, 0, rate, 6 * 60 / rate);
		assert_int_equal(detector.verdict.level, SEVERITY_CRITICAL);
		shake(&scanned, &rules, rate, rate, 60);
		assert_int_equal(scanned.verdict.level, SEVERITY_OK);
	}
}

/* One client an hour, or one a second. The first poll has some, and then only a scan comes. */
static void a_rate_needs_more_than_a_client_or_two(void **state)
{
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	for (int64_t good = 2; good <= 4; good += 2) {
		struct shortfall_detector detector = { 0 };
		shortfall_detector_seed(&detector, (struct request_sum){ 0, 24, 86400000 }, &rules);
		shake(&detector, &rules, 60, 0, good);
		shake(&detector, &rules, 0, 600, 30);
		assert_int_equal(detector.verdict.level,
				 good == 2 ? SEVERITY_OK : SEVERITY_CRITICAL);
	}
}

/* Beside port checks, 20 of 60 clients a minute fail. Otherwise, those 20 are more port checks. */
static void a_quiet_partial_fault_warns_before_it_is_usual(void **state)
{
	const struct shortfall_rules rules = {
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	for (int64_t good = 40; good <= 60; good += 20) {
		struct shortfall_detector detector = { 0 };
		shortfall_detector_seed(&detector, (struct request_sum){ 8640, 95040, 86400000 },
					&rules);
		shake(&detector, &rules, 60, 6, 1800);
		shake(&detector, &rules, good, 26, 900);
		assert_int_equal(detector.verdict.level,
				 good == 40 ? SEVERITY_WARNING : SEVERITY_OK);
	}
}

/* One request in each poll, of which every `nth` fails; 0: none. */
static enum share_recovery recover(struct share_detector *detector, int polls, int nth, int64_t ms)
{
	for (int poll = 1; poll <= polls; poll++)
		share_detector_add(detector,
				   (struct request_sum){ nth > 0 && poll % nth == 0, 1, ms },
				   &(struct share_rules){ 0 });
	return share_detector_judge_recovery(detector);
}

static void an_outage_ends_once_enough_requests_show_it(void **state)
{
	static const struct {
		int lost, polls, nth;
		int64_t ms;
		enum share_recovery recovery;
	} rows[] = {
		{ 30, 2, 0, 1000, SHARE_UNCLEAR },     { 30, 3, 0, 1000, SHARE_RECOVERING },
		{ 30, 39, 0, 1000, SHARE_RECOVERING }, { 30, 40, 0, 1000, SHARE_RECOVERED },
		{ 30, 5, 0, 10000, SHARE_RECOVERING }, { 30, 6, 0, 10000, SHARE_RECOVERED },
		{ 30, 4, 3, 1000, SHARE_UNCLEAR },     { 30, 60, 8, 1000, SHARE_RELAPSING },
		{ 8, 3, 0, 1000, SHARE_RECOVERED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct share_detector detector = { 0 };
		share_detector_seed(&detector, (struct request_sum){ 0, 86400, 86400000 });
		recover(&detector, rows[i].lost, 1, 1000);
		assert_int_equal(detector.verdict.level, SEVERITY_CRITICAL);
		share_detector_close(&detector);
		if (recover(&detector, rows[i].polls, rows[i].nth, rows[i].ms) != rows[i].recovery)
			fail_msg("row %zu has %d", i, share_detector_judge_recovery(&detector));
	}
}

/* The state is saved between runs, which poll once each. */
static enum severity check_handshakes(struct shortfall_detector *detector, int runs, int64_t good,
				      int64_t failed, int64_t ms)
{
	const struct shortfall_rules rules = {
		.pace = DETECTOR_PERIODIC,
		.refusal = requests_mode_find(PROBLEM_TLS_REFUSED)->refusal
	};
	for (int run = 0; run < runs; run++) {
		const struct detector_record record = shortfall_detector_save(detector);
		shortfall_detector_restore(detector, &record);
		shortfall_detector_add(detector, (struct request_sum){ failed, failed + good, ms },
				       &rules);
	}
	return detector->verdict.level;
}

static void checks_find_a_quiet_outage_but_do_not_join_two_scans(void **state)
{
	struct shortfall_detector detector = { 0 };
	assert_int_equal(check_handshakes(&detector, 60, 1, 0, 60000), SEVERITY_OK);
	struct shortfall_detector scanned = detector;
	assert_int_equal(check_handshakes(&detector, 7, 0, 3, 60000), SEVERITY_CRITICAL);
	for (int scan = 0; scan < 2; scan++) {
		assert_int_equal(check_handshakes(&scanned, 1, 0, 30, 10000), SEVERITY_OK);
		assert_int_equal(check_handshakes(&scanned, 24, 0, 0, 10000), SEVERITY_OK);
	}
}

/* Between two checks, 40 of 78 requests have failed. */
static void a_check_takes_a_critical_level_from_its_own_polls(void **state)
{
	static const struct {
		int64_t failed, good;
		enum severity level;
	} rows[] = { { 0, 0, SEVERITY_CRITICAL },
		     { 0, 1, SEVERITY_CRITICAL },
		     { 0, 3, SEVERITY_OK },
		     { 1, 3, SEVERITY_CRITICAL } };
	const struct share_rules rules = { .pace = DETECTOR_PERIODIC };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct share_detector detector = { 0 };
		share_detector_seed(&detector, (struct request_sum){ 0, 100, 60000 });
		share_detector_add(&detector, (struct request_sum){ 40, 78, 60000 }, &rules);
		share_detector_add(&detector, (struct request_sum){ 0, rows[i].good, 1000 },
				   &rules);
		share_detector_add(&detector,
				   (struct request_sum){ rows[i].failed, rows[i].failed, 1000 },
				   &rules);
		assert_int_equal(detector.verdict.level, rows[i].level);
		assert_int_equal(detector.verdict.past.failed,
				 rows[i].level == SEVERITY_OK ? 40 : 0);
		assert_int_equal(detector.verdict.is_undecided, rows[i].failed == 0);
	}
}

int main(void)
{
	const char *seed = getenv("DETECTOR_SEED");
	srand48(seed == NULL ? 1 : strtol(seed, NULL, 10));
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_day_of_bursty_errors_is_calm),
		cmocka_unit_test(a_day_of_knocks_and_scans_is_calm),
		cmocka_unit_test(failed_handshakes_count_if_they_last),
		cmocka_unit_test(successes_that_stop_among_port_checks_warn_without_a_cause),
		cmocka_unit_test(a_night_with_only_a_monitors_port_checks_is_calm),
		cmocka_unit_test(a_chance_surplus_of_port_checks_late_in_a_lull_is_no_outage),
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
		cmocka_unit_test(a_quiet_outage_warns_once_ten_successes_are_missing),
		cmocka_unit_test(a_rate_needs_more_than_a_client_or_two),
		cmocka_unit_test(a_quiet_partial_fault_warns_before_it_is_usual),
		cmocka_unit_test(an_outage_ends_once_enough_requests_show_it),
		cmocka_unit_test(checks_find_a_quiet_outage_but_do_not_join_two_scans),
		cmocka_unit_test(a_check_takes_a_critical_level_from_its_own_polls),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
