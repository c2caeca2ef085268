/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A running server, and safe access to its files. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "helpers/proc/process.h"
#include "model/network/facts.h"

struct arena;

/* Paths are the server's own, which differ from the host's in a container. */
struct datastore_target {
	pid_t pid;
	uid_t uid;
	gid_t gid;
	const char *root; /* in front of its paths: "/proc/PID/root", or "" if that is unreadable */
	const char *directory; /* its working directory; "": unknown */
	struct names arguments; /* with argv[0] */
	struct names configs; /* the files that its arguments name */
	struct names unix_sockets; /* on which it listens; none without root or its own user */
	const struct network_socket *sockets; /* TCP; at least one, and the one for clients first */
	size_t socket_count;
	bool may_log_in; /* with a secret: the setting database-login */
	struct process_file listener; /* its descriptor for clients; zeros: unknown */
};

/* False once it is known to have closed that socket. A connection could then reach a stranger, or
 * make systemd start the server again. */
bool target_is_listening(const struct datastore_target *target);

/* Puts the server's working directory in front of a relative path. */
const char *target_absolute(const struct datastore_target *target, const char *path,
			    struct arena *arena);

/* Reads a regular file of up to 1 MiB inside the server's root, with the server's own rights. Use
 * it for any path that the server names. NULL with errno if that fails. */
char *target_read_file(const struct datastore_target *target, const char *path,
		       struct arena *arena);

/* The same with our rights, for a fixed path such as /root/.my.cnf. NULL unless `may_log_in`. */
char *target_read_credentials(const struct datastore_target *target, const char *path,
			      struct arena *arena);

/* The value of a variable in the server's environment, or NULL. */
const char *target_getenv(const struct datastore_target *target, const char *name,
			  struct arena *arena);

/* Whether a client's settings mean this server. "" is any host or port. No name is resolved. */
bool target_is_at(const struct datastore_target *target, const char *host, const char *port);
bool target_has_socket(const struct datastore_target *target, const char *path,
		       struct arena *arena);
