/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resources: keys that stay with a thing, what runs on which node, fail counts. All instances of an
 * anonymous clone and all replicas' primitives have one id, so an id is a chain of resources here. */

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "model/join/steps.h"

static void begin(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	size_t count = cluster->pacemaker->resource_count;
	assert(count < JOIN_NONE);
	cluster->resource_count = count;
	join->resources = arena_array_raw(join->arena, count, sizeof(*join->resources));
	join->resource_next = arena_array_raw(join->scratch, count, sizeof(*join->resource_next));
	join->resource_tail = arena_array_raw(join->scratch, count, sizeof(*join->resource_tail));
	join->clone_on_node =
		arena_array(join->scratch, cluster->node_count, sizeof(*join->clone_on_node));
	join->clone_on_node_count =
		arena_array(join->scratch, cluster->node_count, sizeof(*join->clone_on_node_count));
	map_reserve(&join->cluster->resource_ids, count);
}

/* The node that an instance is on; of a group that of its first member that is on one. */
static const char *instance_node(const struct pacemaker *pacemaker, size_t i)
{
	const struct pcmk_resource *r = &pacemaker->resources[i];
	if (pcmk_is_leaf(r))
		return pacemaker_first_node(r);
	for (size_t m = i + 1; m < pacemaker->resource_count; m++) {
		const struct pcmk_resource *member = &pacemaker->resources[m];
		if (member->depth <= r->depth)
			break;
		if (member->node_count > 0)
			return member->nodes[0];
	}
	return NULL;
}

/* The pieces of a key: "PREFIX/ID[@NODE][#NUMBER]". */
struct key {
	const char *prefix; /* NULL: none */
	const char *id;
	size_t id_len;
	const char *node; /* NULL: none */
	uint32_t number; /* 0: none */
};

static char *put(char *out, const char *s, size_t len)
{
	memcpy(out, s, len);
	return out + len;
}

/* By hand, since formatting twenty thousand of them takes longer than all the rest. */
static const char *key_text(struct arena *arena, const struct key *key)
{
	char number[16] = "";
	size_t prefix_len = key->prefix == NULL ? 0 : strlen(key->prefix);
	size_t node_len = key->node == NULL ? 0 : strlen(key->node);
	size_t number_len = 0;
	if (key->number > 0)
		number_len = (size_t)snprintf(number, sizeof(number), "#%u", key->number);

	char *text = arena_alloc(arena, prefix_len + key->id_len + node_len + number_len + 3);
	char *out = text;
	if (key->prefix != NULL) {
		out = put(out, key->prefix, prefix_len);
		out = put(out, "/", 1);
	}
	out = put(out, key->id, key->id_len);
	if (key->node != NULL) {
		out = put(out, "@", 1);
		out = put(out, key->node, node_len);
	}
	put(out, number, number_len);
	return text;
}

/* Numbers the instances of a clone that share a node, and those that are on none. */
static uint32_t instance_number(struct cluster_join *join, uint32_t parent, size_t node)
{
	if (node == MAP_NONE) {
		if (join->clone_stopped_parent != parent) {
			join->clone_stopped_parent = parent;
			join->clone_stopped = 0;
		}
		return ++join->clone_stopped;
	}
	if (join->clone_on_node[node] != parent + 1) {
		join->clone_on_node[node] = parent + 1;
		join->clone_on_node_count[node] = 1;
		return 0;
	}
	return ++join->clone_on_node_count[node];
}

static const char *resource_key(struct cluster_join *join, size_t i)
{
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	const struct pcmk_resource *r = &pacemaker->resources[i];
	const struct pcmk_resource *parent =
		r->parent < 0 ? NULL : &pacemaker->resources[r->parent];
	char replica[16];
	struct key key = {
		.prefix = parent == NULL ? NULL : join->resources[r->parent].key,
		.id = text_or(r->id, "?"),
	};
	if (r->kind == PCMK_REPLICA) {
		snprintf(replica, sizeof(replica), "%d", r->instance);
		key.id = replica;
	}
	key.id_len = strlen(key.id);

	if (parent != NULL && parent->kind == PCMK_CLONE && parent->unique != TRI_TRUE) {
		key.id_len = name_base_len(key.id);
		key.node = instance_node(pacemaker, i);
		size_t node = join_node_named(join, key.node);
		key.number = instance_number(join, (uint32_t)r->parent, node);
	} else if (r->by_node == TRI_TRUE) {
		key.node = pacemaker_first_node(r);
	}
	/* Siblings of one id, which only a document grouped by node or a broken one has. */
	uint32_t before = join->resource_tail[join->resources[i].head];
	if (key.number == 0 && before != i && r->kind != PCMK_REPLICA &&
	    pacemaker->resources[before].parent == r->parent &&
	    (parent == NULL || parent->kind != PCMK_CLONE))
		key.number = (uint32_t)i;
	join->resources[i].is_keyed_by_node =
		key.node != NULL || (parent != NULL && join->resources[r->parent].is_keyed_by_node);
	if (key.id == r->id && parent == NULL && key.node == NULL && key.number == 0)
		return r->id;
	return key_text(join->arena, &key);
}

