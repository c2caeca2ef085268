/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Socket I/O with a deadline for a connection to a database or broker. */

#include "helpers/datastores/link.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/host_path.h"

#define RELEASE_LIMIT_MS 100

bool link_is_open(const struct datastore_link *link)
{
	return link->fd != -1;
}

void link_close(struct datastore_link *link)
{
	if (link_is_open(link))
		close(link->fd);
	link->fd = -1;
	link->begin = link->end = 0;
}

static bool link_abort(struct datastore_link *link, int error)
{
	link_close(link);
	errno = error;
	return false;
}

void link_begin(struct datastore_link *link, int64_t limit_ms)
{
	link->deadline_ms = clock_mono_ms() + deadline_scale_ms(limit_ms);
	link->received = 0;
}

static bool link_wait(struct datastore_link *link, short events)
{
	struct pollfd wanted = { .fd = link->fd, .events = events };
	if (!link_is_open(link))
		return link_abort(link, ENOTCONN);
	for (int64_t left_ms; (left_ms = link->deadline_ms - clock_mono_ms()) > 0;) {
		if (poll(&wanted, 1, (int)left_ms) > 0)
			return true;
	}
	return link_abort(link, ETIMEDOUT);
}

/* A stuck server keeps the slot of a client that has left, so each attempt would use up another. */
static bool link_holds_slot(struct datastore_link *link)
{
	if (link->abandoned == 0)
		return false;
	for (size_t total = 0; total < LINK_READ_MAX; total += sizeof(link->buffer)) {
		const ssize_t len =
			recv(link->abandoned, link->buffer, sizeof(link->buffer), MSG_DONTWAIT);
		if (len == -1 && errno == EAGAIN)
			return true;
		if (len <= 0)
			break;
	}
	close(link->abandoned);
	link->abandoned = 0;
	return false;
}

void link_release(struct datastore_link *link)
{
	struct pollfd hangup = { .fd = link->fd, .events = POLLRDHUP };
	shutdown(link->fd, SHUT_WR);
	poll(&hangup, 1, RELEASE_LIMIT_MS);
	link->abandoned = link->fd;
	link->fd = -1;
	link_holds_slot(link);
}

static bool link_dial(struct datastore_link *link, const struct sockaddr *to, socklen_t size)
{
	int error = 0;
	link_close(link);
	/* A busy server may still be closing the previous login. */
	if (link->abandoned != 0)
		poll(&(struct pollfd){ .fd = link->abandoned, .events = POLLRDHUP }, 1,
		     (int)deadline_scale_ms(LINK_LIMIT_MS));
	link_begin(link, LINK_LIMIT_MS);
	if (link_holds_slot(link))
		return link_abort(link, ETIMEDOUT);
	link->fd = socket(to->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (link->fd == -1 || (connect(link->fd, to, size) == -1 && errno != EINPROGRESS))
		return link_abort(link, errno);
	if (!link_wait(link, POLLOUT))
		return false;
	getsockopt(link->fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){ sizeof(error) });
	return error == 0 || link_abort(link, error);
}

bool link_open_tcp(struct datastore_link *link, const struct datastore_target *target,
		   const struct network_socket *socket)
{
	const uint16_t port = htons((uint16_t)socket->at.port);
	struct sockaddr_in v4 = { .sin_family = AF_INET, .sin_port = port };
	struct sockaddr_in6 v6 = { .sin6_family = AF_INET6, .sin6_port = port };
	const char *address = socket->at.address;
	if (!target_is_listening(target))
		return link_abort(link, ECONNREFUSED);
	if (strcmp(address, "*") == 0)
		address = socket->family == FAMILY_IPV6 ? "::1" : "127.0.0.1";
	bool ok;
	if (inet_pton(AF_INET, address, &v4.sin_addr) == 1)
		ok = link_dial(link, (const struct sockaddr *)&v4, sizeof(v4));
	else if (inet_pton(AF_INET6, address, &v6.sin6_addr) == 1)
		ok = link_dial(link, (const struct sockaddr *)&v6, sizeof(v6));
	else
		return link_abort(link, EINVAL);
	/* If the server has held the port throughout, the peer is no stranger. */
	return ok && (target_is_listening(target) || link_abort(link, ECONNREFUSED));
}

/* The kernel notes the effective user at the time of connect(2). */
static bool link_dial_as(struct datastore_link *link, int file, uid_t uid)
{
	const uid_t own = geteuid();
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	snprintf(to.sun_path, sizeof(to.sun_path), "/proc/self/fd/%d", file);
	if (seteuid(uid) == -1)
		return link_abort(link, EPERM);
	const bool ok = link_dial(link, (const struct sockaddr *)&to, sizeof(to));
	if (seteuid(own) == -1)
		abort();
	return ok;
}

/* The peer is whoever called listen(2), which is systemd for a socket unit. */
static bool link_leads_to(const struct datastore_link *link, const struct datastore_target *target,
			  const char *path)
{
	struct ucred peer;
	struct sockaddr_un bound = { 0 };
	if (getsockopt(link->fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){ sizeof(peer) }) ==
	    -1)
		return false;
	if (peer.pid == target->pid)
		return true;
	return peer.pid == 1 &&
	       getpeername(link->fd, (struct sockaddr *)&bound, &(socklen_t){ sizeof(bound) }) ==
		       0 &&
	       strncmp(bound.sun_path, path, sizeof(bound.sun_path)) == 0;
}

