/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on HAProxy servers. One that is down is listed below its cause: its node, its backend, or the server that it tracks. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/server_facts.h"
#include "model/inventory/links.h"
#include "model/placement/placement.h"
#include "model/roles.h"
#include "model/statement.h"
#include "model/units/log_step.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* Servers of a node that are down and should serve, as one HAProxy sees them. */
struct node_down {
	size_t count;
	size_t first; /* row of the first */
	bool alike; /* all checks fail in the same way */
};

struct node_servers {
	struct node_down here; /* in the HAProxy whose rows are read now */
	struct node_down most; /* in the HAProxy that has the most of them down */
};

#define NODE_SERVERS_LEAST 2 /* a single one is reported with its backend */

/* Whether a server counts for its node. A backend that is down as a whole has another cause. */
static bool servers_counts_for_node(const struct rule_context *ctx, size_t at)
{
	const struct cluster *c = ctx->cluster;
	enum hap_state state = c->proxies[at].row->state;
	size_t service = proxy_views_service(ctx, at);
	return (state == HAP_STATE_UP || state == HAP_STATE_DOWN) && service != CLUSTER_NONE &&
	       c->proxies[c->services[service].backend_row].row->state != HAP_STATE_DOWN &&
	       c->proxies[at].standby == STANDBY_NONE && !proxy_views_is_planned(ctx, at);
}

static void servers_note_down(struct rule_context *ctx, struct node_servers *by_node, size_t at)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	size_t node = all[at].node;
	if (all[at].row->state != HAP_STATE_DOWN || node == CLUSTER_NONE ||
	    proxy_views_is_node_away(ctx, at) || !servers_counts_for_node(ctx, at) ||
	    proxy_views_is_unreachable(ctx, at))
		return;
	struct node_servers *servers = &by_node[node];
	struct node_down *here = &servers->here;
	if (here->count == 0 || all[here->first].instance != all[at].instance)
		*here = (struct node_down){ .first = at, .alike = true };
	here->alike = here->alike && same_text(all[here->first].row->texts[HAP_CHECK_STATUS],
					       all[at].row->texts[HAP_CHECK_STATUS]);
	here->count++;
	if (here->count >= servers->most.count)
		servers->most = *here;
}

/* How many servers of a node the same HAProxy checks. Stops as soon as most of them are known to be up. */
static size_t servers_count_checked(const struct rule_context *ctx, const struct cluster_node *node,
				    const struct node_down *down)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	size_t checked = 0;
	for (size_t i = 0; i < node->server_count && checked < 2 * down->count; i++)
		checked += all[node->servers[i]].instance == all[down->first].instance &&
			   servers_counts_for_node(ctx, node->servers[i]);
	return checked;
}

/* Whether a server on the node has no check, and may be down unnoticed. */
static bool servers_has_unchecked(const struct rule_context *ctx, const struct cluster_node *node)
{
	for (size_t i = 0; i < node->server_count; i++) {
		if (ctx->cluster->proxies[node->servers[i]].row->state == HAP_STATE_NO_CHECK)
			return true;
	}
	return false;
}

static bool servers_is_among(const struct rule_context *ctx, const struct node_down *down,
			     size_t row)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	return all[row].instance == all[down->first].instance &&
	       all[row].row->state == HAP_STATE_DOWN && servers_counts_for_node(ctx, row);
}

#define PORTS_NAMED 3

/* "ports 8080 and 8081": where the node's servers that are down should listen; NULL: HAProxy does not report each port. */
static const char *servers_ports_text(struct rule_context *ctx, const struct cluster_node *node,
				      const struct node_down *down)
{
	const char *ports[PORTS_NAMED] = { NULL };
	size_t count = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[node->servers[i]];
		if (!servers_is_among(ctx, down, node->servers[i]))
			continue;
		/* A check can have a port of its own, which the statistics lack. */
		bool has_check_port = server->state != NULL && server->state->check_port >= 0;
		const char *port = has_check_port ? server_facts_check_port(ctx, server) : NULL;
		if (port == NULL)
			return NULL;
		if (text_is_among(ports, count, port))
			continue;
		if (count == PORTS_NAMED)
			return rules_words(ctx, "ports ", ports[0], ", ", ports[1], " and others");
		ports[count++] = port;
	}
	if (count == 0)
		return NULL;
	const struct names names = { ports, count };
	return rules_words(ctx, count == 1 ? "port " : "ports ",
			   statement_list_names(&names, count, ctx->arena));
}

