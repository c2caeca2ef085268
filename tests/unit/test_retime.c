/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whatever happens to the recorder's clock, each outage is found afterward, with its length. */

#include <ftw.h>
#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "config/cluster.h"
#include "engine/replay/indexer.h"
#include "history/archives/saved_history.h"
#include "history/index/index_transitions.h"
#include "history/outages/availability.h"
#include "history/recording/recorder.h"
#include "support/test.h"

/* 2024-03-01T22:00:00Z, so that most recordings pass midnight. */
#define BEGIN_MS INT64_C(1709330400000)
#define SECOND   CLOCK_SECOND_MS
#define MINUTE   CLOCK_MINUTE_MS
#define HOUR     CLOCK_HOUR_MS
#define YEAR     (365 * CLOCK_DAY_MS)
#define SEEDS    60

struct outage {
	int64_t from_ms;
	int64_t to_ms;
};

struct host {
	char directory[64];
	unsigned seed;
	unsigned random;
	int64_t true_ms;
	int64_t booted_ms;
	int64_t error_ms; /* of its wall clock */
	int64_t noticed_ms; /* that error at the recorder's last tick */
	struct recorder *recorder;
	bool is_down;
	int64_t changed_ms;
	struct vec outages; /* struct outage */
};

static const int64_t errors[] = { 7 * SECOND, -7 * SECOND, 5 * MINUTE, -5 * MINUTE,
				  HOUR,       -HOUR,       26 * HOUR,  -26 * HOUR,
				  YEAR,       -YEAR,       -20 * YEAR };

static int64_t roll(struct host *h, unsigned sides)
{
	h->random = h->random * 1103515245U + 12345U;
	return (h->random >> 16) % sides;
}

static struct record_time now(const struct host *h)
{
	return (struct record_time){ h->true_ms + h->error_ms, h->true_ms - h->booted_ms };
}

static void poll_haproxy(struct host *h)
{
	char text[256];
	const char *status = h->is_down ? "DOWN" : "UP";
	const int age = (int)((h->true_ms - h->changed_ms) / SECOND);
	snprintf(text, sizeof(text),
		 "# "
		 "pxname,svname,status,weight,type,lastchg\nweb,a,%s,1,2,%d\nweb,BACKEND,%s,1,1,%"
		 "d\n",
		 status, age, status, age);
	recorder_document(h->recorder, now(h), RECORDING_HAPROXY, "haproxy:lb", text, strlen(text));
}

/* As in `holter record`, a poll can come before the tick that notices a step. */
static void run(struct host *h, int64_t for_ms)
{
	const int64_t until_ms = h->true_ms + for_ms;
	while (h->true_ms < until_ms) {
		const bool was_set = h->error_ms != h->noticed_ms;
		h->true_ms += was_set || until_ms - h->true_ms < MINUTE ? SECOND : MINUTE;
		if (was_set && roll(h, 2) == 0)
			poll_haproxy(h);
		if (was_set)
			recorder_clock_set(h->recorder, now(h), h->error_ms - h->noticed_ms);
		h->noticed_ms = h->error_ms;
		recorder_tick(h->recorder, now(h));
	}
}

static void start(struct host *h)
{
	h->true_ms += 3 * SECOND;
	const struct recorder_options options = { h->directory, CLOCK_RFC3339(h->true_ms), 1 << 30,
						  25 * HOUR };
	h->recorder = recorder_open(&options, now(h), NULL);
	assert_non_null(h->recorder);
	h->noticed_ms = h->error_ms;
	run(h, SECOND);
	poll_haproxy(h);
	run(h, 20 * SECOND);
}

static void stop(struct host *h, bool is_killed)
{
	recorder_close(h->recorder, now(h), is_killed ? NULL : "done");
}

static void reboot(struct host *h, int64_t error_ms)
{
	stop(h, true);
	h->true_ms += MINUTE;
	h->booted_ms = h->true_ms;
	h->error_ms = error_ms;
	start(h);
}

static void step(struct host *h, int64_t error_ms)
{
	h->error_ms = error_ms;
	run(h, 5 * SECOND);
}

static void toggle(struct host *h)
{
	if (h->is_down)
		VEC_ADD(&h->outages, struct outage, h->changed_ms, h->true_ms);
	h->is_down = !h->is_down;
	h->changed_ms = h->true_ms;
	poll_haproxy(h);
	run(h, (20 + roll(h, 60)) * SECOND);
}

/* An outage, in the middle of which the clock gets this error. */
static void fail_and_step(struct host *h, int64_t error_ms)
{
	toggle(h);
	step(h, error_ms);
	toggle(h);
}

static void begin(struct host *h, unsigned seed, int64_t error_ms)
{
	*h = (struct host){ .directory = "/tmp/holter-test-retime-XXXXXX",
			    .seed = seed,
			    .random = seed,
			    .true_ms = BEGIN_MS,
			    .booted_ms = BEGIN_MS - HOUR,
			    .changed_ms = BEGIN_MS,
			    .error_ms = error_ms };
	assert_non_null(mkdtemp(h->directory));
	start(h);
}

