/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Pauses the event loop and the screen while the user answers a prompt on the terminal. */

#include "base/io/tty_prompt.h"

#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/signalfd.h>
#include <termios.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/io/list.h"
#include "base/io/wait.h"
#include "base/text.h"

/* As long as sshd's LoginGraceTime. */
#define PATIENCE_MS 120000

#define KEEP_ALIVE_MS 5000

static bool is_enabled;
static int64_t window_end_ms = INT64_MAX; /* monotonic */
static struct tty_prompt_screen screen;
static bool is_screen_in_use;

static struct {
	int64_t begun_ms; /* monotonic */
	struct termios modes; /* these two as they were before */
	sigset_t mask;
	int tty; /* the console holds standard error back */
	int signals; /* readable while one that ends holter is pending */
} current;

void tty_prompt_enable(void)
{
	is_enabled = isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

bool tty_prompt_is_enabled(void)
{
	return is_enabled;
}

void tty_prompt_set_window(int64_t ms)
{
	window_end_ms = clock_mono_ms() + ms;
}

void tty_prompt_set_screen(struct tty_prompt_screen new_screen)
{
	screen = new_screen;
	is_screen_in_use = false;
}

void tty_prompt_note_key(void)
{
	is_screen_in_use = true;
}

bool tty_prompt_is_possible(bool is_for_action)
{
	return is_enabled && tcgetpgrp(STDIN_FILENO) == getpgrp() &&
	       (is_for_action || clock_mono_ms() < window_end_ms);
}

static void tty_prompt_block_signals(void)
{
	static const int fatal[] = { SIGHUP, SIGINT, SIGQUIT, SIGTERM };
	sigset_t blocked;
	sigemptyset(&blocked);
	for (size_t i = 0; i < ARRAY_SIZE(fatal); i++)
		sigaddset(&blocked, fatal[i]);
	current.signals = signalfd(-1, &blocked, SFD_CLOEXEC);
	sigaddset(&blocked, SIGTTOU); /* taking the terminal back would stop us */
	sigprocmask(SIG_BLOCK, &blocked, &current.mask);
}

static void tty_prompt_set_modes(bool echoes)
{
	struct termios modes = current.modes;
	modes.c_iflag |= ICRNL;
	modes.c_lflag |= ICANON;
	if (!echoes)
		modes.c_lflag &= ~(tcflag_t)ECHO;
	modes.c_cc[VSUSP] = _POSIX_VDISABLE;
	/* Keys that were meant for the console must not become a wrong password. */
	tcsetattr(STDIN_FILENO, TCSAFLUSH, &modes);
}

void tty_prompt_begin(bool echoes)
{
	tty_prompt_block_signals();
	current.begun_ms = clock_mono_ms();
	current.tty = open("/dev/tty", O_RDWR | O_CLOEXEC);
	if (screen.suspend != NULL)
		screen.suspend(screen.user);
	tcgetattr(STDIN_FILENO, &current.modes);
	tty_prompt_set_modes(echoes);
}

void tty_prompt_end(void)
{
	tcsetpgrp(STDIN_FILENO, getpgrp());
	/* Nor may half a password reach the console or the shell. */
	tcsetattr(STDIN_FILENO, TCSAFLUSH, &current.modes);
	clock_skip(clock_mono_ms() - current.begun_ms);
	if (is_screen_in_use) {
		sigset_t interrupt;
		sigemptyset(&interrupt);
		sigaddset(&interrupt, SIGINT);
		sigtimedwait(&interrupt, NULL, &(struct timespec){ 0 });
	}
	if (screen.resume != NULL)
		screen.resume(screen.user);
	close_fd(&current.tty);
	close_fd(&current.signals);
	sigprocmask(SIG_SETMASK, &current.mask, NULL);
}

void tty_prompt_print(const char *format, ...)
{
	va_list args;
	va_start(args, format);
	vdprintf(current.tty, format, args);
	va_end(args);
}

void tty_prompt_clean(char *text, size_t len)
{
	for (size_t at = 0, size; at < len; at += size) {
		uint32_t code = 0;
		size = text[at] == '\0' ? 1 : text_next(text + at, &code);
		/* A carriage return alone would let a host overwrite its name in a prompt. */
		const bool ends_line = code == '\n' || (code == '\r' && text[at + 1] == '\n');
		if (!ends_line && code != '\t' &&
		    (text_code_is_unsafe(code) || (size == 1 && code > 0x7F)))
			memset(text + at, '?', size);
	}
}

void tty_prompt_take_back(bool echoes)
{
	tcsetpgrp(STDIN_FILENO, getpgrp());
	tty_prompt_set_modes(echoes);
}

void tty_prompt_hand_over(pid_t group)
{
	tcsetpgrp(STDIN_FILENO, group);
	kill(-group, SIGCONT); /* it may have touched the terminal already */
}

bool tty_prompt_wait(struct io *io, struct pollfd *fds, size_t count)
{
	struct pollfd all[1 + TTY_PROMPT_FDS_MAX] = { { .fd = current.signals, .events = POLLIN } };
	assert(count <= TTY_PROMPT_FDS_MAX);
	memcpy(all + 1, fds, count * sizeof(*fds));
	while (all[0].revents == 0 && clock_mono_ms() - current.begun_ms < PATIENCE_MS) {
		stream_keep_all_alive(io);
		if (poll(all, 1 + count, KEEP_ALIVE_MS) > 0 && all[0].revents == 0) {
			memcpy(fds, all + 1, count * sizeof(*fds));
			return true;
		}
	}
	if (all[0].revents == 0)
		tty_prompt_print("\n[holter] timed out\n");
	window_end_ms = 0;
	return false;
}

ssize_t tty_prompt_read(struct io *io, char *line, size_t size)
{
	struct pollfd keys = { .fd = current.tty, .events = POLLIN };
	if (current.tty == -1 || !tty_prompt_wait(io, &keys, 1))
		return -1;
	/* A pager may have taken the line, and no signal would end a wait here. */
	fcntl(current.tty, F_SETFL, O_NONBLOCK);
	window_end_ms = MAX(window_end_ms, current.begun_ms + TTY_PROMPT_WINDOW_MS);
	return read(current.tty, line, size);
}

void tty_prompt_interrupt(void)
{
	window_end_ms = 0;
	kill(getpid(), SIGINT);
}
