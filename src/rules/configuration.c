/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules that need the configuration, in part or in all: on nodes without a fencing device, and on constraints that moves and
 * bans have left behind. */

#include <string.h>

#include "base/clock.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/cib_option.h"
#include "model/fencing.h"
#include "rules/context.h"
#include "rules/list.h"

/* The fencing devices, if none of them works. */
struct useless {
	size_t devices;
	size_t failed; /* but still used */
	const char *device; /* one that has failed, else any */
	const char *trouble;
	bool disabled; /* all are */
};

/* Whether there are fencing devices, and none works. */
static bool configuration_find_useless(struct rule_context *j, struct useless *found)
{
	const char *last = NULL;
	*found = (struct useless){ .disabled = true };
	for (size_t i = 0; i < j->pacemaker->resource_count; i++) {
		const struct pcmk_resource *r = &j->pacemaker->resources[i];
		const char *trouble;
		if (!pcmk_is_leaf(r) || r->id == NULL || !pacemaker_is_fence_device(r))
			continue;
		int8_t works = fencing_device_works(j->cluster, i, NULL, &trouble);
		if (works == TRI_TRUE)
			return false;
		/* The instances of a clone are one device. */
		bool is_new = !same_text(last, r->id);
		found->disabled = found->disabled && pcmk_is_kept_stopped(j->pacemaker, i);
		found->devices += is_new;
		found->failed += is_new && works == TRI_UNKNOWN;
		last = r->id;
		if (found->failed == 0 || works == TRI_UNKNOWN) {
			found->device = r->id;
			found->trouble = trouble;
		}
	}
	return found->devices > 0;
}

static struct statement configuration_describe_useless(struct rule_context *j,
						       const struct useless *found)
{
	struct statement statement = { .name = found->device,
				       .state = found->trouble,
				       .why = "no node can be fenced" };
	if (found->failed == 1) {
		statement.why = "Pacemaker still uses it, but fencing may fail";
	} else if (found->failed > 1) {
		statement.name = rules_text(j, "each of the %zu fence devices", found->failed);
		statement.why = "Pacemaker still uses them, but fencing may fail";
	} else if (found->devices > 1 && found->disabled) {
		statement.name = NULL;
		statement.state =
			rules_text(j, "all %zu fence devices are disabled", found->devices);
	} else if (found->devices > 1) {
		statement.name = NULL;
		statement.state =
			rules_text(j, "none of the %zu fence devices is usable", found->devices);
		statement.then = rules_words(j, found->device, " ", found->trouble);
	}
	return statement;
}

/* Adds to the problems of lost nodes why nothing can fence them. */
static void configuration_mark_lost_nodes(struct rule_context *j, const char *why)
{
	size_t cause = j->items[rules_last(j)].cause;
	for (size_t n = 0; n < j->cluster->node_count; n++)
		rules_mark_unfenceable(j, j->cluster->nodes[n].name, why, cause);
}

/* Reports that no fencing device works. False: one works, or there is none. */
static bool configuration_none_works(struct rule_context *j)
{
	struct useless found;
	if (!configuration_find_useless(j, &found))
		return false;
	struct problem *p = rules_add(j, THING_CLUSTER, "");
	if (p == NULL)
		return true;
	p->said = configuration_describe_useless(j, &found);
	rules_concern(j, p, THING_RESOURCE, found.device);
	p->evidence = rules_text(j, "pacemaker: %zu stonith resources; %s %s", found.devices,
				 found.device, found.trouble);
	p->command = rules_command(j, "stonith_admin", "--list-registered");
	rules_set_cause(j, p, rules_find(&j->resource_problems, found.device));
	rules_set_cause(j, p, rules_find(&j->disabled, found.device));
	if (found.failed == 0)
		configuration_mark_lost_nodes(j, rules_words(j, found.device, " ", found.trouble));
	return true;
}

static bool configuration_is_fencing_configured(const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		if (cib_is_fencing(&cib->resources[i]))
			return true;
	}
	return false;
}

