/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes how the gravest problem affects users, if all sources that show this were read. */

#include <string.h>
#include <sys/param.h>

#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/snapshot.h"
#include "placement/place.h"
#include "rules/context.h"
#include "rules/down_addresses.h"
#include "rules/proxy_views.h"
#include "rules/resource_facts.h"
#include "wording/sentence.h"
#include "wording/unchecked.h"

/* The bytes of names that fit into a line of 80 columns. */
#define NAMES_MOST 42

/* The bytes of a word in block letters on a wall of 80 columns. */
#define WORD_MOST 12

/* The bytes of a line of narrow block letters on a wall of 80 columns, and of 120. */
#define BRIEF_MOST 18
#define WIDE_MOST  30

/* The problem that is listed first. */
static size_t user_impact_worst(const struct rule_context *j)
{
	size_t worst = PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].cause == PROBLEM_NO_CAUSE &&
		    (worst == PROBLEM_NO_CAUSE || j->items[i].severity > j->items[worst].severity))
			worst = i;
	}
	return worst;
}

/* Whether a cause is listed first, alone or with others of the same fault. */
static bool user_impact_is_read_first(const struct rule_context *j, size_t cause)
{
	size_t worst = user_impact_worst(j);
	return cause == worst || (cause != PROBLEM_NO_CAUSE && worst != PROBLEM_NO_CAUSE &&
				  j->items[cause].id == j->items[worst].id);
}

/* Whether a problem is about a part of the requests to a service that is up. */
static bool user_impact_is_of_requests(const struct problem *problem)
{
	return problem->kind == PROBLEM_LOSS &&
	       (problem->of_clients || problem->about.kind == THING_SERVER);
}

/* `problem`: the one that reports the loss, or PROBLEM_NO_CAUSE. */
static void user_impact_add_loss(struct rule_context *j, const char *name, size_t problem)
{
	if (text_is_among(j->losses, MIN(j->loss_count, ARRAY_SIZE(j->losses)), name))
		return;
	if (j->loss_count < ARRAY_SIZE(j->losses))
		j->losses[j->loss_count] = name;
	j->loss_count++;
	j->losses_named = j->losses_named && user_impact_is_read_first(j, rules_root(j, problem));
}

/* The clone or bundle of a primitive, by which losses are named; the primitive itself if it is in none. */
static const char *user_impact_unit_name(const struct rule_context *j, const char *name)
{
	size_t first = cluster_resource_first(j->cluster, name);
	return first == CLUSTER_NONE ? name : rules_unit_id(j, first);
}

/* The name of the loss that a problem reports. The problem of an application names one primitive of a clone. */
static const char *user_impact_lost_name(const struct rule_context *j, size_t problem)
{
	const char *subject = j->items[problem].subject;
	const char *unit = user_impact_unit_name(j, subject);
	return rules_find(&j->application_problems, unit) == problem ? unit : subject;
}

/* Whether a HAProxy has not given its first answer yet. */
static bool user_impact_is_balancer_awaited(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->section == NULL &&
		    source->status.state == FETCH_NEVER)
			return true;
	}
	return false;
}

/* Adds clones that run without a promoted instance, even if no problem reports that yet. */
static void user_impact_find_unled(struct rule_context *j)
{
	for (size_t k = 0; k < j->unit_count; k++) {
		const struct pcmk_resource *r = &j->pacemaker->resources[j->units[k]];
		if (r->promotable == TRI_TRUE &&
		    placement_role(j->cluster, j->units[k], NULL) == PCMK_ROLE_UNPROMOTED)
			user_impact_add_loss(j, rules_id(r),
					     rules_find(&j->not_promoted, rules_id(r)));
	}
}

/* Adds the resources that are down with a lost node: it had their promoted instance, or all of their instances. */
static void user_impact_find_lost(struct rule_context *j)
{
	for (size_t n = 0; n < j->cluster->node_count; n++) {
		const struct cluster_node *node = &j->cluster->nodes[n];
		size_t lost = j->node_lost[n];
		if (lost == PROBLEM_NO_CAUSE || node->pcmk == NULL)
			continue;
		const struct names down = rules_down_with(j, node, NULL);
		/* The problem of a node that was stopped does not name them. */
		size_t telling = j->items[lost].said.missed.count > 0 ? lost : PROBLEM_NO_CAUSE;
		for (size_t i = 0; i < down.count && i <= ARRAY_SIZE(j->losses); i++)
			user_impact_add_loss(j, down.items[i], telling);
		const struct names unled = rules_unled_with(j, node, NULL);
		for (size_t i = 0; i < unled.count && i <= ARRAY_SIZE(j->losses); i++)
			user_impact_add_loss(j, user_impact_unit_name(j, unled.items[i]), lost);
	}
}

