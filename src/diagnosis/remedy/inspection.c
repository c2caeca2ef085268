/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drops suggested diagnostic commands that a host cannot run, or that would print nothing new. */

#include "diagnosis/remedy/inspection.h"

#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/network/network.h"

static bool inspection_host_can_run(const struct network_facts *facts,
				    const struct remedy_step *step)
{
	const struct names *words = &step->words;
	const struct names *lacks = &facts->lacks;
	if (facts->logs_no_requests && step->reads_requests)
		return false;
	const char *last = words->items[words->count - 1];
	return !text_is_among(lacks->items, lacks->count, words->items[0]) &&
	       (last[0] != '/' || !text_is_among(lacks->items, lacks->count, last));
}

/* With a live source, a command shows what is current. */
static bool inspection_has_only_files(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (!text_is_choice("file|cib|off", snapshot->sources[i].kind))
			return false;
	}
	return true;
}

static bool inspection_has_links(const struct corosync *corosync)
{
	size_t links = 0;
	for (size_t i = 0; i < corosync->node_count; i++)
		links += corosync->nodes[i].link_count;
	return links > 0;
}

/* Whether holter was given the command's output. That of a particular node is another view. */
static bool inspection_was_pasted(const struct cluster *c, const struct remedy_step *step)
{
	const struct names *words = &step->words;
	if (step->node != NULL)
		return false;
	if (words->count == 3 && same_text(words->items[0], "crm_mon") &&
	    same_text(words->items[2], "-A"))
		return c->pacemaker != NULL && c->pacemaker->is_text &&
		       !pacemaker_omits(c->pacemaker, PCMK_OMITS_ATTRIBUTES | PCMK_OMITS_RESOURCES);
	if (c->corosync == NULL || !inspection_has_only_files(c->snapshot))
		return false;
	if (same_text(words->items[0], "corosync-quorumtool"))
		return c->corosync->total_votes >= 0;
	return same_text(words->items[0], "corosync-cfgtool") && inspection_has_links(c->corosync);
}

bool inspection_is_useful(const struct cluster *cluster, const struct remedy_step *step)
{
	const struct network *network = network_of(cluster);
	bool is_known = false;
	if (step->kind != REMEDY_INSPECT || step->action != DO_NOTHING)
		return true;
	if (inspection_was_pasted(cluster, step))
		return false;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (!same_or_any(step->node, host->name) && !same_text(step->node, host->login))
			continue;
		if (inspection_host_can_run(host->facts, step))
			return true;
		is_known = true;
	}
	return !is_known;
}

void inspection_drop_useless(const struct cluster *cluster, struct problem *problem)
{
	struct remedy *steps = &problem->steps;
	size_t kept = 0;
	for (size_t i = 0; i < steps->count; i++) {
		if (inspection_is_useful(cluster, &steps->items[i]))
			steps->items[kept++] = steps->items[i];
	}
	steps->count = kept;
	const struct remedy_step *then = problem->advice.then;
	if (then != NULL && !inspection_is_useful(cluster, then))
		problem->advice.then = NULL;
}