static struct statement configuration_describe_cover(struct rule_context *j,
						     const struct fencing_cover *cover,
						     const char *node)
{
	struct statement statement = { .name = node, .verb = VERB_CANNOT, .state = "be fenced" };
	if (cover->doubtful)
		statement = (struct statement){ .name = rules_words(j, "fencing of ", node),
						.verb = VERB_MAY,
						.state = "fail" };
	if (cover->doubtful && cover->by_level) {
		statement.why = rules_words(j, "a device in fencing level ", cover->device,
					    " has failed on every eligible node");
	} else if (cover->device != NULL && cover->by_level) {
		statement.why = rules_words(j, "no usable fencing level; a device in level ",
					    cover->device, " is unusable");
	} else if (cover->device != NULL) {
		statement.why = rules_words(j, cover->device, " ", text_or(cover->trouble, ""));
	} else if (!cover->doubtful) {
		statement.why = "no fence device covers it";
		statement.whys = "no fence device covers them";
	}
	return statement;
}

static void configuration_check_node(struct rule_context *j, const struct fencing *fencing,
				     const char *node)
{
	const struct fencing_cover cover = fencing_cover(fencing, node);
	if (cover.fenceable != TRI_FALSE && !cover.doubtful) {
		rules_check_sbd(j, fencing, node);
		return;
	}
	struct problem *p = rules_add(j, THING_NODE, node);
	if (p == NULL)
		return;
	p->said = configuration_describe_cover(j, &cover, node);
	rules_concern(j, p, THING_RESOURCE, cover.device);
	p->evidence = rules_text(j, "cib: %zu %s for %s; pacemaker: none %s", cover.devices,
				 fencing->cib->level_count > 0 ? "fence devices or levels"
							       : "fence devices",
				 node, cover.doubtful ? "is known to work" : "is usable");
	p->command = rules_command(j, "stonith_admin", "--list", node);
	rules_set_cause(j, p, rules_find(&j->resource_problems, cover.device));
	rules_set_cause(j, p, rules_find(&j->disabled, cover.device));
	rules_set_cause(j, p, j->no_quorum);
	rules_set_cause(j, p, j->stop_all);
	if (!cover.doubtful)
		rules_mark_unfenceable(j, node, p->said.why, p->cause);
}

/* Pacemaker starts nothing before there is a fencing device. */
static void configuration_explain_stopped(struct rule_context *j, struct problem *device)
{
	size_t cause = rules_last(j);
	for (size_t i = 0; i < cause && !j->cluster->has_fence_device; i++) {
		if (j->items[i].cause != PROBLEM_NO_CAUSE ||
		    j->items[i].id != PROBLEM_RESOURCE_STOPPED)
			continue;
		device->severity = severity_worse(device->severity, j->items[i].severity);
		rules_set_cause(j, &j->items[i], cause);
		if (j->items[i].cause == cause)
			j->items[i].command = device->command;
	}
}

/* Reports that no fencing device is configured, and nothing else fences. */
static void configuration_none_configured(struct rule_context *j, const struct cib *cib)
{
	struct problem *p = rules_add(j, THING_CLUSTER, "");
	if (p == NULL)
		return;
	bool watchdog = fencing_misses_watchdog(cib);
	if (watchdog) {
		p->said.state = "no node can be fenced";
		p->said.why = "watchdog fencing is configured, but SBD is not running";
		p->evidence = rules_text(
			j, "cib: no stonith resource, %s is set, have-watchdog is not true",
			cib_option_name(j->cluster, "fencing-watchdog-timeout"));
	} else {
		p->said.state = "no fence device is configured";
		p->said.why = "no node can be fenced";
		p->evidence =
			"pacemaker: stonith_enabled=true; cib: no stonith resource, no watchdog";
	}
	p->command = rules_command(j, "stonith_admin", "--list-registered");
	configuration_mark_lost_nodes(j, watchdog ? p->said.why : p->said.state);
	configuration_explain_stopped(j, p);
}

