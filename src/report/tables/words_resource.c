/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/words.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/path/vip_uses.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "model/live_incident.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/resource_problems.h"
#include "report/tables/cell.h"

size_t resource_end(const struct cluster *cluster, size_t index)
{
	assert(index < cluster->resource_count);
	return pcmk_subtree_end(cluster->pacemaker, index);
}

static void sum_leaf(struct resource_sum *sum, const struct cluster_resource *resource)
{
	const struct pcmk_resource *r = resource->pcmk;
	sum->leaves++;
	sum->running += pcmk_is_running(r) ? 1 : 0;
	sum->stopped += r->role == PCMK_ROLE_STOPPED;
	sum->failed += r->failed == TRI_TRUE;
	sum->blocked += r->blocked == TRI_TRUE;
	if (r->failed == TRI_TRUE || r->blocked == TRI_TRUE)
		sum->failure = severity_worse(sum->failure, pacemaker_failure_severity(r));
	if (r->role >= PCMK_ROLE_STARTING) {
		sum->busy++;
		sum->busy_role = r->role;
	}
	sum->promoted += r->role == PCMK_ROLE_PROMOTED;
	sum->unpromoted += r->role == PCMK_ROLE_UNPROMOTED;
	sum->unmanaged += r->managed == TRI_FALSE;
	sum->orphaned += r->orphaned == TRI_TRUE;
	sum->unclean += r->failed != TRI_TRUE && resource->last_known;
	sum->fail_counts += resource->fail_count_count > 0;
}

/* Ends a unit whose leaves are those that `sum` has more than `before`. */
static void sum_unit(struct resource_sum *sum, const struct resource_sum *before)
{
	size_t leaves = sum->leaves - before->leaves;
	if (leaves == 0)
		return;
	sum->units++;
	sum->units_unmanaged += sum->unmanaged > before->unmanaged;
	if (sum->failed > before->failed) {
		sum->units_failed++;
	} else if (sum->unclean > before->unclean) {
		sum->units_unclean++;
	} else {
		sum->units_busy += sum->busy > before->busy;
		sum->units_running += sum->running - before->running == leaves;
		sum->units_promoted += sum->promoted > before->promoted;
	}
}

struct resource_sum resource_sum(const struct cluster *cluster, size_t index)
{
	struct resource_sum sum = { 0 };
	struct resource_sum before = { 0 };
	size_t end = resource_end(cluster, index);
	uint16_t depth = cluster->resources[index].pcmk->depth;

	for (size_t i = index; i < end; i++) {
		const struct cluster_resource *resource = &cluster->resources[i];
		if (resource->pcmk->depth <= depth + 1) {
			sum_unit(&sum, &before);
			before = sum;
		}
		/* A clone has instances for the guests of bundles, which cannot run them. */
		if (resource->is_support && cluster->resources[index].pcmk->kind == PCMK_CLONE)
			continue;
		if (pcmk_is_leaf(resource->pcmk) && !pcmk_is_spare(cluster->pacemaker, i))
			sum_leaf(&sum, resource);
	}
	sum_unit(&sum, &before);
	return sum;
}

static const char *role_word(enum pcmk_role role)
{
	return role == PCMK_ROLE_UNKNOWN ? "unknown" : pcmk_role_name(role);
}

static void add_count(char *scratch, size_t count, const char *word)
{
	char piece[64];
	snprintf(piece, sizeof(piece), "%zu %s", count, word);
	cell_append(scratch, SCRATCH_SIZE, ", ", piece);
}

