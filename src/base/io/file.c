/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/list.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/io/io_job.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/text.h"

/* Device numbers of /dev/null and /dev/zero, the two devices that are read: opening another one can
 * have effects (a watchdog, a tape). */
#define MEMORY_MAJOR 1
#define NULL_MINOR   3
#define ZERO_MINOR   5

struct file {
	int fd;
	struct watch watch; /* of what can be polled: pipes, terminals, sockets */
	struct timer timer; /* of what is always ready: one piece in a turn of the loop */
};

static bool file_check(const struct request *request, struct error *err)
{
	if (text_is_empty(request->target))
		return error_set(err, "the request names no file");
	return true;
}

/* Reads one piece. False: the job is gone, or nothing is there now. */
static bool read_piece(struct io_job *job)
{
	struct file *file = job->state;
	ssize_t n = read_some(file->fd, job->io->chunk, IO_CHUNK);
	if (n > 0)
		return io_job_data(job, job->io->chunk, (size_t)n);
	if (n == 0)
		io_job_end(job);
	else if (errno != EAGAIN)
		io_job_fail(job, TRANSPORT_FAILED, "cannot read %s: %s", job->request->target,
			    strerror(errno));
	return false;
}

static void file_ready(void *user, int fd UNUSED, uint32_t events UNUSED)
{
	read_piece(user);
}

static void file_turn(void *user)
{
	struct io_job *job = user;
	if (read_piece(job)) {
		struct file *file = job->state;
		timer_start(job->io, &file->timer, 0, file_turn, job);
	}
}

/* Opens without waiting for a FIFO's writer. -1 where it cannot be or is not to be opened; the job has
 * then failed. */
static int open_file(struct io_job *job)
{
	const char *path = job->request->target;
	if (strcmp(path, "-") == 0) {
		int copy = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
		if (copy == -1)
			io_job_fail_soon(job, "cannot read standard input: %s", strerror(errno));
		return copy;
	}

	struct stat st;
	if (stat(path, &st) == -1) {
		io_job_fail_soon(job, "cannot open %s: %s", path, strerror(errno));
		return -1;
	}
	bool harmless = major(st.st_rdev) == MEMORY_MAJOR &&
			(minor(st.st_rdev) == NULL_MINOR || minor(st.st_rdev) == ZERO_MINOR);
	if (S_ISBLK(st.st_mode) || (S_ISCHR(st.st_mode) && !harmless)) {
		io_job_fail_soon(job, "cannot read %s: it is a device", path);
		return -1;
	}
	if (S_ISSOCK(st.st_mode)) {
		io_job_fail_soon(job, "cannot read %s: it is a socket", path);
		return -1;
	}
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	if (fd == -1)
		io_job_fail_soon(job, "cannot open %s: %s", path, strerror(errno));
	return fd;
}

static void file_start(struct io_job *job)
{
	struct file *file = xcalloc(1, sizeof(*file));
	job->state = file;
	file->watch.fd = -1;
	file->fd = open_file(job);
	if (file->fd == -1)
		return;
	job->doing = "waiting for data";
	job->outcome.was_sent = true;
	int rc = watch_add(job->io, &file->watch, file->fd, EPOLLIN, file_ready, job);
	if (rc == -EPERM)
		timer_start(job->io, &file->timer, 0, file_turn, job);
	else if (rc != 0)
		io_job_fail_soon(job, "cannot read %s: %s", job->request->target, strerror(-rc));
}

static void file_stop(struct io_job *job)
{
	struct file *file = job->state;
	timer_stop(&file->timer);
	watch_del(job->io, &file->watch);
	close_fd(&file->fd);
	free(file);
	job->state = NULL;
}

const struct job_kind file_kind = {
	.name = "file",
	.check = file_check,
	.start = file_start,
	.stop = file_stop,
};
