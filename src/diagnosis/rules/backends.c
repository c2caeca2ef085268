/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on backends that are down, have lost servers, or have only one in rotation. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/server_facts.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/wording/sentence.h"
#include "model/inventory/links.h"
#include "model/network/managers.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* While a check runs, the text of the last one is missing. */
static bool backends_is_checking(const struct hap_row *row)
{
	return row->check_running == TRI_TRUE && row->texts[HAP_LAST_CHK] == NULL;
}

/* Why a server is DOWN or NOLB. */
static const char *backends_down_text(struct rule_context *ctx, const struct hap_row *row)
{
	const char *code = row->texts[HAP_CHECK_STATUS];
	if (row->state == HAP_STATE_DOWN && code != NULL && backends_is_checking(row))
		return code;
	if (row->state == HAP_STATE_DOWN)
		return proxy_views_check_text(ctx, row);
	if (row->numbers[HAP_CHECK_CODE] > 0)
		return rules_text(ctx, "health check returned %" PRId64 ": no new sessions",
				  row->numbers[HAP_CHECK_CODE]);
	return "health check allows no new sessions";
}

/* The common reason of some servers of a backend that is down: of the regular ones, or of the backups. */
struct checks {
	const struct hap_row *failed; /* the one whose check stands for all, or NULL */
	bool differ; /* in their checks */
	size_t row; /* of the first; CLUSTER_NONE: none is down */
	size_t idle; /* in maintenance or drained */
	size_t maint;
	size_t by_agent; /* of the idle ones */
	size_t weightless; /* up, but of weight 0: they get no new clients */
	size_t nameless; /* whose name has no address: HAProxy shows them in maintenance */
	bool refused; /* one refuses connections */
	bool rejected; /* one answers its check with an error */
	const struct hap_row *first; /* of all, with an address if one has it */
	const struct hap_row *weighted; /* the first of weight 0 */
	size_t count;
};

static bool backends_fail_alike(const struct hap_row *a, const struct hap_row *b)
{
	if (a->state != b->state ||
	    server_facts_is_set_by_agent(a) != server_facts_is_set_by_agent(b))
		return false;
	if (server_facts_is_set_by_agent(a))
		return same_or_none(a->texts[HAP_LAST_AGT], b->texts[HAP_LAST_AGT]);
	if (!same_or_none(a->texts[HAP_CHECK_STATUS], b->texts[HAP_CHECK_STATUS]))
		return false;
	return backends_is_checking(a) || backends_is_checking(b) ||
	       (a->numbers[HAP_CHECK_CODE] == b->numbers[HAP_CHECK_CODE] &&
		same_or_none(a->texts[HAP_LAST_CHK], b->texts[HAP_LAST_CHK]));
}

static bool backends_is_rejected(const struct hap_row *row)
{
	return row->state == HAP_STATE_DOWN && !server_facts_is_set_by_agent(row) &&
	       text_is_choice("L7STS|L7RSP", row->texts[HAP_CHECK_STATUS]);
}

static void backends_add_reason(struct rule_context *ctx, struct checks *reason, size_t at)
{
	const struct hap_row *row = ctx->cluster->proxies[at].row;
	bool weightless = (row->state == HAP_STATE_UP || row->state == HAP_STATE_NO_CHECK) &&
			  !hap_gets_clients(row);
	reason->count++;
	reason->idle += haproxy_is_maint_or_drain(row);
	reason->maint += row->state == HAP_STATE_MAINT;
	reason->by_agent += server_facts_is_set_by_agent(row);
	reason->weightless += weightless;
	reason->nameless += hap_has_no_address(row);
	if (reason->first == NULL || !hap_has_no_address(row))
		reason->first = row;
	if (weightless)
		reason->weighted = row;
	if (row->state != HAP_STATE_DOWN && row->state != HAP_STATE_NOLB)
		return;
	if (reason->failed != NULL && !backends_fail_alike(reason->failed, row))
		reason->differ = true;
	if (reason->failed == NULL || !backends_is_checking(row))
		reason->failed = row;
	reason->refused = reason->refused || server_facts_is_refused(row);
	reason->rejected = reason->rejected || backends_is_rejected(row);
	reason->row = at;
}

