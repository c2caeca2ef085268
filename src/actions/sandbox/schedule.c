/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/schedule.h"

#include <stdio.h>
#include <sys/param.h>

#include "actions/interruption/predicted.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/num.h"
#include "model/bundle.h"
#include "model/network/passive.h"

#define KEY_SIZE 320

/* An action of a transition, when it takes effect. */
struct effect {
	const struct transition_action *action;
	struct tick tick;
};

/* Instances are interchangeable, and so are replicas, which can swap their hosts. */
static size_t schedule_identify(const struct cluster *c, size_t leaf)
{
	struct replica replica;
	if (leaf == CLUSTER_NONE)
		return leaf;
	if (bundle_replica(c->pacemaker, leaf, &replica))
		return replica.bundle;
	return c->resources[leaf].head;
}

static struct track *schedule_look_up(const struct schedule *s, size_t leaf, const char *host,
				      char key[static KEY_SIZE])
{
	struct track *const *tracks = s->tracks.items;
	snprintf(key, KEY_SIZE, "%zx %s", schedule_identify(s->cluster, leaf), host);
	const size_t at = map_get(&s->places, key);
	return at == MAP_NONE ? NULL : tracks[at];
}

const struct track *schedule_find(const struct schedule *s, size_t leaf, const char *host)
{
	char key[KEY_SIZE];
	return host == NULL ? NULL : schedule_look_up(s, leaf, host, key);
}

const struct track *schedule_first(const struct schedule *s, size_t leaf)
{
	return leaf == CLUSTER_NONE ? NULL : s->resources[schedule_identify(s->cluster, leaf)];
}

static enum run_state schedule_read(const struct track *track, size_t tick)
{
	const struct track_change *change = track == NULL ? NULL : track->latest;
	while (change != NULL && change->tick > tick)
		change = change->earlier;
	return change == NULL ? STATE_STOPPED : change->state;
}

enum run_state schedule_state(const struct schedule *s, size_t leaf, const char *host, size_t tick)
{
	const struct track *lost = schedule_find(s, CLUSTER_NONE, host);
	if (lost != NULL && schedule_read(lost, tick) == STATE_STOPPED)
		return STATE_STOPPED;
	return leaf == CLUSTER_NONE ? STATE_STARTED
				    : schedule_read(schedule_find(s, leaf, host), tick);
}

const char *schedule_holder(const struct schedule *s, size_t leaf, size_t tick)
{
	for (const struct track *t = schedule_first(s, leaf); t != NULL; t = t->next) {
		if (schedule_state(s, leaf, t->host, tick) != STATE_STOPPED)
			return t->host;
	}
	return NULL;
}

static struct track *schedule_need(struct schedule *s, size_t leaf, const char *host)
{
	static const struct track_change up = { TICK_BEFORE, STATE_STARTED, NULL };
	char key[KEY_SIZE];
	struct track *track = schedule_look_up(s, leaf, host, key);
	if (track != NULL)
		return track;
	track = arena_alloc(s->arena, sizeof(*track));
	*track = (struct track){ .leaf = leaf, .host = host, .next = schedule_first(s, leaf) };
	if (leaf == CLUSTER_NONE)
		track->latest = &up;
	else
		s->resources[schedule_identify(s->cluster, leaf)] = track;
	map_add(&s->places, arena_strdup(s->arena, key), s->tracks.count);
	VEC_PUSH(&s->tracks, struct track *, track);
	return track;
}

/* From the latest tick on. */
static void schedule_set(struct schedule *s, struct track *track, enum run_state state)
{
	const struct track_change change = { s->ticks.count - 1, state, track->latest };
	const enum run_state before = schedule_read(track, change.tick);
	if (before == state)
		return;
	if (before == STATE_STOPPED && change.tick != TICK_BEFORE &&
	    passive_cannot_start(s->cluster, track->leaf, track->host)) {
		s->has_failed_start = true;
		return;
	}
	track->stops |= state == STATE_STOPPED;
	track->latest = arena_copy(s->arena, &change, 1, sizeof(change));
}

static bool schedule_is_workload(const struct cluster *c, size_t leaf)
{
	return leaf != CLUSTER_NONE && pcmk_is_leaf(c->resources[leaf].pcmk) &&
	       !bundle_is_support(c->pacemaker, leaf);
}

static void schedule_add_running(struct schedule *s, const struct preview *ending)
{
	const struct cluster *c = s->cluster;
	for (size_t i = 0; i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (!schedule_is_workload(c, i) || !pcmk_is_running(r))
			continue;
		const enum run_state state =
			r->role == PCMK_ROLE_PROMOTED ? STATE_PROMOTED : STATE_STARTED;
		for (size_t n = 0; n < r->node_count; n++) {
			struct track *track = schedule_need(s, i, bundle_host(c, r->nodes[n]));
			schedule_set(s, track, state);
			if (ending != NULL && preview_find_expected(ending, r->id) == NULL)
				track->expected = state;
		}
	}
}

/* A daemon can stop serving as soon as its stop begins. An address stays until that has ended. */
static int64_t schedule_effect_ms(const struct run_transition *run, size_t i)
{
	const struct transition_action *a = &run->transition->actions[i];
	const bool is_early = a->work == WORK_FENCE || a->work == WORK_DEMOTE ||
			      (a->work == WORK_STOP && !cib_is_address_agent(a->agent));
	return is_early ? run->steps[i].begin_ms : run->steps[i].end.ms;
}

static int schedule_by_time(const void *a, const void *b)
{
	const struct effect *x = a;
	const struct effect *y = b;
	if (x->tick.at.likely_ms != y->tick.at.likely_ms)
		return num_cmp(&x->tick.at.likely_ms, &y->tick.at.likely_ms);
	return (x->action > y->action) - (x->action < y->action);
}

