/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends one line to HAProxy's stats socket, and prints the answer: "holter-haproxy-ask /run/haproxy/admin.sock 'show info'". If
 * the socket refuses this user, continues as root, provided that the sudoers file allows exactly this. helpers/rights/rights.c has the
 * allowed lines; this program checks none. */

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/program.h"
#include "helpers/as_root.h"
#include "helpers/frame.h"
#include "helpers/reader.h"
#include "helpers/worker.h"
#include "model/sudo_wire.h"

/* The program that started this one may have no right to end it when it runs as root. */
#define DEADLINE_S 60

/* Just above what holter accepts. */
#define RESPONSE_MAX ((size_t)65 << 20)

static int holter_haproxy_connect(const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	if (strlen(path) >= sizeof(address.sun_path)) {
		errno = ENAMETOOLONG;
		return -1;
	}
	memcpy(address.sun_path, path, strlen(path) + 1);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd != -1 && connect(fd, (const struct sockaddr *)&address, sizeof(address)) == -1) {
		int error = errno;
		close(fd);
		errno = error;
		return -1;
	}
	return fd;
}

/* False with errno. The write side stays open: old versions of HAProxy end the conversation when it closes. */
static bool holter_haproxy_send(int fd, const char *line)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%s\n", line);
	bool sent = send(fd, text.data, text.len, MSG_NOSIGNAL) == (ssize_t)text.len;
	bytes_done(&text);
	return sent;
}

/* Sends the line, appends the response and closes `fd`, which may be -1. False with errno. */
static bool holter_haproxy_converse(int fd, const char *line, struct bytes *out)
{
	char piece[65536];
	if (fd == -1)
		return false;
	ssize_t n = holter_haproxy_send(fd, line) ? 1 : -1;
	while (n > 0 && (n = TEMP_FAILURE_RETRY(read(fd, piece, sizeof(piece)))) > 0) {
		bytes_append(out, piece, (size_t)n);
		if (out->len > RESPONSE_MAX) {
			errno = EMSGSIZE;
			n = -1;
		}
	}
	const int error = errno;
	close(fd);
	errno = error;
	return n == 0;
}

/* `user` is the argv of "--repeat SOCKET LINE". A site's own sudo rule may allow only single queries. */
static enum channel_reply holter_haproxy_answer(void *user, struct bytes *out)
{
	char **argv = user;
	if (holter_haproxy_converse(holter_haproxy_connect(argv[2]), argv[3], out))
		return CHANNEL_DONE;
	const int error = errno;
	if (error == EACCES) {
		worker_as_root(4, argv);
		return CHANNEL_DECLINED;
	}
	bytes_reset(out);
	bytes_printf(out, "%s: %s\n", argv[2], strerror(error));
	return CHANNEL_FAILED;
}

static int holter_haproxy_ask_once(int argc, char **argv)
{
	struct bytes response = { 0 };
	alarm(DEADLINE_S);
	int fd = holter_haproxy_connect(argv[1]);
	if (fd == -1 && errno == EACCES) {
		as_root(argc, argv);
		if (as_root_needs_tty())
			fputs(SUDO_WIRE_TTY "\n", stderr);
		errno = EACCES;
	}
	const bool is_answered = holter_haproxy_converse(fd, argv[2], &response);
	if (is_answered)
		frame_write(response.data, response.len);
	else
		fprintf(stderr, "%s: %s%s\n", argv[1], strerror(errno),
			errno == EACCES
				? " (check the socket's mode and group in haproxy.cfg, or use a "
				  "rule from contrib/sudoers)"
				: "");
	bytes_done(&response);
	return is_answered ? EXIT_SUCCESS : EXIT_FAILURE;
}

int holter_haproxy_ask_main(int argc, char **argv)
{
	const bool repeats = worker_is_wanted(argc, argv);
	if (argc != (repeats ? 4 : 3) || argv[argc - 2][0] != '/' ||
	    strpbrk(argv[argc - 1], "\r\n") != NULL) {
		fprintf(stderr,
			"usage: %s SOCKET LINE\nholter starts this program to query HAProxy.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	program_begin();
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (!repeats)
		return holter_haproxy_ask_once(argc, argv);
	worker_run(holter_haproxy_answer, argv, DEADLINE_S);
	return EXIT_SUCCESS;
}
READER_DEFAULT_MAIN(holter_haproxy_ask_main);
