/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/server_units.h"

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "rules/proxy_views.h"
#include "units/restartable.h"
#include "units/services.h"

/* "container nova_api on ctl2 exited 3m ago" */
static const char *server_units_service_words(struct rule_context *ctx,
					      const struct node_service *service, const char *node)
{
	char ago[64] = "";
	if (service_is_down(service) && service->since_ms > 0 && service->since_ms <= ctx->now_ms)
		clock_ago(ctx->now_ms - service->since_ms, ago, sizeof(ago));
	const char *when = "";
	if (ago[0] != '\0' && same_text(service->active, "activating"))
		when = rules_words(ctx, " (last change ", ago, " ", clock_ago_word(), ")");
	else if (ago[0] != '\0')
		when = rules_words(ctx, " ", ago, " ", clock_ago_word());
	bool listens = service->found == SERVICE_LISTENS && !service_is_down(service);
	return rules_words(ctx, service->container == NULL ? "unit " : "container ",
			   service_name(service, ctx->arena), " on ", node,
			   service->found == SERVICE_GUESSED ? " (guessed from its name) " : " ",
			   service_state_words(service),
			   listens ? " but failing its health check" : "", when);
}

/* "; ctl2: tripleo_nova_api.service state=failed result=exit-code" */
static const char *server_units_service_evidence(struct rule_context *ctx,
						 const struct node_service *service,
						 const char *node)
{
	return rules_words(ctx, "; ", node, ": ",
			   service->unit == NULL ? service->container : service->unit,
			   service->active == NULL ? "" : " state=", text_or(service->active, ""),
			   service->result == NULL ? "" : " result=", text_or(service->result, ""));
}

static void server_units_add_cause(struct rule_context *ctx, struct problem *problem,
				   const char *words)
{
	problem->said.why = problem->said.why == NULL || problem->said.why[0] == '\0'
				    ? words
				    : rules_words(ctx, problem->said.why, "; ", words);
}

void rules_add_service(struct rule_context *ctx, struct problem *problem, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	const struct restartable restartable = restartable_judge(ctx->cluster, server);
	const struct node_service *service = restartable.service;
	/* A unit that serves other HAProxys is not at fault. */
	if (service == NULL || rules_unreachable_cause(ctx, row) != PROBLEM_NO_CAUSE)
		return;
	const char *node = ctx->cluster->nodes[server->node].name;
	if (service->intruder != NULL)
		server_units_add_cause(
			ctx, problem,
			rules_words(ctx, service->intruder, " is using the port on ", node));
	if (service->pacemaker || service_name(service, ctx->scratch) == NULL)
		return;
	const char *why = service_reason(service, ctx->arena);
	server_units_add_cause(ctx, problem, server_units_service_words(ctx, service, node));
	if (service_keeps_being_stopped(service, ctx->now_ms))
		server_units_add_cause(ctx, problem,
				       rules_words(ctx, "something stops it ",
						   stops_pace_text(&service->stopped, ctx->arena)));
	if (service->found != SERVICE_LISTENS && service->shares.count > 0)
		server_units_add_cause(
			ctx, problem, rules_words(ctx, "it listens on ", service->shares.items[0]));
	if (why != NULL)
		problem->said.reason = why;
	problem->evidence = rules_words(ctx, problem->evidence,
					server_units_service_evidence(ctx, service, node));
	if (restartable.answer == RESTARTABLE_YES &&
	    (service->found != SERVICE_GUESSED || problem->command == NULL))
		problem->command = rules_command(ctx, "holter", "do", "service-restart",
						 rules_server_subject(ctx, server->row));
}
