/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Combines what several HAProxy instances report about the same server into one problem. */

#include "diagnosis/rules/proxy_views.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/callers.h"
#include "diagnosis/path/daemon_faults.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/wording/unchecked.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/units/services.h"
#include "model/units/triage.h"
#include "model/visibility.h"

/* Instances that a text names before it only counts. */
#define INSTANCES_NAMED 3

/* HAProxys that are lost at once have had their last polls within this time. If all are lost, one
 * that was lost earlier stays outdated, or a fault that has long been over would return. */
#define LOST_TOGETHER_MS 5000

static const char *proxy_views_reason(struct rule_context *ctx, size_t row)
{
	const struct cluster_proxy *proxy = &ctx->cluster->proxies[row];
	char reason[SERVER_REASON_SIZE];
	server_reason(proxy->row, proxy->state, reason);
	return reason[0] == '\0' ? "" : arena_strdup(ctx->arena, reason); /* a problem keeps it */
}

static struct row_group proxy_views_first_row_group(struct rule_context *ctx, const char *subject,
						    size_t row)
{
	return (struct row_group){
		.subject = subject,
		.row = row,
		.count = 1,
		.instances = ctx->cluster->proxies[row].instance,
		.reason = proxy_views_reason(ctx, row),
	};
}

/* When an HAProxy was last read, or INT64_MAX if one still is. */
static int64_t proxy_views_find_latest_ms(const struct snapshot *snapshot)
{
	int64_t latest_ms = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->instance != NULL && visibility_was_ever_seen(source))
			latest_ms = MAX(latest_ms, visibility_is_lost(source)
							   ? source->status.confirmed_ms
							   : INT64_MAX);
	}
	return latest_ms;
}

void proxy_views_find_outdated(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	if (ctx->haproxy_now)
		return;
	const int64_t latest_ms = proxy_views_find_latest_ms(c->snapshot);
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->instance != NULL && visibility_is_lost(source) &&
		    source->status.confirmed_ms < latest_ms - LOST_TOGETHER_MS)
			map_add(&ctx->haproxy.outdated, source->instance, i);
	}
	for (size_t i; slices_next(&ctx->slices, c->proxy_count, &i);) {
		const struct cluster_proxy *proxy = &c->proxies[i];
		if (proxy->service == 0 &&
		    map_get(&ctx->haproxy.outdated, proxy->instance) == MAP_NONE)
			map_add(&ctx->haproxy.current, proxy->row->proxy, i);
	}
}

bool proxy_views_is_outdated(const struct rule_context *ctx, const struct cluster_proxy *proxy)
{
	return !ctx->haproxy_now && map_get(&ctx->haproxy.outdated, proxy->instance) != MAP_NONE &&
	       map_get(&ctx->haproxy.current, proxy->row->proxy) != MAP_NONE;
}

static bool proxy_views_have_same_reason(const struct cluster_proxy *a,
					 const struct cluster_proxy *b)
{
	return a->state != NULL && b->state != NULL && a->state->admin == b->state->admin &&
	       a->row->state == b->row->state &&
	       (a->row->numbers[HAP_UWEIGHT] == 0) == (b->row->numbers[HAP_UWEIGHT] == 0);
}

void proxy_views_group(struct rule_context *ctx, struct row_groups *groups, const char *subject,
		       size_t row)
{
	const char *instance = ctx->cluster->proxies[row].instance;
	size_t known = map_get(&groups->subjects, subject);
	if (proxy_views_is_outdated(ctx, &ctx->cluster->proxies[row]))
		return;
	if (known == MAP_NONE) {
		groups->items = arena_grow(ctx->scratch, groups->items, groups->count, &groups->cap,
					   sizeof(*groups->items));
		map_add(&groups->subjects, subject, groups->count);
		groups->items[groups->count++] = proxy_views_first_row_group(ctx, subject, row);
		return;
	}
	struct row_group *s = &groups->items[known];
	if (s->count < INSTANCES_NAMED)
		s->instances = arena_printf(ctx->scratch, "%s, %s", s->instances, instance);
	else if (s->count == INSTANCES_NAMED)
		s->instances = arena_printf(ctx->scratch, "%s …", s->instances);
	if (!proxy_views_have_same_reason(&ctx->cluster->proxies[s->row],
					  &ctx->cluster->proxies[row]))
		s->reason = "";
	s->count++;
}

