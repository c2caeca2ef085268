/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on the programs behind the services, as their hosts report them: a process is suspended, a unit that others need is down, a
 * database refuses them, or their keys differ. */

#include <inttypes.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/remedy.h"
#include "model/statement.h"
#include "model/tri.h"
#include "model/units/error_text.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

#define NAMED_MAX 3

/* A unit is down for a moment while it restarts, and its host reports each second. */
#define RESTART_MS 3000

/* The reports of two hosts can be this far apart. */
#define REPORT_MS 1500

static const char *listeners_name(struct rule_context *ctx, const struct path_listener *broken)
{
	if (broken->resource != CLUSTER_NONE)
		return resource_facts_base(ctx, ctx->pacemaker->resources[broken->resource].id);
	return service_name(&(struct node_service){ .unit = broken->listener->name }, ctx->arena);
}

static bool listeners_are_alike(const struct path_listener *a, const struct path_listener *b)
{
	return same_text(a->listener->name, b->listener->name) &&
	       (a->listener->state == LISTENER_SUSPENDED) ==
		       (b->listener->state == LISTENER_SUSPENDED);
}

/* The hosts on which the same is wrong. */
static struct names listeners_find_hosts(struct rule_context *ctx,
					 const struct path_listener *first)
{
	const char **hosts = arena_array(ctx->arena, ctx->path->listeners.count, sizeof(*hosts));
	size_t count = 0;
	VEC_FOREACH (const struct path_listener, broken, &ctx->path->listeners) {
		if (listeners_are_alike(broken, first))
			hosts[count++] = broken->host->name;
	}
	return (struct names){ hosts, count };
}

/* The problem is about what an operator knows the program as: a server or its backend, a resource, or a unit. */
static struct problem *listeners_add_problem(struct rule_context *ctx,
					     const struct path_listener *first, bool is_alone)
{
	const char *name = listeners_name(ctx, first);
	const char *host = first->host->name;
	if (first->server != CLUSTER_NONE) {
		const size_t backend =
			ctx->cluster->services[proxy_views_service(ctx, first->server)].backend_row;
		return proxy_views_add_row(ctx, is_alone ? first->server : backend);
	}
	if (first->resource != CLUSTER_NONE)
		return is_alone ? rules_add_on_node(ctx, name, host)
				: rules_add(ctx, ENTITY_RESOURCE, name);
	const char *subject = is_alone ? rules_words(ctx, name, "@", host) : name;
	/* The last of several hosts has waited already, under their common subject. */
	const bool is_known = rules_was_reported(ctx, ctx->rule->id, name);
	if (first->listener->state != LISTENER_SUSPENDED && !is_known &&
	    !rules_settles(ctx, subject, RESTART_MS))
		return NULL;
	return rules_add_about(ctx, subject, (struct entity){ .kind = ENTITY_NODE, .name = host });
}

/* The services that have connections to a listener. */
static struct names listeners_find_callers(struct rule_context *ctx, uint32_t hop)
{
	const char **names = arena_array(ctx->arena, ctx->path->services.count, sizeof(*names));
	size_t count = 0;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		PATH_FOREACH_LINK (link, ctx->path, *service) {
			if (link->to != hop)
				continue;
			names[count++] = path_hop(ctx->path, *service)->name;
			break;
		}
	}
	return (struct names){ names, count };
}

/* One unit may run a cache and a database. */
static bool listeners_is_unit_stateless(const struct cluster *c, const struct path_listener *broken)
{
	if (stateful_is_declared_safe(c, broken->listener->name) ||
	    stateful_is_safe_resource(c, broken->resource))
		return true;
	if (broken->server != CLUSTER_NONE &&
	    stateful_judge_server(c, &c->proxies[broken->server]) == STATEFUL_NO)
		return true;
	const struct network_facts *facts = broken->host->facts;
	for (size_t i = 0; i < facts->listener_count; i++) {
		if (!facts->listeners[i].is_stateless &&
		    same_text(facts->listeners[i].name, broken->listener->name))
			return false;
	}
	return true;
}

