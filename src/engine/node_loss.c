/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates the loss of each node with the scheduler, again after each relevant change in the
 * cluster. */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "engine/fetch.h"
#include "model/cluster.h"
#include "model/loss.h"

/* A round up to this length runs without pauses. The longer it is beyond that, the smaller is its share of a core … */
#define BRISK_MS ((int64_t)40000)

/* … and a round that would take longer than this runs only on request. */
#define ROUND_MAX_MS ((int64_t)600000)

/* During changes, each answer is out of date when it comes, or soon after. The next run then waits until the cluster is calm, or for this
 * multiple of the last run's length. Pacemaker dates changes to the second, so a shorter calm would begin after each of them. */
#define CALM_MS       ((int64_t)1500)
#define RESTLESS_COST 40

/* If changes are reported at once, a reading shows any change that an answer knows of within this time. */
#define SETTLE_MS ((int64_t)300)

/* The result also depends on node attributes and the time of day, and no status shows that these have changed. So all
 * is asked again after this multiple of the time that the runs took, without the waits between them. */
#define ANEW_FACTOR   300
#define ANEW_LEAST_MS ((int64_t)300000)

/* The scheduler fails while a DC is elected, so only this many failures in a row are reported. */
#define FAILURES_SHOWN 3

/* A node that may be lost. */
struct turn {
	struct query query;
	bool ends_quorum;
	uint64_t asked_key; /* of the cluster that the last run was about */
	int64_t answered_ms; /* monotonic */
};

struct node_loss {
	struct source source;
	struct query_scheduler *scheduler;
	struct timer settle; /* see node_loss_end_round() */

	/* The newest cluster: */
	uint64_t key; /* 0: none was seen */
	int64_t read_ms; /* when the reading of it began; monotonic */
	bool is_polled; /* no helper reports changes between two readings */

	struct query_lane *turns;
	uint64_t round; /* the key of the queries; a change and its undo each begin one */
	int64_t begun_ms; /* when the round began; monotonic */
	int64_t due_ms; /* monotonic: earliest time of the next question */
	int64_t changed_ms; /* monotonic: when the cluster last changed */
	int64_t restless_ms; /* monotonic: until then, ask only when the cluster is calm */
	int64_t paid_ms; /* monotonic: when RESTLESS_COST times the last run's length has passed */
	int64_t anew_ms; /* monotonic: when to ask about all nodes again; 0: the round still runs */
	unsigned failures; /* in a row */
	bool is_awaited; /* a person waits for it, however long it takes */

	struct losses losses; /* as they are published */
	int64_t published_ms; /* monotonic */
};

static void node_loss_continue(void *data);
static void node_loss_prepare(void *owner);
static void node_loss_ended(void *owner);

struct node_loss *node_loss_new(const struct source *pacemaker, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = node_loss_prepare,
					      .ended = node_loss_ended,
					      .size = sizeof(struct turn) };
	struct error err;
	struct node_loss *n = xcalloc(1, sizeof(*n));
	n->source = *pacemaker;
	n->source.section = SECTION_LOSS;
	n->source.name = "loss";
	n->source.dialect = 0;
	n->source.subject = "";
	if (!fetch_is_possible(&n->source, &err)) {
		free(n);
		return NULL;
	}
	n->scheduler = scheduler;
	n->turns = query_open_lane(scheduler, QUERY_LOSS, &ops, n);
	n->losses = (struct losses){ .state = LOSSES_PENDING, .made_ms = -1, .round_ms = -1 };
	return n;
}

static void node_loss_free(void *asked)
{
	struct node_loss *n = asked;
	timer_stop(&n->settle);
	losses_done(&n->losses);
	free(n);
}

static void node_loss_set_state(struct node_loss *n, enum losses_state state)
{
	if (n->losses.state == state)
		return;
	n->losses.state = state;
	query_publish(n->scheduler);
}

static void node_loss_publish_answers(struct node_loss *n, enum losses_state state)
{
	int64_t now_ms = clock_mono_ms();
	losses_done(&n->losses);
	n->losses = (struct losses){
		.state = state,
		.key = n->key,
		.made_ms = clock_wall_ms(),
		.round_ms = now_ms - n->begun_ms,
		.items = xcalloc(n->turns->count, sizeof(*n->losses.items)),
	};
	QUERY_FOREACH (struct turn, turn, n->turns)
		n->losses.items[n->losses.count++] =
			loss_of_section(turn->query.answer, turn->ends_quorum);
	n->published_ms = now_ms;
	query_publish(n->scheduler);
}

static void node_loss_prepare(void *owner)
{
	struct turn *turn = owner;
	struct node_loss *n = turn->query.context;
	struct source source = n->source;
	source.subject = turn->query.target;
	source.ends_quorum = turn->ends_quorum;
	query_set_source(&turn->query, &source, true);
	turn->asked_key = n->key;
	if (n->anew_ms != 0)
		n->begun_ms = clock_mono_ms();
	n->anew_ms = 0;
}

static void node_loss_plan(struct node_loss *n, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (!loss_is_possible(node->pcmk))
			continue;
		struct turn *turn = query_get(n->turns, node->name);
		turn->ends_quorum = loss_turns_quorum(cluster, node);
	}
	query_sweep(n->turns);
	/* Nothing survives the loss of the last node: no need to ask the scheduler. */
	if (n->turns->count > 1)
		return;
	query_sweep(n->turns);
	losses_done(&n->losses);
}