/* Begins what is known of a resource, and links it to the others of its id. Its key is made before it becomes the chain's tail. */
static void chain(struct cluster_join *join, uint32_t i)
{
	const struct pcmk_resource *r = &join->cluster->pacemaker->resources[i];
	uint32_t head = i;
	if (r->id != NULL && i > 0 && r[-1].id == r->id) /* most often: instances of a clone */
		head = join->resources[i - 1].head;
	else if (r->id != NULL)
		head = (uint32_t)map_add_or_get(&join->cluster->resource_ids, r->id, i);
	join->resource_next[i] = JOIN_NONE;
	join->resource_tail[i] = i;
	join->resources[i] = (struct cluster_resource){
		.pcmk = r,
		.migration_threshold = -1,
		.since_ms = CLOCK_UNKNOWN,
		.head = head,
	};
}

static void count_on_nodes(struct cluster_join *join, const struct pcmk_resource *r)
{
	for (uint32_t n = 0; n < r->node_count; n++) {
		size_t node = join_node_named(join, r->nodes[n]);
		if (node == MAP_NONE)
			continue;
		join->nodes[node].instances++;
		if (r->failed != TRI_TRUE)
			continue;
		join->nodes[node].instances_failed++;
		join->nodes[node].failures_mild +=
			pacemaker_failure_severity(r) < SEVERITY_CRITICAL;
	}
}

bool join_resources(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	if (cluster->pacemaker == NULL)
		return false;
	if (join->cursor == 0)
		begin(join);
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		uint32_t i = (uint32_t)join->cursor++;
		const struct pcmk_resource *r = &cluster->pacemaker->resources[i];
		if (i + PREFETCH_AHEAD < cluster->resource_count)
			PREFETCH(r[PREFETCH_AHEAD].id);
		chain(join, i);
		join->resources[i].key = resource_key(join, i);
		uint32_t head = join->resources[i].head;
		if (head != i)
			join->resource_next[join->resource_tail[head]] = i;
		join->resource_tail[head] = i;
		counts_resource(&cluster->counts, r);
		if (pcmk_is_leaf(r))
			count_on_nodes(join, r);
	}
	return join->cursor < cluster->resource_count;
}

/* The instance that a node's history of an id belongs to: the one that is there, else one that is
 * nowhere, else the first. */
static uint32_t instance_for(const struct cluster_join *join, uint32_t head, const char *node)
{
	const struct pcmk_resource *resources = join->cluster->pacemaker->resources;
	uint32_t nowhere = JOIN_NONE;
	for (uint32_t i = head; i != JOIN_NONE; i = join->resource_next[i]) {
		if (!pcmk_is_leaf(&resources[i]))
			continue;
		if (node != NULL && pcmk_is_on(&resources[i], node))
			return i;
		if (nowhere == JOIN_NONE && resources[i].node_count == 0)
			nowhere = i;
	}
	return nowhere == JOIN_NONE ? head : nowhere;
}

/* Links a history to the others of its id. */
static void chain_history(struct cluster_join *join, uint32_t head, uint32_t i)
{
	uint32_t tail = join->history_tail[head];
	if (tail == 0)
		join->resources[head].history = i + 1;
	else
		join->history_next[tail - 1] = i + 1;
	join->history_tail[head] = i + 1;
}

/* When a history's resource was started, stopped or moved last, -1 unknown. */
static int64_t last_move_ms(const struct pcmk_history *h)
{
	static const char *const moves[] = { "start",  "stop",       "promote",
					     "demote", "migrate_to", "migrate_from" };
	int64_t last = CLOCK_UNKNOWN;
	for (size_t i = 0; i < h->operation_count; i++) {
		const struct pcmk_operation *op = &h->operations[i];
		for (size_t m = 0; m < ARRAY_SIZE(moves) && op->task != NULL; m++) {
			if (op->last_change.ms > last && strcmp(op->task, moves[m]) == 0)
				last = op->last_change.ms;
		}
	}
	return last;
}

