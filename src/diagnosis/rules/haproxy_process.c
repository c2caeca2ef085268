/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on problems that the states of HAProxy's rows do not show: the process takes no more connections, or servers that
 * are up answer with errors. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/argv.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/service_path.h"
#include "model/source_title.h"

/* NULL: the source is no HAProxy, or does not report this. */
static const struct hap_info *haproxy_process_info(const struct snapshot_source *source)
{
	return source->section == NULL || source->section->kind != SECTION_HAPROXY
		       ? NULL
		       : source->section->data.haproxy->info;
}

void rule_process_full(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		const struct hap_info *info = haproxy_process_info(source);
		if (!hap_is_full(info))
			continue;
		struct problem *p = rules_add_source(ctx, source);
		if (p == NULL)
			continue;
		const uint32_t hop = hops_get(ctx, HOP_HAPROXY, source->instance);
		hops_attach(ctx, p, hop);
		grade_by_hop(p, ctx->path, hop);
		p->statement = (struct statement){
			.kind = "HAProxy",
			.name = source->instance,
			.verb = VERB_IS_NOT,
			.state = "accepting new connections",
			.why = rules_text(ctx, "%" PRId64 " open, maxconn is %" PRId64,
					  info->connections, info->max_connections),
		};
		p->evidence = rules_text(ctx, "%s: CurrConns=%" PRId64 " Maxconn=%" PRId64,
					 SOURCE_TITLE(source->name), info->connections,
					 info->max_connections);
		p->advice.first = rules_note(ctx, "shows which clients are holding the connections",
					     proxy_views_clients_step(ctx, source->instance));
		p->advice.then = rules_manual_step(
			ctx, "raise maxconn in the global section and reload HAProxy; if one "
			     "client holds most connections, block it");
	}
}

/* Limits of a whole process besides maxconn: connections beyond one wait for the next second, or for a free place. */
static const struct process_limit {
	enum hap_process_number now;
	enum hap_process_number limit;
	const char *of; /* what is limited */
	const char *setting; /* in the section global */
} process_limits[] = {
	{ HAP_PROCESS_CURRSSLCONNS, HAP_PROCESS_MAXSSLCONNS, "TLS connections", "maxsslconn" },
	{ HAP_PROCESS_MAXCONNRATE, HAP_PROCESS_CONNRATELIMIT, "new connections per second",
	  "maxconnrate" },
	{ HAP_PROCESS_MAXSESSRATE, HAP_PROCESS_SESSRATELIMIT, "new sessions per second",
	  "maxsessrate" },
	{ HAP_PROCESS_SSLRATE, HAP_PROCESS_SSLRATELIMIT, "new TLS connections per second",
	  "maxsslrate" },
};

static int64_t haproxy_process_rate(const struct hap_info *info, enum hap_process_number number)
{
	return number == HAP_PROCESS_MAXCONNRATE   ? info->connection_rate
	       : number == HAP_PROCESS_MAXSESSRATE ? info->session_rate
						   : info->numbers[number];
}

/* Beyond maxsslconn, HAProxy accepts a connection and forgets it. Returns how many it has lost that
 * way recently, if that matters, on frontends that have been at least half as busy as the limit: a
 * session with TLS on both sides counts twice. */
static int64_t haproxy_process_count_dropped(const struct rule_context *ctx, const char *instance,
					     int64_t limit)
{
	struct served_loss loss = { 0 };
	int64_t peak = 0;
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		if (served->readings == NULL || served->readings->last.of[SERVED_TLS] <= 0 ||
		    served->proxy->row->type != HAP_FRONTEND ||
		    !same_text(served->proxy->instance, instance))
			continue;
		peak += served->readings->last.of[SERVED_SESSIONS_PEAK];
		loss.lost += requests_more(served->readings, SERVED_DROPPED);
		loss.all += requests_more(served->readings, SERVED_BEGUN);
	}
	loss.all += loss.lost;
	return peak >= limit / 2 && requests_loss_severity(&loss) != SEVERITY_OK ? loss.lost : 0;
}

