/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports temporary changes by holter that are still in place: servers out of rotation, and
 * constraints. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "model/application.h"
#include "model/cib.h"
#include "model/remedy.h"
#include "model/units/restartable.h"
#include "model/units/services.h"

/* An action takes effect within this time. A later maintenance is somebody else's. */
#define ACTED_MS CLOCK_MINUTE_MS

/* A change of the CIB is seen within this time. */
#define SEEN_MS (3 * CLOCK_SECOND_MS)

/* Servers. */

static bool temp_changes_holds(const struct rule_context *ctx, const struct temp_change *change,
			       const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	const int64_t age_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	switch (change->kind) {
	case TEMP_CHANGE_MAINT:
		return row->state == HAP_STATE_MAINT &&
		       (age_ms < 0 || ctx->now_ms - age_ms <= change->at_ms + ACTED_MS);
	case TEMP_CHANGE_DRAIN: return row->state == HAP_STATE_DRAIN;
	default: return row->numbers[HAP_WEIGHT] == 0;
	}
}

/* The row of a server that is still out of rotation in some HAProxy, or CLUSTER_NONE. */
static size_t temp_changes_find_row(const struct rule_context *ctx,
				    const struct temp_change *change)
{
	for (size_t i = 0; i < ctx->cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[i];
		if (server->row->type == HAP_SERVER &&
		    hap_is_called(server->row, change->subject) &&
		    temp_changes_holds(ctx, change, server))
			return i;
	}
	return CLUSTER_NONE;
}

/* Whether the fault is gone, or was at least dealt with. */
static bool temp_changes_is_repaired(const struct temp_change *change,
				     const struct node_service *service)
{
	if (change->is_repaired || change->reason == TEMP_CHANGE_STANDBY)
		return true;
	if (service_is_down(service))
		return false;
	/* The node's clock may not have been stepped along with this host's. */
	const int64_t latest_ms = MAX(change->at_ms, change->stored_ms);
	return change->reason == TEMP_CHANGE_NODE_DOWN ||
	       (service != NULL && service->since_ms > latest_ms);
}

static void temp_changes_add_steps(struct rule_context *ctx, struct problem *p,
				   const struct temp_change *change,
				   const struct cluster_proxy *proxy,
				   const struct restartable *unit)
{
	const char *server = p->subject;
	const bool is_repaired = temp_changes_is_repaired(change, unit->service);
	struct remedy_step restart = REMEDY_DO(ctx->arena, DO_SERVICE_RESTART, server);
	/* The server stays out of rotation until the next step. */
	restart.goal = GOAL_PROBLEM_GONE;
	restart.goal_subject = NULL;
	restart.text = rules_words(ctx, "restart the service of ", server);
	restart.server = proxy;
	if (!is_repaired && unit->answer == RESTARTABLE_YES)
		remedy_add(&p->steps, ctx->arena, restart);
	else if (!is_repaired)
		remedy_add(&p->steps, ctx->arena,
			   remedy_manual(MANUAL_OTHER, NULL, p->about.node,
					 rules_words(ctx, "fix the service of ", server)));
	struct remedy_step back = REMEDY_DO(ctx->arena, DO_SERVER_READY, server);
	if (change->kind == TEMP_CHANGE_WEIGHT)
		back = REMEDY_DO(ctx->arena, DO_SERVER_WEIGHT, server,
				 rules_text(ctx, "%" PRId64, change->weight));
	back.text = rules_words(ctx, "put ", server, " back in rotation");
	back.overrules = false;
	remedy_add(&p->steps, ctx->arena, back);
	/* Only MAINT has an age, which proves that nobody has taken the server out again. */
	if (change->reason == TEMP_CHANGE_UNFINISHED && change->kind == TEMP_CHANGE_MAINT)
		return;
	/* Its operator may still be looking for the fault. */
	for (size_t i = 0; i < p->steps.count; i++)
		p->steps.items[i].overrules = p->steps.items[i].kind == REMEDY_ACT;
}

static const char *temp_changes_why(struct rule_context *ctx, const struct temp_change *change,
				    const struct node_service *service)
{
	if (change->reason == TEMP_CHANGE_UNFINISHED)
		return "holter took it out for a restart that did not finish";
	if (change->reason == TEMP_CHANGE_NODE_DOWN)
		return "holter took it out while its node was down, and the node is back";
	if (change->reason == TEMP_CHANGE_STANDBY)
		return "holter took it out while it was DOWN, probably as a standby";
	return rules_words(ctx, "holter took it out because it was failing, and it has ",
			   temp_changes_is_repaired(change, service) ? "" : "not ",
			   "been restarted since");
}

static void temp_changes_report(struct rule_context *ctx, const struct temp_change *change,
				size_t row)
{
	static const char *const states[TEMP_CHANGE_KIND_COUNT] = { "still in maintenance",
								    "still draining",
								    "still at weight 0" };
	const struct restartable unit =
		restartable_judge(ctx->cluster, &ctx->cluster->proxies[row]);
	struct problem *p = proxy_views_add_row(ctx, row);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .kind = "server",
					   .name = p->subject,
					   .verb = VERB_IS,
					   .state = states[change->kind],
					   .why = temp_changes_why(ctx, change, unit.service) };
	p->evidence = rules_text(ctx, "holter: %s took %s out of rotation at %s", change->by,
				 p->subject, CLOCK_RFC3339(change->at_ms));
	temp_changes_add_steps(ctx, p, change, &ctx->cluster->proxies[row], &unit);
}