const struct row_group *proxy_views_group_most(struct rule_context *ctx, struct row_groups *groups,
					       const char *subject, size_t row, size_t amount)
{
	size_t known = map_get(&groups->subjects, subject);
	if (proxy_views_is_outdated(ctx, &ctx->cluster->proxies[row]) ||
	    (known != MAP_NONE && amount < groups->items[known].amount))
		return NULL;
	if (known != MAP_NONE && amount > groups->items[known].amount)
		groups->items[known] = proxy_views_first_row_group(ctx, subject, row);
	else
		proxy_views_group(ctx, groups, subject, row);
	struct row_group *s = &groups->items[map_get(&groups->subjects, subject)];
	s->amount = amount;
	return s;
}

const char *proxy_views_seen_in(struct rule_context *ctx, const struct row_group *group)
{
	return group->count < ctx->cluster->instance_count
		       ? rules_words(ctx, "seen by HAProxy ", group->instances)
		       : NULL;
}

const struct remedy_step *proxy_views_look(struct rule_context *ctx, const char *instance,
					   const char *const *words, size_t count)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_instance *read =
		FIND_BY(c->instances, c->instance_count, name, instance);
	if (read != NULL && read->node != CLUSTER_NONE)
		return advice_look(ctx->arena, c->nodes[read->node].name, words, count);
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (same_text(source->instance, instance) && same_text(source->kind, "unix"))
			return advice_look(ctx->arena, NULL, words, count);
	}
	return NULL;
}

const struct remedy_step *proxy_views_clients_step(struct rule_context *ctx, const char *instance)
{
	return proxy_views_look(ctx, instance, REMEDY_WORDS("ss", "-tn"));
}

const char *proxy_views_only_here(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	if (c->instance_count != 1 || c->instances[0].node == CLUSTER_NONE ||
	    unchecked_count_haproxies(ctx->cluster) == 0)
		return "";
	return rules_words(ctx, " in ", c->nodes[c->instances[0].node].name, "'s HAProxy");
}

const char *proxy_views_evidence(struct rule_context *ctx, const struct cluster_proxy *proxy,
				 const char *what, int64_t some, int64_t all)
{
	return rules_text(ctx, "HAProxy on %s: %s/%s %" PRId64 " of %" PRId64 " %s",
			  proxy->instance, proxy->row->proxy, proxy->row->name, some,
			  MAX(some, all), what);
}

/* Not by rules_words(): there may be thousands, and it cuts long names, which must stay unique. */
static const char *proxy_views_name_server(const struct hap_row *row, struct arena *arena)
{
	size_t proxy_len = strlen(row->proxy);
	size_t name_size = strlen(row->name) + 1;
	char *subject = arena_array_raw(arena, proxy_len + 1 + name_size, 1);
	memcpy(subject, row->proxy, proxy_len);
	subject[proxy_len] = '/';
	memcpy(subject + proxy_len + 1, row->name, name_size);
	return subject;
}

const char *proxy_views_server_subject(struct rule_context *ctx, const struct hap_row *row)
{
	return proxy_views_name_server(row, ctx->arena);
}

static struct entity proxy_views_entity(struct rule_context *ctx, const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	struct entity entity = { .name = row->proxy, .proxy = row->proxy };
	if (row->type == HAP_FRONTEND || row->type == HAP_BACKEND) {
		entity.kind = row->type == HAP_FRONTEND ? ENTITY_FRONTEND : ENTITY_BACKEND;
		return entity;
	}
	entity.kind = row->type == HAP_SERVER ? ENTITY_SERVER : ENTITY_LISTENER;
	entity.name = proxy_views_server_subject(ctx, row);
	entity.node = cluster_node_name(ctx->cluster, proxy->node);
	return entity;
}

static bool proxy_views_has_failed_on(const struct cluster *c, size_t resource, const char *node)
{
	for (size_t i = resource, end = pcmk_subtree_end(c->pacemaker, resource); i < end; i++) {
		const struct pcmk_resource *leaf = c->resources[i].pcmk;
		if (pcmk_is_leaf(leaf) && leaf->failed == TRI_TRUE && bundle_is_on(c, leaf, node))
			return true;
	}
	return false;
}

