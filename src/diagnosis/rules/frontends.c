/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on connections that HAProxy does not accept: closed frontends, and the session limits of frontends, listeners and servers. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/server_facts.h"

static const char *frontends_row_kind(const struct hap_row *row)
{
	if (row->type == HAP_FRONTEND)
		return "frontend";
	return row->type == HAP_SERVER ? "server" : "listener";
}

/* `effect`: what users notice, or NULL. */
static void frontends_add_limit(struct rule_context *ctx, const struct row_group *s,
				const char *state, const char *effect)
{
	const struct hap_row *row = proxy_views_row(ctx, s);
	struct problem *p = proxy_views_add_row(ctx, s->row);
	if (p == NULL)
		return;
	if (grade_is_outage(ctx->rule))
		grade_by_hop(p, ctx->path, hops_lookup(ctx, HOP_FRONTEND, row->proxy));
	p->statement = (struct statement){ .kind = frontends_row_kind(row),
					   .name = s->subject,
					   .verb = VERB_IS,
					   .state = state,
					   .then = proxy_views_seen_in(ctx, s) };
	if (p->statement.then == NULL)
		p->statement.then = effect;
	p->advice.first = proxy_views_clients_step(ctx, ctx->cluster->proxies[s->row].instance);
	p->advice.then = rules_manual_step(ctx, "if the traffic is legitimate, raise maxconn");
	if (row->numbers[HAP_SLIM] > 0)
		p->statement.why = rules_text(ctx, "%" PRId64 " of %" PRId64 " sessions",
					      row->numbers[HAP_SCUR], row->numbers[HAP_SLIM]);
	p->evidence = server_facts_evidence(ctx, s->row);
}

void rule_frontend_full(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.full.count; i++)
		frontends_add_limit(ctx, &ctx->haproxy.full.items[i], "full",
				    "new connections are waiting");
}

void rule_frontend_closed(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.closed.count; i++) {
		const struct row_group *s = &ctx->haproxy.closed.items[i];
		const struct hap_row *row = proxy_views_row(ctx, s);
		struct problem *p = proxy_views_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->statement =
			(struct statement){ .kind = "frontend",
					    .name = s->subject,
					    .verb = VERB_IS_NOT,
					    .state = "accepting connections",
					    .why = row->state == HAP_STATE_PAUSED ? "it is paused"
										  : "it is stopped",
					    .then = proxy_views_seen_in(ctx, s) };
		if (row->state == HAP_STATE_PAUSED)
			p->advice.first = rules_do(ctx, DO_FRONTEND_ENABLE, row->proxy);
		else
			p->advice.then = rules_manual_step(
				ctx, "it was shut down; reload HAProxy to reopen it");
		p->evidence = rules_text(ctx, "HAProxy on %s: %s/FRONTEND status=\"%s\"",
					 ctx->cluster->proxies[s->row].instance, row->proxy,
					 text_or(row->status, "?"));
	}
}

/* The requests that wait in the queue of a full server or of its backend; NULL: none. */
static const char *frontends_queue_text(struct rule_context *ctx, const struct row_group *s)
{
	size_t service = proxy_views_service(ctx, s->row);
	const struct hap_row *row = proxy_views_row(ctx, s);
	int64_t waiting = MAX(row->numbers[HAP_QCUR], 0);
	if (row->type == HAP_SERVER && service != CLUSTER_NONE) {
		size_t backend = ctx->cluster->services[service].backend_row;
		waiting = MAX(ctx->cluster->proxies[backend].row->numbers[HAP_QCUR], waiting);
	}
	if (waiting == 0)
		return NULL;
	return waiting == 1 ? "1 request queued"
			    : rules_text(ctx, "%" PRId64 " requests queued", waiting);
}

void rule_sessions_near(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.near.count; i++) {
		const struct row_group *s = &ctx->haproxy.near.items[i];
		if (proxy_views_row(ctx, s)->type == HAP_SERVER &&
		    !rules_settles(ctx, s->subject, ctx->limits->queue_ms))
			continue;
		frontends_add_limit(ctx, s, "near the session limit", frontends_queue_text(ctx, s));
	}
}
