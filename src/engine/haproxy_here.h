/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the HAProxys of a host, and the stats socket of each: of this host in /proc, of another in its report. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "base/vec.h"

struct arena;

/* The file that declares a socket. */
struct haproxy_origin {
	const char *file; /* as HAProxy sees it; NULL: unknown */
	bool is_apart; /* in another mount namespace */
	bool is_unused; /* the default file, of which the host shows no use (daemon_use.h) */
};

/* An HAProxy without any socket has the spec PAGE_WIRE_TARGET, once for each of its files. */
struct haproxy_here {
	const char *spec; /* our SPEC for its socket; NULL: it has none that can be asked */
	const char *admin_socket; /* see struct source */
	const char *what; /* the address or file that this is about */
	const char *failure; /* the error if it cannot be asked; without a spec with the reason */
	bool denied; /* the failure is that this user cannot read the file */
	struct haproxy_origin origin;
	bool is_listening; /* as far as can be seen, the running process has this socket */
};

/* NULL is fine. */
bool haproxy_here_is_page(const char *spec);

/* Whether any of them has a socket, or may have one. */
bool haproxy_here_has_sockets(const struct haproxy_here *all, size_t count);

/* Whether any of them has one that is known. */
bool haproxy_here_knows_socket(const struct haproxy_here *all, size_t count);

/* Whether none is known, and this user cannot read a file that may declare one. */
bool haproxy_here_needs_root(const struct haproxy_here *all, size_t count);

/* Takes a response to PAGE_WIRE_LOCATE, which may be among other lines. Unless `found` has a socket,
 * those of the response replace the errors about their files. */
void haproxy_here_take_located(const char *response, struct arena *arena, struct vec *found);

/* Beside another HAProxy's socket, an unused default file is merely its package's. Alone, it may be
 * that of a passive node. */
void haproxy_here_drop_unused(struct vec *found);

/* Finds those of a configuration file (NULL or absent: none) and of the processes below `proc`. Takes one socket of each
 * HAProxy, since all would give the same answers: the first with most rights among those that we may open. With several
 * processes (nbproc), takes one of each. Returns their number, with the array in `arena`. The same socket may occur twice.
 * `located` is such a response, or NULL. */
size_t haproxy_find_here(const char *file, const char *proc, const char *located,
			 struct arena *arena, struct haproxy_here **out);

struct haproxy_report_line {
	const char *file;
	const char *text;
};

/* A listening socket in a container that the host does not have at the same path. */
struct haproxy_report_socket {
	const char *inside;
	const char *outside; /* the path of its volume on the host, or NULL */
};

/* What another host reports of one HAProxy: a process, or the default configuration file. */
struct haproxy_report {
	const char *dir; /* where it was started, or NULL */
	bool apart; /* the process has a mount namespace of its own */
	bool same_network; /* it has the network namespace of the host */
	bool is_default; /* it is the default file, and no process */
	bool is_unused; /* see struct haproxy_origin */
	struct vec files; /* const char *: the configuration files that were read */
	const char *denied; /* a configuration file that the user cannot read, or NULL */
	struct bytes environment; /* as in /proc/PID/environ; empty: unknown */
	struct vec lines; /* struct haproxy_report_line: those that can matter for stats sockets */
	struct vec listening; /* const char *: all listening sockets */
	struct vec open; /* const char *: listening sockets that the user may connect to */
	struct vec bound; /* const char *: those among them that this process has bound */
	struct vec absent; /* const char *: listening sockets whose paths do not exist there */
	struct vec contained; /* struct haproxy_report_socket */
};

/* Chooses its sockets by the same rules, and appends a struct haproxy_here for each. Specs are "unix:PATH" or "tcp:ADDRESS:PORT", as seen
 * from that host. */
void haproxy_here_find_reported(const struct haproxy_report *report, struct arena *arena,
				struct vec *found);
