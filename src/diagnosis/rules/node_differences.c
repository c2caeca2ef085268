/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on what should be the same on all nodes: the time, and the version of Pacemaker. */

#include <string.h>

#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"

/* Tolerates the seconds between an operation and the readings. */
#define CLOCK_OFF_MS ((int64_t)60 * 1000)

/* How far the clock of a node is ahead; negative: behind. It is ahead if an operation ends in the future. Only the history
 * knows that it is behind, from operations that it saw arrive. */
static int64_t node_differences_clock_ms(const struct rule_context *ctx,
					 const struct cluster_node *node)
{
	int64_t here_ms = ctx->pacemaker->summary.last_update.ms;
	int64_t last_ms = node->done == NULL ? -1 : pcmk_done_ms(node->done);
	if (here_ms >= 0 && last_ms - here_ms > CLOCK_OFF_MS)
		return last_ms - here_ms;
	return ctx->history == NULL
		       ? 0
		       : nodes_clock_offset_ms(&ctx->history->nodes, node->name, ctx->now_ms);
}

static void node_differences_add_clock(struct rule_context *ctx, const struct cluster_node *node)
{
	const char *name = node->name;
	/* On the host that is asked, an operation from the future is older than the last correction of the clock. */
	int64_t off_ms =
		strcmp(name, quorum_name_here(ctx)) == 0 ? 0 : node_differences_clock_ms(ctx, node);
	struct problem *p = off_ms > CLOCK_OFF_MS || off_ms < -CLOCK_OFF_MS
				    ? rules_add(ctx, ENTITY_NODE, name)
				    : NULL;
	if (p == NULL)
		return;
	const char *span = CLOCK_DURATION(off_ms < 0 ? -off_ms : off_ms);
	p->statement = (struct statement){ .name = rules_words(ctx, name, "'s clock"),
					   .verb = VERB_IS,
					   .state = rules_words(
						   ctx, span, off_ms < 0 ? " behind" : " ahead") };
	p->evidence =
		rules_text(ctx, "pacemaker: last-rc-change of operations on %s, last_update %s",
			   name, text_or(ctx->pacemaker->summary.last_update.text, "?"));
	p->advice.first = rules_look_on(ctx, name, "timedatectl");
}

/* A file says nothing about clocks that run now. A recording of another host follows that host's clock. */
static bool node_differences_is_live(const struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER)
			return !text_is_choice("file|cib|follow", source->kind);
	}
	return false;
}

void rule_clock_differs(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->starting || !node_differences_is_live(ctx))
		return;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		if (ctx->cluster->nodes[i].pcmk != NULL)
			node_differences_add_clock(ctx, &ctx->cluster->nodes[i]);
	}
}

/* The feature set of a member that is online, or NULL. */
static const char *node_differences_feature_set(const struct cluster_node *node)
{
	if (!pacemaker_node_is_member(node->pcmk) || !pacemaker_node_has_joined(node->pcmk))
		return NULL;
	return node->pcmk->feature_set;
}

/* "<3.15.1" stands for all nodes that have not reported theirs: an older Pacemaker, or a node that has just joined, which
 * crm_mon counts as a mixed cluster all the same. */
static bool node_differences_is_unreported(const char *set)
{
	return set[0] == '<';
}

static void node_differences_add_feature_set(struct rule_context *ctx, const struct cluster_node *a,
					     const struct cluster_node *b)
{
	const char *set = b->pcmk->feature_set;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	rules_concern(ctx, p, ENTITY_NODE, a->name);
	rules_concern(ctx, p, ENTITY_NODE, b->name);
	if (node_differences_is_unreported(set)) {
		grade_note(p, GRADE_HARMLESS);
		p->statement = (struct statement){ .name = b->name,
						   .verb = VERB_HAS,
						   .state = rules_words(
							   ctx, "an older Pacemaker version than ",
							   a->name, " or has just joined") };
	} else {
		p->statement = (struct statement){
			.state = "nodes are running different Pacemaker versions",
			.why = rules_text(ctx, "%s has feature set %s, %s has %s", a->name,
					  node_differences_feature_set(a), b->name,
					  node_differences_feature_set(b)),
		};
	}
	p->evidence = rules_text(ctx, "pacemaker: %s feature_set=%s, %s feature_set=%s", a->name,
				 a->pcmk->feature_set, b->name, set);
	if (!node_differences_is_unreported(set))
		p->advice.then =
			rules_manual_step(ctx, "finish upgrading Pacemaker, one node at a time");
}

void rule_feature_set(struct rule_context *ctx)
{
	const struct cluster_node *with_set = NULL;
	const struct cluster_node *without_set = NULL;
	for (size_t i = 0; i < ctx->cluster->node_count && !ctx->starting; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		const char *set = node_differences_feature_set(node);
		if (set == NULL) {
			continue;
		} else if (node_differences_is_unreported(set)) {
			without_set = without_set == NULL ? node : without_set;
		} else if (with_set == NULL) {
			with_set = node;
		} else if (strcmp(with_set->pcmk->feature_set, set) != 0) {
			node_differences_add_feature_set(ctx, with_set, node);
			return;
		}
	}
	if (with_set != NULL && without_set != NULL)
		node_differences_add_feature_set(ctx, with_set, without_set);
}