/* The resource behind a server, if it has a problem and does not run on its node; else NULL. */
static const char *proxy_views_find_stopped(const struct rule_context *ctx, size_t row)
{
	const struct cluster *c = ctx->cluster;
	const size_t resource = links_resource_of(c, &c->proxies[row]);
	if (resource == CLUSTER_NONE || !ctx->pacemaker_now)
		return NULL;
	const char *id = c->resources[resource].pcmk->id;
	if (!hops_has(ctx, HOP_RESOURCE, id, ANY_RESOURCE_DOWN))
		return NULL;
	const struct server_link link = links_of_server(c, &c->proxies[row]);
	if (link.node == CLUSTER_NONE)
		return NULL;
	/* A failed instance keeps its role, and so does a cloned group that has lost a member. */
	const char *node = c->nodes[link.node].name;
	if (link.leaf != CLUSTER_NONE) {
		const struct pcmk_resource *leaf = c->resources[link.leaf].pcmk;
		if (links_is_missing(link.listener) || leaf->failed == TRI_TRUE ||
		    !bundle_is_on(c, leaf, node))
			return id;
	}
	/* The listener may be unknown, or belong to the container around what has failed. */
	if ((link.leaf == CLUSTER_NONE || bundle_is_support(c->pacemaker, link.leaf)) &&
	    proxy_views_has_failed_on(c, resource, node))
		return id;
	return placement_role(c, resource, node) == PCMK_ROLE_STOPPED ? id : NULL;
}

/* The hop of the reported daemon fault because of which a server fails its check, or PATH_NONE. */
static uint32_t proxy_views_find_daemon_fault(const struct rule_context *ctx, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	VEC_FOREACH (const struct daemon_fault, a, &ctx->path->daemon_faults) {
		if (path_has_fault(ctx->path, a->hop, FAULT_NONE) ||
		    !serving_roles_is_declining(server))
			continue;
		/* As the workers of its callers fill up, their checks fail one by one. */
		if (callers_is_linked(ctx->path, path_service(ctx->path, server->row->proxy),
				      a->hop))
			return a->hop;
		if (a->server == CLUSTER_NONE)
			continue;
		/* It has a row in each HAProxy. */
		const struct cluster_proxy *unhealthy = &ctx->cluster->proxies[a->server];
		if (unhealthy->node == server->node &&
		    same_text(unhealthy->row->texts[HAP_ADDR], server->row->texts[HAP_ADDR]))
			return a->hop;
	}
	return PATH_NONE;
}

struct problem *proxy_views_add_proxy(struct rule_context *ctx, const struct cluster_proxy *proxy)
{
	if (proxy_views_is_outdated(ctx, proxy))
		return NULL;
	const struct entity about = proxy_views_entity(ctx, proxy);
	const size_t row = (size_t)(proxy - ctx->cluster->proxies);
	if (path_server(ctx->path, row) != PATH_NONE)
		map_add(&ctx->hops.named[HOP_SERVER], about.name, path_server(ctx->path, row));
	struct problem *p = rules_add_about(ctx, about.name, about);
	if (p == NULL)
		return NULL;
	p->haproxy = proxy->instance;
	path_relate(ctx->path, p->hop, RUNS_IN, proxy_views_find_daemon_fault(ctx, row));
	if (about.kind == ENTITY_SERVER)
		hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, proxy_views_find_stopped(ctx, row));
	else if (about.kind != ENTITY_BACKEND)
		hops_relate(ctx, p->hop, PART_OF, HOP_HAPROXY, proxy->instance);
	return p;
}

struct problem *proxy_views_add_row(struct rule_context *ctx, size_t row)
{
	return proxy_views_add_proxy(ctx, &ctx->cluster->proxies[row]);
}

void proxy_views_concern_server(struct rule_context *ctx, struct problem *p, size_t row)
{
	subject_add_thing(&p->also, proxy_views_entity(ctx, &ctx->cluster->proxies[row]),
			  ctx->arena);
}

const char *proxy_views_check_text(struct rule_context *ctx, const struct hap_row *row)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	const char *text = row->texts[HAP_LAST_CHK];
	if (text_is_empty(text))
		text = row->texts[HAP_CHECK_DESC];
	/* The agent has taken the server down, and the check itself may succeed. */
	if (text_contains(row->status, "(agent)") && row->texts[HAP_LAST_AGT] != NULL) {
		status = row->texts[HAP_AGENT_STATUS];
		text = row->texts[HAP_LAST_AGT];
	} else if (triage_is_rising(row)) {
		return "health checks are passing again";
	}
	/* A response without a reason phrase leaves only HAProxy's "Layer7 wrong status". */
	if (same_text(status, "L7STS") && row->numbers[HAP_CHECK_CODE] > 0 &&
	    text == row->texts[HAP_CHECK_DESC])
		text = rules_text(ctx, "status %d", (int)row->numbers[HAP_CHECK_CODE]);
	status = text_or(status, "");
	text = text_or(text, "");
	text += strspn(text, " ");
	if (text[0] == '\0' || same_text(status, text))
		return rules_words(ctx, status);
	return rules_words(ctx, status, status[0] == '\0' ? "" : ", ", text);
}