void rule_not_fenceable(struct rule_context *j)
{
	const struct cib *cib = rules_cib(j);
	if (j->pacemaker == NULL || j->pacemaker->node_count == 0 || j->starting ||
	    j->pacemaker->summary.stonith_enabled != TRI_TRUE ||
	    (cib != NULL && fencing_by_watchdog(cib)) || configuration_none_works(j) || cib == NULL)
		return;
	const struct fencing fencing = fencing_find(j->cluster, cib, j->scratch);
	if (!configuration_is_fencing_configured(cib))
		configuration_none_configured(j, cib);
	/* Guests and bundles are fenced by stopping their container. */
	for (size_t i = 0; fencing.count > 0 && i < j->cluster->node_count; i++) {
		const struct pcmk_node *node = j->cluster->nodes[i].pcmk;
		if (node != NULL && node->name != NULL &&
		    (node->type == PCMK_NODE_MEMBER || node->type == PCMK_NODE_REMOTE))
			configuration_check_node(j, &fencing, node->name);
	}
}

static bool configuration_is_left_over(const char *id)
{
	return id != NULL &&
	       (text_has_prefix(id, "cli-ban-") || text_has_prefix(id, "cli-prefer-"));
}

/* The indexes of constraints in the CIB by id. The caller frees the map. */
static struct map configuration_constraint_places(const struct cib *cib)
{
	struct map places = { 0 };
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		if (cib->constraints[i].id != NULL)
			map_add(&places, cib->constraints[i].id, i);
	}
	return places;
}

/* A constraint that ends by itself is only worth knowing; one that has ended has no effect. */
static void configuration_describe_expiry(struct rule_context *j, struct problem *p,
					  const struct cib_constraint *c)
{
	if (c == NULL || c->expires.text == NULL)
		return;
	p->severity = SEVERITY_INFO;
	if (c->expires.ms == CLOCK_UNKNOWN)
		p->said.then = rules_words(j, "it expires at ", c->expires.text);
	else
		p->said.then = rules_words(
			j, c->expires.ms < j->now_ms ? "it expired at " : "it expires at ",
			CLOCK_RFC3339(c->expires.ms));
}

/* crm_resource does not find a node that has gone, nor its constraints. */
static const char *configuration_clear_command(struct rule_context *j, const char *id,
					       const char *resource, const char *node)
{
	const struct cluster_node *known = cluster_node_find(j->cluster, node);
	if (known != NULL && known->pcmk != NULL)
		return rules_command(j, "crm_resource", "--clear", "-r", resource, "-N", node);
	const char *xml = rules_text(j, "<rsc_location id=\"%s\"/>", id);
	return rules_command(j, "cibadmin", "--delete", "--scope=constraints", "--xml-text", xml);
}

/* The state of a banned resource: "it runs on ctl2", "it does not run"; NULL if it has several instances. */
static const char *configuration_place_words(struct rule_context *j, struct problem *p,
					     const char *resource)
{
	size_t i = cluster_resource_first(j->cluster, resource);
	if (i == CLUSTER_NONE || j->pacemaker->resources[i].kind == PCMK_CLONE ||
	    j->pacemaker->resources[i].kind == PCMK_BUNDLE)
		return NULL;
	size_t end = pcmk_subtree_end(j->pacemaker, i);
	for (size_t leaf = i; leaf < end; leaf++) {
		const struct pcmk_resource *r = &j->pacemaker->resources[leaf];
		if (!pcmk_is_leaf(r) || !pcmk_is_running(r) || r->node_count != 1)
			continue;
		rules_concern(j, p, THING_NODE, r->nodes[0]);
		return rules_words(j, "it is running on ", r->nodes[0]);
	}
	return "it is not running";
}

