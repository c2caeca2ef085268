/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes operations that Pacemaker has canceled, but still lists as pending. */

#include "model/placement/pending.h"

#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"

/* With `interval_ms` -1: at any interval. An interval that is not understood could be any. */
static bool pending_is_configured(const struct cib_resource *r, int64_t interval_ms)
{
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		if (same_text(op->name, "monitor") && op->enabled != TRI_FALSE &&
		    op->interval_ms != 0 &&
		    (interval_ms < 0 || op->interval_ms < 0 || op->interval_ms == interval_ms))
			return true;
	}
	return false;
}

bool pending_is_abandoned(const struct cluster *cluster, size_t leaf)
{
	const struct cluster_resource *r = &cluster->resources[leaf];
	if (r->cib == NULL || r->pcmk->role >= PCMK_ROLE_STARTING ||
	    !text_is_choice("Monitoring|monitor", r->pcmk->pending))
		return false;
	bool found = false;
	for (size_t h = cluster_history_first(cluster, leaf); h != CLUSTER_NONE;
	     h = cluster_history_next(cluster, h)) {
		const struct pcmk_history *history = &cluster->pacemaker->history[h];
		for (size_t i = 0;
		     pcmk_is_on(r->pcmk, history->node) && i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (op->call >= 0 || op->interval_ms <= 0)
				continue;
			if (pending_is_configured(r->cib, op->interval_ms))
				return false;
			found = true;
		}
	}
	return found || !pending_is_configured(r->cib, -1);
}
