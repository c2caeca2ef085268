/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates the loss of each node once, for a one-shot command. */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/mem.h"
#include "collectors/collector.h"
#include "config/settings.h"
#include "engine/stored/losses_file.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "model/loss.h"
#include "model/visibility.h"

/* A larger round would only load a node until its time is up. The work is nodes times resources. */
#define NODES_MAX 16
#define WORK_MAX  2000

struct loss_simulation {
	struct query query;
	bool ends_quorum;
	struct section *stored; /* the answer from an earlier run, or NULL; borrowed */
};

struct loss_round {
	struct source source;
	const char *host; /* of `source` */
	const struct cluster_settings *settings;
	struct query_scheduler *scheduler;
	struct query_lane *simulations;
	uint64_t identity; /* see loss_round_identify() */
	int64_t end_ms; /* monotonic: no simulation begins after this */
	struct losses stored; /* from earlier runs, which may have had time for only some nodes */
	struct losses losses; /* LOSSES_NONE: the round has not begun */
};

static struct section *loss_round_answer(const struct loss_simulation *simulation)
{
	return simulation->stored != NULL ? simulation->stored : simulation->query.answer;
}

static bool loss_round_is_answered(const struct loss_round *round)
{
	QUERY_FOREACH (const struct loss_simulation, simulation, round->simulations) {
		if (loss_round_answer(simulation) == NULL)
			return false;
	}
	return true;
}

static void loss_round_take_answers(struct loss_round *round)
{
	struct losses *losses = &round->losses;
	losses->made_ms = round->stored.count > 0 ? round->stored.made_ms : clock_wall_ms();
	losses->items = xcalloc(round->simulations->count, sizeof(*losses->items));
	QUERY_FOREACH (struct loss_simulation, simulation, round->simulations) {
		if (loss_round_answer(simulation) != NULL)
			losses->items[losses->count++] = loss_of_section(
				loss_round_answer(simulation), simulation->ends_quorum);
	}
	if (losses->count == 0)
		losses_done(losses);
	if (losses->count > round->stored.count)
		losses_file_write(round->identity, losses);
}

/* A round that fails keeps the answers that it has, and the next run continues with the rest. */
static void loss_round_end(struct loss_round *round, enum losses_state state)
{
	round->losses.state = state;
	loss_round_take_answers(round);
	QUERY_FOREACH (struct query, query, round->simulations)
		query_want(query, 0);
	query_publish(round->scheduler);
}

static void loss_round_simulation_ended(void *owner)
{
	const struct query *query = owner;
	struct loss_round *round = query->context;
	struct losses *losses = &round->losses;
	if (losses->state != LOSSES_PENDING)
		return;
	if (query->answer == NULL) {
		snprintf(losses->reason, sizeof(losses->reason), "%s", query->status.reason);
		loss_round_end(round, LOSSES_FAILED);
	} else if (loss_round_is_answered(round)) {
		loss_round_end(round, LOSSES_KNOWN);
	} else if (clock_mono_ms() >= round->end_ms) {
		snprintf(losses->reason, sizeof(losses->reason), "the simulations took too long");
		loss_round_end(round, LOSSES_FAILED);
	}
}

struct loss_round *loss_round_new(const struct source *pacemaker,
				  const struct cluster_settings *settings,
				  struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .ended = loss_round_simulation_ended,
					      .size = sizeof(struct loss_simulation) };
	struct loss_round *round = xcalloc(1, sizeof(*round));
	round->source = *pacemaker;
	round->source.section = SECTION_LOSS;
	round->source.name = "loss";
	round->source.dialect = COLLECTOR_SINGLE;
	round->settings = settings;
	round->scheduler = scheduler;
	round->simulations = query_open_lane(scheduler, QUERY_LOSS_ROUND, &ops, round);
	round->losses = (struct losses){ .made_ms = -1, .round_ms = -1 };
	return round;
}

static void loss_round_free(void *asked)
{
	struct loss_round *round = asked;
	losses_done(&round->stored);
	losses_done(&round->losses);
	free(round);
}

