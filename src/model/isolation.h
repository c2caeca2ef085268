/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why a node that runs corosync is not a member, from its own report and a member's. Pure. */

#pragma once

#include <stdbool.h>

struct cluster;
struct cluster_node;
struct totem_state;

enum isolation_kind {
	ISOLATION_NONE = 0, /* it is not known to run corosync outside of the membership */
	ISOLATION_UNEXPLAINED,
	ISOLATION_CRYPTO, /* it has loaded another cipher or hash */
	ISOLATION_KEY, /* its authkey file differs, and is probably the loaded one */
};

struct isolation {
	enum isolation_kind kind;
	const struct totem_state *own;
	const struct totem_state *others; /* NULL: no member has reported */
};

struct isolation isolation_of(const struct cluster *cluster, const struct cluster_node *node);

/* The node that holter queries, if it lacks quorum and an unseen node reports a larger partition
 * with the same settings; else NULL. The fault is then on this side. */
const struct cluster_node *isolation_find_minority(const struct cluster *cluster);

/* Whether a node is in the CIB and not in corosync.conf, so that it cannot join. */
bool isolation_is_leftover(const struct cluster *c, const struct cluster_node *node);
