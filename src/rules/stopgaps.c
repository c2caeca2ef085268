/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Servers that holter has taken out of rotation because of a fault, and that nothing would bring back. */

#include <inttypes.h>

#include "base/clock.h"
#include "base/text.h"
#include "changes/history.h"
#include "remedy/step.h"
#include "rules/context.h"
#include "rules/list.h"
#include "rules/proxy_views.h"
#include "units/restartable.h"
#include "units/services.h"

/* An action takes effect within this time. A later maintenance is somebody else's. */
#define ACTED_MS CLOCK_MINUTE_MS

static bool stopgaps_holds(const struct rule_context *ctx, const struct stopgap *stopgap,
			   const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	const int64_t age_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	switch (stopgap->kind) {
	case STOPGAP_MAINT:
		return row->state == HAP_STATE_MAINT &&
		       (age_ms < 0 || ctx->now_ms - age_ms <= stopgap->at_ms + ACTED_MS);
	case STOPGAP_DRAIN: return row->state == HAP_STATE_DRAIN;
	default: return row->numbers[HAP_WEIGHT] == 0;
	}
}

/* The row of a server that is still out of rotation in some HAProxy, or CLUSTER_NONE. */
static size_t stopgaps_find_row(const struct rule_context *ctx, const struct stopgap *stopgap)
{
	for (size_t i = 0; i < ctx->cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[i];
		if (server->row->type == HAP_SERVER &&
		    hap_is_called(server->row, stopgap->server) &&
		    stopgaps_holds(ctx, stopgap, server))
			return i;
	}
	return CLUSTER_NONE;
}

/* Whether the fault is gone, or was at least dealt with. */
static bool stopgaps_is_repaired(const struct stopgap *stopgap, const struct node_service *service)
{
	if (stopgap->is_repaired)
		return true;
	if (service != NULL && service_is_down(service))
		return false;
	return stopgap->for_node || (service != NULL && service->since_ms > stopgap->at_ms);
}

static void stopgaps_add_steps(struct rule_context *ctx, struct problem *p,
			       const struct stopgap *stopgap, const struct restartable *unit)
{
	const char *server = p->subject;
	const bool is_repaired = stopgaps_is_repaired(stopgap, unit->service);
	if (!is_repaired && unit->answer == RESTARTABLE_YES)
		remedy_add(&p->steps, ctx->arena,
			   REMEDY_DO(ctx->arena, REMEDY_RISK_LOW,
				     rules_words(ctx, "restart the service of ", server),
				     "service-restart", server));
	else if (!is_repaired)
		remedy_add(&p->steps, ctx->arena,
			   remedy_manual(MANUAL_OTHER, NULL, p->about.node,
					 rules_words(ctx, "fix the service of ", server)));
	const char *text = rules_words(ctx, "put ", server, " back in rotation");
	remedy_add(&p->steps, ctx->arena,
		   stopgap->kind == STOPGAP_WEIGHT
			   ? REMEDY_DO(ctx->arena, REMEDY_RISK_LOW, text, "server-weight", server,
				       rules_text(ctx, "%" PRId64, stopgap->weight))
			   : REMEDY_DO(ctx->arena, REMEDY_RISK_LOW, text, "server-ready", server));
	/* Its operator may still be looking for the fault. */
	for (size_t i = 0; i < p->steps.count; i++)
		p->steps.items[i].overrules = p->steps.items[i].kind == REMEDY_ACT;
}

static const char *stopgaps_why(struct rule_context *ctx, const struct stopgap *stopgap,
				const struct node_service *service)
{
	if (stopgap->for_node)
		return "holter took it out while its node was down, and the node is back";
	return rules_words(ctx, "holter took it out because it was failing, and it has ",
			   stopgaps_is_repaired(stopgap, service) ? "" : "not ",
			   "been restarted since");
}

static void stopgaps_report(struct rule_context *ctx, const struct stopgap *stopgap, size_t row)
{
	static const char *const states[STOPGAP_KIND_COUNT] = { "still in maintenance",
								"still draining",
								"still at weight 0" };
	const struct restartable unit =
		restartable_judge(ctx->cluster, &ctx->cluster->proxies[row]);
	struct problem *p = rules_add_row(ctx, row);
	if (p == NULL)
		return;
	p->said = (struct statement){ .kind = "server",
				      .name = p->subject,
				      .verb = VERB_IS,
				      .state = states[stopgap->kind],
				      .why = stopgaps_why(ctx, stopgap, unit.service) };
	p->evidence = rules_text(ctx, "holter: %s took %s out of rotation at %s", stopgap->by,
				 p->subject, CLOCK_RFC3339(stopgap->at_ms));
	stopgaps_add_steps(ctx, p, stopgap, &unit);
	for (size_t i = 0; i < rules_last(ctx); i++) {
		if ((ctx->items[i].id == PROBLEM_SERVER_MAINT ||
		     ctx->items[i].id == PROBLEM_SERVER_DRAIN) &&
		    subject_thing_is(&ctx->items[i].about, THING_SERVER, stopgap->server))
			rules_set_cause_to_last(ctx, i);
	}
}

void rule_stopgap_left(struct rule_context *ctx)
{
	for (size_t i = 0; ctx->acks != NULL && i < ctx->acks->stopgaps.count; i++) {
		const struct stopgap *stopgap = &ctx->acks->stopgaps.items[i];
		const size_t row = stopgaps_find_row(ctx, stopgap);
		/* While its node is lost or in standby, the stopgap still serves its purpose. */
		if (row != CLUSTER_NONE && rules_node_cause(ctx, row) == PROBLEM_NO_CAUSE)
			stopgaps_report(ctx, stopgap, row);
	}
}
