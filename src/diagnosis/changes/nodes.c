/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks each node over time: whether it was stopped or fenced, its clock offset and its
 * failures. */

#include "diagnosis/changes/nodes.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/slices.h"
#include "model/cluster.h"
#include "model/fencing.h"

void nodes_done(struct history_nodes *nodes)
{
	for (size_t i = 0; i < nodes->members.count; i++) {
		struct history_node *node = nodes->members.items[i];
		arena_free(node->arena);
	}
	keyed_done(&nodes->members);
	keyed_done(&nodes->fails);
}

struct history_node *nodes_history_add(struct history_nodes *nodes, const char *name)
{
	struct history_node *known = keyed_find(&nodes->members, name);
	if (known != NULL)
		return known;
	char *key = xstrdup(name);
	struct history_node *node = keyed_add(&nodes->members, key, sizeof(*node));
	*node = (struct history_node){
		.name = key,
		.fenced_ms = -1,
		.done_ms = -1,
		.clock_ms = -1,
		.changed_ms = -1,
		.came_ms = -1,
	};
	return node;
}

static void nodes_keep_fatal(struct history_node *node, const struct pcmk_failure *f)
{
	arena_free(node->arena);
	struct arena *arena = node->arena = arena_new();
	const struct pcmk_failure copy = {
		.resource = arena_strdup(arena, f->resource),
		.task = arena_strdup(arena, f->task),
		.key = arena_strdup(arena, f->key),
		.node = arena_strdup(arena, f->node),
		.rc_text = arena_strdup(arena, f->rc_text),
		.exit_reason = arena_strdup(arena, f->exit_reason),
		.status = arena_strdup(arena, f->status),
		.last_change.ms = f->last_change.ms,
		.rc = f->rc,
	};
	node->fatal = arena_copy(arena, &copy, 1, sizeof(copy));
}

static void nodes_note_fatal(struct history_node *node, const struct cluster *cluster,
			     int64_t fenced_ms)
{
	const struct pcmk_failure *f = fencing_find_failure(cluster, node->name);
	if (f == NULL) {
		if (node->left != HISTORY_LOST)
			node->fatal = NULL;
		return;
	}
	if (node->left != HISTORY_LOST || node->fatal == NULL || node->is_fatal_recalled)
		node->fatal_fenced_ms = fenced_ms;
	node->is_fatal_recalled = false;
	nodes_keep_fatal(node, f);
}

void nodes_recall_failed_stop(struct history_nodes *nodes, const char *name, const char *resource,
			      const char *reason, int64_t at_ms)
{
	struct history_node *node = nodes_history_add(nodes, name);
	if (node->fatal != NULL &&
	    (!node->is_fatal_recalled || node->fatal->last_change.ms > at_ms))
		return;
	node->is_fatal_recalled = true;
	/* The logged reason begins with the result. */
	nodes_keep_fatal(node, &(struct pcmk_failure){ .resource = resource,
						       .task = "stop",
						       .key = resource,
						       .node = name,
						       .rc_text = reason,
						       .last_change.ms = at_ms,
						       .rc = 1 });
}

/* Between being online and being offline the node may have been unclean for less than an interval: then it was fenced since. */
static void nodes_read_state(struct history_node *node, const struct pcmk_node *now,
			     const struct cluster *cluster)
{
	int64_t fenced = pcmk_fenced_ms(cluster->pacemaker, node->name, INT64_MAX);
	if (node->left == HISTORY_HERE && now->online == TRI_FALSE)
		node->fatal = NULL;
	if (now->unclean == TRI_TRUE) {
		nodes_note_fatal(node, cluster, fenced);
		node->left = HISTORY_LOST;
	} else if (pacemaker_node_has_joined(now)) {
		bool back = node->left != HISTORY_UNSEEN && node->left != HISTORY_HERE;
		node->left = HISTORY_HERE;
		node->fenced_ms = back ? fenced : cluster_outlived_ms(cluster, node->name);
	} else if (pcmk_is_without_pacemaker(now) && node->left == HISTORY_HERE) {
		/* A node that was away is joining when it has these flags. */
		node->left = fenced > node->fenced_ms ? HISTORY_LOST : HISTORY_WITHOUT_PACEMAKER;
	} else if (now->online == TRI_FALSE &&
		   (node->left == HISTORY_HERE || node->left == HISTORY_WITHOUT_PACEMAKER)) {
		bool lost = now->expected_up == TRI_TRUE || fenced > node->fenced_ms;
		node->left = lost ? HISTORY_LOST : HISTORY_STOPPED;
	}
}

/* A daemon with a fatal error ends within seconds; a person seldom stops a node that has just joined. */
#define SOON_MS INT64_C(60000)

