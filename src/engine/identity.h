/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a host reports about itself, and whether that proves it to be a node of a cluster. Pure.
 *
 * Clones of a cluster share their cluster name, node names, keys, and often their machine IDs and addresses. So these can only rule a
 * host out. The proof is a relation to the reference, a host that is in the cluster by definition because its status is read there. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct identity;

/* Prints an identity. It changes nothing, needs no privileges, and works with Pacemaker and corosync down. */
extern const char identity_script[];

/* Parses the script's output; NULL if it is incomplete. Unknown lines are ignored. */
struct identity *identity_parse(const char *text, size_t len);
void identity_free(struct identity *identity); /* NULL is fine */

/* Whether the host runs Pacemaker or has an address of its own corosync.conf. */
bool identity_is_node(const struct identity *identity);

/* The node that the host claims to be: by Pacemaker, else by corosync.conf, else its hostname. Never NULL. */
const char *identity_name(const struct identity *identity);

/* Whether the host claims to be this node. A hostname matches with or without its domain. */
bool identity_claims(const struct identity *identity, const char *node);

/* Whether both are of one machine in one boot. */
bool identity_is_same(const struct identity *a, const struct identity *b);

/* What sshd had set for the script, to repeat it on the same connection behind sudo, which clears
 * the environment. It lasts as long as the identity. NULL: it did not come over ssh. */
const char *const *identity_environment(struct identity *identity);

/* Whether the ssh connection that fetched the identity is among these lines of /proc/net/tcp or tcp6: then no proxy, jump host or
 * address translation is in between. */
bool identity_is_connected(const struct identity *identity, const char *sockets);

struct identity_case {
	const struct identity *host;
	const struct identity *reference; /* NULL: none has ever responded */
	bool reference_is_old; /* it does not respond now */
	const struct identity
		*earlier; /* of the same ssh destination when it was last proven, or NULL */
	bool configured; /* the configuration names the host for this cluster */
	bool direct; /* this machine is connected directly to the host, and to the reference unless it is the reference */
};

enum identity_verdict {
	IDENTITY_FOREIGN = 0, /* there is evidence against it */
	IDENTITY_UNPROVEN, /* there is no evidence either way */
	IDENTITY_TRUSTED, /* the same, but it is configured */
	IDENTITY_PROVEN,
};

/* Whether the host belongs to the reference's cluster. For FOREIGN and UNPROVEN, `why` continues a sentence that begins with the host. */
enum identity_verdict identity_judge(const struct identity_case *c, struct error *why);
