/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/socket.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/io/resolve.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"

/* How soon a UNIX socket whose backlog is full is tried again. */
#define BUSY_RETRY_MS 20

static const char unix_prefix[] = "unix:";
static const char tcp_prefix[] = "tcp:";

/* An abstract socket has a name and no file; HAProxy's are filled up with zeros (its abns@NAME). */
static const char abstract_prefix[] = "abns@";

struct conversation {
	struct watch watch; /* of the socket, which belongs to it */
	struct timer timer; /* the next try, or the end of this one */
	struct resolve *resolve;
	struct address addresses[ADDRESSES_MAX];
	size_t count;
	size_t next; /* address to try after the present one */
	bool connected;
	size_t sent;
};

static bool unix_address(const char *path, struct address *out, struct error *err)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	bool abstract = text_has_prefix(path, abstract_prefix);
	path += abstract ? strlen(abstract_prefix) : 0;
	size_t len = strlen(path);
	size_t at = abstract ? 1 : 0;
	if (len == 0)
		return error_set(err, "the request names no socket");
	if (at + len >= sizeof(address.sun_path))
		return error_set(err, "a socket path is limited to %zu bytes; this one has %zu",
				 sizeof(address.sun_path) - 1, len);
	memcpy(address.sun_path + at, path, len);
	*out = (struct address){ .socket_len = sizeof(address) };
	memcpy(&out->socket, &address, sizeof(address));
	return true;
}

/* "HOST:PORT" or "[ADDRESS]:PORT". `host` gets the host without brackets. */
static bool split_tcp(const char *target, char *host, size_t size, uint16_t *port,
		      struct error *err)
{
	const char *colon = strrchr(target, ':');
	int64_t number = 0;
	if (colon == NULL || !num_i64(colon + 1, 1, UINT16_MAX, &number))
		return error_set(err, "\"%s\" is not HOST:PORT", target);
	size_t len = (size_t)(colon - target);
	bool bracketed = len >= 2 && target[0] == '[' && colon[-1] == ']';
	if (bracketed) {
		target++;
		len -= 2;
	}
	if (len >= size)
		return error_set(err, "\"%s\" is not a host name", target);
	memcpy(host, target, len);
	host[len] = '\0';
	*port = (uint16_t)number;

	struct address address;
	bool numeric = address_parse(host, *port, &address);
	if (bracketed && (!numeric || address.socket.ss_family != AF_INET6))
		return error_set(err, "\"[%s]\" is not an IPv6 address", host);
	if (!bracketed && strchr(host, ':') != NULL)
		return error_set(err, "an IPv6 address must be in brackets: [%s]:%d", host,
				 (int)number);
	return numeric || resolve_check(host, err);
}

static bool socket_check(const struct request *request, struct error *err)
{
	const char *target = request->target;
	if (text_has_prefix(target, unix_prefix)) {
		struct address address;
		return unix_address(target + strlen(unix_prefix), &address, err);
	}
	if (text_has_prefix(target, tcp_prefix)) {
		char host[256];
		uint16_t port;
		return split_tcp(target + strlen(tcp_prefix), host, sizeof(host), &port, err);
	}
	return error_set(err, "the request names no socket");
}

/* Writes what is left of the question. An error is no reason to end: the answer may lie there already,
 * as that of a server which closes after the first line. */
static void send_more(struct io_job *job, int fd)
{
	struct conversation *talk = job->state;
	const struct request *request = job->request;
	while (talk->sent < request->payload_len) {
		ssize_t n = send(fd, request->payload + talk->sent,
				 request->payload_len - talk->sent, MSG_NOSIGNAL);
		if (n == -1 && errno == EINTR)
			continue;
		if (n == -1 && errno == EAGAIN)
			return;
		if (n == -1)
			break;
		talk->sent += (size_t)n;
	}
	/* The write side stays open: old HAProxys take its end for the end of the conversation. */
	watch_set(job->io, &talk->watch, EPOLLIN);
	job->doing = "waiting for the response";
}

void socket_reply(struct io_job *job, const char *data, size_t len)
{
	const struct conversation *talk = job->state;
	send(talk->watch.fd, data, len, MSG_NOSIGNAL);
}

static void receive(struct io_job *job, int fd)
{
	const struct conversation *talk = job->state;
	ssize_t n;
	do {
		n = recv(fd, job->io->chunk, IO_CHUNK, 0);
	} while (n == -1 && errno == EINTR);
	if (n == -1 && errno != EAGAIN)
		job->outcome.error = errno;
	if (n > 0)
		io_job_data(job, job->io->chunk, (size_t)n);
	else if (n == -1 && errno == EAGAIN)
		return;
	else if (n == -1)
		io_job_fail(job, TRANSPORT_FAILED, "cannot read from %s: %s", job->request->target,
			    strerror(errno));
	else if (talk->sent < job->request->payload_len)
		io_job_fail(job, TRANSPORT_FAILED,
			    "%s closed the connection before receiving the whole request",
			    job->request->target);
	else
		io_job_end(job);
}