static void haproxy_process_check_limit(struct rule_context *ctx,
					const struct snapshot_source *source,
					const struct process_limit *limit)
{
	const struct hap_info *info = haproxy_process_info(source);
	int64_t now = haproxy_process_rate(info, limit->now);
	int64_t most = info->numbers[limit->limit];
	const int64_t dropped = most > 0 && limit->limit == HAP_PROCESS_MAXSSLCONNS
					? haproxy_process_count_dropped(ctx, source->instance, most)
					: 0;
	const int64_t least =
		limit->limit == HAP_PROCESS_MAXSSLCONNS ? most : requests_saturated_rate(most);
	struct problem *p =
		most <= 0 || (now < least && dropped == 0) ? NULL : rules_add_source(ctx, source);
	if (p == NULL)
		return;
	p->of_clients = true;
	p->statement = (struct statement){
		.kind = "HAProxy",
		.kinds = "HAProxy",
		.name = source->instance,
		.verb = VERB_COLON,
		.state = dropped > 0
				 ? rules_text(ctx, "%" PRId64 " new clients were dropped", dropped)
				 : "new clients are waiting",
		.why = rules_text(ctx, "it has reached its limit of %" PRId64 " %s (%s)", most,
				  limit->of, limit->setting),
	};
	p->evidence = rules_text(ctx, "%s: %" PRId64 " %s, %s is %" PRId64,
				 SOURCE_TITLE(source->name), now, limit->of, limit->setting, most);
	p->advice.first = proxy_views_clients_step(ctx, source->instance);
	p->advice.then =
		rules_manual_step(ctx, rules_words(ctx, "if the traffic is legitimate, raise ",
						   limit->setting, " in the global section"));
}

void rule_process_limited(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (haproxy_process_info(&snapshot->sources[i]) == NULL)
			continue;
		for (size_t k = 0; k < ARRAY_SIZE(process_limits); k++)
			haproxy_process_check_limit(ctx, &snapshot->sources[i], &process_limits[k]);
	}
}

/* Somebody who looks every few minutes should see a past event once. */
#define PASSED_MS ((int64_t)300000)

/* Whether a counter of a process has grown in the last minutes. */
static bool haproxy_process_has_grown(const struct rule_context *ctx,
				      const struct history_tally *tally)
{
	return tally->grown_ms >= 0 && ctx->now_ms - tally->grown_ms < PASSED_MS;
}

/* Whether something was found for this long, until now. */
static bool haproxy_process_lasts(const struct rule_context *ctx,
				  const struct history_period *period, int64_t least_ms)
{
	return period->from_ms >= 0 && period->to_ms - period->from_ms >= least_ms &&
	       ctx->now_ms - period->to_ms < PASSED_MS;
}

/* What only the history of a process shows. */
static const struct process_fault {
	enum problem_code code;
	enum verb verb;
	const char *state;
	const char *why;
	const char *step;
	const char *look[3]; /* the command that precedes the step, or none */
} process_faults[] = {
	{ PROBLEM_HAPROXY_WAS_FULL,
	  VERB_COLON,
	  "new clients recently had to wait",
	  "maxconn was reached",
	  "raise maxconn in the global section, or find out who is opening the connections",
	  { 0 } },
	{ PROBLEM_HAPROXY_NO_MEMORY,
	  VERB_COLON,
	  "connections recently failed",
	  "out of memory",
	  "if the host has memory left, raise the unit's MemoryMax or HAProxy's own memory limit",
	  { "free", "-m" } },
	{ PROBLEM_HAPROXY_BUSY,
	  VERB_COLON,
	  "all clients are delayed",
	  "not enough CPU",
	  "unless another process is using the CPU, give HAProxy more threads (nbthread) or fewer "
	  "regular expressions",
	  { "top", "-bHn1" } },
	{ PROBLEM_PEERS_APART,
	  VERB_CANNOT,
	  "reach one of its peers",
	  "clients lose stickiness if another HAProxy takes over",
	  "find the peer with \"show peers\" on the HAProxy socket, and check the route and "
	  "firewall to its port",
	  { 0 } },
	{ PROBLEM_PORT_SHARED,
	  VERB_COLON,
	  "some clients reach another HAProxy",
	  NULL,
	  "stop the process that does not belong to HAProxy's unit",
	  { 0 } },
	{ PROBLEM_NAMES_NOT_RESOLVED,
	  VERB_CANNOT,
	  "resolve server names",
	  "servers without an address get no requests",
	  HAPROXY_NAMES_ADVICE,
	  { 0 } },
};

