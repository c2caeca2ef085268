/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on backends that do not do their job: writes go to two servers, or a map routes to a
 * missing backend. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/requests/request_series.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/service_path.h"
#include "model/bundle.h"
#include "model/network/manager_steps.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/statement.h"

#define NAMED_MAX 3

/* Queries that began before a switch of servers end within this time. */
#define SWITCH_S 3

/* Whether a backend sends all clients to one server at a time. With "option allbackups" it has the
 * weight of all its backups. */
static bool purposes_uses_one(const struct cluster *c, const struct cluster_service *s)
{
	int64_t most = 0;
	if (s->backups == 0 || s->servers_total - s->backups > 1)
		return false;
	SERVICE_FOREACH_SERVER (server, c, s)
		most = MAX(most, server->row->numbers[HAP_WEIGHT]);
	return c->proxies[s->backend_row].row->numbers[HAP_WEIGHT] <= most;
}

static bool purposes_is_primary(const struct cluster_proxy *server)
{
	return server->row->state == HAP_STATE_UP && !server->failing &&
	       roles_passes(server->row) && server->row->numbers[HAP_LASTCHG] >= 1;
}

static bool purposes_has_sessions(const struct cluster_proxy *server)
{
	return server->row->numbers[HAP_SCUR] > 0 && server->row->numbers[HAP_LASTCHG] >= SWITCH_S;
}

static bool purposes_is_used_standby(const struct cluster_proxy *server)
{
	return server->standby != STANDBY_NONE && purposes_has_sessions(server);
}

static bool purposes_is_used_without_passing(const struct cluster_proxy *server)
{
	if (server->failing)
		return purposes_has_sessions(server);
	/* Its counters are as new as the process that has yet to check it. */
	return roles_is_unchecked(server->row) && !server->spare &&
	       server->row->numbers[HAP_STOT] > 0;
}

static struct names purposes_select(struct rule_context *ctx, const struct cluster_service *s,
				    bool (*is_wanted)(const struct cluster_proxy *server))
{
	const char **names = arena_array(ctx->arena, s->servers_total, sizeof(*names));
	size_t count = 0;
	SERVICE_FOREACH_SERVER (server, ctx->cluster, s) {
		if (is_wanted(server))
			names[count++] = server->row->name;
	}
	return (struct names){ names, count };
}

static struct problem *purposes_add_writers(struct rule_context *ctx,
					    const struct cluster_service *s, struct names writers,
					    const char *evidence)
{
	struct problem *p = proxy_views_add_row(ctx, s->backend_row);
	if (p == NULL)
		return NULL;
	const char *names = statement_list_names(&writers, NAMED_MAX, ctx->arena);
	p->statement = (struct statement){ .kind = "backend",
					   .name = s->backend,
					   .verb = VERB_IS,
					   .state = rules_words(ctx, "sending writes to ", names) };
	p->evidence = rules_words(ctx, "HAProxy on ", s->instance, ": ", s->backend, ": ", names,
				  evidence);
	return p;
}

/* A replica stays UP for "fall" checks, or after a reload for one. Each may have to time out. */
static void purposes_check_failing(struct rule_context *ctx, const struct cluster_service *s,
				   const char *primary)
{
	const struct names used = purposes_select(ctx, s, purposes_is_used_without_passing);
	struct problem *p =
		used.count == 0 ? NULL : purposes_add_writers(ctx, s, used, " have stot>0");
	if (p == NULL)
		return;
	p->of_clients = true;
	grade_note(p, GRADE_UNCONFIRMED);
	p->statement.why =
		rules_words(ctx, "only ", primary, " passes the health check for the primary");
	p->advice.then =
		rules_manual_step(ctx, "wait until HAProxy has marked the other servers down; a "
				       "lower fall or timeout check shortens this");
}

/* HAProxy can show a server this long before Pacemaker's status shows its start. */
#define STATUS_LAG_S 4

static bool purposes_is_starting(const struct rule_context *ctx, const struct cluster_service *s,
				 const struct cluster_proxy *server)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_node *node = &c->nodes[server->node];
	bool is_running = false;
	for (size_t i = s->resource, end = pcmk_subtree_end(c->pacemaker, i); i < end; i++) {
		const struct pcmk_resource *leaf = &c->pacemaker->resources[i];
		if (!bundle_is_on(c, leaf, node->name))
			continue;
		if (leaf->role == PCMK_ROLE_STARTING)
			return true;
		/* A bundle's container is started before its instance is. */
		is_running |= pcmk_is_running(leaf) && leaf->role != PCMK_ROLE_STARTED;
	}
	if (is_running || ctx->work.transition == NULL || !cluster_is_promotable(c, s->resource))
		return false;
	return pacemaker_node_is_online(node->pcmk) &&
	       server->row->numbers[HAP_LASTCHG] <= STATUS_LAG_S;
}

