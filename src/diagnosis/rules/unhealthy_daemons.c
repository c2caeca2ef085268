/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the daemon faults on the path (diagnosis/path/daemon_faults.h). */

#include <inttypes.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/daemon_faults.h"
#include "diagnosis/remedy/daemon_fixes.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/service_path.h"
#include "model/bundle.h"
#include "model/datastores/condition_text.h"
#include "model/units/services.h"

#define NAMED_MAX 3

/* Within this time, each host has queried its databases again. */
#define SETTLE_MS 5000

/* A member that is desynced for longer has probably been forgotten. */
#define BACKUP_MS (120 * CLOCK_MINUTE_MS)

/* The daemon faults that make one statement. */
struct unhealthy_group {
	const struct daemon_fault *lead; /* the worst */
	const struct daemon_fault **items;
	size_t count;
	struct names hosts;
	struct names daemons;
};

static bool unhealthy_are_alike(const struct daemon_fault *a, const struct daemon_fault *b)
{
	if (a->kind != b->kind)
		return false;
	if (a->kind->code == PROBLEM_DAEMON_CANNOT_WRITE)
		return a->datastore.host == b->datastore.host &&
		       same_text(daemon_faults_mount(a), daemon_faults_mount(b));
	return a->database == b->database;
}

static struct unhealthy_group unhealthy_gather(struct rule_context *ctx, size_t first,
					       bool *is_taken)
{
	const struct daemon_fault *all = ctx->path->daemon_faults.items;
	const size_t count = ctx->path->daemon_faults.count;
	const char **hosts = arena_array(ctx->arena, count, sizeof(*hosts));
	const char **daemons = arena_array(ctx->arena, count, sizeof(*daemons));
	struct unhealthy_group group = {
		.lead = &all[first],
		.items = arena_array(ctx->scratch, count, sizeof(const struct daemon_fault *)),
		.hosts.items = hosts,
		.daemons.items = daemons,
	};
	for (size_t i = first; i < count; i++) {
		const struct daemon_fault *a = &all[i];
		if (!unhealthy_are_alike(a, &all[first]))
			continue;
		is_taken[i] = true;
		group.items[group.count++] = a;
		if (!text_is_among(hosts, group.hosts.count, a->datastore.host->name))
			hosts[group.hosts.count++] = a->datastore.host->name;
		if (!text_is_among(daemons, group.daemons.count, daemon_faults_name(a)))
			daemons[group.daemons.count++] = daemon_faults_name(a);
		if (a->hits_clients + a->is_grave > group.lead->hits_clients + group.lead->is_grave)
			group.lead = a;
	}
	return group;
}

static const char *unhealthy_resource(struct rule_context *ctx, const struct daemon_fault *a)
{
	if (a->leaf == CLUSTER_NONE)
		return NULL;
	return resource_facts_base(ctx, ctx->pacemaker->resources[a->leaf].id);
}

/* What an operator knows the daemon as: a backend, a resource or a unit. */
static const char *unhealthy_whole(struct rule_context *ctx, const struct daemon_fault *a)
{
	if (a->server != CLUSTER_NONE)
		return ctx->cluster->proxies[a->server].row->proxy;
	if (a->leaf != CLUSTER_NONE)
		return unhealthy_resource(ctx, a);
	if (a->daemon == NULL || a->daemon->unit == NULL)
		return daemon_faults_name(a);
	return service_name(&(struct node_service){ .unit = a->daemon->unit }, ctx->arena);
}

static const char *unhealthy_part(struct rule_context *ctx, const struct daemon_fault *a)
{
	if (a->server != CLUSTER_NONE)
		return proxy_views_server_subject(ctx, ctx->cluster->proxies[a->server].row);
	return rules_words(ctx, unhealthy_whole(ctx, a), "@", a->datastore.host->name);
}