static struct problem *haproxy_process_add(struct rule_context *ctx, const char *name,
					   int64_t since_ms, const char *evidence)
{
	const struct process_fault *fault = process_faults;
	while (fault->code != ctx->rule->id)
		fault++;
	struct problem *p = rules_add_haproxy(ctx, name);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){ .kind = "HAProxy",
					   .kinds = fault->verb == VERB_COLON ? "HAProxy" : NULL,
					   .name = name,
					   .verb = fault->verb,
					   .state = fault->state,
					   .is_effect = fault->verb != VERB_COLON,
					   .why = fault->why };
	p->evidence = rules_words(ctx, "HAProxy on ", name, ": ", evidence);
	const size_t words = argv_count(fault->look);
	if (words > 0)
		p->advice.first = proxy_views_look(ctx, name, fault->look, words);
	p->advice.then = rules_manual_step(ctx, fault->step);
	p->since_ms = since_ms;
	return p;
}

/* `key`: the counter's name in "show info". Its value counts from the start, and so says nothing. */
static const char *haproxy_process_tally_text(struct rule_context *ctx,
					      const struct history_tally *tally, const char *key)
{
	return rules_words(ctx, key, " last increased ", CLOCK_AGO(ctx->now_ms - tally->grown_ms),
			   " ", clock_ago_word());
}

static void haproxy_process_check_tally(struct rule_context *ctx, const char *name,
					const struct history_tally *tally, const char *key)
{
	if (haproxy_process_has_grown(ctx, tally))
		haproxy_process_add(ctx, name, tally->grown_ms,
				    haproxy_process_tally_text(ctx, tally, key));
}

static void haproxy_process_check_duplicate(struct rule_context *ctx, const char *name,
					    const struct history_instance *kept)
{
	struct problem *p = kept->rival < 0 ? NULL : haproxy_process_add(ctx, name, -1, "");
	if (p == NULL)
		return;
	p->statement.why = rules_text(ctx, "process %" PRId64 " is also listening on port %d",
				      kept->rival, kept->rival_port);
	p->evidence = rules_text(ctx, "/proc/%" PRId64 ": port %d", kept->rival, kept->rival_port);
	p->advice.first =
		rules_look(ctx, "ss", "-ltnp", rules_text(ctx, "sport = :%d", kept->rival_port));
}

/* A second without rest may be a burst, or a large page of statistics. */
#define BUSY_MS 10000
/* After a reload, peers need some seconds. */
#define PEERS_APART_MS 60000
/* One name may be missing for a moment. */
#define UNRESOLVED_MS ((int64_t)60000)

static void haproxy_process_check_history(struct rule_context *ctx, const char *name,
					  const struct history_instance *kept)
{
	const enum problem_code code = ctx->rule->id;
	if (code == PROBLEM_HAPROXY_WAS_FULL)
		haproxy_process_check_tally(ctx, name, &kept->full, "MaxconnReached");
	if (code == PROBLEM_HAPROXY_NO_MEMORY)
		haproxy_process_check_tally(ctx, name, &kept->memory, "PoolFailed");
	if (code == PROBLEM_HAPROXY_BUSY && haproxy_process_lasts(ctx, &kept->busy, BUSY_MS))
		haproxy_process_add(ctx, name, kept->busy.from_ms, "Idle_pct is below 10");
	if (code == PROBLEM_PEERS_APART && haproxy_process_lasts(ctx, &kept->apart, PEERS_APART_MS))
		haproxy_process_add(ctx, name, kept->apart.from_ms,
				    "ConnectedPeers is below ActivePeers");
	if (code == PROBLEM_PORT_SHARED)
		haproxy_process_check_duplicate(ctx, name, kept);
	/* Free slots of a template are looked up again and again. */
	if (code == PROBLEM_NAMES_NOT_RESOLVED && ctx->haproxy.free_slots.count == 0 &&
	    haproxy_process_has_grown(ctx, &kept->unresolved) &&
	    rules_lasts(ctx, name, UNRESOLVED_MS))
		haproxy_process_add(
			ctx, name, -1,
			haproxy_process_tally_text(ctx, &kept->unresolved, "FailedResolutions"));
}

