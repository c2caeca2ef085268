/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/display/display.h"

#include <errno.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/io/main_loop.h"
#include "base/mem.h"

static void (*restore_terminal)(void);
static int real_stderr = -1;
static int kept_stderr = -1;
static unsigned char handler_stack[64 * 1024];

/* Copies what was kept aside; safe in a signal handler. */
static void show_kept(void)
{
	char buffer[4096];
	if (kept_stderr == -1)
		return;
	lseek(kept_stderr, 0, SEEK_SET);
	for (;;) {
		ssize_t len = read(kept_stderr, buffer, sizeof(buffer));
		if (len == -1 && errno == EINTR)
			continue;
		if (len <= 0 || write(real_stderr, buffer, (size_t)len) == -1)
			break;
	}
	dup2(real_stderr, STDERR_FILENO);
	close(kept_stderr);
	kept_stderr = -1;
}

/* Whether a signal ends a program that does nothing about it. Which ones there are depends on the system; few do not. */
static bool is_fatal(int signal)
{
	static const int others[] = { SIGCHLD, SIGCONT, SIGSTOP, SIGTSTP,
				      SIGTTIN, SIGTTOU, SIGURG,  SIGWINCH };
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		if (others[i] == signal)
			return false;
	}
	return true;
}

static void on_fatal(int signal)
{
	/* The handler was reset when it was entered, so that raising ends the program as it should. */
	restore_terminal();
	show_kept();
	raise(signal);
}

void crash_restore(void)
{
	if (restore_terminal == NULL)
		return;
	restore_terminal();
	show_kept();
}

void crash_guard(void (*restore)(void))
{
	restore_terminal = restore;
	die_set_hook(crash_restore);

	const stack_t stack = { .ss_sp = handler_stack, .ss_size = sizeof(handler_stack) };
	sigaltstack(&stack, NULL);
	struct sigaction action = {
		.sa_handler = on_fatal,
		.sa_flags = (int)(SA_RESETHAND | SA_ONSTACK | SA_NODEFER),
	};
	sigemptyset(&action.sa_mask);
	for (int signal = 1; signal <= SIGRTMAX; signal++) {
		struct sigaction before;
		/* One that was ignored from the start, as by nohup, ends nothing. */
		if (is_fatal(signal) && !main_loop_owns_signal(signal) &&
		    sigaction(signal, NULL, &before) == 0 && before.sa_handler != SIG_IGN)
			sigaction(signal, &action, NULL);
	}

	real_stderr = dup(STDERR_FILENO);
	kept_stderr = memfd_create("holter-stderr", MFD_CLOEXEC);
	if (real_stderr != -1 && kept_stderr != -1)
		dup2(kept_stderr, STDERR_FILENO);
}

void crash_unguard(void)
{
	if (restore_terminal == NULL)
		return;
	show_kept();
	if (real_stderr != -1)
		close(real_stderr);
	real_stderr = -1;
	for (int number = 1; number <= SIGRTMAX; number++) {
		struct sigaction now;
		/* The loop has taken some over. */
		if (sigaction(number, NULL, &now) == 0 && now.sa_handler == on_fatal)
			signal(number, SIG_DFL);
	}
	die_set_hook(NULL);
	restore_terminal = NULL;
}