bool proxy_views_do_servers_refuse(const struct rule_context *ctx, const struct problem *p)
{
	if (!p->servers_refuse)
		return false;
	const struct cluster_service *service = FIND_BY(
		ctx->cluster->services, ctx->cluster->service_count, backend, p->about.name);
	return service != NULL && service->node_count > 1;
}

size_t proxy_views_service(const struct rule_context *ctx, size_t row)
{
	uint32_t service = ctx->cluster->proxies[row].service;
	return service == 0 ? CLUSTER_NONE : service - 1;
}

bool proxy_views_is_node_away(const struct rule_context *ctx, size_t row)
{
	return hops_node_has(ctx, ctx->cluster->proxies[row].node, ANY_NODE_EMPTIED);
}

bool proxy_views_is_rejoining(const struct rule_context *ctx, size_t row)
{
	const struct hap_row *server = ctx->cluster->proxies[row].row;
	return ctx->history != NULL && triage_is_rising(server) &&
	       history_was_notice(ctx->history, problem_code_name(PROBLEM_SERVER_DOWN),
				  proxy_views_name_server(server, ctx->scratch));
}

bool proxy_views_is_planned(const struct rule_context *ctx, size_t row)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_proxy *server = &c->proxies[row];
	if (server->row->state != HAP_STATE_DOWN || !server_is_drained(server->state) ||
	    server->service == 0 || proxy_views_is_node_away(ctx, row))
		return false;
	const struct node_service *unit = service_behind(c, server);
	if (unit != NULL && service_phase(unit, ctx->now_ms) == PHASE_CRASHED)
		return false;
	/* An agent drains a server that is in trouble, and holter one that has failed. */
	if (server->row->texts[HAP_AGENT_STATUS] != NULL)
		return false;
	for (size_t i = 0; ctx->acks != NULL && i < ctx->acks->temp_changes.count; i++) {
		if (hap_is_called(server->row, ctx->acks->temp_changes.items[i].subject))
			return false;
	}
	return c->proxies[c->services[server->service - 1].backend_row].row->state !=
	       HAP_STATE_DOWN;
}

bool proxy_views_is_unreachable(const struct rule_context *ctx, size_t row)
{
	const struct hap_row *server = ctx->cluster->proxies[row].row;
	return rules_has(ctx, PROBLEM_SERVER_UNREACHABLE) &&
	       hops_has(ctx, HOP_SERVER, proxy_views_name_server(server, ctx->scratch),
			PROBLEM_SERVER_UNREACHABLE);
}

bool proxy_views_is_explained(const struct rule_context *ctx, size_t row)
{
	return hops_node_has(ctx, ctx->cluster->proxies[row].node, ANY_NODE_EMPTIED,
			     ANY_NODE_SERVERS) ||
	       proxy_views_is_unreachable(ctx, row) || proxy_views_find_stopped(ctx, row) != NULL ||
	       proxy_views_find_daemon_fault(ctx, row) != PATH_NONE;
}

void proxy_views_relate_server(struct rule_context *ctx, uint32_t hop, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	path_relate(ctx->path, hop, ON_NODE, hops_node(ctx, server->node));
	if (proxy_views_is_unreachable(ctx, row))
		hops_relate(ctx, hop, NEEDS, HOP_SERVER,
			    proxy_views_server_subject(ctx, server->row));
	hops_relate(ctx, hop, NEEDS, HOP_RESOURCE, proxy_views_find_stopped(ctx, row));
	path_relate(ctx->path, hop, RUNS_IN, proxy_views_find_daemon_fault(ctx, row));
}

void proxy_views_relate_return(struct rule_context *ctx, uint32_t hop, size_t row)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_proxy *server = &c->proxies[row];
	if (server->node == CLUSTER_NONE || !triage_is_returning(c, server, ctx->now_ms))
		return;
	const char *node = c->nodes[server->node].name;
	hops_relate(ctx, hop, RECOVERS_WITH, HOP_NODE, node);
	const size_t resource = links_resource_of(c, server);
	if (resource == CLUSTER_NONE)
		return;
	for (size_t i = resource, end = pcmk_subtree_end(c->pacemaker, resource); i < end; i++) {
		const struct pcmk_resource *leaf = c->resources[i].pcmk;
		if (leaf->id != NULL && leaf->node_count == 1 && bundle_is_on(c, leaf, node))
			path_relate(ctx->path, hop, RECOVERS_WITH,
				    hops_get_instance(ctx, leaf->id, leaf->nodes[0]));
	}
}

