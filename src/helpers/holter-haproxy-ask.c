/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sends one line to HAProxy's stats socket, and prints the answer: "holter-haproxy-ask /run/haproxy/admin.sock 'show info'". If
 * the socket refuses this user, continues as root, provided that the sudoers file allows exactly this. helpers/rights/rights.c has the
 * allowed lines; this program checks none. With "page" for the socket, see helpers/stats_page.h.
 * With "--lock SOCKET", it holds the action lock instead. */

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/bytes.h"
#include "helpers/as_root.h"
#include "helpers/frame.h"
#include "helpers/proc/deadline.h"
#include "helpers/reader.h"
#include "helpers/rights/rights.h"
#include "helpers/socket_lock.h"
#include "helpers/stats_page.h"
#include "helpers/stats_socket.h"
#include "helpers/worker.h"
#include "model/lock_wire.h"
#include "model/page_wire.h"
#include "model/sudo_wire.h"

/* The program that started this one may have no right to end it when it runs as root. */
#define DEADLINE_S 60

static int holter_haproxy_connect(const char *path)
{
	if (getenv(RIGHTS_BY_ROLE) == NULL)
		return stats_socket_connect(path);
	if (rights_is_haproxy_directory(path))
		return stats_socket_connect_in_place(path);
	return stats_socket_connect_verified(path);
}

/* `user` is the argv of "--repeat page LINE". */
static enum channel_reply holter_haproxy_answer_page(void *user, struct bytes *out)
{
	char **argv = user;
	struct error err;
	worker_as_root(4, argv);
	if (stats_page_query(argv[3], out, &err))
		return CHANNEL_DONE;
	bytes_reset(out);
	bytes_printf(out, PAGE_WIRE_ERROR "%s\n", err.text);
	return CHANNEL_FAILED;
}

static int holter_haproxy_ask_page_once(int argc, char **argv)
{
	struct bytes response = { 0 };
	struct error err;
	deadline_end_when_abandoned(DEADLINE_S);
	worker_as_root(argc, argv);
	const bool is_answered = stats_page_query(argv[2], &response, &err);
	if (is_answered)
		frame_write(response.data, response.len);
	else
		fprintf(stderr, PAGE_WIRE_ERROR "%s\n", err.text);
	bytes_done(&response);
	/* as_root() would take EXIT_FAILURE for sudo's refusal, and continue without root. */
	return is_answered ? EXIT_SUCCESS : EX_UNAVAILABLE;
}

/* `user` is the argv of "--repeat SOCKET LINE". A site's own sudo rule may allow only single queries. */
static enum channel_reply holter_haproxy_answer(void *user, struct bytes *out)
{
	char **argv = user;
	if (stats_socket_converse(holter_haproxy_connect(argv[2]), argv[3], out))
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
	deadline_end_when_abandoned(DEADLINE_S);
	int fd = holter_haproxy_connect(argv[1]);
	if (fd == -1 && errno == EACCES) {
		worker_as_root(argc, argv);
		if (as_root_needs_tty())
			fputs(SUDO_WIRE_TTY "\n", stderr);
		errno = EACCES;
	}
	const bool is_answered = stats_socket_converse(fd, argv[2], &response);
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

static int holter_haproxy_lock(const char *socket)
{
	const int status = socket_lock_hold(socket);
	const int error = errno;
	if (status != EXIT_FAILURE)
		return status;
	if (error == EACCES && geteuid() != 0)
		as_root_run((const char *const[]){ "holter-haproxy-ask", LOCK_WIRE_OPTION, socket,
						   NULL });
	fprintf(stderr, "cannot lock the directory of %s: %s\n", socket, strerror(error));
	return status;
}

int holter_haproxy_ask_main(int argc, char **argv)
{
	reader_begin("holter-stats-ask", &argc, &argv);
	if (argc == 3 && strcmp(argv[1], LOCK_WIRE_OPTION) == 0 && argv[2][0] == '/')
		return holter_haproxy_lock(argv[2]);
	const bool repeats = worker_is_wanted(argc, argv);
	const bool is_page = argc > 2 && strcmp(argv[argc - 2], PAGE_WIRE_TARGET) == 0;
	if (argc != (repeats ? 4 : 3) || (!is_page && argv[argc - 2][0] != '/') ||
	    strpbrk(argv[argc - 1], "\r\n") != NULL) {
		fprintf(stderr,
			"usage: %s SOCKET LINE\nholter starts this program to query HAProxy.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (!repeats)
		return is_page ? holter_haproxy_ask_page_once(argc, argv)
			       : holter_haproxy_ask_once(argc, argv);
	worker_run(is_page ? holter_haproxy_answer_page : holter_haproxy_answer, argv, DEADLINE_S);
	return EXIT_SUCCESS;
}
READER_DEFAULT_MAIN(holter_haproxy_ask_main);