static void nodes_note_state(struct history_node *node, const struct pcmk_node *now, int64_t now_ms)
{
	const int8_t flags[] = { TRI_TRUE,     now->online,      now->unclean,
				 now->standby, now->maintenance, now->pending };
	unsigned state = 0;
	bool is_away = now->online != TRI_TRUE && now->pending != TRI_TRUE;
	if (node->state != 0 && is_away && !node->is_away)
		node->went_soon = node->came_ms >= 0 && now_ms > node->came_ms &&
				  now_ms - node->came_ms < SOON_MS;
	else if (node->state != 0 && !is_away && node->is_away)
		node->came_ms = now_ms;
	node->is_away = is_away;
	for (size_t i = 0; i < ARRAY_SIZE(flags); i++)
		state |= (unsigned)(flags[i] == TRI_TRUE) << i;
	if (node->state != 0 && node->state != state)
		node->changed_ms = now_ms;
	node->state = state;
}

/* A shutdown stops Pacemaker and the other services in any order, within about this time. */
#define SHUTDOWN_MS INT64_C(60000)

bool nodes_was_away_after(const struct history_nodes *nodes, const char *name, int64_t ms)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	if (node == NULL || node->changed_ms < 0)
		return false;
	return node->is_away ? node->changed_ms >= ms - SHUTDOWN_MS : node->came_ms > ms;
}

static void nodes_sweep(struct history_nodes *nodes, uint64_t turn)
{
	for (size_t i = 0; i < nodes->members.count; i++) {
		struct history_node *node = nodes->members.items[i];
		if (node->turn == turn)
			continue;
		arena_free(node->arena);
		keyed_drop(&nodes->members, i);
	}
	keyed_compact(&nodes->members);
}

/* Before a cluster has formed, every node is reported as unclean. */
static bool nodes_is_forming(const struct pacemaker *pacemaker)
{
	return pacemaker->summary.dc_present == TRI_FALSE;
}

/* If all links fail together, the node has. */
static void nodes_note_links(struct history_node *node, const struct cluster_node *now,
			     int64_t now_ms)
{
	const struct coro_node *peer = now == NULL ? NULL : now->coro;
	bool is_reached = false;
	for (size_t i = 0; peer != NULL && i < peer->link_count; i++)
		is_reached = is_reached || peer->links[i].connected == TRI_TRUE;
	for (size_t i = 0; peer != NULL && i < peer->link_count; i++) {
		const struct coro_link *link = &peer->links[i];
		if (link->id < 0 || link->id >= HISTORY_LINKS || link->peer != peer->id)
			continue;
		struct history_link *known = &node->links[link->id];
		if (known->is_up && link->connected == TRI_FALSE && is_reached &&
		    peer->local != TRI_TRUE)
			flapping_add(&known->drops, now_ms);
		known->is_up = link->connected == TRI_TRUE && peer->local != TRI_TRUE;
	}
}

int64_t nodes_link_flap_ms(const struct history_nodes *nodes, const char *node, int32_t link,
			   int64_t now_ms)
{
	const struct history_node *known = keyed_find(&nodes->members, node);
	if (known == NULL || link < 0 || link >= HISTORY_LINKS)
		return -1;
	const struct flapping *drops = &known->links[link].drops;
	if (now_ms < flapping_last_ms(drops) || !flapping_is_active(drops, FLAPPING_DROPS, now_ms))
		return -1;
	return flapping_pace_ms(drops, FLAPPING_DROPS);
}

void nodes_observe(struct history_nodes *nodes, const struct cluster *cluster,
		   const struct history_moment *moment)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	if (pacemaker == NULL || nodes_is_forming(pacemaker))
		return;
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		const struct pcmk_node *now = &pacemaker->nodes[i];
		if (now->name == NULL || now->type != PCMK_NODE_MEMBER)
			continue;
		struct history_node *node = nodes_history_add(nodes, now->name);
		node->turn = moment->turn;
		nodes_read_state(node, now, cluster);
		nodes_note_state(node, now, moment->now_ms);
		nodes_note_links(node, cluster_node_find(cluster, now->name), moment->now_ms);
	}
	nodes_sweep(nodes, moment->turn);
}

bool nodes_left_soon(const struct history_nodes *nodes, const char *name)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	return node != NULL && node->is_away && node->went_soon;
}

int64_t nodes_came_ms(const struct history_nodes *nodes, const char *name)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	return node == NULL ? -1 : node->came_ms;
}

