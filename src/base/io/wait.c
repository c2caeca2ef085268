/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/wait.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"

/* Descriptors that are served in one turn of the loop, each with one piece of at most IO_CHUNK or one slice of work,
 * and how long a further one is begun with. */
#define READY_PER_TURN 4
#define TURN_US        500

/* One event is taken at a time, since serving one may end the watch of another. */
static int32_t serve_ready(int32_t epoll_fd, int32_t revents UNUSED, void *user UNUSED)
{
	int64_t end_us = clock_mono_us() + TURN_US;
	for (int i = 0; i < READY_PER_TURN && (i == 0 || clock_mono_us() < end_us); i++) {
		struct epoll_event event;
		int n = epoll_wait(epoll_fd, &event, 1, 0);
		if (n == -1 && errno == EINTR)
			continue;
		if (n != 1)
			break;
		const struct watch *watch = event.data.ptr;
		watch->ready(watch->user, watch->fd, event.events);
	}
	return 0;
}

void wait_init(struct io *io)
{
	io->epoll_fd = epoll_create1(EPOLL_CLOEXEC);
	if (io->epoll_fd == -1)
		die("cannot create an epoll set: %s", strerror(errno));
	int32_t rc = qb_loop_poll_add(io->loop, QB_LOOP_MED, io->epoll_fd, POLLIN, io, serve_ready);
	if (rc < 0)
		die("cannot watch the epoll set: %s", strerror(-rc));
}

void wait_done(struct io *io)
{
	qb_loop_poll_del(io->loop, io->epoll_fd);
	close_fd(&io->epoll_fd);
}

int watch_add(struct io *io, struct watch *watch, int fd, uint32_t events,
	      void (*ready)(void *user, int fd, uint32_t events), void *user)
{
	struct epoll_event event = { .events = events, .data.ptr = watch };
	if (epoll_ctl(io->epoll_fd, EPOLL_CTL_ADD, fd, &event) == -1) {
		watch->fd = -1;
		return -errno;
	}
	*watch = (struct watch){ .fd = fd, .ready = ready, .user = user };
	return 0;
}

void watch_set(struct io *io, struct watch *watch, uint32_t events)
{
	struct epoll_event event = { .events = events, .data.ptr = watch };
	if (epoll_ctl(io->epoll_fd, EPOLL_CTL_MOD, watch->fd, &event) == -1)
		die("cannot modify a descriptor's epoll events: %s", strerror(errno));
}

void watch_del(struct io *io, struct watch *watch)
{
	if (watch->fd == -1)
		return;
	epoll_ctl(io->epoll_fd, EPOLL_CTL_DEL, watch->fd, NULL);
	watch->fd = -1;
}

void watch_close(struct io *io, struct watch *watch)
{
	int fd = watch->fd;
	watch_del(io, watch);
	close_fd(&fd);
}

ssize_t read_some(int fd, void *buffer, size_t size)
{
	ssize_t n;
	do {
		n = read(fd, buffer, size);
	} while (n == -1 && errno == EINTR);
	return n;
}

void close_fd(int *fd)
{
	if (*fd != -1)
		close(*fd);
	*fd = -1;
}

int fd_above_standard(int fd)
{
	if (fd > STDERR_FILENO)
		return fd;
	int above = fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	int saved = errno;
	close(fd);
	errno = saved;
	return above;
}
