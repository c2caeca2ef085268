/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds what can move after an action because an agent sets a node attribute. A resource is taken
 * to stay only if its score beats the highest one that another node can get. */

#include "actions/sandbox/feedback.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/lookup.h"
#include "actions/sandbox/reach.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/placement/constraint_pair.h"
#include "model/placement/placement.h"
#include "model/placement/preference.h"
#include "model/profile_agents.h"
#include "model/promotion_score.h"

/* The delay with which ping and most other agents have attrd write an attribute. */
#define USUAL_DAMPEN_MS 5000

struct feedback {
	struct preview *preview;
	const struct cluster *cluster;
	const struct vec *runs; /* struct agent_run */
	struct arena *scratch;
	struct constraint_pairs colocations;
	struct map writers; /* attributes to their enum writer */
	bool unconstrains; /* the plan removes a constraint, so none proves that a resource stays */
};

/* Who sets a node attribute. */
enum writer { WRITER_OPERATOR, WRITER_KNOWN_AGENT, WRITER_ANY_AGENT };

/* Where the instances of a leaf are after the plan. */
static struct condition feedback_end(const struct feedback *f, size_t leaf)
{
	const char *id = f->cluster->resources[leaf].pcmk->id;
	const struct condition *expected = preview_find_expected(f->preview, id);
	if (expected != NULL)
		return *expected;
	struct condition end = { .name = arena_strndup(f->scratch, id, name_base_len(id)) };
	placement_of(f->cluster, end.name, f->scratch, &end.nodes, &end.promoted);
	return end;
}

static const char *feedback_whole_id(const struct feedback *f, size_t leaf)
{
	return f->cluster->resources[lookup_outermost(f->cluster, leaf)].pcmk->id;
}

/* `host` NULL: it may run anywhere. */
static void feedback_watch(struct feedback *f, size_t leaf, const char *host, bool as_promoted)
{
	struct arena *arena = f->preview->arena;
	VEC_ADD(&f->preview->watched, struct condition,
		.kind = host == NULL ? CONDITION_RUNNING : CONDITION_ON_NODE,
		.name = arena_strdup(arena, feedback_whole_id(f, leaf)),
		.place = arena_strdup(arena, host), .wanted = true, .as_promoted = as_promoted);
}

static void feedback_await(struct feedback *f, size_t writer, int64_t usual_ms)
{
	const struct cib_resource *r = f->cluster->resources[writer].cib;
	const char *dampen = cib_parameter(r, "dampen");
	f->preview->feeds_back = true;
	f->preview->dampen_ms = MAX(f->preview->dampen_ms, value_ms(dampen, usual_ms));
}

/* What draws a leaf to a node, without its promotion score and its stickiness. */
static int32_t feedback_preference(const struct feedback *f, size_t leaf, const char *host,
				   bool promoted)
{
	int32_t sum =
		(int32_t)MIN(placement_preference(f->cluster, leaf, host).score, PCMK_INFINITY);
	int32_t up = (int32_t)leaf;
	uint32_t next = 0;
	for (const struct cluster_claim *claim;
	     (claim = placement_next_claim(f->cluster, &up, &next)) != NULL;) {
		const int32_t score = value_score(claim->score);
		if (same_text(claim->constraint->node, host) && !(score < 0 && f->unconstrains) &&
		    (value_is_promoted(claim->role) ? promoted : score < 0))
			sum = value_score_add(sum, score);
	}
	return sum;
}

static int32_t feedback_stickiness(const struct feedback *f, size_t leaf)
{
	const struct cib_resource *r = f->cluster->resources[leaf].cib;
	return r == NULL ? 0 : value_score(cib_value(&r->meta, "resource-stickiness"));
}

/* What keeps a leaf on its node (`is_there`), or draws it to another. The resources that must run
 * with it have a say. A primary's own stickiness does not count for its role. */
