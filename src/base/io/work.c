/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/work.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>

#include "base/io/wait.h"
#include "base/mem.h"

/* As long as a parser takes for a piece of data. */
#define SLICE_US 500

struct work {
	TAILQ_ENTRY(work) others;
	struct io *io;
	void (*slice)(void *user, int64_t budget_us);
	void *user;
};

/* The first has its slice, and is the last then. */
static void work_ready(void *user, int fd UNUSED, uint32_t events UNUSED)
{
	struct io *io = user;
	struct work *work = TAILQ_FIRST(&io->works);
	TAILQ_REMOVE(&io->works, work, others);
	TAILQ_INSERT_TAIL(&io->works, work, others);
	work->slice(work->user, SLICE_US);
}

void work_init(struct io *io)
{
	int fd = eventfd(1, EFD_CLOEXEC | EFD_NONBLOCK);
	if (fd == -1)
		die("cannot create a descriptor for background work: %s", strerror(errno));
	int rc = watch_add(io, &io->work_watch, fd, 0, work_ready, io);
	if (rc != 0)
		die("cannot watch a descriptor for background work: %s", strerror(-rc));
	TAILQ_INIT(&io->works);
}

void work_done(struct io *io)
{
	watch_close(io, &io->work_watch);
}

struct work *work_begin(struct io *io, void (*slice)(void *user, int64_t budget_us), void *user)
{
	struct work *work = xcalloc(1, sizeof(*work));
	*work = (struct work){ .io = io, .slice = slice, .user = user };
	if (TAILQ_EMPTY(&io->works))
		watch_set(io, &io->work_watch, EPOLLIN);
	TAILQ_INSERT_TAIL(&io->works, work, others);
	return work;
}

void work_end(struct work *work)
{
	if (work == NULL)
		return;
	TAILQ_REMOVE(&work->io->works, work, others);
	if (TAILQ_EMPTY(&work->io->works))
		watch_set(work->io, &work->io->work_watch, 0);
	free(work);
}