void rule_process_history(struct rule_context *ctx)
{
	for (size_t i = 0; ctx->acks != NULL && i < ctx->cluster->instance_count; i++) {
		const char *name = ctx->cluster->instances[i].name;
		const struct history_instance *kept = history_instance(ctx->acks, name);
		if (kept != NULL)
			haproxy_process_check_history(ctx, name, kept);
	}
}

/* Fewer requests may only show that a server was used before it had started. */
#define TRIED_LEAST 10

/* A running holter leaves a shorter failure to the backend's own alarm. */
#define FAILING_MS (5 * CLOCK_MINUTE_MS)

/* For so long after its return, a server may have had too few requests to be judged. */
#define RETURN_S 60

/* The results of the requests that a server got. */
struct tried {
	int64_t all;
	int64_t failed; /* refused, not answered in time, or answered with an error of the server */
};

/* Counts the server's current segment if that is long enough, else all since HAProxy's start. */
static struct tried haproxy_process_count_tried(const struct rule_context *ctx, size_t server)
{
	const struct hap_row *row = ctx->cluster->proxies[server].row;
	const struct history_row *kept = history_proxy(ctx->history, ctx->cluster, server);
	struct tried tried;
	if (kept != NULL && kept->trail.detector != NULL) {
		const struct request_sum sum = kept->trail.detector->verdict.current;
		const bool is_burst = ctx->history->is_continuous && sum.ms < FAILING_MS &&
				      sum.failed >= sum.all - sum.all / 10;
		if (sum.all >= TRIED_LEAST && !is_burst)
			return (struct tried){ .all = sum.all, .failed = sum.failed };
	}
	int64_t unanswered = hap_unanswered(row);
	/* Each attempt to connect is a session. */
	int64_t sessions = row->numbers[HAP_STOT] - MAX(row->numbers[HAP_WRETR], 0);
	tried.failed = unanswered + MAX(row->numbers[HAP_HRSP_5XX], 0);
	tried.all = MAX(row->numbers[HAP_LBTOT], sessions);
	/* Some versions count an unanswered request twice. */
	if (hap_answered(row) + unanswered > tried.all)
		tried.all = hap_answered(row) + unanswered;
	return tried;
}

static bool haproxy_process_is_cleared(const struct rule_context *ctx, size_t server)
{
	const struct history_row *kept = history_proxy(ctx->history, ctx->cluster, server);
	if (kept == NULL || kept->trail.detector == NULL)
		return kept != NULL && kept->trail.is_cleared;
	/* Ordinary errors after its return must not bring back the totals of an old fault. */
	const struct request_sum recent = kept->trail.detector->verdict.current;
	const int64_t *numbers = ctx->cluster->proxies[server].row->numbers;
	const bool has_just_returned = numbers[HAP_CHKDOWN] > 0 && numbers[HAP_LASTCHG] >= 0 &&
				       numbers[HAP_LASTCHG] < RETURN_S;
	return kept->trail.is_cleared || recent.all > 2 * recent.failed ||
	       (ctx->history->is_continuous && has_just_returned &&
		recent.failed < DETECTOR_TOTAL_LEAST);
}

static bool haproxy_process_nearly_all_failed(const struct tried *tried)
{
	return tried->all > 0 && tried->failed >= tried->all - tried->all / 10;
}

/* An ACME client listens only during a renewal. `service` is as in struct cluster_proxy. */
static bool haproxy_process_is_acme(const struct cluster *c, uint32_t service)
{
	return service != 0 && c->services[service - 1].is_acme;
}

