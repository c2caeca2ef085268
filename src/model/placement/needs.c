/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether a resource cannot run because it requires quorum or fencing. */

#include "base/attr.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

static bool needs_ignores_quorum(const struct pcmk_summary *summary)
{
	return value_same(summary->no_quorum_policy, "ignore");
}

static enum pcmk_requirement needs_requirement(const struct question *q)
{
	const struct cluster_resource *r = &q->cluster->resources[q->leaf];
	const struct pcmk_summary *summary = &q->cluster->pacemaker->summary;
	return pacemaker_requirement_of(&(struct pcmk_requirement_facts){
		.meta = cib_meta(r->cib, "requires"),
		.is_fence_device = pacemaker_is_fence_device(r->pcmk),
		.is_remote_connection = same_text(r->pcmk->agent, "ocf:pacemaker:remote"),
		.fencing_enabled = summary->stonith_enabled == TRI_TRUE,
		.has_unfencing = q->cluster->has_unfencing,
		.ignores_quorum = needs_ignores_quorum(summary),
	});
}

bool find_no_fencing(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->cluster->cib != NULL && !cluster_can_fence(q->cluster) &&
	       q->cluster->pacemaker->summary.stonith_enabled == TRI_TRUE;
}

bool find_no_quorum(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	const struct pcmk_summary *summary = &q->cluster->pacemaker->summary;
	return summary->quorate == TRI_FALSE && !needs_ignores_quorum(summary) &&
	       needs_requirement(q) != PCMK_REQUIRES_NOTHING;
}

bool find_fencing(const struct question *q, struct placement_verdict *verdict)
{
	size_t unclean = q->cluster->unclean;
	if (unclean == CLUSTER_NONE || q->cluster->pacemaker->summary.stonith_enabled != TRI_TRUE ||
	    needs_requirement(q) < PCMK_REQUIRES_FENCING)
		return false;
	verdict->what = q->cluster->nodes[unclean].name;
	return true;
}

/* crm_mon does not report which nodes are unfenced, but how the last attempt ended. */
static bool needs_is_unfencing_undone(const struct pacemaker *pacemaker,
				      const struct pcmk_node *node)
{
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &pacemaker->fencing[i];
		if (pacemaker_is_unfencing(f) && same_text(f->target, node->name))
			return f->outcome != PCMK_FENCING_UNFENCED;
	}
	return node->never_unfenced;
}

/* Fencing devices wait, too: many cannot even be monitored without the storage. */
bool find_not_unfenced(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->cluster->has_unfencing &&
	       (needs_requirement(q) == PCMK_REQUIRES_UNFENCING ||
		pacemaker_is_fence_device(q->cluster->resources[q->leaf].pcmk)) &&
	       needs_is_unfencing_undone(q->cluster->pacemaker, q->node->pcmk);
}