/* Nothing listens on a port that refuses connections. The journal of systemd shows which unit has failed or was stopped
 * there. */
static void servers_describe_refusal(struct rule_context *ctx, struct problem *p, const char *ports)
{
	if (ports != NULL)
		p->statement =
			(struct statement){ .name = p->subject,
					    .verb = VERB_IS,
					    .state = rules_words(ctx, "refusing connections on ",
								 ports) };
	static const struct log_search units = { .form = LOG_JOURNAL,
						 .identifiers = LOG_SEARCH_ONE("systemd"),
						 .lines = 20 };
	p->advice.first = log_step_advise(ctx->arena, p->subject, &units);
}

/* The unit or container that is behind all of the node's servers that are down, or NULL. A database
 * often has a backend for each role. */
static const char *servers_only_daemon(struct rule_context *ctx, const struct cluster_node *node,
				       const struct node_down *down)
{
	const struct cluster *c = ctx->cluster;
	const char *only = NULL;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		if (!servers_is_among(ctx, down, node->servers[i]))
			continue;
		const struct node_service *unit =
			triage_server(c, server, ctx->now_ms, ctx->scratch).unit;
		const char *name = unit == NULL ? NULL : service_name(unit, ctx->arena);
		if (name == NULL || !same_or_any(only, name))
			return NULL;
		only = name;
	}
	return only;
}

/* If a host runs several servers of a backend and one of them works, the host is not to blame. */
static bool servers_has_working_peer(const struct cluster *c, const struct cluster_node *node,
				     size_t row)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *peer = &c->proxies[node->servers[i]];
		if (peer->service == c->proxies[row].service && peer->row->state == HAP_STATE_UP)
			return true;
	}
	return false;
}

static void servers_check_node(struct rule_context *ctx, const struct node_servers *by_node,
			       size_t n)
{
	const struct cluster_node *node = &ctx->cluster->nodes[n];
	const struct node_down *down = &by_node[n].most;
	if (down->count < NODE_SERVERS_LEAST ||
	    servers_has_working_peer(ctx->cluster, node, down->first))
		return;
	size_t checked = servers_count_checked(ctx, node, down);
	const struct hap_row *row = ctx->cluster->proxies[down->first].row;
	struct problem *p =
		checked < 2 * down->count ? rules_add(ctx, ENTITY_NODE, node->name) : NULL;
	if (p == NULL)
		return;
	const char *check = down->alike ? proxy_views_check_text(ctx, row) : "";
	const char *count = down->count < checked
				    ? rules_text(ctx, "%zu of %zu", down->count, checked)
			    : down->count == 2 ? "both"
					       : rules_text(ctx, "all %zu", down->count);
	const char *kind = servers_has_unchecked(ctx, node) ? " checked" : " backend";
	p->statement = (struct statement){
		.name = node->name,
		.verb = VERB_HAS,
		.state = rules_words(ctx, count, kind, " servers down"),
		.reason = check,
	};
	p->evidence = server_facts_evidence(ctx, down->first);
	p->haproxy = ctx->cluster->proxies[down->first].instance;
	if (down->alike && server_facts_is_refused(row))
		servers_describe_refusal(ctx, p, servers_ports_text(ctx, node, down));
	else
		p->advice.first = server_facts_check_step(ctx, down->first);
	server_facts_add_unit(ctx, p, down->first);
	p->unit = servers_only_daemon(ctx, node, down);
	p->since_ms = server_facts_since_ms(ctx, row);
}

/* Goes through all servers that are down first, then through their nodes. */
void rule_node_servers(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	if (ctx->haproxy.down.count < NODE_SERVERS_LEAST)
		return;
	if (ctx->run.state == NULL)
		ctx->run.state =
			arena_array(ctx->scratch, c->node_count, sizeof(struct node_servers));
	for (size_t i; slices_next(&ctx->slices, c->odd_proxy_count + c->node_count, &i);) {
		if (i >= c->odd_proxy_count)
			servers_check_node(ctx, ctx->run.state, i - c->odd_proxy_count);
		else if (!proxy_views_is_outdated(ctx, &c->proxies[c->odd_proxies[i]]))
			servers_note_down(ctx, ctx->run.state, c->odd_proxies[i]);
	}
}

