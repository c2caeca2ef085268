/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the state of each thing of a cluster, and why it is not up: for account.h. */

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/census.h"
#include "history/outages/account.h"
#include "history/outages/account_services.h"
#include "model/bundle.h"
#include "model/cluster.h"

/* The cluster acts for one reason until it pauses for longer than this. */
#define PAUSE_MS 60000

struct look {
	struct account *account;
	const struct cluster *cluster;
	int64_t at_ms;
	bool is_repeated; /* the cluster is the same as at the last look */
	char cause[ACCOUNT_CAUSE_SIZE];
};

/* Pacemaker's source if it does not answer; else NULL. */
static const struct snapshot_source *account_find_silent(const struct look *look)
{
	const struct snapshot *snapshot = look->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER &&
		    source->status.state == FETCH_FAILED)
			return source;
	}
	return NULL;
}

/* Sets the reason for the cluster's actions from now on. */
static void PRINTF_LIKE(3, 4)
	account_set_trigger(struct look *look, bool planned, const char *fmt, ...)
{
	struct account_trigger *trigger = &look->account->trigger;
	va_list args;
	trigger->at_ms = look->at_ms;
	trigger->planned = planned;
	va_start(args, fmt);
	vsnprintf(trigger->words, sizeof(trigger->words), fmt, args);
	va_end(args);
}

/* Returns the reason for the cluster's actions, or NULL, and notes that they continue. */
static const struct account_trigger *account_continue_trigger(struct look *look)
{
	struct account_trigger *trigger = &look->account->trigger;
	if (trigger->words[0] == '\0' || look->at_ms - trigger->at_ms > PAUSE_MS)
		return NULL;
	trigger->at_ms = look->at_ms;
	return trigger;
}

/* Notes a change of the configuration since the last look, except by crm_attribute: agents use it, and what a person does with it shows
 * as standby or maintenance. */
static void account_read_changes(struct look *look)
{
	const struct pcmk_summary *summary = &look->cluster->pacemaker->summary;
	struct account *account = look->account;
	const char *changed = summary->last_change.text;
	const char *user = summary->change_user, *client = summary->change_client;
	if (changed == NULL || same_text(account->changed, changed))
		return;
	if (account->changed != NULL && !pcmk_is_own_change(user, client) &&
	    !same_text(client, "crm_attribute") && !cluster_is_agent(look->cluster, user, client))
		account_set_trigger(look, true, "%s changed the configuration%s%s",
				    text_or(user, "an unknown user"),
				    client == NULL ? "" : " with ", text_or(client, ""));
	free(account->changed);
	account->changed = xstrdup(changed);
}

/* Notes operations that have failed since the last look, even if the resource works again. */
static void account_read_failures(struct look *look)
{
	const struct pacemaker *pacemaker = look->cluster->pacemaker;
	int64_t last_ms = look->account->failed_ms;
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		const char *name = pcmk_failed_name(failure);
		if (name == NULL || failure->last_change.ms <= look->account->failed_ms)
			continue;
		look->account->failed_ms = failure->last_change.ms;
		if (last_ms != 0)
			account_set_trigger(look, false, "%s of %s failed on %s",
					    text_or(failure->task, "an operation"), name,
					    text_or(failure->node, "a node"));
	}
	if (look->account->failed_ms == 0)
		look->account->failed_ms = 1;
}

/* Finds the resource that carries a node: the connection to a remote node, or the container of a guest. SIZE_MAX: none. */
static size_t account_find_carrier(const struct pacemaker *pacemaker, const struct pcmk_node *node)
{
	const char *id = text_or(node->container, node->name);
	for (size_t i = 0; node->type > PCMK_NODE_MEMBER && i < pacemaker->resource_count; i++) {
		if (same_text(pacemaker->resources[i].id, id))
			return i;
	}
	return SIZE_MAX;
}