static bool backends_checks_agree(const struct checks *reason)
{
	const struct hap_row *row = reason->failed;
	return row != NULL && !reason->differ &&
	       (row->state == HAP_STATE_NOLB || row->texts[HAP_CHECK_STATUS] != NULL ||
		row->texts[HAP_LAST_CHK] != NULL || row->texts[HAP_LAST_AGT] != NULL);
}

static bool backends_all_refuse(const struct checks *reason)
{
	return backends_checks_agree(reason) && reason->refused;
}

/* To repeat a check that was refused shows nothing new, but its node can say what listens there. */
static const struct remedy_step *backends_check_step(struct rule_context *ctx,
						     const struct checks *reason)
{
	if (reason->row == CLUSTER_NONE)
		return NULL;
	const struct cluster_proxy *server = &ctx->cluster->proxies[reason->row];
	const struct remedy_step *check = server_facts_check_step(ctx, reason->row);
	if (check == NULL || !backends_all_refuse(reason) || server->node == CLUSTER_NONE)
		return check;
	return rules_look_on(ctx, ctx->cluster->nodes[server->node].name, "ss", "-ltnp", "sport",
			     "=", rules_words(ctx, ":", server_facts_check_port(ctx, server)));
}

/* Explains why a backend is down by the checks of its servers, if they agree, with a command to check the first. Backups
 * matter only in a backend without other servers. */
static void backends_explain_down(struct rule_context *ctx, size_t backend, struct problem *p)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	/* regular servers, backups */
	struct checks reasons[2] = { { .row = CLUSTER_NONE }, { .row = CLUSTER_NONE } };
	/* A backend's row follows those of its servers. */
	for (size_t i = backend; i-- > 0 && strcmp(all[i].row->proxy, p->subject) == 0 &&
				 strcmp(all[i].instance, all[backend].instance) == 0;) {
		if (all[i].row->type == HAP_SERVER && all[i].standby == STANDBY_NONE)
			backends_add_reason(ctx, &reasons[all[i].row->numbers[HAP_BCK] > 0], i);
	}
	const struct checks *reason = &reasons[reasons[0].count == 0];
	p->advice.first = backends_check_step(ctx, reason);
	p->servers_refuse = backends_checks_agree(reason) && reason->weightless == 0 &&
			    (reason->refused || reason->rejected);
	if (backends_checks_agree(reason))
		p->statement.reason = backends_down_text(ctx, reason->failed);
	else
		p->statement.why = "no server is available";
	if (reason->weightless == 0 && reason->row != CLUSTER_NONE) {
		server_facts_add_unit(ctx, p, reason->row);
		proxy_views_relate_server(ctx, p->hop, reason->row);
	}
	if (reason->row != CLUSTER_NONE && p->advice.first == NULL)
		p->advice.then =
			rules_manual_step(ctx, triage_check_login_fix(all[reason->row].row));
	if (reason->weightless > 0) {
		p->by_person = true;
		p->statement.reason = NULL;
		p->statement.why = reason->weightless == reason->count
					   ? "all servers have weight 0"
					   : "all UP servers have weight 0";
		p->advice.first =
			rules_do(ctx, DO_SERVER_WEIGHT,
				 proxy_views_server_subject(ctx, reason->weighted), "100%");
		return;
	}
	if (reason->failed != NULL || reason->idle == 0 || reason->idle < reason->count)
		return;
	if (reason->nameless == reason->count) {
		p->statement.why = reason->count == 1 ? "its server's name does not resolve"
						      : "its servers' names do not resolve";
		p->advice.then = rules_manual_step(ctx, HAPROXY_NAMES_ADVICE);
		return;
	}
	if (reason->by_agent == reason->count) {
		p->statement.why = "agent checks have disabled its servers";
		p->advice.then = rules_manual_step(
			ctx, "find out why the agents behind agent-port report this state");
		return;
	}
	/* The node's own tools have no command that is as short. */
	p->by_person = true;
	p->advice.first =
		rules_do(ctx, DO_SERVER_READY, proxy_views_server_subject(ctx, reason->first));
	/* A server without an address cannot be made ready. */
	size_t others = reason->count - reason->nameless - 1;
	if (others > 0)
		p->advice.then = rules_manual_step(
			ctx, others == 1
				     ? "repeat for the other server"
				     : rules_text(ctx, "repeat for the other %zu servers", others));
	const char *state = reason->maint == 0 ? "draining" : "in maintenance";
	if ((reason->maint > 0 && reason->maint < reason->count) || reason->nameless > 0)
		p->statement.why = "all servers are out of rotation";
	else if (reason->count == 1)
		p->statement.why = rules_words(ctx, "its server is ", state);
	else
		p->statement.why = rules_text(ctx, "all %zu servers are %s", reason->count, state);
}

