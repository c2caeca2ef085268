/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds resources that wait for each other, so that none ever starts: by orders in a circle, or by a clone that must have started on all
 * nodes before the machine of a guest, which is one of these nodes. The scheduler starts none of them, and reports nothing. Tried with
 * crm_simulate. */

#include <string.h>

#include "base/text.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

/* Limits of the search, which runs for each stopped resource: thousands may wait for one another. So only short circles are found. */
#define FOLLOWED_MOST 100
#define STEPS_MOST    400

/* A resource that another one waits for. */
struct step {
	size_t leaf;
	size_t from; /* the step that waits for it */
	/* the guest on which the resource of `from` would run, if `leaf` is its machine; or NULL */
	const char *guest;
};

struct search {
	const struct cluster *cluster;
	struct vec steps; /* struct step; the first is the resource in question */
	struct map seen; /* ids of leaves */
	bool by_guests; /* also follow guests to their machines */
	bool found; /* the last step is the first one again */
};

static bool dependency_is_full(const struct search *s)
{
	return s->found || s->steps.count == STEPS_MOST;
}

static void dependency_add(struct search *s, size_t leaf, size_t from, const char *guest)
{
	const struct pcmk_resource *r = &s->cluster->pacemaker->resources[leaf];
	const struct step *first = s->steps.items;
	bool again = s->steps.count > 0 && first->leaf == leaf;
	if (dependency_is_full(s) || r->id == NULL || pcmk_is_running(r) ||
	    (!again && !map_add(&s->seen, r->id, 0)))
		return;
	VEC_ADD(&s->steps, struct step, leaf, from, guest);
	s->found = again;
}

/* Follows the orders of a leaf and its parents to the resources that start before it. */
static void dependency_follow_orders(struct search *s, size_t leaf, size_t step)
{
	const struct cluster *cluster = s->cluster;
	int32_t up = (int32_t)leaf;
	uint32_t next = 0;
	const struct hard_constraint *constraint;
	while ((constraint = placement_next_hard_constraint(cluster, &up, &next)) != NULL) {
		for (size_t k = 0;
		     constraint->order && k < constraint->with_count && !dependency_is_full(s);
		     k++) {
			size_t with = cluster_resource_first(cluster, constraint->with[k]);
			size_t end = with == CLUSTER_NONE
					     ? 0
					     : pcmk_subtree_end(cluster->pacemaker, with);
			for (size_t i = with; i < end && !dependency_is_full(s); i++) {
				if (pcmk_is_leaf(&cluster->pacemaker->resources[i]))
					dependency_add(s, i, step, NULL);
			}
		}
	}
}

static bool dependency_prefers_other_node(const struct cluster *cluster, size_t leaf,
					  const char *guest)
{
	for (size_t n = 0; n < cluster->node_count; n++) {
		const char *name = cluster->nodes[n].name;
		if (strcmp(name, guest) != 0 && placement_is_preferred(cluster, leaf, name))
			return true;
	}
	return false;
}

/* A clone also has an instance for each guest, whose machine has to start first. The scheduler can choose a guest for other resources, too,
 * but does not report where it wants them. */
static void dependency_follow_guests(struct search *s, size_t leaf, size_t step)
{
	const struct cluster *cluster = s->cluster;
	for (size_t n = 0; n < cluster->node_count; n++) {
		const struct pcmk_node *node = cluster->nodes[n].pcmk;
		size_t machine = node == NULL || node->type != PCMK_NODE_GUEST
					 ? CLUSTER_NONE
					 : cluster_resource_first(cluster, node->container);
		if (machine != CLUSTER_NONE && machine != leaf &&
		    !pcmk_is_kept_stopped(cluster->pacemaker, machine) &&
		    placement_hosts(cluster, node, leaf) &&
		    placement_ban(cluster, leaf, node->name, false) == NULL)
			dependency_add(s, machine, step, node->name);
	}
}

static void dependency_follow(struct search *s, size_t step)
{
	const struct pcmk_resource *all = s->cluster->pacemaker->resources;
	size_t leaf = ((const struct step *)s->steps.items)[step].leaf;
	int32_t group = all[leaf].parent;
	if (group >= 0 && all[group].kind == PCMK_GROUP && all[leaf - 1].parent == group)
		dependency_add(s, leaf - 1, step, NULL);
	dependency_follow_orders(s, leaf, step);
	if (s->by_guests)
		dependency_follow_guests(s, leaf, step);
}

static bool dependency_find_cycle(const struct cluster *cluster, size_t leaf, bool by_guests,
				  struct placement_circle *circle)
{
	struct search s = { .cluster = cluster, .by_guests = by_guests };
	*circle = (struct placement_circle){ .count = 0 };
	dependency_add(&s, leaf, 0, NULL);
	for (size_t i = 0; i < s.steps.count && i < FOLLOWED_MOST && !dependency_is_full(&s); i++)
		dependency_follow(&s, i);
	const struct step *steps = s.steps.items;
	for (size_t i = s.found ? s.steps.count - 1 : 0; i > 0; i = steps[i].from) {
		if (steps[i].guest != NULL &&
		    dependency_prefers_other_node(cluster, steps[steps[i].from].leaf,
						  steps[i].guest))
			s.found = false;
		circle->guest = text_or(steps[i].guest, circle->guest);
		circle->on_guest = steps[i].guest != NULL && steps[i].from == 0;
		if (steps[i].from > 0 && circle->count < PLACEMENT_CIRCLE_MOST)
			circle->others[circle->count++] = steps[steps[i].from].leaf;
	}
	vec_done(&s.steps);
	map_done(&s.seen);
	return s.found;
}

bool placement_find_circle(const struct cluster *cluster, size_t leaf,
			   struct placement_circle *circle)
{
	return cluster->hard_constraints_of.used > 0 &&
	       (dependency_find_cycle(cluster, leaf, false, circle) ||
		dependency_find_cycle(cluster, leaf, true, circle));
}
