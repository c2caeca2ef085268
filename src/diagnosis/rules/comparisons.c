/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on faults that no single state shows: they compare the servers of a backend, one server in several HAProxys, or the traffic before
 * and after a change. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/unstable.h"
#include "diagnosis/requests/outliers.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/wording/sentence.h"
#include "diagnosis/wording/unchecked.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/units/triage.h"
#include "model/visibility.h"

#define NAMED_MAX 3

/* One server against its peers. */

/* NULL if the server has a problem already. */
static struct problem *comparisons_add_server(struct rule_context *ctx, size_t row,
					      const char *state)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	const char *subject = proxy_views_server_subject(ctx, server->row);
	struct problem *p = !hops_has(ctx, HOP_SERVER, subject, ANY_BAD_SERVER)
				    ? proxy_views_add_row(ctx, row)
				    : NULL;
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){
		.kind = "server", .name = p->subject, .verb = VERB_IS, .state = state
	};
	p->evidence = rules_text(ctx, "HAProxy on %s: %s has %" PRId64 " open sessions",
				 server->instance, subject, MAX(server->row->numbers[HAP_SCUR], 0));
	p->advice.first = rules_note(ctx, "sends new requests to its peers",
				     rules_do(ctx, DO_SERVER_DRAIN, p->subject));
	return p;
}

static struct problem *comparisons_add_worse(struct rule_context *ctx, size_t row, const char *how)
{
	struct problem *p =
		comparisons_add_server(ctx, row, rules_text(ctx, "%s than its peers", how));
	if (p != NULL)
		p->statement.states = rules_text(ctx, "%s than their peers", how);
	return p;
}

static void comparisons_add_outlier(struct rule_context *ctx, size_t row, int64_t slow_ms,
				    const struct outlier_finding *f)
{
	static const char *const states[OUTLIER_FAULTS] = {
		[OUTLIER_ERRORS] = "failing far more requests",
		[OUTLIER_SLOW] = "far slower",
		[OUTLIER_REJECTED] = "returning far more 4xx",
		[OUTLIER_ABORTED] = "losing far more clients",
	};
	static const char *const fates[OUTLIER_FAULTS] = {
		[OUTLIER_ERRORS] = "failed",
		[OUTLIER_SLOW] = "slow",
		[OUTLIER_REJECTED] = "returned 4xx",
		[OUTLIER_ABORTED] = "aborted",
	};
	struct problem *p = comparisons_add_worse(ctx, row, states[f->fault]);
	if (p == NULL)
		return;
	if (f->own.failed > 0)
		p->evidence = proxy_views_evidence(ctx, &ctx->cluster->proxies[row],
						   fates[f->fault], f->own.failed, f->own.all);
	/* Slow responses arrive, unlike those of a server that is backed up. */
	if (f->fault != OUTLIER_SLOW || f->own.failed == 0)
		service_path_mark_losing(ctx, p, SEVERITY_WARNING);
	p->statement.why =
		f->fault == OUTLIER_SLOW
			? rules_words(ctx, "its responses take ", CLOCK_DURATION(slow_ms))
			: rules_text(ctx,
				     "%" PRId64 " of its %" PRId64 " requests %s, and %" PRId64
				     " of its peers' %" PRId64,
				     f->own.failed, f->own.all, fates[f->fault], f->peers.failed,
				     f->peers.all);
}

static const char *comparisons_intermittent_failure_evidence(struct rule_context *ctx, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	const struct intermittent_failures *series = unstable_find(ctx->acks, ctx->cluster, row);
	return rules_text(
		ctx,
		"HAProxy on %s: %s/%s failed or stalled %zu times, and went down %zu times, in %s",
		server->instance, server->row->proxy, server->row->name, series->count,
		series->downs.count, CLOCK_DURATION(series->series_ms));
}