/* A report can be older than a switchover, and those of several hosts arrive one by one. */
static bool unhealthy_is_confirmed(struct rule_context *ctx, const struct unhealthy_group *group)
{
	const struct daemon_fault *lead = group->lead;
	const char *whole = unhealthy_whole(ctx, lead);
	/* Unlike the subject, this stays the same as hosts join the group. */
	const char *key = rules_words(ctx, whole, " ", reason_kind_word(lead->kind->reason));
	bool is_confirmed = lead->hits_clients ? !daemon_faults_may_pass(lead)
					       : daemon_faults_has(lead, DAEMON_FAULT_OK_IN_BACKUP);
	is_confirmed |= ctx->history == NULL || rules_was_reported(ctx, ctx->rule->id, whole);
	for (size_t i = 0; i < group->count && !is_confirmed; i++)
		is_confirmed = rules_was_reported(ctx, ctx->rule->id,
						  unhealthy_part(ctx, group->items[i]));
	if (is_confirmed || rules_settles(ctx, key, SETTLE_MS))
		return true;
	if (lead->server != CLUSTER_NONE)
		rules_hold_for(ctx, (struct entity){ .kind = group->hosts.count > 1 ? ENTITY_BACKEND
										    : ENTITY_SERVER,
						     .name = whole,
						     .node = lead->datastore.host->name,
						     .proxy = whole });
	return false;
}

static struct problem *unhealthy_add_problem(struct rule_context *ctx,
					     const struct unhealthy_group *group)
{
	const struct daemon_fault *a = group->lead;
	const char *whole = unhealthy_whole(ctx, a);
	const char *host = a->datastore.host->name;
	const bool is_whole = group->hosts.count > 1 && rules_added(ctx, whole) == NULL;
	if (a->server != CLUSTER_NONE) {
		const size_t backend =
			ctx->cluster->services[proxy_views_service(ctx, a->server)].backend_row;
		return proxy_views_add_row(ctx, is_whole ? backend : a->server);
	}
	if (a->leaf != CLUSTER_NONE)
		return is_whole ? rules_add(ctx, ENTITY_RESOURCE, whole)
				: rules_add_on_node(ctx, whole, host);
	struct problem *p = rules_add_about(ctx, is_whole ? whole : unhealthy_part(ctx, a),
					    (struct entity){ .kind = ENTITY_NODE, .name = host });
	if (p != NULL)
		p->unit = whole;
	return p;
}

static const char *unhealthy_detail(struct rule_context *ctx, const struct daemon_fault *a)
{
	if (daemon_faults_mount(a) != NULL)
		return rules_words(ctx, daemon_faults_mount(a), " is ",
				   daemon_faults_mount_state(a));
	if (a->condition != NULL)
		return condition_text_detail(a->condition, ctx->arena);
	if (a->kind->reason == REASON_LAGGING)
		return rules_words(
			ctx,
			condition_text_lag(reports_lag(ctx->cluster, a->datastore), ctx->arena),
			" behind");
	return a->primary == NULL ? NULL : rules_words(ctx, "the primary is ", a->primary);
}

static struct statement unhealthy_state(struct rule_context *ctx,
					const struct unhealthy_group *group)
{
	const struct daemon_fault *a = group->lead;
	const char *label = condition_text_label(a->kind->condition);
	struct statement statement = { .name = group->daemons.items[0],
				       .also = { group->daemons.items + 1,
						 group->daemons.count - 1 },
				       .verb = VERB_IS,
				       .state = text_or(a->kind->state, label) };
	/* Here the location is that of the cause, and a headline needs both. */
	if (daemon_faults_has(a, DAEMON_FAULT_HITS_ALL_MEMBERS))
		statement.state =
			rules_words(ctx, statement.state, ": ", text_or(a->kind->cause, label));
	statement.location = group->hosts.items[0];
	statement.also_on = (struct names){ group->hosts.items + 1, group->hosts.count - 1 };
	/* Each side of a partition names the other. */
	if (group->hosts.count == 1 || a->kind->reason != REASON_PARTITIONED)
		statement.why = unhealthy_detail(ctx, a);
	if (a->kind->code == PROBLEM_DAEMON_CANNOT_WRITE)
		statement.state = group->count == 1 && a->daemon->is_only_log_unwritable
					  ? "unable to log"
					  : "unable to write";
	return statement;
}

