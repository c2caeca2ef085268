/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Forks a child process with a channel to its parent. */

#include "helpers/proc/child.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

static int child_open_link(enum child_link link, int ends[2])
{
	if (link == CHILD_PIPE)
		return pipe2(ends, O_CLOEXEC);
	const int type = link == CHILD_STREAM ? SOCK_STREAM : SOCK_SEQPACKET;
	return socketpair(AF_UNIX, type | SOCK_CLOEXEC, 0, ends);
}

pid_t child_fork(enum child_link link, int *fd)
{
	int ends[2];
	if (child_open_link(link, ends) == -1)
		return -1;
	const pid_t pid = fork();
	if (pid == 0) {
		*fd = ends[1];
		return 0;
	}
	close(ends[1]);
	if (pid == -1)
		close(ends[0]);
	else
		*fd = ends[0];
	return pid;
}
