/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Children that keep running and print frames. */

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "support/io_run.h"
#include "support/test.h"

static struct request stream(const char *script, const char *argv[4])
{
	struct request request = shell(script, argv);
	request.kind = REQUEST_STREAM;
	request.timeout_ms = 0; /* it has none */
	request.max_bytes = 1000000;
	return request;
}

/* Runs a script to its end as a stream. */
static void run_stream(struct io_run *run, struct typed_answer *answer, const char *script)
{
	const char *argv[4];
	struct request request = stream(script, argv);
	ask_and_wait(run, answer, &request);
}

static bool has_two_frames(void *arg)
{
	const struct typed_answer *answer = arg;
	return answer->pieces >= 2;
}

static void frames_come_whole_and_heartbeats_are_empty(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_stream(run, &answer, "printf '5\\nhello0\\n12\\n3\\n0\\n\\n4\\n4\\nab0007\\n1234567'");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 0);
	/* Data that looks like a frame is data. */
	assert_string_equal(answer.data.data, "[5:hello][0:][12:3\n0\n\n4\n4\nab0][7:1234567]");
	typed_answer_done(&answer);
}

static void frames_come_whole_however_they_are_written(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_stream(run, &answer,
		   "for c in 1 0 '\\n' a b '\\n' c d e f g h '\\0' 2 '\\n' x y; do "
		   "printf $c; sleep 0.01; done; exit 3");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 3);
	assert_int_equal(answer.pieces, 2);
	assert_memory_equal(answer.data.data, "[10:ab\ncdefgh\0][2:xy]", 21);
	typed_answer_done(&answer);
}

static void a_large_frame_comes_in_one_piece(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request =
		stream("for i in 1 2; do echo 3000000; head -c 3000000 /dev/zero; done", argv);
	request.max_bytes = 3000000;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.pieces, 2);
	assert_int_equal(answer.largest, 3000000);
	assert_int_equal(answer.outcome.bytes, 6000000);
	typed_answer_done(&answer);
}

static void a_frame_above_the_limit_ends_the_stream(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = stream("printf '10\\n0123456789'; echo 11; exec sleep 1000", argv);
	request.max_bytes = 10;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_string_equal(answer.outcome.reason, "a frame is larger than 10 bytes");
	assert_string_equal(answer.data.data, "[10:0123456789]");
	run_until_idle(run);
	typed_answer_done(&answer);
}

static void what_is_no_frame_ends_the_stream_and_is_quoted(void **state)
{
	struct io_run *run = *state;
	static const struct {
		const char *prints;
		const char *says;
	} cases[] = {
		{ "Welcome to ctl1\\nhave fun\\n", "\"Welcome to ctl1\"" },
		{ "\\n5\\nhello", "not a frame: \"\"" },
		{ "-5\\nhello", "\"-5\"" },
		{ "+5\\nhello", "\"+5\"" },
		{ " 5\\nhello", "\" 5\"" },
		{ "5 \\nhello", "\"5 \"" },
		{ "0x5\\nhello", "\"0x5\"" },
		{ "5\\r\\nhello", "\"5 \"" },
		{ "99999999999\\n", "\"99999999999\"" },
		{ "12345678901", "\"12345678901\"" },
		{ "\\033]0;x\\007\\n", "]0;x" },
		{ "1\\nab", "\"b\"" },
		{ "\\0\\0\\0", "not a frame: \"\"" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char script[128];
		snprintf(script, sizeof(script), "printf -- '%s'; exec sleep 1000",
			 cases[i].prints);
		struct typed_answer answer = { 0 };
		run_stream(run, &answer, script);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		if (strstr(answer.outcome.reason, cases[i].says) == NULL)
			fail_msg("case %zu: %s", i, answer.outcome.reason);
		assert_true(text_is_clean(answer.outcome.reason));
		typed_answer_done(&answer);
	}
	run_until_idle(run);
}

static void a_stream_that_ends_within_a_frame_has_failed(void **state)
{
	struct io_run *run = *state;
	static const char *const scripts[] = { "printf '5\\nhell'; exit 1", "printf '5'; exit 1" };
	for (size_t i = 0; i < ARRAY_SIZE(scripts); i++) {
		struct typed_answer answer = { 0 };
		run_stream(run, &answer, scripts[i]);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		assert_string_equal(answer.outcome.reason, "exited in the middle of a frame");
		assert_int_equal(answer.outcome.exit_status, 1);
		assert_int_equal(answer.pieces, 0);
	}
}

static void a_stream_tells_how_it_ended(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_stream(run, &answer, "echo 'cannot reach corosync' >&2; kill -KILL $$");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.signal, SIGKILL);
	assert_string_equal(answer.outcome.stderr_text, "cannot reach corosync\n");
}