/* One that keeps going down is left to the rule on flapping. */
static void comparisons_check_stability(struct rule_context *ctx, size_t row)
{
	const struct cluster *c = ctx->cluster;
	const struct history_row *kept = history_proxy(ctx->acks, c, row);
	if (kept == NULL || kept->intermittent.downs.count > 0 ||
	    !unstable_flaps(ctx->acks, c, row) || !hap_gets_clients(c->proxies[row].row))
		return;
	struct problem *p = comparisons_add_server(ctx, row, "failing intermittently");
	if (p == NULL)
		return;
	p->statement.why =
		rules_text(ctx, "checks or connections failed or stalled %zu times in %s",
			   kept->intermittent.count, CLOCK_DURATION(kept->intermittent.series_ms));
	p->evidence = comparisons_intermittent_failure_evidence(ctx, row);
}

static void comparisons_add_lagging(struct rule_context *ctx, size_t row)
{
	const int64_t waiting = history_proxy(ctx->acks, ctx->cluster, row)->lag.waiting;
	struct problem *p = comparisons_add_worse(ctx, row, "far slower");
	if (p != NULL)
		p->statement.why =
			rules_text(ctx, "%" PRId64 " requests are waiting for it", waiting);
}

/* So many requests that wait for one server, and so many times as many as for any other, are no coincidence. */
#define WAITING_LEAST 10
#define WAITING_TIMES 10

/* Whether a server leaves its share of the requests unanswered, while its peers have answered theirs. HAProxy counts a slow response only
 * when it arrives. If so, sets for how long. */
static bool comparisons_is_backed_up(const struct rule_context *ctx,
				     const struct cluster_service *s, size_t row,
				     int64_t *waited_ms)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	const int64_t *own = all[row].row->numbers;
	const struct history_row *kept = history_proxy(ctx->acks, ctx->cluster, row);
	*waited_ms = kept == NULL || kept->silence.ms < 0 ? 0 : kept->read_ms - kept->silence.ms;
	if (*waited_ms < SERVED_PAUSE_MS || own[HAP_SCUR] < WAITING_LEAST || own[HAP_HRSP_5XX] < 0)
		return false;
	size_t peers = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const int64_t *other = all[i].row->numbers;
		if (i != row && other[HAP_SCUR] > own[HAP_SCUR] / WAITING_TIMES)
			return false;
		peers += i != row && other[HAP_STOT] >= own[HAP_STOT] / 2 &&
			 other[HAP_LASTSESS] >= 0 && other[HAP_LASTSESS] <= *waited_ms / 1000;
	}
	/* While enough requests keep coming, the rule on unanswered requests reports them. */
	const struct served_proxy served =
		history_served_proxy(ctx->acks, ctx->cluster, s->backend_row);
	return peers > 0 && (served.readings == NULL || requests_count_hanging(&served).lost == 0);
}

void rule_server_outlier(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i; slices_next(&ctx->slices, ctx->acks == NULL ? 0 : c->service_count, &i);) {
		struct outlier_server *readings[PEERS_MAX];
		const struct outlier_group group =
			history_peers(ctx->acks, c, &c->services[i], readings);
		for (size_t k = 0; k < group.count; k++) {
			const struct outlier_finding finding = outliers_find(&group, k);
			const size_t row = c->services[i].first_server + k;
			int64_t waited_ms;
			if (finding.verdict == OUTLIER_PROVEN)
				comparisons_add_outlier(ctx, row, readings[k]->slow_ms, &finding);
			else if (comparisons_is_backed_up(ctx, &c->services[i], row, &waited_ms))
				comparisons_add_outlier(
					ctx, row, waited_ms,
					&(struct outlier_finding){ .fault = OUTLIER_SLOW });
			else if (unstable_lags(ctx->acks, c, row) &&
				 !outliers_has_own_clients(&group, k))
				comparisons_add_lagging(ctx, row);
		}
		for (size_t k = 0; k < c->services[i].servers_total; k++)
			comparisons_check_stability(ctx, c->services[i].first_server + k);
	}
}

/* The servers of one node against their peers. */

/* Whether most of the servers that one HAProxy uses on a node have intermittent failures, and
 * several do. */