/* The hop of the resource behind a backend's servers if it is down, else NULL. */
static const struct hop *backends_find_down_resource(const struct path *path, const char *backend)
{
	const uint32_t route = path_needed(path, path_service(path, backend), HOP_ROUTE);
	const uint32_t resource =
		path_needed(path, path_needed(path, route, HOP_BACKEND), HOP_RESOURCE);
	if (!path_is_down(path, resource))
		return NULL;
	return path_hop(path, resource);
}

static bool backends_lacks_primary(const struct rule_context *ctx, const struct cluster_service *s)
{
	if (s->resource == CLUSTER_NONE ||
	    !cluster_is_promotable(ctx->cluster, pcmk_unit(ctx->pacemaker, s->resource)))
		return false;
	const struct hop *clone = backends_find_down_resource(ctx->path, s->backend);
	/* A primary that is suspended or waiting for its standby is still promoted. */
	return clone != NULL && clone->fault != FAULT_NONE && clone->fault != FAULT_AWAITS_REPLICA;
}

static void backends_blame_read_only(struct rule_context *ctx, struct problem *p)
{
	const uint32_t service = path_service(ctx->path, p->subject);
	const uint32_t root =
		service == PATH_NONE ? PATH_NONE : path_root_cause(ctx->path, service);
	if (!path_has_fault(ctx->path, root, FAULT_READ_ONLY))
		return;
	const struct statement statement = path_statement(ctx->path, root);
	p->statement.why = sentence_head(&statement, ctx->arena);
	if (reason_kind_of(p->reason) == REASON_UNKNOWN) {
		const struct reason reason = { .kind = REASON_NOT_READY, .name = statement.name };
		p->reason = arena_copy(ctx->arena, &reason, 1, sizeof(reason));
	}
	rules_concern(ctx, p, ENTITY_RESOURCE,
		      resource_facts_id(&ctx->pacemaker->resources[path_hop(ctx->path, root)->at]));
}

/* Says what "down" means for a backend that is no plain pool. */
static void backends_add_purpose(struct rule_context *ctx, size_t row, struct problem *p)
{
	const size_t service = row == 0 ? CLUSTER_NONE : proxy_views_service(ctx, row - 1);
	if (service == CLUSTER_NONE)
		return;
	const struct cluster_service *s = &ctx->cluster->services[service];
	const char *text = NULL;
	if (s->detour_server != 0) {
		grade_note(p, GRADE_SERVED);
		p->kind = PROBLEM_LESS;
		p->statement.is_down = false;
		text = rules_words(ctx, s->detour, " is serving its clients");
	} else if (roles_is_on_fallback(s) && s->purpose_basis < BASIS_OBSERVED) {
		text = "all clients get an unchecked backup, probably a sorry page";
	} else if (roles_is_on_fallback(s)) {
		text = "all clients get the sorry page";
	} else if (service_lacks_primary(ctx->cluster, s) && s->resource == CLUSTER_NONE) {
		text = "no primary";
	} else if (s->is_quiet) {
		text = "no client has been refused yet";
	}
	if (text == NULL)
		return;
	if (managers_lack_majority(managers_count(ctx->cluster, s)))
		text = rules_words(ctx, text, ", and ", roles_manager(s)->name, " is down");
	p->statement.why =
		p->statement.why == NULL ? text : rules_words(ctx, text, "; ", p->statement.why);
}

