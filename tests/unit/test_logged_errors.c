/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "base/hash.h"
#include "diagnosis/requests/logged_errors.h"
#include "diagnosis/requests/share_detector.h"
#include "support/test.h"

#define POLL_MS 2000
#define SEEDS   100

/* A server whose log reaches holter half a poll late. */
struct site {
	uint64_t seed;
	struct logged_errors state;
	struct share_detector detector;
	struct logged_reading reading;
	int64_t late;
	int64_t failed;
	bool has_other_port; /* which gets the bots, and twice the clients */
	bool is_unproven;
};

static bool happens(struct site *site, double chance)
{
	site->seed = hash_mix(site->seed, 1);
	return (double)(site->seed >> 11 & 0xfffff) < chance * 0x100000;
}

/* The rates are per second, and each bot logs the error. Returns the worst level. */
static enum severity play(struct site *site, int seconds, double clients, double share, double bots)
{
	enum severity worst = SEVERITY_OK;
	for (int poll = 0; poll < seconds * 1000 / POLL_MS; poll++) {
		int64_t sessions = 0;
		site->reading.others = 0;
		site->reading.count += site->late;
		site->late = 0;
		for (int ms = 0; ms < POLL_MS; ms += 5) {
			const bool is_client = happens(site, clients / 200);
			const bool is_bot = happens(site, bots / 200);
			sessions += is_client + (is_bot && !site->has_other_port);
			if (site->has_other_port)
				site->reading.others += is_bot + happens(site, clients / 100);
			*(ms < POLL_MS / 2 ? &site->reading.count : &site->late) +=
				is_bot + (is_client && happens(site, share));
		}
		site->reading.rate = (int64_t)((clients * share + bots) * 1000);
		site->reading.sessions = (double)sessions;
		const struct logged_outcome outcome =
			logged_errors_add(&site->state, &site->reading);
		site->failed += outcome.failed;
		share_detector_add(
			&site->detector,
			(struct request_sum){ outcome.failed, sessions - outcome.unknown, POLL_MS },
			&(struct share_rules){ .suspect = SHARE_CRAWLER,
					       .is_unproven = site->is_unproven });
		worst = severity_worse(worst, site->detector.verdict.level);
	}
	return worst;
}

static struct site begin(uint64_t seed, double clients)
{
	struct site site = { .seed = seed, .reading = { .ms = POLL_MS, .log = 1 } };
	assert_int_equal(play(&site, 120, clients, 0, 0), SEVERITY_OK);
	return site;
}

static void a_fault_is_critical_until_it_ends(UNUSED void **state)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, 6);
		assert_int_equal(play(&site, 16, 6, 0.9, 0), SEVERITY_CRITICAL);
		for (int i = 0; i < 30; i++)
			assert_int_equal(play(&site, 2, 6, 0.9, 0), SEVERITY_CRITICAL);
		play(&site, 18, 6, 0, 0);
		assert_int_equal(play(&site, 60, 6, 0, 0), SEVERITY_OK);
	}
}

static void half_of_the_sessions_are_an_alarm(UNUSED void **state)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, 6);
		assert_true(play(&site, 40, 6, 0.5, 0) >= SEVERITY_WARNING);
	}
}

static void retries_hide_no_fault(UNUSED void **state)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, 6);
		assert_int_equal(play(&site, 30, 18, 1, 0), SEVERITY_CRITICAL);
	}
}

static void a_few_errors_are_no_alarm(UNUSED void **state)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, seed % 2 == 0 ? 1 : 6);
		assert_true(play(&site, 600, seed % 2 == 0 ? 1 : 6, 0.02, 0) < SEVERITY_WARNING);
	}
}

static void a_new_bot_is_no_alarm(UNUSED void **state)
{
	static const double rates[] = { 0.5, 1, 3, 6, 30 };
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, 6);
		assert_true(play(&site, 600, 6, 0, rates[seed % ARRAY_SIZE(rates)]) <
			    SEVERITY_WARNING);
	}
}

