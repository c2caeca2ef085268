/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries on corosync's state: nodes, links, votes and quorum flags. */

#include "model/corosync.h"

#include "base/text.h"

#define IDS_MAX 32 /* corosync has 8 links */

bool corosync_is_local(const struct corosync *corosync, const struct coro_node *node)
{
	return node->local == TRI_TRUE || node->id == corosync->local_id;
}

const struct coro_node *corosync_local_node(const struct corosync *corosync)
{
	for (size_t i = 0; i < corosync->node_count; i++) {
		if (corosync_is_local(corosync, &corosync->nodes[i]))
			return &corosync->nodes[i];
	}
	return NULL;
}

/* The node with an id. `hint` is its likely index. */
static const struct coro_node *corosync_find_node(const struct corosync *c, int64_t id, size_t hint)
{
	for (size_t i = 0; i < c->node_count; i++) {
		const struct coro_node *node = &c->nodes[(hint + i) % c->node_count];
		if (node->id == id)
			return node;
	}
	return NULL;
}

static const struct coro_link *corosync_find_link(const struct coro_node *node,
						  const struct coro_link *like, size_t hint)
{
	for (size_t i = 0; i < node->link_count; i++) {
		const struct coro_link *link = &node->links[(hint + i) % node->link_count];
		if (link->id == like->id && link->peer == like->peer &&
		    link->peer_position == like->peer_position)
			return link;
	}
	return NULL;
}

/* The node at the other end: by id, by its index, or the node that lists the link. */
static const struct coro_node *corosync_peer_of(const struct corosync *c,
						const struct coro_node *below,
						const struct coro_link *link)
{
	if (link->peer >= 0)
		return corosync_find_node(c, link->peer, 0);
	if (link->peer_position >= 0 && (size_t)link->peer_position < c->node_count)
		return &c->nodes[link->peer_position];
	return corosync_is_local(c, below) ? NULL : below;
}

void corosync_compare_links(const struct corosync *before, const struct corosync *now,
			    coro_link_taker take, void *user)
{
	for (size_t i = 0; before != NULL && i < now->node_count; i++) {
		const struct coro_node *node = &now->nodes[i];
		const struct coro_node *was = corosync_find_node(before, node->id, i);
		for (size_t l = 0; was != NULL && l < node->link_count; l++) {
			const struct coro_link *link = &node->links[l];
			const struct coro_link *old = corosync_find_link(was, link, l);
			const struct coro_node *peer = corosync_peer_of(now, node, link);
			/* For the local node one link is reported, whatever state the others are in. */
			if (old != NULL && old->connected >= 0 && link->connected >= 0 &&
			    old->connected != link->connected && link->enabled != TRI_FALSE &&
			    (peer == NULL || !corosync_is_local(now, peer)))
				take(user, now, link, peer);
		}
	}
}

/* The ids of the links to a node that are connected, or that are not, as bits. */
static uint32_t corosync_links_to(const struct coro_node *node, int8_t connected)
{
	uint32_t ids = 0;
	for (size_t i = 0; i < node->link_count; i++) {
		const struct coro_link *link = &node->links[i];
		if (link->enabled != TRI_FALSE && link->connected == connected && link->id >= 0 &&
		    link->id < IDS_MAX)
			ids |= UINT32_C(1) << link->id;
	}
	return ids;
}

struct coro_own_links corosync_own_links(const struct corosync *corosync)
{
	struct coro_own_links own = { 0 };
	uint32_t up = 0; /* connected to any node */
	uint32_t once = 0; /* not connected to a node that another link reaches */
	uint32_t twice = 0; /* … to several such nodes */
	size_t unreached = 0;
	for (size_t i = 0; i < corosync->node_count; i++) {
		const struct coro_node *node = &corosync->nodes[i];
		if (corosync_is_local(corosync, node))
			continue;
		uint32_t connected = corosync_links_to(node, TRI_TRUE);
		uint32_t down = corosync_links_to(node, TRI_FALSE);
		up |= connected;
		own.told |= connected | down;
		/* A node that no link reaches may itself be down. */
		if (connected != 0) {
			twice |= once & down;
			once |= down;
		}
		unreached += connected == 0 && down != 0;
	}
	own.down = twice & ~up;
	own.cut_off = up == 0 && unreached > 1;
	return own;
}

bool corosync_votes_add_up(const struct corosync *corosync)
{
	int32_t votes = corosync->qdevice == NULL || corosync->qdevice->votes < 0
				? 0
				: corosync->qdevice->votes;
	for (size_t i = 0; i < corosync->node_count; i++) {
		const struct coro_node *node = &corosync->nodes[i];
		/* not known; usually each node has one */
		if (node->member == TRI_TRUE && node->votes < 0)
			return true;
		votes += node->member == TRI_TRUE ? node->votes : 0;
	}
	return corosync->total_votes < 0 || votes == corosync->total_votes;
}

bool corosync_waits_for_all(const struct corosync *corosync)
{
	return corosync != NULL && corosync_has_flag(corosync, "WaitForAll") &&
	       corosync->quorate == TRI_FALSE && corosync->quorum > 0 &&
	       corosync->total_votes >= corosync->quorum;
}

bool corosync_has_flag(const struct corosync *corosync, const char *flag)
{
	return text_is_among(corosync->flags, corosync->flag_count, flag);
}