/* Identifies why a server is down: the daemon that is gone, the socket that a daemon has closed, or
 * else only its own address. */
static uint64_t backends_hash_loss(const struct cluster *c, const struct cluster_proxy *server)
{
	struct server_link link = links_of_server(c, server);
	if (links_is_missing(link.listener) ||
	    (links_of_check(c, server, &link) && links_is_missing(link.listener)))
		return hash_mix(0, link.owner->is_listening ? (uintptr_t)link.listener
							    : (uintptr_t)link.owner);
	return hash_text(hash_text(0, c->services[server->service - 1].shared_name),
			 server->row->texts[HAP_ADDR]);
}

/* One daemon can serve several backends, and one backend have several names. Their problems meet at
 * a hop for what they have lost, where the first one stands for the others. */
static void backends_relate_loss(struct rule_context *ctx, const struct problem *p,
				 const struct cluster_service *s)
{
	if (ctx->cluster->links == NULL)
		return;
	uint64_t sum = 0;
	SERVICE_FOREACH_SERVER (server, ctx->cluster, s) {
		if (cluster_is_down(server) && server->standby == STANDBY_NONE)
			sum += backends_hash_loss(ctx->cluster, server);
	}
	if (sum == 0)
		return;
	const uint32_t loss = hops_get(ctx, HOP_UNIT, rules_text(ctx, "%" PRIx64, sum));
	hops_attach(ctx, p, loss);
	path_relate(ctx->path, p->hop, SERVED_BY, loss);
}

/* A backend has one problem, and a hop in each HAProxy. */
static void backends_grade_down(struct rule_context *ctx)
{
	for (size_t i = 0; ctx->run.added > 0 && i < ctx->cluster->service_count; i++) {
		struct problem *p = rules_added(ctx, ctx->cluster->services[i].backend);
		if (p == NULL)
			continue;
		grade_by_hop(p, ctx->path, path_backend(ctx->path, i));
		if (same_text(p->haproxy, ctx->cluster->services[i].instance))
			backends_relate_loss(ctx, p, &ctx->cluster->services[i]);
	}
}

/* Adds a notice for each backend that is unused for this reason. */
static void backends_add_unused(struct rule_context *ctx, enum purpose_reason reason,
				const char *state)
{
	for (size_t i = 0; i < ctx->cluster->service_count; i++) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (s->purpose != PURPOSE_UNUSED || s->purpose_reason != reason)
			continue;
		struct problem *p = proxy_views_add_row(ctx, s->backend_row);
		if (p == NULL)
			continue;
		grade_note(p, GRADE_HARMLESS);
		p->kind = PROBLEM_SIGN;
		p->has_no_effect = true;
		p->short_title = "UNUSED";
		p->statement = (struct statement){ .kind = "backend",
						   .name = s->backend,
						   .verb = VERB_IS,
						   .state = state,
						   .why = purpose_reason_text(reason) };
		p->evidence = server_facts_evidence(ctx, s->backend_row);
	}
}

void rule_backend_unused(struct rule_context *ctx)
{
	backends_add_unused(ctx, BECAUSE_NO_ROUTE, "down but unused");
}

/* Adds the problem of each unpublished backend that is, or is not, in use. */
static void backends_add_unpublished(struct rule_context *ctx, bool is_used)
{
	for (size_t i = 0; i < ctx->cluster->service_count; i++) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (!s->is_unpublished || is_used == (s->purpose == PURPOSE_UNUSED))
			continue;
		struct problem *p = proxy_views_add_row(ctx, s->backend_row);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .kind = "backend",
						   .name = s->backend,
						   .verb = VERB_IS,
						   .state = "unpublished",
						   .why = "the frontends' rules skip it" };
		p->evidence = server_facts_evidence(ctx, s->backend_row);
		p->advice.then = rules_manual_step(ctx, server_facts_publish_step(ctx, s->backend));
		if (!is_used) {
			grade_note(p, GRADE_HARMLESS);
			p->kind = PROBLEM_SIGN;
			p->has_no_effect = true;
		}
	}
}