/* Whether a node that is not there left without being asked to, now or since it was up. */
static bool account_is_lost(const struct look *look, const struct pcmk_node *node)
{
	const struct pacemaker *pacemaker = look->cluster->pacemaker;
	const struct account_thing *known = account_find(look->account, ACCOUNT_NODE, node->name);
	bool was_known = known != NULL && known->state != ACCOUNT_UNKNOWN;
	size_t carrier = account_find_carrier(pacemaker, node);
	if (carrier != SIZE_MAX)
		return !pcmk_is_kept_stopped(pacemaker, carrier);
	account_look_back(look->account, pcmk_fenced_ms(pacemaker, node->name, INT64_MAX));
	return (was_known && known->state == ACCOUNT_DOWN) ||
	       pcmk_is_lost(pacemaker, node, was_known ? known->since_ms - 1000 : INT64_MAX);
}

/* Unless the node is up, sets what follows its name in the cause. */
static enum account_state account_node_state(const struct look *look, const struct pcmk_node *node,
					     const char **predicate)
{
	if (node->unclean == TRI_TRUE || node->online == TRI_FALSE) {
		bool lost = account_is_lost(look, node);
		*predicate = lost ? "was lost" : "was stopped";
		return lost ? ACCOUNT_DOWN : ACCOUNT_PLANNED;
	}
	if (node->online == TRI_UNKNOWN) {
		*predicate = "had no known state";
		return ACCOUNT_UNKNOWN;
	}
	/* When a node is stopped, its resources leave first, then Pacemaker ends: after that it looks like a node in standby. */
	if (node->shutdown == TRI_TRUE || pcmk_is_without_pacemaker(node)) {
		*predicate = "was stopped";
		return ACCOUNT_PLANNED;
	}
	if (node->standby_onfail == TRI_TRUE) {
		*predicate = "was put in standby after a failure";
		return ACCOUNT_DOWN;
	}
	if (node->standby == TRI_TRUE || node->pending == TRI_TRUE) {
		*predicate = node->standby == TRI_TRUE ? "was put in standby" : "was joining";
		return ACCOUNT_PLANNED;
	}
	return ACCOUNT_UP;
}

static void account_read_node(struct look *look, const struct pcmk_node *node)
{
	if (node->type == PCMK_NODE_BUNDLE) /* it comes and goes with its replica */
		return;
	const struct account_thing *known = account_find(look->account, ACCOUNT_NODE, node->name);
	enum account_state before = known == NULL ? ACCOUNT_UNKNOWN : known->state;
	const char *predicate = "";
	enum account_state state = account_node_state(look, node, &predicate);
	/* It names the node, because the outages of its resources have the same cause. */
	char cause[ACCOUNT_CAUSE_SIZE];
	if (state != ACCOUNT_UP)
		snprintf(cause, sizeof(cause), "%.100s %s", node->name, predicate);
	account_set(look->account, ACCOUNT_NODE, node->name, state,
		    state == ACCOUNT_UP ? NULL : cause, NULL);
	if (state == before || before == ACCOUNT_UNKNOWN)
		return;
	if (state == ACCOUNT_DOWN || state == ACCOUNT_PLANNED) {
		account_set_trigger(look, state == ACCOUNT_PLANNED, "%s", cause);
	} else if (state == ACCOUNT_UP) {
		const struct account_outage *last = vec_last(&known->outages, sizeof(*last));
		account_set_trigger(look, last->planned, "%s came back", node->name);
	}
}

struct instances {
	const char *name; /* in the account */
	const struct pcmk_resource *first;
	size_t index; /* of `first` */
	struct census census;
};

static struct instances account_find_instances(const struct cluster *cluster, size_t head)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	struct instances all = { .name = pacemaker->resources[head].id,
				 .first = &pacemaker->resources[head],
				 .index = head,
				 .census = census_take_peers(cluster, head) };
	struct replica replica;
	/* Without an inner resource, the containers of a bundle are its instances. */
	if (bundle_replica(pacemaker, head, &replica) && replica.container == head)
		all.name = replica.name;
	return all;
}

/* Older failures are of an earlier outage: Pacemaker repairs some within a second, and continues to show them. */
static int64_t account_failing_since(const struct account_thing *known)
{
	if (known == NULL)
		return INT64_MAX;
	int64_t since_ms = known->since_ms - 1000;
	if (known->state != ACCOUNT_UP || known->outages.count == 0)
		return since_ms;
	const struct account_outage *last = vec_last(&known->outages, sizeof(*last));
	return last->from_ms >= since_ms ? last->from_ms + 1 : since_ms;
}