void rule_server_started(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	size_t count = ctx->pacemaker_now ? ctx->haproxy.down.count : 0;
	for (size_t i; slices_next(&ctx->slices, count, &i);) {
		const struct row_group *s = &ctx->haproxy.down.items[i];
		size_t resource = links_resource_of(c, &c->proxies[s->row]);
		size_t node = c->proxies[s->row].node;
		if (resource == CLUSTER_NONE || node == CLUSTER_NONE ||
		    hops_node_has(ctx, node, ANY_NODE_LOSS) ||
		    c->proxies[s->row].standby != STANDBY_NONE ||
		    proxy_views_is_rejoining(ctx, s->row) || proxy_views_is_planned(ctx, s->row))
			continue;
		enum pcmk_role role = placement_role(ctx->cluster, resource, c->nodes[node].name);
		if (role != PCMK_ROLE_STARTED && role != PCMK_ROLE_PROMOTED &&
		    role != PCMK_ROLE_UNPROMOTED)
			continue;
		struct problem *p = proxy_views_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		const struct hap_row *row = proxy_views_row(ctx, s);
		const char *check = proxy_views_check_text(ctx, row);
		const char *id = resource_facts_id(c->resources[resource].pcmk);
		p->statement = (struct statement){
			.kind = "server",
			.name = s->subject,
			.verb = VERB_IS,
			.state = "down in HAProxy",
			.reason = check,
			.why = rules_words(ctx, "Pacemaker still reports ", id, " ",
					   pcmk_role_name(role), " on ", c->nodes[node].name),
		};
		p->evidence = rules_words(ctx, server_facts_evidence(ctx, s->row),
					  "; pacemaker: ", id, " role=", pcmk_role_name(role));
		rules_concern(ctx, p, ENTITY_RESOURCE, id);
		p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", id);
		p->since_ms = server_facts_since_ms(ctx, row);
	}
}

/* The server that this one tracks, from "MAINT (via b/s)" or from its own column. */
static const char *servers_tracked(struct rule_context *ctx, const struct hap_row *row)
{
	const char *via = row->status == NULL ? NULL : strstr(row->status, "(via ");
	if (via != NULL)
		return arena_strndup(ctx->arena, via + 5, strcspn(via + 5, ")"));
	return row->texts[HAP_TRACKED];
}

static const char *const standby_reasons[] = {
	[STANDBY_RESOURCE] = "expected, since its resource is active elsewhere",
	[STANDBY_ROLE] = "expected, since it is serving in another role",
	[STANDBY_ASSUMED] = "probably a standby, but whether it works is unknown",
	[STANDBY_UNNEEDED] = "expected, since its backend does not need it",
};

void rule_server_down(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->haproxy.down.count, &i);) {
		const struct row_group *s = &ctx->haproxy.down.items[i];
		const struct hap_row *row = proxy_views_row(ctx, s);
		if (roles_is_confirmed_replica(ctx->cluster, &ctx->cluster->proxies[s->row]))
			continue;
		struct problem *p = proxy_views_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		const enum standby standby = ctx->cluster->proxies[s->row].standby;
		if (standby != STANDBY_NONE || proxy_views_is_rejoining(ctx, s->row) ||
		    proxy_views_is_planned(ctx, s->row))
			grade_note(p, GRADE_HARMLESS);
		p->statement = (struct statement){
			.kind = "server",
			.name = s->subject,
			.verb = VERB_IS,
			.state = "down in HAProxy",
			.reason = proxy_views_check_text(ctx, row),
			.why = text_or(standby_reasons[standby], s->reason),
			.then = proxy_views_seen_in(ctx, s),
		};
		p->evidence = server_facts_evidence(ctx, s->row);
		p->advice.first = server_facts_check_step(ctx, s->row);
		p->since_ms = server_facts_since_ms(ctx, row);
		hops_relate(ctx, p->hop, TRACKS, HOP_SERVER, servers_tracked(ctx, row));
		if (standby == STANDBY_NONE)
			server_facts_add_unit(ctx, p, s->row);
		else
			p->hop = PATH_NONE;
	}
}

