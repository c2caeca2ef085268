/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How the counts are counted is part of the contract of the JSON report: elements and attributes as the
 * sources wrote them, so that anyone can check a figure with grep. */

#include <string.h>

#include "model/join/steps.h"

void counts_unknown(struct cluster_counts *counts)
{
	memset(counts, 0xFF, sizeof(*counts)); /* every member is an int64_t: -1 */
	memset(&counts->support, 0, sizeof(counts->support));
}

static void count_node(struct cluster_counts *counts, const struct pcmk_node *node)
{
	counts->nodes.total++;
	counts->nodes.online += node->online == TRI_TRUE;
	counts->nodes.joined += pacemaker_node_has_joined(node);
	counts->nodes.standby += node->standby == TRI_TRUE || node->standby_onfail == TRI_TRUE;
	counts->nodes.maintenance += node->maintenance == TRI_TRUE;
	counts->nodes.unclean += node->unclean == TRI_TRUE;
	counts->nodes.pending += node->pending == TRI_TRUE;
	if (node->type != PCMK_NODE_BUNDLE)
		return;
	counts->support.nodes++;
	counts->support.joined += pacemaker_node_has_joined(node);
}

static int64_t counts_listed(const struct pacemaker *pacemaker, unsigned part, size_t count)
{
	return count == 0 && pacemaker_omits(pacemaker, part) ? -1 : (int64_t)count;
}

void counts_pacemaker(struct cluster_counts *counts, const struct pacemaker *pacemaker)
{
	memset(&counts->nodes, 0, sizeof(counts->nodes));
	memset(&counts->resources, 0, sizeof(counts->resources));
	for (size_t i = 0; i < pacemaker->node_count; i++)
		count_node(counts, &pacemaker->nodes[i]);
	counts->failed_actions =
		counts_listed(pacemaker, PCMK_OMITS_FAILURES, pacemaker->failure_count);
	counts->fencing_events =
		pacemaker->fencing_unavailable == TRI_TRUE ? -1 : (int64_t)pacemaker->fencing_count;
	counts->bans = counts_listed(pacemaker, PCMK_OMITS_BANS, pacemaker->ban_count);
	counts->tickets = counts_listed(pacemaker, PCMK_OMITS_TICKETS, pacemaker->ticket_count);
}

void counts_resource(struct cluster_counts *counts, const struct pcmk_resource *resource)
{
	switch (resource->kind) {
	case PCMK_GROUP: counts->resources.groups++; return;
	case PCMK_CLONE: counts->resources.clones++; return;
	case PCMK_BUNDLE: counts->resources.bundles++; return;
	case PCMK_PRIMITIVE: break;
	case PCMK_REPLICA:
	case PCMK_KIND_COUNT: return;
	}
	counts->resources.instances++;
	counts->resources.running += pcmk_is_running(resource) != 0;
	counts->resources.stopped += resource->role == PCMK_ROLE_STOPPED;
	counts->resources.failed += resource->failed == TRI_TRUE;
	counts->resources.grave +=
		(resource->failed == TRI_TRUE || resource->blocked == TRI_TRUE) &&
		pacemaker_failure_severity(resource) == SEVERITY_CRITICAL;
	counts->resources.orphaned += resource->orphaned == TRI_TRUE;
	counts->resources.blocked += resource->blocked == TRI_TRUE;
	counts->resources.unmanaged += resource->managed == TRI_FALSE;
	counts->resources.disabled += pcmk_is_disabled(resource) != 0;
	counts->resources.promoted += resource->role == PCMK_ROLE_PROMOTED;
}

void counts_haproxy(struct cluster_counts *counts, const struct haproxy *haproxy)
{
	if (counts->haproxy.servers < 0)
		memset(&counts->haproxy, 0, sizeof(counts->haproxy));
	counts->haproxy.rows_malformed += (int64_t)haproxy->malformed_count;
}

static void count_server(struct cluster_counts *counts, enum hap_state state)
{
	counts->haproxy.servers++;
	counts->haproxy.servers_up += state == HAP_STATE_UP;
	counts->haproxy.servers_down += state == HAP_STATE_DOWN;
	counts->haproxy.servers_maint += state == HAP_STATE_MAINT;
	counts->haproxy.servers_drain += state == HAP_STATE_DRAIN;
	counts->haproxy.servers_nolb += state == HAP_STATE_NOLB;
	counts->haproxy.servers_no_check += state == HAP_STATE_NO_CHECK;
}

void counts_row(struct cluster_counts *counts, const struct hap_row *row)
{
	switch (row->type) {
	case HAP_FRONTEND:
		counts->haproxy.frontends++;
		if (row->numbers[HAP_SCUR] < 0 || counts->haproxy.sessions < 0)
			counts->haproxy.sessions = -1;
		else if (__builtin_add_overflow(counts->haproxy.sessions, row->numbers[HAP_SCUR],
						&counts->haproxy.sessions))
			counts->haproxy.sessions = INT64_MAX; /* a hostile answer */
		break;
	case HAP_BACKEND: counts->haproxy.backends++; break;
	case HAP_LISTENER: counts->haproxy.listeners++; break;
	case HAP_SERVER: count_server(counts, row->state); break;
	case HAP_TYPE_COUNT: break;
	}
}
