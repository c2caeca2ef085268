/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Diagnoses why a running corosync is not in the membership, by comparing both sides' views. */

#include "model/isolation.h"

#include "base/num.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/corosync.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "model/visibility.h"

static bool isolation_sees(const struct totem_state *totem, int64_t id)
{
	for (size_t i = 0; i < totem->member_count; i++) {
		if (totem->members[i] == id)
			return true;
	}
	return false;
}

/* A report from one side of a split. One from before the split lists both nodes. */
static const struct node_tools *isolation_find_side(const struct snapshot *snapshot, int64_t with,
						    int64_t without)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct snapshot_source *source = &snapshot->tools[i];
		if (!visibility_has_current_data(source))
			continue;
		const struct node_tools *tools = source->section->data.tools;
		if (tools->totem != NULL && isolation_sees(tools->totem, with) &&
		    !isolation_sees(tools->totem, without))
			return tools;
	}
	return NULL;
}

static enum isolation_kind isolation_compare(const struct node_tools *a, const struct node_tools *b)
{
	if (!same_text(a->totem->cipher, b->totem->cipher) ||
	    !same_text(a->totem->hash, b->totem->hash))
		return ISOLATION_CRYPTO;
	if (same_text(a->totem->hash, "none") || a->key_digest == NULL || b->key_digest == NULL)
		return ISOLATION_UNEXPLAINED;
	return same_text(a->key_digest, b->key_digest) ? ISOLATION_UNEXPLAINED : ISOLATION_KEY;
}

/* The id of a node that is no member, or 0. corosync's tools may list only the members. */
static int64_t isolation_absent_id(const struct cluster_node *node)
{
	int64_t id = 0;
	if (node->coro != NULL)
		return node->coro->member == TRI_TRUE ? 0 : node->coro->id;
	if (pacemaker_node_is_offline(node->pcmk))
		num_i64(node->pcmk->id, 1, UINT32_MAX, &id);
	return id;
}

struct isolation isolation_of(const struct cluster *cluster, const struct cluster_node *node)
{
	const struct isolation none = { .kind = ISOLATION_NONE };
	const int64_t id = isolation_absent_id(node);
	if (id == 0 || cluster->corosync == NULL)
		return none;
	const struct coro_node *here = corosync_local_node(cluster->corosync);
	if (here == NULL)
		return none;
	const struct snapshot *snapshot = cluster->snapshot;
	const struct node_tools *own = isolation_find_side(snapshot, id, here->id);
	const struct node_tools *others = isolation_find_side(snapshot, here->id, id);
	if (own == NULL)
		return none;
	if (others == NULL)
		return (struct isolation){ ISOLATION_UNEXPLAINED, own->totem, NULL };
	return (struct isolation){ isolation_compare(own, others), own->totem, others->totem };
}

const struct cluster_node *isolation_find_minority(const struct cluster *cluster)
{
	if (cluster->corosync == NULL || cluster->corosync->quorate != TRI_FALSE)
		return NULL;
	const struct coro_node *local = corosync_local_node(cluster->corosync);
	const struct cluster_node *here = NULL;
	size_t ours = 0;
	size_t theirs = 0;
	for (size_t i = 0; local != NULL && i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const struct isolation found = isolation_of(cluster, node);
		if (node->coro == local)
			here = node;
		ours += node->coro != NULL && node->coro->member == TRI_TRUE;
		if (found.kind == ISOLATION_UNEXPLAINED && found.own->member_count > theirs)
			theirs = found.own->member_count;
	}
	return theirs > ours ? here : NULL;
}

/* Without a nodelist, corosync has no names. A node that Pacemaker lacks may be this one. */
bool isolation_is_leftover(const struct cluster *c, const struct cluster_node *node)
{
	if (node->coro != NULL || c->corosync == NULL || !c->corosync->has_nodelist)
		return false;
	for (size_t i = 0; i < c->node_count; i++) {
		const struct cluster_node *other = &c->nodes[i];
		if (other->coro != NULL && (other->pcmk == NULL || other->coro->name == NULL))
			return false;
	}
	return c->corosync->node_count > 0;
}
