/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Children: how they are started, what they say, and all the ways in which they end or do not. */

#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "support/io_run.h"
#include "support/test.h"

static void output_errors_and_status_come_apart(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "echo good; echo bad >&2; exit 102");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 102);
	assert_int_equal(answer.outcome.signal, 0);
	assert_int_equal(answer.outcome.bytes, 5);
	assert_string_equal(answer.outcome.stderr_text, "bad\n");
	assert_string_equal(answer.outcome.reason, "");
	assert_string_equal(answer.data.data, "good\n");
	assert_int_equal(io_pending(run->io), 0);
	typed_answer_done(&answer);
}

static void silence_is_an_answer(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "exit 0");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_int_equal(answer.outcome.bytes, 0);
	assert_int_equal(answer.pieces, 0);
}

static void death_by_a_signal_is_told(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "echo half; kill -SEGV $$");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.signal, SIGSEGV);
	assert_int_equal(answer.outcome.exit_status, -1);
	assert_string_equal(answer.data.data, "half\n");
	typed_answer_done(&answer);
}

static void a_program_that_is_not_there_is_named(void **state)
{
	struct io_run *run = *state;
	char plain[128];
	char reason[200];
	in_folder(run, "plain", plain, sizeof(plain));
	write_file(plain, "text", 4, 0644);
	const struct {
		const char *program;
		const char *says;
	} cases[] = {
		{ "holter-no-such-program", "holter-no-such-program: not found" },
		{ "/nowhere/crm_mon", "/nowhere/crm_mon: not found" },
		{ "/dev/null/crm_mon", "/dev/null/crm_mon: not found" },
		{ "/tmp/", "/tmp/: cannot be started: Permission denied" },
		{ "no\033[1mbody", "no\xef\xbf\xbd[1mbody: not found" },
		{ plain, reason },
	};
	snprintf(reason, sizeof(reason), "%s: cannot be started: Permission denied", plain);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *const argv[] = { cases[i].program, NULL };
		struct request request = { .kind = REQUEST_COMMAND,
					   .argv = argv,
					   .timeout_ms = AMPLE_MS,
					   .max_bytes = 100 };
		struct typed_answer answer = answer_to(run, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		assert_string_equal(answer.outcome.reason, cases[i].says);
		assert_int_equal(answer.outcome.exit_status, -1);
	}
}

/* A program "tool" that exits with 41, below a folder of PATH, and one that must not be found. */
static void programs_are_looked_up_on_path_and_never_here(void **state)
{
	struct io_run *run = *state;
	static const char script[] = "#!/bin/sh\nexit 41\n";
	static const char trap[] = "#!/bin/sh\nexit 42\n";
	char first[128];
	char second[128];
	char path[512];
	char here[4096];
	char *saved = strdup(getenv("PATH"));
	assert_non_null(getcwd(here, sizeof(here)));
	in_folder(run, "bin", second, sizeof(second));
	assert_int_equal(mkdir(second, 0700), 0);
	in_folder(run, "holter-tool", first, sizeof(first));
	write_file(first, trap, sizeof(trap) - 1, 0755);
	in_folder(run, "bin/holter-tool", second, sizeof(second));
	write_file(second, script, sizeof(script) - 1, 0755);

	snprintf(path, sizeof(path), ":/nowhere::%s/bin:", run->dir);
	setenv("PATH", path, 1);
	assert_int_equal(chdir(run->dir), 0);
	static const char *const argv[] = { "holter-tool", NULL };
	struct request request = {
		.kind = REQUEST_COMMAND, .argv = argv, .timeout_ms = AMPLE_MS, .max_bytes = 100
	};
	struct typed_answer answer = answer_to(run, &request);
	setenv("PATH", "::", 1);
	struct typed_answer unfound = { 0 };
	ask_and_wait(run, &unfound, &request);
	setenv("PATH", saved, 1);
	assert_int_equal(chdir(here), 0);
	free(saved);
	assert_int_equal(answer.outcome.exit_status, 41);
	assert_string_equal(unfound.outcome.reason, "holter-tool: not found");
}