/* The first HAProxy to report a backend decides, so one that needs it goes first. */
void rule_backend_unpublished(struct rule_context *ctx)
{
	backends_add_unpublished(ctx, true);
	backends_add_unpublished(ctx, false);
}

void rule_backend_down(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->service_count; i++) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (roles_is_on_fallback(s))
			proxy_views_group(ctx, &ctx->haproxy.backends_down, s->backend,
					  s->backend_row);
	}
	for (size_t i = 0; i < ctx->haproxy.backends_down.count; i++) {
		const struct row_group *s = &ctx->haproxy.backends_down.items[i];
		struct problem *p = proxy_views_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .kind = "backend",
						   .name = s->subject,
						   .verb = VERB_IS,
						   .state = "down",
						   .is_down = true,
						   .then = proxy_views_seen_in(ctx, s) };
		p->evidence = server_facts_evidence(ctx, s->row);
		const bool is_idle = service_path_is_served(ctx, s->subject);
		if (is_idle) {
			grade_note(p, GRADE_SERVED);
			p->kind = PROBLEM_RISK;
		}
		backends_explain_down(ctx, s->row, p);
		backends_add_purpose(ctx, s->row, p);
		backends_blame_read_only(ctx, p);
		/* It is down in the HAProxys that were not read, too, only if its resource is, or its servers refuse. */
		if ((p->by_person || backends_find_down_resource(ctx->path, s->subject) == NULL) &&
		    !proxy_views_do_servers_refuse(ctx, p))
			p->statement.state =
				rules_words(ctx, p->statement.state, proxy_views_only_here(ctx));
		if (is_idle)
			p->statement.state = "down in an HAProxy that has no clients";
		p->since_ms = server_facts_since_ms(ctx, proxy_views_row(ctx, s));
	}
	backends_grade_down(ctx);
	backends_add_unused(ctx, BECAUSE_IDLE, "down but probably unused");
}

/* Servers of a service that are down and should not be. */
struct down_servers {
	size_t count;
	size_t first; /* row of the first that nothing explains, or else of the first */
	bool is_explained; /* each of them */
};

static struct down_servers backends_count_down(const struct rule_context *ctx, size_t service)
{
	const struct cluster_service *s = &ctx->cluster->services[service];
	struct down_servers down = { .is_explained = true };
	const struct cluster *c = ctx->cluster;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		if (!cluster_is_down(&c->proxies[i]) || c->proxies[i].standby != STANDBY_NONE ||
		    proxy_views_is_rejoining(ctx, i) || proxy_views_is_planned(ctx, i))
			continue;
		if (down.count++ == 0)
			down.first = i;
		if (down.is_explained && !proxy_views_is_explained(ctx, i)) {
			down.is_explained = false;
			down.first = i;
		}
	}
	return down;
}

/* The current rule's problem of a backend, added if it is new. */
static struct problem *backends_problem(struct rule_context *ctx, const struct cluster_service *s)
{
	struct problem *p = proxy_views_add_row(ctx, s->backend_row);
	return p != NULL ? p : rules_added(ctx, s->backend);
}

/* The servers of a service, without free slots. */
static size_t backends_count_servers(const struct rule_context *ctx,
				     const struct cluster_service *s)
{
	size_t free_slots = proxy_views_free_slots(ctx, s->backend);
	return s->servers_total > free_slots ? s->servers_total - free_slots : 0;
}

/* With "option allbackups" a backend has the weight of all its backup servers together, else that of the first. */
static bool backends_shares_backups(const struct rule_context *ctx, const struct cluster_service *s)
{
	int64_t most = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[i].row;
		if (hap_is_backup(row) && row->numbers[HAP_WEIGHT] > most)
			most = row->numbers[HAP_WEIGHT];
	}
	return s->backups_ready > 1 &&
	       ctx->cluster->proxies[s->backend_row].row->numbers[HAP_WEIGHT] > most;
}

