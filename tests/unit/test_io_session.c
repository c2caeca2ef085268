/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sessions on this host, with the real loader and reader. test_sent.py adds sshd and sudo. */

#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/io/list.h"
#include "base/io/loader.h"
#include "base/program.h"
#include "base/session_wire.h"
#include "support/io_run.h"
#include "support/test.h"

#define MINUTE_MS ((int64_t)60000)

static struct arena *arena;
static const char *old_path;
static const char *directories[2];

static const char *path_of(const struct io_run *run, const char *name)
{
	return arena_printf(arena, "%s/%s", run->dir, name);
}

static void fake(const struct io_run *run, const char *program, const char *script)
{
	const char *text = arena_printf(arena, "#!/bin/sh\n%s\n", script);
	write_file(path_of(run, program), text, strlen(text), 0755);
}

/* The login is an ordinary user, whose sudo allows everything. */
static int setup(void **state)
{
	io_run_setup(state);
	const struct io_run *run = *state;
	arena = arena_new();
	old_path = arena_strdup(arena, getenv("PATH"));
	setenv("PATH", arena_printf(arena, "%s:%s", run->dir, old_path), 1);
	fake(run, "id", "echo 1000");
	fake(run, "sudo", "shift; [ $1 = -l ] || exec \"$@\"");
	directories[0] = run->dir;
	io_use_readers(run->io, directories, true);

	/* The images of a bundle are in BUNDLE/libexec/holter/readers. */
	struct typed_answer answer = { 0 };
	run_script(*state, &answer,
		   arena_printf(arena,
				"b=$(realpath \"$HOLTER_BUILDDIR\"); cd %s; mkdir -p "
				"libexec/holter/readers; "
				"ln -s \"$b\"/readers/* libexec/holter/readers",
				run->dir));
	typed_answer_done(&answer);
	setenv("HOLTER_STARTED_BY", path_of(run, "bin/holter"), 1);
	program_begin();
	return 0;
}

static int teardown(void **state)
{
	setenv("PATH", old_path, 1);
	arena_free(arena);
	return io_run_teardown(state);
}

static struct request in_session(const char *script)
{
	static const char *const plain[] = { "printf", "plain", NULL };
	struct request request = shell(script, arena_array(arena, 4, sizeof(char *)));
	request.reader = request.argv;
	request.argv = plain;
	return request;
}

/* Runs a helper, which only prints its usage. Returns whether the plain command ran instead. */
static bool falls_back(struct io_run *run)
{
	static const char *const helper[] = { "holter-haproxy-ask", NULL };
	struct request request = in_session("");
	request.reader = helper;
	struct typed_answer answer = answer_to(run, &request);
	const bool is_plain = answer.outcome.bytes == strlen("plain");
	assert_true(is_plain || strstr(answer.outcome.stderr_text, "usage: ") != NULL);
	typed_answer_done(&answer);
	return is_plain;
}

static void a_command_keeps_its_input_output_and_status(void **state)
{
	static const char *const env[] = { "WORD=a\tb\n", NULL };
	static char payload[300000];
	unsigned seed = 7;
	assert_false(falls_back(*state));
	for (int round = 0; round < 8; round++) {
		struct request request =
			in_session("cat; printf %s \"$WORD$(nice)\" >&2; exit 200");
		request.env = env;
		request.nice = 20;
		request.payload = payload;
		request.payload_len = 1 + (size_t)rand_r(&seed) % sizeof(payload);
		for (size_t i = 0; i < request.payload_len; i++)
			payload[i] = "07\t\nx\xff"[rand_r(&seed) % 7];
		struct typed_answer answer = answer_to(*state, &request);
		assert_int_equal(answer.data.len, request.payload_len);
		assert_memory_equal(answer.data.data, payload, request.payload_len);
		assert_string_equal(answer.outcome.stderr_text, "a\tb\n19");
		assert_int_equal(answer.outcome.exit_status, 200);
		typed_answer_done(&answer);
	}
}