static void the_language_is_forced_and_the_environment_kept(void **state)
{
	struct io_run *run = *state;
	setenv("LC_ALL", "de_DE.UTF-8", 1);
	setenv("LANGUAGE", "de", 1);
	setenv("TZ", "Asia/Tokyo", 1);
	setenv("HOLTER_KEPT", "yes", 1);
	setenv("HOLTER_OVER", "old", 1);
	static const char *const env[] = { "HOLTER_OVER=new", "CIB_file=/tmp/x y.xml", NULL };
	const char *argv[4];
	struct request request = shell("echo $LC_ALL,${LANGUAGE-none},$TZ,$HOLTER_KEPT,"
				       "$HOLTER_OVER,\"$CIB_file\"; env | grep -c '^TZ='",
				       argv);
	request.env = env;
	struct typed_answer answer = answer_to(run, &request);
	assert_string_equal(answer.data.data, "C.UTF-8,none,UTC,yes,new,/tmp/x y.xml\n1\n");
	typed_answer_done(&answer);

	static const char *const other[] = { "TZ=Europe/Berlin", NULL };
	request.env = other;
	struct typed_answer asked_for = { 0 };
	ask_and_wait(run, &asked_for, &request);
	assert_non_null(strstr(asked_for.data.data, "C.UTF-8,none,Europe/Berlin,"));
	typed_answer_done(&asked_for);
	unsetenv("LANGUAGE");
	unsetenv("HOLTER_KEPT");
	unsetenv("HOLTER_OVER");
	setenv("LC_ALL", "C.UTF-8", 1);
	setenv("TZ", "UTC", 1);
}

static void words_are_not_seen_by_a_shell(void **state)
{
	struct io_run *run = *state;
	static const char *const argv[] = { "printf", "<%s>",      "$HOME", "a b",
					    "*",      "; exit 1;", "",      NULL };
	struct request request = {
		.kind = REQUEST_COMMAND, .argv = argv, .timeout_ms = AMPLE_MS, .max_bytes = 1000
	};
	struct typed_answer answer = answer_to(run, &request);
	assert_string_equal(answer.data.data, "<$HOME><a b><*><; exit 1;><>");
	typed_answer_done(&answer);
}

static void a_child_starts_with_a_clean_slate(void **state)
{
	struct io_run *run = *state;
	sigset_t block;
	sigset_t before;
	int leak = open("/dev/null", O_RDONLY); /* close-on-exec was forgotten */
	assert_int_not_equal(leak, -1);
	sigemptyset(&block);
	sigaddset(&block, SIGUSR1);
	sigprocmask(SIG_BLOCK, &block, &before);
	signal(SIGUSR2, SIG_IGN);
	const char *argv[4];
	struct request request = shell("readlink /proc/$$/fd/0; ls /proc/$$/fd;"
				       "cut -d' ' -f5 /proc/$$/stat | grep -qx $$ && echo leads",
				       argv);
	/* A shell would change its signals itself. */
	static const char *const sed[] = { "sed", "-n", "s/^SigBlk:.//p; s/^SigIgn:.//p",
					   "/proc/self/status", NULL };
	struct request signals = request;
	signals.argv = sed;
	struct typed_answer answer = { 0 };
	struct typed_answer of_signals = { 0 };
	ask_and_wait(run, &answer, &request);
	ask_and_wait(run, &of_signals, &signals);
	sigprocmask(SIG_SETMASK, &before, NULL);
	signal(SIGUSR2, SIG_DFL);
	close(leak);

#ifdef HAVE_POSIX_SPAWN_FILE_ACTIONS_ADDCLOSEFROM_NP
	assert_string_equal(answer.data.data, "/dev/null\n0\n1\n2\nleads\n");
#else
	assert_non_null(strstr(answer.data.data, "/dev/null\n0\n1\n2\n"));
	assert_non_null(strstr(answer.data.data, "\nleads\n"));
#endif
	char *rest = NULL;
	assert_string_equal(strtok_r(of_signals.data.data, "\n", &rest), "0000000000000000");
	/* glibc ignores its own two signals, 32 and 33, which programs never see. */
	unsigned long long ignored = strtoull(strtok_r(NULL, "\n", &rest), NULL, 16);
	assert_int_equal(ignored & 0x7fffffff, 0);
	typed_answer_done(&answer);
	typed_answer_done(&of_signals);
}

