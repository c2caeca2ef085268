/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Members of corosync with their votes; where a quorum device votes too, it is the last row. */

#include <inttypes.h>
#include <stdio.h>

#include "base/attr.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

static const struct corosync *corosync_of(const struct world_cluster *wc)
{
	return wc->cluster == NULL ? NULL : wc->cluster->corosync;
}

static size_t count(const struct world_cluster *wc)
{
	const struct corosync *c = corosync_of(wc);
	return c == NULL ? 0 : c->node_count + (c->qdevice != NULL);
}

/* The node of a row, or NULL for that of the quorum device. */
static const struct coro_node *node_at(const struct world_cluster *wc, size_t row)
{
	const struct corosync *c = corosync_of(wc);
	assert(c != NULL && row < count(wc));
	return row < c->node_count ? &c->nodes[row] : NULL;
}

static const struct coro_qdevice *qdevice_of(const struct world_cluster *wc)
{
	const struct corosync *c = corosync_of(wc);
	assert(c != NULL && c->qdevice != NULL);
	return c->qdevice;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct coro_node *node = node_at(wc, row);
	if (node == NULL)
		return "qdevice";
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64, node->id);
	return scratch;
}

/* Returns the cluster's node for a member of corosync, or NULL. */
static const struct cluster_node *votes_find_node(const struct cluster *cluster,
						  const struct coro_node *member)
{
	for (size_t i = 0; i < cluster->node_count && member != NULL; i++) {
		if (cluster->nodes[i].coro == member)
			return &cluster->nodes[i];
	}
	return NULL;
}

/* A member is a node of the cluster, whatever number corosync gives it; the quorum device is the cluster's. */
static void subject(const struct world_cluster *wc, size_t row, struct subject *out)
{
	const struct cluster_node *node = votes_find_node(wc->cluster, node_at(wc, row));
	if (node == NULL)
		subject_set(out, SUBJECT_CLUSTER, "");
	else
		subject_set(out, SUBJECT_NODE, node->name);
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct coro_node *node = node_at(wc, row);
	if (node == NULL) {
		const struct coro_qdevice *device = qdevice_of(wc);
		if (device->alive == TRI_FALSE || device->casts_vote == TRI_FALSE)
			return MARK_WARNING;
		return device->alive == TRI_TRUE ? MARK_OK : MARK_UNKNOWN;
	}
	if (node->member == TRI_UNKNOWN)
		return MARK_UNKNOWN;
	if (node->member == TRI_TRUE)
		return MARK_OK;
	const struct cluster_node *absent = votes_find_node(wc->cluster, node);
	return absent != NULL && words_node_mark(wc, absent) == MARK_CRITICAL ? MARK_CRITICAL
									      : MARK_WARNING;
}

CELL(get_name)
{
	const struct coro_node *node = node_at(wc, row);
	if (node != NULL && corosync_node_name(wc->cluster, node) != NULL)
		return cell_text(corosync_node_name(wc->cluster, node));
	if (node != NULL)
		snprintf(scratch, SCRATCH_SIZE, "node %" PRId64, node->id);
	else
		snprintf(scratch, SCRATCH_SIZE, "quorum device %s",
			 qdevice_of(wc)->model == NULL ? "" : qdevice_of(wc)->model);
	return cell_text(scratch);
}

CELL(get_id)
{
	const struct coro_node *node = node_at(wc, row);
	return node == NULL ? cell_none() : cell_count(node->id);
}

CELL(get_member)
{
	const struct coro_node *node = node_at(wc, row);
	enum severity severity = mark_severity(mark(wc, row));
	struct field field = node == NULL ? cell_truth(qdevice_of(wc)->alive, "alive", "not alive")
					  : cell_truth(node->member, "member", "absent");
	field.severity = severity;
	return field;
}

CELL(get_votes)
{
	const struct coro_node *node = node_at(wc, row);
	return cell_count(node == NULL ? qdevice_of(wc)->votes : node->votes);
}

CELL(get_local)
{
	const struct coro_node *node = node_at(wc, row);
	return node == NULL || node->local != TRI_TRUE ? cell_none() : cell_text("local");
}

CELL(get_qdevice)
{
	const struct coro_node *node = node_at(wc, row);
	return node == NULL
		       ? cell_truth(qdevice_of(wc)->casts_vote, "casts its vote", "casts no vote")
		       : cell_text(node->qdevice);
}

CELL(get_addresses)
{
	const struct coro_node *node = node_at(wc, row);
	return node == NULL ? cell_none()
			    : cell_list(node->addresses, node->address_count, scratch);
}

static const struct column columns[] = {
	{ "name", "NODE", 8, 40, 3, 1, ALIGN_LEFT, get_name, NULL },
	{ "id", "ID", 4, 10, 0, 3, ALIGN_RIGHT, get_id, NULL },
	{ "member", "MEMBER", 9, 9, 0, 1, ALIGN_LEFT, get_member, NULL },
	{ "votes", "VOTES", 5, 6, 0, 2, ALIGN_RIGHT, get_votes, NULL },
	{ "local", "LOCAL", 5, 5, 0, 5, ALIGN_LEFT, get_local, NULL },
	{ "qdevice", "QDEVICE", 8, 14, 0, 4, ALIGN_LEFT, get_qdevice, NULL },
	{ "addresses", "ADDRESSES", 12, 60, 2, 4, ALIGN_LIST, get_addresses, NULL },
};

const struct table votes_table = {
	.name = "votes",
	.title = "Votes",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.subject = subject,
	.mark = mark,
	.layer = LAYER_COROSYNC,
};
