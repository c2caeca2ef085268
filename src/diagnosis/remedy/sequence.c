/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks which steps the operator has already taken, and whether each had its effect. */

#include "diagnosis/remedy/sequence.h"

#include "base/arena.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/cluster.h"
#include "model/haproxy.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/tri.h"
#include "model/units/services.h"

/* A problem disappears for a moment while Pacemaker retries, or while a server is out of rotation for its restart. */
#define FORGET_MS INT64_C(30000)

struct taken_step {
	uint64_t key;
	size_t turn; /* in which it was last taken, from 1 */
	int64_t seen_ms; /* when a problem last had it */
};

void sequence_done(struct remedy_sequence *sequence)
{
	vec_done(&sequence->taken);
}

uint64_t sequence_key(const struct remedy_step *step)
{
	uint64_t key = hash_mix(step->kind, step->task);
	for (size_t i = 0; i < step->words.count; i++)
		key = hash_text(key, step->words.items[i]);
	if (step->kind == REMEDY_ACT)
		return key;
	/* A text may have a number that changes, so it counts only if the step has nothing else. */
	const char *subject = text_or(step->subject, step->goal_subject);
	if (subject == NULL && step->task == MANUAL_OTHER)
		subject = step->text;
	return hash_text(hash_text(key, text_or(step->node, "")), text_or(subject, ""));
}

static struct taken_step *sequence_find(const struct remedy_sequence *sequence, uint64_t key)
{
	VEC_FOREACH (struct taken_step, taken, &sequence->taken) {
		if (taken->key == key)
			return taken;
	}
	return NULL;
}

void sequence_take(struct remedy_sequence *sequence, uint64_t key, int64_t now_ms)
{
	size_t turn = 1;
	VEC_FOREACH (const struct taken_step, other, &sequence->taken) {
		if (other->turn >= turn)
			turn = other->turn + 1;
	}
	struct taken_step *taken = sequence_find(sequence, key);
	if (taken == NULL) {
		VEC_ADD(&sequence->taken, struct taken_step, key, turn, now_ms);
		return;
	}
	taken->turn = turn;
	taken->seen_ms = now_ms;
}

size_t sequence_next(const struct remedy_sequence *sequence, const struct problem *problem)
{
	const struct remedy *steps = &problem->steps;
	size_t repaired = 0;
	size_t i = 0;
	for (; i < steps->count; i++) {
		const struct taken_step *taken =
			sequence_find(sequence, sequence_key(&steps->items[i]));
		const enum remedy_kind kind = steps->items[i].kind;
		/* An action that failed before a repair may work after it. */
		if (taken == NULL || taken->turn <= (kind == REMEDY_ACT ? repaired : 0))
			break;
		if (kind == REMEDY_MANUAL)
			repaired = taken->turn;
	}
	return i;
}

void sequence_restart(struct remedy_sequence *sequence, const struct problem *problem)
{
	for (size_t i = 0; i < problem->steps.count; i++) {
		struct taken_step *taken =
			sequence_find(sequence, sequence_key(&problem->steps.items[i]));
		if (taken != NULL)
			taken->turn = 0;
	}
}

void sequence_expire(struct remedy_sequence *sequence, const struct problems *problems,
		     int64_t now_ms)
{
	struct taken_step *all = sequence->taken.items;
	size_t kept = 0;
	for (size_t i = 0; sequence->taken.count > 0 && i < problems->count; i++) {
		/* It may have any of them, and finding the steps of thousands would stall the console. */
		if (problems->items[i].on_demand != NULL) {
			for (size_t k = 0; k < sequence->taken.count; k++)
				all[k].seen_ms = now_ms;
			return;
		}
		const struct remedy *steps = &problems->items[i].steps;
		for (size_t k = 0; k < steps->count; k++) {
			struct taken_step *taken =
				sequence_find(sequence, sequence_key(&steps->items[k]));
			if (taken != NULL)
				taken->seen_ms = now_ms;
		}
	}
	for (size_t i = 0; i < sequence->taken.count; i++) {
		if (now_ms - all[i].seen_ms < FORGET_MS)
			all[kept++] = all[i];
	}
	sequence->taken.count = kept;
}