size_t proxy_views_free_slots(const struct rule_context *ctx, const char *backend)
{
	size_t known = map_get(&ctx->haproxy.free_slots.subjects, backend);
	size_t count = known == MAP_NONE ? 0 : ctx->haproxy.free_slots.items[known].count;
	return count > 1 ? count : 0;
}

static void proxy_views_group_server(struct rule_context *ctx, const struct hap_row *row, size_t at)
{
	struct row_groups *groups = row->state == HAP_STATE_DOWN    ? &ctx->haproxy.down
				    : row->state == HAP_STATE_MAINT ? &ctx->haproxy.maint
				    : row->state == HAP_STATE_DRAIN || row->state == HAP_STATE_NOLB
					    ? &ctx->haproxy.drain
					    : NULL;
	if (groups == NULL)
		return;
	const char *subject = proxy_views_server_subject(ctx, row);
	/* Counts each slot once, however many HAProxies report it. */
	if (hap_has_no_address(row) && map_get(&ctx->haproxy.maint.subjects, subject) == MAP_NONE)
		proxy_views_group(ctx, &ctx->haproxy.free_slots, row->proxy, at);
	proxy_views_group(ctx, groups, subject, at);
}

static void proxy_views_group_limit(struct rule_context *ctx, const struct hap_row *row, size_t at)
{
	const bool full = haproxy_is_at_limit(row);
	if (!full && !hap_is_near_limit(row))
		return;
	const char *subject =
		row->type == HAP_FRONTEND ? row->proxy : proxy_views_server_subject(ctx, row);
	proxy_views_group(ctx, full ? &ctx->haproxy.full : &ctx->haproxy.near, subject, at);
}

void proxy_views_prepare(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t k; slices_next(&ctx->slices, c->odd_proxy_count, &k);) {
		size_t i = c->odd_proxies[k];
		const struct hap_row *row = c->proxies[i].row;
		if (row->proxy[0] == '\0' || row->name[0] == '\0')
			continue;
		if (row->type == HAP_SERVER)
			proxy_views_group_server(ctx, row, i);
		else if (row->type == HAP_BACKEND && row->state == HAP_STATE_DOWN)
			proxy_views_group(ctx, &ctx->haproxy.backends_down, row->proxy, i);
		else if (row->type == HAP_FRONTEND &&
			 (row->state == HAP_STATE_PAUSED || row->state == HAP_STATE_STOPPED))
			proxy_views_group(ctx, &ctx->haproxy.closed, row->proxy, i);
		proxy_views_group_limit(ctx, row, i);
	}
}

bool proxy_views_show_rule(struct rule_context *ctx, struct problem *p)
{
	const struct network_proxy *conf =
		network_find_proxy(ctx->cluster, p->haproxy, p->about.proxy);
	if (conf == NULL || conf->rule.frontend == NULL)
		return false;
	const struct network_rule *rule = &conf->rule;
	const char *key = arena_prefixed(ctx->scratch, " ", rule->key);
	const char *route = rule->condition == NULL
				    ? rules_words(ctx, "a use_backend rule of ", rule->frontend)
				    : rules_words(ctx, "\"use_backend ... ", rule->condition,
						  "\" of ", rule->frontend);
	if (rule->entry > 0)
		route = rules_text(ctx, "the entry%s at %s:%" PRId64, key, rule->map, rule->entry);
	const char *lookup =
		rule->entry > 0 || rule->map == NULL
			? ""
			: rules_words(ctx, " by looking up", key, rule->key == NULL ? " a key" : "",
				      " in ", rule->map);
	const char *others =
		rule->others == 0 ? ""
				  : rules_text(ctx, " (1 of %" PRId64 " routes)", rule->others + 1);
	p->statement.why =
		rules_words(ctx, p->statement.why, "; ", route, " leads to it", lookup, others);
	/* "set map" changes an entry without its file. */
	p->advice.then = rules_manual_step(
		ctx, rule->map == NULL ? rules_words(ctx, "check that rule of ", rule->frontend,
						     " in haproxy.cfg")
				       : rules_words(ctx, "check the entries that \"show map ",
						     rule->map, "\" prints on the HAProxy socket"));
	return true;
}
