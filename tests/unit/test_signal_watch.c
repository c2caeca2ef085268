/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <signal.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "base/io/signal_watch.h"
#include "support/test.h"

static struct {
	qb_loop_t *loop;
	int signals[3];
	size_t count;
} seen;

static void note(void *user, int signal)
{
	if (seen.count < 3)
		seen.signals[seen.count++] = signal;
	if (seen.count == 3)
		qb_loop_stop(seen.loop);
}

static void signals_reach_the_loop_in_order(void **state)
{
	static const int watched[] = { SIGUSR1, SIGUSR2, 0 };
	static const int sent[] = { SIGUSR2, SIGUSR1, SIGUSR2 };
	seen.loop = qb_loop_create();
	struct signal_watch *watch = signal_watch_new(seen.loop, watched, note, NULL);
	signal_watch_free(
		signal_watch_new(seen.loop, watched, note, NULL)); /* leaves the first one */
	for (size_t i = 0; i < 3; i++)
		raise(sent[i]);
	raise(SIGUSR1); /* still queued at the end */
	assert_int_equal(seen.count, 0);
	qb_loop_run(seen.loop);
	assert_memory_equal(seen.signals, sent, sizeof(sent));
	signal_watch_free(watch);
	assert_true(signal(SIGUSR1, SIG_DFL) == SIG_DFL);
	qb_loop_destroy(seen.loop);
}

static void a_signal_does_not_fail_a_blocked_call(void **state)
{
	static const int watched[] = { SIGALRM, 0 };
	const struct itimerval signal_due = { .it_value.tv_usec = 10000 };
	const struct itimerspec data_due = { .it_value.tv_nsec = 50000000 };
	uint64_t expirations;
	qb_loop_t *loop = qb_loop_create();
	struct signal_watch *watch = signal_watch_new(loop, watched, note, NULL);
	const int fd = timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC);
	assert_int_equal(setitimer(ITIMER_REAL, &signal_due, NULL), 0);
	assert_int_equal(timerfd_settime(fd, 0, &data_due, NULL), 0);
	assert_int_equal(read(fd, &expirations, sizeof(expirations)), sizeof(expirations));
	close(fd);
	signal_watch_free(watch);
	qb_loop_destroy(loop);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(signals_reach_the_loop_in_order),
		cmocka_unit_test(a_signal_does_not_fail_a_blocked_call),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