/* `is_missed`: people miss what nobody knows to run. */
static const char *sum_word(const struct resource_sum *sum, bool managed, bool is_missed,
			    char *scratch)
{
	const char *unseen = is_missed ? "down" : "unknown";
	char piece[64];
	if (sum->leaves == 0)
		return "empty";
	if (sum->running == 0 && sum->failed == 0 && sum->busy == 0)
		return sum->stopped == sum->leaves ? "Stopped" : unseen;
	/* What is wrong comes first: it is the end that is cut where there is no room. */
	scratch[0] = '\0';
	if (sum->units_failed > 0)
		add_count(scratch, sum->units_failed, "FAILED");
	snprintf(piece, sizeof(piece), "%zu/%zu Started", sum->units_running, sum->units);
	cell_append(scratch, SCRATCH_SIZE, ", ", piece);
	if (sum->units_busy > 0)
		add_count(scratch, sum->units_busy, pcmk_role_name(sum->busy_role));
	if (sum->promoted + sum->unpromoted > 0)
		add_count(scratch, sum->units_promoted, "Promoted");
	if (sum->units_unclean > 0)
		add_count(scratch, sum->units_unclean, unseen);
	if (managed && sum->units_unmanaged > 0)
		add_count(scratch, sum->units_unmanaged, "unmanaged");
	return scratch;
}

/* Whether people miss a resource or a member of a group, as a problem says. */
static bool words_resource_is_missed(const struct world_cluster *wc, size_t index)
{
	const struct cluster_resource *resources = wc->cluster->resources;
	size_t end = resources[index].pcmk->kind == PCMK_GROUP ? resource_end(wc->cluster, index)
							       : index + 1;
	for (size_t i = index; i < end; i++) {
		if (resource_problems_is_down(wc->problems, resources[i].pcmk->id))
			return true;
	}
	return false;
}

/* How much the state of a part says about its replica. */
static int words_resource_rank_part(const struct cluster_resource *part)
{
	if (part->pcmk->failed == TRI_TRUE)
		return 4;
	if (part->last_known)
		return 3;
	if (part->pcmk->role >= PCMK_ROLE_STARTING)
		return 2;
	return pcmk_is_running(part->pcmk) ? 0 : 1;
}

/* A replica has the state of its worst part, which among equals is its workload. Any other resource
 * stands for itself. */
static size_t words_resource_stand_in(const struct cluster *cluster, size_t index)
{
	const struct cluster_resource *all = cluster->resources;
	struct replica replica;
	if (all[index].pcmk->kind != PCMK_REPLICA ||
	    !bundle_replica(cluster->pacemaker, index, &replica) ||
	    bundle_workload(&replica) == CLUSTER_NONE)
		return index;
	size_t worst = bundle_workload(&replica);
	for (size_t i = index + 1, end = resource_end(cluster, index); i < end; i++) {
		if (words_resource_rank_part(&all[i]) > words_resource_rank_part(&all[worst]))
			worst = i;
	}
	return worst;
}

const char *resource_state_word(const struct world_cluster *wc, size_t index, char *scratch)
{
	index = words_resource_stand_in(wc->cluster, index);
	const struct cluster_resource *resource = &wc->cluster->resources[index];
	const struct pcmk_resource *r = resource->pcmk;
	if (!pcmk_is_leaf(r)) {
		const struct resource_sum sum = resource_sum(wc->cluster, index);
		return sum_word(&sum, r->managed != TRI_FALSE,
				sum.unclean > 0 && words_resource_is_missed(wc, index), scratch);
	}
	if (r->failed != TRI_TRUE && resource->last_known) {
		snprintf(scratch, SCRATCH_SIZE, "%s was %s",
			 words_resource_is_missed(wc, index) ? "down," : "?", role_word(r->role));
		return scratch;
	}
	if (r->failed != TRI_TRUE)
		return role_word(r->role);
	/* As crm_mon: a failed resource's role is told only where it is promoted. */
	return r->role == PCMK_ROLE_PROMOTED ? "FAILED Promoted" : "FAILED";
}

const char *resource_state_brief(const struct world_cluster *wc, size_t index, char *scratch)
{
	if (pcmk_is_leaf(wc->cluster->resources[index].pcmk))
		return resource_state_word(wc, index, scratch);
	const struct resource_sum sum = resource_sum(wc->cluster, index);
	if (sum.running + sum.failed + sum.busy == 0)
		return resource_state_word(wc, index, scratch);
	if (sum.failed > 0)
		snprintf(scratch, SCRATCH_SIZE, "%zu FAILED", sum.units_failed);
	else
		snprintf(scratch, SCRATCH_SIZE, "%zu/%zu", sum.units_running, sum.units);
	return scratch;
}

