/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What corosync said of quorum, votes and links, from its libraries (the helper) or its tools.
 * Numbers are -1 and strings NULL where the source did not say. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/tri.h"

/* A link from the local node to the node that it stands below. Where the source names no peer (the rings of
 * 2.x, UDP, a place in the nodelist) it stands below the local node. */
struct coro_link {
	int32_t id; /* link (ring) number */
	int64_t peer; /* node id, or -1 where only its position is known */
	int32_t peer_position; /* place in the nodelist, or -1 */
	const char *address; /* the peer's, NULL */
	const char *status; /* the words of the tool, NULL from the helper */
	int8_t enabled;
	int8_t connected;
	int64_t latency_us;
	int64_t down_count;
};

struct coro_node {
	int64_t id; /* 1 … 2^32-1 */
	const char *name; /* of the nodelist, or what the tool printed */
	int8_t member; /* of the current membership */
	int8_t local;
	int8_t reachable; /* by the links, where the source says */
	int32_t votes;
	const char *qdevice; /* "A,V,NMW", "NR" of the tool's Qdevice column */
	const char *const *addresses;
	size_t address_count;
	const struct coro_link *links;
	size_t link_count;
};

struct coro_qdevice {
	const char *model; /* "net" */
	int32_t votes; /* what it casts now */
	int32_t expected_votes; /* what it would cast */
	int8_t alive;
	int8_t casts_vote;
	int8_t master_wins;
};

struct corosync {
	const char *cluster_name;
	const char *provider; /* "corosync_votequorum", NULL: none configured */
	const char *transport; /* "knet", "udpu" … */
	const char *ring_id; /* as the tool prints it */
	int8_t quorate;
	int64_t local_id;
	int64_t loss_ms; /* after so long the others agree that a member is lost; -1: not known */
	int32_t expected_votes;
	int32_t highest_expected;
	int32_t total_votes;
	int32_t quorum;
	const char *const
		*flags; /* "2Node", "Quorate", "WaitForAll" … as corosync-quorumtool prints them */
	size_t flag_count;
	const struct coro_node *nodes; /* nodelist and members, by id; without the qdevice */
	size_t node_count;
	const struct coro_qdevice *qdevice; /* NULL: none */
	int8_t links_known; /* the source said something of links */
	bool has_nodelist; /* `nodes` has all configured nodes; the tools list only the members */
};

/* Whether a node is the one that was asked. */
bool corosync_is_local(const struct corosync *corosync, const struct coro_node *node);
const struct coro_node *corosync_local_node(const struct corosync *corosync); /* or NULL */

/* Whether quorumtool tells a flag: "2Node", "AutoTieBreaker" … */
bool corosync_has_flag(const struct corosync *corosync, const char *flag);

/* Takes a link that came up or went down, and the node at its other end; NULL: the source names none. */
typedef void (*coro_link_taker)(void *user, const struct corosync *now,
				const struct coro_link *link, const struct coro_node *peer);

/* Compares the links of two readings. Without one before (NULL) nothing has changed. */
void corosync_compare_links(const struct corosync *before, const struct corosync *now,
			    coro_link_taker take, void *user);

/* What is the asked node's own matter, and not that of the others. Links are bits by their ids. */
struct coro_own_links {
	uint32_t told;
	uint32_t down; /* lead to none of several others, which another link reaches */
	bool cut_off; /* no link leads to any of several others: this node may be the one that is cut off */
};

struct coro_own_links corosync_own_links(const struct corosync *corosync);

/* Whether the votes of the members and of the device are the total that corosync tells. Where they are not, a node was given others
 * since, or the members are not all known: nobody can tell then what the loss of one does. */
bool corosync_votes_add_up(const struct corosync *corosync);

/* Whether the votes are enough, and corosync waits until it has seen each node once since its start (wait_for_all). NULL: it
 * was not read. */
bool corosync_waits_for_all(const struct corosync *corosync);
