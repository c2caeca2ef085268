/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on states that last, grow or repeat. They need a history of this cluster, except that the
 * first also runs if the CIB has enough data. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/zone.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/names.h"
#include "model/placement/pending.h"

/* A saved CIB may be dated by its last write, in a time zone that is not known. */
#define ZONE_MOST_MS ((int64_t)14 * 3600 * 1000)

/* The earliest time that the status can be from: not before the last operation in it. */
static int64_t history_earliest_ms(const struct rule_context *ctx)
{
	int64_t written_ms;
	const char *written = rules_cib(ctx)->last_written.text;
	if (!clock_parse(written, &zone_utc, &written_ms) || written_ms != ctx->status_ms)
		return ctx->status_ms;
	int64_t sure_ms = written_ms - ZONE_MOST_MS;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct pcmk_operation *done = ctx->cluster->nodes[i].done;
		if (done != NULL && done->last_change.ms > sure_ms)
			sure_ms = done->last_change.ms;
	}
	return sure_ms;
}

/* The time at which a node began to join, if that takes too long; else -1. Without a history only the CIB has it, which is
 * as new as the status then. */
static int64_t history_joining_since_ms(struct rule_context *ctx, const struct cluster_node *node)
{
	int64_t limit_ms = ctx->limits->node_pending_ms;
	if (ctx->history != NULL)
		return rules_lasts(ctx, node->name, limit_ms) ? rules_seen_ms(ctx, node->name) : -1;
	int64_t came_ms = rules_cib(ctx) == NULL || node->cib == NULL ? -1 : node->cib->came_ms;
	return came_ms >= 0 && history_earliest_ms(ctx) - came_ms >= limit_ms ? came_ms : -1;
}

/* A text lists its own writer as offline, and not as pending, if the cluster does not see it at all. */
static void history_check_writer(struct rule_context *ctx, const struct cluster_node *node)
{
	const bool is_unseen = rules_is_joining(ctx, node) && ctx->pacemaker->is_text &&
			       node->pcmk->online == TRI_FALSE;
	struct problem *p = is_unseen ? rules_add(ctx, ENTITY_NODE, node->name) : NULL;
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = node->name,
					   .verb = VERB_HAS,
					   .state = "not joined the cluster",
					   .why = "it is running, because it wrote this status" };
	p->evidence = rules_text(ctx, "pacemaker: %s online=false", node->name);
	p->advice.first = rules_look_on(ctx, node->name, "corosync-quorumtool", "-s");
}

void rule_node_pending_long(struct rule_context *ctx)
{
	if (ctx->history == NULL && rules_cib(ctx) == NULL)
		rules_skip(ctx);
	for (size_t i = 0; i < ctx->cluster->node_count && !ctx->starting; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		int64_t seen =
			rules_is_joining(ctx, node) ? history_joining_since_ms(ctx, node) : -1;
		if (seen < 0)
			history_check_writer(ctx, node);
		struct problem *p = seen < 0 ? NULL : rules_add(ctx, ENTITY_NODE, node->name);
		if (p == NULL)
			continue;
		const char *age = CLOCK_DURATION(
			(ctx->history == NULL ? ctx->status_ms : ctx->now_ms) - seen);
		p->statement = (struct statement){
			.name = node->name,
			.verb = VERB_HAS,
			.state = rules_words(ctx, "been joining the cluster for ", age),
			.is_dated = true,
			.then = pcmk_is_without_pacemaker(node->pcmk)
					? "or Pacemaker is not running there"
					: NULL,
		};
		p->evidence = rules_text(ctx, "pacemaker: %s pending=true", node->name);
		p->advice.first =
			rules_look_on(ctx, node->name, "systemctl", "status", "pacemaker");
		p->since_ms = seen;
	}
}

