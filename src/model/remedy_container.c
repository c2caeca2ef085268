/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rewrites a step's command to run inside a container. */

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/remedy.h"
#include "model/tool.h"

void remedy_enter_container(struct remedy_step *step, const char *engine, const char *container,
			    struct arena *arena)
{
	const char **all = arena_array(arena, step->words.count + 5, sizeof(*all));
	size_t count = 0;
	all[count++] = engine;
	all[count++] = "exec";
	/* Not -t, since ssh gives a command no terminal. */
	if (tool_has(step->words.items[0], TOOL_PROMPTS))
		all[count++] = "-i";
	all[count++] = container;
	memcpy(all + count, step->words.items, step->words.count * sizeof(*all));
	step->words = (struct names){ all, count + step->words.count };
	step->log = NULL; /* a node reads only its own files */
}

bool remedy_enter_replica(const struct cluster *cluster, struct remedy_step *step,
			  struct arena *arena)
{
	const struct pcmk_node *node = cluster_pacemaker_node(cluster, step->node);
	if (node == NULL || node->type != PCMK_NODE_BUNDLE)
		return true;
	const size_t at = cluster_resource_first(cluster, node->container);
	if (at == CLUSTER_NONE || cluster->resources[at].pcmk->node_count == 0)
		return false;
	const struct pcmk_resource *container = cluster->resources[at].pcmk;
	step->node = container->nodes[0];
	if (tool_has(step->words.items[0], TOOL_OF_HOST))
		return true;
	if (!text_is_choice("ocf:heartbeat:podman|ocf:heartbeat:docker", container->agent))
		return false;
	remedy_enter_container(step, strrchr(container->agent, ':') + 1, container->id, arena);
	return true;
}
