/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on sources that do not list all the entities that they count: a page that was saved with
 * its DOWN servers hidden, or the status of a single node or resource, looks as if all were
 * well. */

#include <string.h>

#include "base/attr.h"
#include "base/name_list.h"
#include "base/num.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"

/* The number of servers in the status of a backend, "UP (1/2)", as of HAProxy 2.5; -1: it has none. */
static int64_t incomplete_status_counted(const struct hap_row *row)
{
	int64_t count;
	const char *slash = row->status == NULL ? NULL : strrchr(row->status, '/');
	const char *end = slash == NULL ? NULL : strchr(slash, ')');
	return end != NULL && end[1] == '\0' &&
			       num_i64_bytes(slash + 1, (size_t)(end - slash) - 1, 0, INT32_MAX,
					     &count)
		       ? count
		       : -1;
}

void rule_servers_hidden(struct rule_context *ctx)
{
	const struct cluster *cluster = ctx->cluster;
	for (size_t i; slices_next(&ctx->slices, cluster->service_count, &i);) {
		const struct cluster_service *service = &cluster->services[i];
		const struct hap_row *row = cluster->proxies[service->backend_row].row;
		int64_t there = (int64_t)service->servers_total;
		int64_t count = incomplete_status_counted(row);
		/* A query for backends alone returns no server at all. */
		if (there == 0 || there >= count)
			continue;
		struct problem *p = proxy_views_add_row(ctx, service->backend_row);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "backend",
			.name = row->proxy,
			.verb = VERB_HAS,
			.state = rules_text(ctx, "%lld servers, but the statistics show only %lld",
					    (long long)count, (long long)there),
			.is_effect = true,
			.why = "down servers may be hidden",
		};
		p->evidence = rules_text(ctx, "HAProxy on %s: %s/BACKEND status=\"%s\"",
					 service->instance, row->proxy, row->status);
		p->advice.then = rules_manual_step(
			ctx, "read the statistics without a filter, such as \";up\" in the URL");
	}
}

/* The state comes from a later HAProxy, or was translated. */
void rule_server_state_unknown(struct rule_context *ctx)
{
	const struct cluster *cluster = ctx->cluster;
	for (size_t i; slices_next(&ctx->slices, cluster->odd_proxy_count, &i);) {
		const struct cluster_proxy *proxy = &cluster->proxies[cluster->odd_proxies[i]];
		const struct hap_row *row = proxy->row;
		if (row->type != HAP_SERVER || row->state != HAP_STATE_UNKNOWN ||
		    text_is_empty(row->status))
			continue;
		struct problem *p = proxy_views_add_proxy(ctx, proxy);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .kind = "server",
						   .name = p->subject,
						   .verb = VERB_HAS,
						   .state = "an unrecognized state",
						   .reason = row->status };
		p->evidence = rules_text(ctx, "HAProxy on %s: %s status=\"%.60s\"", proxy->instance,
					 p->subject, row->status);
	}
}

/* The number of resources that the nodes report as running. */
static int64_t incomplete_status_count_running(const struct pacemaker *p)
{
	int64_t count = 0;
	for (size_t i = 0; i < p->node_count; i++)
		count += p->nodes[i].resources_running > 0 ? p->nodes[i].resources_running : 0;
	return count;
}

/* Reports a status that has nodes alone: crm_mon --include=none,nodes. */
static bool incomplete_status_check_nodes_only(struct rule_context *ctx, const struct pacemaker *p)
{
	int64_t running = p->resource_count > 0 ? 0 : incomplete_status_count_running(p);
	struct problem *problem = running == 0 ? NULL : rules_add(ctx, ENTITY_CLUSTER, "");
	if (problem == NULL)
		return running > 0;
	problem->statement = (struct statement){
		.state = "the status lists none of the running resources",
		.is_effect = true,
		.why = "other resources may have failed",
	};
	problem->evidence =
		rules_text(ctx, "pacemaker: resources_running=%lld, no resource is listed",
			   (long long)running);
	return true;
}

/* Reports the parts of a status that it lacks, if they could show a problem. */
static void incomplete_status_check_omitted(struct rule_context *ctx, const struct pacemaker *p)
{
	static const struct {
		unsigned part;
		const char *words;
	} parts[] = {
		{ PCMK_OMITS_QUORUM, "quorum" },
		{ PCMK_OMITS_NODES, "all nodes" },
		{ PCMK_OMITS_RESOURCES, "all resources" },
		{ PCMK_OMITS_INACTIVE, "stopped resources" },
		{ PCMK_OMITS_FAILURES, "all failed actions" },
		{ PCMK_OMITS_TICKETS, "tickets" },
		{ PCMK_OMITS_BANS, "bans" },
	};
	/* An ordinary text status has neither. */
	const unsigned usual = p->is_text ? PCMK_OMITS_TICKETS | PCMK_OMITS_BANS : 0;
	struct name_list omitted = name_list_new(SIZE_MAX, " or ");
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		if (pacemaker_omits(p, parts[i].part & ~usual))
			name_list_add(&omitted, parts[i].words);
	}
	const char *missing = name_list_take(&omitted, ctx->scratch);
	struct problem *problem = omitted.count == 0 ? NULL : rules_add(ctx, ENTITY_CLUSTER, "");
	if (problem == NULL)
		return;
	problem->statement = (struct statement){
		.state = rules_words(ctx, "the status does not show ", missing),
		.is_effect = true,
		.why = "there may be other problems",
	};
	problem->evidence = rules_text(ctx, "pacemaker: %s with %zu nodes and %zu resources",
				       p->is_text ? "text" : "XML", p->node_count,
				       (size_t)ctx->resources.leaf_count);
	problem->advice.first = rules_look(ctx, "crm_mon", "--one-shot", "--inactive");
}

void rule_status_partial(struct rule_context *ctx)
{
	const struct pacemaker *p = ctx->pacemaker;
	if (p != NULL && p->is_text) {
		incomplete_status_check_omitted(ctx, p);
		return;
	}
	if (p == NULL || p->node_count == 0 || incomplete_status_check_nodes_only(ctx, p))
		return;
	const int64_t nodes = (int64_t)p->node_count;
	const int64_t instances = (int64_t)ctx->resources.leaf_count; /* as crm_mon counts them */
	bool of_nodes = nodes < p->summary.nodes_configured;
	/* Pacemaker 1.1, and crm_mon -n, leave out stopped resources by default. */
	bool of_resources = p->api_version != NULL && p->grouped_by_node != TRI_TRUE &&
			    instances < p->summary.resources_configured;
	if (!of_nodes && !of_resources) {
		incomplete_status_check_omitted(ctx, p);
		return;
	}
	struct problem *problem = rules_add(ctx, ENTITY_CLUSTER, "");
	if (problem == NULL)
		return;
	problem->statement = (struct statement){
		.state = rules_text(ctx, "the status shows only %lld of %d %s",
				    (long long)(of_nodes ? nodes : instances),
				    (int)(of_nodes ? p->summary.nodes_configured
						   : p->summary.resources_configured),
				    of_nodes ? "nodes" : "resources"),
		.is_effect = true,
		.why = "the others may have failed",
	};
	problem->evidence =
		rules_text(ctx,
			   "pacemaker: nodes_configured=%d resources_configured=%d, but %lld nodes "
			   "and %lld resources listed",
			   (int)p->summary.nodes_configured, (int)p->summary.resources_configured,
			   (long long)nodes, (long long)instances);
}