/* Which servers are left if only one takes requests; NULL: several do. A server of weight 0 gets none, and is no backup. */
static const char *backends_left_text(struct rule_context *ctx, const struct cluster_service *s)
{
	char roles[NAMES_MAX];
	if (roles_summary(ctx->cluster, s, roles, sizeof(roles)) != NULL)
		return arena_strdup(ctx->arena, roles);
	if (s->servers_wanted > 0)
		return rules_text(ctx, "%zu up, %" PRIu32 " needed", s->servers_up,
				  s->servers_wanted);
	if (s->standbys > 0)
		return NULL;
	/* If all are backups, as in TripleO, one at a time is in use by design. */
	if (s->backups == s->servers_total)
		return s->backups_ready == 1 ? "only one left" : NULL;
	if (s->servers_serving == 0 && s->backups_ready > 0)
		return backends_shares_backups(ctx, s)
			       ? rules_text(ctx, "%zu backup servers are handling requests",
					    s->backups_ready)
			       : "only a backup server is handling requests";
	if (s->servers_serving != 1)
		return NULL;
	if (s->backups_ready == 0)
		return "only one left";
	return s->backups_ready == 1
		       ? "one server and one backup left"
		       : rules_text(ctx, "one server and %zu backups left", s->backups_ready);
}

/* Whether users still get answers: the first question once the cause is known. NULL: they do not. */
static const struct statement *backends_still_up(struct rule_context *ctx,
						 const struct cluster_service *s)
{
	size_t serving = s->servers_serving;
	size_t backups = s->backups;
	size_t backups_up = s->backups_ready;
	size_t wanted = s->servers_total - backups;
	bool has_slots = proxy_views_free_slots(ctx, s->backend) > 0;
	for (size_t i = 0; has_slots && i < s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[s->first_server + i].row;
		if (!hap_has_no_address(row))
			continue;
		wanted -= !hap_is_backup(row);
		backups -= hap_is_backup(row);
	}
	if (serving + backups_up == 0)
		return NULL;
	struct statement *statement = arena_alloc(ctx->arena, sizeof(*statement));
	*statement = (struct statement){
		.kind = "backend", .name = s->backend, .verb = VERB_IS, .each = true
	};
	/* The check only shows that a server answers, which unpromoted instances do, too. */
	if (backends_lacks_primary(ctx, s)) {
		statement->state = "up, but none of its servers is promoted";
		statement->each = false;
	} else if (roles_are_known(s)) {
		statement->state = rules_words(ctx, "still up, with ", backends_left_text(ctx, s));
	} else if (wanted == 0) {
		statement->state =
			rules_text(ctx, "still up, with %zu of %zu servers", backups_up, backups);
	} else if (serving == 0) {
		statement->state = backups_up == 1 ? "still up, on a backup server"
						   : "still up, on backup servers";
	} else if (serving == wanted) {
		statement->state =
			rules_text(ctx, "still up, but has lost %zu of %zu backup servers",
				   backups - backups_up, backups);
	} else {
		statement->state = rules_words(ctx, "still up, with ", rules_count(ctx, serving),
					       " of ", rules_count(ctx, wanted), " servers",
					       backups_up == 0   ? ""
					       : backups_up == 1 ? " and a backup server"
								 : " and backup servers");
	}
	return statement;
}

