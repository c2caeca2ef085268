/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects problems that need a guided manual recovery, such as a DRBD split brain. */

#include "model/placement/recovery.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/fencing.h"
#include "model/names.h"
#include "model/node_tools.h"
#include "model/tri.h"

struct search {
	const struct cluster *cluster;
	struct arena *arena;
	struct map failures; /* "resource node" → index into the status' failures */
	struct vec found; /* of struct recovery */
};

static void recovery_add(struct search *s, struct recovery recovery, const char *why)
{
	recovery.why = why;
	if (s->found.count < RECOVERIES_MAX)
		VEC_PUSH(&s->found, struct recovery, recovery);
}

/* Applications. */

static struct recovery recovery_of_copy(enum recovery_kind kind, const struct application *a,
					const char *node, const char *other)
{
	return (struct recovery){ .kind = kind,
				  .title = a->title,
				  .resource = a->resource,
				  .node = node,
				  .other = other };
}

static const struct application_node *recovery_leader(const struct application *a)
{
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role == APPLICATION_PRIMARY && a->nodes[i].copy == COPY_SERVES)
			return &a->nodes[i];
	}
	return NULL;
}

/* `task` NULL: any. */
static const char *recovery_failure_key(const struct search *s, const char *resource,
					const char *node, const char *task)
{
	return arena_printf(s->arena, "%.*s %s %s", (int)name_base_len(resource), resource, node,
			    text_or(task, ""));
}

static void recovery_find_failures(struct search *s)
{
	const struct pacemaker *p = s->cluster->pacemaker;
	for (size_t i = 0; i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		if (f->resource == NULL || f->node == NULL || f->task == NULL)
			continue;
		map_add(&s->failures, recovery_failure_key(s, f->resource, f->node, NULL), i);
		map_add(&s->failures, recovery_failure_key(s, f->resource, f->node, f->task), i);
	}
}

/* The failed operation of a resource on a node, or NULL. */
static const struct pcmk_failure *recovery_failure(const struct search *s, const char *resource,
						   const char *node, const char *task)
{
	size_t at = map_get(&s->failures, recovery_failure_key(s, resource, node, task));
	return at == MAP_NONE ? NULL : &s->cluster->pacemaker->failures[at];
}

/* Adds copies that need help (`is_lost`) while another node has the good one. */
static void recovery_find_copy(struct search *s, const struct application *a,
			       enum recovery_kind kind,
			       bool (*is_lost)(const struct search *s, const struct application *a,
					       const struct application_node *node))
{
	const struct application_node *leader = recovery_leader(a);
	for (size_t i = 0; leader != NULL && i < a->node_count; i++) {
		const struct application_node *node = &a->nodes[i];
		if (node == leader || !is_lost(s, a, node))
			continue;
		const struct recovery copy = recovery_of_copy(kind, a, node->node, leader->node);
		if (kind == RECOVERY_PGSQL || node->note == NULL)
			recovery_add(
				s, copy,
				arena_printf(
					s->arena,
					"%s is not starting on %s: another node is now primary",
					a->title, node->node));
		else
			recovery_add(s, copy, node->note);
	}
}

/* The agent refuses to start the copy. */
static bool recovery_is_refused(UNUSED const struct search *s, UNUSED const struct application *a,
				const struct application_node *node)
{
	return node->needs_person;
}

/* The copy has failed on a node that is online. */
static bool recovery_has_failed(const struct search *s, const struct application *a,
				const struct application_node *node)
{
	return node->copy == COPY_BAD && node->role != APPLICATION_OFFLINE &&
	       recovery_failure(s, a->resource, node->node, NULL) != NULL;
}

static void recovery_find_paf(struct search *s, const struct application *a)
{
	recovery_find_copy(s, a, RECOVERY_PAF, recovery_has_failed);
	recovery_find_copy(s, a, RECOVERY_PAF_CRASHED, recovery_is_refused);
}

/* DRBD: a node that has cut the connection is StandAlone. Its peer may still be Connecting, and have logged the split brain. */

static const struct drbd_peer *recovery_cut_peer(const struct cluster *cluster, const char *name,
						 const char *node)
{
	const struct node_tools *tools = node_tools_find(cluster->snapshot, node);
	for (size_t i = 0; tools != NULL && name != NULL && i < tools->drbd_count; i++) {
		const struct drbd_resource *r = &tools->drbd[i];
		for (size_t p = 0; strcmp(r->name, name) == 0 && p < r->peer_count; p++) {
			if (r->peers[p].split_brain ||
			    same_text(r->peers[p].connection, "StandAlone"))
				return &r->peers[p];
		}
	}
	return NULL;
}

