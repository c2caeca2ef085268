/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes signals from their handler to the event loop. */

#include "base/io/signal_watch.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/mem.h"

struct signal_watch {
	qb_loop_t *loop;
	const int *signals;
	signal_watch_fn deliver;
	void *user;
	int fds[2]; /* a pipe of signal numbers */
	struct signal_watch *_Atomic next;
};

/* The signal handler walks this list, so each change is a single store. */
static struct signal_watch *_Atomic watches;

/* The first watch for a signal, starting at `watch`; or NULL. */
static const struct signal_watch *signal_watch_find(const struct signal_watch *watch, int signal)
{
	for (; watch != NULL; watch = watch->next) {
		for (const int *each = watch->signals; *each != 0; each++) {
			if (*each == signal)
				return watch;
		}
	}
	return NULL;
}

static void signal_watch_on_signal(int signal)
{
	const int saved_errno = errno;
	const unsigned char number = (unsigned char)signal;
	for (const struct signal_watch *watch = signal_watch_find(watches, signal); watch != NULL;
	     watch = signal_watch_find(watch->next, signal)) {
		/* It fails only if the pipe is full, which wakes the loop anyway. */
		UNUSED const ssize_t written = write(watch->fds[1], &number, 1);
	}
	errno = saved_errno;
}

static int32_t signal_watch_on_ready(int32_t fd, UNUSED int32_t revents, void *user)
{
	const struct signal_watch *watch = user;
	unsigned char number;
	if (read(fd, &number, 1) == 1)
		watch->deliver(watch->user, number);
	return 0;
}

struct signal_watch *signal_watch_new(qb_loop_t *loop, const int *signals, signal_watch_fn deliver,
				      void *user)
{
	struct signal_watch *watch = xcalloc(1, sizeof(*watch));
	watch->loop = loop;
	watch->signals = signals;
	watch->deliver = deliver;
	watch->user = user;
	if (pipe2(watch->fds, O_CLOEXEC | O_NONBLOCK) == -1)
		die("cannot create a pipe for signals: %s", strerror(errno));
	const int32_t rc = qb_loop_poll_add(loop, QB_LOOP_HIGH, watch->fds[0], POLLIN, watch,
					    signal_watch_on_ready);
	if (rc < 0)
		die("cannot watch for signals: %s", strerror(-rc));
	watch->next = watches;
	watches = watch;
	/* stdio drops its buffer when a write fails with EINTR. On a terminal, that can happen even
	 * if the write would not block. */
	struct sigaction action = { .sa_handler = signal_watch_on_signal, .sa_flags = SA_RESTART };
	sigemptyset(&action.sa_mask);
	for (const int *each = signals; *each != 0; each++)
		sigaction(*each, &action, NULL);
	return watch;
}

void signal_watch_free(struct signal_watch *watch)
{
	if (watch == NULL)
		return;
	struct signal_watch *_Atomic *link = &watches;
	for (struct signal_watch *other = *link; other != watch; other = *link)
		link = &other->next;
	*link = watch->next;
	for (const int *each = watch->signals; *each != 0; each++) {
		if (signal_watch_find(watches, *each) == NULL)
			signal(*each, SIG_DFL);
	}
	qb_loop_poll_del(watch->loop, watch->fds[0]);
	close(watch->fds[0]);
	close(watch->fds[1]);
	free(watch);
}
