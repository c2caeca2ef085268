/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All the ways in which children end, are ended, or do not end. */

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/io/child.h"
#include "support/io_run.h"
#include "support/test.h"

/* How long output may stay open after the child's exit. */
#define HELD_OUTPUT_MS 250

/* The timer that starts when a running child closes its output. */
#define EXIT_POLL_MS 50

/* Blocks until the only child has ended or stopped, and returns its CLD_ code. Reaps nothing. */
static int wait_for_child(void)
{
	siginfo_t info = { 0 };
	while (waitid(P_ALL, 0, &info, WEXITED | WSTOPPED | WNOWAIT) == -1)
		assert_int_equal(errno, EINTR);
	return info.si_code;
}

static struct typed_answer run_with_held_output(struct io_run *run, const struct request *request)
{
	struct typed_answer answer = { 0 };
	ask(run, &answer, request);
	run_until_timer(run, HELD_OUTPUT_MS);
	io_run_assert_ends_after(&answer, HELD_OUTPUT_MS);
	return answer;
}

static void a_child_that_hangs_ends_at_the_deadline(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("echo stuck >&2; echo $$; exec sleep 1000", argv);
	request.timeout_ms = 300;
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "\n");
	io_run_assert_ends_after(&answer, 300);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	assert_string_equal(answer.outcome.reason, "timed out after 300ms");
	assert_string_equal(answer.outcome.stderr_text, "stuck\n");
	assert_int_equal(answer.outcome.exit_status, -1);
	assert_int_equal(answer.outcome.took_ms, 300);
	run_until_process_is_gone(run, printed_pid(&answer));
	run_until_idle(run);
	typed_answer_done(&answer);
}

static void closing_the_output_is_not_the_end(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	const char *argv[4];
	struct request request =
		shell("trap 'exit 9' USR1; echo $$; exec >&-; while :; do sleep 0.01; done", argv);
	ask(run, &answer, &request);
	run_until_timer(run, EXIT_POLL_MS);
	io_run_advance(run, request.timeout_ms - 1);
	assert_false(answer.done);
	assert_int_equal(kill(printed_pid(&answer), SIGUSR1), 0);
	run_until_done(run, &answer);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 9);
	typed_answer_done(&answer);

	request = shell("echo $$; exec sleep 1000 >&- 2>&-", argv);
	request.timeout_ms = 300;
	struct typed_answer hangs = { 0 };
	ask(run, &hangs, &request);
	run_until_timer(run, EXIT_POLL_MS);
	io_run_assert_ends_after(&hangs, 300);
	assert_int_equal(hangs.outcome.transport, TRANSPORT_TIMEOUT);
	run_until_process_is_gone(run, printed_pid(&hangs));
	typed_answer_done(&hangs);
}

static void a_complete_answer_does_not_wait_for_the_exit(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("echo $$; exec sleep 1000 >&-", argv);
	request.ends_with_output = true;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	pid_t ends = printed_pid(&answer);
	assert_int_equal(kill(ends, 0), 0);
	/* It is not left to hang. */
	io_run_advance(run, KILL_AFTER_MS);
	run_until_process_is_gone(run, ends);
	run_until_idle(run);
	typed_answer_done(&answer);

	/* If a program closes its output without an answer, its exit status is the reason. */
	request = shell("exit 3", argv);
	request.ends_with_output = true;
	answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.exit_status, 3);
	typed_answer_done(&answer);
}

static void output_that_is_held_open_is_not_waited_for(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	const struct request request = shell("sleep 1000 & echo $!; echo rest; exit 5", argv);
	struct typed_answer answer = run_with_held_output(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 5);
	assert_non_null(strstr(answer.data.data, "\nrest\n"));
	/* What a reading left behind is ended: it would be one more each time. */
	run_until_process_is_gone(run, printed_pid(&answer));
	run_until_idle(run);
	typed_answer_done(&answer);
}