bool link_open_unix(struct datastore_link *link, const struct datastore_target *target,
		    const char *path, uid_t uid)
{
	if (!target_is_listening(target))
		return link_abort(link, ECONNREFUSED);
	struct arena *arena = arena_new();
	const int file = host_path_open(target->root, target_absolute(target, path, arena), arena);
	const int error = errno;
	arena_free(arena);
	if (file == -1)
		return link_abort(link, error);
	const bool ok = link_dial_as(link, file, uid);
	close(file);
	return ok && (link_leads_to(link, target, path) || link_abort(link, EPERM));
}

bool link_send(struct datastore_link *link, const void *data, size_t len)
{
	for (size_t done = 0; done < len;) {
		if (!link_wait(link, POLLOUT))
			return false;
		const ssize_t sent = send(link->fd, (const char *)data + done, len - done,
					  MSG_NOSIGNAL | MSG_DONTWAIT);
		/* A full server says so and closes at once, which the next read shows. */
		if (sent == -1 && errno == EPIPE)
			return true;
		if (sent == -1 && errno != EAGAIN)
			return link_abort(link, errno);
		done += (size_t)MAX(sent, 0);
	}
	return true;
}

/* Waits until the buffer has something. */
static bool link_fill(struct datastore_link *link)
{
	while (link->begin == link->end) {
		if (link->received >= LINK_READ_MAX)
			return link_abort(link, EMSGSIZE);
		if (!link_wait(link, POLLIN))
			return false;
		const ssize_t len = read(link->fd, link->buffer,
					 MIN(sizeof(link->buffer), LINK_READ_MAX - link->received));
		if (len == 0)
			return link_abort(link, ECONNRESET);
		if (len == -1 && errno != EAGAIN)
			return link_abort(link, errno);
		link->begin = 0;
		link->end = (size_t)MAX(len, 0);
		link->received += link->end;
	}
	return true;
}

bool link_relay(struct datastore_link *link, struct datastore_link *client)
{
	client->deadline_ms = link->deadline_ms;
	while (link->begin == link->end) {
		struct pollfd ends[] = { { .fd = link->fd, .events = POLLIN },
					 { .fd = client->fd, .events = POLLIN } };
		const int64_t left_ms = link->deadline_ms - clock_mono_ms();
		if (left_ms <= 0 || poll(ends, ARRAY_SIZE(ends), (int)left_ms) <= 0)
			return link_abort(link, ETIMEDOUT);
		if (ends[0].revents != 0)
			break;
		if (!link_fill(client) ||
		    !link_send(link, client->buffer + client->begin, client->end - client->begin))
			return link_abort(link, errno);
		client->begin = client->end;
	}
	return true;
}

/* The end of either connection ends both. */
static void link_pass(struct datastore_link *from, struct datastore_link *to)
{
	if (link_fill(from) && link_send(to, from->buffer + from->begin, from->end - from->begin)) {
		from->begin = from->end;
		return;
	}
	/* The parent process has these sockets open too. */
	shutdown(to->fd, SHUT_WR);
	link_close(from);
}

bool link_bridge(struct datastore_link *link, struct datastore_link *client,
		 struct datastore_link *output)
{
	client->deadline_ms = output->deadline_ms = link->deadline_ms;
	if (client->begin != client->end)
		link_pass(client, link);
	while (link_is_open(output) && output->begin == output->end) {
		struct pollfd ends[] = { { .fd = link->fd, .events = POLLIN },
					 { .fd = client->fd, .events = POLLIN },
					 { .fd = output->fd, .events = POLLIN } };
		const int64_t left_ms = link->deadline_ms - clock_mono_ms();
		if (left_ms <= 0 || poll(ends, ARRAY_SIZE(ends), (int)left_ms) <= 0)
			return link_abort(output, ETIMEDOUT);
		if (ends[0].revents != 0)
			link_pass(link, client);
		else if (ends[1].revents != 0)
			link_pass(client, link);
		else
			break;
	}
	return link_fill(output);
}

bool link_read(struct datastore_link *link, void *out, size_t len)
{
	for (size_t done = 0; done < len;) {
		if (!link_fill(link))
			return false;
		const size_t part = MIN(len - done, link->end - link->begin);
		memcpy((char *)out + done, link->buffer + link->begin, part);
		link->begin += part;
		done += part;
	}
	return true;
}

char *link_take(struct datastore_link *link, size_t len, struct arena *arena)
{
	if (len > LINK_READ_MAX) {
		link_abort(link, EMSGSIZE);
		return NULL;
	}
	char *data = arena_alloc(arena, len + 1);
	return link_read(link, data, len) ? data : NULL;
}

char *link_take_line(struct datastore_link *link, struct arena *arena)
{
	struct bytes line = { 0 };
	while (link_fill(link)) {
		const char *data = link->buffer + link->begin;
		size_t left = link->end - link->begin;
		const bool is_whole = bytes_take_line(&line, LINK_READ_MAX, &data, &left);
		link->begin = link->end - left;
		if (!is_whole)
			continue;
		if (line.len > 0 && line.data[line.len - 1] == '\r')
			bytes_truncate(&line, line.len - 1);
		return arena_take(arena, &line);
	}
	bytes_done(&line);
	return NULL;
}
