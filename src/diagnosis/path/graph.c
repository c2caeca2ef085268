/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores the service path as a graph, and propagates faults through it to find each service's state
 * and root cause. */

#include "diagnosis/path/graph.h"

#include <stdlib.h>

#include "base/mem.h"
#include "model/cluster.h"

static const struct {
	const char *word;
	enum hop_state state;
	bool intended;
	enum verb verb;
	const char *predicate;
} faults[] = {
#define X(id, ...) [id] = { __VA_ARGS__ },
	HOP_FAULTS(X)
#undef X
};

struct path *path_new(const struct cluster *cluster)
{
	struct path *path = xcalloc(1, sizeof(*path));
	path->cluster = cluster;
	return path;
}

void path_free(struct path *path)
{
	if (path == NULL)
		return;
	VEC_FOREACH (struct hop *, page, &path->hops.pages)
		free(*page);
	vec_done(&path->hops.pages);
	free(path->server_hops);
	free(path->backend_hops);
	vec_done(&path->losing);
	vec_done(&path->links);
	vec_done(&path->items);
	vec_done(&path->services);
	vec_done(&path->vips);
	vec_done(&path->entries);
	vec_done(&path->misplaced);
	vec_done(&path->listeners);
	vec_done(&path->daemon_faults);
	vec_done(&path->down_resources);
	vec_done(&path->moving_resources);
	VEC_FOREACH (struct vec, names, &path->vip_uses.lists)
		vec_done(names);
	vec_done(&path->vip_uses.lists);
	map_done(&path->vip_uses.by_address);
	map_done(&path->vip_uses.by_resource);
	map_done(&path->service_names);
	map_done(&path->service_causes);
	free(path);
}

static uint32_t graph_append_hop(struct path *path, enum hop_kind kind, const char *name, size_t at,
				 size_t node)
{
	const uint32_t hop = (uint32_t)path->hops.count++;
	if (hop % PATH_PAGE == 0)
		VEC_PUSH(&path->hops.pages, struct hop *, xcalloc(PATH_PAGE, sizeof(struct hop)));
	struct hop *added = path_hop(path, hop);
	added->name = name;
	added->kind = kind;
	/* The casts turn CLUSTER_NONE into PATH_NONE. */
	added->at = (uint32_t)at;
	added->node = (uint32_t)node;
	added->first_link = added->last_link = added->via = PATH_NONE;
	added->root = hop;
	return hop;
}

uint32_t path_add_aside(struct path *path, enum hop_kind kind, const char *name)
{
	path->hops.aside++;
	return graph_append_hop(path, kind, name, PATH_NONE, PATH_NONE);
}

uint32_t path_add(struct path *path, enum hop_kind kind, const char *name, size_t at, size_t node)
{
	const uint32_t hop = graph_append_hop(path, kind, name, at, node);
	if (kind == HOP_SERVICE) {
		VEC_PUSH(&path->services, uint32_t, hop);
		map_add(&path->service_names, name, hop);
	} else if (kind == HOP_VIP) {
		VEC_PUSH(&path->vips, uint32_t, hop);
	}
	return hop;
}

struct path *path_copy(const struct path *path)
{
	struct path *copy = path_new(path->cluster);
	for (uint32_t i = 0; i < path->hops.count - path->hops.aside; i++) {
		const struct hop *hop = path_hop(path, i);
		path_add(copy, hop->kind, hop->name, hop->at, hop->node);
		*path_hop(copy, i) = *hop;
		path_hop(copy, i)->relations = path_hop(copy, i)->problems = 0;
	}
	VEC_FOREACH (const struct path_link, link, &path->links)
		VEC_PUSH(&copy->links, struct path_link, *link);
	return copy;
}

void path_append(struct path *path, uint32_t *list, uint32_t tag, uint32_t value)
{
	const uint32_t added = (uint32_t)path->items.count;
	uint32_t first = added;
	if (*list != 0) {
		struct path_item *last = (struct path_item *)path->items.items + *list - 1;
		if (last->tag == tag && last->value == value)
			return;
		first = last->next;
		last->next = added;
	}
	VEC_ADD(&path->items, struct path_item, tag, value, first);
	*list = added + 1;
}

void path_relate(struct path *path, uint32_t from, enum relation relation, uint32_t to)
{
	if (from != PATH_NONE && to != PATH_NONE && from != to)
		path_append(path, &path_hop(path, from)->relations, relation, to);
}

static void graph_append_link(struct path *path, uint32_t from, enum link_kind kind, uint32_t to,
			      bool inferred)
{
	if (to == PATH_NONE || to == from)
		return;
	struct hop *hop = path_hop(path, from);
	const uint32_t index = (uint32_t)path->links.count;
	VEC_ADD(&path->links, struct path_link, .to = to, .next = PATH_NONE, .kind = (uint8_t)kind,
		.inferred = inferred);
	if (hop->last_link == PATH_NONE)
		hop->first_link = index;
	else
		((struct path_link *)path->links.items)[hop->last_link].next = index;
	hop->last_link = index;
}

void path_need(struct path *path, uint32_t from, enum link_kind kind, uint32_t to)
{
	graph_append_link(path, from, kind, to, false);
}