/* Adds the resources that Pacemaker reports as down: they move between nodes, or are kept stopped. */
static void user_impact_find_stopped(struct rule_context *j)
{
	for (size_t k = 0; k < j->abnormal_count && j->loss_count <= ARRAY_SIZE(j->losses); k++) {
		const struct pcmk_resource *r = &j->pacemaker->resources[j->abnormal[k]];
		size_t unit = pcmk_unit(j->pacemaker, j->abnormal[k]);
		const char *id = rules_id(&j->pacemaker->resources[unit]);
		if (pacemaker_is_fence_device(r) || rules_is_connection(j, id) ||
		    pcmk_is_running(r) || r->orphaned == TRI_TRUE ||
		    placement_serves(j->cluster, unit))
			continue;
		size_t problem = rules_find(&j->resource_problems, id);
		user_impact_add_loss(j, id,
				     problem == PROBLEM_NO_CAUSE ? rules_find(&j->kept_down, id)
								 : problem);
	}
}

void rules_find_losses(struct rule_context *j)
{
	j->losses_named = true;
	j->losses_known = j->pacemaker_now && j->haproxy_now && !j->starting &&
			  j->no_quorum == PROBLEM_NO_CAUSE && j->unreachable == PROBLEM_NO_CAUSE &&
			  j->corosync_down == PROBLEM_NO_CAUSE && j->pacemaker != NULL &&
			  j->pacemaker->resource_count > 0 &&
			  !user_impact_is_balancer_awaited(j->cluster->snapshot);
	for (size_t i = 0; i < j->count && j->losses_known; i++) {
		const struct problem *p = &j->items[i];
		j->losses_known = p->severity < SEVERITY_UNKNOWN || p->kind < PROBLEM_DOUBT;
		if (p->kind == PROBLEM_LOSS && p->severity >= SEVERITY_WARNING &&
		    !user_impact_is_of_requests(p) && p->about.kind != THING_CLUSTER &&
		    !rules_is_connection(j, subject_resource(&p->about)) &&
		    j->loss_count <= ARRAY_SIZE(j->losses))
			user_impact_add_loss(j, user_impact_lost_name(j, i), i);
	}
	if (!j->losses_known)
		return;
	user_impact_find_lost(j);
	user_impact_find_stopped(j);
	user_impact_find_unled(j);
}

/* Names the losses; NULL: the gravest problem does not report them, or they do not fit into a line. */
static const char *user_impact_loss_names(struct rule_context *j)
{
	if (!j->losses_named || j->loss_count > ARRAY_SIZE(j->losses))
		return NULL;
	const struct names names = { j->losses, j->loss_count };
	const char *words = sentence_names_words(&names, j->loss_count, j->arena);
	return strlen(words) > NAMES_MOST ? NULL : words;
}

/* Resources without a promoted instance, since it was on a lost node. An unclean node that is online still has its own. */
static struct names user_impact_find_unwritten(struct rule_context *j)
{
	struct names names = { .count = 0 };
	for (size_t n = 0; n < j->cluster->node_count && names.count == 0; n++) {
		const struct cluster_node *node = &j->cluster->nodes[n];
		if (j->node_lost[n] != PROBLEM_NO_CAUSE && node->pcmk != NULL &&
		    node->pcmk->online != TRI_TRUE)
			names = rules_unled_with(j, node, NULL);
	}
	return names;
}

/* As many names as fit into a line, and the number of the others. */
static const char *user_impact_fitting_names(struct rule_context *j, const struct names *names)
{
	size_t named = MIN(names->count, NAMES_MOST / strlen("a, "));
	const char *words = sentence_names_words(names, named, j->arena);
	while (strlen(words) > NAMES_MOST && named > 1)
		words = sentence_names_words(names, --named, j->arena);
	return words;
}

