/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads an instance's promotion score, and works out the highest one that a replica can get. */

#include "model/promotion_score.h"

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/profile_agents.h"

#define PREFIX "master-"

static bool promotion_score_has_deep_monitor(const struct cib_resource *r)
{
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		if (value_score(op->check_level) > 0 && !value_is_promoted(op->role))
			return true;
	}
	return false;
}

int32_t promotion_score_of_replica(const char *agent, const struct cib_resource *r)
{
	const struct profile_score *score = &profile_agents_find_stock(agent)->replica_score;
	if (score->most == 0)
		return PCMK_INFINITY;
	if (r == NULL)
		return score->most;
	if (score->unless != NULL && value_true(cib_value(&r->parameters, score->unless)))
		return 1;
	const bool applies = score->only_with == NULL || promotion_score_has_deep_monitor(r) ||
			     cib_pair_find(&r->parameters, score->only_with) != NULL;
	return applies ? score->most : 1;
}

int32_t promotion_score_on(const struct cluster *cluster, const char *id, const char *host)
{
	/* That of a bundle's replica is on its guest node, or on the host. */
	for (size_t n = 0; n < cluster->pacemaker->node_count; n++) {
		const struct pcmk_node *node = &cluster->pacemaker->nodes[n];
		if (!same_text(bundle_host(cluster, node->name), host))
			continue;
		for (size_t i = 0; i < node->attribute_count; i++) {
			const char *name = node->attributes[i].name;
			if (text_has_prefix(name, PREFIX) && name_is_of(name + strlen(PREFIX), id))
				return value_score(node->attributes[i].value);
		}
	}
	return 0;
}