static void try_next(void *user);

/* This address is no good; `error` says why. In start() the job cannot end, so a timer comes first. */
static void try_failed(struct io_job *job, int error)
{
	struct conversation *talk = job->state;
	watch_close(job->io, &talk->watch);
	if (talk->next < talk->count) {
		timer_start(job->io, &talk->timer, 0, try_next, job);
		return;
	}
	job->outcome.refused = error == EACCES;
	job->outcome.no_listener = error == ECONNREFUSED;
	job->outcome.unreached = error != ECONNREFUSED;
	job->outcome.error = error;
	io_job_note_errno(job, error);
	io_job_fail_soon(job, "cannot connect to %s: %s", job->request->target, strerror(error));
}

static void try_timed_out(void *user)
{
	try_failed(user, ETIMEDOUT);
}

static void socket_ready(void *user, int fd, uint32_t events)
{
	struct io_job *job = user;
	struct conversation *talk = job->state;
	if (!talk->connected) {
		int error = 0;
		socklen_t len = sizeof(error);
		if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &len) == -1)
			error = errno;
		if (error != 0) {
			try_failed(job, error);
			return;
		}
		timer_stop(&talk->timer);
		talk->connected = true;
		job->outcome.unreached = false;
		if (job->request->is_probe && !io_job_data(job, "", 0))
			return;
	}
	if ((events & EPOLLOUT) != 0)
		send_more(job, fd);
	if ((events & ~(uint32_t)EPOLLOUT) != 0)
		receive(job, fd);
}

/* Tries the next address. Each gets its share of the time that is left, so that one that swallows
 * packets does not keep the others from being tried. */
static void try_next(void *user)
{
	struct io_job *job = user;
	struct conversation *talk = job->state;
	const struct address *address = &talk->addresses[talk->next];
	const void *name = &address->socket;
	int fd = socket(address->socket.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd == -1) {
		talk->next++;
		try_failed(job, errno);
		return;
	}

	job->doing = "connecting";
	/* A hung server lets its backlog fill up, so the attempt to connect counts. */
	job->outcome.was_sent = true;
	job->outcome.unreached = true;
	int rc;
	do {
		rc = connect(fd, name, address->socket_len);
	} while (rc == -1 && errno == EINTR);
	int error = rc == -1 ? errno : 0;
	if (error == EAGAIN) { /* the backlog of a UNIX socket is full */
		close(fd);
		job->doing = "busy (its connection backlog is full)";
		timer_start(job->io, &talk->timer, BUSY_RETRY_MS, try_next, job);
		return;
	}
	talk->next++;
	if (error != 0 && error != EINPROGRESS) {
		close(fd);
		try_failed(job, error);
		return;
	}
	rc = watch_add(job->io, &talk->watch, fd, EPOLLIN | EPOLLOUT, socket_ready, job);
	if (rc != 0) {
		close(fd);
		try_failed(job, -rc);
	} else if (talk->next < talk->count) {
		int64_t left = (int64_t)(talk->count - talk->next + 1);
		timer_start(job->io, &talk->timer, io_job_time_left(job) / left, try_timed_out,
			    job);
	}
}

static void looked_up(void *owner, const struct address *addresses, size_t count, const char *why)
{
	struct io_job *job = owner;
	struct conversation *talk = job->state;
	if (count == 0) {
		io_job_fail(job, TRANSPORT_FAILED, "%s", why);
		return;
	}
	memcpy(talk->addresses, addresses, count * sizeof(*addresses));
	talk->count = count;
	resolve_free(talk->resolve);
	talk->resolve = NULL;
	try_next(job);
}

static void socket_start(struct io_job *job)
{
	struct conversation *talk = xcalloc(1, sizeof(*talk));
	const char *target = job->request->target;
	struct error err;
	job->state = talk;
	talk->watch.fd = -1;
	talk->count = 1;
	if (text_has_prefix(target, unix_prefix)) {
		unix_address(target + strlen(unix_prefix), &talk->addresses[0], &err);
		try_next(job);
		return;
	}

	char host[256];
	uint16_t port = 0;
	split_tcp(target + strlen(tcp_prefix), host, sizeof(host), &port, &err);
	if (address_parse(host, port, &talk->addresses[0])) {
		try_next(job);
		return;
	}
	job->doing = "resolving the host name";
	talk->resolve = resolve_start(job->io, host, port, looked_up, job, &err);
	if (talk->resolve == NULL)
		io_job_fail_unstarted(job, &err);
}

static void socket_stop(struct io_job *job)
{
	struct conversation *talk = job->state;
	timer_stop(&talk->timer);
	watch_close(job->io, &talk->watch);
	resolve_free(talk->resolve);
	free(talk);
	job->state = NULL;
}

const struct job_kind socket_kind = {
	.name = "socket",
	.check = socket_check,
	.start = socket_start,
	.stop = socket_stop,
};