void rule_operation_pending_long(struct rule_context *ctx)
{
	size_t left = ctx->cluster->under_way;
	for (size_t i = 0; left > 0; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (!pcmk_is_under_way(r))
			continue;
		left--;
		const char *subject = resource_facts_instance(ctx, i);
		if (!rules_lasts(ctx, subject, ctx->limits->operation_pending_ms))
			continue;
		struct problem *p = resource_facts_add_leaf(ctx, i);
		if (p == NULL)
			continue;
		int64_t seen = rules_seen_ms(ctx, subject);
		const char *what = text_if_empty(r->pending, pcmk_role_name(r->role));
		const char *age = CLOCK_DURATION(ctx->now_ms - seen);
		p->statement = (struct statement){ .name = p->about.name,
						   .location = p->about.node,
						   .verb = VERB_HAS,
						   .is_dated = true,
						   .state = rules_words(ctx, "been ", what, " for ",
									age) };
		p->evidence =
			rules_text(ctx, "pacemaker: %s role=%s pending=%s", resource_facts_id(r),
				   pcmk_role_name(r->role), text_or(r->pending, ""));
		p->advice.first = rules_look(ctx, "crm_resource", "--list-operations", "-r", r->id);
		if (pending_is_abandoned(ctx->cluster, i)) {
			p->statement.why =
				"the monitor was removed while it ran, and only its record is left";
			p->advice.first = rules_refresh(ctx, resource_facts_base(ctx, r->id), NULL);
		}
		p->since_ms = seen;
	}
}

/* Whether failures continue at their pace: the next one is not overdue by much. */
static bool history_keeps_failing(const struct rule_context *ctx, const struct history_fails *fails,
				  int64_t times)
{
	int64_t apart_ms = (fails->last_ms - fails->begun_ms) / times;
	return ctx->now_ms - fails->last_ms < MAX(3 * apart_ms, 30000);
}

static void history_add_looping(struct rule_context *ctx, const struct pcmk_history *h)
{
	const struct history_fails *fails = nodes_fails(&ctx->history->nodes, h->resource, h->node);
	if (fails == NULL)
		return;
	int64_t times = fails->count - fails->first;
	if (times < FLAPPING_FAILURES || !history_keeps_failing(ctx, fails, times))
		return;
	struct problem *p = rules_add_on_node(ctx, h->resource, h->node);
	if (p == NULL)
		return;
	const char *span = CLOCK_DURATION(fails->last_ms - fails->begun_ms);
	p->statement = (struct statement){
		.name = h->resource,
		.verb = VERB_HAS,
		.state = rules_text(ctx, "failed %" PRId64 " times in %s", times, span),
		.location = h->node,
		.is_dated = true,
		.why = "it is in a restart loop",
		.whys = "they are in a restart loop",
	};
	p->evidence = rules_text(ctx, "pacemaker: %s on %s fail-count=%d, was %d", h->resource,
				 h->node, fails->count, fails->first);
	p->advice.first = rules_look(ctx, "crm_resource", "--list-operations", "-r", h->resource);
	p->since_ms = fails->begun_ms;
}

void rule_resource_looping(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->fail_counted_count, &i);) {
		const struct cluster_resource *r =
			&ctx->cluster->resources[ctx->cluster->fail_counted[i]];
		for (size_t k = 0; k < r->fail_count_count; k++) {
			if (r->fail_counts[k]->node != NULL)
				history_add_looping(ctx, r->fail_counts[k]);
		}
	}
}

/* A server that flapped is no longer a warning once it has been up for this long. */
#define STABLE_MS (2 * CLOCK_MINUTE_MS)

/* A running holter knows its pace: it has stopped once it has missed two turns. Failures that are
 * more than a minute apart are separate incidents. */
static bool history_is_out_of_step(const struct rule_context *ctx, const struct history_row *row)
{
	return ctx->history->is_continuous &&
	       (flapping_pace_ms(&row->downs, FLAPPING_OUTAGES) > CLOCK_MINUTE_MS ||
		!flapping_is_active(&row->downs, FLAPPING_OUTAGES, ctx->now_ms));
}

static bool history_is_stable(const struct rule_context *ctx, const struct history_row *row)
{
	return row->state == HAP_STATE_UP &&
	       ctx->now_ms - flapping_last_ms(&row->downs) >= STABLE_MS &&
	       (row->state_s < 0 || row->state_s >= STABLE_MS / CLOCK_SECOND_MS);
}