static int32_t feedback_weight(const struct feedback *f, size_t leaf, const char *host,
			       bool promoted, bool is_there)
{
	const struct cluster *c = f->cluster;
	const bool prefers = !is_there || !f->unconstrains;
	int32_t sum = prefers ? feedback_preference(f, leaf, host, promoted) : 0;
	if (is_there && !promoted)
		sum = value_score_add(sum, feedback_stickiness(f, leaf));
	for (size_t i = 0; i < f->colocations.count; i++) {
		const struct constraint_pair *pair = &f->colocations.items[i];
		if (pair->score < PCMK_INFINITY || value_is_promoted(pair->then_role) != promoted ||
		    !cib_is_kin(c->cib, c->resources[leaf].cib, c->cib->resources[pair->then].id))
			continue;
		const size_t whole = lookup_resource_id(c, c->cib->resources[pair->first].id);
		const size_t other = whole == CLUSTER_NONE ? whole : lookup_first_leaf(c, whole);
		if (other == CLUSTER_NONE)
			continue;
		if (prefers)
			sum = value_score_add(sum,
					      MAX(feedback_preference(f, other, host, false), 0));
		if (is_there && pcmk_is_on(c->resources[other].pcmk, host))
			sum = value_score_add(sum, feedback_stickiness(f, other));
	}
	return sum;
}

/* Promotion scores. */

/* In a tie, Pacemaker keeps the primary. */
static bool feedback_may_take_over(const struct feedback *f, size_t leaf,
				   const struct condition *end, const char *replica,
				   const char *primary)
{
	const struct cluster_resource *r = &f->cluster->resources[leaf];
	const int32_t most = promotion_score_of_replica(r->pcmk->agent, r->cib);
	/* The scheduler has already seen all that it can get. */
	if (!place_set_has(&end->starting, replica) &&
	    promotion_score_on(f->cluster, end->name, replica) >= most)
		return false;
	return value_score_add(most, feedback_weight(f, leaf, replica, true, false)) >
	       value_score_add(promotion_score_on(f->cluster, end->name, primary),
			       feedback_weight(f, leaf, primary, true, true));
}

static bool feedback_runs_on(const struct feedback *f, size_t leaf, const char *host)
{
	VEC_FOREACH (const struct agent_run, run, f->runs) {
		if (run->leaf == leaf && same_text(run->host, host))
			return true;
	}
	return false;
}

static void feedback_check_primary(struct feedback *f, size_t leaf, const struct condition *end,
				   const char *primary)
{
	for (size_t i = 0; i < end->nodes.count; i++) {
		const char *replica = end->nodes.names[i];
		const char *scored = feedback_runs_on(f, leaf, replica) ? replica : primary;
		if (place_set_has(&end->promoted, replica) || !feedback_runs_on(f, leaf, scored) ||
		    !feedback_may_take_over(f, leaf, end, replica, primary))
			continue;
		preview_add_doubt(f->preview, feedback_whole_id(f, leaf),
				  "the agent of %s will set its promotion score on %s, which may "
				  "cause a switchover from %s to %s",
				  end->name, scored, primary, replica);
		return;
	}
}

static void feedback_check_scores(struct feedback *f, size_t leaf)
{
	const struct cluster *c = f->cluster;
	const size_t unit = pcmk_unit(c->pacemaker, leaf);
	if (unit == leaf)
		return;
	const struct condition end = feedback_end(f, leaf);
	struct condition now;
	placement_of(c, end.name, f->scratch, &now.nodes, &now.promoted);
	if (end.promoted.count > 0 || cluster_is_promotable(c, unit))
		feedback_await(f, leaf, 0);
	for (size_t i = 0; i < end.promoted.count; i++) {
		const char *primary = end.promoted.names[i];
		if (place_set_has(&end.starting, primary))
			continue;
		feedback_watch(f, leaf, primary, true);
		/* A predicted switchover is an outage already, and a vacant role displaces nobody. */
		if (end.promoted.count >= cib_promoted_max(c->resources[unit].cib) &&
		    place_set_has(&now.promoted, primary))
			feedback_check_primary(f, leaf, &end, primary);
	}
}

/* Attributes that rules read. */

