/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/opinion.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/same.h"
#include "model/cluster.h"

/* The name that this cluster knows a corosync node by. */
static const char *name_of_id(const struct cluster *cluster, int64_t id)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->coro != NULL && node->coro->id == id)
			return node->name;
	}
	return NULL;
}

const char *opinion_members(const struct cluster *cluster, const struct opinion *opinion, char *out,
			    size_t size)
{
	size_t len = 0;
	out[0] = '\0';
	if (opinion->corosync == NULL)
		return NULL;
	for (size_t i = 0; i < opinion->corosync->node_count && len < size; i++) {
		const struct coro_node *node = &opinion->corosync->nodes[i];
		if (node->member != TRI_TRUE)
			continue;
		const char *name = name_of_id(cluster, node->id);
		const char *blank = len > 0 ? " " : "";
		if (name != NULL)
			len += (size_t)snprintf(out + len, size - len, "%s%s", blank, name);
		else
			len += (size_t)snprintf(out + len, size - len, "%s%" PRId64, blank,
						node->id);
	}
	return out;
}

static int8_t opinion_quorate(const struct opinion *opinion)
{
	if (opinion->corosync != NULL)
		return opinion->corosync->quorate;
	return opinion->quorate;
}

const char *opinion_quorum(const struct opinion *opinion)
{
	int8_t quorate = opinion_quorate(opinion);
	if (quorate == TRI_UNKNOWN)
		return NULL;
	return quorate == TRI_TRUE ? "quorum" : "no quorum";
}

const char *opinion_dc(const struct cluster *cluster, const struct opinion *opinion)
{
	if (opinion->pacemaker_error != NULL)
		return NULL;
	if (opinion->dc == NULL)
		return "no DC";
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->pcmk != NULL && node->pcmk->id != NULL &&
		    strcmp(node->pcmk->id, opinion->dc) == 0)
			return node->name;
	}
	return opinion->dc;
}

const char *opinion_version(const struct opinion *opinion, char *out, size_t size)
{
	if (opinion->pacemaker_error != NULL || opinion->admin_epoch < 0 || opinion->epoch < 0)
		return NULL;
	snprintf(out, size, "%" PRId64 ".%" PRId64, opinion->admin_epoch, opinion->epoch);
	return out;
}

static const struct coro_node *opinion_next_member(const struct corosync *corosync, size_t *at)
{
	while (*at < corosync->node_count) {
		const struct coro_node *node = &corosync->nodes[(*at)++];
		if (node->member == TRI_TRUE)
			return node;
	}
	return NULL;
}

bool opinion_same_members(const struct opinion *a, const struct opinion *b)
{
	for (size_t i = 0, k = 0;;) {
		const struct coro_node *x = opinion_next_member(a->corosync, &i);
		const struct coro_node *y = opinion_next_member(b->corosync, &k);
		if (x == NULL || y == NULL)
			return x == y;
		if (x->id != y->id)
			return false;
	}
}

bool opinion_same_quorum(const struct opinion *a, const struct opinion *b)
{
	return opinion_quorate(a) == opinion_quorate(b);
}

bool opinion_same_dc(const struct opinion *a, const struct opinion *b)
{
	return same_or_none(a->dc, b->dc);
}

bool opinion_same_version(const struct opinion *a, const struct opinion *b)
{
	return a->admin_epoch == b->admin_epoch && a->epoch == b->epoch;
}
