/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Forwards the sockets of a host to local UNIX sockets, over the connection that ssh.c keeps. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct io;
struct outcome;
struct ssh_forward;

typedef void ssh_forward_fn(void *user, const struct ssh_forward *forward,
			    const struct outcome *outcome);

/* The forwards of one host. Its owner sets all but `first`, and must not move it. */
struct ssh_forwards {
	struct io *io;
	const char *host;
	struct arena *arena; /* holds the forwards */
	ssh_forward_fn *opened; /* with the outcome of ssh -O forward, which may have failed */
	ssh_forward_fn *probed; /* with the outcome for ssh_forward_explain() */
	void *user;
	struct ssh_forward *first;
};

/* The forward for a request's target: "unix:PATH" or "tcp:ADDRESS:PORT". A new one is closed. */
struct ssh_forward *ssh_forward_get(struct ssh_forwards *all, const char *target);

/* Opens a closed forward in the background, and leaves any other alone. `control` is the socket of
 * the master, and `words` must last as long as its connection. */
void ssh_forward_open(struct ssh_forward *forward, const char *control, struct arena *words);

bool ssh_forward_is_open(const struct ssh_forward *forward);

/* Whether requests may have been sent through it: it is open, or being probed. */
bool ssh_forward_is_in_use(const struct ssh_forward *forward);

/* "unix:PATH" on this host, once it is open. */
const char *ssh_forward_target(const struct ssh_forward *forward);

/* ssh accepts a client here before it connects there, so a missing socket looks like an empty
 * response. This asks the host whether the socket exists, and then closes the forward. */
void ssh_forward_probe(struct ssh_forward *forward);

/* Writes why a probed forward has failed. Returns whether this user may lack the right to open it. */
bool ssh_forward_explain(const struct ssh_forward *forward, const struct outcome *probe, char *out,
			 size_t size);

/* For the end of a connection. */
void ssh_forward_close_all(struct ssh_forwards *all);

/* Whether each open forward still has its local socket. */
bool ssh_forward_has_sockets(const struct ssh_forwards *all);

/* After the directory of the sockets was lost, each forward needs a new path. */
void ssh_forward_forget_paths(struct ssh_forwards *all);