static int drop(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		UNUSED struct FTW *at)
{
	return remove(path);
}

/* Reads the outages as `report` does. Their starts may be off by `within_ms`. Returns how long the
 * service's state was known. */
static int64_t assert_outages_so_far(struct host *h, int64_t within_ms)
{
	static const struct cluster_settings cluster = { .name = "lab" };
	struct availability availability = { 0 };
	struct error err;
	struct saved_history *saved = saved_history_open(h->directory, &err);
	assert_non_null(saved);
	struct recording_index index =
		indexer_open(saved, &cluster, saved->from_ms, saved->until_ms, NULL);
	index_transitions_read(&index, saved->from_ms, saved->until_ms, &availability);
	availability_end(&availability, saved->until_ms);
	const struct availability_entity *web =
		availability_find(&availability, AVAILABILITY_SERVICE, "web");
	assert_non_null(web);
	if (web->outages.count != h->outages.count)
		fail_msg("seed %u: %zu of %zu outages", h->seed, web->outages.count,
			 h->outages.count);
	const struct availability_outage *found = web->outages.items;
	VEC_FOREACH (const struct outage, real, &h->outages) {
		const int64_t late_ms = found->from_ms - real->from_ms;
		const int64_t longer_ms = found->to_ms - real->to_ms - late_ms;
		/* Drift is spread at 0.1%. */
		if (llabs(late_ms) > within_ms || llabs(longer_ms) > (within_ms == 0 ? 0 : 100))
			fail_msg("seed %u: the outage at %s is %" PRId64 " ms late and %" PRId64
				 " ms longer",
				 h->seed, CLOCK_RFC3339(real->from_ms), late_ms, longer_ms);
		found++;
	}
	if (within_ms == 0)
		assert_in_range(saved->from_ms, BEGIN_MS, h->true_ms);
	const int64_t known_ms = web->known_ms;
	availability_done(&availability);
	index_done(&index);
	saved_history_free(saved);
	return known_ms;
}

static void assert_outages(struct host *h, int64_t within_ms)
{
	stop(h, false);
	assert_outages_so_far(h, within_ms);
	vec_done(&h->outages);
	assert_int_equal(nftw(h->directory, drop, 8, FTW_DEPTH | FTW_PHYS), 0);
}

static int64_t pick_error(struct host *h)
{
	return roll(h, 3) == 0 ? 0 : errors[roll(h, ARRAY_SIZE(errors))];
}

static void disturb(struct host *h)
{
	switch (roll(h, 4)) {
	case 0: step(h, pick_error(h)); break;
	case 1: fail_and_step(h, pick_error(h)); break;
	case 2: fail_and_step(h, h->error_ms); break;
	default:
		stop(h, roll(h, 2) == 0);
		if (roll(h, 2) == 0)
			h->error_ms = pick_error(h);
		start(h);
	}
}

static void test_steps_restarts_and_kills_change_no_outage(void **state)
{
	for (unsigned seed = 0; seed < SEEDS; seed++) {
		struct host h;
		begin(&h, seed, pick_error(&(struct host){ .random = seed }));
		fail_and_step(&h, 0);
		run(&h, roll(&h, 3) * 55 * MINUTE);
		for (int i = 0; i < 15; i++)
			disturb(&h);
		step(&h, 0);
		assert_outages(&h, 0);
	}
}

/* Nothing shows the true time of a boot whose clock was never right. */
static void test_with_reboots_outages_keep_their_order_and_length(void **state)
{
	for (unsigned seed = 0; seed < SEEDS; seed++) {
		struct host h;
		begin(&h, seed, 0);
		for (int i = 0; i < 15; i++) {
			if (roll(&h, 4) == 0)
				reboot(&h, pick_error(&h));
			disturb(&h);
		}
		assert_outages(&h, INT64_MAX);
	}
}

static void test_a_reboot_ends_or_begins_the_error(void **state)
{
	for (unsigned i = 2; i < ARRAY_SIZE(errors); i++) {
		struct host h;
		begin(&h, i, 0);
		run(&h, 2 * HOUR);
		fail_and_step(&h, errors[i]);
		reboot(&h, 0);
		fail_and_step(&h, 0);
		reboot(&h, errors[i]);
		fail_and_step(&h, 0);
		assert_outages(&h, 0);
	}
}

static void test_history_stays_while_the_clock_is_still_behind(void **state)
{
	struct host h;
	begin(&h, 0, 0);
	run(&h, 2 * HOUR);
	fail_and_step(&h, -YEAR);
	assert_outages(&h, 0);
}

static void test_a_late_correction_counts_after_an_hour(void **state)
{
	struct host h;
	begin(&h, 0, 2 * HOUR);
	run(&h, 3 * HOUR);
	fail_and_step(&h, 0);
	run(&h, HOUR);
	assert_outages(&h, 0);
}