static void a_child_gives_way_as_asked(void **state)
{
	struct io_run *run = *state;
	errno = 0;
	int own = getpriority(PRIO_PROCESS, 0);
	assert_int_equal(errno, 0);
	char expected[32];
	snprintf(expected, sizeof(expected), "%d\n", own + 7 < 19 ? own + 7 : 19);
	const char *argv[4];
	/* The level is set from outside, just after the start and before the input is written. */
	struct request request = shell("cat; nice", argv);
	request.payload = "";
	request.nice = 7;
	struct typed_answer answer = answer_to(run, &request);
	assert_string_equal(answer.data.data, expected);
	typed_answer_done(&answer);
}

static void a_flood_of_errors_blocks_nothing_and_its_first_part_is_kept(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer,
		   "printf 'first\\0line\\n' >&2; yes '\xc3\xa4\xc3\xa4' | head -c 3000001 >&2;"
		   "echo out");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "out\n");
	assert_memory_equal(answer.outcome.stderr_text, "first line\n\xc3\xa4", 13);
	size_t len = strlen(answer.outcome.stderr_text);
	assert_in_range(len, OUTCOME_STDERR_SIZE - 5, OUTCOME_STDERR_SIZE - 1);
	assert_int_not_equal((unsigned char)answer.outcome.stderr_text[len - 1], 0xc3);
	typed_answer_done(&answer);
}

static void a_large_answer_comes_whole(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "head -c 5000011 /dev/zero");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.bytes, 5000011);
	assert_true(answer.largest <= 65536);
	typed_answer_done(&answer);
}

/* More than a pipe holds, to one that reads it all, one that reads some, and one that reads nothing. */
static void what_it_is_given_is_its_standard_input(void **state)
{
	static const struct {
		const char *script;
		const char *said;
	} rows[] = {
		{ "wc -c | tr -d ' \\n'", "1000000" },
		{ "head -c 3", "xxx" },
		{ "exec <&-; sleep 0.1; echo deaf", "deaf\n" },
	};
	struct io_run *run = *state;
	const size_t len = 1000000;
	char *text = malloc(len);
	assert_non_null(text);
	memset(text, 'x', len);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *argv[4];
		struct typed_answer answer = { 0 };
		struct request request = shell(rows[i].script, argv);
		request.payload = text;
		request.payload_len = len;
		ask_and_wait(run, &answer, &request);
		assert_int_equal(answer.outcome.exit_status, 0);
		assert_int_equal(answer.data.len, strlen(rows[i].said));
		assert_memory_equal(answer.data.data, rows[i].said, answer.data.len);
		typed_answer_done(&answer);
	}
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = shell("wc -c | tr -d ' \\n'", argv);
	request.payload = "";
	ask_and_wait(run, &answer, &request);
	assert_memory_equal(answer.data.data, "0", 1);
	typed_answer_done(&answer);
	free(text);
}

static void a_flood_of_output_is_ended_at_the_limit(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = shell("echo $$; exec yes", argv);
	request.max_bytes = 300000;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_string_equal(answer.outcome.reason, "more than 300000 bytes");
	assert_true(answer.data.len <= 300000);
	run_until_process_is_gone(run, printed_pid(&answer));
	typed_answer_done(&answer);
}

#define MANY 40

static bool all_are_done(void *arg)
{
	const struct typed_answer *answers = arg;
	for (size_t i = 0; i < MANY; i++) {
		if (!answers[i].done)
			return false;
	}
	return true;
}