/* A suspended process is resumed: a restart would lose what it has in memory, and fail a database over. */
static void listeners_add_step(struct rule_context *ctx, struct problem *p,
			       const struct path_listener *broken)
{
	const struct network_listener *listener = broken->listener;
	const char *host = broken->host->name;
	const bool is_suspended = listener->state == LISTENER_SUSPENDED;
	const bool is_stateless = listeners_is_unit_stateless(ctx->cluster, broken);
	/* A unit with data may come back as a former primary or empty. */
	const bool is_risky = !is_suspended && !is_stateless;
	const struct pcmk_node *node = broken->host->node == CLUSTER_NONE
					       ? NULL
					       : ctx->cluster->nodes[broken->host->node].pcmk;
	struct remedy_step step = REMEDY_DO(
		ctx->arena, is_suspended ? DO_UNIT_RESUME : DO_UNIT_START, host, listener->name);
	step.text = rules_words(ctx, is_suspended ? "resume " : "start ",
				listeners_name(ctx, broken), " on ", host);
	if (is_risky)
		step.risk = REMEDY_RISK_STOPS;
	step.is_stateless = is_stateless;
	step.unit = is_suspended ? NULL : listener->name;
	step.overrules =
		listener->state != LISTENER_FAILED ||
		(node != NULL && (node->standby == TRI_TRUE || node->maintenance == TRI_TRUE));
	remedy_add(&p->steps, ctx->arena, step);
}

/* It may be starting, or waiting for its peers, and a restart helps with neither. */
static void listeners_add_check(struct rule_context *ctx, struct problem *p,
				const struct path_listener *broken)
{
	const char *name = listeners_name(ctx, broken);
	const char *host = broken->host->name;
	struct remedy_step step = remedy_manual(
		MANUAL_REPAIR_DATABASE, name, host,
		rules_words(ctx, "unless ", name, " is still starting on ", host,
			    ", check its log and its connections to the other members"));
	step.goal = GOAL_PROBLEM_GONE;
	remedy_add(&p->steps, ctx->arena, step);
}

static void listeners_report(struct rule_context *ctx, const struct path_listener *first)
{
	const struct names hosts = listeners_find_hosts(ctx, first);
	const enum listener_state state = first->listener->state;
	struct problem *p = listeners_add_problem(ctx, first, hosts.count == 1);
	if (p == NULL)
		return;
	const struct names callers = listeners_find_callers(ctx, first->hop);
	for (size_t i = 0; i < hosts.count; i++)
		rules_concern(ctx, p, ENTITY_NODE, hosts.items[i]);
	if (p->about.kind == ENTITY_NODE)
		p->unit = listeners_name(ctx, first);
	p->statement = (struct statement){
		.kind = first->resource == CLUSTER_NONE ? "unit" : NULL,
		.name = listeners_name(ctx, first),
		.verb = state == LISTENER_FAILED ? VERB_HAS : VERB_IS,
		.state = facts_listener_word(state),
		.location = hosts.items[0],
		.also_on = { hosts.items + 1, hosts.count - 1 },
	};
	p->statement.is_effect = true;
	if (callers.count > 0)
		p->statement.why =
			rules_words(ctx, "it is used by ",
				    statement_list_names(&callers, NAMED_MAX, ctx->arena));
	else if (profile_of_manager(first->listener->name) != NULL)
		p->statement.why = "automatic failover depends on it";
	else if (state == LISTENER_SUSPENDED)
		p->statement.why = "connections are accepted but get no response";
	p->evidence =
		rules_words(ctx, first->host->name, ": ", first->listener->name,
			    state == LISTENER_SUSPENDED ? " process state=T" : " has no process");
	if (first->fault == FAULT_CLOSED)
		p->evidence = rules_text(ctx, "%s: %s no longer listens on port %" PRId64,
					 first->host->name, first->listener->name,
					 first->listener->at.port);
	for (size_t i = 0; i < callers.count; i++)
		rules_concern(ctx, p, ENTITY_BACKEND, callers.items[i]);
	VEC_FOREACH (const struct path_listener, broken, &ctx->path->listeners) {
		if (!listeners_are_alike(broken, first))
			continue;
		if (broken->fault == FAULT_CLOSED) {
			/* This is also true of any stopped units in the same problem. */
			p->statement.verb = VERB_IS_NOT;
			p->statement.state = "accepting connections";
			listeners_add_check(ctx, p, broken);
		} else {
			listeners_add_step(ctx, p, broken);
		}
		hops_attach(ctx, p, broken->hop);
		if (p->about.kind != ENTITY_RESOURCE)
			continue;
		hops_attach(ctx, p, hops_get(ctx, HOP_RESOURCE, p->about.name));
		hops_attach(ctx, p, hops_get(ctx, HOP_APPLICATION, p->about.name));
		hops_attach(ctx, p, hops_get_instance(ctx, p->about.name, broken->host->name));
	}
}