int64_t nodes_changed_ms(const struct history_nodes *nodes, const char *name)
{
	int64_t last_ms = -1;
	for (size_t i = 0; i < nodes->members.count; i++) {
		const struct history_node *node = nodes->members.items[i];
		if (node->changed_ms > last_ms && same_or_any(name, node->name))
			last_ms = node->changed_ms;
	}
	return last_ms;
}

/* A failed stop gets its node fenced within this time. */
#define FENCING_MS (5 * CLOCK_MINUTE_MS)

/* Whether a node's last fencing is the first after this time, and no other is due. */
static bool nodes_was_fenced_after(const struct cluster *cluster, const char *name, int64_t at_ms)
{
	const struct pcmk_node *node = cluster_pacemaker_node(cluster, name);
	const int64_t fenced_ms = pcmk_fenced_ms(cluster->pacemaker, name, INT64_MAX);
	at_ms -= CLOCK_SECOND_MS; /* the fencing history may have whole seconds */
	return node != NULL && node->unclean != TRI_TRUE && fenced_ms >= at_ms &&
	       fenced_ms - at_ms <= FENCING_MS &&
	       pcmk_fenced_ms(cluster->pacemaker, name, fenced_ms - 1) < at_ms;
}

const struct pcmk_failure *nodes_fatal_failure(const struct history_nodes *nodes,
					       const struct cluster *cluster, const char *name)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	if (node == NULL || node->fatal == NULL)
		return NULL;
	if (node->is_fatal_recalled)
		return nodes_was_fenced_after(cluster, name, node->fatal->last_change.ms)
			       ? node->fatal
			       : NULL;
	const bool was_fenced =
		pcmk_fenced_ms(cluster->pacemaker, name, INT64_MAX) > node->fatal_fenced_ms;
	return node->left == HISTORY_LOST || was_fenced ? node->fatal : NULL;
}

/* Operations are rare: the offset of a clock that one has shown is valid for this time. */
#define CLOCK_HOLDS_MS ((int64_t)3600 * 1000)

int64_t nodes_clock_offset_ms(const struct history_nodes *nodes, const char *name, int64_t now_ms)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	return node == NULL || node->clock_ms < 0 || now_ms - node->clock_ms > CLOCK_HOLDS_MS
		       ? 0
		       : node->clock_off_ms;
}

/* Failures further apart than this are no loop. */
#define FAILS_CALM_MS ((int64_t)180 * 1000)

struct history_fails *nodes_fails(const struct history_nodes *nodes, const char *resource,
				  const char *node)
{
	char *key = keyed_join(resource, '@', node);
	struct history_fails *fails = keyed_find(&nodes->fails, key);
	free(key);
	return fails;
}

struct history_fails *nodes_add_fails(struct history_nodes *nodes, const char *resource,
				      const char *node)
{
	return keyed_add(&nodes->fails, keyed_join(resource, '@', node),
			 sizeof(struct history_fails));
}

/* Begins a new series of failures after a pause, or after a cleanup. If the cluster is checked every five minutes, the count
 * may have grown all the time. */
static void nodes_restart_fails(struct history_fails *fails, int32_t count, int64_t before_ms,
				int64_t now_ms)
{
	int64_t unseen_ms = before_ms < 0 ? 0 : now_ms - before_ms;
	int64_t grown = (int64_t)count - fails->count;
	fails->first = grown < 0 ? 0 : fails->count;
	fails->begun_ms = now_ms;
	if (grown <= 0 || unseen_ms <= FAILS_CALM_MS)
		return;
	if (unseen_ms / grown > FAILS_CALM_MS)
		fails->first = count;
	else
		fails->begun_ms = before_ms;
}

static void nodes_note_fails(struct history_nodes *nodes, const struct pcmk_history *h,
			     const struct history_moment *moment)
{
	int64_t now_ms = moment->now_ms;
	struct history_fails *fails = nodes_fails(nodes, h->resource, h->node);
	if (fails == NULL) {
		fails = nodes_add_fails(nodes, h->resource, h->node);
		/* A failure in the first status may be old; in a later one it is new. */
		fails->first = nodes->has_read ? 0 : h->fail_count;
		fails->count = h->fail_count;
		fails->begun_ms = fails->last_ms = now_ms;
	}
	fails->turn = moment->turn;
	if (h->fail_count == fails->count)
		return;
	if (h->fail_count < fails->count || now_ms - fails->last_ms > FAILS_CALM_MS)
		nodes_restart_fails(fails, h->fail_count, moment->before_ms, now_ms);
	fails->count = h->fail_count;
	fails->last_ms = now_ms;
}

/* Returns how long a time is after a span, or as a negative number before it; 0: inside. */
static int64_t nodes_outside_ms(int64_t at_ms, int64_t from_ms, int64_t to_ms)
{
	return at_ms > to_ms ? at_ms - to_ms : at_ms < from_ms ? at_ms - from_ms : 0;
}