static bool feedback_is_known_writer(const struct cluster_resource *r, const char *attribute)
{
	const char *pattern = profile_agents_find_stock(r->pcmk->agent)->attribute;
	return pattern != NULL && r->cib != NULL &&
	       (fnmatch(pattern, attribute, 0) == 0 ||
		FIND_BY(r->cib->parameters.items, r->cib->parameters.count, value, attribute) !=
			NULL);
}

static enum writer feedback_find_writer(const struct cluster *c, const char *attribute)
{
	for (size_t i = 0; i < c->resource_count; i++) {
		if (feedback_is_known_writer(&c->resources[i], attribute))
			return WRITER_KNOWN_AGENT;
	}
	for (size_t i = 0; i < c->cib->node_count; i++) {
		if (cib_pair_find(&c->cib->nodes[i].attributes, attribute) != NULL)
			return WRITER_OPERATOR;
	}
	return attribute[0] == '#' ? WRITER_OPERATOR : WRITER_ANY_AGENT;
}

/* A transient attribute that no known agent sets can be from any agent of a third party. */
static bool feedback_may_write(struct feedback *f, size_t leaf, const char *attribute)
{
	const struct cluster_resource *r = &f->cluster->resources[leaf];
	const char *agent = text_or(r->pcmk->agent, "");
	if (map_get(&f->writers, attribute) == MAP_NONE)
		map_add(&f->writers, attribute, feedback_find_writer(f->cluster, attribute));
	if (map_get(&f->writers, attribute) != WRITER_ANY_AGENT)
		return feedback_is_known_writer(r, attribute);
	return text_has_prefix(agent, "ocf:") &&
	       !text_has_prefix_of("ocf:heartbeat:|ocf:pacemaker:", agent);
}

/* A rule of a location constraint on a leaf. */
struct ruled {
	size_t leaf;
	const char *constraint;
	bool promoted; /* it places that role */
	int32_t score;
};

/* Whether a change of the rule's result on a host can move the leaf away from `from`. Without
 * stickiness, Pacemaker breaks a tie by the nodes' load. */
static bool feedback_may_move(const struct feedback *f, const struct ruled *rule, const char *host,
			      const char *from)
{
	const int32_t stays = feedback_weight(f, rule->leaf, from, rule->promoted, true);
	if (same_text(host, from))
		return stays <= abs(rule->score);
	return stays < PCMK_INFINITY &&
	       stays <= value_score_add(feedback_weight(f, rule->leaf, host, rule->promoted, false),
					MAX(rule->score, 0));
}

static void feedback_check_run(struct feedback *f, const struct ruled *rule,
			       const struct agent_run *run, const char *attribute)
{
	const struct cluster *c = f->cluster;
	const struct condition end = feedback_end(f, rule->leaf);
	const struct condition writer = feedback_end(f, run->leaf);
	const struct place_set *places = rule->promoted ? &end.promoted : &end.nodes;
	const bool is_there = place_set_has(places, run->host);
	const bool is_single = rule->promoted || pcmk_unit(c->pacemaker, rule->leaf) == rule->leaf;
	/* An agent that stops draws nothing to its node, and a clone only gains an instance. */
	if (!is_there &&
	    (places->count == 0 || !is_single || !place_set_has(&writer.nodes, run->host)))
		return;
	const char *from = is_there ? run->host : places->names[0];
	feedback_await(f, run->leaf, USUAL_DAMPEN_MS);
	const bool may_move = feedback_may_move(f, rule, run->host, from);
	/* A reader's VIP, for one, is meant to follow such an attribute. */
	feedback_watch(f, rule->leaf, may_move && !rule->promoted ? NULL : from, rule->promoted);
	if (may_move)
		preview_add_doubt(f->preview, feedback_whole_id(f, rule->leaf),
				  "the agent of %s can change node attribute %s on %s, and "
				  "constraint %s may then take %s off %s",
				  writer.name, attribute, run->host, text_or(rule->constraint, "?"),
				  feedback_whole_id(f, rule->leaf), from);
}

static void feedback_check_attribute(struct feedback *f, const struct ruled *rule,
				     const char *attribute)
{
	VEC_FOREACH (const struct agent_run, run, f->runs) {
		if (attribute != NULL && !run->is_probe &&
		    feedback_may_write(f, run->leaf, attribute))
			feedback_check_run(f, rule, run, attribute);
	}
}

