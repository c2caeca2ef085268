/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The loop of the worker process that polls one database or broker. */

#include "helpers/datastore_worker.h"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "helpers/datastores/denials.h"
#include "helpers/proc/child.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/process.h"
#include "model/profile.h"

/* For what has no deadline, such as a file on a hung mount. */
#define WATCHDOG_MS 30000

/* Each attempt may add a line to the log of a server that wants TLS. */
#define PAUSE_UNSUPPORTED_MS 300000

/* Some servers open their Unix socket only after their port. */
#define DESCRIBED_POLLS 2

/* The pause while a symptom is undecided. */
#define PAUSE_UNDECIDED_MS 1000

/* Only a single reading waits for a decision. Later, the flag would just churn the recording. */
#define FIRST_LOOK_MS 10000

struct datastore_worker {
	const struct datastore_server *server;
	bool may_log_in;
	bool has_conditions; /* in its last response */
	int fd;
	struct arena *arena;
	struct datastore_target target;
	struct datastore_link link;
	void *memory; /* the driver's */
	int64_t polls;
	int64_t started_ms; /* monotonic */
	int64_t silent_ms; /* since when its polls have been timing out; 0: they are not */
	enum datastore_role role; /* in its last response */
	enum datastore_access access; /* of the last one */
	struct bytes sent;
};

struct datastore_report datastore_worker_blank_report(const struct datastore_server *server)
{
	return (struct datastore_report){ .profile = server->kind->profile,
					  .address = server->sockets[0].at.address,
					  .port = server->sockets[0].at.port };
}

/* An inherited pipe would keep holter's session open, and a socket another worker alive. */
static void datastore_worker_close_inherited(struct datastore_worker *w)
{
	struct vec files = { 0 };
	/* See DATASTORE_SESSION_FD_LIMIT. */
	w->fd = dup2(w->fd, STDERR_FILENO + 1);
	if (w->fd == -1 || fcntl(w->fd, F_SETFD, FD_CLOEXEC) == -1 || chdir("/") == -1)
		_exit(EXIT_FAILURE);
	process_list_files(getpid(), w->arena, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		if (file->fd > STDERR_FILENO && file->fd != w->fd)
			close((int)file->fd);
	}
	vec_done(&files);
	const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	if (null == -1)
		_exit(EXIT_FAILURE);
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		dup2(null, fd);
	close(null);
}

