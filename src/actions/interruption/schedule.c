/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds a step-by-step table of which resource runs on which host during a simulated action. */

#include "actions/interruption/schedule.h"

#include <stdio.h>
#include <sys/param.h>

#include "actions/commands/condition.h"
#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/network/passive.h"

#define KEY_SIZE 320

struct scheduled_resource {
	size_t identity; /* the resource whose tracks it shares */
	const struct track *first;
	const char *guest; /* the guest node that runs in it, unless it is a bundle's container */
	const char *started_on; /* where it has last started during the action, or NULL */
};

struct track_instance {
	size_t id; /* see schedule_instance_id() */
	enum run_state state;
	struct track_instance *next;
};

/* An action of a transition, when it takes effect. */
struct effect {
	const struct transition_action *action;
	int64_t order_ms;
	struct tick tick;
};

/* Instances are interchangeable, and so are replicas, which can swap their hosts. */
static size_t schedule_find_identity(struct schedule *s, size_t resource)
{
	const struct cluster *c = s->cluster;
	const char *id = c->resources[resource].pcmk->id;
	size_t first = c->resources[resource].head;
	struct replica replica;
	if (id != NULL && id[name_base_len(id)] != '\0')
		first = map_add_or_get(&s->unique, arena_strndup(s->arena, id, name_base_len(id)),
				       first);
	return bundle_replica(c->pacemaker, resource, &replica) ? replica.bundle : first;
}

static void schedule_index_resources(struct schedule *s)
{
	const struct cluster *c = s->cluster;
	s->resources = arena_array(s->arena, c->resource_count, sizeof(*s->resources));
	for (size_t i = 0; i < c->resource_count; i++)
		s->resources[i].identity = schedule_find_identity(s, i);
	for (size_t i = 0; i < c->node_count; i++) {
		const struct pcmk_node *node = c->nodes[i].pcmk;
		const size_t container = node != NULL && node->type == PCMK_NODE_GUEST
						 ? cluster_resource_first(c, node->container)
						 : CLUSTER_NONE;
		if (container != CLUSTER_NONE)
			s->resources[container].guest = c->nodes[i].name;
	}
}

size_t schedule_find_leaf(const struct schedule *s, const char *id)
{
	const size_t leaf = cluster_resource_first(s->cluster, id);
	return leaf != CLUSTER_NONE ? leaf : name_find_instance(&s->unique, id);
}

static size_t schedule_identify(const struct schedule *s, size_t leaf)
{
	return leaf == CLUSTER_NONE ? leaf : s->resources[leaf].identity;
}

/* Tells apart what shares a track. A host has at most one instance of an anonymous clone. A replica
 * is known by its container, which only the node tells: inner resources all have the same ID. */
static size_t schedule_instance_id(const struct cluster *c, size_t leaf, const char *node)
{
	struct replica replica;
	if (bundle_replica_of_node(c, node, &replica) ||
	    bundle_replica(c->pacemaker, leaf, &replica))
		return replica.container;
	return c->resources[leaf].head;
}

static struct track *schedule_look_up(const struct schedule *s, size_t leaf, const char *host,
				      char key[static KEY_SIZE])
{
	struct track *const *tracks = s->tracks.items;
	snprintf(key, KEY_SIZE, "%zx %s", schedule_identify(s, leaf), host);
	const size_t at = map_get(&s->indexes, key);
	return at == MAP_NONE ? NULL : tracks[at];
}

const struct track *schedule_find(const struct schedule *s, size_t leaf, const char *host)
{
	char key[KEY_SIZE];
	return host == NULL ? NULL : schedule_look_up(s, leaf, host, key);
}

const struct track *schedule_first(const struct schedule *s, size_t leaf)
{
	return leaf == CLUSTER_NONE ? NULL : s->resources[schedule_identify(s, leaf)].first;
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
		s->resources[schedule_identify(s, leaf)].first = track;
	track->host_index = map_add_or_get(&s->host_indices, host, s->hosts.count);
	if (track->host_index == s->hosts.count)
		VEC_PUSH(&s->hosts, struct track *, NULL);
	struct track **first_on_host = (struct track **)s->hosts.items + track->host_index;
	track->next_on_host = *first_on_host;
	*first_on_host = track;
	map_add(&s->indexes, arena_strdup(s->arena, key), s->tracks.count);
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
	if (before == STATE_STOPPED && change.tick != TICK_BEFORE && !s->all_starts_succeed &&
	    passive_cannot_start(s->cluster, track->leaf, track->host)) {
		s->has_failed_start = true;
		return;
	}
	track->stops |= state == STATE_STOPPED;
	track->latest = arena_copy(s->arena, &change, 1, sizeof(change));
}