/* The services that nobody reaches, or may reach, with the word that tables have for them. NULL: none. Each HAProxy has the same ones. */
static const char *user_impact_unreached_words(struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	const char **items = arena_array(j->arena, c->service_count + 1, sizeof(*items));
	struct names names = { items, 0 };
	const char *instance = NULL;
	uint8_t worst = REACH_WELL;
	for (size_t i = 0; j->reaches != NULL && i < c->service_count; i++)
		worst = j->reaches[i] > worst ? j->reaches[i] : worst;
	for (size_t i = 0; worst != REACH_WELL && i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (j->reaches[i] != worst || (instance != NULL && instance != s->instance))
			continue;
		instance = s->instance;
		items[names.count++] = s->name;
	}
	if (names.count == 0)
		return NULL;
	const char *verb = worst == REACH_UNSURE ? " may be" : names.count == 1 ? " is" : " are";
	const char *who = user_impact_fitting_names(j, &names);
	size_t all = 0;
	for (size_t i = 0; i < c->service_count; i++)
		all += c->services[i].instance == instance;
	const char *unsure = names.count == all && all > 1 ? "ALL SERVICES DOWN?" : "SERVICE DOWN?";
	j->users_brief = worst == REACH_UNSURE ? unsure : "SERVICES DOWN";
	const char *counted = rules_words(j, names.count == all ? "all " : "",
					  rules_count(j, names.count), " services");
	if (worst == REACH_UNSURE && names.count > 1)
		j->users_wide = rules_words(j, counted, " may be down");
	j->users_short = rules_words(j, names.count > 2 ? counted : who, verb, " unreachable");
	/* "All" says more than some of the names. */
	if (names.count == all && all > 1 &&
	    strlen(sentence_names_words(&names, all, j->scratch)) > NAMES_MOST)
		who = counted;
	return rules_words(j, who, verb, " unreachable");
}

/* The service behind an address may be up, unless it is a database that takes no writes. */
static const char *user_impact_address_words(struct rule_context *j)
{
	const char *id = rules_id(&j->pacemaker->resources[j->address]);
	const char *address =
		j->addresses_down > 1 ? NULL : text_or(rules_address(j, j->address), id);
	bool is_short = address != NULL && strlen(address) <= WORD_MOST;
	j->users_brief = rules_words(j, is_short ? address : "VIP", " DOWN");
	const char *unreached = user_impact_unreached_words(j);
	const struct names unwritten = user_impact_find_unwritten(j);
	const char *unwritable = rules_unwritable(j, &unwritten);
	const char *also = unwritable == NULL ? "" : rules_words(j, "; ", unwritable);
	const struct names down =
		j->cut_off.count > 0 ? j->cut_off : (struct names){ &address, address != NULL };
	const char *way = down.count == 0 ? "several VIPs" : user_impact_fitting_names(j, &down);
	if (unreached != NULL)
		return rules_words(j, unreached, down.count == 1 ? ": VIP " : ": ", way,
				   down.count == 1 ? " is down" : " are down", also);
	if (address == NULL)
		return rules_words(j, "several VIPs are unreachable", also);
	return rules_words(j, "clients cannot reach ", address, also);
}

static bool user_impact_has_problem(const struct rule_context *j, enum problem_code code)
{
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].id == code)
			return true;
	}
	return false;
}

/* Next to a critical problem "all is up" would be a contradiction: adds the event that the cluster would not survive. */
static const char *user_impact_danger_words(const struct rule_context *j,
					    const struct problem *worst)
{
	if (worst->severity < SEVERITY_CRITICAL)
		return "";
	if (user_impact_has_problem(j, PROBLEM_QUORUM_MARGIN))
		return ", but losing one more node may stop them all";
	if (user_impact_has_problem(j, PROBLEM_FENCING_FAILED))
		return ", but if a node is lost, its resources may not fail over";
	return user_impact_has_problem(j, PROBLEM_NODE_OFFLINE) ? ", but on fewer nodes"
								: " so far";
}

/* Whether a node or resource is in maintenance, where Pacemaker does not monitor. */
static bool user_impact_is_unwatched(const struct rule_context *j)
{
	if (j->maintenance_mode != PROBLEM_NO_CAUSE ||
	    user_impact_has_problem(j, PROBLEM_NODE_MAINTENANCE))
		return true;
	for (size_t k = 0; k < j->abnormal_count; k++) {
		if (j->pacemaker->resources[j->abnormal[k]].maintenance == TRI_TRUE)
			return true;
	}
	return false;
}