/* Whether Pacemaker is starting one of the servers that claim to be the primary. Redis does claim
 * that, until its agent demotes it at the end of the start. */
static bool purposes_is_primary_starting(const struct rule_context *ctx,
					 const struct cluster_service *s)
{
	if (s->resource == CLUSTER_NONE)
		return false;
	SERVICE_FOREACH_SERVER (server, ctx->cluster, s) {
		if (purposes_is_primary(server) && server->node != CLUSTER_NONE &&
		    purposes_is_starting(ctx, s, server))
			return true;
	}
	return false;
}

static void purposes_check_primaries(struct rule_context *ctx, const struct cluster_service *s)
{
	const struct profile_manager *manager = roles_manager(s);
	const struct names up = purposes_select(ctx, s, purposes_is_primary);
	if (up.count == 1 && s->purpose_basis >= BASIS_OBSERVED)
		purposes_check_failing(ctx, s, up.items[0]);
	struct problem *p = up.count < 2 ? NULL : purposes_add_writers(ctx, s, up, " are UP");
	if (p == NULL)
		return;
	p->statement.why =
		"each passes the health check for the primary, so their data will diverge";
	if (up.count == 2 && purposes_is_primary_starting(ctx, s)) {
		grade_note(p, GRADE_IN_TRANSITION);
		p->statement.why =
			"one is still starting, and will lose any writes when it becomes a replica";
		p->advice.then =
			advice_keep(ctx->arena, remedy_wait(GOAL_PROBLEM_GONE, NULL,
							    "wait until Pacemaker has started it"));
		return;
	}
	if (s->purpose_basis < BASIS_OBSERVED) {
		grade_set_basis(p, BASIS_INFERRED);
		p->statement.verb = VERB_HAS;
		p->statement.state = rules_text(ctx, "%zu active servers", up.count);
		p->statement.why = rules_words(
			ctx, statement_list_names(&up, NAMED_MAX, ctx->arena),
			" pass a health check that probably only the primary should pass");
		p->advice.then = rules_manual_step(
			ctx, rules_words(ctx, "check their roles, then declare backend = {\"",
					 s->backend, "=primary\"} or \"", s->backend,
					 "=pool\" in holter.conf"));
		return;
	}
	const char *text =
		"stop writes on one server, copy the data that only it has to the other, "
		"and only then make it a replica";
	if (manager != NULL) {
		text = rules_words(ctx, text, " (", manager->demote, ")");
		p->advice.first = manager_steps_status(ctx->cluster, s, ctx->arena);
	}
	p->advice.then = advice_keep(ctx->arena,
				     remedy_manual(MANUAL_REPAIR_DATABASE, s->backend, NULL, text));
}

static void purposes_check_sessions(struct rule_context *ctx, const struct cluster_service *s)
{
	const bool has_roles = s->purpose == PURPOSE_PRIMARY;
	const struct names used = purposes_select(
		ctx, s, has_roles ? purposes_is_used_standby : purposes_has_sessions);
	if (used.count < (has_roles ? 1 : 2))
		return;
	struct problem *p = purposes_add_writers(ctx, s, used, " have scur>0");
	if (p == NULL)
		return;
	grade_note(p, GRADE_UNCONFIRMED);
	p->statement.why = has_roles ? "sessions stayed open on a server that is not the primary"
				     : "sessions stayed open when HAProxy switched servers";
	p->advice.then = rules_manual_step(
		ctx,
		rules_words(
			ctx,
			"close the old sessions (shutdown sessions server); to prevent this, add ",
			has_roles ? "" : "on-marked-up shutdown-backup-sessions and ",
			"on-marked-down shutdown-sessions to the servers"));
}

/* HAProxy chooses a server for each HTTP request, so old HTTP sessions end by themselves. */
static bool purposes_has_one_writer(const struct cluster *c, const struct cluster_service *s)
{
	if (s->purpose == PURPOSE_REPLICAS || (s->is_http && s->purpose_basis != BASIS_DECLARED))
		return false;
	return s->purpose == PURPOSE_PRIMARY ||
	       (profile_has(s->profile, PROFILE_SINGLE_WRITER) && purposes_uses_one(c, s));
}