static bool comparisons_is_node_unstable(const struct rule_context *ctx,
					 const struct cluster_node *node, const char *instance)
{
	size_t used = 0;
	size_t suspects = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[node->servers[i]];
		if (server->instance != instance || server->spare ||
		    server->standby != STANDBY_NONE ||
		    (!hap_gets_clients(server->row) && server->row->state != HAP_STATE_DOWN))
			continue;
		used++;
		suspects += unstable_count_intermittent_failures(ctx->acks, ctx->cluster,
								 node->servers[i]) > 1 ||
			    unstable_flaps(ctx->acks, ctx->cluster, node->servers[i]);
	}
	return suspects >= 2 && suspects * 2 > used;
}

static void comparisons_check_node(struct rule_context *ctx, size_t n)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_node *node = &c->nodes[n];
	const char *checked = NULL; /* the rows of one HAProxy follow each other */
	for (size_t i = 0; i < node->server_count; i++) {
		const size_t row = node->servers[i];
		if (c->proxies[row].instance == checked || !unstable_flaps(ctx->acks, c, row))
			continue;
		checked = c->proxies[row].instance;
		struct problem *p = comparisons_is_node_unstable(ctx, node, checked)
					    ? rules_add(ctx, ENTITY_NODE, node->name)
					    : NULL;
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.name = node->name,
			.verb = VERB_IS,
			.state = "responding only intermittently",
			.why = "its servers keep failing checks or connections, unlike their peers",
			.whys = "their servers keep failing checks or connections",
		};
		p->evidence = comparisons_intermittent_failure_evidence(ctx, row);
		p->haproxy = checked;
		p->advice.first = rules_look_on(ctx, node->name, "uptime");
		return;
	}
}

void rule_node_unstable(struct rule_context *ctx)
{
	for (size_t n;
	     slices_next(&ctx->slices, ctx->acks == NULL ? 0 : ctx->cluster->node_count, &n);) {
		if (!hops_node_has(ctx, n, ANY_NODE_SERVERS))
			comparisons_check_node(ctx, n);
	}
}

/* One server in several HAProxys. */

/* HAProxys run their checks at different moments: one may be this far ahead of the others. */
#define CHECKS_APART_S 3

static bool comparisons_is_current(const struct rule_context *ctx, const char *instance)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, instance);
	/* Its host reports a suspended HAProxy before the next poll of it times out. */
	const struct network_host *host = network_find_host(ctx->cluster, instance);
	return source != NULL && visibility_is_current(source) &&
	       (host == NULL || host->facts->haproxy != PROCESS_SUSPENDED);
}

/* What the other HAProxys report of the servers that are down in some. */
struct other_view {
	const char **up; /* instances in which it passes all checks */
	size_t up_count;
	bool is_returning; /* one has just marked it UP, so the others are about to */
	size_t elsewhere; /* a row of those that has another address, plus 1; 0: none */
};

static struct other_view *comparisons_find_views(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct other_view *views =
		arena_array(ctx->scratch, ctx->haproxy.down.count, sizeof(*views));
	struct map backends = { 0 };
	for (size_t i = 0; i < ctx->haproxy.down.count; i++)
		map_add(&backends, c->proxies[ctx->haproxy.down.items[i].row].row->proxy, i);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (map_get(&backends, s->backend) == MAP_NONE ||
		    !comparisons_is_current(ctx, s->instance))
			continue;
		for (size_t row = s->first_server; row < s->first_server + s->servers_total;
		     row++) {
			const struct cluster_proxy *server = &c->proxies[row];
			const int64_t up_s = server->row->numbers[HAP_LASTCHG];
			/* A new HAProxy shows a server as UP until its first check has ended. */
			if (server->row->state != HAP_STATE_UP || server->failing ||
			    same_text(server->row->texts[HAP_CHECK_STATUS], "INI"))
				continue;
			size_t down = map_get(&ctx->haproxy.down.subjects,
					      proxy_views_server_subject(ctx, server->row));
			if (down == MAP_NONE)
				continue;
			struct other_view *view = &views[down];
			if (up_s >= 0 && up_s < CHECKS_APART_S) {
				view->is_returning |= server->row->numbers[HAP_CHKDOWN] > 0;
				continue;
			}
			if (view->up == NULL)
				view->up = arena_array(ctx->arena, NAMED_MAX, sizeof(*view->up));
			if (view->up_count < NAMED_MAX)
				view->up[view->up_count++] = server->instance;
			if (!same_or_none(server->row->texts[HAP_ADDR],
					  c->proxies[ctx->haproxy.down.items[down].row]
						  .row->texts[HAP_ADDR]))
				view->elsewhere = row + 1;
		}
	}
	map_done(&backends);
	return views;
}