static void a_deadline_ends_the_whole_command_but_no_other(void **state)
{
	struct request stream = in_session("printf '2\\nu'; printf p; cat");
	struct request hung = in_session("trap '' TERM; sleep 1000 & echo $!; wait");
	struct typed_answer frames = { 0 };
	struct typed_answer answer = { 0 };
	stream.kind = REQUEST_STREAM;
	hung.timeout_ms = 2000;
	assert_false(falls_back(*state));
	ask(*state, &frames, &stream);
	ask(*state, &answer, &hung);
	run_until_output(&answer, "\n");
	io_run_assert_ends_after(&answer, hung.timeout_ms);
	run_until_process_is_gone(*state, printed_pid(&answer));
	assert_true(session_send(frames.job, "1\nx", 3));
	run_until_output(&frames, "[2:up][1:x]");
	io_cancel(frames.job);
	typed_answer_done(&frames);
	typed_answer_done(&answer);
}

static void a_reader_that_keeps_exiting_is_given_up(void **state)
{
	struct io_run *run = *state;
	struct request stream = in_session("printf '1\\nx'; read x; kill $PPID; cat");
	stream.kind = REQUEST_STREAM;
	for (int round = 0; round < 3; round++) {
		struct typed_answer answer = { 0 };
		assert_false(falls_back(run));
		ask(run, &answer, &stream);
		run_until_output(&answer, "x");
		session_send(answer.job, "\n", 1);
		run_until_done(run, &answer);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		typed_answer_done(&answer);
	}
	assert_true(falls_back(run));
	assert_int_equal(io_reader_state(run->io, NULL), READER_FAILED);
}

static void a_hung_reader_is_always_replaced(void **state)
{
	struct request request = in_session("echo $PPID");
	request.timeout_ms = 6000;
	for (int round = 0; round < 4; round++) {
		assert_false(falls_back(*state));
		struct typed_answer answer = answer_to(*state, &request);
		kill(printed_pid(&answer), SIGSTOP);
		typed_answer_done(&answer);
		/* Only at the second timeout is a heartbeat overdue. */
		io_run_time_out(*state, &request);
		io_run_time_out(*state, &request);
		run_until_idle(*state);
	}
}

static void each_obstacle_has_its_state_and_is_not_retried_at_once(void **state)
{
	static const struct {
		const char *program;
		const char *script;
		enum reader_state state;
	} rows[] = {
		/* Each is met before those above it. */
		{ "uname", "echo newer", READER_FAILED },
		{ "head", "exit 1", READER_NO_SPACE },
		{ "chmod", "", READER_EXEC_DENIED },
		{ "env", "exit 126", READER_SUDO_NOEXEC },
		{ "sudo", "echo sudo: sorry, you must have a tty >&2; exit 1", READER_SUDO_TTY },
		{ "sudo", "exit 1", READER_NO_SUDO },
		{ "uname", "echo vax", READER_NO_IMAGE },
		{ "holter-service-ask", "", READER_INSTALLED },
	};
	struct io_run *run = *state;
	fake(run, "libexec/holter/readers/newer", "printf '16\\nholter-session 2'; read x");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		fake(run, rows[i].program, rows[i].script);
		assert_true(falls_back(run));
		run_until_idle(run);
		assert_int_equal(io_reader_state(run->io, NULL), rows[i].state);
		io_run_advance(run, 9 * MINUTE_MS);
		assert_true(falls_back(run));
		assert_int_equal(io_pending(run->io), 0);
		io_run_advance(run, MINUTE_MS);
	}
}

/* The node gets another CPU, whose image is this machine's, compressed and piped through `filter`. */
static void use_compressed_image(struct io_run *run, const char *filter)
{
	struct typed_answer answer = { 0 };
	run_script(run, &answer,
		   arena_printf(arena, "cd %s; gzip -1 <$(uname -m) | %s >other.gz",
				path_of(run, "libexec/holter/readers"), filter));
	typed_answer_done(&answer);
	fake(run, "uname", "echo other");
}

static void a_compressed_image_is_sent_unpacked(void **state)
{
	struct io_run *run = *state;
	use_compressed_image(run, "cat");
	assert_false(falls_back(run));
	assert_int_equal(io_reader_state(run->io, NULL), READER_SENT);
}