/* A new operation has ended since the last reading, so its time shows the clock of its node. `compares`: both readings have
 * the time of the host that is asked. */
static void nodes_read_clock(struct history_node *node, const struct pcmk_operation *done,
			     const struct history_nodes *before, int64_t here_ms, int64_t now_ms,
			     bool compares)
{
	int64_t done_ms = pcmk_done_ms(done);
	if (done_ms == node->done_ms && done->call == node->done_call)
		return;
	/* Pacemaker forgets the newest operation in a cleanup, a restart or maintenance. An earlier
	 * call, which may have ended later, then takes its place until a slower poll restores it. */
	const bool is_old = done_ms <= node->done_ms || done_ms < before->read_ms;
	if (done->call < node->done_call && node->done_ms >= 0 && is_old)
		return;
	if (node->done_ms >= 0 && compares) {
		node->clock_off_ms = nodes_outside_ms(done_ms, before->read_ms, here_ms);
		node->clock_ms = now_ms;
	}
	node->done_ms = done_ms;
	node->done_call = done->call;
}

/* No reading comes this late. */
#define CLOCK_SET_MS ((int64_t)30 * 1000)

static void nodes_read_clocks(struct history_nodes *nodes, const struct cluster *cluster,
			      int64_t now_ms)
{
	int64_t here_ms = cluster->pacemaker->summary.last_update.ms;
	/* Otherwise one of the clocks was set, or another host is asked: earlier offsets are void. */
	int64_t apart_ms = (here_ms - nodes->read_ms) - (now_ms - nodes->read_wall_ms);
	bool compares = nodes->has_read && nodes->read_ms >= 0 && here_ms >= 0 &&
			llabs(apart_ms) < CLOCK_SET_MS;
	for (size_t i = 0; i < nodes->members.count; i++) {
		struct history_node *node = nodes->members.items[i];
		const struct cluster_node *now = cluster_node_find(cluster, node->name);
		if (!compares)
			node->clock_ms = -1;
		/* A node that rejoins reports the operations that ended while it was cut off. */
		const bool is_member =
			!node->is_away && (node->came_ms < 0 || now_ms - node->came_ms >= SOON_MS);
		if (now != NULL && now->done != NULL)
			nodes_read_clock(node, now->done, nodes, here_ms, now_ms,
					 compares && is_member);
		/* A state file does not keep when it came back. */
		if (node->is_away)
			node->done_ms = -1;
	}
	nodes->has_read = true;
	nodes->read_ms = here_ms;
	nodes->read_wall_ms = now_ms;
}

void nodes_observe_operations(struct history_nodes *nodes, const struct cluster *cluster,
			      struct slices *slices, const struct history_moment *moment)
{
	const struct pacemaker *p = cluster->pacemaker;
	if (p == NULL || p->history_of != NULL || nodes_is_forming(p))
		return;
	for (size_t i; slices_next(slices, p->history_count, &i);) {
		const struct pcmk_history *h = &p->history[i];
		if (h->fail_count > 0 && h->fail_count < PCMK_INFINITY && h->node != NULL &&
		    h->resource != NULL)
			nodes_note_fails(nodes, h, moment);
	}
	if (slices->at != 0)
		return;
	for (size_t i = 0; i < nodes->fails.count; i++) {
		const struct history_fails *fails = nodes->fails.items[i];
		if (fails->turn != moment->turn)
			keyed_drop(&nodes->fails, i);
	}
	keyed_compact(&nodes->fails);
	nodes_read_clocks(nodes, cluster, moment->now_ms);
}

void nodes_set_clock(struct history_nodes *nodes, int64_t by_ms)
{
	for (size_t i = 0; i < nodes->members.count; i++) {
		struct history_node *node = nodes->members.items[i];
		node->changed_ms += node->changed_ms < 0 ? 0 : by_ms;
		node->clock_ms += node->clock_ms < 0 ? 0 : by_ms;
	}
	for (size_t i = 0; i < nodes->fails.count; i++) {
		struct history_fails *fails = nodes->fails.items[i];
		fails->begun_ms += fails->begun_ms < CLOCK_END_MS ? by_ms : 0;
		fails->last_ms += fails->last_ms < CLOCK_END_MS ? by_ms : 0;
	}
	nodes->read_wall_ms += by_ms;
}

enum history_left nodes_left(const struct history_nodes *nodes, const char *name)
{
	const struct history_node *node = keyed_find(&nodes->members, name);
	return node == NULL ? HISTORY_UNSEEN : node->left;
}