/* The failure of a resource on a node since a time, or NULL. */
static const struct pcmk_failure *account_find_failure(const struct look *look, const char *id,
						       const char *node, int64_t since_ms)
{
	const struct pacemaker *pacemaker = look->cluster->pacemaker;
	for (size_t i = pacemaker->failure_count; i-- > 0;) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		const char *name = pcmk_failed_name(failure);
		bool known = failure->last_change.ms != CLOCK_UNKNOWN;
		if (!same_text(name, id))
			continue;
		account_look_back(look->account, failure->last_change.ms);
		if ((node == NULL || failure->node == NULL || strcmp(failure->node, node) == 0) &&
		    (!known || failure->last_change.ms >= since_ms))
			return failure;
	}
	return NULL;
}

/* Finds the ban of a resource, or of a group or clone around it, from a node (NULL: from any); or NULL. */
static const struct pcmk_ban *account_find_ban(const struct pacemaker *pacemaker, size_t index,
					       const char *node)
{
	for (int32_t i = (int32_t)index; i >= 0; i = pacemaker->resources[i].parent) {
		for (size_t k = 0; k < pacemaker->ban_count; k++) {
			const struct pcmk_ban *ban = &pacemaker->bans[k];
			if (same_text(ban->resource, pacemaker->resources[i].id) &&
			    ban->score <= -PCMK_INFINITY &&
			    (node == NULL || same_text(ban->node, node)))
				return ban;
		}
	}
	return NULL;
}

/* Finds why a resource does not run that has not failed, and whose node is there. */
static enum account_state account_why_moved(struct look *look, const struct instances *all,
					    const struct account_thing *known)
{
	const struct pacemaker *pacemaker = look->cluster->pacemaker;
	const struct pcmk_ban *ban =
		account_find_ban(pacemaker, all->index, known == NULL ? NULL : known->place);
	const struct account_outage *last = known == NULL || known->state < ACCOUNT_PLANNED
						    ? NULL
						    : vec_last(&known->outages, sizeof(*last));
	const size_t size = sizeof(look->cause);
	/* An outage keeps its first cause. */
	if (last != NULL && !last->unexplained) {
		look->account->guesses = last->guessed;
		snprintf(look->cause, size, "%s", last->cause);
		return known->state;
	}
	if (ban != NULL) {
		snprintf(look->cause, size, "it was banned from %s", text_or(ban->node, "a node"));
		return ACCOUNT_PLANNED;
	}
	if (pacemaker->summary.stop_all_resources == TRI_TRUE) {
		snprintf(look->cause, size, "stop-all-resources was set");
		return ACCOUNT_PLANNED;
	}
	const struct account_trigger *trigger = account_continue_trigger(look);
	if (trigger != NULL) {
		look->account->guesses = true;
		snprintf(look->cause, size, "the cluster stopped or moved it after %.150s",
			 trigger->words);
		return trigger->planned ? ACCOUNT_PLANNED : ACCOUNT_DOWN;
	}
	const char *what =
		known == NULL ? "it had not been started yet" : "the cluster stopped or moved it";
	const char *why = known == NULL ? "" : " without an operator request";
	snprintf(look->cause, size, "%s%s", what,
		 pacemaker->summary.quorate == TRI_FALSE ? ": there was no quorum" : why);
	return ACCOUNT_MOVED;
}

