/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/tty.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#define DEFAULT_WIDTH  80
#define DEFAULT_HEIGHT 24
#define LARGEST        2000 /* columns or rows; more is a mistake of the terminal */
#define PATIENCE_MS    50
#define PATIENCE_TRIES 4

/* A signal handler may want to give the terminal back at any time: all it needs is here. */
static struct {
	volatile sig_atomic_t taken;
	int fd;
	int shared_flags; /* of the open file that the shell has too; -1 where ours is another */
	struct termios settings;
	char leave[TTY_LEAVE_SIZE];
	size_t leave_len;
} restore = { .fd = -1, .shared_flags = -1 };

static void write_patiently(int fd, const char *data, size_t len)
{
	for (int tries = 0; len > 0 && tries < PATIENCE_TRIES;) {
		ssize_t n = write(fd, data, len);
		if (n > 0) {
			data += n;
			len -= (size_t)n;
		} else if (n == -1 && errno == EAGAIN) {
			struct pollfd p = { .fd = fd, .events = POLLOUT };
			poll(&p, 1, PATIENCE_MS);
			tries++;
		} else if (n == 0 || errno != EINTR) {
			return;
		}
	}
}

void tty_write(const char *bytes, size_t len)
{
	if (restore.taken)
		write_patiently(restore.fd, bytes, len);
}

void tty_give_back(void)
{
	int saved_errno = errno;
	if (restore.taken) {
		restore.taken = 0;
		write_patiently(restore.fd, restore.leave, restore.leave_len);
		tcsetattr(restore.fd, TCSANOW, &restore.settings);
		if (restore.shared_flags != -1)
			fcntl(restore.fd, F_SETFL, restore.shared_flags);
	}
	errno = saved_errno;
}

int tty_open(struct error *err)
{
	char name[256];
	int tty = -1;
	assert(!restore.taken);
	if (!isatty(STDOUT_FILENO)) {
		error_set(err,
			  "standard output is not a terminal; for plain text, run holter status");
		return -1;
	}
	restore.shared_flags = -1;
	if (ttyname_r(STDOUT_FILENO, name, sizeof(name)) == 0)
		tty = open(name, O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC);
	if (tty == -1) {
		/* Another user's terminal, as after su: what we have is what the shell has. */
		tty = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
		restore.shared_flags = fcntl(STDOUT_FILENO, F_GETFL);
		if (tty == -1 || fcntl(tty, F_SETFL, restore.shared_flags | O_NONBLOCK) == -1) {
			error_set(err, "cannot use the terminal: %s", strerror(errno));
			tty_close(tty);
			return -1;
		}
	}
	return tty;
}

void tty_close(int tty)
{
	tty_give_back();
	if (restore.shared_flags != -1)
		fcntl(STDOUT_FILENO, F_SETFL, restore.shared_flags);
	restore.shared_flags = -1;
	if (tty != -1)
		close(tty);
}

void tty_set_leave(const char *bytes, size_t len)
{
	sig_atomic_t taken = restore.taken;
	restore.taken = 0;
	restore.leave_len = len < TTY_LEAVE_SIZE ? len : TTY_LEAVE_SIZE;
	memcpy(restore.leave, bytes, restore.leave_len);
	restore.taken = taken;
}

bool tty_take(int tty, struct error *err)
{
	struct termios settings;
	if (restore.taken)
		settings = restore.settings;
	else if (tcgetattr(tty, &settings) == -1)
		return error_set(err, "cannot read the terminal settings: %s", strerror(errno));
	restore.settings = settings;
	if (restore.shared_flags != -1)
		fcntl(tty, F_SETFL, restore.shared_flags | O_NONBLOCK);

	settings.c_iflag &= ~(tcflag_t)(IXON | ICRNL | INLCR | IGNCR | ISTRIP | BRKINT);
	/* curses reckons that a newline only moves down. */
	settings.c_oflag &= ~(tcflag_t)OPOST;
	settings.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ECHONL | IEXTEN);
	settings.c_cc[VMIN] = 1;
	settings.c_cc[VTIME] = 0;
	int rc;
	do {
		rc = tcsetattr(tty, TCSANOW, &settings);
	} while (rc == -1 && errno == EINTR);
	if (rc == -1)
		return error_set(err, "cannot set up the terminal: %s", strerror(errno));
	restore.fd = tty;
	restore.taken = 1;
	return true;
}

void tty_size(int tty, int *width, int *height)
{
	struct winsize size = { 0 };
	*width = DEFAULT_WIDTH;
	*height = DEFAULT_HEIGHT;
	if (ioctl(tty, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 && size.ws_row > 0) {
		*width = size.ws_col < LARGEST ? size.ws_col : LARGEST;
		*height = size.ws_row < LARGEST ? size.ws_row : LARGEST;
	}
}

bool tty_is_gone(int tty)
{
	struct pollfd p = { .fd = tty, .events = POLLIN };
	return poll(&p, 1, 0) == 1 && (p.revents & (POLLHUP | POLLERR | POLLNVAL)) != 0;
}