/* Whether a clone or bundle lacks an instance on a node that could have one. */
static bool lacks_instance(const struct cluster *cluster, size_t index,
			   const struct resource_sum *sum)
{
	return sum->units_running < sum->units &&
	       sum->units_running < placement_wanted(cluster, index);
}

static bool is_wanted(const struct pcmk_resource *r)
{
	return !pcmk_is_disabled(r) && r->disabled != TRI_TRUE && r->managed != TRI_FALSE;
}

static enum mark sum_mark(const struct cluster *cluster, size_t index)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	struct resource_sum sum = resource_sum(cluster, index);
	if (sum.failure == SEVERITY_OK && (r->failed == TRI_TRUE || r->blocked == TRI_TRUE))
		sum.failure = pacemaker_failure_severity(r);
	if (sum.failure != SEVERITY_OK)
		return mark_of_severity(sum.failure);
	if (sum.busy > 0)
		return MARK_BUSY;
	if (sum.running == 0 && sum.stopped == sum.leaves && !is_wanted(r))
		return MARK_OFF;
	/* Without quorum nobody knows what runs elsewhere, and nothing is fenced and recovered. */
	if (r->kind == PCMK_GROUP && sum.unclean > 0 && sum.unclean == sum.leaves &&
	    cluster_lacks_quorum(cluster))
		return MARK_UNKNOWN;
	if (sum.unmanaged + sum.orphaned + sum.unclean > 0 || r->managed == TRI_FALSE)
		return MARK_WARNING;
	if (sum.units == 0)
		return MARK_OFF;
	if (pacemaker_has_instances(r->kind))
		return is_wanted(r) && lacks_instance(cluster, index, &sum) ? MARK_WARNING
									    : MARK_OK;
	if (sum.running == sum.leaves)
		return MARK_OK;
	if (r->parent >= 0)
		return MARK_OFF; /* an instance of a cloned group, a replica */
	return is_wanted(r) ? MARK_WARNING : MARK_OFF;
}

enum mark resource_mark(const struct cluster *cluster, size_t index)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (!pcmk_is_leaf(r))
		return sum_mark(cluster, index);
	if (r->failed == TRI_TRUE || r->blocked == TRI_TRUE)
		return mark_of_severity(pacemaker_failure_severity(r));
	if (r->node_count > 1 && r->role == PCMK_ROLE_STARTED)
		return MARK_CRITICAL; /* a primitive that is active twice */
	if (r->orphaned == TRI_TRUE)
		return pcmk_is_spare(cluster->pacemaker, index) ? MARK_OFF : MARK_WARNING;
	if (r->role == PCMK_ROLE_STOPPED) {
		bool instance =
			r->parent >= 0 && cluster->resources[r->parent].pcmk->kind != PCMK_GROUP;
		bool nested = r->parent >= 0 && cluster->resources[r->parent].pcmk->parent >= 0;
		return is_wanted(r) && !instance && !nested ? MARK_WARNING : MARK_OFF;
	}
	if (r->managed == TRI_FALSE)
		return MARK_WARNING;
	if (cluster->resources[index].last_known)
		return MARK_UNKNOWN;
	if (r->role >= PCMK_ROLE_STARTING)
		return MARK_BUSY;
	if (r->role == PCMK_ROLE_UNKNOWN)
		return MARK_UNKNOWN;
	return MARK_OK;
}

bool words_resource_has_problem(const struct cluster *cluster, size_t index,
				const struct problem *problem)
{
	const struct cluster_resource *r = &cluster->resources[index];
	const char *place = text_or(problem->about.node, problem->node);
	if (!subject_thing_is(&problem->about, ENTITY_RESOURCE, r->pcmk->id))
		return false;
	if (place == NULL)
		return true;
	/* The workloads of all replicas have one id. */
	if (r->pcmk->parent >= 0 && r->pcmk->node_count == 1 &&
	    cluster->resources[r->pcmk->parent].pcmk->kind == PCMK_REPLICA)
		return bundle_is_on(cluster, r->pcmk, bundle_host(cluster, place));
	return !r->is_keyed_by_node || pcmk_is_on(r->pcmk, place);
}

