/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on requests that clients of HAProxy lose: one for each failure mode (diagnosis/requests/lost_requests.h). */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/server_facts.h"
#include "diagnosis/rules/service_path.h"
#include "model/network/network.h"
#include "model/roles.h"
#include "model/units/log_step.h"

void lost_requests_prepare(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->proxy_count, &i);) {
		/* Only servers have a service, and reading their rows costs a cache miss each. */
		if (ctx->cluster->proxies[i].service != 0)
			continue;
		enum hap_type type = ctx->cluster->proxies[i].row->type;
		if (type != HAP_FRONTEND && type != HAP_BACKEND)
			continue;
		ctx->haproxy.proxies =
			arena_grow(ctx->scratch, ctx->haproxy.proxies, ctx->haproxy.proxy_count,
				   &ctx->haproxy.proxy_cap, sizeof(*ctx->haproxy.proxies));
		ctx->haproxy.proxies[ctx->haproxy.proxy_count++] =
			history_served_proxy(ctx->acks, ctx->cluster, i);
	}
}

/* "minute", "12 s"; "second" if the readings follow each other at once. */
static const char *lost_requests_span_text(struct rule_context *ctx, int64_t span_ms)
{
	int64_t ago_ms = clock_ago_ms(span_ms);
	return ago_ms == 60000 ? "minute"
	       : ago_ms < 2000 ? "second"
			       : rules_words(ctx, CLOCK_AGO(span_ms));
}

/* The node that has the log of a HAProxy; CLUSTER_NONE: this machine has it, or the node is not known. */
static size_t lost_requests_node(const struct rule_context *ctx, const char *instance)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY &&
		    same_text(snapshot->sources[i].instance, instance) &&
		    same_text(snapshot->sources[i].kind, "unix"))
			return CLUSTER_NONE;
	}
	const struct cluster_instance *found =
		FIND_BY(ctx->cluster->instances, ctx->cluster->instance_count, name, instance);
	return found == NULL ? CLUSTER_NONE : found->node;
}

/* Requests that are only slow or abandoned have no status to search for, and neither do those
 * that only a server's log shows. */
static bool lost_requests_shows_in_log(const struct failure_mode *mode)
{
	return mode->level == 0 && mode->fate != SERVED_WAITING && mode->fate != SERVED_GIVEN_UP &&
	       mode->fate != SERVED_DELAYED && mode->code != PROBLEM_LOGGED_ERRORS;
}

/* What follows "BACKEND/" in the log line of such a request. A truncated response keeps its status,
 * so only the termination state shows it. */
static const char *lost_requests_log_pattern(const struct failure_mode *mode,
					     const struct hap_row *row)
{
	if (row->numbers[HAP_HRSP_5XX] < 0)
		return "";
	if (mode->fate == SERVED_CUT_OFF)
		return ".* [Ss]D";
	return mode->fate == SERVED_BLAMED_CLIENT ? "[^ ]+ [^ ]+ 4" : "[^ ]+ [^ ]+ 5";
}

/* The command that finds these requests in HAProxy's log, which has the page, the server and the reason of each. */
static const struct remedy_step *lost_requests_log_step(struct rule_context *ctx,
							const struct failure_mode *mode,
							const struct served_proxy *served)
{
	const struct hap_row *row = served->proxy->row;
	const char *pattern =
		rules_words(ctx, " ", row->proxy, "/", lost_requests_log_pattern(mode, row));
	size_t node = lost_requests_node(ctx, served->proxy->instance);
	const struct log_search search = { .form = LOG_JOURNAL,
					   .identifiers = LOG_SEARCH_ONE("haproxy"),
					   .patterns = LOG_SEARCH_ONE(pattern),
					   .since = "-1h" };
	struct remedy_step step = log_step_make(ctx->arena, cluster_node_name(ctx->cluster, node),
						ADVICE_LOOK_TEXT, &search);
	step.reads_requests = true;
	return advice_keep(ctx->arena, step);
}

#define HTTPS_PORT 443

/* Repeats a handshake on HAProxy's host. NULL if it is unknown which of the binds has TLS. */
static const struct remedy_step *lost_requests_handshake_step(struct rule_context *ctx,
							      const struct cluster_proxy *frontend)
{
	const struct network_proxy *conf =
		network_find_proxy(ctx->cluster, frontend->instance, frontend->row->proxy);
	for (size_t i = 0; conf != NULL && i < conf->bind_count; i++) {
		const struct network_endpoint *bind = &conf->binds[i];
		if (conf->bind_count > 1 && bind->port != HTTPS_PORT)
			continue;
		const char *host = same_text(bind->address, "*") ? "localhost" : bind->address;
		if (strchr(host, ':') != NULL)
			host = rules_words(ctx, "[", host, "]");
		const char *to = rules_text(ctx, "%s:%" PRId64, host, bind->port);
		return proxy_views_look(ctx, frontend->instance,
					REMEDY_WORDS("openssl", "s_client", "-connect", to));
	}
	return NULL;
}

