/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The engine itself, by requests for files: limits, cancelling, callbacks, the log. */

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/log.h"
#include "support/io_run.h"
#include "support/test.h"

static struct request read_file(const char *path)
{
	return (struct request){ .kind = REQUEST_FILE,
				 .target = path,
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

/* What a person's key would be: a descriptor of high priority on the same loop. It is hit when the
 * hundredth piece comes; the pieces are counted until it is seen. */
#define HIT_AT 100

struct keyboard {
	struct io_run *run;
	int fds[2];
	size_t pieces;
	size_t seen_at;
};

static int32_t key_seen(int32_t fd, int32_t revents, void *user)
{
	(void)revents;
	struct keyboard *keyboard = user;
	char key;
	assert_int_equal(read(fd, &key, 1), 1);
	keyboard->seen_at = keyboard->pieces;
	return 0;
}

static bool count_pieces(void *user, const char *data, size_t len)
{
	struct keyboard *keyboard = user;
	(void)data;
	(void)len;
	if (++keyboard->pieces == HIT_AT)
		assert_int_equal(write(keyboard->fds[1], "k", 1), 1);
	return true;
}

static void must_not_end(void *user, const struct outcome *outcome)
{
	(void)user;
	fail_msg("ended: %s", outcome->reason);
}

static bool key_was_seen(void *arg)
{
	const struct keyboard *keyboard = arg;
	return keyboard->seen_at != 0;
}

static void a_key_is_not_held_up_by(struct io_run *run, const struct request *request, size_t count)
{
	static const struct io_callbacks callbacks = { .data = count_pieces, .done = must_not_end };
	struct keyboard keyboard = { .run = run };
	struct io_job *jobs[16];
	assert_in_range(count, 1, ARRAY_SIZE(jobs));
	assert_int_equal(pipe2(keyboard.fds, O_CLOEXEC), 0);
	assert_int_equal(qb_loop_poll_add(run->loop, QB_LOOP_HIGH, keyboard.fds[0], POLLIN,
					  &keyboard, key_seen),
			 0);
	for (size_t i = 0; i < count; i++) {
		jobs[i] = io_start(run->io, request, &callbacks, &keyboard, NULL);
		assert_non_null(jobs[i]);
	}
	run_until(run, key_was_seen, &keyboard);
	assert_in_range(keyboard.seen_at, HIT_AT, HIT_AT + 12);
	for (size_t i = 0; i < count; i++)
		io_cancel(jobs[i]);
	assert_int_equal(qb_loop_poll_del(run->loop, keyboard.fds[0]), 0);
	close(keyboard.fds[0]);
	close(keyboard.fds[1]);
}

static void an_endless_file_does_not_hold_up_a_key(void **state)
{
	struct io_run *run = *state;
	struct request request = read_file("/dev/zero");
	request.max_bytes = SIZE_MAX;
	a_key_is_not_held_up_by(run, &request, 1);
}

static void floods_of_output_do_not_hold_up_a_key(void **state)
{
	struct io_run *run = *state;
	static const char *const argv[] = { "cat", "/dev/zero", NULL };
	struct request request = {
		.kind = REQUEST_COMMAND, .argv = argv, .timeout_ms = AMPLE_MS, .max_bytes = SIZE_MAX
	};
	a_key_is_not_held_up_by(run, &request, 16);
}

static void a_callback_that_has_enough_ends_the_job(void **state)
{
	struct io_run *run = *state;
	struct request request = read_file("/dev/zero");
	struct typed_answer answer = { .stop_after = 3 };
	ask(run, &answer, &request);
	run_until_idle(run);
	assert_int_equal(answer.pieces, 3);
	assert_false(answer.done);
	typed_answer_done(&answer);
}

static bool has_a_piece(void *arg)
{
	const struct typed_answer *answer = arg;
	return answer->pieces > 0;
}

static void a_cancelled_job_says_nothing_more(void **state)
{
	struct io_run *run = *state;
	struct request request = read_file("/dev/zero");
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until(run, has_a_piece, &answer);
	size_t pieces = answer.pieces;
	io_cancel(answer.job);
	assert_int_equal(io_pending(run->io), 0);

	/* Also one whose failure was about to be told. */
	struct request missing = read_file("/nowhere");
	struct typed_answer failed = { 0 };
	ask(run, &failed, &missing);
	io_cancel(failed.job);

	struct request other = read_file("/dev/null");
	struct typed_answer later = { 0 };
	ask_and_wait(run, &later, &other);
	assert_int_equal(answer.pieces, pieces);
	assert_false(answer.done);
	assert_false(failed.done);
	io_cancel(NULL);
	typed_answer_done(&answer);
}

/* Callbacks that work on jobs themselves. */
struct meddler {
	struct typed_answer answer;
	struct io_job *job;
	struct io_job *other;
	struct typed_answer *then; /* asked for when done */
	const struct request *request;
	size_t calls;
};

static bool cancel_both(void *user, const char *data, size_t len)
{
	struct meddler *meddler = user;
	(void)data;
	(void)len;
	meddler->calls++;
	io_cancel(meddler->other);
	io_cancel(meddler->job);
	return true;
}

static void cancel_and_ask_again(void *user, const struct outcome *outcome)
{
	struct meddler *meddler = user;
	(void)outcome;
	meddler->calls++;
	io_cancel(meddler->job); /* it is over: nothing happens */
	ask(meddler->answer.run, meddler->then, meddler->request);
}

static void a_callback_may_cancel_its_own_job_and_others(void **state)
{
	struct io_run *run = *state;
	static const struct io_callbacks callbacks = { .data = cancel_both,
						       .done = cancel_and_ask_again };
	struct request request = read_file("/dev/zero");
	struct meddler meddler = { .answer = { .run = run } };
	struct typed_answer other = { 0 };
	ask(run, &other, &request);
	meddler.other = other.job;
	meddler.job = io_start(run->io, &request, &callbacks, &meddler, NULL);
	run_until_idle(run);
	assert_int_equal(meddler.calls, 1);
	assert_false(other.done);
	typed_answer_done(&other);
}

static void the_end_of_a_job_may_begin_another(void **state)
{
	struct io_run *run = *state;
	static const struct io_callbacks callbacks = { .done = cancel_and_ask_again };
	struct request missing = read_file("/nowhere");
	struct request request = read_file("/dev/null");
	struct typed_answer then = { 0 };
	struct meddler meddler = { .answer = { .run = run }, .then = &then, .request = &request };
	meddler.job = io_start(run->io, &missing, &callbacks, &meddler, NULL);
	assert_non_null(meddler.job);
	run_until_done(run, &then);
	assert_int_equal(meddler.calls, 1);
	assert_int_equal(then.outcome.transport, TRANSPORT_OK);
}

static void an_answer_of_no_interest_is_read_to_its_end(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	char path[128];
	in_folder(run, "file", path, sizeof(path));
	write_file(path, "0123456789", 10, 0600);
	static const struct io_callbacks callbacks = { .done = cancel_and_ask_again };
	struct request request = read_file(path);
	struct request next = shell("exit 3", argv);
	struct typed_answer then = { 0 };
	struct meddler meddler = { .answer = { .run = run }, .then = &then, .request = &next };
	assert_non_null(io_start(run->io, &request, &callbacks, &meddler, NULL));
	run_until_done(run, &then);
	assert_int_equal(then.outcome.exit_status, 3);
}

static char logged[65536];

static void log_line(int32_t target, struct qb_log_callsite *site, struct timespec *time,
		     const char *message)
{
	(void)target;
	(void)site;
	(void)time;
	size_t used = strlen(logged);
	snprintf(logged + used, sizeof(logged) - used, "%s\n", message);
}

static void log_tells_what_ran_and_no_secret(void **state)
{
	struct io_run *run = *state;
	logged[0] = '\0';
	int32_t target = qb_log_custom_open(log_line, NULL, NULL, NULL);
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_DEBUG);
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);

