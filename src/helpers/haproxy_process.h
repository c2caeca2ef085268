/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An HAProxy process of the site (model/network/site_process.h), with its listeners and its
 * configuration. */

#pragma once

#include "helpers/proc/daemons.h"
#include "parsers/haproxy_stats.h"

struct stat;

struct haproxy_process {
	struct arena *arena;
	pid_t pid;
	int64_t started_ms; /* wall clock */
	struct daemon_process view; /* it, or its parent outside its chroot: leads to its files */
	uid_t starter; /* who has created its listeners */
	struct vec ports; /* struct tcp_table_socket: its listeners in our network namespace */
	struct vec paths; /* const char *: the names to which it has bound UNIX listeners */
	struct haproxy_stats stats;
	bool has_config; /* its files were read completely */
	bool has_draft; /* they have changed since it started */
};

/* False if it has no listener, or is not the site's. Call haproxy_process_done() in either case. */
bool haproxy_process_inspect(pid_t pid, struct haproxy_process *out);
void haproxy_process_done(struct haproxy_process *process);

/* Our path to one of `stats.sockets`; NULL: the process is not listening there. Trust only
 * `file`: a container can redirect the path at any time. */
const char *haproxy_process_locate(const struct haproxy_process *process, const char *socket,
				   struct arena *arena, struct stat *file);