/* Names the unpublished backends that requests without a backend may be meant for. One that has
 * had neither clients nor working servers is still being added. */
static void lost_requests_blame_unpublished(struct rule_context *ctx, const char *instance,
					    struct problem *p)
{
	const struct cluster *c = ctx->cluster;
	struct vec found = { 0 };
	for (const struct cluster_service *s = c->services; s < c->services + c->service_count;
	     s++) {
		if (s->is_unpublished && same_text(s->instance, instance) &&
		    (s->is_last_resort || s->servers_serving > 0 ||
		     c->proxies[s->backend_row].row->numbers[HAP_STOT] > 0))
			VEC_PUSH(&found, const char *, s->backend);
	}
	VEC_FOREACH (const char *, backend, &found)
		path_relate(ctx->path, p->hop, SERVED_BY, hops_get(ctx, HOP_BACKEND, *backend));
	const struct names names = { found.items, found.count };
	if (names.count > 0) {
		p->statement.why = rules_words(ctx, "the rules skip the unpublished ",
					       names.count == 1 ? "backend " : "backends ",
					       statement_list_names(&names, 3, ctx->arena));
		p->advice.then = rules_manual_step(
			ctx,
			server_facts_publish_step(ctx, names.count == 1 ? names.items[0] : "NAME"));
	}
	vec_done(&found);
}

static struct problem *lost_requests_add_problem(struct rule_context *ctx,
						 const struct failure_mode *mode,
						 const struct served_proxy *served,
						 const char *state)
{
	const struct hap_row *row = served->proxy->row;
	struct problem *p = proxy_views_add_proxy(ctx, served->proxy);
	if (p == NULL)
		return NULL;
	p->of_clients = true;
	p->statement = (struct statement){
		.name = row->proxy, .verb = VERB_COLON, .state = state, .why = mode->why
	};
	p->advice.then = rules_manual_step(ctx, mode->step);
	if (mode->step == NULL && lost_requests_shows_in_log(mode))
		p->advice.first = lost_requests_log_step(ctx, mode, served);
	/* A client checks the certificate's name after the handshake, and then sends nothing. */
	const bool may_be_name =
		mode->code == PROBLEM_REQUESTS_BROKEN && hap_number(row, HAP_TLS_SESSIONS) > 0;
	if (may_be_name)
		p->statement.why =
			"clients rejected the certificate's name, or their requests were "
			"oversized or invalid";
	if (mode->code == PROBLEM_TLS_REFUSED || may_be_name)
		p->advice.first = lost_requests_handshake_step(ctx, served->proxy);
	if (mode->code == PROBLEM_NO_BACKEND)
		lost_requests_blame_unpublished(ctx, served->proxy->instance, p);
	return p;
}

/* Names the server that is silent, or says how many are. */
static void lost_requests_add_silent(struct rule_context *ctx, const struct served_proxy *served,
				     struct problem *p)
{
	size_t silent = 0;
	size_t last = 0;
	size_t others = 0; /* that can answer */
	for (size_t i = 1; i <= served->servers; i++) {
		size_t row = (size_t)(served->proxy - ctx->cluster->proxies) - i;
		const struct history_row *kept = history_proxy(ctx->acks, ctx->cluster, row);
		if (kept == NULL || kept->silence.ms < 0 ||
		    kept->read_ms - kept->silence.ms < SERVED_PAUSE_MS) {
			others += hap_gets_clients(ctx->cluster->proxies[row].row);
			continue;
		}
		silent++;
		last = row;
	}
	if (silent > 1 && others > 0)
		p->statement.why = rules_text(
			ctx, "%zu of %zu servers accept them but have stopped responding", silent,
			served->servers);
	if (silent != 1)
		return;
	const struct hap_row *server = ctx->cluster->proxies[last].row;
	proxy_views_concern_server(ctx, p, last);
	p->statement.why = rules_words(ctx, "server ", server->name,
				       " accepts them but has stopped responding");
	if (others > 0)
		p->advice.first =
			rules_do(ctx, DO_SERVER_MAINT, proxy_views_server_subject(ctx, server));
	server_facts_add_unit(ctx, p, last);
}

/* The backend of a proxy if it selects a role, else NULL. Its row follows those of its servers. */
static const struct cluster_service *lost_requests_find_roles(const struct cluster *c,
							      const struct served_proxy *served)
{
	const size_t service = served->servers == 0 ? 0 : served->proxy[-1].service;
	return service != 0 && roles_are_known(&c->services[service - 1])
		       ? &c->services[service - 1]
		       : NULL;
}

/* Whether the failed connections all went to servers that have since left the rotation, if only for
 * a restart. Pooled clients then open too few new ones to prove that they succeed. */
