/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports follow-up queries that get no response. Any problem that they would reveal stays hidden,
 * and that must not look like health. */

#include <string.h>

#include "base/host.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/wording/unread.h"
#include "model/mounts/mounts.h"
#include "model/network/network.h"
#include "model/node_tools.h"
#include "model/visibility.h"

/* Whether another problem says that a host is down, or cannot be read. */
static bool silence_is_reported(const struct rule_context *ctx, const char *host)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const struct pcmk_node *pcmk = cluster_pacemaker_node(ctx->cluster, host);
	bool is_any_read = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		is_any_read = is_any_read || visibility_is_current(source);
		if (host_is_same(source->instance, host) &&
		    (visibility_has_failed(source) || visibility_is_stale(source)))
			return true;
	}
	return !is_any_read || (pcmk != NULL && pcmk->online != TRI_TRUE);
}

static bool silence_has_alarm(const struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].severity > SEVERITY_INFO)
			return true;
	}
	return false;
}

static bool silence_would_end_alarm(const struct rule_context *ctx)
{
	return ctx->history != NULL && ctx->history->was_alarmed && !silence_has_alarm(ctx);
}

/* A busy host misses a heartbeat now and then. That is reported at once only if it would end an alarm. */
/* `host` is the subject, and `location` its name for operators, which may be NULL. */
static void silence_add_at(struct rule_context *ctx, const char *host, const char *location,
			   const char *what, const char *reason)
{
	if (snapshot_cannot_poll(ctx->cluster->snapshot) ||
	    (silence_has_alarm(ctx) && silence_is_reported(ctx, host)) ||
	    (!silence_would_end_alarm(ctx) && !rules_settles(ctx, host, ctx->limits->unread_ms)))
		return;
	struct problem *p = rules_add(ctx, ENTITY_SOURCE, host);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = "holter",
					   .verb = VERB_CANNOT,
					   .state = rules_words(ctx, "check ", what),
					   .location = location,
					   .is_effect = true,
					   .why = "problems there are not detected" };
	p->evidence = rules_words(ctx, host, ": ", text_if_empty(reason, "no response"));
}

static void silence_add(struct rule_context *ctx, const char *host, const char *what,
			const char *reason)
{
	silence_add_at(ctx, host, host, what, reason);
}

/* The master's state shows in its addresses. A backup's is only in the log. */
static void silence_check_vrrp(struct rule_context *ctx, const struct network_host *host)
{
	const struct network_facts *facts = host->facts;
	for (size_t i = 0; facts->keepalived == PROCESS_RUNNING && i < facts->instance_count; i++) {
		const struct vrrp_instance *v = &facts->instances[i];
		if (v->addresses.count == 0 && v->state == VRRP_FAULT)
			silence_add(
				ctx, host->name,
				rules_words(ctx, "the VIPs of ", v->name, ", which is in FAULT"),
				"no address was recognized in keepalived.conf");
		else if (facts->is_log_late &&
			 (v->addresses.count == 0 ||
			  !facts_has_address(&facts->addresses, v->addresses.items[0])))
			silence_add(ctx, host->name, "keepalived's state",
				    "journalctl has not responded");
	}
}

/* A policy is no fault, and an installed reader may merely be older than this query. The status
 * line names those. */
static void silence_check_reader(struct rule_context *ctx, const struct network_unread *host)
{
	const enum reader_state state = host->facts->unread;
	if (state == READER_FAILED || state == READER_NO_SPACE)
		silence_add(ctx, host->name, "the VIPs and daemons",
			    unread_reason(state, host->facts->unread_detail, ctx->arena));
}

void rule_source_silent(struct rule_context *ctx)
{
	const struct snapshot *s = ctx->cluster->snapshot;
	for (size_t i = 0; i < s->network_count; i++) {
		const struct snapshot_source *source = &s->network[i];
		if (source->section != NULL && source->section->data.network->is_silent &&
		    text_has_prefix(source->name, NETWORK_PREFIX))
			silence_add(
				ctx, source->name + strlen(NETWORK_PREFIX), "the VIPs and daemons",
				source->status.failure == FAILURE_NO_SESSION
					? "sshd allows too few sessions; raise MaxSessions to 10"
					: "holter-service-ask has not responded");
	}
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->unread_count; i++)
		silence_check_reader(ctx, &network->unread[i]);
	for (size_t i = 0; i < network->host_count; i++)
		silence_check_vrrp(ctx, &network->hosts[i]);
	for (size_t i = 0; s->mounts != NULL && i < s->mounts->data.mounts->count; i++) {
		const struct mount *mount = &s->mounts->data.mounts->items[i];
		if (mounts_is_silent(&mount->facts))
			silence_add(ctx, mount->node, "the file systems", mount->facts.reason);
	}
	/* Elsewhere they only explain why a node is offline. */
	const bool needs_tools = s->tool_count > 0 && node_tools_are_wanted(s);
	for (size_t i = 0; needs_tools && i < s->tool_count; i++) {
		const struct snapshot_source *tools = &s->tools[i];
		const bool is_cut = tools->section != NULL && (visibility_has_failed(tools) ||
							       tools->section->data.tools->is_late);
		if (is_cut || snapshot_is_silent(tools))
			silence_add(ctx, tools->name, "storage and fencing", tools->status.reason);
	}
	for (size_t i = 0; i < s->source_count; i++) {
		const struct snapshot_source *source = &s->sources[i];
		if (source->owes_certificates && visibility_is_current(source))
			silence_add_at(ctx, source->name, source->instance, "the certificates", "");
		/* rule_source_stale() gives a slow Pacemaker some time, but most rules need it now. */
		if (snapshot_is_silent(source) && silence_would_end_alarm(ctx))
			silence_add_at(ctx, source->name, source->instance, "the status", "");
	}
	for (size_t i = 0; i < s->opinion_count; i++) {
		const struct snapshot_source *opinion = &s->opinions[i];
		if (opinion->section != NULL && snapshot_is_silent(opinion))
			silence_add(ctx, opinion->name, "the view of the cluster",
				    opinion->status.reason);
	}
}