/* Whether each HAProxy that responds was read after a server went down. */
static bool comparisons_is_read_since(const struct rule_context *ctx,
				      const struct cluster_proxy *down)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const struct snapshot_source *own =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, down->instance);
	/* HAProxy counts the turns of its clock's seconds, and the first can come at once. */
	const int64_t ago_ms = clock_span_ms(down->row->numbers[HAP_LASTCHG]) - CLOCK_SECOND_MS;
	for (size_t i = 0; own != NULL && i < snapshot->source_count; i++) {
		const struct snapshot_source *other = &snapshot->sources[i];
		if (other->section_kind == SECTION_HAPROXY && visibility_is_current(other) &&
		    other->status.confirmed_ms < own->status.confirmed_ms - ago_ms)
			return false;
	}
	return own != NULL;
}

/* It takes several checks to mark a server down. If a HAProxy has lost a whole backend, the others have at least failed one by then. */
static int64_t comparisons_checks_apart_s(const struct rule_context *ctx, size_t row)
{
	const size_t service = proxy_views_service(ctx, row);
	if (service == CLUSTER_NONE || !comparisons_is_read_since(ctx, &ctx->cluster->proxies[row]))
		return CHECKS_APART_S;
	const struct cluster_service *own = &ctx->cluster->services[service];
	if (own->servers_total < 2 || own->servers_total > PEERS_MAX || own->servers_up > 0)
		return CHECKS_APART_S;
	for (size_t i = own->first_server; i < own->first_server + own->servers_total; i++) {
		const size_t down = map_get(&ctx->haproxy.down.subjects,
					    arena_printf(ctx->scratch, "%s/%s", own->backend,
							 ctx->cluster->proxies[i].row->name));
		if (down == MAP_NONE || ctx->haproxy.down.items[down].count > 1)
			return CHECKS_APART_S;
	}
	return 1;
}

/* Whether a row is of a server that all HAProxys share, and has been down for long enough that the others would have noticed. */
static bool comparisons_is_shared_and_down(const struct rule_context *ctx, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	const char *status = text_or(server->row->texts[HAP_CHECK_STATUS], "");
	char key[ADDRESS_KEY_SIZE];
	/* It has answered its role check, and its role may have just changed. */
	if (server->service != 0 && text_is_choice("L7RSP|L7STS", status) &&
	    ctx->cluster->services[server->service - 1].purpose == PURPOSE_PRIMARY &&
	    ctx->cluster->under_way > 0)
		return false;
	return server->standby != STANDBY_RESOURCE &&
	       names_host_key(server->row->texts[HAP_ADDR], key) && !address_key_is_local(key) &&
	       status[0] != '\0' && strstr(status, "OK") == NULL &&
	       (server->row->numbers[HAP_LASTCHG] >= CHECKS_APART_S ||
		server->row->numbers[HAP_LASTCHG] >= comparisons_checks_apart_s(ctx, row)) &&
	       comparisons_is_current(ctx, server->instance) && !proxy_views_is_node_away(ctx, row);
}

/* The command that connects to a server from the node of its HAProxy. */
static const struct remedy_step *comparisons_connect_step(struct rule_context *ctx, size_t row)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_proxy *server = &c->proxies[row];
	const struct cluster_instance *instance =
		FIND_BY(c->instances, c->instance_count, name, server->instance);
	const struct network_host *host = network_find_host(c, server->instance);
	const char *login = host == NULL ? NULL : host->login;
	struct network_endpoint to;
	if (instance != NULL && instance->node != CLUSTER_NONE)
		login = c->nodes[instance->node].name;
	if (login == NULL || !facts_read_endpoint(server->row->texts[HAP_ADDR], ctx->scratch, &to))
		return NULL;
	if (server->state != NULL && server->state->check_port > 0)
		to.port = server->state->check_port;
	return rules_look_on(ctx, login, "nc", "-zvw3", to.address,
			     rules_text(ctx, "%" PRId64, to.port));
}