static void a_bot_on_another_port_of_the_daemon_is_no_alarm(UNUSED void **state)
{
	static const double rates[] = { 0.5, 1, 3, 6, 30 };
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = { .seed = seed,
				     .reading = { .ms = POLL_MS, .log = 1 },
				     .has_other_port = true };
		play(&site, 120, 1, 0, 0);
		assert_true(play(&site, 600, 1, 0, rates[seed % ARRAY_SIZE(rates)]) <
			    SEVERITY_WARNING);
	}
}

static void an_error_that_may_be_harmless_is_a_warning_until_it_ends(UNUSED void **state)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct site site = begin(seed, 6);
		site.is_unproven = true;
		assert_int_equal(play(&site, 16, 6, 1, 0), SEVERITY_WARNING);
		for (int i = 0; i < 30; i++) {
			assert_int_equal(play(&site, 2, 6, 1, 0), SEVERITY_WARNING);
			assert_false(site.detector.verdict.is_total);
		}
		play(&site, 30, 6, 0, 0);
		assert_int_equal(play(&site, 60, 6, 0, 0), SEVERITY_OK);
	}
}

static void without_usual_successes_only_a_majority_or_a_known_error_counts(UNUSED void **state)
{
	static const struct {
		int64_t rate; /* at 10 sessions a second */
		bool is_known;
		int64_t failed;
	} rows[] = { { 3000, false, 0 }, { 3000, true, 6 }, { 9000, false, 18 } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct logged_errors errors = { 0 };
		const struct logged_reading reading = { .ms = POLL_MS,
							.sessions = 20,
							.log = 1,
							.rate = rows[i].rate,
							.is_single = true,
							.is_known = rows[i].is_known };
		assert_int_equal(logged_errors_add(&errors, &reading).failed, rows[i].failed);
	}
}

static void a_known_error_counts_even_if_a_pool_only_now_opens_sessions(UNUSED void **state)
{
	struct site site = begin(1, 0.05);
	site.reading.is_known = true;
	assert_int_equal(play(&site, 14, 0, 0, 6), SEVERITY_CRITICAL);
}

static void a_lost_log_is_no_recovery(UNUSED void **state)
{
	struct site site = begin(1, 6);
	play(&site, 20, 6, 1, 0);
	site.reading.log = 0;
	play(&site, 40, 6, 1, 0);
	assert_int_equal(site.detector.verdict.level, SEVERITY_CRITICAL);
}

static void earlier_errors_do_not_count_at_the_first_reading(UNUSED void **state)
{
	struct site site = { .reading = { .ms = POLL_MS, .log = 1, .count = 5000 } };
	play(&site, 20, 6, 0, 0);
	assert_int_equal(site.failed, 0);
	site = (struct site){ .reading = { .ms = POLL_MS, .log = 1, .count = 5000 } };
	play(&site, 2, 6, 1, 0);
	assert_true(site.failed >= 6);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fault_is_critical_until_it_ends),
		cmocka_unit_test(half_of_the_sessions_are_an_alarm),
		cmocka_unit_test(retries_hide_no_fault),
		cmocka_unit_test(a_few_errors_are_no_alarm),
		cmocka_unit_test(a_new_bot_is_no_alarm),
		cmocka_unit_test(a_bot_on_another_port_of_the_daemon_is_no_alarm),
		cmocka_unit_test(an_error_that_may_be_harmless_is_a_warning_until_it_ends),
		cmocka_unit_test(without_usual_successes_only_a_majority_or_a_known_error_counts),
		cmocka_unit_test(a_known_error_counts_even_if_a_pool_only_now_opens_sessions),
		cmocka_unit_test(a_lost_log_is_no_recovery),
		cmocka_unit_test(earlier_errors_do_not_count_at_the_first_reading),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
