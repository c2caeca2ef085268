/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Links of corosync: from the local node to each peer, by node and link. */

#include <inttypes.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/same.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

static size_t count(const struct world_cluster *wc)
{
	size_t links = 0;
	if (wc->cluster == NULL || wc->cluster->corosync == NULL)
		return 0;
	for (size_t i = 0; i < wc->cluster->corosync->node_count; i++)
		links += wc->cluster->corosync->nodes[i].link_count;
	return links;
}

/* The link of a row and the node below which it stands. */
static const struct coro_link *link_at(const struct world_cluster *wc, size_t row,
				       const struct coro_node **node)
{
	assert(wc->cluster != NULL && wc->cluster->corosync != NULL);
	const struct coro_node *n = wc->cluster->corosync->nodes;
	const struct coro_node *end = n + wc->cluster->corosync->node_count;
	for (; n < end && row >= n->link_count; n++)
		row -= n->link_count;
	assert(n < end);
	*node = n;
	return &n->links[row];
}

/* The name of the node at the other end, or NULL. */
static const char *peer_name(const struct world_cluster *wc, const struct coro_link *link)
{
	const struct corosync *c = wc->cluster->corosync;
	for (size_t i = 0; i < c->node_count && link->peer >= 0; i++) {
		if (c->nodes[i].id == link->peer)
			return corosync_node_name(wc->cluster, &c->nodes[i]);
	}
	return NULL;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct coro_node *node;
	const struct coro_link *link = link_at(wc, row, &node);
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64 " %d %" PRId64 " %d", node->id, (int)link->id,
		 link->peer, (int)link->peer_position);
	return scratch;
}

/* Whether the peer has no link left, and that is critical. A peer that was stopped is only a warning. */
static bool links_peer_is_lost(const struct world_cluster *wc, const struct coro_link *link)
{
	const struct corosync *c = wc->cluster->corosync;
	const bool by_position = link->peer < 0 && link->peer_position >= 0 &&
				 (size_t)link->peer_position < c->node_count;
	const char *name = by_position
				   ? corosync_node_name(wc->cluster, &c->nodes[link->peer_position])
				   : peer_name(wc, link);
	for (size_t i = 0; name != NULL && wc->problems != NULL && i < wc->problems->count; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (problem->id == PROBLEM_LINK_ALL_DOWN &&
		    subject_thing_is(&problem->about, ENTITY_NODE, name))
			return problem->severity == SEVERITY_CRITICAL;
	}
	return false;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct coro_node *node;
	const struct coro_link *link = link_at(wc, row, &node);
	if (link->connected == TRI_UNKNOWN)
		return MARK_UNKNOWN;
	if (link->enabled == TRI_FALSE)
		return MARK_OFF;
	if (link->connected == TRI_TRUE)
		return MARK_OK;
	return links_peer_is_lost(wc, link) ? MARK_CRITICAL : MARK_WARNING;
}

CELL(get_peer)
{
	const struct coro_node *node;
	const struct coro_link *link = link_at(wc, row, &node);
	const char *name = peer_name(wc, link);
	if (name != NULL)
		return cell_text(name);
	if (link->peer >= 0)
		snprintf(scratch, SCRATCH_SIZE, "node %" PRId64, link->peer);
	else if (link->peer_position >= 0)
		snprintf(scratch, SCRATCH_SIZE, "position %d", (int)link->peer_position);
	else
		return cell_none();
	return cell_text(scratch);
}

CELL(get_link)
{
	const struct coro_node *node;
	return cell_count(link_at(wc, row, &node)->id);
}

CELL(get_state)
{
	const struct coro_node *node;
	const struct coro_link *link = link_at(wc, row, &node);
	const char *word = link->status != NULL           ? link->status
			   : link->enabled == TRI_FALSE   ? "not enabled"
			   : link->connected == TRI_TRUE  ? "connected"
			   : link->connected == TRI_FALSE ? "disconnected"
							  : NULL;
	return cell_text_as(word, mark_severity(mark(wc, row)));
}

CELL(get_latency)
{
	const struct coro_node *node;
	const struct coro_link *link = link_at(wc, row, &node);
	/* That of a link that is down is of its last answer. */
	if (link->connected != TRI_TRUE || link->latency_us < 0)
		return cell_none();
	/* CSV keeps its released form. */
	char *plain = scratch + SCRATCH_SIZE / 2;
	snprintf(scratch, SCRATCH_SIZE / 2, "%" PRId64 "us", link->latency_us);
	snprintf(plain, SCRATCH_SIZE / 2, "%" PRId64 " us", link->latency_us);
	return (struct field){ .type = FIELD_TEXT, .text = scratch, .plain = plain };
}

CELL(get_down_count)
{
	const struct coro_node *node;
	return cell_count(link_at(wc, row, &node)->down_count);
}

CELL(get_address)
{
	const struct coro_node *node;
	return cell_text(link_at(wc, row, &node)->address);
}

static const struct column columns[] = {
	{ "peer", "TO", 8, 40, 3, 1, ALIGN_LEFT, get_peer, NULL },
	{ "link", "LINK", 4, 4, 0, 1, ALIGN_RIGHT, get_link, NULL },
	{ "state", "STATE", 9, 30, 2, 1, ALIGN_LEFT, get_state, NULL },
	{ "latency", "LATENCY", 9, 12, 0, 3, ALIGN_RIGHT, get_latency, NULL },
	{ "down_count", "DOWNS", 5, 8, 0, 4, ALIGN_RIGHT, get_down_count, NULL },
	{ "address", "ADDRESS", 12, 45, 1, 2, ALIGN_LEFT, get_address, NULL },
};

const struct table links_table = {
	.name = "links",
	.title = "Links",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_LINK,
	.mark = mark,
	.layer = LAYER_COROSYNC,
};