void rule_listener_broken(struct rule_context *ctx)
{
	struct map seen = { 0 };
	VEC_FOREACH (const struct path_listener, broken, &ctx->path->listeners) {
		if ((broken->listener->state == LISTENER_SUSPENDED) ==
			    (ctx->rule->id == PROBLEM_PROCESS_SUSPENDED) &&
		    map_add(&seen, broken->listener->name, 0))
			listeners_report(ctx, broken);
	}
	map_done(&seen);
}

/* A database that refuses logins passes health checks, which use another account. Only the logs of its clients show it. */

/* A server of a service whose unit has logged a refusal, or NULL. */
static const struct cluster_proxy *listeners_find_refused(const struct rule_context *ctx,
							  uint32_t service)
{
	const struct cluster *c = ctx->cluster;
	const uint32_t at = path_hop(ctx->path, service)->at;
	for (size_t i = 0; at != PATH_NONE && i < c->services[at].servers_total; i++) {
		const struct cluster_proxy *server = &c->proxies[c->services[at].first_server + i];
		const struct node_service *unit = service_behind(c, server);
		if (unit != NULL && reason_is_refusal(error_text_kind(unit->log_reason)))
			return server;
	}
	return NULL;
}

static struct problem *listeners_add_refusal(struct rule_context *ctx, uint32_t database,
					     const struct cluster_proxy *server)
{
	const struct hop *hop = path_hop(ctx->path, database);
	const struct node_service *unit = service_behind(ctx->cluster, server);
	const char *client = text_or(service_name(unit, ctx->arena), server->row->proxy);
	struct problem *p = proxy_views_add_row(ctx, ctx->cluster->services[hop->at].backend_row);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){ .name = hop->name,
					   .verb = VERB_IS,
					   .state = "refusing logins",
					   .reason = error_text_message(unit->log_reason) };
	p->evidence = rules_words(ctx, ctx->cluster->nodes[server->node].name, ": ",
				  service_owner_name(unit), " logged \"", unit->log_reason, "\"");
	struct remedy_step step =
		remedy_manual(MANUAL_REPAIR_DATABASE, hop->name, NULL,
			      rules_words(ctx, "check the account and connection limit of ", client,
					  " in ", hop->name));
	step.goal = GOAL_PROBLEM_GONE;
	remedy_add(&p->steps, ctx->arena, step);
	remedy_add(&p->steps, ctx->arena,
		   remedy_manual(MANUAL_FIX_FILE, client, NULL,
				 rules_words(ctx, "fix the database login in the configuration of ",
					     client)));
	hops_attach(ctx, p, database);
	return p;
}

/* One service may have a wrong password. If a second one is refused, the database is taken for down. */
static void listeners_blame_database(struct rule_context *ctx, size_t effect)
{
	const uint32_t service = path_service(ctx->path, ctx->items[effect].about.proxy);
	const uint32_t database =
		service == PATH_NONE ? PATH_NONE : path_needed_database(ctx->path, service);
	const struct cluster_proxy *server =
		database == PATH_NONE ? NULL : listeners_find_refused(ctx, service);
	if (server == NULL || path_hop(ctx->path, database)->state == HOP_DOWN)
		return;
	struct hop *hop = path_hop(ctx->path, database);
	const struct problem *p = rules_added(ctx, hop->name);
	if (p == NULL)
		p = listeners_add_refusal(ctx, database, server);
	if (p == NULL)
		return;
	if (map_add(&ctx->run.servers, server->row->proxy, 0))
		hop->fault = hop->fault == FAULT_NONE ? FAULT_SOME_ERRORS : FAULT_ERRORS;
	path_relate(ctx->path, ctx->items[effect].hop, NEEDS, database);
}

void rule_database_refuses(struct rule_context *ctx)
{
	const size_t count = ctx->count;
	for (size_t i = 0; i < count; i++) {
		if (causes_wants_log(&ctx->items[i]) || (ctx->items[i].id == PROBLEM_BACKEND_DOWN &&
							 ctx->items[i].severity > SEVERITY_INFO))
			listeners_blame_database(ctx, i);
	}
	if (ctx->count > count)
		path_solve(ctx->path);
}

/* Keystone's servers validate each other's tokens. HAProxy's counters cannot show which one is wrong: it issues tokens that a healthy one rejects. */

static bool listeners_has_key(const struct network_keys *keys, uint16_t digest)
{
	for (size_t i = 0; i < keys->count; i++) {
		if (keys->digests[i] == digest)
			return true;
	}
	return false;
}

