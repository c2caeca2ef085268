/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the process, unit, container and resource that own a listening port. The socket's control
 * group shows the unit to any user; the rest takes root. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/statement.h"
#include "model/units/shared_unit.h"

struct arena;
struct network_socket;

/* Members are NULL if unknown. */
struct owner {
	const char *group; /* its control group; "": unknown */
	const char *unit;
	const char *container;
	const char *engine; /* podman, docker */
	const char *output; /* log file with the output of the container */
	const char *resource; /* whose agent started it */
	enum shared_unit
		shared_unit; /* other than SHARED_UNIT_NONE: `unit`, which may be a scope, is not the server */
	/* Of `unit`, after owner_examine_all(). */
	struct names aliases;
	int64_t main_pid;
	bool is_controlled; /* Pacemaker has started it */
};

static inline bool owner_is_known(const struct owner *owner)
{
	return owner->unit != NULL || owner->container != NULL;
}

struct listener {
	const char *address; /* as ss prints it: "127.0.0.1:8774", "*:80" */
	const char *inode; /* of the socket; NULL: unknown */
	int64_t pid; /* the oldest process with it other than init, or a container's first; 0: unknown */
	bool is_ipv6_only;
	bool is_backlogged; /* its accept queue is full */
	bool examined; /* owner_examine() has run */
	struct owner owner;
};

/* Whether ADDRESS:PORT stands for all addresses of the host. */
bool owner_is_wildcard(const char *address);

/* False if the listener has no IP address. */
bool owner_read_socket(const struct listener *listener, struct arena *arena,
		       struct network_socket *out);

/* All listening and published TCP ports, as struct listener. Shared units are recognized only by
 * their names so far. False if ss has failed. */
bool owner_list(struct arena *arena, struct vec *out);

/* Checks the processes of a listener's unit: whether the unit is the server, and whether an agent started it. */
void owner_examine(struct listener *listener, struct arena *arena);

/* The same for a whole list, with one query of systemd. */
void owner_examine_all(struct vec *listeners, struct arena *arena);

/* The examined owner of a process that need not listen. The result has no address. */
struct listener owner_of_process(int64_t pid, struct arena *arena);

/* Whether a name, which may be NULL, is that of a service or socket unit. */
bool owner_is_unit(const char *name);

/* Whether systemd starts it on demand; known after owner_examine_all(). */
bool owner_has_socket_unit(const struct owner *owner);

/* The examined listener for ADDRESS:PORT; one on exactly that address is preferred to one on all. NULL: there is none. */
const struct listener *owner_find(const struct vec *listeners, const char *address,
				  struct arena *arena);

/* The process with a listener's socket, or without root the main one of its unit; 0: unknown. */
int64_t owner_find_process(const struct listener *listener);

/* The control group of the socket in a line of ss, or NULL. */
const char *owner_read_socket_group(const char *line, struct arena *arena);

/* Whether the sockets of an owner may be those of one service, and not of HAProxy, a login or Pacemaker. */
bool owner_is_service(const struct owner *owner);

/* Whether any process in the owner's control group runs as this user, as the workers of a web server may. */
bool owner_has_user(const struct owner *owner, int64_t uid, struct arena *arena);

/* The processes of a control group, one on each line. */
char *owner_processes(struct arena *arena, const char *group);

/* Whether a unit has processes. False also for one outside of system.slice. */
bool owner_unit_runs(const char *unit, struct arena *arena);

/* The unit that starts a container, by its name in the usual deployments, or NULL. */
const char *owner_guess_unit(const char *container, struct arena *arena);

/* Whether Pacemaker is running on this node, as a cluster node or a remote one. */
bool owner_is_clustered(struct arena *arena);

/* Whether Pacemaker's agents started it: a restart of its unit would stop the whole node. */
bool owner_is_pacemaker(const struct owner *owner);

/* Guesses the owner by the name of the backend. False if no unit and no container has such a name. */
bool owner_guess(const char *proxy, struct arena *arena, struct owner *out);

/* Finds logs below /var/log that the owner's processes write, by their paths on the host; needs root. Returns their number. */
size_t owner_logs(const struct owner *owner, struct arena *arena, const char **out, size_t most);
