/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a new HAProxy process would start with: the part of its files that commands on the socket
 * can change, and that the statistics show. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

/* A "server" line, or one slot of a "server-template". */
struct declared_server {
	const char *name;
	const char *address; /* an IP address, or "*"; NULL: a host name, a socket, or unknown */
	int64_t port; /* 0: it depends on the client or on DNS, or is unknown */
	int64_t maxconn; /* 0: none; -1: unknown */
	bool is_disabled;
	/* From the server-state-file, where that overrides the line: */
	bool is_saved_enabled;
	int64_t saved_port;
};

/* A proxy's own "stick-table". */
struct declared_table {
	bool exists;
	bool picks_servers; /* a "stick" rule uses it */
	bool has_local_peer; /* whatever the host's name is */
	struct names peers; /* of the section that it names */
};

struct declared_proxy {
	const char *name;
	bool is_frontend;
	bool is_backend;
	bool is_known; /* else only the members above are */
	bool is_disabled;
	bool is_unpublished;
	bool is_http; /* not in documents */
	bool loads_state; /* from a server-state-file */
	const char *state_file; /* not in documents; NULL: none, or unknown */
	int64_t maxconn; /* of a frontend; 0: the global one; -1: unknown */
	const struct declared_server *servers;
	size_t server_count;
	struct declared_table table;
};
