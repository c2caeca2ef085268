/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How long operations took, from saved scheduler inputs and from a recording. */

#include <stdio.h>

#include "actions/interruption/durations.h"
#include "actions/sandbox/durations_from_history.h"
#include "base/arena.h"
#include "base/attr.h"
#include "history/recording/recorder.h"
#include "support/io_run.h"
#include "support/test.h"

static bool is_over(void *earlier)
{
	return durations_from_inputs_is_done(earlier);
}

static void write_input(const struct io_run *run, int number, const char *operation, int ms)
{
	char name[64];
	char path[128];
	char text[512];
	snprintf(name, sizeof(name), "pe-input-%d.bz2", number);
	int len = snprintf(text, sizeof(text),
			   "<cib><status><node_state uname='n1'><lrm><lrm_resources><lrm_resource "
			   "id='web'><lrm_rsc_op operation='%s' op-status='0' exec-time='%d' "
			   "last-rc-change='%d'/></lrm_resource></lrm_resources></lrm></node_state>"
			   "</status></cib>",
			   operation, ms, number + 1);
	write_file(in_folder(run, name, path, sizeof(path)), text, (size_t)len, 0600);
}

static void learn(struct io_run *run, struct durations *durations)
{
	struct earlier *earlier = durations_from_inputs_new(run->io, run->dir, durations);
	run_until(run, is_over, earlier);
	durations_from_inputs_free(earlier);
}

static void older_inputs_have_durations_that_the_newest_lacks(void **state)
{
	struct io_run *run = *state;
	char path[128];
	struct durations durations = { .arena = arena_new() };
	struct span span;
	const struct transition_action stop = { .work = WORK_STOP, .resource = "web" };
	const struct transition_action start = { .work = WORK_START, .resource = "web" };
	write_file(in_folder(run, "pe-input.last", path, sizeof(path)), "12", 2, 0600);
	write_input(run, 11, "start", 300);
	write_file(in_folder(run, "pe-input-10.bz2", path, sizeof(path)), "no input", 8, 0600);
	write_input(run, 3, "stop", 800);
	learn(run, &durations);
	assert_true(durations_estimate(&durations, &start, -1, &span));
	assert_int_equal(span.likely_ms, 330);
	assert_true(durations_estimate(&durations, &stop, -1, &span));
	assert_int_equal(span.likely_ms, 830);
	durations_done(&durations);
	arena_free(durations.arena);
}

static void no_durations_are_learnt_without_inputs(void **state)
{
	struct io_run *run = *state;
	char path[128];
	struct durations durations = { .arena = arena_new() };
	learn(run, &durations);
	write_file(in_folder(run, "pe-input.last", path, sizeof(path)), "many", 4, 0600);
	learn(run, &durations);
	assert_int_equal(durations.kinds.count, 0);
	durations_done(&durations);
	arena_free(durations.arena);
}

/* A recording has the operations of each day, but the CIB has only the last one. */
static void a_recording_has_more_durations_than_the_cib(void **state)
{
	struct io_run *run = *state;
	struct error err;
	struct durations durations = { .arena = arena_new() };
	struct span span;
	const struct transition_action start = { .work = WORK_START, .resource = "web" };
	const struct recorder_options options = {
		.dir = run->dir, .about = "", .max_bytes = 1 << 20, .max_age_ms = INT64_MAX
	};
	struct recorder *recorder =
		recorder_open(&options, (struct record_time){ 1000, 1000 }, &err);
	static const int took_ms[] = { 9000, 500, 700, 600 };
	for (size_t i = 0; i < ARRAY_SIZE(took_ms); i++) {
		char text[512];
		const int64_t at_ms = (int64_t)(i + 1) * 86400000;
		int len = snprintf(
			text, sizeof(text),
			"<cib><status><node_state uname='n1'><lrm><lrm_resources><lrm_resource "
			"id='web' class='ocf' type='W'><lrm_rsc_op operation='start' op-status='0' "
			"rc-code='0' exec-time='%d' last-rc-change='%zu'/></lrm_resource>"
			"</lrm_resources></lrm></node_state></status></cib>",
			took_ms[i], i + 1);
		recorder_document(recorder, (struct record_time){ at_ms, at_ms }, RECORDING_CIB,
				  "cib", text, (size_t)len);
	}
	recorder_close(recorder, (struct record_time){ 9e8, 9e8 }, "done");
	struct recorded *recorded = durations_from_recording_new(run->dir, &durations);
	for (size_t i = 0; i < 2 * ARRAY_SIZE(took_ms); i++)
		durations_from_recording_continue(recorded);
	durations_from_recording_free(recorded);
	assert_true(durations_estimate(&durations, &start, -1, &span));
	assert_int_equal(span.likely_ms, 630);
	assert_int_equal(span.most_ms, 9030);
	durations_done(&durations);
	arena_free(durations.arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(older_inputs_have_durations_that_the_newest_lacks,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(a_recording_has_more_durations_than_the_cib,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(no_durations_are_learnt_without_inputs,
						io_run_setup, io_run_teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