static bool lost_requests_has_failed_over(const struct rule_context *ctx,
					  const struct failure_mode *mode,
					  const struct served_proxy *served, int64_t span_ms)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_service *s = lost_requests_find_roles(c, served);
	const uint32_t *quiet = served->readings->quiet_ms;
	const bool is_back = mode->code == PROBLEM_BACKEND_WAS_DOWN && quiet[mode->lost[0]] > 0;
	if (s == NULL || !(is_back || mode->code == PROBLEM_SERVERS_REFUSE ||
			   mode->code == PROBLEM_CONNECTIONS_RETRIED))
		return false;
	/* Unlike a server's own time, this one is known with a state file, too. */
	const int64_t quiet_ms = MIN(quiet[SERVED_SERVERS_UNCONNECTED], quiet[SERVED_RETRIED]);
	SERVICE_FOREACH_SERVER (server, c, s) {
		const int64_t *numbers = server->row->numbers;
		if (!hap_gets_clients(server->row) ||
		    (numbers[HAP_ECON] == 0 && numbers[HAP_WRETR] <= 0))
			continue;
		const struct history_row *kept =
			history_proxy(ctx->acks, c, (size_t)(server - c->proxies));
		const int64_t clean_ms =
			MAX(quiet_ms, kept == NULL ? 0 : kept->intermittent.clean_ms);
		const int64_t up_s = numbers[HAP_LASTCHG];
		if (clean_ms < span_ms && (up_s < 0 || clean_ms / 1000 <= up_s))
			return false;
	}
	return s->servers_up > 0;
}

/* Restates the problem of an error page, unless it gets most requests. Returns whether it did. */
static bool lost_requests_excuse_strays(struct rule_context *ctx,
					const struct served_proxy *backend, struct problem *p)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_service *s =
		FIND_BY(c->services, c->service_count, backend, backend->proxy->row->proxy);
	if (s == NULL || s->purpose != PURPOSE_ERROR_PAGE)
		return false;
	const struct request_series *series = request_meters_find_strays(ctx->acks, s->backend);
	if (series == NULL && s->purpose_basis == BASIS_DECLARED) {
		grade_note(p, GRADE_HARMLESS);
		p->statement.why = "holter.conf declares it an error page";
		return true;
	}
	if (series == NULL || series->failures.verdict.level == SEVERITY_CRITICAL)
		return false;
	grade_note(p, request_series_is_failing(series) ? GRADE_PARTIAL : GRADE_HARMLESS);
	const struct request_sum strays = series->failures.verdict.current;
	if (strays.failed == 0)
		return true;
	p->statement.some = strays.failed;
	p->statement.all = strays.all;
	const char *span = lost_requests_span_text(ctx, strays.ms);
	if (s->purpose_basis == BASIS_DECLARED) {
		p->statement.state =
			rules_words(ctx, "requests were routed to it in the last ", span);
		p->statement.why = "holter.conf declares it an error page";
		return true;
	}
	p->statement.state = rules_words(ctx, "requests matched no rule in the last ", span);
	p->statement.why = "this default backend has no servers, so they get its error page";
	return true;
}

static const char *lost_requests_unit_text(const struct failure_mode *mode,
					   const struct served_proxy *served)
{
	if (mode->code == PROBLEM_TLS_REFUSED)
		return "TLS handshakes";
	return served->proxy->row->numbers[HAP_HRSP_5XX] < 0 ? "connections" : "requests";
}

/* Whether most of what a proxy's rules have refused got a returned 5xx. `r` may be NULL. */
static bool lost_requests_are_returned(const struct failure_mode *mode,
				       const struct served_readings *r)
{
	const enum requests_count denials = mode->lost[0];
	if (r == NULL || (denials != SERVED_DENIED && denials != SERVED_WITHHELD))
		return false;
	return (r->last.of[denials] <= 0 && r->last.of[SERVED_ERRORS] > 0) ||
	       MIN(requests_more(r, SERVED_OWN_PAGES), requests_more(r, SERVED_ERRORS)) >
		       requests_more(r, denials);
}

/* NULL if there is nothing more to say about the problem. */
static struct problem *lost_requests_add_loss(struct rule_context *ctx,
					      const struct failure_mode *mode,
					      const struct served_proxy *served,
					      const struct served_loss *loss)
{
	struct problem *p = lost_requests_add_problem(
		ctx, mode, served,
		rules_text(ctx, "%s %s in the last %s", lost_requests_unit_text(mode, served),
			   requests_fate_text(mode->fate),
			   lost_requests_span_text(ctx, loss->span_ms)));
	if (p == NULL)
		return NULL;
	p->evidence = proxy_views_evidence(ctx, served->proxy, requests_fate_text(mode->fate),
					   loss->lost, loss->all);
	p->statement.some = loss->lost;
	p->statement.all = loss->all;
	if (mode->of == SERVED_WITHOUT_SERVERS && lost_requests_excuse_strays(ctx, served, p))
		return NULL;
	if (mode->of == SERVED_WITHOUT_SERVERS)
		proxy_views_show_rule(ctx, p);
	if (lost_requests_are_returned(mode, served->readings)) {
		p->statement.why = "an \"http-request return\" rule sent far more 5xx than usual";
		p->advice.then =
			rules_manual_step(ctx, "check the \"http-request return\" rules, and the "
					       "routes and maps that lead to them");
	}
	for (size_t i = 1; i <= served->servers && loss->level != SEVERITY_INFO; i++)
		path_relate(ctx->path, p->hop, SERVED_BY,
			    hops_node(ctx, served->proxy[-(ptrdiff_t)i].node));
	return p;
}

