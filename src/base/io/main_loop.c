/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets up a command's event loop, and cleans up on SIGTERM, SIGINT and SIGHUP. */

#include "base/io/main_loop.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/io/child.h"
#include "base/io/tty_prompt.h"
#include "base/mem.h"

/* Enough for a job to save its state, and then for its children to exit. */
#define SHUTDOWN_TIMEOUT_S 10

/* Enough to restore a terminal that is slow to read. */
#define ABANDON_TIMEOUT_S 2

/* CPU time in which the loop must take a signal. Elapsed time would punish a busy host. */
#define BUSY_LIMIT_US 250000

/* Shared with the signal handlers. A signal_watch only wakes the loop, which does not help a
 * process that is blocked elsewhere. */
static volatile struct {
	const struct main_loop *loop; /* the graceful one, or NULL */
	struct main_loop_shutdown shutdown;
	int wake_fd;
	sig_atomic_t signal; /* the last one; 0: no shutdown is under way */
	sig_atomic_t is_taken; /* by the loop */
	sig_atomic_t elapsed_s;
	int64_t signaled_cpu_us;
} graceful;

/* Without SA_RESTART, so that a blocked call returns. */
static void main_loop_catch(int signal, void (*handler)(int signal))
{
	struct sigaction action = { .sa_handler = handler };
	sigfillset(&action.sa_mask);
	sigaction(signal, &action, NULL);
}

static volatile sig_atomic_t exit_status;

static _Noreturn void main_loop_exit_now(UNUSED int alarm_signal)
{
	_exit(exit_status);
}

static _Noreturn void main_loop_exit(int signal)
{
	sigset_t blocked;
	sigfillset(&blocked);
	sigprocmask(SIG_SETMASK, &blocked, NULL);
	alarm(0);
	main_loop_catch(SIGALRM, SIG_IGN); /* discards a pending tick of the watchdog */
	exit_status = graceful.shutdown.is_service ? EXIT_SUCCESS : 128 + signal;
	child_abandon_all();
	folder_abandon_all();

	/* The hook writes to a terminal, which may never take another byte. */
	main_loop_catch(SIGALRM, main_loop_exit_now);
	sigdelset(&blocked, SIGALRM);
	sigprocmask(SIG_SETMASK, &blocked, NULL);
	alarm(ABANDON_TIMEOUT_S);
	if (graceful.shutdown.abandon != NULL)
		graceful.shutdown.abandon();
	_exit(exit_status);
}

/* Between two loops, nothing else would act on a signal that came during the first. */
static void main_loop_exit_if_signaled(void)
{
	if (graceful.loop != NULL || graceful.signal == 0)
		return;
	fflush(stdout);
	main_loop_exit(graceful.signal);
}

/* A terminal is kept, because its modes must be restored. */
static void main_loop_discard_if_full(int fd)
{
	struct stat st;
	struct pollfd output = { .fd = fd, .events = POLLOUT };
	if (fstat(fd, &st) == -1 || S_ISCHR(st.st_mode) || poll(&output, 1, 0) != 0)
		return;
	const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
	if (null == -1)
		return;
	dup2(null, fd);
	close(null);
}

/* Runs each second of a shutdown. */
static void main_loop_watchdog(UNUSED int alarm_signal)
{
	const int saved_errno = errno;
	const bool is_busy =
		!graceful.is_taken && clock_cpu_us() - graceful.signaled_cpu_us > BUSY_LIMIT_US;
	if (is_busy || graceful.elapsed_s++ == SHUTDOWN_TIMEOUT_S)
		main_loop_exit(graceful.signal);
	main_loop_discard_if_full(STDOUT_FILENO);
	main_loop_discard_if_full(STDERR_FILENO);
	alarm(1);
	errno = saved_errno;
}

static void main_loop_on_signal(int signal)
{
	if (graceful.loop == NULL)
		main_loop_exit(signal);
	const int saved_errno = errno;
	const bool is_first = graceful.signal == 0;
	graceful.signal = signal;
	if (is_first) {
		graceful.signaled_cpu_us = clock_cpu_us();
		main_loop_catch(SIGALRM, main_loop_watchdog);
		main_loop_watchdog(SIGALRM);
	}
	eventfd_write(graceful.wake_fd, 1);
	errno = saved_errno;
}

bool main_loop_owns_signal(int signal)
{
	if (signal == SIGALRM)
		return graceful.signal != 0;
	return signal == SIGTERM || signal == SIGINT || signal == SIGHUP;
}

void main_loop_ignore_sigint(bool ignore)
{
	main_loop_catch(SIGINT, ignore ? SIG_IGN : main_loop_on_signal);
}

static int32_t main_loop_on_wake(int32_t fd, UNUSED int32_t revents, void *user)
{
	struct main_loop *loop = user;
	eventfd_t count;
	if (eventfd_read(fd, &count) == -1)
		return 0;
	graceful.is_taken = true;
	loop->signal = graceful.signal;
	if (graceful.shutdown.begin == NULL)
		main_loop_stop(loop);
	else
		graceful.shutdown.begin(graceful.shutdown.user, loop->signal);
	return 0;
}

static bool main_loop_ends_on_hangup(void)
{
	struct sigaction before;
	sigaction(SIGHUP, NULL, &before);
	const bool has_nohup = before.sa_handler == SIG_IGN;
	if (graceful.loop == NULL)
		return !has_nohup;
	/* Without a terminal, SIGHUP means "reopen the log", which happens anyway. */
	if (graceful.shutdown.is_service)
		return !has_nohup && (isatty(STDOUT_FILENO) || isatty(STDERR_FILENO));
	return true;
}

void main_loop_init(struct main_loop *loop, bool read_only)
{
	main_loop_exit_if_signaled();
	*loop = (struct main_loop){ .qb = qb_loop_create() };
	loop->io = io_new(loop->qb, read_only);
	main_loop_catch(SIGTERM, main_loop_on_signal);
	main_loop_catch(SIGINT, main_loop_on_signal);
	main_loop_catch(SIGHUP, main_loop_ends_on_hangup() ? main_loop_on_signal : SIG_IGN);
}

void main_loop_init_graceful(struct main_loop *loop, bool read_only,
			     const struct main_loop_shutdown *shutdown)
{
	main_loop_exit_if_signaled();
	graceful.wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (graceful.wake_fd == -1)
		die("cannot create a descriptor for signals: %s", strerror(errno));
	graceful.shutdown = *shutdown;
	graceful.loop = loop;
	if (shutdown->is_service)
		tty_prompt_set_window(TTY_PROMPT_WINDOW_MS);
	main_loop_init(loop, read_only);
	qb_loop_poll_add(loop->qb, QB_LOOP_HIGH, graceful.wake_fd, POLLIN, loop, main_loop_on_wake);
}

void main_loop_done(struct main_loop *loop)
{
	io_free(loop->io);
	qb_loop_destroy(loop->qb);
	if (graceful.loop != loop)
		return;
	graceful.loop = NULL;
	close(graceful.wake_fd);
	/* The caller's exit status does not reflect one that came after the loop had stopped. */
	if (!graceful.is_taken)
		main_loop_exit_if_signaled();
}

void main_loop_run(struct main_loop *loop)
{
	qb_loop_run(loop->qb);
}

void main_loop_stop(struct main_loop *loop)
{
	qb_loop_stop(loop->qb);
}
