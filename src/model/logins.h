/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How holter logs in to the nodes, so that the commands it suggests work as printed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

struct arena;

struct login {
	const char *host; /* [USER@]HOST, as ssh takes it */
	const char *node; /* that the host was shown to be; NULL: unknown */
	int8_t is_root; /* as the host reports it, or TRI_UNKNOWN */
};

/* Zeroed, as for saved data: each node is reached by its name, without sudo. */
struct logins {
	struct login *items;
	size_t count;
	const char *cluster_host; /* on which Pacemaker is read over ssh, or NULL */
	bool reads_by_sudo; /* Pacemaker's tools need it */
	bool reads_directly; /* they work without it */
};

enum login_access { LOGIN_READS, LOGIN_CHANGES };

/* What ssh takes to reach a node. */
const char *logins_host(const struct logins *logins, const char *node);

struct logins logins_copy(const struct logins *logins, struct arena *arena);

/* The host for a program that may run on any node; NULL: it gets no ssh. */
const char *logins_any_host(const struct logins *logins, const char *program);

/* In both: `node` can also be a login's host. NULL stands for any node. */
bool logins_need_sudo(const struct logins *logins, const char *node, enum login_access access,
		      const char *program);

/* The command line that runs a program on a node, without a pager or a wait for input; NULL as
 * with shell_command_on(). */
const char *logins_command(const struct logins *logins, const char *node, enum login_access access,
			   struct names words, struct arena *arena);
