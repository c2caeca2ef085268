/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/io.h"

#include <signal.h>
#include <stdlib.h>

#include "base/files/private_folder.h"
#include "base/io/child.h"
#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/io/signal_watch.h"
#include "base/io/wait.h"
#include "base/io/work.h"
#include "base/mem.h"

static const struct job_kind *const kinds[] = {
	[REQUEST_COMMAND] = &command_kind, [REQUEST_STREAM] = &stream_kind,
	[REQUEST_HTTP] = &http_kind,       [REQUEST_SOCKET] = &socket_kind,
	[REQUEST_FILE] = &file_kind,
};
_Static_assert(ARRAY_SIZE(kinds) == REQUEST_FILE + 1, "one transport for each kind of request");

static void on_sigchld(void *user, int sig UNUSED)
{
	children_reap(user);
}

struct io *io_new(qb_loop_t *loop, bool read_only)
{
	struct io *io = xcalloc(1, sizeof(*io));
	io->loop = loop;
	io->read_only = read_only;
	wait_init(io);
	work_init(io);
	signal(SIGPIPE, SIG_IGN);
	static const int signals[] = { SIGCHLD, 0 };
	io->sigchld = signal_watch_new(loop, signals, on_sigchld, io);
	return io;
}

unsigned io_add_cluster(struct io *io, bool read_only)
{
	io->clusters = xreallocarray(io->clusters, io->cluster_count + 1, sizeof(*io->clusters));
	io->clusters[io->cluster_count] = read_only;
	return ++io->cluster_count;
}

void io_allow_ssh(struct io *io)
{
	io->allows_ssh = true;
}

void io_use_readers(struct io *io, const char *const *directories, bool may_send)
{
	io->helper_directories = directories;
	io->sends_reader = may_send;
}

void io_expect_sudo(struct io *io)
{
	io->expects_sudo = true;
}

enum reader_state io_reader_state(const struct io *io, const char *host)
{
	return session_state(io, host);
}

const char *io_reader_detail(const struct io *io, const char *host)
{
	return session_detail(io, host);
}

void io_set_login_wait(struct io *io, int64_t ms)
{
	io->login_wait_ms = ms;
}

void io_free(struct io *io)
{
	if (io == NULL)
		return;
	io->ending = true;
	while (io->jobs != NULL)
		io_job_cancel(io->jobs);
	channel_free_all(io);
	sudo_free_all(io);
	session_free_all(io);
	ssh_free(io);
	children_finish(io);
	folder_free(io->dir);
	http_free(io->http);
	signal_watch_free(io->sigchld);
	work_done(io);
	timers_done(io);
	wait_done(io);
	free(io->clusters);
	free(io);
}

/* The one place that decides whether somebody may act. */
static bool check_acting(const struct io *io, unsigned cluster, struct error *err)
{
	if (io->read_only)
		return error_set(err, "refused: this holter is read-only");
	if (cluster == 0 || cluster > io->cluster_count)
		return error_set(err, "refused: the request names no cluster");
	return !io->clusters[cluster - 1] || error_set(err, "refused: this cluster is read-only");
}

bool io_may_act(const struct io *io, unsigned cluster)
{
	return check_acting(io, cluster, NULL);
}

struct io_job *io_start(struct io *io, const struct request *request,
			const struct io_callbacks *callbacks, void *user, struct error *err)
{
	if (request->effect != EFFECT_READ && !check_acting(io, request->cluster, err)) {
		io->refused++;
		return NULL;
	}
	if ((unsigned)request->kind >= ARRAY_SIZE(kinds))
		return error_null(err, "unknown request kind %d", (int)request->kind);
	/* Before the gate, whose approval holds for one connection only. */
	if (request->host != NULL)
		ssh_drop_if_unusable(io, request->host);
	if (io->fake != NULL)
		return io_job_begin(io, io->fake, request, callbacks, user, err);
	if (request->node != NULL || (request->gate != NULL && request->host != NULL))
		return io_job_begin(io, &gate_kind, request, callbacks, user, err);
	if (request->query != NULL)
		return io_job_begin(io, &channel_kind, request, callbacks, user, err);
	if (request->kind == REQUEST_COMMAND || request->kind == REQUEST_STREAM)
		return io_job_begin(io, &sudo_kind, request, callbacks, user, err);
	return io_job_begin(io, request->host != NULL ? &remote_kind : kinds[request->kind],
			    request, callbacks, user, err);
}

void io_cancel(struct io_job *job)
{
	io_job_cancel(job);
}

bool io_was_sent(const struct io_job *job)
{
	return job->outcome.was_sent;
}

int64_t io_waited_ms(const struct io_job *job)
{
	return job->outcome.waited_ms;
}

bool io_host_is_up(const struct io *io, const char *host)
{
	return io_host_connection(io, host) != 0;
}

unsigned io_host_connection(const struct io *io, const char *host)
{
	return io->fake != NULL ? 1 : ssh_connection(io, host);
}

size_t io_pending(const struct io *io)
{
	return io->job_count + children_pending(io);
}

size_t io_refused(const struct io *io)
{
	return io->refused;
}