	static const char *const argv[] = { "true",   "--password=geheim", "-pgeheim", "--token",
					    "geheim", "--output-as=xml",   "ge\nheim", NULL };
	static const char *const env[] = { "SECRET=geheim", NULL };
	struct request command = { .kind = REQUEST_COMMAND,
				   .argv = argv,
				   .env = env,
				   .timeout_ms = AMPLE_MS,
				   .max_bytes = 100 };
	struct typed_answer of_command = { 0 };
	ask_and_wait(run, &of_command, &command);

	struct request http = { .kind = REQUEST_HTTP,
				.target = "http://127.0.0.1:1/x?key=geheim",
				.user = "geheim",
				.password = "geheim",
				.timeout_ms = AMPLE_MS,
				.max_bytes = 100 };
	struct typed_answer of_http = { 0 };
	ask_and_wait(run, &of_http, &http);

	struct request cancelled = read_file("/dev/zero");
	struct typed_answer of_cancelled = { 0 };
	ask(run, &of_cancelled, &cancelled);
	io_cancel(of_cancelled.job);
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_FALSE);
	qb_log_custom_close(target);

	assert_null(strstr(logged, "geheim"));
	assert_non_null(strstr(logged, "command true --password=… -p… --token … --output-as=… …: "
				       "exit status 0, 0 bytes in "));
	assert_non_null(strstr(logged, "http http://127.0.0.1:1/x?…: cannot connect"));
	assert_non_null(strstr(logged, "file /dev/zero: cancelled"));
	assert_non_null(strstr(logged, "ms\n"));
}

static void ending_the_engine_ends_what_runs(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request file = read_file("/dev/zero");
	struct request command = shell("sleep 100", argv);
	struct request missing = read_file("/nowhere");
	struct typed_answer answers[3] = { 0 };
	ask(run, &answers[0], &file);
	ask(run, &answers[1], &command);
	ask(run, &answers[2], &missing);
	assert_int_equal(io_pending(run->io), 3);
	io_run_freeze(run, false); /* io_free() waits for the children */
	int64_t before = clock_mono_ms();
	io_free(run->io);
	assert_true(clock_mono_ms() - before < WATCHDOG_MS);
	for (size_t i = 0; i < ARRAY_SIZE(answers); i++)
		assert_false(answers[i].done);
	io_free(NULL);
	run->io = io_new(run->loop, false);
	struct request null = read_file("/dev/null");
	struct typed_answer again = { 0 };
	ask_and_wait(run, &again, &null);
	assert_int_equal(again.outcome.transport, TRANSPORT_OK);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)
int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(an_endless_file_does_not_hold_up_a_key),
		IO_TEST(floods_of_output_do_not_hold_up_a_key),
		IO_TEST(a_callback_that_has_enough_ends_the_job),
		IO_TEST(a_cancelled_job_says_nothing_more),
		IO_TEST(a_callback_may_cancel_its_own_job_and_others),
		IO_TEST(the_end_of_a_job_may_begin_another),
		IO_TEST(an_answer_of_no_interest_is_read_to_its_end),
		IO_TEST(log_tells_what_ran_and_no_secret),
		IO_TEST(ending_the_engine_ends_what_runs),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
