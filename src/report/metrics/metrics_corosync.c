/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Quorum, votes and links with the names of ha_cluster_exporter, and the links to each node, which it does not have. */

#include "base/attr.h"
#include "report/metrics/metric_family.h"
#include "report/tables/words.h"

#define RINGS_MAX 32

static void metrics_corosync_put_quorate(struct metrics *m, const struct world_cluster *wc)
{
	const struct corosync *c = wc->cluster->corosync;
	if (c != NULL)
		metrics_put_known(m, c->quorate, NULL);
}

static void metrics_corosync_put_votes(struct metrics *m, const struct world_cluster *wc)
{
	const struct corosync *c = wc->cluster->corosync;
	if (c == NULL)
		return;
	metrics_put_known(m, c->expected_votes, METRIC_LABELS({ "type", "expected_votes" }));
	metrics_put_known(m, c->highest_expected, METRIC_LABELS({ "type", "highest_expected" }));
	metrics_put_known(m, c->total_votes, METRIC_LABELS({ "type", "total_votes" }));
	metrics_put_known(m, c->quorum, METRIC_LABELS({ "type", "quorum" }));
}

static void metrics_corosync_put_member_votes(struct metrics *m, const struct world_cluster *wc)
{
	const struct corosync *c = wc->cluster->corosync;
	for (size_t i = 0; c != NULL && i < c->node_count; i++) {
		const struct coro_node *node = &c->nodes[i];
		if (node->member == TRI_TRUE)
			metrics_put_known(
				m, node->votes,
				METRIC_LABELS({ "node", corosync_node_name(wc->cluster, node) },
					      { "node_id", metrics_number(m, node->id) },
					      { "local",
						corosync_is_local(c, node) ? "true" : "false" }));
	}
	if (c != NULL && c->qdevice != NULL)
		metrics_put_known(m, c->qdevice->votes,
				  METRIC_LABELS({ "node", "Qdevice" }, { "node_id", "0" },
						{ "local", "false" }));
}

/* A ring of the asked node. It is healthy if each link of this number to another member is connected. */
struct ring {
	bool known;
	bool faulty;
	const char *address; /* if the source names no peers */
};

static const struct coro_node *metrics_corosync_read_rings(const struct corosync *c,
							   struct ring rings[RINGS_MAX])
{
	const struct coro_node *here = NULL;
	for (size_t n = 0; n < c->node_count; n++) {
		const struct coro_node *node = &c->nodes[n];
		if (corosync_is_local(c, node))
			here = node;
		for (size_t l = 0; l < node->link_count; l++) {
			const struct coro_link *link = &node->links[l];
			if (link->id < 0 || link->id >= RINGS_MAX ||
			    link->connected == TRI_UNKNOWN || link->enabled == TRI_FALSE)
				continue;
			rings[link->id].known = true;
			rings[link->id].faulty |=
				link->connected == TRI_FALSE && node->member != TRI_FALSE;
			if (corosync_is_local(c, node))
				rings[link->id].address = link->address;
		}
	}
	return here;
}

static void metrics_corosync_put_rings(struct metrics *m, const struct world_cluster *wc)
{
	const struct corosync *c = wc->cluster->corosync;
	struct ring rings[RINGS_MAX] = { 0 };
	if (c == NULL)
		return;
	const struct coro_node *here = metrics_corosync_read_rings(c, rings);
	for (size_t i = 0; i < RINGS_MAX; i++) {
		const char *address = here != NULL && i < here->address_count ? here->addresses[i]
									      : rings[i].address;
		if (rings[i].known)
			metrics_put(m, !rings[i].faulty,
				    METRIC_LABELS({ "ring_id", c->ring_id },
						  { "node_id", metrics_number(m, c->local_id) },
						  { "number", metrics_number(m, (int64_t)i) },
						  { "address", address }));
	}
}

static void metrics_corosync_put_ring_errors(struct metrics *m, const struct world_cluster *wc)
{
	const struct corosync *c = wc->cluster->corosync;
	struct ring rings[RINGS_MAX] = { 0 };
	size_t known = 0;
	size_t faulty = 0;
	if (c == NULL)
		return;
	metrics_corosync_read_rings(c, rings);
	for (size_t i = 0; i < RINGS_MAX; i++) {
		known += rings[i].known;
		faulty += rings[i].faulty;
	}
	if (known > 0)
		metrics_put(m, (double)faulty, NULL);
}

enum link_number { LINK_UP, LINK_LATENCY, LINK_DOWNS };

/* Writes one number of each link to another node. */
static void metrics_corosync_put_links(struct metrics *m, const struct world_cluster *wc)
{
	const enum link_number which = *(const enum link_number *)m->of;
	const struct corosync *c = wc->cluster->corosync;
	for (size_t n = 0; c != NULL && n < c->node_count; n++) {
		const struct coro_node *node = &c->nodes[n];
		for (size_t l = 0; l < node->link_count; l++) {
			const struct coro_link *link = &node->links[l];
			const struct metric_label *labels =
				METRIC_LABELS({ "node", corosync_node_name(wc->cluster, node) },
					      { "link", metrics_number(m, link->id) },
					      { "address", link->address });
			if (which == LINK_LATENCY && link->latency_us >= 0)
				metrics_put(m, (double)link->latency_us / 1e6, labels);
			else if (which != LINK_LATENCY)
				metrics_put_known(
					m, which == LINK_UP ? link->connected : link->down_count,
					labels);
		}
	}
}

void metrics_corosync(struct metrics *m)
{
	static const struct metric_family families[] = {
		{ "ha_cluster_corosync_quorate", "Whether the cluster is quorate",
		  metrics_corosync_put_quorate },
		{ "ha_cluster_corosync_quorum_votes",
		  "Votes: expected, present and required for quorum", metrics_corosync_put_votes },
		{ "ha_cluster_corosync_member_votes", "Votes of a member",
		  metrics_corosync_put_member_votes },
		{ "ha_cluster_corosync_rings", "Whether a ring on the queried node is healthy",
		  metrics_corosync_put_rings },
		{ "ha_cluster_corosync_ring_errors", "Faulty rings on the queried node",
		  metrics_corosync_put_ring_errors },
	};
	metrics_families(m, families, ARRAY_SIZE(families));
	metrics_family(m, "holter_link_up", "Whether a corosync link to this node is connected",
		       metrics_corosync_put_links, &(enum link_number){ LINK_UP });
	metrics_family(m, "holter_link_latency_seconds", "Round-trip time to this node",
		       metrics_corosync_put_links, &(enum link_number){ LINK_LATENCY });
	metrics_family(m, "holter_link_downs_total", "Number of times a link went down",
		       metrics_corosync_put_links, &(enum link_number){ LINK_DOWNS });
}