/* Finds why a resource does not run, from its last known place. The states of nodes are set already. */
static enum account_state account_why_not(struct look *look, const struct instances *all)
{
	const struct account_thing *known =
		account_find(look->account, ACCOUNT_RESOURCE, all->name);
	const char *place = text_or(all->census.lost_on, known == NULL ? NULL : known->place);
	const struct account_thing *node =
		place == NULL ? NULL : account_find(look->account, ACCOUNT_NODE, place);
	if (node != NULL && node->state != ACCOUNT_DOWN && node->state != ACCOUNT_PLANNED)
		node = NULL;
	char *cause = look->cause;
	const size_t size = sizeof(look->cause);
	const struct pcmk_failure *failure = account_find_failure(
		look, all->first->id, all->census.failed_on, account_failing_since(known));
	if (pcmk_is_kept_stopped(look->cluster->pacemaker, all->index)) {
		snprintf(cause, size, "it was disabled");
		return ACCOUNT_PLANNED;
	}
	const struct account_outage *away =
		node == NULL ? NULL : vec_last(&node->outages, sizeof(*away));
	if (node != NULL && node->state == ACCOUNT_DOWN) {
		snprintf(cause, size, "%s", away->cause);
		return ACCOUNT_DOWN;
	}
	if (failure != NULL) {
		snprintf(cause, size, "%s failed on %s: %s", text_or(failure->task, "an operation"),
			 text_or(failure->node, "a node"),
			 text_or(failure->exit_reason, pcmk_failure_result(failure)));
		return ACCOUNT_DOWN;
	}
	if (all->census.failed_on != NULL) {
		snprintf(cause, size, "it failed on %s", all->census.failed_on);
		return ACCOUNT_DOWN;
	}
	if (node != NULL) {
		snprintf(cause, size, "%s", away->cause);
		return ACCOUNT_PLANNED;
	}
	return account_why_moved(look, all, known);
}

/* Whether a leaf is a part of a bundle that another leaf stands for. */
static bool account_look_is_part(const struct pacemaker *pacemaker, size_t leaf)
{
	struct replica replica;
	if (!bundle_replica(pacemaker, leaf, &replica))
		return false;
	const bool is_first = (size_t)pacemaker->resources[leaf].parent == replica.bundle + 1;
	return bundle_is_support(pacemaker, leaf) || (leaf == replica.container && !is_first);
}

/* Returns whether it has noted that the resource is not up. */
static bool account_read_resource(struct look *look, size_t head)
{
	const struct pacemaker *pacemaker = look->cluster->pacemaker;
	const struct pcmk_resource *r = &pacemaker->resources[head];
	if (!pcmk_is_leaf(r) || look->cluster->resources[head].head != head ||
	    r->orphaned == TRI_TRUE || account_look_is_part(pacemaker, head))
		return false;
	struct instances all = account_find_instances(look->cluster, head);
	bool promotes = cluster_is_promotable(look->cluster, pcmk_unit(pacemaker, head));
	/* account_align() adds the time that a start or stop takes, from the operations. */
	if (all.census.serves || (!promotes && all.census.transition != FAULT_NONE)) {
		account_set(look->account, ACCOUNT_RESOURCE, all.name, ACCOUNT_UP, NULL,
			    all.census.promoted == 1 || all.census.count == 1 ? all.census.node
									      : NULL);
		return false;
	}
	enum account_state state = account_why_not(look, &all);
	account_set(look->account, ACCOUNT_RESOURCE, all.name, state, look->cause, NULL);
	look->account->guesses = false;
	return true;
}

/* A resource that is up stays so in the same cluster. The cause of an outage also depends on the time. */
static void account_read_resources(struct look *look)
{
	struct vec *stopped = &look->account->stopped;
	if (look->is_repeated) {
		VEC_FOREACH (const size_t, head, stopped)
			account_read_resource(look, *head);
		return;
	}
	stopped->count = 0;
	for (size_t i = 0; i < look->cluster->resource_count; i++) {
		if (account_read_resource(look, i))
			VEC_PUSH(stopped, size_t, i);
	}
}

static void account_read_application(struct look *look, const struct application *application)
{
	const char *name = text_or(application->title, application->resource);
	const char *primary = NULL;
	for (size_t i = 0; i < application->node_count; i++) {
		if (application->nodes[i].role == APPLICATION_PRIMARY)
			primary = application->nodes[i].node;
	}
	enum account_state state = ACCOUNT_DOWN;
	if (application->class == APPLICATION_UNKNOWN)
		state = ACCOUNT_UNKNOWN;
	else if (census_is_serving(application) && application->class != APPLICATION_TWO_PRIMARIES)
		state = ACCOUNT_UP;
	else if (application->class == APPLICATION_PLANNED ||
		 application->class == APPLICATION_BY_DESIGN)
		state = ACCOUNT_PLANNED;
	account_set(look->account, ACCOUNT_APPLICATION, name, state, application->text, primary);
	account_set_resource(look->account, name, application->resource);
}