/* While holter is watching, a peak is a warning for this long, and then a notice. */
#define PEAK_WARNING_MS 15000

/* The frontend was full between two readings, and is not full now. */
void rule_frontend_was_full(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const int64_t *numbers = served->proxy->row->numbers;
		int64_t limit = numbers[HAP_SLIM];
		if (served->proxy->row->type != HAP_FRONTEND || served->readings == NULL ||
		    requests_span_ms(served->readings) > SERVED_OLD_MS || limit <= 0 ||
		    numbers[HAP_SMAX] < limit || numbers[HAP_SCUR] >= limit ||
		    requests_more(served->readings, SERVED_SESSIONS_PEAK) == 0)
			continue;
		struct problem *p = proxy_views_add_proxy(ctx, served->proxy);
		if (p == NULL)
			continue;
		p->of_clients = true;
		if (rules_looks_again(ctx, PEAK_WARNING_MS)) {
			const int64_t seen_ms = rules_seen_ms(ctx, p->subject);
			if (seen_ms >= 0 && ctx->now_ms - seen_ms >= PEAK_WARNING_MS)
				grade_note(p, GRADE_HARMLESS);
		}
		p->statement = (struct statement){
			.name = p->subject,
			.verb = VERB_COLON,
			.state = rules_words(
				ctx, "new clients had to wait in the last ",
				lost_requests_span_text(ctx, requests_span_ms(served->readings))),
			.why = rules_text(ctx, "all %" PRId64 " sessions were in use", limit),
		};
		p->evidence = rules_text(ctx,
					 "HAProxy on %s: the session peak of %s/FRONTEND rose to "
					 "its limit, %" PRId64,
					 served->proxy->instance, p->subject, limit);
		p->advice.first = proxy_views_clients_step(ctx, served->proxy->instance);
		p->advice.then = rules_manual_step(
			ctx, "if the traffic is legitimate, raise this frontend's maxconn");
	}
}

static bool lost_requests_has_level(const struct request_series *series)
{
	for (size_t i = 0; series != NULL && i < REQUEST_TRACKS; i++) {
		if (request_series_verdict(series, i)->level != SEVERITY_OK)
			return true;
	}
	return false;
}

bool lost_requests_has_unclear_denials(const struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const struct served_readings *r = served->readings;
		const struct request_meter *meter =
			served->series == NULL || served->series->type != HAP_FRONTEND
				? NULL
				: request_meters_find(ctx->acks, HAP_FRONTEND,
						      served->proxy->row->proxy);
		if (meter == NULL || lost_requests_has_level(served->series))
			continue;
		const int64_t returned =
			MIN(requests_more(r, SERVED_OWN_PAGES), requests_more(r, SERVED_ERRORS));
		/* A running holter knows how many successes were due. */
		const bool has_only_denied =
			!served->is_current && returned + requests_more(r, SERVED_DENIED) > 0 &&
			requests_more(r, SERVED_GOOD) + requests_more(r, SERVED_REDIRECTED) == 0;
		if (has_only_denied || (meter->answers_itself && returned > 0))
			return true;
	}
	return false;
}

/* Whether there were requests, and no HAProxy was read twice: what became of them is not known. */
static bool lost_requests_is_uncounted(const struct rule_context *ctx)
{
	bool any = false;
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		if (ctx->haproxy.proxies[i].readings != NULL &&
		    requests_span_ms(ctx->haproxy.proxies[i].readings) >= 0)
			return false;
		if (lost_requests_has_level(ctx->haproxy.proxies[i].series))
			return false;
		any = any || ctx->haproxy.proxies[i].proxy->row->numbers[HAP_STOT] != 0;
	}
	return any;
}

static void lost_requests_add_recorded(struct rule_context *ctx, struct failure_mode mode,
				       const struct served_proxy *served,
				       const struct history_loss *recorded)
{
	const struct served_loss *loss = &recorded->loss;
	if (recorded->code == NULL)
		mode.why = "the recording does not say why";
	struct problem *p = lost_requests_add_problem(ctx, &mode, served,
						      rules_text(ctx, "requests %s within %s",
								 requests_fate_text(mode.fate),
								 CLOCK_DURATION(loss->span_ms)));
	if (p == NULL)
		return;
	p->statement.some = loss->lost;
	p->statement.all = loss->all;
	p->evidence = "the recording's count of failed requests";
	service_path_count_loss(ctx, p, loss);
}