/* The servers that are down from one HAProxy only. */
struct unreachable {
	const char **names;
	size_t count;
	size_t first; /* index into rule_context.down */
};

static void comparisons_add_unreachable(struct rule_context *ctx, const struct unreachable *all,
					const struct other_view *view)
{
	const size_t row = ctx->haproxy.down.items[all->first].row;
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	struct problem *p = rules_add_balancer(ctx, server->instance);
	if (p == NULL)
		return;
	const char *servers = statement_list_names(&(struct names){ all->names, all->count },
						   NAMED_MAX, ctx->arena);
	const char *others = statement_list_names(&(struct names){ view->up, view->up_count },
						  NAMED_MAX, ctx->arena);
	p->statement = (struct statement){
		.kind = "HAProxy",
		.name = server->instance,
		.verb = VERB_CANNOT,
		.state = rules_words(ctx, "reach ", servers),
		.reason = proxy_views_check_text(ctx, server->row),
		.why = triage_fails_to_connect(server->row) && !triage_lacks_sockets(server->row)
			       ? "its connections are probably filtered"
			       : NULL,
		.then = rules_words(ctx, "it is reachable from ", others),
	};
	p->evidence =
		rules_words(ctx, "HAProxy on ", server->instance, ": ", all->names[0],
			    " addr=", server->row->texts[HAP_ADDR], " is DOWN; ", others, ": UP");
	p->advice.first = comparisons_connect_step(ctx, row);
	if (view->elsewhere > 0) {
		const struct hap_row *other = ctx->cluster->proxies[view->elsewhere - 1].row;
		p->statement.why = rules_words(ctx, "its haproxy.cfg has ",
					       server->row->texts[HAP_ADDR], " instead of ",
					       text_or(other->texts[HAP_ADDR], "another address"));
		p->advice.first = rules_show(ctx, DO_REVIEW);
	}
	proxy_views_concern_server(ctx, p, row);
	for (size_t i = 0; i < all->count; i++)
		hops_attach(ctx, p, hops_get(ctx, HOP_SERVER, all->names[i]));
}

/* The row groups of one HAProxy follow each other. */
void rule_server_unreachable(struct rule_context *ctx)
{
	const struct cluster_proxy *rows = ctx->cluster->proxies;
	if (ctx->cluster->instance_count < 2 || ctx->haproxy.down.count == 0)
		return;
	const struct other_view *views = comparisons_find_views(ctx);
	struct unreachable all = { .names = arena_array(ctx->scratch, ctx->haproxy.down.count,
							sizeof(char *)) };
	for (size_t i = 0; i < ctx->haproxy.down.count; i++) {
		const struct row_group *down = &ctx->haproxy.down.items[i];
		if (down->count == 1 && views[i].up_count > 0 && !views[i].is_returning &&
		    comparisons_is_shared_and_down(ctx, down->row)) {
			all.first = all.count == 0 ? i : all.first;
			all.names[all.count++] = down->subject;
		}
		if (all.count == 0 || (i + 1 < ctx->haproxy.down.count &&
				       rows[down[1].row].instance == rows[down->row].instance))
			continue;
		comparisons_add_unreachable(ctx, &all, &views[all.first]);
		all = (struct unreachable){ .names = all.names };
	}
}

/* Traffic that stops at a change. */

/* The last request came at most this long before or after the change, */
#define COINCIDENT_MS 4000
/* and at the earlier rate so many would have come since, in at least this time. */
#define MISSED_LEAST    20
#define SILENCE_LEAST_S 5
/* Only this much of the silence counts: in a long one, even a backend that is hardly used misses that many. */
#define SILENCE_MOST_S 60

/* A failover takes at most this long from the last session on one node to the first on another. */
#define FAILOVER_S 30