/* Reports the servers that a service has lost, unless another HAProxy has lost more of them. */
static void backends_add_degraded(struct rule_context *ctx, const struct cluster_service *s,
				  struct down_servers down)
{
	const struct row_group *most = proxy_views_group_most(ctx, &ctx->run.row_groups, s->backend,
							      s->backend_row, down.count);
	struct problem *p = most == NULL ? NULL : backends_problem(ctx, s);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.kind = "backend",
		.name = s->backend,
		.verb = VERB_HAS,
		.state = rules_words(ctx, "lost ", rules_count(ctx, down.count), " of ",
				     rules_count(ctx, backends_count_servers(ctx, s)), " servers"),
		.why = backends_left_text(ctx, s),
		.then = proxy_views_seen_in(ctx, most),
		.each = true,
	};
	if (s->purpose == PURPOSE_PRIMARY && roles_are_known(s))
		p->statement.state =
			rules_text(ctx, "lost %zu of %zu standby%s", down.count,
				   down.count + s->standbys, text_plural(down.count + s->standbys));
	/* Without quorum everything may be about to stop, and without its address nobody reaches the service. */
	if (ctx->haproxy_now && !rules_has(ctx, PROBLEM_NO_QUORUM) &&
	    ctx->impact.down_vips.count == 0 &&
	    path_impact_reach(ctx->path, path_service(ctx->path, s->backend),
			      &ctx->impact.down_vips) == REACH_WELL)
		p->effect = backends_still_up(ctx, s);
	p->evidence = server_facts_evidence(ctx, most->row);
	p->haproxy = ctx->cluster->proxies[most->row].instance;
	p->advice.first = server_facts_check_step(ctx, down.first);
	if (!down.is_explained)
		server_facts_add_unit(ctx, p, down.first);
	/* A cause counts only if it explains the loss in every HAProxy. */
	if (most->count == 1 || !down.is_explained)
		path_hop(ctx->path, p->hop)->relations = 0;
	if (most->count == 1 && down.is_explained)
		proxy_views_relate_server(ctx, p->hop, down.first);
	if (down.count == 1 && !down.is_explained)
		proxy_views_relate_return(ctx, p->hop, down.first);
	backends_relate_loss(ctx, p, s);
}

void rule_backend_degraded(struct rule_context *ctx)
{
	size_t count = ctx->haproxy.down.count > 0 ? ctx->cluster->service_count : 0;
	for (size_t i; slices_next(&ctx->slices, count, &i);) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (s->servers_up + s->servers_no_check == s->servers_total ||
		    roles_is_on_fallback(s) ||
		    ctx->cluster->proxies[s->backend_row].row->state == HAP_STATE_DOWN)
			continue;
		struct down_servers down = backends_count_down(ctx, i);
		if (down.count > 0)
			backends_add_degraded(ctx, s, down);
	}
}

/* Whether one server takes requests, and the others are out of use on purpose. One that is down by design comes back by
 * itself, and one of unknown state proves nothing. */
static bool backends_is_alone(const struct rule_context *ctx, const struct cluster_service *s)
{
	size_t able = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[i].row;
		if (row->state == HAP_STATE_DOWN || row->state == HAP_STATE_UNKNOWN)
			return false;
		/* A backup counts, too: it can replace the others. */
		able += hap_gets_clients(row);
	}
	return able == 1 && backends_count_servers(ctx, s) >= 2;
}

/* As for lost servers, only the HAProxies with the most servers out of use count. */
static void backends_add_margin(struct rule_context *ctx, const struct cluster_service *s)
{
	const struct row_group *most =
		proxy_views_group_most(ctx, &ctx->run.row_groups, s->backend, s->backend_row,
				       backends_count_servers(ctx, s));
	struct problem *p = most == NULL ? NULL : backends_problem(ctx, s);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.kind = "backend",
		.name = s->backend,
		.verb = VERB_HAS,
		.state = rules_text(ctx, "only one of %zu servers in rotation",
				    backends_count_servers(ctx, s)),
		.then = proxy_views_seen_in(ctx, most),
		.each = true,
	};
	p->evidence = server_facts_evidence(ctx, most->row);
	p->haproxy = ctx->cluster->proxies[most->row].instance;
}

void rule_backend_margin(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->service_count, &i);) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (s->servers_serving + s->backups_ready == 1 && backends_is_alone(ctx, s) &&
		    (rules_added(ctx, s->backend) != NULL ||
		     !hops_has(ctx, HOP_BACKEND, s->backend, ANY_BACKEND_LOSS)))
			backends_add_margin(ctx, s);
	}
}