static void recovery_find_split(struct search *s, const struct application *a)
{
	for (size_t i = 0; i < a->node_count; i++) {
		const struct application_node *node = &a->nodes[i];
		const struct drbd_peer *peer = recovery_cut_peer(s->cluster, a->name, node->node);
		const struct cluster_node *other =
			peer == NULL ? NULL : cluster_node_find(s->cluster, peer->name);
		/* DRBD 8.4 does not name its only peer. */
		for (size_t k = 0; peer != NULL && other == NULL && k < a->node_count; k++) {
			if (k != i && a->nodes[k].role != APPLICATION_NONE)
				other = cluster_node_find(s->cluster, a->nodes[k].node);
		}
		if (other == NULL)
			continue;
		const char *why;
		if (peer->split_brain)
			why = arena_printf(s->arena,
					   "DRBD on %s has detected a split brain with %s",
					   node->node, other->name);
		else
			why = arena_printf(s->arena,
					   "DRBD on %s has stopped connecting to %s (StandAlone)",
					   node->node, other->name);
		recovery_add(s, recovery_of_copy(RECOVERY_DRBD, a, node->node, other->name), why);
		return;
	}
}

/* Galera: no node starts before each member has reported its last commit. */

static bool recovery_has_reported(const struct cluster *cluster, const struct application *a,
				  const char *node)
{
	const struct pcmk_node *n = cluster_pacemaker_node(cluster, node);
	for (size_t i = 0; n != NULL && i < n->attribute_count; i++) {
		const char *name = n->attributes[i].name;
		size_t len = strlen(a->resource);
		if (strncmp(name, a->resource, len) == 0 &&
		    strcmp(name + len, "-last-committed") == 0)
			return true;
	}
	return false;
}

static void recovery_find_silent(struct search *s, const struct application *a)
{
	const char *helper = NULL;
	const char *silent = NULL;
	for (size_t i = 0; i < a->node_count; i++) {
		const struct application_node *node = &a->nodes[i];
		if (node->copy == COPY_SERVES || node->role == APPLICATION_PROMOTING)
			return;
		if (node->role == APPLICATION_WAITING &&
		    recovery_has_reported(s->cluster, a, node->node))
			helper = node->node;
		else if (node->role != APPLICATION_NONE &&
			 !recovery_has_reported(s->cluster, a, node->node))
			silent = node->node;
	}
	if (helper != NULL && silent != NULL)
		recovery_add(s, recovery_of_copy(RECOVERY_GALERA, a, silent, helper),
			     arena_printf(s->arena,
					  "no node can start until %s reports its last commit",
					  silent));
}

static void recovery_find_applications(struct search *s)
{
	for (size_t i = 0; i < s->cluster->application_count; i++) {
		const struct application *a = &s->cluster->applications[i];
		if (a->agent == AGENT_HANA)
			recovery_find_copy(s, a, RECOVERY_HANA, recovery_is_refused);
		else if (a->agent == AGENT_PGSQL)
			recovery_find_copy(s, a, RECOVERY_PGSQL, recovery_is_refused);
		else if (a->agent == AGENT_PAF)
			recovery_find_paf(s, a);
		else if (a->agent == AGENT_MYSQL)
			recovery_find_copy(s, a, RECOVERY_MYSQL, recovery_has_failed);
		else if (a->agent == AGENT_DRBD)
			recovery_find_split(s, a);
		else if (a->agent == AGENT_GALERA)
			recovery_find_silent(s, a);
	}
}

/* Nodes and resources. */

static bool recovery_has_fencing_failed(const struct pacemaker *p, const char *node)
{
	const struct pcmk_fencing *last = FIND_BY(p->fencing, p->fencing_count, target, node);
	return last != NULL && last->outcome == PCMK_FENCING_FAILED;
}

const struct application *recovery_blocks_rejoin(const struct cluster *cluster, const char *node)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application_node *on =
			application_part(&cluster->applications[i], node);
		if (on != NULL && on->role == APPLICATION_OFFLINE && on->needs_person)
			return &cluster->applications[i];
	}
	return NULL;
}