/* Keystone's default ports decide where its processes cannot. A host reports no ports if root owns the keys or its helper is older, and
 * those of all sites if they share a web server. */
static bool listeners_is_keystone_port(const struct network_keys *keys, int64_t port)
{
	bool has_default = keys->port_count == 0;
	bool has_port = false;
	for (size_t i = 0; i < keys->port_count; i++) {
		has_default |= profile_has(profile_of_port(keys->ports[i]), PROFILE_FERNET_KEYS);
		has_port |= keys->ports[i] == port;
	}
	return has_default ? profile_has(profile_of_port(port), PROFILE_FERNET_KEYS) : has_port;
}

/* The host of a server that uses the host's keys, else NULL. */
static const struct network_host *listeners_find_key_host(struct rule_context *ctx, size_t row)
{
	const struct network *network = network_of(ctx->cluster);
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	const char *address = server->row->texts[HAP_ADDR];
	if (server->node == CLUSTER_NONE || address == NULL)
		return NULL;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_keys *keys = &network->hosts[i].facts->keys;
		struct network_endpoint at;
		if (network->hosts[i].node != server->node || keys->count == 0 ||
		    !facts_read_endpoint(address, ctx->scratch, &at))
			continue;
		if (listeners_is_keystone_port(keys, at.port))
			return &network->hosts[i];
	}
	return NULL;
}

/* A rotation stages each key before it becomes the primary one, so a host that is one rotation behind still matches. */
static void listeners_compare_keys(struct rule_context *ctx, const struct cluster_service *s,
				   size_t row)
{
	const struct network_host *host = listeners_find_key_host(ctx, row);
	size_t peers = 0;
	size_t unlike = 0;
	for (size_t i = s->first_server; host != NULL && i < s->first_server + s->servers_total;
	     i++) {
		const struct network_host *peer = listeners_find_key_host(ctx, i);
		if (peer == NULL || peer == host || !hap_gets_clients(ctx->cluster->proxies[i].row))
			continue;
		peers++;
		unlike += !listeners_has_key(&peer->facts->keys, host->facts->keys.primary) ||
			  !listeners_has_key(&host->facts->keys, peer->facts->keys.primary);
	}
	if (2 * unlike <= peers || !map_add(&ctx->run.servers, host->name, 0))
		return;
	const char *directory = arena_strdup(ctx->arena, host->facts->keys.directory);
	struct problem *p =
		rules_settles(ctx, proxy_views_server_subject(ctx, ctx->cluster->proxies[row].row),
			      REPORT_MS)
			? proxy_views_add_row(ctx, row)
			: NULL;
	if (p == NULL)
		return;
	p->statement = (struct statement){ .kind = "server",
					   .name = p->subject,
					   .verb = VERB_HAS,
					   .state = "different Fernet keys",
					   .is_effect = true,
					   .why = "tokens are rejected by the other servers" };
	p->evidence = rules_text(ctx, "%s: %s does not match that of %zu of %zu peers", host->name,
				 directory, unlike, peers);
	struct remedy_step step =
		remedy_manual(MANUAL_FIX_FILE, directory, host->name,
			      rules_words(ctx, "sync ", directory,
					  " on all servers from the host that rotates the keys"));
	step.risk = REMEDY_RISK_STOPS;
	step.goal = GOAL_PROBLEM_GONE;
	remedy_add(&p->steps, ctx->arena, step);
}

static void listeners_compare_servers(struct rule_context *ctx, const struct cluster_service *s)
{
	for (size_t row = s->first_server; row < s->first_server + s->servers_total; row++) {
		if (hap_gets_clients(ctx->cluster->proxies[row].row))
			listeners_compare_keys(ctx, s, row);
	}
}

void rule_keys_differ(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	const struct network *network = network_of(c);
	size_t hosts = 0;
	for (size_t i = 0; i < network->host_count; i++)
		hosts += network->hosts[i].facts->keys.count > 0;
	if (hosts < 2)
		return;
	/* A host is reported once. If one web server runs several APIs, the one that others call is likely to be Keystone. */
	for (size_t i = 0; i < network->need_count; i++) {
		const uint32_t needed = path_service(ctx->path, network->needs[i].needed);
		if (needed != PATH_NONE && path_hop(ctx->path, needed)->at != PATH_NONE)
			listeners_compare_servers(ctx,
						  &c->services[path_hop(ctx->path, needed)->at]);
	}
	for (size_t i = 0; i < c->service_count; i++)
		listeners_compare_servers(ctx, &c->services[i]);
}