static struct track_instance *schedule_need_instance(struct schedule *s, struct track *track,
						     size_t id)
{
	for (struct track_instance *i = track->instances; i != NULL; i = i->next) {
		if (i->id == id)
			return i;
	}
	const struct track_instance added = { .id = id, .next = track->instances };
	track->instances = arena_copy(s->arena, &added, 1, sizeof(added));
	return track->instances;
}

static void schedule_set_instance(struct schedule *s, struct track *track, size_t id,
				  enum run_state state)
{
	schedule_need_instance(s, track, id)->state = state;
	for (const struct track_instance *i = track->instances; i != NULL; i = i->next)
		state = MAX(state, i->state);
	schedule_set(s, track, state);
}

/* The guest node of a leaf that runs nowhere, or NULL. After a live migration, it still runs. */
static const char *schedule_find_dead_guest(const struct schedule *s, size_t leaf)
{
	const char *guest = leaf == CLUSTER_NONE ? NULL : s->resources[leaf].guest;
	return guest != NULL && schedule_holder(s, leaf, SIZE_MAX) == NULL ? guest : NULL;
}

static struct track *schedule_first_on(const struct schedule *s, const char *host)
{
	struct track *const *hosts = s->hosts.items;
	const size_t at = map_get(&s->host_indices, host);
	return at == MAP_NONE ? NULL : hosts[at];
}

/* A graph has no real stops for what dies with its node. `node` may be NULL. */
static void schedule_stop_all(struct schedule *s, const char *node)
{
	for (struct track *t = schedule_first_on(s, node); t != NULL; t = t->next_on_host) {
		t->instances = NULL;
		schedule_set(s, t, STATE_STOPPED);
	}
}

void schedule_lose(struct schedule *s, const char *host)
{
	schedule_need(s, CLUSTER_NONE, host);
	schedule_stop_all(s, host);
	for (const struct track *t = schedule_first_on(s, host); t != NULL; t = t->next_on_host)
		schedule_stop_all(s, schedule_find_dead_guest(s, t->leaf));
}

static bool schedule_is_workload(const struct cluster *c, size_t leaf)
{
	return leaf != CLUSTER_NONE && pcmk_is_leaf(c->resources[leaf].pcmk) &&
	       !bundle_is_support(c->pacemaker, leaf);
}

/* The state of a workload before the action; STATE_STOPPED for any other resource. */
static enum run_state schedule_initial_state(const struct cluster *c, size_t resource)
{
	const struct pcmk_resource *r = c->resources[resource].pcmk;
	if (!schedule_is_workload(c, resource) || !pcmk_is_running(r))
		return STATE_STOPPED;
	return r->role == PCMK_ROLE_PROMOTED ? STATE_PROMOTED : STATE_STARTED;
}