/* Resources that users may miss for a moment; NULL: none moves. Those that are being stopped on purpose do not count: users
 * miss them for longer. */
static const char *user_impact_moving_words(struct rule_context *j)
{
	const char *moving[ARRAY_SIZE(j->losses)];
	size_t count = 0;
	for (size_t k = 0; k < j->abnormal_count && count < ARRAY_SIZE(moving); k++) {
		size_t i = j->abnormal[k];
		const char *id = rules_base(j, j->pacemaker->resources[i].id);
		bool again = count > 0 && same_text(moving[count - 1], id);
		if (id != NULL && !again && j->pacemaker->resources[i].role >= PCMK_ROLE_STARTING &&
		    !pcmk_is_kept_stopped(j->pacemaker, i))
			moving[count++] = id;
	}
	if (count == 0)
		return NULL;
	const struct names names = { moving, count };
	const char *words = sentence_names_words(&names, count, j->arena);
	return count == ARRAY_SIZE(moving) || strlen(words) > NAMES_MOST
		       ? "services may be down while resources start or move"
		       : rules_words(j, words, " may be down briefly");
}

/* A database serves nobody until its takeover ends, though Pacemaker may call it promoted already. NULL: there is no such one. */
static const struct application *user_impact_find_takeover(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		bool promotes = false;
		bool serves = false;
		for (size_t k = 0; a->class == APPLICATION_TRANSITIONAL && k < a->part_count; k++) {
			promotes = promotes || a->nodes[a->parts[k]].role == APPLICATION_PROMOTING;
			serves = serves || a->nodes[a->parts[k]].copy == COPY_SERVES;
		}
		if (promotes && !serves)
			return a;
	}
	return NULL;
}

/* The offline node to which HAProxy still sends clients of a service, or NULL. */
static const struct cluster_node *user_impact_unchecked_node(const struct cluster *c,
							     const struct cluster_service *service)
{
	for (size_t i = 0; service->servers_no_check > 0 && i < service->servers_total; i++) {
		const struct cluster_proxy *server = &c->proxies[service->first_server + i];
		if (rules_is_unchecked_and_gone(c, server))
			return &c->nodes[server->node];
	}
	return NULL;
}

static bool user_impact_has_unchecked(const struct cluster *c)
{
	for (size_t i = 0; i < c->service_count; i++) {
		if (user_impact_unchecked_node(c, &c->services[i]) != NULL)
			return true;
	}
	return false;
}

/* Describes the services of which some requests go to a node that has gone. NULL: there is none. Each HAProxy has the same ones. */
static const char *user_impact_unchecked_words(struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	const char **items = arena_array(j->arena, c->service_count + 1, sizeof(*items));
	struct names names = { items, 0 };
	const char *instance = NULL;
	const char *where = NULL;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		const struct cluster_node *node = user_impact_unchecked_node(c, s);
		if (node == NULL || (instance != NULL && instance != s->instance))
			continue;
		instance = s->instance;
		where = where == NULL || where == node->name ? node->name : "offline nodes";
		items[names.count++] = s->name;
	}
	if (names.count == 0)
		return NULL;
	const char *who = user_impact_fitting_names(j, &names);
	const char *named = rules_words(j, who, " MAY FAIL");
	j->users_brief = strlen(named) <= BRIEF_MOST ? named : "REQUESTS MAY FAIL";
	j->users_wide = rules_words(j, who, " REQUESTS MAY FAIL");
	j->users_short = rules_words(j, "requests to ", who, " may be failing");
	return rules_words(j, j->users_short,
			   names.count == 1 ? ": its server on " : ": their servers on ", where,
			   names.count == 1 ? " has no health check" : " have no health checks");
}

/* The services of the first HAProxy that has any: those with a server that passes its checks, or those that it calls up only because
 * it checks none. */
static struct names user_impact_find_up(struct rule_context *j, bool is_checked)
{
	const struct cluster *c = j->cluster;
	const char **items = arena_array(j->arena, c->service_count + 1, sizeof(*items));
	struct names names = { items, 0 };
	const char *instance = NULL;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		const bool fits = is_checked ? s->servers_up > 0
					     : s->servers_up == 0 && s->servers_no_check > 0;
		if (!fits || (instance != NULL && instance != s->instance))
			continue;
		instance = s->instance;
		items[names.count++] = s->name;
	}
	return names;
}

