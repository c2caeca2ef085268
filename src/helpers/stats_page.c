/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Answers stats socket queries from the local HTTP stats page, for an HAProxy without a socket. */

#include "helpers/stats_page.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/datastores/unprivileged.h"
#include "helpers/haproxy_process.h"
#include "helpers/stats_socket.h"
#include "model/network/tcp_table.h"
#include "model/page_wire.h"

/* Unlike a socket, a page is subject to maxconn. So this ends before holter would take the silence
 * for a hung process. */
#define TIMEOUT_S 3

/* A page in "defaults" is on every frontend. */
#define ATTEMPTS_MAX 3

#define HTTP_OK           200
#define HTTP_UNAUTHORIZED 401

/* In the body of HAProxy's own 401. */
#define CHALLENGE "You need a valid user and password to access this content."

union page_address {
	struct sockaddr any;
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;
};

static size_t stats_page_address_size(const struct tcp_table_socket *listener)
{
	return listener->is_ipv6 ? sizeof(struct in6_addr) : sizeof(struct in_addr);
}

static bool stats_page_has_address(const struct tcp_table_socket *listener, const void *address)
{
	return memcmp(listener->address, address, stats_page_address_size(listener)) == 0;
}

static bool stats_page_matches(const struct haproxy_page *page,
			       const struct tcp_table_socket *listener)
{
	struct in6_addr address = IN6ADDR_ANY_INIT;
	if (listener->port != page->port)
		return false;
	if (page->address == NULL)
		return true;
	return (strcmp(page->address, "*") == 0 ||
		inet_pton(listener->is_ipv6 ? AF_INET6 : AF_INET, page->address, &address) == 1) &&
	       stats_page_has_address(listener, &address);
}

/* NULL if there is none, or if a host name could mean several. */
static const struct tcp_table_socket *
stats_page_find_listener(const struct haproxy_process *process, const struct haproxy_page *page)
{
	const struct tcp_table_socket *found = NULL;
	VEC_FOREACH (const struct tcp_table_socket, listener, &process->ports) {
		if (!stats_page_matches(page, listener))
			continue;
		if (found != NULL && page->address == NULL &&
		    !stats_page_has_address(found, listener->address))
			return NULL;
		if (found == NULL || !listener->is_ipv6)
			found = listener;
	}
	return found;
}

static bool stats_page_is_held(const struct tcp_table_socket *listener)
{
	struct ifaddrs *all;
	if (stats_page_has_address(listener, &in6addr_any) ||
	    (!listener->is_ipv6 &&
	     ntohl(listener->address[0]) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET))
		return true;
	if (getifaddrs(&all) == -1)
		return false;
	bool is_held = false;
	for (const struct ifaddrs *i = all; i != NULL && !is_held; i = i->ifa_next) {
		const union page_address *at = (const void *)i->ifa_addr;
		if (at == NULL || at->any.sa_family != (listener->is_ipv6 ? AF_INET6 : AF_INET))
			continue;
		is_held = listener->is_ipv6 ? stats_page_has_address(listener, &at->v6.sin6_addr)
					    : stats_page_has_address(listener, &at->v4.sin_addr);
	}
	freeifaddrs(all);
	return is_held;
}

/* Connects from the loopback address, to which no other host can reply, even if a VIP has just
 * moved. The loopback device leads to a transparent listener whose address this host lacks. */
static int stats_page_connect(const struct tcp_table_socket *listener)
{
	static const struct timeval timeout = { .tv_sec = TIMEOUT_S };
	union page_address from = { .v6 = { .sin6_family = AF_INET6,
					    .sin6_addr = in6addr_loopback } };
	if (!listener->is_ipv6)
		from.v4 = (struct sockaddr_in){ .sin_family = AF_INET,
						.sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	union page_address to = from;
	to.v4.sin_port = htons(listener->port); /* at the same offset in both families */
	if (!stats_page_has_address(listener, &in6addr_any))
		memcpy(listener->is_ipv6 ? (void *)&to.v6.sin6_addr : (void *)&to.v4.sin_addr,
		       listener->address, stats_page_address_size(listener));

	const int fd = socket(from.any.sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd == -1)
		return -1;
	if (setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) == 0 &&
	    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof(timeout)) == 0 &&
	    (stats_page_is_held(listener) ||
	     setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, "lo", sizeof("lo")) == 0) &&
	    bind(fd, &from.any, sizeof(from)) == 0 && connect(fd, &to.any, sizeof(to)) == 0)
		return fd;
	const int error = errno;
	close(fd);
	errno = error;
	return -1;
}