/* Each update of the CIB changes its version, and the quorum is part of the key. */
static uint64_t loss_round_identify(const struct cluster *cluster)
{
	const struct cib *cib = cluster->cib;
	const int64_t version[] = { cib->admin_epoch, cib->epoch, cib->num_updates };
	return hash_mix(hash_mix(loss_key(cluster), cib->digest),
			hash_bytes((const char *)version, sizeof(version)));
}

static void loss_round_simulate(struct loss_round *round, const struct cluster *cluster)
{
	round->losses.state = LOSSES_PENDING;
	round->end_ms = clock_mono_ms() + query_timeout_ms(round->scheduler, QUERY_LOSS_ROUND);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (!loss_is_possible(node->pcmk))
			continue;
		struct loss_simulation *simulation = query_new(round->simulations, node->name);
		struct source source = round->source;
		source.subject = simulation->query.target;
		source.ends_quorum = simulation->ends_quorum = loss_turns_quorum(cluster, node);
		const struct loss *stored =
			FIND_BY(round->stored.items, round->stored.count, node, node->name);
		simulation->stored = stored == NULL ? NULL : stored->section;
		query_set_source(&simulation->query, &source, false);
		query_want(&simulation->query, stored == NULL);
	}
}

/* The engine joins only when all hosts have reported. An earlier join lets the simulations run in
 * the meantime. */
static void loss_round_begin(struct loss_round *round, struct snapshot *snapshot)
{
	struct cluster *cluster = join_cluster_build(snapshot, round->settings->aliases,
						     round->settings->alias_count);
	round->identity = loss_round_identify(cluster);
	round->losses.key = loss_key(cluster);
	losses_file_read(round->identity, &round->stored);
	loss_round_simulate(round, cluster);
	if (loss_round_is_answered(round)) {
		loss_round_take_answers(round);
		round->losses.state = LOSSES_KNOWN;
	}
	cluster_free(cluster);
}

/* Pacemaker's source, once the status, the CIB and the quorum are there; else NULL. A login that
 * may not read the CIB may not simulate either. */
static const struct snapshot_source *loss_round_find_status(const struct snapshot *snapshot)
{
	const struct snapshot_source *status = NULL;
	if (!visibility_has_current_cib(snapshot))
		return NULL;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_COROSYNC &&
		    visibility_of(source) == VISIBILITY_AWAITED)
			return NULL;
		if (source->section_kind == SECTION_PACEMAKER && visibility_is_current(source))
			status = source;
	}
	return status;
}

/* Nothing survives the loss of the last node, so that needs no simulation. */
static bool loss_round_is_worthwhile(const struct pacemaker *pacemaker)
{
	size_t nodes = 0;
	for (size_t i = 0; i < pacemaker->node_count; i++)
		nodes += loss_is_possible(&pacemaker->nodes[i]);
	return nodes > 1 && nodes <= NODES_MAX && nodes * pacemaker->resource_count <= WORK_MAX;
}

static void loss_round_try_begin(struct loss_round *round, struct snapshot *snapshot)
{
	const struct snapshot_source *status = loss_round_find_status(snapshot);
	if (status == NULL || !loss_round_is_worthwhile(status->section->data.pacemaker))
		return;
	/* crm_simulate reports a refusal as missing input. */
	round->source.sudo = round->source.sudo || status->status.by_sudo;
	/* An earlier host of the list may be dead. */
	round->host = status->host;
	if (round->source.kind == SOURCE_SSH)
		source_set_host(&round->source, &round->host, round->source.gate);
	loss_round_begin(round, snapshot);
}

/* The hosts' reports can add to the key, but the answers are about the same CIB. */
static void loss_round_joined(void *asked, const struct cluster *cluster)
{
	struct loss_round *round = asked;
	if (round->losses.state == LOSSES_NONE || round->losses.key == loss_key(cluster))
		return;
	round->losses.key = loss_key(cluster);
	query_publish(round->scheduler);
}

static void loss_round_publish(void *asked, struct snapshot *snapshot)
{
	struct loss_round *round = asked;
	if (round->losses.state == LOSSES_NONE)
		loss_round_try_begin(round, snapshot);
	snapshot->losses = losses_copy(&round->losses);
}

const struct follow_up_kind loss_round_follow_up = {
	.publish = loss_round_publish,
	.joined = loss_round_joined,
	.free = loss_round_free,
};