/* In maintenance only HAProxy's checks see a failure, so it matters which services have none. */
static const char *user_impact_unwatched_words(struct rule_context *j,
					       const struct names *unchecked)
{
	const struct names up = user_impact_find_up(j, true);
	if (up.count == 0)
		return "unknown: no service has a health check";
	return rules_words(j, user_impact_fitting_names(j, &up),
			   up.count == 1 ? " is up; " : " are up; ",
			   unchecked->count == 1 ? "service " : "services ",
			   user_impact_fitting_names(j, unchecked),
			   unchecked->count == 1 ? " has" : " have", " no health check");
}

/* Describes the services if nothing is lost. */
static const char *user_impact_all_up_words(struct rule_context *j, const struct problem *worst)
{
	const struct cluster *c = j->cluster;
	const struct names unchecked = user_impact_find_up(j, false);
	const bool is_checked = unchecked.count == 0;
	const char *up = is_checked ? "every service is up" : "every checked service is up";
	if (user_impact_is_unwatched(j) && !is_checked)
		return user_impact_unwatched_words(j, &unchecked);
	if (user_impact_is_unwatched(j))
		return c->service_count > 0 ? rules_words(j, "HAProxy reports that ", up)
					    : "every resource was running when last monitored";
	if (is_checked && user_impact_has_problem(j, PROBLEM_QUORUM_MARGIN) &&
	    worst->id == PROBLEM_NODE_OFFLINE) {
		j->users_brief = "UP, NO REDUNDANCY";
		j->users_wide = "SERVICES UP, NO SPARE NODE";
		j->users_brief_warns = true;
	}
	return rules_words(j, c->service_count > 0 ? up : "every resource is running",
			   user_impact_danger_words(j, worst));
}

/* How sure it is that clients fail. */
enum impact_certainty { IMPACT_POSSIBLE, IMPACT_LIKELY, IMPACT_CERTAIN };

/* Users come through an address, to the HAProxy of the node that has it. NULL: that node is not known. Of several addresses
 * any may be the backend's. */
static const char *user_impact_address_view_words(struct rule_context *j, const char *name,
						  size_t read, enum impact_certainty *certainty)
{
	const struct cluster *c = j->cluster;
	const struct cluster_vip *only = NULL;
	size_t count = 0;
	for (size_t i = 0; i < c->vip_count; i++) {
		if (c->vips[i].node == CLUSTER_NONE || c->vips[i].again)
			continue;
		only = &c->vips[i];
		count++;
	}
	if (count == 1 && only->node == read) {
		*certainty = IMPACT_CERTAIN;
		j->users_brief = "CLIENTS FAIL";
		return rules_words(j, "clients connect through ", c->nodes[read].name, " (",
				   only->address, ") and cannot use ", name);
	}
	return count != 1 || !rules_is_balancer_on(c, only->node)
		       ? NULL
		       : rules_words(j, "only ", c->nodes[only->node].name,
				     " can show whether users reach ", name, ": ", only->address,
				     " is there");
}

static bool user_impact_do_servers_refuse(const struct rule_context *j)
{
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].id == PROBLEM_BACKEND_DOWN &&
		    !rules_do_servers_refuse(j, &j->items[i]))
			return false;
	}
	return true;
}

/* Each HAProxy has its own view of the servers: a backend that is down in one may be up in others that were not read. NULL:
 * all were read. */
static const char *user_impact_unread_words(struct rule_context *j, const struct problem *worst,
					    const char *losses, enum impact_certainty *certainty)
{
	const struct cluster *c = j->cluster;
	size_t others = unchecked_count_haproxies(j->cluster);
	if (worst->id != PROBLEM_BACKEND_DOWN || others == 0)
		return NULL;
	size_t node = c->instance_count == 1 ? c->instances[0].node : CLUSTER_NONE;
	const char *down = j->loss_count == 1 ? worst->subject : losses;
	j->users_brief = "CLIENTS FAIL?";
	const char *way = node == CLUSTER_NONE
				  ? NULL
				  : user_impact_address_view_words(j, down, node, certainty);
	if (way != NULL)
		return way;
	if (user_impact_do_servers_refuse(j)) {
		*certainty = IMPACT_LIKELY;
		j->users_brief = "CLIENTS FAIL";
		j->users_short = "probably unavailable";
		return rules_text(j,
				  "%s %s probably unavailable: the servers are failing their "
				  "health checks; %zu other HAProxy instance%s not monitored",
				  down, j->loss_count == 1 ? "is" : "are", others,
				  others == 1 ? "" : "s");
	}
	return rules_text(j,
			  "clients of %s cannot use %s; %zu other HAProxy instance%s not monitored",
			  node == CLUSTER_NONE ? "a monitored HAProxy"
					       : rules_text(j, "%s's HAProxy", c->nodes[node].name),
			  down, others, others == 1 ? "" : "s");
}