/* A ban may be all that keeps a stale replica from being promoted: the next step is then to fix the replica. */
static void configuration_keep_stale_banned(struct rule_context *j, struct problem *p,
					    const struct pcmk_ban *ban)
{
	size_t unit = cluster_resource_first(j->cluster, ban->resource);
	for (size_t i = 0; unit != CLUSTER_NONE && i < j->cluster->application_count; i++) {
		const struct application *a = &j->cluster->applications[i];
		const struct application_node *part =
			a->unit == unit ? application_on(a, ban->node) : NULL;
		if (part == NULL || !part->out_of_sync)
			continue;
		p->said.then = rules_words(j, "keep it until ", ban->node, " is in sync");
		p->command = a->command;
		p->command_looks = a->command_looks;
	}
}

/* A replica is missing where it is banned. */
static void configuration_explain_replica(struct rule_context *j, const struct pcmk_ban *ban)
{
	const size_t missing = rules_find(&j->application_problems, ban->resource);
	if (!rules_has_code(j, missing, PROBLEM_REPLICATION_DEGRADED) ||
	    ban->promoted_only == TRI_TRUE)
		return;
	const struct application *a =
		FIND_BY(j->cluster->applications, j->cluster->application_count, resource,
			j->items[missing].about.name);
	const struct application_node *replica = a == NULL ? NULL : application_on(a, ban->node);
	if (replica != NULL && replica->copy == COPY_BAD)
		rules_set_cause_to_last(j, missing);
}

static void configuration_add_ban(struct rule_context *j, const struct pcmk_ban *ban,
				  const struct cib_constraint *constraint)
{
	struct problem *p = rules_add_about(
		j, ban->id, (struct thing){ .kind = THING_RESOURCE, .name = ban->resource });
	if (p == NULL)
		return;
	p->said = (struct statement){
		.name = ban->resource,
		.verb = VERB_IS,
		.state = ban->promoted_only == TRI_TRUE ? "banned from promotion" : "banned",
		.place = ban->node,
		.why = "leftover move or ban constraint",
		.then = configuration_place_words(j, p, ban->resource),
	};
	p->evidence = rules_text(j, "pacemaker: ban %s resource=%s node=%s weight=%d", ban->id,
				 ban->resource, ban->node, ban->score);
	p->command = configuration_clear_command(j, ban->id, ban->resource, ban->node);
	configuration_keep_stale_banned(j, p, ban);
	configuration_describe_expiry(j, p, constraint);
	configuration_explain_replica(j, ban);
}

/* A constraint that the status does not list: it prefers a node, or has ended. */
static void configuration_add_constraint(struct rule_context *j, const struct cib_constraint *c)
{
	bool ban = text_has_prefix(c->id, "cli-ban-");
	struct problem *p = rules_add_about(
		j, c->id, (struct thing){ .kind = THING_RESOURCE, .name = c->resource });
	if (p == NULL)
		return;
	p->said = (struct statement){
		.name = c->resource,
		.verb = VERB_IS,
		.state = ban ? "banned" : "pinned",
		.place = c->node,
		.to_place = !ban,
		.why = ban ? "leftover move or ban constraint" : "leftover move constraint",
	};
	p->evidence = rules_text(j, "cib: rsc_location %s rsc=%s node=%s score=%s", c->id,
				 c->resource, c->node, text_or(c->score, "?"));
	p->command = configuration_clear_command(j, c->id, c->resource, c->node);
	configuration_describe_expiry(j, p, c);
}

void rule_leftover_constraint(struct rule_context *j)
{
	const struct cib *cib = rules_cib(j);
	struct map places = configuration_constraint_places(cib);
	for (size_t i = 0; j->pacemaker != NULL && i < j->pacemaker->ban_count; i++) {
		const struct pcmk_ban *ban = &j->pacemaker->bans[i];
		size_t place = map_get(&places, ban->id);
		if (configuration_is_left_over(ban->id) && ban->resource != NULL &&
		    ban->node != NULL)
			configuration_add_ban(j, ban,
					      place == MAP_NONE ? NULL : &cib->constraints[place]);
	}
	map_done(&places);
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		/* A constraint that is among the bans has been added already, and is not added again. */
		if (c->kind == CIB_LOCATION && configuration_is_left_over(c->id) &&
		    c->resource != NULL && c->node != NULL)
			configuration_add_constraint(j, c);
	}
}