const struct application *words_resource_find_critical(const struct world_cluster *wc, size_t index)
{
	const struct cluster *cluster = wc->cluster;
	const size_t first = cluster->resources[index].application;
	if (first == 0)
		return NULL;
	for (size_t i = first - 1; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		if (a->unit != index && a->unit != CLUSTER_NONE)
			break;
		if (a->unit == index && words_application_mark(wc, a) == MARK_CRITICAL)
			return a;
	}
	return NULL;
}

/* The mark of a resource that runs as it should: that of the gravest problem about it, a member or its application. */
static enum mark words_resource_running_mark(const struct world_cluster *wc, size_t index)
{
	const size_t end = resource_end(wc->cluster, index);
	enum mark mark = MARK_OK;
	for (size_t i = index; i < end; i++) {
		const char *id = wc->cluster->resources[i].pcmk->id;
		for (const struct problem *p = resource_problems_first(wc->problems, id); p != NULL;
		     p = resource_problems_next(wc->problems, p)) {
			const enum mark own = mark_of_severity(p->severity);
			if (own >= MARK_WARNING && own > mark &&
			    words_resource_has_problem(wc->cluster, i, p))
				mark = own;
		}
	}
	return words_resource_find_critical(wc, index) != NULL ? MARK_CRITICAL : mark;
}

enum mark words_resource_mark(const struct world_cluster *wc, size_t index)
{
	const struct pcmk_resource *r = wc->cluster->resources[index].pcmk;
	enum mark mark = resource_mark(wc->cluster, index);
	const bool is_doubtful = mark == MARK_WARNING || mark == MARK_UNKNOWN;
	if (mark == MARK_OK)
		mark = words_resource_running_mark(wc, index);
	else if (is_doubtful && words_resource_is_missed(wc, index))
		mark = MARK_CRITICAL;
	/* An incident is about a whole clone, group or bundle. */
	const struct live_state *state =
		live_incidents_state(wc->problems, ENTITY_RESOURCE, r->parent < 0 ? r->id : NULL);
	return words_limit_mark(wc, MAX(mark, mark_of_severity(state->severity)));
}

bool resource_is_only_unmanaged(const struct cluster *cluster, size_t index)
{
	const struct resource_sum sum = resource_sum(cluster, index);
	return resource_mark(cluster, index) == MARK_WARNING && sum.unmanaged > 0 &&
	       sum.running == sum.leaves && sum.failed + sum.orphaned + sum.unclean == 0;
}

char *resource_flags(const struct cluster *cluster, size_t index, char *out, size_t size)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	out[0] = '\0';
	if (r->orphaned == TRI_TRUE)
		cell_append(out, size, ", ",
			    pcmk_is_spare(cluster->pacemaker, index) ? "spare" : "ORPHANED");
	if (cluster->resources[index].on_unclean)
		cell_append(out, size, ", ", "UNCLEAN");
	if (r->locked_to != NULL) {
		cell_append(out, size, ", ", "LOCKED (");
		cell_append(out, size, "", r->locked_to);
		cell_append(out, size, "", ")");
	}
	if (r->pending != NULL)
		cell_append(out, size, ", ", r->pending);
	if (pcmk_is_disabled(r) || r->disabled == TRI_TRUE) {
		cell_append(out, size, ", ", "disabled");
	} else if (r->target_role != NULL && value_role(r->target_role) != PCMK_ROLE_STARTED &&
		   !value_is_promoted(r->target_role)) {
		cell_append(out, size, ", ", "target-role:");
		cell_append(out, size, "", r->target_role);
	}
	if (r->blocked == TRI_TRUE)
		cell_append(out, size, ", ", "blocked");
	else if (r->maintenance == TRI_TRUE)
		cell_append(out, size, ", ", "maintenance");
	else if (r->managed == TRI_FALSE)
		cell_append(out, size, ", ", "unmanaged");
	if (r->failure_ignored == TRI_TRUE)
		cell_append(out, size, ", ", "failure ignored");
	return out;
}