static void a_stream_that_lives_on_without_output_has_failed(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	const char *argv[4];
	const struct request request = stream("printf '1\\na'; exec sleep 1000 >&-", argv);
	ask(run, &answer, &request);
	run_until_timer(run, 1000);
	io_run_assert_ends_after(&answer, 1000);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_string_equal(answer.outcome.reason, "closed its output but did not exit");
	assert_string_equal(answer.data.data, "[1:a]");
	run_until_idle(run);
	typed_answer_done(&answer);
}

static void a_missing_program_is_named(void **state)
{
	struct io_run *run = *state;
	static const char *const argv[] = { "holter-no-such-watch", NULL };
	struct request request = { .kind = REQUEST_STREAM, .argv = argv, .max_bytes = 10 };
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_string_equal(answer.outcome.reason, "holter-no-such-watch: not found");
}

/* Cancels it after two frames, and gives it until the test's end to have made the file. */
static bool file_exists(void *arg)
{
	const char *path = arg;
	return access(path, F_OK) == 0;
}

static void a_stream_ends_by_the_end_of_its_input(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char script[256];
	const char *argv[4];
	in_folder(run, "ended", path, sizeof(path));
	snprintf(script, sizeof(script), "trap '' TERM; printf '0\\n0\\n'; cat; : > %s", path);
	struct request request = stream(script, argv);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until(run, has_two_frames, &answer);
	assert_int_equal(access(path, F_OK), -1); /* its input is open so far */
	io_cancel(answer.job);
	run_until(run, file_exists, path);
	run_until_idle(run);
	assert_false(answer.done);
	typed_answer_done(&answer);
}

static void a_frame_callback_that_has_enough_ends_the_stream(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = stream("printf '1\\na1\\nb1\\nc'; exec sleep 1000", argv);
	struct typed_answer answer = { .stop_after = 2 };
	ask(run, &answer, &request);
	run_until_idle(run);
	assert_int_equal(answer.pieces, 2);
	assert_string_equal(answer.data.data, "[1:a][1:b]");
	assert_false(answer.done);
	typed_answer_done(&answer);
}

static void a_stream_outlives_what_holds_for_others(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = stream("printf '0\\n0\\n'; exec sleep 1000", argv);
	request.timeout_ms = 1; /* a deadline is not for streams */
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	io_run_advance(run, CLOCK_DAY_MS);
	run_until(run, has_two_frames, &answer);
	assert_false(answer.done);
	io_cancel(answer.job);
	typed_answer_done(&answer);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(frames_come_whole_and_heartbeats_are_empty),
		IO_TEST(frames_come_whole_however_they_are_written),
		IO_TEST(a_large_frame_comes_in_one_piece),
		IO_TEST(a_frame_above_the_limit_ends_the_stream),
		IO_TEST(what_is_no_frame_ends_the_stream_and_is_quoted),
		IO_TEST(a_stream_that_ends_within_a_frame_has_failed),
		IO_TEST(a_stream_tells_how_it_ended),
		IO_TEST(a_stream_that_lives_on_without_output_has_failed),
		IO_TEST(a_missing_program_is_named),
		IO_TEST(a_stream_ends_by_the_end_of_its_input),
		IO_TEST(a_frame_callback_that_has_enough_ends_the_stream),
		IO_TEST(a_stream_outlives_what_holds_for_others),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