/* The traffic of a backend in all HAProxys. */
struct silence {
	size_t service; /* of the HAProxy that had the last session */
	int64_t idle_s; /* since then; -1: none had any */
	double rate; /* sessions per second until then */
	bool busy; /* or unknown */
	int64_t others_idle_s; /* the shortest of the other HAProxys; -1: none had any */
	int64_t uptime_s; /* of the HAProxy that had the last session */
};

static void comparisons_add_silence(const struct rule_context *ctx, size_t service,
				    struct silence *all)
{
	const struct cluster_service *s = &ctx->cluster->services[service];
	const int64_t *numbers = ctx->cluster->proxies[s->backend_row].row->numbers;
	const struct snapshot_source *source =
		FIND_BY(ctx->cluster->snapshot->sources, ctx->cluster->snapshot->source_count,
			instance, s->instance);
	const struct hap_info *info = source == NULL ? NULL : source->section->data.haproxy->info;
	if (info == NULL || info->uptime_s < 0 || numbers[HAP_SCUR] != 0 ||
	    (numbers[HAP_STOT] != 0 && numbers[HAP_LASTSESS] < SILENCE_LEAST_S) ||
	    fetch_age_ms(&source->status, ctx->now_ms) > CLOCK_MINUTE_MS) {
		all->busy = true;
		return;
	}
	int64_t idle_s = numbers[HAP_STOT] == 0 ? -1 : numbers[HAP_LASTSESS];
	if (idle_s < 0)
		return;
	if (all->idle_s >= 0 && idle_s >= all->idle_s) {
		if (all->others_idle_s < 0 || idle_s < all->others_idle_s)
			all->others_idle_s = idle_s;
		return;
	}
	const struct history_row *kept = history_proxy(ctx->acks, ctx->cluster, s->backend_row);
	int64_t usual = kept == NULL || kept->served == NULL
				? -1
				: kept->served->last.of[SERVED_USUAL_GOOD];
	all->service = service;
	all->others_idle_s = all->idle_s;
	all->idle_s = idle_s;
	all->uptime_s = info->uptime_s;
	/* A few requests just after a start are no rate. */
	int64_t sessions = numbers[HAP_STOT] < MISSED_LEAST ? 0 : numbers[HAP_STOT];
	all->rate = MAX((double)sessions / (double)MAX(info->uptime_s - idle_s, 1),
			(double)usual / 1000);
}

/* The VIP that was started at about this time, on a node whose HAProxy is monitored; else NULL. */
static const struct cluster_vip *comparisons_find_restarted(const struct rule_context *ctx,
							    int64_t at_ms)
{
	const struct cluster *c = ctx->cluster;
	for (size_t v = 0; v < c->vip_count; v++) {
		const struct cluster_vip *vip = &c->vips[v];
		int64_t since_ms =
			vip->node == CLUSTER_NONE ? -1 : c->resources[vip->resource].since_ms;
		if (since_ms < 0 || since_ms < at_ms - COINCIDENT_MS ||
		    since_ms > at_ms + COINCIDENT_MS)
			continue;
		for (size_t i = 0; i < c->instance_count; i++) {
			if (c->instances[i].node == vip->node)
				return vip;
		}
	}
	return NULL;
}

static struct problem *comparisons_add_stopped(struct rule_context *ctx,
					       const struct silence *silence)
{
	const struct cluster_service *s = &ctx->cluster->services[silence->service];
	if (silence->idle_s < SILENCE_LEAST_S ||
	    silence->rate * (double)MIN(silence->idle_s, SILENCE_MOST_S) < MISSED_LEAST ||
	    hops_has(ctx, HOP_BACKEND, s->backend, ANY_BACKEND_LOSS))
		return NULL;
	struct problem *p = proxy_views_add_row(ctx, s->backend_row);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){ .kind = "backend",
					   .name = s->backend,
					   .verb = VERB_IS_NO_LONGER,
					   .state = "getting requests" };
	p->evidence = rules_text(
		ctx, "HAProxy on %s: %s had %.1f sessions per second, and none for %s", s->instance,
		s->backend, silence->rate, CLOCK_DURATION(clock_span_ms(silence->idle_s)));
	p->since_ms = ctx->now_ms - clock_span_ms(silence->idle_s);
	grade_set_basis(p, BASIS_INFERRED); /* the load may just have ended */
	return p;
}

