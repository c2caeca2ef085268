/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rule on what nodes say of the cluster themselves. Two readings at different moments are no difference: what
 * changes in between is the same on all nodes in the next round, so only what lasts counts. */

#include <inttypes.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/isolation.h"
#include "model/opinion.h"
#include "model/visibility.h"

#define WORDS_SIZE 512

/* A single reading queries the nodes each second, until they agree. */
#define DIFFERING_ROUNDS 6

static const struct aspect {
	const char *subject;
	const char *text;
	enum opinion_topic topic;
	const char *command[2];
} aspects[] = {
	{ "membership",
	  "nodes disagree on membership",
	  OPINION_MEMBERS,
	  { "corosync-quorumtool", "-l" } },
	{ "quorum", "nodes disagree on quorum", OPINION_QUORUM, { "corosync-quorumtool", "-s" } },
	{ "DC", "nodes disagree on which node is the DC", OPINION_DC, { "crmadmin", "-D" } },
	{ "configuration",
	  "nodes have different configuration versions",
	  OPINION_VERSION,
	  { "cibadmin", "--query" } },
};

/* Nodes that say the same. */
struct camp {
	uint64_t digest;
	const char *words;
	struct bytes nodes;
	size_t count;
};

/* Puts each node that answers now to those that say the same. Returns the number of camps, and
 * mixes who says what into `split`. */
static size_t find_camps(const struct rule_context *ctx, const struct aspect *aspect,
			 struct camp *camps, uint64_t *split)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	size_t count = 0;
	for (size_t i = 0; i < snapshot->opinion_count; i++) {
		const struct snapshot_source *source = &snapshot->opinions[i];
		char scratch[WORDS_SIZE];
		if (!visibility_has_current_data(source))
			continue;
		const struct opinion *opinion = source->section->data.opinion;
		const char *words = opinion_describe(ctx->cluster, opinion, aspect->topic, scratch,
						     sizeof(scratch));
		size_t c = 0;
		if (words == NULL)
			continue;
		const uint64_t digest = opinion_digest(opinion, aspect->topic);
		*split = hash_mix(hash_text(*split, source->name), digest);
		while (c < count && camps[c].digest != digest)
			c++;
		if (c == count)
			camps[count++] =
				(struct camp){ .digest = digest,
					       .words = arena_strdup(ctx->scratch, words) };
		bytes_printf(&camps[c].nodes, "%s%s", camps[c].count++ > 0 ? ", " : "",
			     source->name);
	}
	return count;
}

static const char *evidence(struct rule_context *ctx, const struct camp *camps, size_t count)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < count; i++)
		bytes_join(&text, "; ", "%s: %s", camps[i].nodes.data,
			   text_if_empty(camps[i].words, "none"));
	return arena_take(ctx->arena, &text);
}

/* A node that has stopped responding keeps its last answer until the query times out. */
static bool views_are_confirmed_since(const struct snapshot *snapshot, int64_t since_ms)
{
	for (size_t i = 0; i < snapshot->opinion_count; i++) {
		const struct fetch_status *status = &snapshot->opinions[i].status;
		if (visibility_is_current(&snapshot->opinions[i]) && status->confirmed_ms > 0 &&
		    status->confirmed_ms < since_ms)
			return false;
	}
	return true;
}

/* Whether these very camps have stood for a while: every node was asked again in that time, and said the same. */
static bool has_lasted(struct rule_context *ctx, const struct aspect *aspect, uint64_t split)
{
	const char *key = arena_printf(ctx->arena, "%s %" PRIx64, aspect->subject, split);
	const unsigned rounds = ctx->cluster->snapshot->view_rounds;
	if (rounds >= DIFFERING_ROUNDS)
		return true;
	if (rounds > 0 && ctx->history == NULL) {
		rules_hold_problem(ctx, key);
		return false;
	}
	if (!rules_lasts(ctx, key, ctx->limits->differ_ms))
		return false;
	rules_hold_problem(ctx, key);
	return ctx->history == NULL ||
	       views_are_confirmed_since(ctx->cluster->snapshot, rules_seen_ms(ctx, key));
}

/* A node whose corosync cannot join the others has a problem that says why. */
static void views_concern_isolated(struct rule_context *ctx, struct problem *p)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (isolation_of(ctx->cluster, node).kind > ISOLATION_UNEXPLAINED)
			rules_concern(ctx, p, ENTITY_NODE, node->name);
	}
}

void rule_views_differ(struct rule_context *ctx)
{
	size_t most = ctx->cluster->snapshot->opinion_count;
	if (most < 2)
		return;
	const size_t held_before = ctx->held_count;
	struct camp *camps = arena_array(ctx->scratch, most, sizeof(*camps));
	for (size_t a = 0; a < ARRAY_SIZE(aspects); a++) {
		const struct aspect *aspect = &aspects[a];
		uint64_t split = 0;
		size_t count = find_camps(ctx, aspect, camps, &split);
		struct problem *p = NULL;
		if (count > 1 && has_lasted(ctx, aspect, split))
			p = rules_add_about(ctx, aspect->subject,
					    (struct entity){ .kind = ENTITY_CLUSTER });
		if (p != NULL) {
			p->statement.state = aspect->text;
			p->evidence = evidence(ctx, camps, count);
			p->advice.first = rules_look(ctx, aspect->command[0], aspect->command[1]);
			views_concern_isolated(ctx, p);
		}
		for (size_t c = 0; c < count; c++)
			bytes_done(&camps[c].nodes);
	}
	if (ctx->history == NULL && ctx->held_count > held_before)
		rules_skip(ctx);
}