static void recovery_find_nodes(struct search *s)
{
	const struct pacemaker *p = s->cluster->pacemaker;
	for (size_t i = 0; i < p->node_count; i++) {
		const struct pcmk_node *n = &p->nodes[i];
		if (n->type != PCMK_NODE_MEMBER || n->name == NULL || n->online == TRI_TRUE)
			continue;
		bool is_unclean = n->unclean == TRI_TRUE;
		const struct recovery node = { .kind = is_unclean ? RECOVERY_FENCING
								  : RECOVERY_NODE,
					       .title = n->name,
					       .node = n->name };
		if (is_unclean && recovery_has_fencing_failed(p, n->name))
			recovery_add(s, node,
				     arena_printf(s->arena,
						  "%s is UNCLEAN and could not be fenced, so "
						  "failover is blocked",
						  n->name));
		else if (!is_unclean && fencing_find_departure(s->cluster, n->name) != NULL &&
			 recovery_blocks_rejoin(s->cluster, n->name) == NULL)
			recovery_add(s, node,
				     arena_printf(s->arena, "%s was fenced and is still offline",
						  n->name));
	}
}

static void recovery_find_stops(struct search *s)
{
	const struct pacemaker *p = s->cluster->pacemaker;
	for (size_t i = 0; i < p->resource_count; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		if (!pcmk_is_leaf(r) || r->blocked != TRI_TRUE || r->id == NULL ||
		    r->node_count == 0)
			continue;
		const char *id = arena_strndup(s->arena, r->id, name_base_len(r->id));
		const struct pcmk_failure *f = recovery_failure(s, id, r->nodes[0], "stop");
		/* The recovery ends when the resource runs again, which a disabled one never does. */
		if (f == NULL || pcmk_is_disabled(r))
			continue;
		const struct recovery stop = {
			.kind = RECOVERY_STOP, .title = id, .resource = id, .node = r->nodes[0]
		};
		recovery_add(
			s, stop,
			arena_printf(
				s->arena,
				"%s failed to stop on %s (%s), so it may still be running there",
				id, r->nodes[0], pcmk_failure_result(f)));
	}
}

/* The members that are not online, with ", " between them; NULL: all are. */
static const char *recovery_missing_members(const struct search *s)
{
	struct name_list names = name_list_new(SIZE_MAX, NULL);
	for (size_t i = 0; i < s->cluster->node_count; i++) {
		const struct cluster_node *n = &s->cluster->nodes[i];
		bool missing = pacemaker_node_is_member(n->pcmk) && n->pcmk->online != TRI_TRUE;
		if (missing)
			name_list_add(&names, n->name);
	}
	return names.count == 0 ? NULL : name_list_take(&names, s->arena);
}

static void recovery_find_quorum(struct search *s)
{
	const char *missing = recovery_missing_members(s);
	const struct recovery quorum = { .kind = RECOVERY_QUORUM,
					 .title = "the cluster",
					 .other = missing };
	if (s->cluster->pacemaker->summary.quorate == TRI_FALSE && missing != NULL)
		recovery_add(
			s, quorum,
			arena_printf(s->arena, "the cluster has no quorum without %s", missing));
}

static int recovery_compare(const void *a, const void *b)
{
	const struct recovery *left = a;
	const struct recovery *right = b;
	return (int)left->kind - (int)right->kind;
}

struct recoveries recovery_find(const struct cluster *cluster, struct arena *arena)
{
	struct search s = { .cluster = cluster, .arena = arena };
	if (cluster->pacemaker == NULL)
		return (struct recoveries){ 0 };
	recovery_find_failures(&s);
	recovery_find_quorum(&s);
	recovery_find_nodes(&s);
	recovery_find_applications(&s);
	recovery_find_stops(&s);
	vec_sort(&s.found, sizeof(struct recovery), recovery_compare);
	map_done(&s.failures);
	const size_t count = s.found.count;
	return (struct recoveries){ .items = vec_give(&s.found, sizeof(struct recovery), arena),
				    .count = count };
}

const struct recovery *recovery_for(const struct recoveries *found, const char *resource,
				    const char *node)
{
	for (size_t i = 0; i < found->count; i++) {
		const struct recovery *r = &found->items[i];
		if (!same_text(r->resource, resource))
			continue;
		/* These concern all nodes: Galera starts nowhere before the missing member is back. */
		if (node == NULL || r->kind == RECOVERY_GALERA || r->kind == RECOVERY_DRBD ||
		    strcmp(r->node, node) == 0)
			return r;
	}
	return NULL;
}