/* New clients of a full HAProxy wait until their program gives up. NULL: it is another problem, or the HAProxy has no
 * backends. */
static const char *user_impact_full_words(struct rule_context *j, const struct problem *worst)
{
	const struct cluster *c = j->cluster;
	const char *instance = worst->haproxy;
	if (worst->id != PROBLEM_HAPROXY_FULL || instance == NULL)
		return NULL;
	const char **items = arena_array(j->arena, c->service_count + 1, sizeof(*items));
	struct names names = { items, 0 };
	for (size_t i = 0; i < c->service_count; i++) {
		if (strcmp(c->services[i].instance, instance) == 0)
			items[names.count++] = c->services[i].name;
	}
	if (names.count == 0)
		return NULL;
	j->users_short = j->users_wide = "new clients wait or fail";
	return rules_words(j, "new connections to ", user_impact_fitting_names(j, &names),
			   " wait or fail");
}

/* A clone has lost its instance on `down`. Whether that was the primary is the first question. */
static const char *user_impact_rest_words(struct rule_context *j, const char *id, const char *down)
{
	size_t unit = cluster_resource_first(j->cluster, id);
	for (size_t n = 0; unit != CLUSTER_NONE && n < j->cluster->node_count; n++) {
		const char *node = j->cluster->nodes[n].name;
		if (same_text(node, down) ||
		    placement_role(j->cluster, unit, node) != PCMK_ROLE_PROMOTED)
			continue;
		j->users_brief = j->users_short = "primary is up";
		if (rules_has_code(j, rules_find(&j->application_problems, id),
				   PROBLEM_DATA_UNPROTECTED))
			j->users_wide = j->users_short = "primary up, no failover";
		return rules_words(j, "still available: the primary is running on ", node);
	}
	return rules_words(j, id, " is still running on another node");
}

/* The second headline of the wall. "All else" needs a first one that has the name of all that is lost. */
static const char *user_impact_loss_brief(struct rule_context *j, const struct problem *worst,
					  const char *names)
{
	if (j->loss_count > 1)
		return rules_text(j, "%zu AFFECTED", j->loss_count);
	if (same_text(worst->said.name, names))
		return "ALL ELSE UP";
	return strlen(names) + strlen(" HIT") <= WORD_MOST ? rules_words(j, names, " HIT")
							   : "1 AFFECTED";
}

/* Several services are only counted in the first headline of the wall: the second one names as many as fit, "web, api +1". */
static void user_impact_name_services(struct rule_context *j, bool is_sure)
{
	const char *list = j->losses[0];
	/* The second headline has the names, so the first one can say which layer has failed. */
	if (user_impact_do_servers_refuse(j))
		j->cause_brief = "SERVERS REFUSE";
	const char *state = is_sure ? " DOWN" : " LIKELY DOWN";
	for (size_t named = 1; named <= j->loss_count; named++) {
		size_t rest = j->loss_count - named;
		const char *words = rest == 0 ? list : rules_text(j, "%s +%zu", list, rest);
		if (strlen(words) <= BRIEF_MOST)
			j->users_brief = words;
		if (strlen(words) + strlen(state) <= WIDE_MOST)
			j->users_wide = rules_words(j, words, state);
		list = rest == 0 ? list : rules_words(j, list, ", ", j->losses[named]);
	}
}

