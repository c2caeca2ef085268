/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A signal ends the process, so each scenario runs in a child. */

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/io/main_loop.h"
#include "support/test.h"

#define EXIT_SURVIVED 42

static struct main_loop loop;

/* Also asserts that the scenario leaves no private directory. */
static int exit_status_of(void (*scenario)(void))
{
	char runtime[] = "/tmp/holter-test-loop-XXXXXX";
	int status;
	assert_non_null(mkdtemp(runtime));
	fflush(stdout);
	const pid_t child = fork();
	if (child == 0) {
		setenv("XDG_RUNTIME_DIR", runtime, 1);
		struct folder *dir = folder_new(NULL);
		folder_write(dir, "cib.xml", "<cib/>", 6, NULL);
		scenario();
		folder_free(dir);
		_exit(EXIT_SURVIVED);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(rmdir(runtime), 0);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static void signal_after_the_loop(void)
{
	main_loop_init(&loop, true);
	main_loop_done(&loop);
	raise(SIGINT);
}

static void signal_during_cleanup(void)
{
	main_loop_init_graceful(&loop, true, &(struct main_loop_shutdown){ 0 });
	raise(SIGTERM);
	main_loop_done(&loop);
}

static void no_signal_is_lost_after_a_loop(void **state)
{
	assert_int_equal(exit_status_of(signal_after_the_loop), 128 + SIGINT);
	assert_int_equal(exit_status_of(signal_during_cleanup), 128 + SIGTERM);
}

static void signal_during_a_computation(void)
{
	main_loop_init_graceful(&loop, true, &(struct main_loop_shutdown){ 0 });
	const int64_t end_us = clock_cpu_us() + 5000000;
	raise(SIGTERM);
	while (clock_cpu_us() < end_us)
		continue;
}

static void a_long_computation_is_cut_short(void **state)
{
	assert_int_equal(exit_status_of(signal_during_a_computation), 128 + SIGTERM);
}

static void sigint_of_a_child(void)
{
	main_loop_init_graceful(&loop, true, &(struct main_loop_shutdown){ 0 });
	main_loop_ignore_sigint(true);
	raise(SIGINT);
	if (alarm(0) != 0)
		abort();
	raise(SIGTERM);
	raise(SIGINT);
	main_loop_run(&loop);
	if (loop.signal != SIGTERM)
		abort();
	main_loop_done(&loop);
}

static void an_ignored_sigint_neither_begins_nor_cancels_a_shutdown(void **state)
{
	assert_int_equal(exit_status_of(sigint_of_a_child), EXIT_SURVIVED);
}

/* As `holter fix` does if a job finishes while it is being stopped. */
static void another_loop_after_a_signal(void)
{
	main_loop_init_graceful(&loop, true, &(struct main_loop_shutdown){ 0 });
	raise(SIGINT);
	main_loop_run(&loop);
	main_loop_done(&loop);
	main_loop_init(&loop, true);
}

static void no_work_begins_after_a_signal(void **state)
{
	assert_int_equal(exit_status_of(another_loop_after_a_signal), 128 + SIGINT);
}

static void hang(void)
{
	sleep(60);
	_exit(EXIT_SURVIVED);
}

static void signal_with_a_hung_hook(void)
{
	main_loop_init_graceful(&loop, true, &(struct main_loop_shutdown){ .abandon = hang });
	main_loop_done(&loop);
	raise(SIGTERM);
}

static void a_blocked_terminal_does_not_keep_the_process(void **state)
{
	assert_int_equal(exit_status_of(signal_with_a_hung_hook), 128 + SIGTERM);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_signal_is_lost_after_a_loop),
		cmocka_unit_test(a_long_computation_is_cut_short),
		cmocka_unit_test(an_ignored_sigint_neither_begins_nor_cancels_a_shutdown),
		cmocka_unit_test(no_work_begins_after_a_signal),
		cmocka_unit_test(a_blocked_terminal_does_not_keep_the_process),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