/* Whether the last sessions came after a failover: their HAProxy had just started, or just taken over from another. */
static bool comparisons_has_followed(const struct silence *silence)
{
	return silence->uptime_s - silence->idle_s <= COINCIDENT_MS / 1000 ||
	       (silence->others_idle_s >= 0 &&
		silence->others_idle_s - silence->idle_s <= FAILOVER_S);
}

/* Whether a probe of the backend succeeds, or the clients of another one have reached the only VIP since the traffic stopped. */
static bool comparisons_is_reached(const struct rule_context *ctx, const struct silence *silence)
{
	const struct cluster *c = ctx->cluster;
	const uint32_t service = path_service(ctx->path, c->services[silence->service].backend);
	const uint32_t probe = path_needed(ctx->path, service, HOP_PROBE);
	if (probe != PATH_NONE)
		return path_hop(ctx->path, probe)->state == HOP_OK;
	for (size_t i = 0; ctx->path->entries.count == 1 && i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		const int64_t last_s = c->proxies[s->backend_row].row->numbers[HAP_LASTSESS];
		if (s->servers_total > 0 && last_s >= 0 &&
		    last_s + COINCIDENT_MS / 1000 < silence->idle_s)
			return true;
	}
	return false;
}

static void comparisons_check_vip(struct rule_context *ctx, const struct silence *silence)
{
	const struct cluster_vip *vip =
		comparisons_find_restarted(ctx, ctx->now_ms - clock_span_ms(silence->idle_s));
	if (vip == NULL)
		return;
	const struct cluster *c = ctx->cluster;
	const struct cluster_instance *last = FIND_BY(c->instances, c->instance_count, name,
						      c->services[silence->service].instance);
	const bool is_same_node = last != NULL && last->node == vip->node;
	if (is_same_node ? comparisons_has_followed(silence) : comparisons_is_reached(ctx, silence))
		return;
	struct problem *p = comparisons_add_stopped(ctx, silence);
	if (p == NULL)
		return;
	p->statement.why = rules_words(ctx, "traffic stopped when ", vip->id, " started on ",
				       ctx->cluster->nodes[vip->node].name, " with address ",
				       text_or(vip->address, "?"), ", which is probably the cause");
	p->advice.first = rules_look(ctx, "crm_resource", "--query-xml", "--resource", vip->id);
	p->advice.then = rules_manual_step(
		ctx, "check that clients use this address and can reach that node");
	rules_concern(ctx, p, ENTITY_RESOURCE, vip->id);
}

/* A reload resets the counters, so only the history has the rate before it. */
static void comparisons_check_reload(struct rule_context *ctx, size_t service,
				     const struct silence *all)
{
	const struct cluster_service *s = &ctx->cluster->services[service];
	const struct history_row *kept = history_proxy(ctx->acks, ctx->cluster, s->backend_row);
	const struct history_instance *process =
		kept == NULL ? NULL : history_instance(ctx->acks, s->instance);
	if (process == NULL || kept->sessions_total != 0 || kept->rate_before_reload <= 0 ||
	    (all->idle_s >= 0 && all->idle_s < process->uptime_s))
		return;
	const struct silence own = { .service = service,
				     .idle_s = process->uptime_s,
				     .rate = (double)kept->rate_before_reload / 1000 };
	struct problem *p = comparisons_add_stopped(ctx, &own);
	if (p == NULL)
		return;
	p->statement.why = rules_words(ctx, "traffic stopped when HAProxy ", s->instance,
				       " was reloaded, which is probably the cause");
	p->advice.then = rules_manual_step(
		ctx, "check the frontend's bind and use_backend lines in haproxy.cfg");
}

/* Traffic is steady from this many sessions a second. Its end is news for a limited time. */
#define STEADY_RATE     1
#define STOPPED_LEAST_S 120
#define STOPPED_MOST_S  3600