/* A backend that is down or has no servers needs no second problem. Its row follows that of a
 * frontend with the same name. */
static void lost_requests_replay(struct rule_context *ctx, const struct failure_mode *mode)
{
	const struct history_loss *losses = ctx->acks->losses.items;
	struct map wanted = { 0 };
	for (size_t i = 0; i < ctx->acks->losses.count; i++) {
		const char *code =
			text_or(losses[i].code, problem_code_name(PROBLEM_ANSWERS_MISSING));
		if (same_text(code, problem_code_name(mode->code)) &&
		    requests_loss_severity(&losses[i].loss) != SEVERITY_OK)
			map_add(&wanted, losses[i].proxy, i);
	}
	for (size_t i = ctx->haproxy.proxy_count; i-- > 0;) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const struct hap_row *row = served->proxy->row;
		const size_t at = map_get(&wanted, row->proxy);
		if (at == MAP_NONE || proxy_views_is_outdated(ctx, served->proxy) ||
		    (losses[at].code != NULL && row->type != mode->type))
			continue;
		map_set(&wanted, row->proxy, MAP_NONE);
		if (row->type == HAP_FRONTEND ||
		    (served->servers > 0 && row->state != HAP_STATE_DOWN))
			lost_requests_add_recorded(ctx, *mode, served, &losses[at]);
	}
	map_done(&wanted);
}

static void lost_requests_mark_over(struct rule_context *ctx, struct problem *p,
				    const struct served_proxy *served, int64_t span_ms,
				    int64_t age_ms)
{
	p->over = true;
	p->since_ms = served->readings->last.ms - age_ms;
	p->statement.then = "this has stopped";
	grade_note(p, GRADE_RECOVERED);
	/* Each switchover loses some requests, and a completed one leaves nothing to fix. */
	const struct cluster_service *s = lost_requests_find_roles(ctx->cluster, served);
	if (s != NULL && roles_have_switched(ctx->cluster, s, span_ms / 1000))
		grade_note(p, GRADE_HARMLESS);
}

/* An alarm that has expired without requests is a notice until it is this old. */
#define EXPIRED_MS (5 * CLOCK_MINUTE_MS)

/* Only a periodic check reports a recovery. A running holter has it in its incident. */
static void lost_requests_add_past(struct rule_context *ctx, const struct failure_mode *mode,
				   const struct served_proxy *served,
				   const struct request_verdict *verdict)
{
	const bool is_failure = mode->refusal.kind == REFUSAL_NONE;
	const bool has_expired = verdict->current.all == 0 && verdict->idle_ms >= CLOCK_MINUTE_MS;
	if (verdict->past.failed == 0 ||
	    (is_failure && mode != requests_mode_at(served->series->past)) ||
	    verdict->past_age_ms >= (has_expired ? EXPIRED_MS : CLOCK_MINUTE_MS) ||
	    (served->is_current && !has_expired))
		return;
	const struct served_loss loss = { .lost = verdict->past.failed,
					  .all = verdict->past.all + verdict->current.all,
					  .span_ms = verdict->past.ms + verdict->past_age_ms };
	struct problem *p = lost_requests_add_loss(ctx, mode, served, &loss);
	if (p == NULL)
		return;
	lost_requests_mark_over(ctx, p, served, loss.span_ms, verdict->past_age_ms);
	if (has_expired) {
		p->statement.then = "no requests since";
		p->has_no_effect = true;
		grade_note(p, GRADE_HARMLESS);
	} else if (is_failure && !request_verdict_is_alarm(verdict)) {
		p->statement.then = "requests are succeeding again";
	}
}

/* "31% fail, usually 2%"; NULL if usually none does. */
static const char *lost_requests_compare(struct rule_context *ctx,
					 const struct served_proxy *served,
					 const struct served_loss *loss)
{
	const double percent = 100.0 * (double)loss->lost / (double)MAX(loss->all, 1);
	const char *now = rules_text(ctx, percent < 10 ? "%.2g%% fail" : "%.0f%% fail", percent);
	if (served->series->tolerated > 0)
		return rules_text(ctx, "%s, %g%% tolerated", now, served->series->tolerated * 100);
	if (loss->usual == 0)
		return NULL;
	return rules_text(ctx, "%s, usually %.2g%%", now, (double)loss->usual / 10);
}

/* A notice can stand for months, so its text must not change with each poll. */
static void lost_requests_mark_steady(struct rule_context *ctx, struct problem *p,
				      const struct failure_mode *mode)
{
	p->statement.some =
		(p->statement.some * 100 + p->statement.all / 2) / MAX(p->statement.all, 1);
	p->statement.all = 100;
	p->statement.state =
		rules_words(ctx, "requests ", requests_fate_text(mode->fate), " on average");
	p->evidence = "HAProxy's counters since this share last changed";
	p->kind = PROBLEM_SIGN;
	p->has_no_effect = true;
	grade_note(p, GRADE_HARMLESS);
}

