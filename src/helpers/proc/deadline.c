/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Scales a helper's timeouts with --timeout, and exits when holter has gone away. */

#include "helpers/proc/deadline.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/num.h"

/* The usual limits suit this timeout. */
#define USUAL_TIMEOUT_MS 7000

/* sshd can take hours to notice that holter's host has died. */
#define TIMEOUT_MAX_S 600

static int64_t timeout_ms;
static volatile sig_atomic_t seconds_left;

void deadline_set_timeout(const char *ms)
{
	int64_t wanted_ms;
	if (num_i64(ms, 0, INT64_MAX, &wanted_ms))
		timeout_ms = MIN(wanted_ms, TIMEOUT_MAX_S * INT64_C(1000));
}

int64_t deadline_scale_ms(int64_t usual_ms)
{
	return MAX(usual_ms, usual_ms * timeout_ms / USUAL_TIMEOUT_MS);
}

int64_t deadline_half_ms(int64_t usual_ms)
{
	return MAX(usual_ms, timeout_ms / 2);
}

static void deadline_on_alarm(int number)
{
	const int error = errno;
	/* Without events, poll() reports only an error or a hangup. */
	struct pollfd output = { .fd = STDOUT_FILENO };
	if (seconds_left > 0 && poll(&output, 1, 0) == 0) {
		seconds_left--;
		alarm(1);
	} else {
		signal(number, SIG_DFL);
		raise(number);
	}
	errno = error;
}

void deadline_end_when_abandoned(unsigned least_s)
{
	const struct sigaction action = { .sa_handler = deadline_on_alarm, .sa_flags = SA_RESTART };
	seconds_left = TIMEOUT_MAX_S - (int)least_s;
	sigaction(SIGALRM, &action, NULL);
	alarm(least_s);
}