/* Returns the HTTP status, or -1 with errno. */
static int stats_page_get(const struct haproxy_page *page, const struct tcp_table_socket *listener,
			  const char *login, struct bytes *response)
{
	struct bytes request = { 0 };
	if (page->accepts_proxy)
		bytes_append_string(&request, "PROXY UNKNOWN\r\n");
	bytes_printf(&request, "GET %s;csv HTTP/1.0\r\nHost: localhost\r\nUser-Agent: holter",
		     page->uri);
	if (login != NULL) {
		bytes_append_string(&request, "\r\nAuthorization: Basic ");
		bytes_append_base64(&request, login);
	}
	bytes_append_string(&request, "\r\n\r"); /* the last newline is added to any line */
	bytes_reset(response);
	const bool is_read =
		stats_socket_converse(stats_page_connect(listener), request.data, response);
	const int error = is_read ? EPROTO : errno;
	bytes_done(&request);

	int64_t status;
	if (is_read && response->len > strlen("HTTP/1.0 200") &&
	    text_has_prefix(response->data, "HTTP/1.") &&
	    num_i64_bytes(response->data + strlen("HTTP/1.0 "), strlen("200"), 100, 599, &status))
		return (int)status;
	errno = error;
	return -1;
}

/* The part of `show info` that reveals a reload. */
static void stats_page_put_info(const struct haproxy_process *process, struct bytes *out)
{
	struct utsname host;
	bytes_printf(out, "Name: HAProxy\nPid: %d\nUptime_sec: %" PRId64 "\n", (int)process->pid,
		     (clock_wall_ms() - process->started_ms) / 1000);
	if (uname(&host) == 0)
		bytes_printf(out, "node: %s\n", host.nodename);
	bytes_append_string(out, "\n");
}

struct stats_page_input {
	const struct haproxy_process *process;
	const char *response;
};

static bool stats_page_parse(const void *input, struct bytes *rows)
{
	const struct stats_page_input *page = input;
	struct bytes csv = { 0 };
	const bool ok = haproxy_stats_read_body(page->response, &csv) &&
			haproxy_stats_add_addresses(&page->process->stats, csv.data, rows);
	bytes_done(&csv);
	return ok;
}

/* A server behind HAProxy may have written the response, so root does not parse it. */
static bool stats_page_put_response(const struct haproxy_process *process, const char *response,
				    struct bytes *out)
{
	const struct stats_page_input page = { process, response };
	bytes_reset(out);
	stats_page_put_info(process, out);
	const bool ok = unprivileged_parse(stats_page_parse, &page, -1, out);
	bytes_append_string(out, "\n");
	return ok;
}

/* An error quotes nothing from the response, which could echo the request. */
static bool stats_page_check_status(int status, int port, struct error *err)
{
	if (status == -1 && (errno == EAGAIN || errno == EINPROGRESS))
		return error_set(err, "its stats page on port %d timed out (hung, or at maxconn)",
				 port);
	if (status == -1)
		return error_set(err, "its stats page on port %d failed (%s)", port,
				 strerror(errno));
	return status == HTTP_OK ||
	       error_set(err, "its stats page on port %d returned HTTP %d", port, status);
}

static bool stats_page_read(const struct haproxy_process *process, const struct haproxy_page *page,
			    const struct tcp_table_socket *listener, struct bytes *out,
			    struct error *err)
{
	struct bytes response = { 0 };
	/* If the request could reach a server, the password waits until HAProxy asks for it. */
	const bool waits = page->login != NULL && (process->has_draft || page->is_conditional);
	int status = stats_page_get(page, listener, waits ? NULL : page->login, &response);
	if (waits && status == HTTP_UNAUTHORIZED && strstr(response.data, CHALLENGE) != NULL)
		status = stats_page_get(page, listener, page->login, &response);
	const bool ok = stats_page_check_status(status, listener->port, err) &&
			(stats_page_put_response(process, response.data, out) ||
			 error_set(err, "its stats page on port %d returned no complete CSV",
				   listener->port));
	bytes_done(&response);
	return ok;
}

/* Why a page is not even requested, or NULL. */
static const char *stats_page_find_obstacle(const struct haproxy_page *page,
					    const struct tcp_table_socket *listener)
{
	if (page->is_tls)
		return "its stats page needs TLS, which the node reader does not support";
	if (page->is_scoped)
		return "its stats page is limited by 'stats scope'";
	if (listener == NULL)
		return "it is not listening on the address of its stats page";
	if ((!page->is_transparent || listener->is_ipv6) && !stats_page_is_held(listener))
		return PAGE_WIRE_ELSEWHERE;
	return NULL;
}