/* A page is switched on within a poll, in which its service has still had requests. The next poll
 * shows which service is down, and that would be a second message. It may be late, or never come. */
static bool lost_requests_is_premature(const struct rule_context *ctx,
				       const struct served_proxy *page)
{
	if (!ctx->acks->is_continuous || page->readings == NULL ||
	    ctx->now_ms - page->readings->previous.ms > 2 * SERVED_PAUSE_MS ||
	    page->readings->last.ms != page->series->alarm_ms || page->readings->previous.ms < 0 ||
	    page->series->failures.verdict.current.ms >
		    page->readings->last.ms - page->readings->previous.ms)
		return false;
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct request_series *series = ctx->haproxy.proxies[i].series;
		if (series != NULL && request_series_is_diverted(series))
			return false;
	}
	return true;
}

/* Port checks fail handshakes just as a rejected certificate does. Only missing successes point to
 * a cause. Returns whether the problem is complete, because it is no alarm. */
static bool lost_requests_omit_cause(struct problem *p, const struct failure_mode *mode,
				     const struct served_proxy *served, enum severity level)
{
	const size_t track = request_series_find_track(served->series, mode);
	if (served->series->refusals[track - 1].is_ambiguous)
		p->statement.why = NULL;
	if (level >= SEVERITY_WARNING)
		return false;
	p->statement.why = NULL;
	p->statement.then = "none has succeeded yet, so these may be port checks";
	/* A notice can stand for months, so its text must not change with each poll. */
	if (level == SEVERITY_INFO) {
		p->statement.state = "TLS handshakes are failing";
		p->statement.some = p->statement.all = 0;
		p->evidence = "HAProxy's counters since it started";
	}
	p->kind = PROBLEM_DOUBT;
	p->of_clients = false;
	p->has_no_effect = true;
	grade_note(p, level == SEVERITY_INFO ? GRADE_HARMLESS : GRADE_UNCHECKED);
	return true;
}

static void lost_requests_add_verdict(struct rule_context *ctx, const struct failure_mode *mode,
				      const struct served_proxy *served,
				      const struct request_verdict *verdict)
{
	const struct served_loss loss = request_series_loss(served->series, mode);
	if (loss.level == SEVERITY_OK) {
		if (mode->refusal.kind == REFUSAL_NONE || served->series->refusal == 0)
			lost_requests_add_past(ctx, mode, served, verdict);
		return;
	}
	if (mode->of == SERVED_WITHOUT_SERVERS && lost_requests_is_premature(ctx, served))
		return;
	struct problem *p = lost_requests_add_loss(ctx, mode, served, &loss);
	if (p == NULL)
		return;
	if (mode->refusal.kind == REFUSAL_HANDSHAKE &&
	    lost_requests_omit_cause(p, mode, served, loss.level))
		return;
	if (loss.level == SEVERITY_INFO) {
		lost_requests_mark_steady(ctx, p, mode);
		return;
	}
	if (mode->refusal.kind == REFUSAL_NONE)
		p->statement.then = lost_requests_compare(ctx, served, &loss);
	if (!served->is_current && lost_requests_has_failed_over(ctx, mode, served, loss.span_ms)) {
		lost_requests_mark_over(ctx, p, served, loss.span_ms,
					served->readings->quiet_ms[mode->lost[0]]);
		return;
	}
	/* It may have been a notice for months before this alarm. */
	const int64_t seen_ms = ctx->history == NULL ? -1 : rules_seen_ms(ctx, p->subject);
	if (verdict == &served->series->failures.verdict && seen_ms >= 0 &&
	    seen_ms < served->series->alarm_ms)
		p->since_ms = served->series->alarm_ms;
	if (served->series->is_failing_over && mode->is_of_server && !loss.is_total)
		grade_note(p, GRADE_PARTIAL);
	/* A stray success does not end a frontend's outage. */
	if (mode->type == HAP_FRONTEND && loss.level == SEVERITY_CRITICAL)
		p->kind = PROBLEM_LOSS;
	service_path_count_loss(ctx, p, &loss);
	if (mode->of != SERVED_HANGING)
		return;
	lost_requests_add_silent(ctx, served, p);
	/* Until some time out, these may also be a client's new pool of long-lived connections. */
	if (served->proxy->row->numbers[HAP_HRSP_5XX] < 0 && !served->readings->is_timing_out) {
		p->statement.state =
			rules_words(ctx, "connections of the last ",
				    lost_requests_span_text(ctx, loss.span_ms), " are still open");
		p->statement.why = "they usually end sooner";
		p->statement.then = NULL;
	}
}

static bool lost_requests_has_lost(const struct failure_mode *mode,
				   const struct served_proxy *served)
{
	if (mode->of == SERVED_HANGING)
		return served->readings->silent.lost > 0;
	return requests_count_lost(mode, served, &served->readings->first) > 0;
}