/* The loop never gets to read, as if other parsers had taken all of the time. */
static void what_came_before_the_end_is_not_lost(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	const struct request request = shell("sleep 1000 & exec head -c 50000 /dev/zero", argv);
	ask(run, &answer, &request);
	assert_int_equal(wait_for_child(), CLD_EXITED);
	children_reap(run->io);
	io_run_assert_ends_after(&answer, HELD_OUTPUT_MS);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.data.len, 50000);
	run_until_idle(run);
	typed_answer_done(&answer);
}

/* As ssh does with the master of its shared connections. */
static void errors_that_are_held_open_are_not_waited_for(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "sleep 1000 >/dev/null & echo $!; echo note >&2");
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_string_equal(answer.outcome.stderr_text, "note\n");
	assert_int_equal(io_pending(run->io), 0);
	pid_t left = printed_pid(&answer);
	assert_int_equal(kill(left, 0), 0);
	kill(left, SIGKILL);
	run_until_process_is_gone(run, left);
	typed_answer_done(&answer);
}

static void what_an_acting_command_left_behind_stays(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("sleep 1000 & echo $!", argv);
	request.effect = EFFECT_ACT;
	request.cluster = io_add_cluster(run->io, false);
	struct typed_answer answer = run_with_held_output(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	pid_t left = printed_pid(&answer);
	assert_int_equal(io_pending(run->io), 0);
	assert_int_equal(kill(left, 0), 0);
	kill(left, SIGKILL);
	run_until_process_is_gone(run, left);
	typed_answer_done(&answer);
}

static void cancelling_ends_the_whole_group(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("sleep 1000 & echo $!; wait", argv);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "\n");
	io_cancel(answer.job);
	assert_int_equal(io_pending(run->io), 1); /* the child, not the job */
	run_until_process_is_gone(run, printed_pid(&answer));
	run_until_idle(run);
	assert_false(answer.done);
	typed_answer_done(&answer);
}

static bool is_there(void *path)
{
	return access(path, F_OK) == 0;
}

/* Also what it has to say then, to nobody, does not end it. */
static void what_must_not_be_ended_half_way_goes_on(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	char begun[100];
	char done[100];
	char script[400];
	in_folder(run, "begun", begun, sizeof(begun));
	in_folder(run, "done", done, sizeof(done));
	snprintf(script, sizeof(script),
		 "touch %s; while [ -e %s ]; do sleep 0.01; done; echo a; echo b; touch %s", begun,
		 begun, done);
	const char *argv[4];
	struct request request = shell(script, argv);
	request.effect = EFFECT_ACT;
	request.cluster = io_add_cluster(run->io, false);
	request.outlives = true;
	ask(run, &answer, &request);
	run_until(run, is_there, begun);
	io_cancel(answer.job);
	io_run_advance(run, KILL_AFTER_MS);
	assert_int_equal(unlink(begun), 0);
	run_until(run, is_there, done);
	run_until_idle(run);
	typed_answer_done(&answer);
}

static void one_that_ignores_sigterm_is_killed_a_second_later(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("trap '' TERM; echo $$; exec sleep 1000", argv);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "\n");
	pid_t pid = printed_pid(&answer);
	io_cancel(answer.job);
	io_run_advance(run, KILL_AFTER_MS - 1);
	/* Only a live process can stop. */
	assert_int_equal(kill(pid, SIGSTOP), 0);
	assert_int_equal(wait_for_child(), CLD_STOPPED);
	io_run_advance(run, 1);
	run_until_process_is_gone(run, pid);
	run_until_idle(run);
	assert_int_equal(waitpid(pid, NULL, WNOHANG), -1); /* it was collected */
	assert_int_equal(errno, ECHILD);
	typed_answer_done(&answer);
}

static void a_grandchild_that_ignores_sigterm_is_killed_too(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request =
		shell("trap '' TERM; sleep 1000 & trap - TERM; echo $!; wait", argv);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "\n");
	io_cancel(answer.job);
	assert_int_equal(wait_for_child(), CLD_KILLED);
	children_reap(run->io);
	io_run_advance(run, KILL_AFTER_MS);
	run_until_process_is_gone(run, printed_pid(&answer));
	run_until_idle(run);
	typed_answer_done(&answer);
}