static void history_add_flapping(struct rule_context *ctx, size_t i, const char *subject)
{
	const struct cluster_proxy *proxy = &ctx->cluster->proxies[i];
	const struct history_row *row = history_proxy(ctx->history, ctx->cluster, i);
	struct problem *p = proxy_views_add_proxy(ctx, proxy);
	if (p == NULL)
		return;
	const size_t downs = flapping_count(&row->downs, FLAPPING_OUTAGES, ctx->now_ms);
	/* For a server that is up the check only reports success. */
	bool up = proxy->row->state == HAP_STATE_UP;
	p->statement = (struct statement){
		.kind = "server",
		.name = subject,
		.verb = VERB_WENT,
		.state = rules_words(ctx, "down ",
				     downs == 1 ? "once" : rules_text(ctx, "%zu times", downs),
				     " in the last ", CLOCK_DURATION(FLAPPING_WINDOW_MS)),
		.is_dated = true,
		.reason = up ? NULL : proxy_views_check_text(ctx, proxy->row),
		.then = up ? "now up" : NULL,
	};
	p->evidence = rules_text(ctx, "HAProxy on %s: %s status=\"%s\", last went down %s %s",
				 proxy->instance, subject, text_or(proxy->row->status, "?"),
				 CLOCK_AGO(ctx->now_ms - flapping_last_ms(&row->downs)),
				 clock_ago_word());
	p->since_ms = row->downs.at_ms[row->downs.count - downs];
	if (history_is_stable(ctx, row)) {
		grade_note(p, GRADE_HARMLESS);
		p->statement.then = "now stable";
	} else if (up && history_is_out_of_step(ctx, row)) {
		grade_note(p, GRADE_HARMLESS);
	}
	map_add(&ctx->run.servers, subject, i);
}

/* The machine of a server: its node, else its address, else its name, which is mostly the host's. */
static const char *history_machine(const struct rule_context *ctx,
				   const struct cluster_proxy *server)
{
	char host[NAMES_MAX];
	if (server->node != CLUSTER_NONE)
		return ctx->cluster->nodes[server->node].name;
	return address_host(server->row->texts[HAP_ADDR], host, sizeof(host))
		       ? arena_strdup(ctx->arena, host)
		       : server->row->name;
}

static int64_t history_reported_ms(const struct rule_context *ctx, const struct problem *p)
{
	int64_t seen_ms = history_seen_ms(ctx->history, p->code, p->subject);
	return seen_ms < 0 ? ctx->now_ms : seen_ms;
}

/* A machine that comes and goes does so in every backend: that is one problem, and the first one that was reported stands
 * for it. */
static void history_join_flapping(struct rule_context *ctx)
{
	struct map first_of = { 0 };
	size_t begin = ctx->count - ctx->run.added;
	const char **machines = arena_array(ctx->scratch, ctx->run.added, sizeof(*machines));
	for (size_t i = begin; i < ctx->count; i++) {
		size_t row = map_get(&ctx->run.servers, ctx->items[i].subject);
		const char *machine = history_machine(ctx, &ctx->cluster->proxies[row]);
		size_t first = map_add_or_get(&first_of, machine, i);
		if (history_reported_ms(ctx, &ctx->items[i]) <
		    history_reported_ms(ctx, &ctx->items[first]))
			map_set(&first_of, machine, i);
		machines[i - begin] = machine;
	}
	for (size_t i = begin; i < ctx->count; i++) {
		const uint32_t machine = hops_get(ctx, HOP_NODE, machines[i - begin]);
		path_relate(ctx->path, ctx->items[i].hop, ON_NODE, machine);
		if (map_get(&first_of, machines[i - begin]) == i)
			hops_attach(ctx, &ctx->items[i], machine);
	}
	map_done(&first_of);
}

void rule_server_flapping(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->proxy_count, &i);) {
		const struct cluster_proxy *proxy = &ctx->cluster->proxies[i];
		const struct history_row *row = history_proxy(ctx->history, ctx->cluster, i);
		if (row != NULL && flapping_holds(&row->downs, FLAPPING_OUTAGES, ctx->now_ms) &&
		    proxy->row->type == HAP_SERVER)
			history_add_flapping(ctx, i, proxy_views_server_subject(ctx, proxy->row));
	}
	if (ctx->slices.at == 0)
		history_join_flapping(ctx);
}

void rule_queue_growing(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->proxy_count, &i);) {
		const struct cluster_proxy *proxy = &ctx->cluster->proxies[i];
		const struct history_row *row = history_proxy(ctx->history, ctx->cluster, i);
		if (row == NULL || row->queue_rising < ctx->limits->queue_readings ||
		    (proxy->row->type != HAP_SERVER && proxy->row->type != HAP_BACKEND))
			continue;
		struct problem *p = proxy_views_add_proxy(ctx, proxy);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.name = p->subject,
			.verb = VERB_HAS,
			.state = "a growing queue",
			.why = rules_text(ctx, "%" PRId64 " requests queued", row->queue),
		};
		p->evidence = rules_text(
			ctx, "HAProxy on %s: the queue of %s/%s grew in each of the last %u polls",
			proxy->instance, proxy->row->proxy, proxy->row->name, row->queue_rising);
		p->advice.then = rules_manual_step(ctx, REQUESTS_QUEUE_ADVICE);
	}
}