void path_need_probably(struct path *path, uint32_t from, enum link_kind kind, uint32_t to)
{
	graph_append_link(path, from, kind, to, true);
}

/* A state, and the link that leads to its cause. */
struct finding {
	enum hop_state state;
	const struct path_link *link; /* NULL: the hop's own fault */
};

/* The hops of which any one is enough. */
struct alternatives {
	size_t works;
	size_t unknown;
	size_t down;
	struct finding worst; /* without those that are down on purpose */
	const struct path_link *intended; /* the first of those */
	bool differ; /* those that are down unintentionally have different root causes */
};

static void graph_keep_worse(struct finding *finding, enum hop_state state,
			     const struct path_link *link)
{
	if (state > finding->state)
		*finding = (struct finding){ state, link };
}

static void graph_add_alternative(const struct path *path, struct alternatives *any,
				  const struct path_link *link)
{
	const enum hop_state state = path_hop(path, link->to)->state;
	any->works += state == HOP_OK || state == HOP_DEGRADED;
	any->unknown += state == HOP_UNKNOWN;
	any->down += state == HOP_DOWN;
	if (state == HOP_DOWN && path_is_intended(path, link->to)) {
		if (any->intended == NULL)
			any->intended = link;
		return;
	}
	if (state == HOP_DOWN && any->worst.state == HOP_DOWN && any->worst.link != NULL &&
	    path_root_cause(path, link->to) != path_root_cause(path, any->worst.link->to))
		any->differ = true;
	graph_keep_worse(&any->worst, state, link);
}

static struct finding graph_judge_alternatives(const struct alternatives *any)
{
	const struct finding worst = any->worst;
	if (any->works + any->unknown == 0 && any->down > 0)
		return (struct finding){ HOP_DOWN,
					 worst.link != NULL ? worst.link : any->intended };
	if (worst.state == HOP_DOWN)
		return (struct finding){ HOP_DEGRADED, worst.link };
	if (worst.state == HOP_UNKNOWN && any->works > 0)
		return (struct finding){ HOP_OK, NULL };
	return worst;
}

/* Whether a finding only says that something fails, and not why. */
static bool graph_is_unexplained(const struct path *path, const struct hop *hop,
				 const struct finding *found)
{
	const struct hop *root =
		found->link == NULL ? hop : path_hop(path, path_root_cause(path, found->link->to));
	return root->kind == HOP_PROBE || root->fault == FAULT_DOWN ||
	       root->fault == FAULT_ERRORS || root->fault == FAULT_SOME_ERRORS;
}

enum progress { UNVISITED = 0, VISITING, SOLVED };

/* Solves a hop after those that it needs. One that is not solved by now closes a cycle, and is left out. */
static void graph_solve_hop(const struct path *path, uint32_t index, const uint8_t *progress)
{
	struct hop *hop = path_hop(path, index);
	struct finding all = { HOP_OK, NULL };
	struct alternatives any = { 0 };
	const struct path_link *cause = NULL;
	PATH_FOREACH_LINK (link, path, index) {
		const enum hop_state state = path_hop(path, link->to)->state;
		if (progress[link->to] != SOLVED ||
		    (path_hop(path, link->to)->kind == HOP_SERVICE && state != HOP_DOWN))
			continue;
		if (link->kind == LINK_ANY)
			graph_add_alternative(path, &any, link);
		else if (link->kind == LINK_ALL)
			graph_keep_worse(&all, state, link);
		else if (state == HOP_DOWN && cause == NULL)
			cause = link;
	}
	struct finding found = graph_judge_alternatives(&any);
	graph_keep_worse(&found, all.state, all.link);

	/* A backend whose servers are down for different reasons is the cause itself. */
	const enum hop_state own = faults[hop->fault].state;
	if (own > found.state || (own == found.state && any.differ))
		found = (struct finding){ own, NULL };
	if (found.state >= HOP_DEGRADED && cause != NULL && !faults[hop->fault].intended &&
	    (!cause->inferred || graph_is_unexplained(path, hop, &found)))
		found.link = cause;

	hop->state = found.state;
	hop->via = found.link == NULL ? PATH_NONE : found.link->to;
	hop->root = found.link == NULL ? index : path_root_cause(path, hop->via);
	if (found.link == NULL || (own == found.state && !found.link->inferred))
		hop->probable = hop->suspected;
	else
		hop->probable = found.link->inferred || path_hop(path, hop->via)->probable;
	if (hop->kind == HOP_ROUTE || hop->kind == HOP_SERVICE)
		hop->is_quiet = own != HOP_DOWN && hop->via != PATH_NONE &&
				path_hop(path, hop->via)->kind != HOP_SERVICE &&
				path_hop(path, hop->via)->is_quiet;
}

/* A hop on the stack of the search, and the next of its links to follow. */
struct visit {
	uint32_t hop;
	uint32_t link;
};