static void schedule_add_running(struct schedule *s)
{
	const struct cluster *c = s->cluster;
	for (size_t i = 0; i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		const enum run_state state = schedule_initial_state(c, i);
		for (size_t n = 0; state != STATE_STOPPED && n < r->node_count; n++)
			schedule_set_instance(s, schedule_need(s, i, bundle_host(c, r->nodes[n])),
					      schedule_instance_id(c, i, r->nodes[n]), state);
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
	if (x->order_ms != y->order_ms)
		return num_cmp(&x->order_ms, &y->order_ms);
	return (x->action > y->action) - (x->action < y->action);
}

/* The host of a replica's guest node at the latest tick. Any other node is its own host. */
static const char *schedule_current_host(const struct schedule *s, const char *node)
{
	struct replica replica;
	if (bundle_replica_of_node(s->cluster, node, &replica) &&
	    replica.container != CLUSTER_NONE && s->resources[replica.container].started_on != NULL)
		return s->resources[replica.container].started_on;
	return bundle_host(s->cluster, node);
}

static void schedule_apply(struct schedule *s, const struct transition_action *a)
{
	const struct cluster *c = s->cluster;
	const size_t leaf = schedule_find_leaf(s, text_or(a->instance, a->resource));
	/* The fencing of a guest node is a pseudo-action, and the guest can come back. */
	if (a->work == WORK_FENCE && a->joins)
		schedule_stop_all(s, a->node);
	else if (a->work == WORK_FENCE)
		schedule_lose(s, a->node);
	/* A stop that a fencing implies is a pseudo-action. */
	if (leaf == CLUSTER_NONE || (a->joins && a->work != WORK_STOP))
		return;
	if (a->work == WORK_START)
		s->resources[leaf].started_on = a->node;
	const size_t id = schedule_instance_id(c, leaf, a->node);
	/* What runs in a failed container stops with it. */
	if (!schedule_is_workload(c, leaf) && (a->work != WORK_STOP || leaf != id))
		return;
	enum run_state state;
	switch (a->work) {
	case WORK_STOP: state = STATE_STOPPED; break;
	case WORK_START:
	case WORK_MIGRATE_FROM:
	case WORK_DEMOTE: state = STATE_STARTED; break;
	case WORK_PROMOTE: state = STATE_PROMOTED; break;
	default: return;
	}
	const char *host = schedule_current_host(s, a->node);
	if (a->work == WORK_STOP && schedule_find(s, leaf, host) == NULL)
		return;
	struct track *track = schedule_need(s, leaf, host);
	if (a->work == WORK_DEMOTE)
		state = MIN(state, schedule_need_instance(s, track, id)->state);
	schedule_set_instance(s, track, id, state);
	if (a->work == WORK_STOP)
		schedule_stop_all(s, schedule_find_dead_guest(s, leaf));
}

static void schedule_add_transitions(struct schedule *s, const struct forecast_input *input,
				     const struct run_transition *const runs[PACE_COUNT],
				     enum pace order)
{
	const struct run_transition *least = runs[PACE_LEAST];
	const struct run_transition *likely = runs[PACE_LIKELY];
	const struct run_transition *most = runs[PACE_MOST];
	for (size_t t = 0; t < input->transition_count; t++) {
		struct vec effects = { 0 };
		for (size_t i = 0; i < input->transitions[t]->count; i++) {
			const struct transition_action *a = &input->transitions[t]->actions[i];
			const struct span at = { schedule_effect_ms(&least[t], i),
						 schedule_effect_ms(&likely[t], i),
						 schedule_effect_ms(&most[t], i) };
			if (likely[t].steps[i].ran && a->node != NULL)
				VEC_ADD(&effects, struct effect, a,
					schedule_effect_ms(&runs[order][t], i),
					{ at, most[t].steps[i].end.guessed_ms, false });
		}
		vec_sort(&effects, sizeof(struct effect), schedule_by_time);
		s->last_begins = s->ticks.count;
		VEC_FOREACH (const struct effect, effect, &effects) {
			VEC_PUSH(&s->ticks, struct tick, effect->tick);
			schedule_apply(s, effect->action);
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
	const size_t leaf = schedule_find_leaf(s, end->name);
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

static void schedule_expect_unchanged(struct schedule *s, size_t resource)
{
	const struct cluster *c = s->cluster;
	const struct pcmk_resource *r = c->resources[resource].pcmk;
	const enum run_state state = schedule_initial_state(c, resource);
	for (size_t n = 0; state != STATE_STOPPED && n < r->node_count; n++) {
		struct track *track = schedule_need(s, resource, bundle_host(c, r->nodes[n]));
		track->expected = MAX(track->expected, state);
	}
}

/* Stops come before starts, as in a move. */
void schedule_end(struct schedule *s, const struct vec *expected, const struct map *ids)
{
	for (size_t i = 0; i < s->cluster->resource_count; i++) {
		if (name_find_instance(ids, s->cluster->resources[i].pcmk->id) == MAP_NONE)
			schedule_expect_unchanged(s, i);
	}
	VEC_FOREACH (const struct condition, end, expected)
		schedule_expect(s, end);
	schedule_add_untimed(s);
	VEC_FOREACH (struct track *, track, &s->tracks) {
		const enum run_state wanted = (*track)->expected;
		schedule_set(s, *track, MIN(schedule_read(*track, SIZE_MAX), wanted));
	}
	schedule_add_untimed(s);
	VEC_FOREACH (struct track *, track, &s->tracks)
		schedule_set(s, *track, (*track)->expected);
}

static void schedule_replay(struct schedule *s, const struct forecast_input *input,
			    const struct run_transition *const runs[PACE_COUNT], enum pace order)
{
	schedule_index_resources(s);
	VEC_ADD(&s->ticks, struct tick, .guessed_ms = -1);
	schedule_add_running(s);
	schedule_add_untimed(s);
	for (size_t i = 0; i < input->lost_count; i++)
		schedule_lose(s, input->lost[i]);
	schedule_add_untimed(s);
	schedule_add_transitions(s, input, runs, order);
}

void schedule_init(struct schedule *s, const struct forecast_input *input, struct arena *arena)
{
	const struct run_transition *runs[PACE_COUNT];
	for (enum pace pace = PACE_LEAST; pace < PACE_COUNT; pace++)
		runs[pace] = pace_run_all(input, pace, arena);
	*s = (struct schedule){ .cluster = input->cluster, .arena = arena };
	schedule_replay(s, input, runs, PACE_LIKELY);
}

void schedule_init_at_pace(struct schedule *s, const struct forecast_input *input,
			   const struct run_transition *const runs[PACE_COUNT], enum pace order,
			   struct arena *arena)
{
	*s = (struct schedule){ .cluster = input->cluster,
				.arena = arena,
				.all_starts_succeed = true };
	schedule_replay(s, input, runs, order);
}

void schedule_done(struct schedule *s)
{
	vec_done(&s->ticks);
	vec_done(&s->tracks);
	vec_done(&s->hosts);
	map_done(&s->indexes);
	map_done(&s->host_indices);
	map_done(&s->unique);
}