static void unhealthy_add_reason(struct rule_context *ctx, struct problem *p,
				 const struct unhealthy_group *group)
{
	const struct daemon_fault *a = group->lead;
	const char *host = a->datastore.host->name;
	const char *detail = unhealthy_detail(ctx, a);
	const struct reason reason = { .kind = a->kind->reason,
				       .subject = daemon_faults_mount(a),
				       .node = group->hosts.count == 1 ? host : NULL,
				       .name = daemon_faults_name(a) };
	p->reason = arena_copy(ctx->arena, &reason, 1, sizeof(reason));
	p->evidence = rules_words(ctx, host, ": ", reason.name);
	if (a->datastore.report != NULL)
		p->evidence =
			rules_text(ctx, "%s port=%" PRId64, p->evidence, a->datastore.report->port);
	p->evidence = rules_words(ctx, p->evidence, " state=", reason_kind_word(reason.kind));
	if (detail != NULL)
		p->evidence = rules_words(ctx, p->evidence, " (", detail, ")");
}

static void unhealthy_grade(struct rule_context *ctx, struct problem *p,
			    const struct daemon_fault *a)
{
	if (a->hits_clients) {
		struct hop *hop = path_hop(ctx->path, a->hop);
		if (a->is_grave)
			hop->losing = SEVERITY_CRITICAL;
		if (hop->state != HOP_DOWN)
			p->kind = PROBLEM_LESS;
		grade_by_hop(p, ctx->path, a->hop);
		return;
	}
	const int64_t since_ms = rules_since_ms(ctx, p->id, p->subject);
	const bool is_backup = daemon_faults_has(a, DAEMON_FAULT_OK_IN_BACKUP) &&
			       (since_ms <= 0 || ctx->now_ms - since_ms < BACKUP_MS);
	p->kind = PROBLEM_RISK;
	grade_note(p, is_backup ? GRADE_HARMLESS : GRADE_SERVED);
}

/* Whether a service is that of an unhealthy daemon, calls it, or needs its service. */
static bool unhealthy_is_needed(const struct path *path, uint32_t service,
				const struct daemon_fault *a)
{
	const uint32_t own =
		a->server == CLUSTER_NONE
			? PATH_NONE
			: path_service(path, path->cluster->proxies[a->server].row->proxy);
	PATH_FOREACH_LINK (link, path, service) {
		if (a->hits_clients &&
		    (link->to == own || path_root_cause(path, link->to) == a->hop))
			return true;
	}
	return service == own &&
	       (a->hits_clients ||
		(a->kind->fault == FAULT_NO_DISK && !a->daemon->is_only_log_unwritable &&
		 serving_roles_is_active(&path->cluster->proxies[a->server])));
}

/* Slow requests break no hop, and a daemon that only delays them is not down. */
static void unhealthy_relate_services(struct rule_context *ctx, const struct daemon_fault *a)
{
	struct path *path = ctx->path;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const struct hop *root = path_hop(path, hop->root);
		if (!unhealthy_is_needed(path, *service, a))
			continue;
		const char *name = hop->name;
		if (root->kind == HOP_PROBE)
			name = network_of(ctx->cluster)->probes[root->at].service;
		else if (hop->state == HOP_DOWN &&
			 !(a->hits_clients && service_path_fails_inside(path, *service)))
			continue;
		path_relate(path, hops_get(ctx, HOP_BACKEND, name), NEEDS, a->hop);
	}
}

static void unhealthy_relate_peers(struct rule_context *ctx, const struct problem *p,
				   const struct daemon_fault *a)
{
	/* If no session blocks them, commits may be waiting for a standby. */
	const bool awaits_standby =
		a->kind->condition == DATASTORE_BLOCKED && a->condition->session == 0;
	if (!awaits_standby && !daemon_faults_has(a, DAEMON_FAULT_FROM_PEERS))
		return;
	if (awaits_standby || a->kind->code == PROBLEM_REPLICA_BEHIND)
		hops_relate(ctx, p->hop, FOLLOWS, HOP_RESOURCE, unhealthy_resource(ctx, a));
	hops_relate(ctx, p->hop, FOLLOWS, HOP_CLUSTER, "");
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		if (hops_node_has(ctx, i, PROBLEM_NODE_UNCLEAN))
			path_relate(ctx->path, p->hop, FOLLOWS, hops_node(ctx, i));
	}
}