/* Most hops are servers that need nothing: these are solved at once. */
static inline void graph_visit(const struct path *path, uint32_t index, uint8_t *progress,
			       struct vec *stack)
{
	struct hop *hop = path_hop(path, index);
	if (hop->first_link != PATH_NONE) {
		progress[index] = VISITING;
		VEC_ADD(stack, struct visit, index, hop->first_link);
		return;
	}
	hop->state = faults[hop->fault].state;
	hop->probable = hop->suspected;
	hop->via = PATH_NONE;
	hop->root = index;
	progress[index] = SOLVED;
}

/* Depth first with a stack of its own: a chain of constraints can be as long as the cluster is large. */
void path_solve(struct path *path)
{
	uint8_t *progress = xcalloc(path->hops.count + 1, sizeof(*progress));
	struct vec stack = { 0 };
	for (uint32_t start = 0; start < path->hops.count; start++) {
		if (progress[start] != UNVISITED)
			continue;
		graph_visit(path, start, progress, &stack);
		while (stack.count > 0) {
			struct visit *visit = vec_last(&stack, sizeof(*visit));
			const struct path_link *link = path_link_at(path, visit->link);
			if (link == NULL) {
				graph_solve_hop(path, visit->hop, progress);
				progress[visit->hop] = SOLVED;
				stack.count--;
				continue;
			}
			visit->link = link->next;
			if (progress[link->to] != UNVISITED)
				continue;
			graph_visit(path, link->to, progress, &stack);
		}
	}
	vec_done(&stack);
	free(progress);
}

void path_doubt_unseen(struct path *path)
{
	for (uint32_t i = 0; path->partition.unseen.count > 0 && i < path->hops.count; i++) {
		struct hop *hop = path_hop(path, i);
		const enum hop_kind root = path_hop(path, hop->root)->kind;
		if (hop->state == HOP_DOWN && hop->probable &&
		    (root == HOP_RESOURCE || root == HOP_NODE) &&
		    !path_is_observed_down(path, path_needed(path, i, HOP_PROBE)))
			hop->state = HOP_UNKNOWN;
	}
}

uint32_t path_service(const struct path *path, const char *name)
{
	return path == NULL ? PATH_NONE : (uint32_t)map_get(&path->service_names, name);
}

bool path_is_failing(const struct path *path, size_t row)
{
	const uint32_t server = path_server(path, row);
	return path_is_down(path, server) && hap_gets_clients(path->cluster->proxies[row].row);
}

uint32_t path_needed(const struct path *path, uint32_t hop, enum hop_kind kind)
{
	if (hop == PATH_NONE)
		return PATH_NONE;
	PATH_FOREACH_LINK (link, path, hop) {
		if (path_hop(path, link->to)->kind == kind)
			return link->to;
	}
	return PATH_NONE;
}

uint32_t path_find_on_chain(const struct path *path, uint32_t hop, enum hop_kind kind)
{
	while (hop != PATH_NONE && path_hop(path, hop)->kind != kind)
		hop = path_hop(path, hop)->via;
	return hop;
}

bool path_is_observed_down(const struct path *path, uint32_t hop)
{
	return hop != PATH_NONE && faults[path_hop(path, hop)->fault].state == HOP_DOWN &&
	       !path_hop(path, hop)->suspected;
}

bool path_is_intended(const struct path *path, uint32_t hop)
{
	return faults[path_hop(path, path_root_cause(path, hop))->fault].intended;
}

const char *path_node_name(const struct path *path, uint32_t hop)
{
	const uint32_t node = hop == PATH_NONE ? PATH_NONE : path_hop(path, hop)->node;
	return node == PATH_NONE ? NULL : path->cluster->nodes[node].name;
}

struct statement path_statement(const struct path *path, uint32_t index)
{
	static const char *const nouns[HOP_KIND_COUNT] = {
		[HOP_VIP] = "VIP",       [HOP_FRONTEND] = "frontend", [HOP_BACKEND] = "backend",
		[HOP_SERVER] = "server", [HOP_UNIT] = "unit",
	};
	const struct hop *hop = path_hop(path, index);
	struct statement statement = { .kind = nouns[hop->kind],
				       .name = hop->name,
				       .verb = faults[hop->fault].verb,
				       .state = faults[hop->fault].predicate };
	if (hop->kind == HOP_HAPROXY)
		statement.name = "HAProxy";
	if (hop->fault == FAULT_NO_WRITES || hop->fault == FAULT_SLOW_WRITES ||
	    hop->fault == FAULT_NO_DISK)
		statement.kind = NULL;
	if (hop->kind == HOP_HAPROXY || hop->kind == HOP_FRONTEND || hop->kind == HOP_UNIT ||
	    hop->fault == FAULT_MISSING)
		statement.location = path_node_name(path, index);
	return statement;
}

#define X(id, word) [id] = (word),

const char *path_kind_word(enum hop_kind kind)
{
	static const char *const words[] = { HOP_KINDS(X) };
	return words[kind];
}

const char *path_state_word(enum hop_state state)
{
	static const char *const words[] = { HOP_STATES(X) };
	return words[state];
}

const char *path_link_word(enum link_kind kind)
{
	static const char *const words[] = { LINK_KINDS(X) };
	return words[kind];
}

#undef X

const char *path_fault_word(enum hop_fault fault)
{
	return faults[fault].word;
}