/* Servers of a lost node, or of a resource that has stopped, are not reported before they are down. */
void rule_server_checks(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i;
	     slices_next(&ctx->slices, c->servers_failing > 0 ? c->proxy_count : 0, &i);) {
		const struct hap_row *row = c->proxies[i].row;
		if (!c->proxies[i].failing || proxy_views_is_explained(ctx, i))
			continue;
		struct problem *p = proxy_views_add_row(ctx, i);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "server",
			.name = p->subject,
			.verb = VERB_IS,
			.state = "still up but failing health checks",

			.reason = proxy_views_check_text(ctx, row),
		};
		p->evidence = server_facts_evidence(ctx, i);
		p->advice.first = server_facts_check_step(ctx, i);
	}
}

void rule_server_standby(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t n = 0; n < c->node_count && ctx->pacemaker_now; n++) {
		if (!hops_node_has(ctx, n, PROBLEM_NODE_STANDBY))
			continue;
		for (size_t i = 0; i < c->nodes[n].server_count; i++) {
			size_t at = c->nodes[n].servers[i];
			const struct hap_row *row = c->proxies[at].row;
			if (row->state != HAP_STATE_UP || c->proxies[at].spare)
				continue;
			struct problem *p = proxy_views_add_row(ctx, at);
			if (p == NULL)
				continue;
			p->statement = (struct statement){
				.kind = "server",
				.name = p->subject,
				.verb = VERB_IS,
				.state = "still in rotation in HAProxy",
				.why = rules_words(ctx, "drain it before you stop ",
						   c->nodes[n].name),
				.whys = rules_words(ctx, "drain them before you stop ",
						    c->nodes[n].name),
			};
			p->evidence =
				rules_words(ctx, server_facts_evidence(ctx, at),
					    "; pacemaker: ", c->nodes[n].name, " standby=true");
			p->advice.first = rules_do(ctx, DO_SERVER_DRAIN, p->subject);
		}
	}
}

/* Why a server is out of use, or NULL if that is not known. */
static const char *servers_idle_reason(struct rule_context *ctx, const struct row_group *s)
{
	const struct hap_row *row = proxy_views_row(ctx, s);
	const char *other = servers_tracked(ctx, row);
	if (s->reason[0] != '\0')
		return s->reason;
	if (text_contains(row->status, "(resolution)"))
		return "its name does not resolve";
	return text_is_empty(other) ? NULL : rules_words(ctx, "tracks ", other);
}

static void servers_add_idle(struct rule_context *ctx, const struct row_groups *groups,
			     const char *state)
{
	for (size_t i; slices_next(&ctx->slices, groups->count, &i);) {
		const struct row_group *s = &groups->items[i];
		const struct hap_row *row = proxy_views_row(ctx, s);
		const char *other = servers_tracked(ctx, row);
		bool is_free_slot =
			hap_has_no_address(row) && proxy_views_free_slots(ctx, row->proxy) > 0;
		struct problem *p = is_free_slot ? NULL : proxy_views_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .kind = "server",
						   .name = s->subject,
						   .verb = VERB_IS,
						   .state = state,
						   .reason = servers_idle_reason(ctx, s),
						   .then = proxy_views_seen_in(ctx, s) };
		p->evidence = server_facts_evidence(ctx, s->row);
		p->since_ms = server_facts_since_ms(ctx, row);
		hops_relate(ctx, p->hop, TRACKS, HOP_SERVER, other);
	}
}

void rule_server_no_address(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.free_slots.count; i++) {
		const struct row_group *slots = &ctx->haproxy.free_slots.items[i];
		const struct hap_row *row = ctx->cluster->proxies[slots->row].row;
		const struct entity backend = { .kind = ENTITY_BACKEND,
						.name = row->proxy,
						.proxy = row->proxy };
		struct problem *p =
			slots->count < 2 ? NULL : rules_add_about(ctx, row->proxy, backend);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "backend",
			.name = row->proxy,
			.verb = VERB_HAS,
			.state = rules_text(ctx, "%zu servers without an address", slots->count),
			.why = rules_words(ctx, "starting with ", row->name),
			.each = true,
		};
		p->evidence = server_facts_evidence(ctx, slots->row);
		p->haproxy = ctx->cluster->proxies[slots->row].instance;
	}
}

void rule_server_maint(struct rule_context *ctx)
{
	servers_add_idle(ctx, &ctx->haproxy.maint, "in maintenance");
}

void rule_server_drain(struct rule_context *ctx)
{
	servers_add_idle(ctx, &ctx->haproxy.drain, "draining");
}