/* Traffic that fades in the evening has no such rate just before its last request. */
static void comparisons_check_steady(struct rule_context *ctx, struct silence silence)
{
	const struct cluster_service *s = &ctx->cluster->services[silence.service];
	const uint32_t service = path_service(ctx->path, s->backend);
	if (silence.idle_s < STOPPED_LEAST_S || silence.idle_s > STOPPED_MOST_S ||
	    service == PATH_NONE || path_hop(ctx->path, service)->state != HOP_OK)
		return;
	const struct served_proxy served =
		history_served_proxy(ctx->acks, ctx->cluster, s->backend_row);
	if (served.series != NULL && request_series_is_failing(served.series))
		return;
	if (served.readings != NULL && served.readings->last.of[SERVED_USUAL_GOOD] > 0)
		silence.rate = (double)served.readings->last.of[SERVED_USUAL_GOOD] / 1000;
	struct problem *p =
		silence.rate < STEADY_RATE ? NULL : comparisons_add_stopped(ctx, &silence);
	if (p == NULL)
		return;
	grade_note(p, GRADE_HARMLESS);
	p->kind = PROBLEM_SIGN;
	p->has_no_effect = true;
	p->advice.then = rules_manual_step(
		ctx, "if clients are expected, check DNS, firewalls and the frontend's rules");
}

void rule_traffic_stopped(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	/* The clients may have moved to a HAProxy that is not monitored. */
	if (!ctx->haproxy_now || !visibility_has_all(c->snapshot, SECTION_HAPROXY) ||
	    unchecked_count_haproxies(c) > 0)
		return;
	struct silence *silences = arena_array(ctx->scratch, c->service_count, sizeof(*silences));
	size_t *firsts = arena_array(ctx->scratch, c->service_count, sizeof(*firsts));
	for (size_t i = 0; i < c->service_count; i++) {
		silences[i].idle_s = silences[i].others_idle_s = -1;
		firsts[i] = map_add_or_get(&ctx->run.servers, c->services[i].backend, i);
		comparisons_add_silence(ctx, i, &silences[firsts[i]]);
	}
	for (size_t i = 0; i < c->service_count; i++) {
		const struct silence *all = &silences[firsts[i]];
		if (all->busy)
			continue;
		comparisons_check_reload(ctx, i, all);
		if (firsts[i] == i && all->idle_s >= 0 && ctx->pacemaker_now)
			comparisons_check_vip(ctx, all);
		if (firsts[i] == i)
			comparisons_check_steady(ctx, *all);
	}
}

/* Idle connections that a timeout closes. */

#define CUT_LEAST 10

void rule_idle_timeout(struct rule_context *ctx)
{
	for (size_t i = 0; network_of(ctx->cluster)->host_count > 0 && i < ctx->haproxy.proxy_count;
	     i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const struct hap_row *row = served->proxy->row;
		if (row->type != HAP_BACKEND || row->numbers[HAP_HRSP_5XX] >= 0 ||
		    served->readings == NULL)
			continue;
		int64_t all = requests_more(served->readings, SERVED_BEGUN);
		int64_t cut = requests_more(served->readings, SERVED_LEFT) +
			      requests_more(served->readings, SERVED_CUT);
		const struct network_proxy *proxy =
			cut < CUT_LEAST || cut * 2 < all
				? NULL
				: network_find_proxy(ctx->cluster, served->proxy->instance,
						     row->proxy);
		/* Sessions that last as long as the timeout have probably ended by it. */
		if (proxy == NULL || proxy->idle_ms <= 0 ||
		    row->numbers[HAP_TTIME] < proxy->idle_ms - proxy->idle_ms / 10)
			continue;
		struct problem *p = proxy_views_add_proxy(ctx, served->proxy);
		if (p == NULL)
			continue;
		p->of_clients = true;
		p->statement = (struct statement){
			.name = row->proxy,
			.verb = VERB_COLON,
			.state = rules_text(ctx, "%" PRId64 " idle connections were closed", cut),
			.why = rules_words(ctx, "HAProxy's timeout is ",
					   CLOCK_DURATION(proxy->idle_ms)),
		};
		p->evidence = proxy_views_evidence(ctx, served->proxy, "aborted", cut, all);
		p->advice.then = rules_manual_step(
			ctx, "if clients keep a connection pool, raise timeout client and timeout "
			     "server above its idle time");
	}
}
