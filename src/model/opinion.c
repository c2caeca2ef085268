/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/opinion.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hash.h"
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
		if (node->pcmk != NULL && same_text(node->pcmk->id, opinion->dc))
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

const char *opinion_describe(const struct cluster *cluster, const struct opinion *opinion,
			     enum opinion_topic topic, char *out, size_t size)
{
	switch (topic) {
	case OPINION_MEMBERS: return opinion_members(cluster, opinion, out, size);
	case OPINION_QUORUM: return opinion_quorum(opinion);
	case OPINION_DC: return opinion_dc(cluster, opinion);
	case OPINION_VERSION: break;
	}
	return opinion_version(opinion, out, size);
}

uint64_t opinion_digest(const struct opinion *opinion, enum opinion_topic topic)
{
	uint64_t digest = UINT64_MAX; /* no node ID or epoch cancels it */
	switch (topic) {
	case OPINION_QUORUM: return opinion_quorate(opinion) == TRI_TRUE;
	case OPINION_DC: return hash_text(digest, opinion->dc);
	case OPINION_VERSION:
		return hash_mix(hash_mix(digest, (uint64_t)opinion->admin_epoch),
				(uint64_t)opinion->epoch);
	case OPINION_MEMBERS: break;
	}
	for (size_t i = 0; i < opinion->corosync->node_count; i++) {
		const struct coro_node *node = &opinion->corosync->nodes[i];
		if (node->member == TRI_TRUE)
			digest = hash_mix(digest, (uint64_t)node->id);
	}
	return digest;
}