static void temp_changes_check_server(struct rule_context *ctx, const struct temp_change *change)
{
	const size_t row = temp_changes_find_row(ctx, change);
	/* While its node is lost or in standby, the temporary change still serves its purpose. */
	if (row == CLUSTER_NONE || proxy_views_is_node_away(ctx, row))
		return;
	/* A job puts its servers back when it is resumed. */
	const size_t node = ctx->cluster->proxies[row].node;
	if (change->reason != TEMP_CHANGE_UNFINISHED || node == CLUSTER_NONE ||
	    !jobs_is_working_on(ctx, ctx->cluster->nodes[node].name))
		temp_changes_report(ctx, change, row);
}

/* Constraints. */

/* An operator's ban has the same ID as holter's, and may have replaced it. So it takes proof that nobody has written the constraint since:
 * the CIB has not changed at all, or the constraint's last change is known. Without proof, it is an ordinary leftover constraint. */
static bool temp_changes_is_own(const struct rule_context *ctx,
				const struct temp_change *temp_change, const struct cib *cib)
{
	const struct old_values *changes = &ctx->acks->old_values;
	if (cib->epoch == temp_change->epoch)
		return true;
	for (size_t i = 0; i < old_values_count(changes); i++) {
		const struct old_value *change = old_values_at(changes, i);
		if (change->kind == OLD_VALUE_CONSTRAINT &&
		    same_text(change->name, temp_change->subject))
			return change->at_ms >= temp_change->at_ms - ACTED_MS &&
			       change->at_ms <= temp_change->at_ms + SEEN_MS &&
			       old_values_is_in_effect(change, cib);
	}
	return false;
}

/* The problem of a leftover constraint, unless that expires or is still needed; else PROBLEM_NO_CAUSE. */
static size_t temp_changes_find_leftover(const struct rule_context *ctx, const char *id)
{
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->id == PROBLEM_LEFTOVER_CONSTRAINT && p->severity >= SEVERITY_WARNING &&
		    same_text(p->subject, id))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

/* The copy of a database or storage that a constraint is about, or NULL. */
static const struct application_node *temp_changes_find_copy(const struct cluster *cluster,
							     const struct cib_constraint *c)
{
	const size_t unit = cluster_resource_first(cluster, c->resource);
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (cluster->applications[i].unit == unit)
			return application_on(&cluster->applications[i], c->node);
	}
	return NULL;
}

/* Whether `clear` would remove another constraint too, such as an operator's preference for the node of a ban. */
static bool temp_changes_has_sibling(const struct cib *cib, const struct cib_constraint *c)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *other = &cib->constraints[i];
		if (other != c && text_has_prefix(text_or(other->id, ""), "cli-") &&
		    same_text(other->resource, c->resource) && same_text(other->node, c->node))
			return true;
	}
	return false;
}

static struct remedy_step temp_changes_removal(struct rule_context *ctx,
					       const struct temp_change *change,
					       const struct cib *cib,
					       const struct cib_constraint *c)
{
	if (temp_changes_has_sibling(cib, c))
		return REMEDY_DO(ctx->arena, DO_DELETE_CONSTRAINT, c->id);
	/* A former primary that starts again may have diverged from the new one. */
	const bool has_data = temp_changes_find_copy(ctx->cluster, c) != NULL;
	/* The move has kept this ban because the VIP would return without it. */
	const bool moves_back = change->reason == TEMP_CHANGE_HAPROXY_DOWN;
	struct remedy_step step = REMEDY_DO(ctx->arena, DO_CLEAR, c->resource, c->node);
	if (has_data || moves_back)
		step.risk = REMEDY_RISK_STOPS;
	return step;
}

/* The problem keeps its code, which scripts know, and gets holter's reason and step. */
static void temp_changes_check_constraint(struct rule_context *ctx,
					  const struct temp_change *change)
{
	const struct cib *cib = rules_cib(ctx);
	const size_t leftover = temp_changes_find_leftover(ctx, change->subject);
	if (cib == NULL || leftover == PROBLEM_NO_CAUSE || !temp_changes_is_own(ctx, change, cib))
		return;
	const struct cib_constraint *c =
		FIND_BY(cib->constraints, cib->constraint_count, id, change->subject);
	if (c == NULL || c->resource == NULL || c->node == NULL)
		return;
	const struct application_node *copy = temp_changes_find_copy(ctx->cluster, c);
	if (copy != NULL && copy->out_of_sync)
		return;
	struct problem *p = &ctx->items[leftover];
	p->statement.why =
		change->reason == TEMP_CHANGE_HAPROXY_DOWN
			? "holter moved it away while HAProxy was down there"
			: "holter added the constraint for an action that did not finish";
	p->advice.first = NULL;
	p->evidence = rules_text(ctx, "holter: %s added constraint %s at %s", change->by, c->id,
				 CLOCK_RFC3339(change->at_ms));
	struct remedy_step removal = temp_changes_removal(ctx, change, cib, c);
	removal.text = rules_words(ctx, "remove constraint ", c->id);
	removal.overrules = false;
	remedy_add(&p->steps, ctx->arena, removal);
}

void rule_stopgap_left(struct rule_context *ctx)
{
	for (size_t i = 0; ctx->acks != NULL && i < ctx->acks->temp_changes.count; i++) {
		const struct temp_change *change = &ctx->acks->temp_changes.items[i];
		if (change->owner != NULL)
			continue;
		if (change->kind == TEMP_CHANGE_CONSTRAINT)
			temp_changes_check_constraint(ctx, change);
		else
			temp_changes_check_server(ctx, change);
	}
}