/* Describes losses that the gravest problem names. */
static const char *user_impact_loss_words(struct rule_context *j, const struct problem *worst,
					  const char *names)
{
	enum impact_certainty certainty = IMPACT_POSSIBLE;
	const char *unread = user_impact_unread_words(j, worst, names, &certainty);
	/* A doubt keeps its question mark. */
	if (certainty != IMPACT_POSSIBLE && j->loss_count > 1)
		user_impact_name_services(j, certainty == IMPACT_CERTAIN);
	if (unread != NULL)
		return unread;
	/* This problem has a place only if its clone runs elsewhere. */
	if (j->loss_count == 1 && worst->id == PROBLEM_RESOURCE_STOPPED &&
	    worst->said.place != NULL && rules_all_run(j))
		return user_impact_rest_words(j, names, worst->said.place);
	j->users_brief = user_impact_loss_brief(j, worst, names);
	if (j->loss_count > 1)
		return rules_words(j, "only these are affected: ", names);
	return rules_words(j, "only ", names, " is affected");
}

/* The service of a problem about requests: "web" for the server "web/node1". */
static const char *user_impact_service_of(const struct problem *problem)
{
	return text_or(problem->about.proxy, problem->subject);
}

/* The services that are up and lose requests. */
static struct names user_impact_find_failing(struct rule_context *j)
{
	const char **items = arena_array(j->arena, j->count + 1, sizeof(*items));
	struct names names = { items, 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < j->count; i++) {
		const struct problem *p = &j->items[i];
		if (p->severity < SEVERITY_WARNING || !user_impact_is_of_requests(p))
			continue;
		const char *service = user_impact_service_of(p);
		if (!text_is_among(j->losses, MIN(j->loss_count, ARRAY_SIZE(j->losses)), service) &&
		    map_add(&seen, service, 0))
			items[names.count++] = service;
	}
	map_done(&seen);
	return names;
}

const uint8_t *rules_request_losses(struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	struct map gravest = { 0 }; /* severities by backend */
	uint8_t *losses = NULL;
	for (size_t i = 0; i < j->count; i++) {
		const struct problem *p = &j->items[i];
		if (!user_impact_is_of_requests(p) && p->id != PROBLEM_SERVER_FAILS_REQUESTS)
			continue;
		const char *service = user_impact_service_of(p);
		if (map_add_or_get(&gravest, service, p->severity) < p->severity)
			map_set(&gravest, service, p->severity);
		if (losses == NULL)
			losses = arena_array(j->arena, c->service_count + 1, sizeof(*losses));
	}
	for (size_t i = 0; losses != NULL && i < c->service_count; i++) {
		const size_t severity = map_get(&gravest, c->services[i].backend);
		losses[i] = severity == MAP_NONE ? SEVERITY_OK : (uint8_t)severity;
	}
	map_done(&gravest);
	return losses;
}

/* Whether a service has a server on the node that is still in use, and whose checks fail. */
static bool user_impact_is_failing_on(const struct cluster *c, const struct cluster_node *node,
				      const char *service)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		if (server->failing && strcmp(server->row->proxy, service) == 0)
			return true;
	}
	return false;
}

/* Whether an offline node explains the lost requests of all services, and HAProxy's checks are about to notice it. */
static bool user_impact_is_being_dropped(struct rule_context *j, const struct cluster_node *node)
{
	if (node == NULL || node->pcmk == NULL || node->pcmk->online != TRI_FALSE)
		return false;
	const size_t lost = j->node_lost[node - j->cluster->nodes];
	for (size_t i = 0; i < j->count; i++) {
		const struct problem *p = &j->items[i];
		if (p->severity >= SEVERITY_WARNING && user_impact_is_of_requests(p) &&
		    (rules_root(j, i) != lost ||
		     !user_impact_is_failing_on(j->cluster, node, user_impact_service_of(p))))
			return false;
	}
	return true;
}

/* Describes services that lose requests. NULL: there is none, or the gravest problem says it. */
static const char *user_impact_failing_words(struct rule_context *j, const struct problem *worst,
					     const struct names *failing)
{
	if (failing->count == 0 || worst->of_clients)
		return NULL;
	const char *lose =
		failing->count == 1 ? " is losing some requests" : " are losing some requests";
	const char *counted = failing->count == 1 ? failing->items[0]
						  : rules_text(j, "%zu services", failing->count);
	const char *first = sentence_names_words(failing, 1, j->arena);
	const char *who = user_impact_fitting_names(j, failing);
	j->users_brief = "SOME REQUESTS FAIL";
	j->users_wide = rules_words(j, counted, lose);
	j->users_short = rules_words(j, first, lose);
	const struct cluster_node *node =
		cluster_node_find(j->cluster, subject_node(&worst->about));
	if (!user_impact_is_being_dropped(j, node))
		return rules_words(j, who, lose);
	j->users_short = rules_words(j, j->users_short, "; wait for HAProxy");
	return rules_words(j, who, lose, "; wait for HAProxy to drop ", node->name);
}