static void test_an_inexact_correction_undoes_a_long_error(void **state)
{
	struct host h;
	begin(&h, 0, 0);
	run(&h, 10 * MINUTE);
	fail_and_step(&h, YEAR);
	run(&h, 2 * HOUR);
	step(&h, -20 * SECOND);
	assert_outages(&h, 20 * SECOND);
}

/* A suspend, which the recorder reports, and a paused virtual machine, which it cannot see. */
static void test_a_pause_moves_nothing(void **state)
{
	for (unsigned is_reported = 0; is_reported < 2; is_reported++) {
		struct host h;
		begin(&h, is_reported, 0);
		fail_and_step(&h, 0);
		run(&h, is_reported ? MINUTE : 2 * HOUR);
		h.true_ms += 8 * HOUR;
		h.booted_ms += 8 * HOUR;
		recorder_clock_set(h.recorder, now(&h), 8 * HOUR);
		if (is_reported)
			recorder_paused(h.recorder, now(&h), 8 * HOUR);
		run(&h, MINUTE);
		fail_and_step(&h, 0);
		assert_outages(&h, 0);
	}
}

static void test_corrections_of_drift_do_not_add_up(void **state)
{
	struct host h;
	begin(&h, 0, 0);
	fail_and_step(&h, 0);
	for (int i = 0; i < 5; i++) {
		run(&h, 2 * HOUR);
		step(&h, h.error_ms - 3 * SECOND);
	}
	run(&h, 2 * HOUR);
	assert_outages(&h, 0);
}

/* The new segment's copy was first recorded a year behind, and nothing that remains shows it. */
static void test_a_copy_invents_no_history(void **state)
{
	struct host h;
	begin(&h, 0, -YEAR);
	h.true_ms += SECOND;
	h.error_ms = h.noticed_ms = 0;
	recorder_clock_set(h.recorder, now(&h), YEAR);
	assert_int_equal(nftw(h.directory, drop, 8, FTW_DEPTH | FTW_PHYS), 0);
	run(&h, 20 * SECOND);
	fail_and_step(&h, 0);
	assert_outages(&h, 0);
}

/* At least one file must match. */
static void remove_files(const struct host *h, const char *pattern)
{
	char path[128];
	glob_t found;
	snprintf(path, sizeof(path), "%s/%s", h->directory, pattern);
	assert_int_equal(glob(path, 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++)
		assert_int_equal(remove(found.gl_pathv[i]), 0);
	globfree(&found);
}

/* Neither an index that is left nor an old document's copy speaks for the removed time. */
static void test_the_index_is_rebuilt_after_a_removal(void **state)
{
	static const char *const patterns[] = { "*.rec", "*" };
	for (unsigned i = 0; i < ARRAY_SIZE(patterns); i++) {
		struct host h;
		begin(&h, i, 0);
		fail_and_step(&h, 0);
		run(&h, 9 * HOUR);
		assert_outages_so_far(&h, 0);
		remove_files(&h, patterns[i]);
		h.outages.count = 0;
		run(&h, 9 * HOUR);
		fail_and_step(&h, 0);
		assert_in_range(assert_outages_so_far(&h, 0), 9 * HOUR - MINUTE,
				9 * HOUR + 3 * MINUTE);
		remove_files(&h, "index-*");
		assert_outages(&h, 0);
	}
}

/* The milliseconds of the two clocks do not begin together. */
static void test_a_first_document_right_at_the_start_is_corrected(void **state)
{
	struct host h;
	begin(&h, 0, 0);
	stop(&h, true);
	h.true_ms += SECOND;
	h.error_ms = -YEAR;
	const struct recorder_options options = { h.directory, "again", 1 << 30, 25 * HOUR };
	h.recorder = recorder_open(&options, now(&h), NULL);
	h.noticed_ms = ++h.error_ms;
	poll_haproxy(&h);
	step(&h, 0);
	fail_and_step(&h, 0);
	assert_outages(&h, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_steps_restarts_and_kills_change_no_outage),
		cmocka_unit_test(test_with_reboots_outages_keep_their_order_and_length),
		cmocka_unit_test(test_a_reboot_ends_or_begins_the_error),
		cmocka_unit_test(test_history_stays_while_the_clock_is_still_behind),
		cmocka_unit_test(test_a_late_correction_counts_after_an_hour),
		cmocka_unit_test(test_an_inexact_correction_undoes_a_long_error),
		cmocka_unit_test(test_a_pause_moves_nothing),
		cmocka_unit_test(test_corrections_of_drift_do_not_add_up),
		cmocka_unit_test(test_a_first_document_right_at_the_start_is_corrected),
		cmocka_unit_test(test_a_copy_invents_no_history),
		cmocka_unit_test(test_the_index_is_rebuilt_after_a_removal),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