static int8_t sequence_judge_server(const struct cluster *c, enum remedy_goal goal,
				    const char *name)
{
	int8_t holds = TRI_UNKNOWN;
	for (size_t i = 0; i < c->proxy_count && holds != TRI_FALSE; i++) {
		const struct cluster_proxy *proxy = &c->proxies[i];
		if (!hap_is_called(proxy->row, name))
			continue;
		const struct node_service *unit = service_behind(c, proxy);
		if (goal == GOAL_SERVER_UP)
			holds = tri_of(hap_gets_clients(proxy->row));
		else if (unit != NULL)
			holds = tri_of(unit->intruder == NULL);
	}
	return holds;
}

static int8_t sequence_judge_config(const struct cluster *c, const char *name)
{
	const struct network *network = network_of(c);
	const struct network_host *host = FIND_BY(network->hosts, network->host_count, name, name);
	if (host == NULL || host->facts->is_conf_unchecked)
		return TRI_UNKNOWN;
	return tri_of(host->facts->haproxy_error == NULL);
}

static int8_t sequence_judge_pacemaker(const struct cluster *c, enum remedy_goal goal,
				       const char *name)
{
	const struct pcmk_node *node = cluster_pacemaker_node(c, name);
	const size_t resource = cluster_resource_first(c, name);
	if (goal == GOAL_RESOURCE_RUNNING && resource != CLUSTER_NONE)
		return tri_of(placement_serves(c, resource));
	if (goal == GOAL_RESOURCE_RUNNING || node == NULL)
		return TRI_UNKNOWN;
	if (goal == GOAL_NODE_FENCED)
		return tri_of(node->unclean != TRI_TRUE);
	return tri_of(pacemaker_node_has_joined(node));
}

/* A booting host refuses connections for a while, and the next step has to log in. */
static int8_t sequence_judge_boot(const struct cluster *cluster, const char *host)
{
	const struct liveness liveness = liveness_of(cluster, host);
	if (liveness.witness >= WITNESS_REPORT)
		return TRI_TRUE;
	return liveness.is_unreachable ? TRI_FALSE : TRI_UNKNOWN;
}

int8_t sequence_judge_state(const struct cluster *cluster, enum remedy_goal goal,
			    const char *subject)
{
	switch (goal) {
	case GOAL_NODE_UP: return sequence_judge_boot(cluster, subject);
	case GOAL_NODE_ONLINE:
	case GOAL_NODE_FENCED:
	case GOAL_RESOURCE_RUNNING: return sequence_judge_pacemaker(cluster, goal, subject);
	case GOAL_SERVER_UP:
	case GOAL_PORT_FREE: return sequence_judge_server(cluster, goal, subject);
	case GOAL_CONFIG_VALID: return sequence_judge_config(cluster, subject);
	case GOAL_TRANSITION_OVER:
	case GOAL_PROBLEM_GONE:
	case GOAL_NONE:
	case REMEDY_GOAL_COUNT: break;
	}
	return TRI_UNKNOWN;
}

int8_t sequence_judge_goal(const struct cluster *cluster, const struct problem *problem,
			   enum remedy_goal goal, const char *subject)
{
	if (problem == NULL)
		return TRI_TRUE;
	if (goal == GOAL_PROBLEM_GONE)
		return tri_of(problem->over);
	if (goal == GOAL_TRANSITION_OVER) {
		const struct remedy *steps = &problem_with_steps(problem)->steps;
		return tri_of(steps->count == 0 || steps->items[0].goal != goal);
	}
	return sequence_judge_state(cluster, goal, subject);
}

const char *sequence_goal_text(enum remedy_goal goal, const char *subject, struct arena *arena)
{
	static const char *const states[REMEDY_GOAL_COUNT] = {
		[GOAL_NODE_UP] = "is not responding",
		[GOAL_NODE_ONLINE] = "is not online",
		[GOAL_NODE_FENCED] = "is still UNCLEAN",
		[GOAL_RESOURCE_RUNNING] = "is not running",
		[GOAL_SERVER_UP] = "is not up",
		[GOAL_PORT_FREE] = "still has another program on its port",
		[GOAL_CONFIG_VALID] = "still has an invalid haproxy.cfg",
	};
	if (states[goal] == NULL)
		return "the problem persists";
	return arena_printf(arena, "%s %s", subject, states[goal]);
}
