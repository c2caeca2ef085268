/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Job stages that hand the SAP HANA primary to the other site and have the old one registered again. */

#include "actions/jobs/takeover.h"

#include <string.h>

#include "actions/jobs/values.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/shell.h"
#include "collectors/source.h"
#include "model/cluster.h"
#include "model/remedy.h"

const char *takeover_registration(const struct remedy_step *step, const char *node,
				  struct arena *arena)
{
	if (step == NULL || step->task != MANUAL_RUN_COMMAND || !same_text(step->node, node))
		return NULL;
	return shell_command(arena, step->words.items, step->words.count);
}

/* The application whose primary on this node (NULL: any) has a successor; NULL: there is none. */
static const struct application *takeover_find(const struct cluster *cluster, const char *node,
					       const struct application_node **leader)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		for (size_t n = 0; a->unit != CLUSTER_NONE && n < a->node_count; n++) {
			*leader = &a->nodes[n];
			if ((*leader)->successor != NULL && same_or_any(node, (*leader)->node))
				return a;
		}
	}
	return NULL;
}

void takeover_set_values(const struct cluster *cluster, struct job_values *values)
{
	static const char *const names[] = { TAKEOVER, "takes", "register", "asynchronous" };
	/* A stage whose value is unset is skipped. */
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		job_value_set(values, names[i], NULL);

	/* This is called once to describe the job, and then at the start of each node's round. */
	const char *node = job_value(values, JOB_NODE);
	const bool is_description = node == NULL;
	const bool is_for_one_resource = is_description && job_value(values, JOB_TODO) == NULL;
	const struct application_node *primary;
	const struct application *hana = takeover_find(cluster, node, &primary);
	if (hana == NULL || is_for_one_resource)
		return;

	job_value_set(values, TAKEOVER, cluster->resources[hana->unit].pcmk->id);
	job_value_set(values, "takes", is_description ? "the other site" : primary->successor);
	job_value_add(values, JOB_FIXES, hana->resource);
	job_value_set(values, "register",
		      takeover_registration(primary->rejoin, primary->node, values->arena));
	if (primary->rejoins_async)
		job_value_set(values, "asynchronous", "yes");
}