static bool stats_page_read_any(const struct haproxy_process *process, struct bytes *out,
				struct error *err)
{
	const int64_t deadline_ms = clock_mono_ms() + TIMEOUT_S * INT64_C(1000);
	const char *reason = NULL;
	size_t attempts = 0;
	VEC_FOREACH (const struct haproxy_page, page, &process->stats.pages) {
		const struct tcp_table_socket *listener = stats_page_find_listener(process, page);
		const char *obstacle = stats_page_find_obstacle(page, listener);
		if (obstacle != NULL) {
			if (reason == NULL || !page->is_tls)
				reason = obstacle;
			continue;
		}
		if (stats_page_read(process, page, listener, out, err))
			return true;
		if (++attempts == ATTEMPTS_MAX || clock_mono_ms() >= deadline_ms)
			break;
	}
	if (attempts == 0)
		error_set(err, "%s", text_or(reason, "it has no stats page"));
	return false;
}

/* Sets `chosen` to the newest process that is listening. */
static bool stats_page_choose(const struct vec *pids, struct haproxy_process *chosen,
			      struct error *err)
{
	bool is_alone = true;
	haproxy_process_done(chosen);
	VEC_FOREACH (const pid_t, pid, pids) {
		struct haproxy_process next;
		if (!haproxy_process_inspect(*pid, &next)) {
			haproxy_process_done(&next);
			continue;
		}
		is_alone &= chosen->pid == 0 ||
			    strcmp(chosen->view.files.items[0], next.view.files.items[0]) == 0;
		haproxy_process_done(chosen);
		*chosen = next;
	}
	if (is_alone && chosen->has_config)
		return true;
	if (!is_alone)
		error_set(err, "this host runs several instances");
	else if (chosen->pid != 0)
		error_set(err, "its configuration cannot be read");
	else if (pids->count == 0 && daemons_state(1) != 0) /* /proc may hide other users */
		error_set(err, PAGE_WIRE_STOPPED);
	else if (geteuid() != 0)
		error_set(err,
			  "looking for a stats page needs root or the sudo role HOLTER_STATUS");
	else
		error_set(err, "it is not listening, or was not started by root");
	haproxy_process_done(chosen);
	return false;
}

/* A process keeps the configuration that it has loaded, so only a new one is inspected. */
static bool stats_page_update(struct haproxy_process *process, struct arena *arena,
			      struct error *err)
{
	struct vec all = daemons_list_haproxy(arena);
	struct vec pids = { 0 };
	bool is_current = false;
	VEC_FOREACH (const struct daemon_process, one, &all) {
		if (daemons_differs(one->pid, "net/dev", arena))
			continue;
		VEC_PUSH(&pids, pid_t, one->pid);
		is_current = one->pid == process->pid;
	}
	/* One that is starting may not have all of its listeners yet. */
	const bool is_settled = clock_wall_ms() - process->started_ms > CLOCK_MINUTE_MS;
	const bool ok = (is_current && is_settled) || stats_page_choose(&pids, process, err);
	vec_done(&pids);
	vec_done(&all);
	return ok;
}

static bool stats_page_respond(const struct haproxy_process *process, const char *line,
			       struct arena *arena, struct bytes *out, struct error *err)
{
	VEC_FOREACH (const char *const, socket, &process->stats.sockets) {
		struct stat file;
		const char *path = haproxy_process_locate(process, *socket, arena, &file);
		if (path != NULL &&
		    stats_socket_converse(stats_socket_connect_verified(path), line, out))
			return true;
		bytes_reset(out);
	}
	if (strcmp(line, "show info; show stat") == 0)
		return stats_page_read_any(process, out, err);
	bytes_append_string(out, "Unknown command.\n\n");
	return true;
}

bool stats_page_query(const char *line, struct bytes *out, struct error *err)
{
	static struct haproxy_process process; /* lives until we exit */
	if (strcmp(line, PAGE_WIRE_LOCATE) == 0) {
		stats_socket_locate_all(out);
		return true;
	}
	struct arena *arena = arena_new();
	const bool ok = stats_page_update(&process, arena, err) &&
			stats_page_respond(&process, line, arena, out, err);
	arena_free(arena);
	return ok;
}
