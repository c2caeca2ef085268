/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of an I/O engine, for src/base/io only. Each part belongs to the file with its name. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include <qb/qbloop.h>

#include "base/vec.h"

struct channel;
struct child;
struct folder;
struct http;
struct io_job;
struct job_kind;
struct link;
struct session;
struct ssh_auth;
struct sudo_probe;
struct work;

/* Most bytes of one read: a parser needs about a millisecond for them. */
#define IO_CHUNK 65536

/* A descriptor that is waited for (base/io/wait.h). */
struct watch {
	int fd; /* -1 while nothing is watched */
	void (*ready)(void *user, int fd, uint32_t events);
	void *user;
};

struct io {
	qb_loop_t *loop;
	int epoll_fd;
	struct signal_watch *sigchld;
	bool read_only;
	bool *clusters; /* whether each is read-only; the first has the number 1 */
	unsigned cluster_count;
	size_t refused;
	struct vec timers; /* struct timer *, as base/io/timer.c sorts them */
	uint64_t timers_started;
	qb_loop_timer_handle timer_handle; /* 0: none of the loop's timers runs */
	int64_t timer_due_us; /* of the loop's timer */
	struct io_job *jobs;
	size_t job_count;
	struct child *children; /* of jobs, and those that are being ended */
	struct http *http; /* NULL until the first HTTP request */
	bool allows_ssh;
	struct folder *dir; /* for ssh's sockets; NULL until the first connection */
	size_t dir_files; /* names that were given out in it */
	TAILQ_HEAD(works, work) works; /* under way, the next first (base/io/work.h) */
	struct watch
		work_watch; /* of a descriptor that is always ready; unused while there is no work */
	struct link *links; /* connections with other hosts */
	struct ssh_auth *password_logins; /* of those, the ones that are trying a password */
	struct channel *channels;
	struct session *sessions;
	const char *const *helper_directories; /* NULL before io_use_readers() */
	bool sends_reader;
	bool expects_sudo; /* see io_expect_sudo() */
	struct sudo_probe *sudo_probes;
	int64_t login_wait_ms; /* see io_set_login_wait(); 0: not set */
	int64_t slowest_login_ms; /* 0: none has succeeded */
	const struct job_kind *fake; /* in tests: replaces all transports, and all hosts are up */
	bool ending;
	char chunk[IO_CHUNK]; /* of the last read; no two reads run at once */
};