/* The holter that reloads HAProxy, or a site's script, sets the states again within this time. A
 * single check does not wait for that, because its next run may be minutes away. */
#define RESTORE_S 10

static bool history_may_be_restored(const struct rule_context *ctx, const char *name)
{
	const struct history_instance *instance = history_instance(ctx->history, name);
	return ctx->history->is_continuous && instance != NULL && instance->uptime_s >= 0 &&
	       instance->uptime_s < RESTORE_S;
}

/* A rolling deploy spends less than this on a server. */
#define DEPLOY_STEP_MS (2 * CLOCK_MINUTE_MS)

/* Whether a brief drain was one step of a rolling deploy: commands took a peer out and put it back
 * just before, or since. If such a step ends within a poll of a reload, it looks lost. */
static bool history_was_deployed(const struct rule_context *ctx, const struct cluster_proxy *server,
				 const struct history_row *row)
{
	const struct cluster *c = ctx->cluster;
	if (server->service == 0 || row->drained_ms < 0 ||
	    row->drain_lost_ms - row->drained_ms > DEPLOY_STEP_MS)
		return false;
	SERVICE_FOREACH_SERVER (other, c, &c->services[server->service - 1]) {
		const struct history_row *peer =
			history_proxy(ctx->history, c, (size_t)(other - c->proxies));
		if (other != server && peer != NULL && peer->readied_ms > peer->drained_ms &&
		    peer->drained_ms >= row->drained_ms - DEPLOY_STEP_MS)
			return true;
	}
	return false;
}

void rule_drain_lost(struct rule_context *ctx)
{
	const char *event = ctx->cluster->balancer_count == 1 ? "failover or reload" : "reload";
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->proxy_count, &i);) {
		const struct cluster_proxy *proxy = &ctx->cluster->proxies[i];
		const struct history_row *row = history_proxy(ctx->history, ctx->cluster, i);
		if (row == NULL || row->drain_lost_ms < 0 || proxy->row->type != HAP_SERVER ||
		    ctx->now_ms - row->drain_lost_ms >= ctx->limits->drain_lost_ms ||
		    history_may_be_restored(ctx, proxy->instance))
			continue;
		struct problem *p = proxy_views_add_proxy(ctx, proxy);
		if (p == NULL)
			continue;
		p->statement = (struct statement){
			.kind = "server",
			.name = p->subject,
			.verb = VERB_IS,
			.state = "back in rotation",
			.why = rules_text(ctx, "an HAProxy %s cleared its %s state", event,
					  row->was_maint ? "maintenance" : "drain"),
		};
		/* Between two checks, a command may have ended it first. */
		if (!ctx->history->is_continuous)
			p->statement.why =
				rules_text(ctx, "it was %s at the last check before an HAProxy %s",
					   row->was_maint ? "in maintenance" : "drained", event);
		p->evidence = rules_text(ctx, "HAProxy on %s: %s status=\"%s\" after a %s",
					 proxy->instance, p->subject,
					 text_or(proxy->row->status, "?"), event);
		p->since_ms = row->drain_lost_ms;
		if (history_was_deployed(ctx, proxy, row))
			grade_note(p, GRADE_HARMLESS);
		p->advice.then =
			rules_if(ctx, "if it should stay out of rotation",
				 rules_do(ctx, row->was_maint ? DO_SERVER_MAINT : DO_SERVER_DRAIN,
					  p->subject));
	}
}

void rule_haproxy_reloaded(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->instance_count; i++) {
		const char *name = ctx->cluster->instances[i].name;
		const struct history_instance *instance = history_instance(ctx->history, name);
		if (instance == NULL || instance->reloaded_ms < 0 ||
		    ctx->now_ms - instance->reloaded_ms >= ctx->limits->news_ms)
			continue;
		struct problem *p = rules_add_haproxy(ctx, name);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .kind = "HAProxy",
						   .name = name,
						   .verb = VERB_WAS,
						   .state = "reloaded or restarted" };
		p->evidence =
			rules_text(ctx,
				   "HAProxy on %s: counters or uptime decreased, or the process "
				   "changed: pid %" PRId64,
				   name, instance->pid);
		p->since_ms = instance->reloaded_ms;
	}
}