static void feedback_check_rule(struct feedback *f, const struct ruled *ruled,
				const struct cib_rule *rule)
{
	feedback_check_attribute(f, ruled, rule->score_attribute);
	for (size_t i = 0; i < rule->expression_count; i++) {
		feedback_check_attribute(f, ruled, rule->expressions[i].attribute);
		if (rule->expressions[i].rule != NULL)
			feedback_check_rule(f, ruled, rule->expressions[i].rule);
	}
}

static void feedback_check_rules(struct feedback *f, size_t leaf)
{
	int32_t up = (int32_t)leaf;
	uint32_t next = 0;
	for (const struct cluster_claim *claim;
	     (claim = placement_next_claim(f->cluster, &up, &next)) != NULL;) {
		for (size_t i = 0; i < claim->constraint->rule_count; i++) {
			const struct cib_rule *rule = &claim->constraint->rules[i];
			const struct ruled ruled = {
				.leaf = leaf,
				.constraint = claim->constraint->id,
				.promoted = value_is_promoted(text_or(rule->role, claim->role)),
				.score = rule->score_attribute != NULL ? PCMK_INFINITY
								       : value_score(rule->score),
			};
			feedback_check_rule(f, &ruled, rule);
		}
	}
}

void feedback_judge(struct preview *preview, const struct plan *plan, const struct cluster *c,
		    const struct vec *runs)
{
	struct feedback f = {
		.preview = preview, .cluster = c, .runs = runs, .scratch = arena_new()
	};
	bool *is_run = arena_array(f.scratch, c->resource_count + 1, sizeof(*is_run));
	if (c->cib != NULL)
		f.colocations = constraint_pair_expand(c->cib, CIB_COLOCATION, f.scratch);
	VEC_FOREACH (const struct step, step, &plan->steps)
		f.unconstrains |= step->change.kind == CHANGE_UNCONSTRAIN ||
				  step->call.kind == STEP_CALL_CLEAR;
	VEC_FOREACH (const struct agent_run, run, runs)
		is_run[run->leaf] = true;
	for (size_t i = 0; i < c->resource_count; i++) {
		if (is_run[i])
			feedback_check_scores(&f, i);
		if (pcmk_is_leaf(c->resources[i].pcmk) && c->resources[i].head == i)
			feedback_check_rules(&f, i);
	}
	map_done(&f.writers);
	arena_free(f.scratch);
}

static struct place_set feedback_with_node(const struct place_set *set, const char *node,
					   struct arena *arena)
{
	const char **names = arena_array(arena, set->count + 1, sizeof(*names));
	struct place_set with = { names, 0 };
	for (size_t i = 0; i < set->count; i++)
		place_set_add(names, &with.count, set->names[i]);
	place_set_add(names, &with.count, node);
	return with;
}

const char *feedback_doubt_return(const struct preview *away, const struct plan *plan,
				  const struct cluster *c, const char *node, struct arena *arena)
{
	struct preview *back = xcalloc(1, sizeof(*back));
	struct vec runs = { 0 };
	back->arena = arena_new();
	VEC_FOREACH (const struct condition, gone, &away->expected) {
		const size_t leaf = lookup_resource_id(c, gone->name);
		struct condition end = *gone;
		struct condition now;
		placement_of(c, end.name, back->arena, &now.nodes, &now.promoted);
		if (place_set_has(&now.nodes, node) && pcmk_unit(c->pacemaker, leaf) != leaf) {
			end.nodes = feedback_with_node(&end.nodes, node, back->arena);
			end.starting = feedback_with_node(&end.starting, node, back->arena);
			VEC_ADD(&runs, struct agent_run, .leaf = leaf, .host = node);
		}
		preview_add_expected(back, &end);
	}
	feedback_judge(back, plan, c, &runs);
	const struct preview_doubt *first = back->doubts.items;
	const char *reason = first == NULL ? NULL : arena_strdup(arena, first->reason);
	vec_done(&runs);
	preview_free(back);
	return reason;
}