static void many_children_end_each_for_itself(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answers[MANY] = { 0 };
	const char *argv[MANY][4];
	struct request requests[MANY];
	char scripts[MANY][32];
	for (int i = 0; i < MANY; i++) {
		snprintf(scripts[i], sizeof(scripts[i]), "echo %d; exit %d", i * 7, i);
		requests[i] = shell(scripts[i], argv[i]);
		ask(run, &answers[i], &requests[i]);
	}
	assert_int_equal(io_pending(run->io), MANY);
	run_until(run, all_are_done, answers);
	for (int i = 0; i < MANY; i++) {
		char expected[16];
		snprintf(expected, sizeof(expected), "%d\n", i * 7);
		assert_int_equal(answers[i].outcome.exit_status, i);
		assert_string_equal(answers[i].data.data, expected);
		typed_answer_done(&answers[i]);
	}
	assert_int_equal(io_pending(run->io), 0);
}

static void no_descriptor_is_lost(void **state)
{
	struct io_run *run = *state;
	int before = dup(STDERR_FILENO);
	close(before);
	for (int i = 0; i < 30; i++) {
		struct typed_answer answer = { 0 };
		run_script(run, &answer, "echo x; echo y >&2");
		assert_int_equal(answer.outcome.exit_status, 0);
		typed_answer_done(&answer);
		static const char *const argv[] = { "holter-no-such-program", NULL };
		struct request request = { .kind = i % 2 == 0 ? REQUEST_COMMAND : REQUEST_STREAM,
					   .argv = argv,
					   .timeout_ms = AMPLE_MS,
					   .max_bytes = 10 };
		struct typed_answer missing = { 0 };
		ask_and_wait(run, &missing, &request);
	}
	int after = dup(STDERR_FILENO);
	close(after);
	assert_int_equal(after, before);
}

static void no_descriptors_left_is_a_reason(void **state)
{
	struct io_run *run = *state;
	struct rlimit saved;
	struct rlimit none;
	assert_int_equal(getrlimit(RLIMIT_NOFILE, &saved), 0);
	none = saved;
	int next = dup(STDERR_FILENO);
	close(next);
	none.rlim_cur = (rlim_t)next + 1; /* room for half a pipe */
	const char *argv[4];
	struct request request = shell("true", argv);
	struct typed_answer answer = { 0 };
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
	ask_and_wait(run, &answer, &request);
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &saved), 0);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_string_equal(answer.outcome.reason, "cannot create a pipe: Too many open files");
}

static void children_start_well_where_standard_descriptors_are_closed(void **state)
{
	struct io_run *run = *state;
	int saved = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 10);
	close(STDIN_FILENO); /* so that a pipe would get its number */
	struct typed_answer answer = { 0 };
	run_script(run, &answer, "echo out; echo err >&2; cat");
	if (saved != -1) {
		assert_int_equal(dup2(saved, STDIN_FILENO), STDIN_FILENO);
		close(saved);
	}
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_string_equal(answer.data.data, "out\n");
	assert_string_equal(answer.outcome.stderr_text, "err\n");
	typed_answer_done(&answer);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(output_errors_and_status_come_apart),
		IO_TEST(silence_is_an_answer),
		IO_TEST(death_by_a_signal_is_told),
		IO_TEST(a_program_that_is_not_there_is_named),
		IO_TEST(programs_are_looked_up_on_path_and_never_here),
		IO_TEST(the_language_is_forced_and_the_environment_kept),
		IO_TEST(words_are_not_seen_by_a_shell),
		IO_TEST(a_child_starts_with_a_clean_slate),
		IO_TEST(a_child_gives_way_as_asked),
		IO_TEST(a_flood_of_errors_blocks_nothing_and_its_first_part_is_kept),
		IO_TEST(a_large_answer_comes_whole),
		IO_TEST(what_it_is_given_is_its_standard_input),
		IO_TEST(a_flood_of_output_is_ended_at_the_limit),
		IO_TEST(many_children_end_each_for_itself),
		IO_TEST(no_descriptor_is_lost),
		IO_TEST(no_descriptors_left_is_a_reason),
		IO_TEST(children_start_well_where_standard_descriptors_are_closed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