static int datastore_worker_open_network(pid_t pid, struct arena *arena)
{
	const int fd = open(arena_printf(arena, "/proc/%d/ns/net", (int)pid), O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		_exit(EXIT_FAILURE);
	return fd;
}

static void datastore_worker_enter_network(int fd)
{
	if (setns(fd, CLONE_NEWNET) == -1)
		_exit(EXIT_FAILURE);
	close(fd);
}

/* Staying in a container's namespace would keep its interfaces and addresses alive. */
static enum datastore_access datastore_worker_visit(const struct datastore_worker *w,
						    struct datastore_poll *poll)
{
	if (!w->server->is_published)
		return w->server->kind->driver->ask(poll);
	const int home = datastore_worker_open_network(getpid(), poll->arena);
	datastore_worker_enter_network(datastore_worker_open_network(w->server->pid, poll->arena));
	const enum datastore_access access = w->server->kind->driver->ask(poll);
	datastore_worker_enter_network(home);
	return access;
}

static enum datastore_access datastore_worker_take_turn(const struct datastore_worker *w,
							struct datastore_poll *poll)
{
	if (!denials_lock(&w->target))
		return DATASTORE_NO_RESPONSE;
	const enum datastore_access access = datastore_worker_visit(w, poll);
	denials_unlock();
	return access;
}

static void datastore_worker_send(struct datastore_worker *w, const struct datastore_report *report)
{
	struct bytes text = { 0 };
	facts_write(&(struct network_facts){ .datastores = report, .datastore_count = 1 }, &text);
	if (!same_text(text.data, w->sent.data))
		send(w->fd, text.data, MIN(text.len, DATASTORE_WORKER_PACKET_MAX), MSG_NOSIGNAL);
	bytes_done(&w->sent);
	w->sent = text;
}

/* A poll that fails at once may be our own fault, or a firewall's. One timeout may be a busy host's. */
static void datastore_worker_judge_silence(struct datastore_worker *w, struct datastore_poll *poll,
					   int64_t begun_ms, bool has_dialed)
{
	const int64_t now_ms = clock_mono_ms();
	if (poll->report.access != DATASTORE_NO_RESPONSE)
		w->role = poll->report.role;
	if (poll->report.access != DATASTORE_NO_RESPONSE || now_ms - begun_ms < LINK_LIMIT_MS) {
		w->silent_ms = 0;
		return;
	}
	/* Waiting for another holter's turn, or for our client to start, is not the server's fault. */
	if (w->silent_ms == 0 && !has_dialed)
		return;
	if (w->silent_ms == 0)
		w->silent_ms = begun_ms;
	poll->report.is_undecided = now_ms - w->silent_ms < TREND_LASTING_MS;
	if (poll->report.is_undecided)
		return;
	poll->report.role = w->role;
	driver_report(poll, DATASTORE_UNRESPONSIVE, NULL, 0);
}

/* Returns the pause before the next poll. */
static int datastore_worker_query(struct datastore_worker *w)
{
	const struct datastore_report blank = datastore_worker_blank_report(w->server);
	struct datastore_poll poll = { .target = &w->target,
				       .link = &w->link,
				       .memory = w->memory,
				       .arena = arena_new(),
				       .report = blank };
	const int64_t begun_ms = clock_mono_ms();
	const int64_t last_deadline_ms = w->link.deadline_ms;
	if (!daemons_is_suspended(w->target.pid, poll.arena))
		poll.report.access = datastore_worker_take_turn(w, &poll);
	if (w->server->is_published) {
		poll.report.address = blank.address;
		poll.report.port = blank.port;
		poll.report.inner_address = w->target.sockets[0].at.address;
		poll.report.inner_port = w->target.sockets[0].at.port;
	}
	if (w->target.unix_sockets.count == 1 &&
	    profile_has(profile_of_name(blank.profile), PROFILE_DATABASE))
		poll.report.socket = w->target.unix_sockets.items[0];
	datastore_worker_judge_silence(w, &poll, begun_ms, w->link.deadline_ms != last_deadline_ms);
	const bool is_undecided = poll.report.is_undecided;
	poll.report.is_undecided &= begun_ms - w->started_ms < FIRST_LOOK_MS;
	const bool is_repeated = poll.report.access == w->access;
	w->access = poll.report.access;
	if (w->access != DATASTORE_NO_RESPONSE)
		w->has_conditions = poll.report.condition_count > 0;
	/* One slow response is no news, and a server that stops answering has not recovered. */
	const bool looks_recovered = w->has_conditions && poll.report.condition_count == 0;
	if (w->access != DATASTORE_NO_RESPONSE || (is_repeated && !looks_recovered) ||
	    w->polls == 0)
		datastore_worker_send(w, &poll.report);
	arena_free(poll.arena);
	w->polls++;
	if (w->access == DATASTORE_UNSUPPORTED && is_repeated)
		return PAUSE_UNSUPPORTED_MS;
	return is_undecided ? PAUSE_UNDECIDED_MS : DATASTORE_WORKER_POLL_MS;
}

static bool datastore_worker_has_target(struct datastore_worker *w)
{
	if (w->polls < DESCRIBED_POLLS &&
	    !datastore_servers_describe(w->server, w->arena, &w->target))
		return false;
	w->target.may_log_in = w->may_log_in;
	return daemons_state(w->target.pid) != 0 && target_is_listening(&w->target);
}

static void datastore_worker_run(struct datastore_worker *w)
{
	datastore_worker_close_inherited(w);
	struct pollfd parent = { .fd = w->fd, .events = POLLIN };
	/* A signal to holter's process group must not interrupt a login. */
	setpgid(0, 0);
	/* Root's groups would add to the server's rights in target_read_file(). */
	setgroups(0, NULL);
	w->memory = arena_alloc(w->arena, w->server->kind->driver->memory_size);
	w->started_ms = clock_mono_ms();
	for (int pause_ms = 0; poll(&parent, 1, pause_ms) <= 0 && datastore_worker_has_target(w);) {
		alarm((unsigned)(deadline_scale_ms(WATCHDOG_MS) / 1000));
		pause_ms = datastore_worker_query(w);
		alarm(0);
	}
}

pid_t datastore_worker_start(const struct datastore_server *server, bool may_log_in, int *fd)
{
	const pid_t pid = child_fork(CHILD_PACKETS, fd);
	if (pid == 0) {
		datastore_worker_run(&(struct datastore_worker){ .server = server,
								 .may_log_in = may_log_in,
								 .fd = *fd,
								 .arena = arena_new(),
								 .link.fd = -1 });
		_exit(EXIT_SUCCESS);
	}
	return pid == -1 ? 0 : pid;
}
