/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/corosync_build.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/tri.h"

void corosync_build_init(struct corosync_build *build, struct arena *arena)
{
	*build = (struct corosync_build){
		.arena = arena,
		.data = {
			.quorate = TRI_UNKNOWN,
			.local_id = -1,
			.loss_ms = -1,
			.expected_votes = -1,
			.highest_expected = -1,
			.total_votes = -1,
			.quorum = -1,
			.links_known = TRI_UNKNOWN,
		},
	};
}

void corosync_build_done(struct corosync_build *build)
{
	struct corosync_node *nodes = build->nodes.items;
	for (size_t i = 0; i < build->nodes.count; i++) {
		vec_done(&nodes[i].links);
		vec_done(&nodes[i].addresses);
	}
	vec_done(&build->nodes);
	vec_done(&build->flags);
}

struct corosync_node *corosync_build_node(struct corosync_build *build, int64_t id)
{
	if (id <= 0)
		return NULL;
	struct corosync_node *nodes = build->nodes.items;
	for (size_t i = 0; i < build->nodes.count; i++) {
		if (nodes[i].node.id == id)
			return &nodes[i];
	}
	if (build->nodes.count == COROSYNC_NODES_MAX)
		return NULL;
	struct corosync_node *node = vec_add(&build->nodes, sizeof(*node));
	node->node = (struct coro_node){
		.id = id,
		.member = TRI_UNKNOWN,
		.local = TRI_UNKNOWN,
		.reachable = TRI_UNKNOWN,
		.votes = -1,
	};
	return node;
}

struct coro_link *corosync_build_link(struct corosync_node *node, int64_t id, int64_t position)
{
	if (node == NULL || id < 0 || id > INT32_MAX || position > INT32_MAX)
		return NULL;
	struct coro_link *links = node->links.items;
	for (size_t i = 0; i < node->links.count; i++) {
		if (links[i].id == id && links[i].peer_position == position)
			return &links[i];
	}
	if (node->links.count == COROSYNC_LINKS_MAX)
		return NULL;
	struct coro_link *link = vec_add(&node->links, sizeof(*link));
	*link = (struct coro_link){
		.id = (int32_t)id,
		.peer = -1,
		.peer_position = (int32_t)position,
		.enabled = TRI_UNKNOWN,
		.connected = TRI_UNKNOWN,
		.latency_us = -1,
		.down_count = -1,
	};
	return link;
}

void corosync_build_address(struct corosync_node *node, const char *address)
{
	if (node == NULL || text_is_empty(address) ||
	    node->addresses.count == COROSYNC_ADDRESSES_MAX)
		return;
	if (text_is_among(node->addresses.items, node->addresses.count, address))
		return;
	const char **addresses = vec_add(&node->addresses, sizeof(*addresses));
	*addresses = address;
}

void corosync_build_flag(struct corosync_build *build, const char *flag)
{
	if (build->flags.count == COROSYNC_FLAGS_MAX)
		return;
	const char **last = vec_add(&build->flags, sizeof(*last));
	*last = arena_strdup(build->arena, flag);
}

struct coro_qdevice *corosync_build_qdevice(struct corosync_build *build)
{
	if (build->qdevice == NULL) {
		build->qdevice = arena_alloc(build->arena, sizeof(*build->qdevice));
		*build->qdevice = (struct coro_qdevice){
			.votes = -1,
			.expected_votes = -1,
			.alive = TRI_UNKNOWN,
			.casts_vote = TRI_UNKNOWN,
			.master_wins = TRI_UNKNOWN,
		};
	}
	return build->qdevice;
}

static int node_cmp(const void *a, const void *b)
{
	const struct coro_node *x = a;
	const struct coro_node *y = b;
	return x->id < y->id ? -1 : x->id > y->id;
}

static int link_cmp(const void *a, const void *b)
{
	const struct coro_link *x = a;
	const struct coro_link *y = b;
	if (x->id != y->id)
		return x->id < y->id ? -1 : 1;
	return x->peer_position < y->peer_position ? -1 : x->peer_position > y->peer_position;
}

const struct corosync *corosync_build_end(struct corosync_build *build)
{
	struct corosync *out = arena_alloc(build->arena, sizeof(*out));
	*out = build->data;
	out->flag_count = build->flags.count;
	out->flags = vec_move(&build->flags, sizeof(const char *), build->arena);
	out->qdevice = build->qdevice;

	struct corosync_node *drafts = build->nodes.items;
	size_t count = build->nodes.count;
	struct coro_node *nodes = arena_array(build->arena, count, sizeof(*nodes));
	for (size_t i = 0; i < count; i++) {
		struct corosync_node *draft = &drafts[i];
		size_t links = draft->links.count;
		if (links > 1)
			qsort(draft->links.items, links, sizeof(struct coro_link), link_cmp);
		nodes[i] = draft->node;
		if (out->local_id > 0)
			nodes[i].local = tri_of(draft->node.id == out->local_id);
		nodes[i].link_count = links;
		nodes[i].links = vec_move(&draft->links, sizeof(struct coro_link), build->arena);
		nodes[i].address_count = draft->addresses.count;
		nodes[i].addresses =
			vec_move(&draft->addresses, sizeof(const char *), build->arena);
	}
	if (count > 1)
		qsort(nodes, count, sizeof(*nodes), node_cmp);
	out->nodes = nodes;
	out->node_count = count;
	return out;
}