/* Whether a resource is where it was, and what it was, when the history was read: else the history does not know of its
 * last move yet. The order of resources changes with the configuration only. */
static bool is_known_to_history(const struct pacemaker *status, uint32_t i)
{
	const struct pacemaker *then = status->history_of;
	const struct pcmk_resource *r = &status->resources[i];
	if (then == NULL)
		return true;
	const struct pcmk_resource *was = i < then->resource_count ? &then->resources[i] : NULL;
	if (was == NULL || !same_text(was->id, r->id) || was->role != r->role ||
	    was->node_count != r->node_count)
		return false;
	for (uint32_t n = 0; n < r->node_count; n++) {
		if (!pcmk_is_on(was, r->nodes[n]))
			return false;
	}
	return true;
}

/* Of a leaf that runs only the history of its node tells since when. */
static void take_since(struct cluster_join *join, uint32_t head, const struct pcmk_history *h)
{
	int64_t at = last_move_ms(h);
	if (at == CLOCK_UNKNOWN || h->node == NULL)
		return;
	uint32_t i = instance_for(join, head, h->node);
	const struct pcmk_resource *r = &join->cluster->pacemaker->resources[i];
	if (r->node_count > 0 && !pcmk_is_on(r, h->node))
		return;
	if (!is_known_to_history(join->cluster->pacemaker, i))
		return;
	if (at > join->resources[i].since_ms)
		join->resources[i].since_ms = at;
}

static void note_done(struct cluster_join *join, const struct pcmk_history *h)
{
	const struct pcmk_operation *last = NULL;
	for (size_t i = 0; i < h->operation_count; i++) {
		if (h->operations[i].last_change.ms >= 0)
			last = pcmk_newer(last, &h->operations[i]);
	}
	size_t node = last == NULL ? MAP_NONE : join_node_named(join, h->node);
	if (node != MAP_NONE)
		join->nodes[node].done = pcmk_newer(join->nodes[node].done, last);
}

bool join_history(struct cluster_join *join)
{
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	if (pacemaker == NULL)
		return false;
	if (join->cursor == 0) {
		join->history_next = arena_array(join->arena, pacemaker->history_count,
						 sizeof(*join->history_next));
		join->history_tail = arena_array(join->scratch, pacemaker->resource_count,
						 sizeof(*join->history_tail));
	}
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < pacemaker->history_count; n++) {
		size_t i = join->cursor++;
		const struct pcmk_history *h = &pacemaker->history[i];
		if (i + PREFETCH_AHEAD < pacemaker->history_count)
			PREFETCH(h[PREFETCH_AHEAD].resource);
		note_done(join, h);
		size_t head = cluster_resource_first(join->cluster, h->resource);
		if (head == CLUSTER_NONE)
			continue;
		chain_history(join, (uint32_t)head, (uint32_t)i);
		if (join->resources[head].migration_threshold < 0)
			join->resources[head].migration_threshold = h->migration_threshold;
		take_since(join, (uint32_t)head, h);
		join_bar(join, head, h);
		if (h->fail_count <= 0 || h->node == NULL)
			continue;
		join->fail_counts =
			arena_grow(join->scratch, join->fail_counts, join->fail_count_count,
				   &join->fail_count_cap, sizeof(*join->fail_counts));
		join->fail_counts[join->fail_count_count++] = (struct fail_count){
			.resource = instance_for(join, (uint32_t)head, h->node),
			.history = h,
		};
	}
	return join->cursor < pacemaker->history_count;
}

bool join_fail_counts(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	const struct pcmk_history **all =
		arena_array(join->arena, join->fail_count_count, sizeof(*all));
	uint32_t *counted = arena_array(join->arena, join->fail_count_count, sizeof(*counted));
	for (size_t i = 0; i < join->fail_count_count; i++)
		join->resources[join->fail_counts[i].resource].fail_count_count++;
	const struct pcmk_history **next = all;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		struct cluster_resource *r = &join->resources[i];
		r->migration_threshold = join->resources[r->head].migration_threshold;
		if (r->fail_count_count == 0)
			continue;
		counted[cluster->fail_counted_count++] = (uint32_t)i;
		r->fail_counts = next;
		next += r->fail_count_count;
		r->fail_count_count = 0;
	}
	cluster->fail_counted = counted;
	for (size_t i = 0; i < join->fail_count_count; i++) {
		struct cluster_resource *r = &join->resources[join->fail_counts[i].resource];
		size_t at = (size_t)(r->fail_counts - (const struct pcmk_history *const *)all);
		all[at + r->fail_count_count++] = join->fail_counts[i].history;
	}
	return false;
}