void rule_two_writers(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i; slices_next(&ctx->slices, c->service_count, &i);) {
		const struct cluster_service *s = &c->services[i];
		if (s->purpose == PURPOSE_PRIMARY && s->servers_up > 1)
			purposes_check_primaries(ctx, s);
		else if (purposes_has_one_writer(c, s))
			purposes_check_sessions(ctx, s);
	}
}

void rule_backend_unknown(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct map declared = { 0 };
	if (c->snapshot->purpose_count == 0 || c->service_count == 0)
		return;
	for (size_t i = 0; i < c->service_count; i++)
		map_add(&declared, c->services[i].backend, i);
	for (size_t i = 0; i < c->snapshot->purpose_count; i++) {
		const char *name = c->snapshot->purposes[i].backend;
		struct problem *p =
			map_get(&declared, name) == MAP_NONE && strpbrk(name, "*?") == NULL
				? rules_add_about(ctx, name,
						  (struct entity){ .kind = ENTITY_CLUSTER })
				: NULL;
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "backend",
			.name = name,
			.verb = VERB_IS,
			.state = "declared in holter.conf, but not found in HAProxy"
		};
		p->evidence = rules_words(ctx, "HAProxy's statistics have no backend ", name);
	}
	map_done(&declared);
}

/* With a known cause, this many requests without a route count even before any share is usual. */
#define REFUSED_LEAST 10
#define REFUSED_SHARE 0.05

static bool purposes_is_refusing(const struct rule_context *ctx, const char *frontend)
{
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct request_series *series = ctx->haproxy.proxies[i].series;
		if (series == NULL ||
		    requests_mode_at(series->dominant)->code != PROBLEM_NO_BACKEND ||
		    !same_text(ctx->haproxy.proxies[i].proxy->row->proxy, frontend))
			continue;
		const struct request_sum sum = series->failures.verdict.current;
		return series->failures.verdict.usual.failed == 0 && sum.failed >= REFUSED_LEAST &&
		       request_sum_share(sum) >= REFUSED_SHARE;
	}
	return false;
}

static void purposes_add_dead_end(struct rule_context *ctx, const struct network_host *host,
				  const struct network_dead_end *entry)
{
	const struct entity frontend = { .kind = ENTITY_FRONTEND,
					 .name = entry->frontend,
					 .proxy = entry->frontend };
	struct problem *p = rules_add_about(ctx, entry->frontend, frontend);
	if (p == NULL)
		return;
	const char *place = rules_text(ctx, "%s:%" PRId64, entry->file, entry->line);
	p->statement = (struct statement){
		.kind = "frontend",
		.name = entry->frontend,
		.verb = VERB_IS,
		.state = rules_words(ctx, "mapping ", text_or(entry->key, "a key"), " to ",
				     entry->backend, ", which is not a backend"),
		.then = rules_words(ctx, "the entry is at ", place),
	};
	p->evidence = rules_words(ctx, host->name, ": ", place, " has the value ", entry->backend);
	remedy_add(&p->steps, ctx->arena,
		   remedy_manual(MANUAL_FIX_FILE, entry->file, host->name,
				 rules_words(ctx, "fix ", place, " on ", host->name,
					     ", and reload HAProxy")));
	/* The file may not be loaded, so only refused requests prove an outage. It is total for the
	 * entry's site, however small that site's share of the frontend is. */
	const size_t at = hops_at(ctx, p->hop, CODES(ANY_LOST_REQUESTS));
	const struct problem *loss = at == PROBLEM_NO_CAUSE ? NULL : &ctx->items[at];
	if (loss == NULL && !purposes_is_refusing(ctx, entry->frontend))
		return;
	if (loss == NULL ||
	    (loss->id == PROBLEM_NO_BACKEND && !loss->over && loss->severity >= SEVERITY_WARNING))
		service_path_mark_losing(ctx, p, SEVERITY_CRITICAL);
	grade_by_hop(p, ctx->path, service_path_hop_of(ctx, p));
}

void rule_map_dead_end(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		for (size_t k = 0; k < host->facts->dead_end_count; k++)
			purposes_add_dead_end(ctx, host, &host->facts->dead_ends[k]);
	}
}