static void node_loss_joined(void *asked, const struct cluster *cluster)
{
	struct node_loss *n = asked;
	if (cluster->pacemaker == NULL)
		return;
	const struct snapshot_source *source = cluster->snapshot->sources;
	while (!snapshot_source_has(source, SECTION_PACEMAKER))
		source++;
	uint64_t key = loss_key(cluster);
	/* In a burst, only the helper's statuses show that changes go on: the CIB is read later. */
	const bool is_reported =
		source->section->beside != NULL && source->section->begun_mono_ms != n->read_ms;
	n->read_ms = source->section->begun_mono_ms;
	/* crm_simulate reports a refusal as missing input. */
	n->source.sudo = n->source.sudo || source->status.by_sudo;
	n->is_polled = source->status.polled[0] != '\0';
	if (key != n->key || is_reported) {
		n->changed_ms = clock_mono_ms();
		if (!n->is_awaited)
			n->restless_ms = n->paid_ms;
	}
	if (key != n->key) {
		n->key = key;
		n->round++;
		n->begun_ms = n->changed_ms;
		n->failures = 0;
		n->anew_ms = 0;
		node_loss_plan(n, cluster);
		node_loss_set_state(n, n->turns->count == 0                 ? LOSSES_NONE
				       : n->losses.state == LOSSES_TOO_SLOW ? LOSSES_TOO_SLOW
				       : n->losses.count > 0                ? LOSSES_OUTDATED
									    : LOSSES_PENDING);
	}
	node_loss_continue(n);
}

/* Sets the pause after a run of this length. Ends the round if it would take too long. */
static void node_loss_set_pause(struct node_loss *n, int64_t took_ms)
{
	int64_t round_ms = took_ms * (int64_t)n->turns->count / query_kinds[QUERY_LOSS].running_max;
	int64_t whole_ms = round_ms > BRISK_MS ? round_ms * round_ms / BRISK_MS : round_ms;
	if (n->is_awaited)
		return;
	n->due_ms = clock_mono_ms() + (whole_ms - round_ms) / (int64_t)n->turns->count;
	if (whole_ms <= ROUND_MAX_MS)
		return;
	n->losses.round_ms = whole_ms;
	n->round++;
	n->anew_ms = clock_mono_ms() + ANEW_FACTOR * took_ms;
	node_loss_set_state(n, LOSSES_TOO_SLOW);
}

/* Whether there are new answers for all nodes since the last ones were published. They are published though out of
 * date, since changes may not end. */
static bool node_loss_has_new_round(const struct node_loss *n)
{
	QUERY_FOREACH (struct turn, turn, n->turns) {
		if (turn->query.answer == NULL || turn->answered_ms <= n->published_ms)
			return false;
	}
	return true;
}

static void node_loss_ended(void *owner)
{
	struct turn *turn = owner;
	struct node_loss *n = turn->query.context;
	const struct fetch_status *status = &turn->query.status;
	if (status->state == FETCH_FAILED) {
		if (++n->failures >= FAILURES_SHOWN) {
			snprintf(n->losses.reason, sizeof(n->losses.reason), "%s", status->reason);
			node_loss_set_state(n, LOSSES_FAILED);
		}
		return;
	}
	n->failures = 0;
	turn->answered_ms = clock_mono_ms();
	node_loss_set_pause(n, status->took_ms);
	n->paid_ms = turn->answered_ms + RESTLESS_COST * status->took_ms;
	if (turn->asked_key != n->key && !n->is_awaited)
		n->restless_ms = n->paid_ms;
	if (turn->asked_key != n->key && node_loss_has_new_round(n))
		node_loss_publish_answers(n, LOSSES_OUTDATED);
	node_loss_continue(n);
}

/* Publishes the answers once all are about the newest known cluster. They may include a change that no reading has
 * shown yet, so this first waits until a reading would have. */
static void node_loss_end_round(struct node_loss *n)
{
	int64_t now_ms = clock_mono_ms();
	int64_t answered_ms = 0;
	int64_t work_ms = 0;
	QUERY_FOREACH (struct turn, turn, n->turns) {
		if (turn->query.is_running || turn->query.answer_key != n->round)
			return;
		answered_ms = MAX(answered_ms, turn->answered_ms);
		work_ms += turn->query.status.took_ms;
	}
	if (n->is_polled && n->read_ms <= answered_ms)
		return; /* wait for the next reading */
	if (!n->is_polled && now_ms - answered_ms < SETTLE_MS) {
		timer_start(n->scheduler->polling.io, &n->settle,
			    SETTLE_MS - (now_ms - answered_ms), node_loss_continue, n);
		return;
	}
	n->anew_ms = now_ms + MAX(ANEW_FACTOR * work_ms, ANEW_LEAST_MS);
	n->is_awaited = false;
	node_loss_publish_answers(n, LOSSES_KNOWN);
	n->round++;
}

static void node_loss_continue(void *data)
{
	struct node_loss *n = data;
	if (n->turns->count == 0)
		return;
	node_loss_end_round(n);
	const int64_t calm_ms = MIN(n->changed_ms + CALM_MS, n->restless_ms);
	const int64_t rested_ms = MAX(n->due_ms, n->anew_ms);
	query_hold(n->scheduler, QUERY_LOSS, MAX(calm_ms, rested_ms));
	QUERY_FOREACH (struct turn, turn, n->turns)
		query_want(&turn->query, n->round);
}

/* Runs a round that is too slow to run by itself. */
static void node_loss_refresh(void *asked)
{
	struct node_loss *n = asked;
	if (n->losses.state != LOSSES_TOO_SLOW)
		return;
	n->is_awaited = true;
	n->anew_ms = n->due_ms = 0;
	node_loss_continue(n);
}

static void node_loss_publish(void *asked, struct snapshot *snapshot)
{
	const struct node_loss *n = asked;
	snapshot->losses = losses_copy(&n->losses);
}

const struct follow_up_kind node_loss_follow_up = {
	.publish = node_loss_publish,
	.joined = node_loss_joined,
	.refresh = node_loss_refresh,
	.free = node_loss_free,
};