static void a_truncated_image_is_not_sent(void **state)
{
	struct io_run *run = *state;
	use_compressed_image(run, "head -c 9999");
	assert_true(falls_back(run));
	assert_int_equal(io_reader_state(run->io, NULL), READER_FAILED);
	assert_non_null(strstr(io_reader_detail(run->io, NULL), "truncated"));
}

static void sending_can_be_turned_off(void **state)
{
	struct io_run *run = *state;
	io_use_readers(run->io, directories, false);
	assert_true(falls_back(run));
	assert_int_equal(io_reader_state(run->io, NULL), READER_DISABLED);
}

static void a_read_only_cluster_gets_no_action(void **state)
{
	struct io_run *run = *state;
	struct request request = in_session("true");
	struct error err;
	request.effect = EFFECT_ACT;
	request.cluster = io_add_cluster(run->io, true);
	assert_false(falls_back(run));
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
}

/* The loader's input is closed after a command's payload, and stays silent in a stream. */
static void a_partial_image_never_runs(void **state)
{
	static const char input[] = "21\n#!/bin/sh\nexit 42\n\n\n\n";
	const size_t cuts[] = { 0, 1, 3, strlen(input) - 1 };
	struct request command = request_in_background(
		loader_argv(LOADER_TRIES_SUDO, directories, 600, arena), AMPLE_MS, AMPLE_BYTES);
	const struct request stream = { .kind = REQUEST_STREAM,
					.argv = loader_argv(LOADER_TRIES_SUDO, directories, 1,
							    arena),
					.max_bytes = AMPLE_BYTES };
	struct typed_answer answer = { 0 };
	command.payload = input;
	for (size_t i = 0; i < ARRAY_SIZE(cuts); i++) {
		command.payload_len = cuts[i];
		answer = answer_to(*state, &command);
		assert_int_equal(answer.outcome.exit_status, 1);
		typed_answer_done(&answer);
		answer = (struct typed_answer){ 0 };
		ask(*state, &answer, &stream);
		stream_send(answer.job, input, cuts[i]);
		run_until_done(*state, &answer);
		assert_int_equal(answer.outcome.exit_status, 124);
		typed_answer_done(&answer);
	}
	command.payload_len = strlen(input);
	answer = answer_to(*state, &command);
	assert_int_equal(answer.outcome.exit_status, 42);
	typed_answer_done(&answer);
}

/* Its input stays open, and nothing reads its output. The FIFO "held" is open in all processes. */
static void a_silent_connection_ends_the_reader_and_its_commands(void **state)
{
	static const char words[] = "0\0sh\0-c\0trap '' TERM; sleep 1000 & yes";
	struct io_run *run = *state;
	struct bytes frame = { 0 };
	struct typed_answer answer = { 0 };
	session_wire_write(&frame, 1, SESSION_RUN, words, sizeof(words));
	write_file(path_of(run, "frame"), frame.data, frame.len, 0600);
	run_script(
		run, &answer,
		arena_printf(arena,
			     "cd %s; mkfifo in out held; exec 4<>in 5<>out; cat frame >&4; "
			     "libexec/holter/readers/$(uname -m) holter-session 1 <&4 >&5 6>held "
			     "& cat held; wait $!",
			     run->dir));
	assert_int_equal(answer.outcome.exit_status, 128 + SIGALRM);
	typed_answer_done(&answer);
	bytes_done(&frame);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_command_keeps_its_input_output_and_status),
		TEST(a_deadline_ends_the_whole_command_but_no_other),
		TEST(a_reader_that_keeps_exiting_is_given_up),
		TEST(a_hung_reader_is_always_replaced),
		TEST(each_obstacle_has_its_state_and_is_not_retried_at_once),
		TEST(a_compressed_image_is_sent_unpacked),
		TEST(a_truncated_image_is_not_sent),
		TEST(sending_can_be_turned_off),
		TEST(a_read_only_cluster_gets_no_action),
		TEST(a_partial_image_never_runs),
		TEST(a_silent_connection_ends_the_reader_and_its_commands),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