static void add_other(struct node_set *set, const char *name)
{
	for (size_t i = 0; i < NODE_SET_OTHERS; i++) {
		if (set->others[i] == NULL)
			set->others[i] = name;
		if (strcmp(set->others[i], name) == 0)
			return;
	}
	set->more++;
}

/* A bundle's own nodes are no place that it runs on: they are made by it. */
static bool is_inner_node(const struct cluster *cluster, size_t index,
			  const struct cluster_node *node)
{
	return bundle_is_guest(node) && !pcmk_is_leaf(cluster->resources[index].pcmk);
}

void node_set_add(struct node_set *set, const struct cluster *cluster, size_t resource)
{
	size_t end = resource_end(cluster, resource);
	for (size_t i = resource; i < end; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		for (uint32_t n = 0; pcmk_is_leaf(r) && n < r->node_count; n++) {
			const struct cluster_node *node = cluster_node_find(cluster, r->nodes[n]);
			size_t index = node == NULL ? 0 : (size_t)(node - cluster->nodes);
			if (node == NULL)
				add_other(set, r->nodes[n]);
			else if (is_inner_node(cluster, resource, node))
				continue;
			else if (index >= NODE_SET_KNOWN)
				set->more++;
			else
				set->known[index / 64] |= (uint64_t)1 << (index % 64);
		}
	}
}

/* Room for " +4294967295" and the end. */
#define NODES_COUNT_ROOM 13

/* Appends a name, or counts it where one did not fit already or this one does not. */
static void append_node(char *out, size_t size, const char *name, size_t *more)
{
	if (*more > 0 || strlen(out) + strlen(name) + 1 + NODES_COUNT_ROOM > size)
		(*more)++;
	else
		cell_append(out, size, " ", name);
}

char *node_set_text(const struct node_set *set, const struct cluster *cluster, char *out,
		    size_t size)
{
	size_t more = 0;
	assert(size > NODES_COUNT_ROOM);
	out[0] = '\0';
	for (size_t i = 0; i < ARRAY_SIZE(set->known); i++) {
		for (uint64_t left = set->known[i]; left != 0; left &= left - 1) {
			size_t node = i * 64 + (size_t)__builtin_ctzll(left);
			append_node(out, size, cluster->nodes[node].name, &more);
		}
	}
	for (size_t i = 0; i < NODE_SET_OTHERS && set->others[i] != NULL; i++)
		append_node(out, size, set->others[i], &more);
	more += set->more;
	if (more > 0)
		snprintf(out + strlen(out), size - strlen(out), " +%zu", more);
	return out;
}

char *resource_nodes(const struct cluster *cluster, size_t index, char *out, size_t size)
{
	struct node_set set = { 0 };
	node_set_add(&set, cluster, index);
	return node_set_text(&set, cluster, out, size);
}

const char *resource_agent_short(const char *agent)
{
	if (!text_has_prefix(agent, "ocf:"))
		return agent;
	const char *type = strrchr(agent, ':');
	return type[1] == '\0' ? agent : type + 1;
}

int32_t resource_fail_count(const struct cluster *cluster, size_t index)
{
	const struct cluster_resource *resource = &cluster->resources[index];
	int32_t highest = -1;
	for (size_t i = 0; i < resource->fail_count_count; i++) {
		if (resource->fail_counts[i]->fail_count > highest)
			highest = resource->fail_counts[i]->fail_count;
	}
	return highest;
}

const char *resource_also(const struct cluster_resource *resource, size_t which)
{
	const char *const texts[] = {
		resource->pcmk->agent,
		resource->cib == NULL ? NULL : cib_address_parameter(resource->cib),
		resource->pcmk->role == PCMK_ROLE_PROMOTED     ? "Master"
		: resource->pcmk->role == PCMK_ROLE_UNPROMOTED ? "Slave"
							       : NULL,
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		if (texts[i] != NULL && which-- == 0)
			return texts[i];
	}
	return NULL;
}

const char *words_resource_serves(const struct world_cluster *wc, size_t index, int width,
				  char *scratch)
{
	const struct path *path = world_path(wc);
	return vip_uses_label(path, vip_uses_address(path, index), width, scratch, SCRATCH_SIZE);
}