/* `hosts`: by container, where it has started during the action. */
static void schedule_apply(struct schedule *s, const struct transition_action *a,
			   const char **hosts)
{
	const struct cluster *c = s->cluster;
	const size_t leaf = cluster_resource_first(c, a->resource);
	const char *host = bundle_host(c, a->node);
	struct replica replica;
	if (a->work == WORK_FENCE && !a->joins)
		schedule_set(s, schedule_need(s, CLUSTER_NONE, a->node), STATE_STOPPED);
	if (leaf != CLUSTER_NONE && a->work == WORK_START)
		hosts[leaf] = a->node;
	/* A stop that a fencing implies is a pseudo-action. */
	if (!schedule_is_workload(c, leaf) || (a->joins && a->work != WORK_STOP))
		return;
	if (bundle_replica_of_node(c, a->node, &replica) && replica.container != CLUSTER_NONE &&
	    hosts[replica.container] != NULL)
		host = hosts[replica.container];
	switch (a->work) {
	case WORK_STOP: schedule_set(s, schedule_need(s, leaf, host), STATE_STOPPED); break;
	case WORK_START:
	case WORK_MIGRATE_FROM:
	case WORK_DEMOTE: schedule_set(s, schedule_need(s, leaf, host), STATE_STARTED); break;
	case WORK_PROMOTE: schedule_set(s, schedule_need(s, leaf, host), STATE_PROMOTED); break;
	default: break;
	}
}

static void schedule_add_transitions(struct schedule *s, const struct forecast_input *input)
{
	const struct run_transition *least = forecast_run_all(input, PACE_LEAST, s->arena);
	const struct run_transition *likely = forecast_run_all(input, PACE_LIKELY, s->arena);
	const struct run_transition *most = forecast_run_all(input, PACE_MOST, s->arena);
	const char **hosts = arena_array(s->arena, s->cluster->resource_count, sizeof(*hosts));
	for (size_t t = 0; t < input->transition_count; t++) {
		struct vec effects = { 0 };
		for (size_t i = 0; i < input->transitions[t]->count; i++) {
			const struct transition_action *a = &input->transitions[t]->actions[i];
			const struct span at = { schedule_effect_ms(&least[t], i),
						 schedule_effect_ms(&likely[t], i),
						 schedule_effect_ms(&most[t], i) };
			if (likely[t].steps[i].ran && a->node != NULL)
				VEC_ADD(&effects, struct effect, a,
					{ at, most[t].steps[i].end.guessed_ms, false });
		}
		vec_sort(&effects, sizeof(struct effect), schedule_by_time);
		s->last_begins = s->ticks.count;
		VEC_FOREACH (const struct effect, effect, &effects) {
			VEC_PUSH(&s->ticks, struct tick, effect->tick);
			schedule_apply(s, effect->action, hosts);
		}
		vec_done(&effects);
	}
}

static void schedule_add_untimed(struct schedule *s)
{
	struct tick tick = *schedule_tick(s, s->ticks.count - 1);
	tick.is_untimed = true;
	VEC_PUSH(&s->ticks, struct tick, tick);
}

static void schedule_expect(struct schedule *s, const struct condition *end)
{
	const size_t leaf = cluster_resource_first(s->cluster, end->name);
	struct replica replica;
	if (!schedule_is_workload(s->cluster, leaf))
		return;
	/* The scheduler promotes a replica only in the transition after its start. */
	const bool awaits_promotion = end->promoted.count == 0 && end->starting.count > 0 &&
				      bundle_replica(s->cluster->pacemaker, leaf, &replica);
	for (size_t i = 0; i < end->nodes.count; i++) {
		struct track *track = schedule_need(s, leaf, end->nodes.names[i]);
		track->expected = STATE_STARTED;
		if (place_set_has(&end->promoted, track->host) ||
		    (awaits_promotion && schedule_read(track, TICK_BEFORE) == STATE_PROMOTED))
			track->expected = STATE_PROMOTED;
	}
}

/* Stops come before starts, as in a move. */
static void schedule_add_ending(struct schedule *s, const struct preview *ending)
{
	VEC_FOREACH (const struct condition, end, &ending->expected)
		schedule_expect(s, end);
	schedule_add_untimed(s);
	VEC_FOREACH (struct track *, track, &s->tracks)
		schedule_set(s, *track, MIN(schedule_read(*track, SIZE_MAX), (*track)->expected));
	schedule_add_untimed(s);
	VEC_FOREACH (struct track *, track, &s->tracks)
		schedule_set(s, *track, (*track)->expected);
}

void schedule_init(struct schedule *s, const struct forecast_input *input,
		   const struct preview *ending, struct arena *arena)
{
	*s = (struct schedule){
		.cluster = input->cluster,
		.arena = arena,
		.resources =
			arena_array(arena, input->cluster->resource_count, sizeof(*s->resources)),
	};
	VEC_ADD(&s->ticks, struct tick, .guessed_ms = -1);
	schedule_add_running(s, ending);
	schedule_add_untimed(s);
	for (size_t i = 0; i < input->lost_count; i++)
		schedule_set(s, schedule_need(s, CLUSTER_NONE, input->lost[i]), STATE_STOPPED);
	schedule_add_untimed(s);
	schedule_add_transitions(s, input);
	if (ending != NULL)
		schedule_add_ending(s, ending);
}

void schedule_lose(struct schedule *s, const char *host)
{
	schedule_set(s, schedule_need(s, CLUSTER_NONE, host), STATE_STOPPED);
}

void schedule_done(struct schedule *s)
{
	vec_done(&s->ticks);
	vec_done(&s->tracks);
	map_done(&s->places);
}
