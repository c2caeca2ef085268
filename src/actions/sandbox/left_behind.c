/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns about risks of emptying a node that the scheduler cannot see: a database will not restart
 * there automatically, or its peers cannot start without it. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"

/* One node of an application, before and after. */
struct leaving {
	struct preview *preview;
	const struct plan *plan;
	const struct application *a;
	const char *node;
	const char *unit; /* the clone or resource that can be moved */
	bool moves; /* another node can take over as planned */
	bool leaves; /* no instance runs there afterwards */
	bool hands_over; /* it was the leader, and is not afterwards */
	bool others; /* others keep running */
};

static PRINTF_LIKE(2, 3) void left_behind_warn(const struct leaving *l, const char *fmt, ...)
{
	char text[2048];
	TEXT_FORMAT(text, fmt);
	VEC_PUSH(&l->preview->warnings, const char *, arena_strdup(l->preview->arena, text));
}

/* The agent creates a lock at each promotion, and removes it only if no standby is left when the primary stops. */
static void left_behind_judge_pgsql(const struct leaving *l)
{
	if (!l->hands_over || !l->others)
		return;
	const char *next =
		text_has_word(l->plan->fixes, l->a->resource)
			? "this job removes it"
			: arena_printf(l->preview->arena, "afterward, run holter job recover %s %s",
				       l->a->resource, l->node);
	left_behind_warn(
		l, "%s will not restart on %s automatically, because PGSQL.lock is left behind; %s",
		l->a->title, l->node, next);
}

/* Whether the plan already waits for the other site's takeover. */
static bool left_behind_is_planned(const struct leaving *l)
{
	for (size_t i = 0; i < l->plan->expected.count; i++) {
		const struct condition *c = plan_expected(l->plan, i);
		if (c->kind == CONDITION_ON_NODE && c->as_promoted && c->wanted &&
		    strcmp(c->name, l->unit) == 0)
			return true;
	}
	return false;
}

static void left_behind_judge_hana(const struct leaving *l)
{
	if (!l->hands_over || !l->leaves || text_has_word(l->plan->fixes, l->a->resource) ||
	    left_behind_is_planned(l))
		return;
	left_behind_warn(l,
			 "this is not a planned takeover of %s: its primary is stopped, forcing "
			 "the other site to take over%s%s",
			 l->a->title, l->moves ? "; first run holter do move " : "",
			 l->moves ? l->unit : "");
}

/* After a crash, no member starts before all have reported their last commit. */
static void left_behind_judge_galera(const struct leaving *l)
{
	if (!l->leaves || !l->others)
		return;
	/* A member that is killed still counts for Galera's own quorum, which the others may then lack. */
	const bool is_clean =
		l->preview->fencing.count == 0 && !l->plan->supposed &&
		!same_text(l->plan->command == NULL ? NULL : l->plan->command->name, "fence");
	if (is_clean)
		left_behind_warn(l,
				 "%s keeps running; if its other nodes fail too, it cannot restart "
				 "without %s",
				 l->a->title, l->node);
	else
		left_behind_warn(l, "if all other nodes fail, %s cannot restart without %s",
				 l->a->title, l->node);
}

/* A member that starts when no other runs wipes its data, and so does each one that joins later. */
static void left_behind_judge_rabbitmq(const struct leaving *l)
{
	if (!l->leaves || l->others)
		return;
	left_behind_warn(l,
			 "%s loses all its queues: %s is its last running member, and the first "
			 "member to restart comes up empty",
			 l->a->title, l->node);
	l->preview->data_at_risk = true;
	l->preview->data_loss =
		arena_printf(l->preview->arena, "%s loses all its queues", l->a->title);
}

void left_behind_judge(struct preview *preview, const struct plan *plan,
		       const struct cluster *cluster)
{
	static void (*const judges[AGENT_COUNT])(const struct leaving *l) = {
		[AGENT_PGSQL] = left_behind_judge_pgsql,
		[AGENT_HANA] = left_behind_judge_hana,
		[AGENT_GALERA] = left_behind_judge_galera,
		[AGENT_RABBITMQ] = left_behind_judge_rabbitmq,
	};
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		/* The places of the resource's instances afterwards; NULL: the plan does not change them. */
		const struct condition *end = preview_find_expected(preview, a->resource);
		for (size_t n = 0; end != NULL && judges[a->agent] != NULL && n < a->node_count;
		     n++) {
			const struct application_node *node = &a->nodes[n];
			bool stays = place_set_has(&end->nodes, node->node);
			const struct leaving l = {
				.preview = preview,
				.plan = plan,
				.a = a,
				.node = node->node,
				.unit = a->unit == CLUSTER_NONE
						? a->resource
						: cluster->resources[a->unit].pcmk->id,
				.moves = node->successor != NULL,
				.leaves = !stays,
				.hands_over = node->role == APPLICATION_PRIMARY &&
					      !place_set_has(&end->promoted, node->node),
				.others = end->nodes.count > (size_t)stays,
			};
			if (node->copy == COPY_SERVES)
				judges[a->agent](&l);
		}
	}
}