static void unhealthy_attach(struct rule_context *ctx, struct problem *p,
			     const struct daemon_fault *a)
{
	const char *resource = unhealthy_resource(ctx, a);
	const char *host = a->datastore.host->name;
	rules_concern(ctx, p, ENTITY_NODE, host);
	hops_attach(ctx, p, a->hop);
	unhealthy_relate_services(ctx, a);
	if (resource == NULL)
		return;
	hops_relate(ctx, p->hop, FOLLOWS_PRIMARY, HOP_APPLICATION, resource);
	/* What merely delays writes fails no monitor. */
	if (path_hop(ctx->path, a->hop)->state != HOP_DOWN)
		return;
	const char *guest = bundle_guest(ctx->cluster, pcmk_unit(ctx->pacemaker, a->leaf), host);
	path_relate(ctx->path, hops_get_instance(ctx, resource, text_or(guest, host)), NEEDS,
		    a->hop);
}

static void unhealthy_summarize(struct rule_context *ctx, const struct problem *p,
				const struct unhealthy_group *group)
{
	struct daemon_fault *all = ctx->path->daemon_faults.items;
	const struct datastore_condition *condition = group->lead->condition;
	const char *state =
		condition == NULL ? p->statement.state : condition_text_label(condition->kind);
	const char *summary = rules_words(
		ctx, state, " on ", statement_list_names(&group->hosts, NAMED_MAX, ctx->arena));
	for (size_t i = 0; i < group->count; i++) {
		struct daemon_fault *a = &all[group->items[i] - all];
		a->mark = mark_of_severity(p->severity);
		a->summary = summary;
	}
}

static void unhealthy_report(struct rule_context *ctx, const struct unhealthy_group *group)
{
	struct problem *p = unhealthy_add_problem(ctx, group);
	if (p == NULL)
		return;
	p->statement = unhealthy_state(ctx, group);
	unhealthy_add_reason(ctx, p, group);
	unhealthy_grade(ctx, p, group->lead);
	unhealthy_summarize(ctx, p, group);
	if (p->about.kind != ENTITY_RESOURCE)
		rules_concern(ctx, p, ENTITY_RESOURCE, unhealthy_resource(ctx, group->lead));
	unhealthy_relate_peers(ctx, p, group->lead);
	const bool is_idle = ctx->work.transition == NULL;
	daemon_fixes_add(ctx->cluster, group->lead, is_idle, &p->steps, ctx->arena);
	for (size_t i = 0; i < group->count; i++) {
		unhealthy_attach(ctx, p, group->items[i]);
		if (group->items[i]->datastore.host != group->lead->datastore.host)
			daemon_fixes_add(ctx->cluster, group->items[i], is_idle, &p->steps,
					 ctx->arena);
	}
}

void rule_daemon_faults(struct rule_context *ctx)
{
	const struct daemon_fault *all = ctx->path->daemon_faults.items;
	bool *is_taken =
		arena_array(ctx->scratch, ctx->path->daemon_faults.count, sizeof(*is_taken));
	bool has_changed = false;
	for (size_t i = 0; i < ctx->path->daemon_faults.count; i++) {
		if (is_taken[i] || all[i].kind->code != ctx->rule->id)
			continue;
		const struct unhealthy_group group = unhealthy_gather(ctx, i, is_taken);
		if (unhealthy_is_confirmed(ctx, &group)) {
			unhealthy_report(ctx, &group);
			continue;
		}
		for (size_t k = 0; k < group.count; k++)
			path_hop(ctx->path, group.items[k]->hop)->fault = FAULT_NONE;
		has_changed = true;
	}
	if (has_changed)
		path_solve(ctx->path);
}

void rule_two_primaries(struct rule_context *ctx)
{
	rule_application_class(ctx);
	if (ctx->run.added == 0)
		rule_daemon_faults(ctx);
}
