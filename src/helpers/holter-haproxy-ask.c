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

/* The program that started this one may have no right to end it when it runs as root. */
#define DEADLINE_S 60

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

static bool holter_haproxy_copy_answer(int fd)
{
	char piece[65536];
	ssize_t n;
	while ((n = read(fd, piece, sizeof(piece))) > 0 || (n == -1 && errno == EINTR)) {
		if (n > 0 && fwrite(piece, 1, (size_t)n, stdout) != (size_t)n)
			return false;
	}
	return n == 0 && fflush(stdout) == 0;
}

int main(int argc, char **argv)
{
	if (argc != 3 || argv[1][0] != '/' || strpbrk(argv[2], "\r\n") != NULL) {
		fprintf(stderr,
			"usage: %s SOCKET LINE\nholter starts this program to query HAProxy.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	program_begin();
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	alarm(DEADLINE_S);
	int fd = holter_haproxy_connect(argv[1]);
	if (fd == -1 && errno == EACCES) {
		as_root(argc, argv);
		errno = EACCES;
	}
	if (fd != -1 && holter_haproxy_send(fd, argv[2]) && holter_haproxy_copy_answer(fd))
		return EXIT_SUCCESS;
	fprintf(stderr, "%s: %s%s\n", argv[1], strerror(errno),
		errno == EACCES ? " (check the socket's mode and group in haproxy.cfg, or use a "
				  "rule from contrib/sudoers)"
				: "");
	return EXIT_FAILURE;
}