/* Things that are not in this state are unknown from now on: they were removed from the configuration, or Pacemaker did not report them.
 * The outage of a removed thing is over. */
static void account_forget_others(struct look *look, const char *unheard)
{
	struct account *account = look->account;
	const bool listed = unheard == NULL && look->cluster->pacemaker != NULL;
	struct account_thing *things = account->things.items;
	for (size_t i = 0; i < account->things.count; i++) {
		const struct account_thing *thing = &things[i];
		bool there = thing->state != ACCOUNT_UNKNOWN || thing->in_unknown;
		bool is_down = thing->state >= ACCOUNT_PLANNED;
		if (thing->turn == account->turn)
			continue;
		account_set(account, thing->kind, thing->name, ACCOUNT_UNKNOWN,
			    there && thing->kind != ACCOUNT_SERVICE ? unheard : NULL, NULL);
		if (is_down && listed && thing->kind != ACCOUNT_SERVICE) {
			struct account_outage *last = vec_last(&thing->outages, sizeof(*last));
			last->open = false;
		}
	}
}

static void account_read_pacemaker(struct look *look)
{
	const struct cluster *cluster = look->cluster;
	account_read_changes(look);
	for (size_t i = 0; i < cluster->pacemaker->node_count; i++)
		account_read_node(look, &cluster->pacemaker->nodes[i]);
	account_read_failures(look);
	account_read_resources(look);
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (cluster->applications[i].service == NULL)
			account_read_application(look, &cluster->applications[i]);
	}
}

/* Keeps the known name while the source that has it does not answer. */
static void account_note_name(struct account *account, const struct cluster *cluster)
{
	bool named = cluster->corosync != NULL || cluster->cib != NULL;
	if (account->cluster != NULL && (!named || strcmp(account->cluster, cluster->name) == 0))
		return;
	free(account->cluster);
	account->cluster = xstrdup(cluster->name);
}

static void account_look_at(struct account *account, const struct cluster *cluster, int64_t at_ms,
			    bool is_repeated)
{
	struct look look = {
		.account = account, .cluster = cluster, .at_ms = at_ms, .is_repeated = is_repeated
	};
	/* A node without quorum that the others have lost knows nothing of them. */
	const struct account_thing *dc =
		cluster->pacemaker == NULL || cluster->pacemaker->summary.quorate != TRI_FALSE
			? NULL
			: account_find(account, ACCOUNT_NODE, cluster->pacemaker->summary.dc);
	if (dc != NULL && dc->state == ACCOUNT_DOWN)
		return;
	const struct snapshot_source *silent = account_find_silent(&look);
	const char *unheard = NULL;
	if (account->is_blind)
		account_end(account, at_ms);
	if (!is_repeated)
		account->turn++;
	account_set_time(account, at_ms, -1);
	if (account->begun_ms == 0)
		account->begun_ms = at_ms;
	account_note_name(account, cluster);
	if (silent != NULL)
		unheard = account_format_silence(look.cause, silent->name, silent->status.reason);
	else if (cluster->pacemaker != NULL && pcmk_is_starting(cluster->pacemaker))
		unheard = "the queried node had only just started";
	else if (cluster->pacemaker != NULL)
		account_read_pacemaker(&look);
	account_services_read(account, cluster, at_ms);
	account_forget_others(&look, unheard);
}

void account_update(struct account *account, const struct cluster *cluster, int64_t at_ms)
{
	path_free(account->path);
	account->path = NULL;
	account_look_at(account, cluster, at_ms, false);
}

void account_repeat(struct account *account, const struct cluster *cluster, int64_t at_ms)
{
	account_look_at(account, cluster, at_ms, account->path != NULL && !account->is_blind);
}