/* Whether HAProxy keeps sending requests to a server that fails them. */
static bool haproxy_process_is_failing_server(const struct rule_context *ctx, size_t at)
{
	const struct hap_row *row = ctx->cluster->proxies[at].row;
	if (!ctx->cluster->proxies[at].has_errors || row->type != HAP_SERVER)
		return false;
	if (!hap_gets_clients(row) || requests_queue_was_full(row) ||
	    haproxy_process_is_cleared(ctx, at) ||
	    haproxy_process_is_acme(ctx->cluster, ctx->cluster->proxies[at].service))
		return false;
	const struct tried tried = haproxy_process_count_tried(ctx, at);
	return tried.all >= TRIED_LEAST && haproxy_process_nearly_all_failed(&tried);
}

static void haproxy_process_add_failing_server(struct rule_context *ctx, size_t at)
{
	const struct hap_row *row = ctx->cluster->proxies[at].row;
	bool checked = row->state != HAP_STATE_NO_CHECK;
	struct problem *p = proxy_views_add_row(ctx, at);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.kind = "server",
		.name = p->subject,
		.verb = VERB_IS,
		.state = "failing nearly every request",
		.why = checked ? "its health check passes, so it stays in rotation"
			       : "it has no health check, so it stays in rotation",
		.whys = checked ? "their health checks pass, so they stay in rotation"
				: "they have no health check, so they stay in rotation",
	};
	const struct tried tried = haproxy_process_count_tried(ctx, at);
	p->evidence = proxy_views_evidence(ctx, &ctx->cluster->proxies[at], "failed", tried.failed,
					   tried.all);
	if (!checked)
		p->advice.then = rules_manual_step(
			ctx, "add \"check\" to the server line so that HAProxy detects this");
}

/* Describes a backend whose users get only errors: each server that gets requests fails them. NULL: one works, or there were
 * too few requests, as for a backend that only announces that all is closed. */
static const char *haproxy_process_unnoticed(const struct rule_context *ctx, size_t first,
					     size_t backend, struct tried *sum)
{
	bool checked = false;
	for (size_t i = first; i < backend; i++) {
		const struct hap_row *server = ctx->cluster->proxies[i].row;
		if (!hap_gets_clients(server))
			continue;
		const struct tried tried = haproxy_process_count_tried(ctx, i);
		if (requests_queue_was_full(server) || haproxy_process_is_cleared(ctx, i) ||
		    (tried.all > 0 && !haproxy_process_nearly_all_failed(&tried)))
			return NULL;
		sum->all += MAX(tried.all, 0);
		sum->failed += tried.failed;
		checked = checked || (tried.all > 0 && server->state != HAP_STATE_NO_CHECK);
	}
	return sum->all < TRIED_LEAST ? NULL
	       : checked ? "all of its servers are failing, yet pass their health checks"
			 : "all of its servers are failing and have no health check";
}

/* A backend's row follows those of its servers. */
static void haproxy_process_check_backend(struct rule_context *ctx, size_t backend)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	const struct hap_row *row = all[backend].row;
	const uint32_t service = backend == 0 ? 0 : all[backend - 1].service;
	if (service == 0 || haproxy_process_is_acme(ctx->cluster, service))
		return;
	const size_t first = ctx->cluster->services[service - 1].first_server;
	size_t with_errors = first;
	while (with_errors < backend && !all[with_errors].has_errors)
		with_errors++;
	if (with_errors == backend)
		return;
	struct tried sum = { 0 };
	const char *why = haproxy_process_unnoticed(ctx, first, backend, &sum);
	struct problem *p = why == NULL ? NULL : proxy_views_add_row(ctx, backend);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .kind = "backend",
					   .name = row->proxy,
					   .verb = VERB_IS,
					   .state = "failing nearly every request",
					   .why = why };
	p->evidence = proxy_views_evidence(ctx, &all[backend], "failed", sum.failed, sum.all);
	if (diversions_is_sink(ctx->acks, row->proxy))
		proxy_views_show_rule(ctx, p);
	service_path_count_loss(ctx, p, &(struct served_loss){ .is_total = true });
}

void rule_server_fails(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i; slices_next(&ctx->slices, c->proxy_count, &i);) {
		if (c->proxies[i].service == 0 && c->proxies[i].row->type == HAP_BACKEND)
			haproxy_process_check_backend(ctx, i);
		else if (haproxy_process_is_failing_server(ctx, i))
			haproxy_process_add_failing_server(ctx, i);
	}
}