static void one_that_is_stopped_heeds_sigterm(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char script[256];
	const char *argv[4];
	in_folder(run, "heard", path, sizeof(path));
	snprintf(script, sizeof(script), "trap ': > %s; exit' TERM; echo $$; kill -STOP $$", path);
	struct request request = shell(script, argv);
	request.timeout_ms = 300;
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "\n");
	assert_int_equal(wait_for_child(), CLD_STOPPED);
	io_run_assert_ends_after(&answer, 300);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	run_until_process_is_gone(run, printed_pid(&answer));
	assert_int_equal(access(path, F_OK), 0);
	typed_answer_done(&answer);
}

struct foreign {
	pid_t pid;
	int64_t looked;
};

/* Its state without collecting it. */
static bool foreign_has_ended(void *arg)
{
	struct foreign *foreign = arg;
	siginfo_t info = { 0 };
	foreign->looked++;
	return waitid(P_PID, (id_t)foreign->pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0 &&
	       info.si_pid == foreign->pid;
}

static void children_of_others_are_left_to_them(void **state)
{
	struct io_run *run = *state;
	struct foreign foreign = { .pid = fork() };
	if (foreign.pid == 0)
		_exit(33);
	run_until(run, foreign_has_ended, &foreign);
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "exit 1"); /* SIGCHLD, for certain */
	assert_int_equal(answer.outcome.exit_status, 1);
	int status = 0;
	assert_int_equal(waitpid(foreign.pid, &status, 0), foreign.pid);
	assert_int_equal(WEXITSTATUS(status), 33);
}

static void a_status_that_others_took_is_unknown(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("echo out; exit 4", argv);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	int status = 0;
	assert_true(waitpid(-1, &status, 0) > 0); /* somebody waits for any child */
	run_until_done(run, &answer);
	assert_int_equal(answer.outcome.exit_status, -1);
	assert_int_equal(answer.outcome.signal, 0);
	assert_string_equal(answer.data.data, "out\n");
	typed_answer_done(&answer);
}

static void the_end_of_the_engine_leaves_no_child(void **state)
{
	struct io_run *run = *state;
	const char *argv[2][4];
	struct request polite = shell("echo $$; exec sleep 1000", argv[0]);
	struct request stubborn = shell("trap '' TERM; echo $$; exec sleep 1000", argv[1]);
	struct typed_answer answers[2] = { 0 };
	ask(run, &answers[0], &polite);
	ask(run, &answers[1], &stubborn);
	run_until_output(&answers[0], "\n");
	run_until_output(&answers[1], "\n");
	io_run_freeze(run, false); /* io_free() waits for the children */
	io_free(run->io);
	run->io = NULL;
	assert_int_equal(waitpid(-1, NULL, WNOHANG), -1);
	assert_int_equal(errno, ECHILD);
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(kill(printed_pid(&answers[i]), 0), -1);
		assert_false(answers[i].done);
		typed_answer_done(&answers[i]);
	}
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_child_that_hangs_ends_at_the_deadline),
		IO_TEST(closing_the_output_is_not_the_end),
		IO_TEST(a_complete_answer_does_not_wait_for_the_exit),
		IO_TEST(output_that_is_held_open_is_not_waited_for),
		IO_TEST(what_came_before_the_end_is_not_lost),
		IO_TEST(errors_that_are_held_open_are_not_waited_for),
		IO_TEST(what_an_acting_command_left_behind_stays),
		IO_TEST(cancelling_ends_the_whole_group),
		IO_TEST(what_must_not_be_ended_half_way_goes_on),
		IO_TEST(one_that_ignores_sigterm_is_killed_a_second_later),
		IO_TEST(a_grandchild_that_ignores_sigterm_is_killed_too),
		IO_TEST(one_that_is_stopped_heeds_sigterm),
		IO_TEST(children_of_others_are_left_to_them),
		IO_TEST(a_status_that_others_took_is_unknown),
		IO_TEST(the_end_of_the_engine_leaves_no_child),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