static const struct request_verdict *lost_requests_find_verdict(const struct failure_mode *mode,
								const struct served_proxy *served)
{
	return request_series_verdict(served->series,
				      request_series_find_track(served->series, mode));
}

/* An ACME client listens only during a renewal, and scanners try its path at any time. */
static bool lost_requests_is_between_renewals(const struct cluster *c,
					      const struct failure_mode *mode,
					      const struct served_proxy *served)
{
	return (mode->code == PROBLEM_SERVERS_REFUSE ||
		mode->code == PROBLEM_CONNECTIONS_RETRIED) &&
	       served->servers > 0 && served->proxy[-1].service != 0 &&
	       c->services[served->proxy[-1].service - 1].is_acme;
}

/* Adds a notice if a backend's sessions have changed in this way, and nothing fails. */
static void lost_requests_add_length(struct rule_context *ctx, const struct failure_mode *mode,
				     const struct served_proxy *served, enum session_change change)
{
	const struct hap_row *row = served->proxy->row;
	if (row->type != HAP_BACKEND || served->series == NULL || served->level != SEVERITY_OK ||
	    session_length_change(&served->series->sessions) != change)
		return;
	/* HTTP has a response time instead. */
	if (change == SESSIONS_LONGER && row->numbers[HAP_HRSP_5XX] >= 0)
		return;
	const struct session_length *length = &served->series->sessions;
	const int64_t ms = session_length_mean_ms(length->recent);
	const char *state = change == SESSIONS_LONGER
				    ? rules_words(ctx, "sessions are lasting ", CLOCK_DURATION(ms))
				    : "sessions are ending early";
	struct problem *p = lost_requests_add_problem(ctx, mode, served, state);
	if (p == NULL)
		return;
	grade_note(p, GRADE_HARMLESS);
	p->has_no_effect = true;
	p->advice.first = NULL; /* the log has no failure to search for */
	p->statement.past =
		change == SESSIONS_LONGER ? "sessions lasted longer" : "sessions ended early";
	p->statement.why =
		rules_words(ctx, "they lasted ",
			    CLOCK_DURATION(session_length_mean_ms(length->usual)), " before");
	p->evidence =
		rules_words(ctx, "HAProxy on ", served->proxy->instance, ": by scur and stot, ",
			    row->proxy, "'s mean session length has changed tenfold");
}

/* Fewer errors since HAProxy's start may be those of its first seconds. */
#define TOTAL_ERRORS_LEAST 10

/* One sample does not show when the errors came, so their share is only a notice. */
static void lost_requests_add_totals(struct rule_context *ctx, const struct failure_mode *mode)
{
	/* A followed holter watches these counters itself. */
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	if (mode->code != PROBLEM_APPLICATION_ERRORS ||
	    (ctx->acks != NULL && ctx->acks->is_continuous) ||
	    FIND_BY(snapshot->sources, snapshot->source_count, kind, "follow") != NULL)
		return;
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const struct served_counts totals =
			requests_count(served->proxy, served->servers, 0);
		const int64_t errors = totals.of[SERVED_SERVERS_ERRORS];
		const int64_t all = MAX(totals.of[SERVED_REQUESTS], errors);
		/* If nearly all have failed, rule_server_fails() reports that. */
		if (errors < MAX(TOTAL_ERRORS_LEAST, all / 100) || errors >= all - all / 10)
			continue;
		struct problem *p = lost_requests_add_problem(ctx, mode, served, NULL);
		if (p == NULL)
			continue;
		lost_requests_mark_steady(ctx, p, mode);
		p->statement.some = errors;
		p->statement.all = all;
		p->statement.state =
			rules_text(ctx, "requests (%.2g%%) have failed since HAProxy started",
				   100.0 * (double)errors / (double)all);
		p->evidence = proxy_views_evidence(ctx, served->proxy, "failed", errors, all);
	}
}