/* Describes the losses of all problems together, without "only": the gravest one does not explain all of them, or there may be more. */
static const char *user_impact_at_least_words(struct rule_context *j, const struct names *failing)
{
	/* The search for losses ends when `losses` is full. */
	const bool has_more = j->loss_count > ARRAY_SIZE(j->losses);
	const struct names known = { j->losses, MIN(j->loss_count, ARRAY_SIZE(j->losses)) };
	const char *who = has_more ? rules_words(j, j->losses[0], " and many more")
				   : user_impact_fitting_names(j, &known);
	const char *hit = rules_words(j, j->losses[0], " HIT");
	j->users_brief = has_more || failing->count > 0 ? "SEVERAL AFFECTED"
			 : j->loss_count > 1         ? rules_text(j, "%zu AFFECTED", j->loss_count)
			 : strlen(hit) <= BRIEF_MOST ? hit
						     : "1 AFFECTED";
	return rules_words(j, "at least ", who, j->loss_count == 1 ? " is" : " are", " affected",
			   failing->count > 0 ? ", and some requests fail" : "");
}

const char *rules_users_words(struct rule_context *j, const struct problem *worst)
{
	if (j->users_unknown != NULL)
		return j->users_unknown;
	const char *full = user_impact_full_words(j, worst);
	j->users_brief = full != NULL ? "CLIENTS WAIT/FAIL" : NULL;
	if (full != NULL)
		return full;
	if (worst->severity < SEVERITY_WARNING || !j->pacemaker_now || j->may_run_unseen ||
	    j->no_quorum != PROBLEM_NO_CAUSE)
		return NULL;
	if (j->addresses_down > 0)
		return user_impact_address_words(j);
	if (!j->losses_known)
		return NULL;
	const struct names failing = user_impact_find_failing(j);
	const char *names = j->clients_lose || failing.count > 0 ? NULL : user_impact_loss_names(j);
	if (names == NULL && j->loss_count == 0)
		return user_impact_failing_words(j, worst, &failing);
	if (names == NULL || (j->loss_count > 0 && (user_impact_is_unwatched(j) ||
						    user_impact_has_unchecked(j->cluster))))
		return user_impact_at_least_words(j, &failing);
	if (j->loss_count > 0)
		return user_impact_loss_words(j, worst, names);
	const struct application *taken_over = user_impact_find_takeover(j->cluster);
	bool all_run = taken_over == NULL && rules_all_run(j);
	j->users_brief = all_run ? "ALL STILL UP" : "SHORT OUTAGE";
	if (all_run && worst->id == PROBLEM_MAINTENANCE_MODE) {
		j->users_brief = "UP, FAILOVER OFF";
		j->users_wide = "NO OUTAGE SEEN, FAILOVER OFF";
	}
	const struct application *a =
		worst->about.kind != THING_APPLICATION
			? NULL
			: FIND_BY(j->cluster->applications, j->cluster->application_count, resource,
				  worst->about.name);
	if (all_run && a != NULL && a->class == APPLICATION_UNPROTECTED &&
	    !user_impact_is_unwatched(j)) {
		/* The short form of its problem does not name the application. */
		const bool is_short = strlen(a->label) <= strlen("SAP HANA");
		j->users_brief =
			is_short ? rules_words(j, a->label, " UP, NO SPARE") : "UP, NO FAILOVER";
		j->users_wide = rules_words(j, a->label, " UP, NO FAILOVER");
		j->users_short = "no outage so far";
		return rules_words(j, "not affected so far: ", a->title, " is still available");
	}
	if (taken_over != NULL)
		return rules_words(j, taken_over->title, " is down until the takeover completes");
	if (!all_run)
		return user_impact_moving_words(j);
	const char *unchecked = user_impact_unchecked_words(j);
	return unchecked != NULL ? unchecked : user_impact_all_up_words(j, worst);
}