/* Reports each series once, for a HAProxy that has recently lost requests if there is one. */
void rule_requests_lost(struct rule_context *ctx)
{
	const struct failure_mode *mode = requests_mode_find(ctx->rule->id);
	if (ctx->acks != NULL && ctx->acks->losses.count > 0) {
		lost_requests_replay(ctx, mode);
		return;
	}
	if (lost_requests_is_uncounted(ctx)) {
		ctx->uncounted_first =
			ctx->uncounted++ == 0 ? ctx->skipped_count : ctx->uncounted_first;
		rules_skip(ctx);
		lost_requests_add_totals(ctx, mode);
		return;
	}
	const struct served_proxy *proxies = ctx->haproxy.proxies;
	struct vec chosen = { 0 };
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct request_series *series = proxies[i].series;
		if (series == NULL || series->type != mode->type)
			continue;
		const struct request_verdict *verdict =
			lost_requests_find_verdict(mode, &proxies[i]);
		if ((verdict->level == SEVERITY_OK && verdict->past.failed == 0) ||
		    proxy_views_is_outdated(ctx, proxies[i].proxy) ||
		    lost_requests_is_between_renewals(ctx->cluster, mode, &proxies[i]))
			continue;
		const size_t at = map_add_or_get(&ctx->run.servers, proxies[i].proxy->row->proxy,
						 chosen.count);
		size_t *indexes = chosen.items;
		if (indexes == NULL || at == chosen.count)
			VEC_PUSH(&chosen, size_t, i);
		else if (!lost_requests_has_lost(mode, &proxies[indexes[at]]) &&
			 lost_requests_has_lost(mode, &proxies[i]))
			indexes[at] = i;
	}
	VEC_FOREACH (const size_t, i, &chosen)
		lost_requests_add_verdict(ctx, mode, &proxies[*i],
					  lost_requests_find_verdict(mode, &proxies[*i]));
	vec_done(&chosen);
	for (size_t i = 0; mode->code == PROBLEM_ANSWERS_CUT && i < ctx->haproxy.proxy_count; i++)
		lost_requests_add_length(ctx, mode, &proxies[i], SESSIONS_SHORTER);
}

/* A single reading does not know how quick responses were before. A probe that times out shows that clients do not wait for them. */
static int64_t lost_requests_too_slow_ms(const struct rule_context *ctx,
					 const struct failure_mode *mode,
					 const struct served_proxy *served)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; mode->level == HAP_RTIME && i < network->probe_count; i++) {
		if (network->probes[i].has_timed_out && served->proxy->row->type == mode->type &&
		    same_text(network->probes[i].service, served->proxy->row->proxy))
			return requests_slow_mean_ms(served);
	}
	return -1;
}

static bool lost_requests_is_polling(const struct served_proxy *served)
{
	const struct served_counts now = requests_count(served->proxy, 0, 0);
	const bool has_history = served->readings != NULL && served->readings->last.ms >= 0;
	return served->proxy->is_timed &&
	       requests_were_always_slow(has_history ? &served->readings->last : &now);
}

/* Adds a notice if responses are far slower than before, although no client has to wait long. */
static void lost_requests_add_lag(struct rule_context *ctx, const struct failure_mode *mode,
				  const struct served_proxy *served)
{
	const int64_t ms = served->series == NULL ? -1 : request_series_lag_ms(served->series);
	struct problem *p = ms < 0 ? NULL
				   : lost_requests_add_problem(
					     ctx, mode, served,
					     rules_words(ctx, mode->around[0], CLOCK_DURATION(ms)));
	if (p == NULL)
		return;
	grade_note(p, GRADE_HARMLESS);
	p->has_no_effect = true;
	p->statement.past = mode->past;
	p->statement.then = rules_words(ctx, "they took ",
					CLOCK_DURATION(served->series->lag.before_ms), " before");
	p->evidence =
		rules_words(ctx, "HAProxy on ", served->proxy->instance, ": the average rtime of ",
			    served->proxy->row->proxy, " has risen tenfold");
}

void rule_clients_wait(struct rule_context *ctx)
{
	const struct failure_mode *mode = requests_mode_find(ctx->rule->id);
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct hap_row *row = ctx->haproxy.proxies[i].proxy->row;
		int64_t level = requests_level(mode, &ctx->haproxy.proxies[i]);
		if (level < 0)
			level = lost_requests_too_slow_ms(ctx, mode, &ctx->haproxy.proxies[i]);
		if (level < 0)
			continue;
		const char *value = mode->limit == 0 ? CLOCK_DURATION(level)
						     : rules_text(ctx, "%" PRId64, level);
		struct problem *p = lost_requests_add_problem(
			ctx, mode, &ctx->haproxy.proxies[i],
			rules_words(ctx, mode->around[0], value, mode->around[1]));
		if (p == NULL)
			continue;
		p->statement.past = mode->past;
		if (mode->level == HAP_RTIME &&
		    lost_requests_is_polling(&ctx->haproxy.proxies[i]) &&
		    lost_requests_too_slow_ms(ctx, mode, &ctx->haproxy.proxies[i]) < 0) {
			grade_note(p, GRADE_HARMLESS);
			p->statement.why = "probably long polling, since all take equally long";
		}
		p->evidence =
			rules_words(ctx, "HAProxy on ", ctx->haproxy.proxies[i].proxy->instance,
				    ": ", row->proxy, "/", row->name,
				    mode->limit == 0 ? " has a recent average " : " has a ",
				    hap_number_column(mode->level), " of ", value);
	}
	for (size_t i = 0; mode->level == HAP_RTIME && i < ctx->haproxy.proxy_count; i++) {
		lost_requests_add_lag(ctx, mode, &ctx->haproxy.proxies[i]);
		lost_requests_add_length(ctx, mode, &ctx->haproxy.proxies[i], SESSIONS_LONGER);
	}
}
