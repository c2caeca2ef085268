/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plans the simulated failures of `holter review`, and turns their results into findings. */

#include "diagnosis/review/experiments.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/names.h"
#include "model/profile_names.h"

/* `critical` came with Pacemaker 2.1.0. */
#define HAS_CRITICAL CIB_FEATURES(3, 7, 0)

/* A weaker anti-colocation is a preference that stickiness is meant to outweigh. */
#define APART_SCORE (-1000)

enum experiment_kind { EXPERIMENT_SWITCHOVER, EXPERIMENT_RETURN, EXPERIMENT_FAILURE };

struct planned {
	struct experiment experiment;
	enum experiment_kind kind;
	uint32_t resource; /* SWITCHOVER: the clone. FAILURE: the primitive that fails */
	const struct constraint_pair *pair; /* RETURN: the anti-colocation */
	const char **after; /* as `settled` of the review; NULL: it was not run */
};

/* Whether a resource is a clone with one promoted instance. */
static bool experiments_has_primary(const struct review *review, uint32_t i)
{
	const struct cib_resource *r = review_resource(review, i);
	return r->kind == CIB_CLONE && review_is_promotable(review, r) &&
	       review_is_promoted_once(review, r);
}

/* Whether a colocation keeps two single resources apart only if it outweighs their stickiness. */
static bool experiments_is_apart(const struct review *review, const struct constraint_pair *pair)
{
	return pair->score < 0 && pair->score > -PCMK_INFINITY &&
	       review_find_clone(review, review_resource(review, pair->first)) == NULL &&
	       review_find_clone(review, review_resource(review, pair->then)) == NULL;
}

bool experiments_are_useful(struct review *review)
{
	if (review->cib == NULL || review->member_count < 2)
		return false;
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		if (experiments_has_primary(review, i))
			return true;
	}
	for (size_t i = 0; i < review->colocations.count; i++) {
		if (experiments_is_apart(review, &review->colocations.items[i]))
			return true;
	}
	return false;
}

/* Adds the promotion score of each primitive in a clone. */
static void experiments_add_scores(struct review *review, uint32_t clone, const char *node,
				   const char *score, struct vec *attributes)
{
	for (uint32_t i = clone; node != NULL && i < review->ends[clone]; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->kind == CIB_PRIMITIVE)
			VEC_ADD(attributes, struct experiment_attribute, node,
				review_text(review, "master-%s", r->id), score);
	}
}

static struct experiment experiments_of_attributes(struct review *review, struct vec *attributes)
{
	struct experiment experiment = { .attribute_count = attributes->count };
	experiment.attributes = vec_give(attributes, sizeof(*experiment.attributes), review->arena);
	return experiment;
}

struct experiment experiments_first_scores(struct review *review)
{
	struct vec attributes = { 0 };
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		for (size_t n = 0; experiments_has_primary(review, i) && n < review->member_count;
		     n++)
			experiments_add_scores(review, i, review->members[n]->name,
					       n == 0 ? "150" : "100", &attributes);
	}
	return experiments_of_attributes(review, &attributes);
}

/* By resource: the node on which it runs, or is promoted if it is promotable. A group is where its first member is. */
static const char **experiments_find_nodes(struct review *review, const struct pacemaker *status)
{
	const char **nodes =
		arena_array(review->arena, review->cib->resource_count, sizeof(*nodes));
	for (size_t i = 0; i < status->resource_count; i++) {
		const struct pcmk_resource *r = &status->resources[i];
		size_t at = name_find_instance(&review->cib->resource_ids, r->id);
		if (at == MAP_NONE || !pcmk_is_leaf(r) || r->node_count == 0 ||
		    r->role == PCMK_ROLE_UNPROMOTED)
			continue;
		const char *node = arena_strdup(review->arena, r->nodes[0]);
		for (int32_t up = (int32_t)at; up >= 0 && nodes[up] == NULL;
		     up = review->cib->resources[up].parent)
			nodes[up] = node;
	}
	return nodes;
}

/* How constraints couple a resource to a clone. The last one that applies counts. */
enum experiment_coupling {
	COUPLING_NONE = 0, /* it has no colocations or orders at all */
	COUPLING_OTHER, /* only to other resources, or to the clone's start */
	COUPLING_PRIMARY, /* it is meant to be with the promoted instance */
	COUPLING_REPLICA, /* it is meant to be elsewhere */
};

static void experiments_coupling(const struct review *review, const struct constraint_pair *pair,
				 uint32_t clone, bool is_order, uint8_t *couplings)
{
	uint32_t tops[] = { review->tops[pair->first], review->tops[pair->then] };
	const char *roles[] = { pair->first_role, pair->then_role };
	for (size_t side = 0; side < 2; side++) {
		enum pcmk_role role = value_role_named(roles[side]);
		enum experiment_coupling coupling = COUPLING_OTHER;
		if (tops[side] == clone && !is_order &&
		    (pair->score < 0 || role == PCMK_ROLE_UNPROMOTED))
			coupling = COUPLING_REPLICA;
		else if (tops[side] == clone && role == PCMK_ROLE_PROMOTED)
			coupling = COUPLING_PRIMARY;
		if (coupling > couplings[tops[!side]])
			couplings[tops[!side]] = (uint8_t)coupling;
	}
}

/* By outermost resource: enum experiment_coupling. */
static const uint8_t *experiments_find_couplings(struct review *review, uint32_t clone)
{
	uint8_t *couplings = arena_array(review->arena, review->cib->resource_count, 1);
	for (size_t i = 0; i < review->colocations.count; i++)
		experiments_coupling(review, &review->colocations.items[i], clone, false,
				     couplings);
	for (size_t i = 0; i < review->orders.count; i++)
		experiments_coupling(review, &review->orders.items[i], clone, true, couplings);
	return couplings;
}

static bool experiments_is_vip(const struct review *review, uint32_t i)
{
	const struct cib_resource *r = review_resource(review, i);
	return r->kind == CIB_PRIMITIVE && cib_is_address_agent(r->agent) &&
	       review_find_clone(review, r) == NULL && review->settled[i] != NULL;
}

/* The running VIPs (uint32_t) that should lead to the primary: those tied to its role, or else a database's only VIP if it has no constraints. */
static struct vec experiments_find_vips(struct review *review, uint32_t clone)
{
	const uint8_t *couplings = experiments_find_couplings(review, clone);
	struct vec vips = { 0 };
	uint32_t last = 0;
	size_t count = 0;
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		if (!experiments_is_vip(review, i))
			continue;
		last = i;
		count++;
		if (couplings[review->tops[i]] == COUPLING_PRIMARY)
			VEC_PUSH(&vips, uint32_t, i);
	}
	if (count == 1 && review->tops[last] == last && couplings[last] == COUPLING_NONE &&
	    clones_find_primary(review, clone) != NULL)
		VEC_PUSH(&vips, uint32_t, last);
	return vips;
}

static void experiments_plan_switchover(struct review *review, uint32_t clone)
{
	struct vec attributes = { 0 };
	struct vec vips = experiments_find_vips(review, clone);
	bool has_vips = vips.count > 0;
	vec_done(&vips);
	if (!has_vips)
		return;
	for (size_t n = 0; n < review->member_count; n++) {
		const char *node = review->members[n]->name;
		experiments_add_scores(
			review, clone, node,
			same_text(node, review->settled[clone]) ? "-INFINITY" : "100", &attributes);
	}
	VEC_ADD(&review->experiments, struct planned, .kind = EXPERIMENT_SWITCHOVER,
		.resource = clone, .experiment = experiments_of_attributes(review, &attributes));
}

static void experiments_plan_return(struct review *review, const struct constraint_pair *pair)
{
	const char *nodes[] = { review->settled[pair->then], review->settled[pair->first] };
	for (size_t i = 0; nodes[0] != NULL && nodes[1] != NULL && i < 2; i++) {
		if (strcmp(nodes[0], nodes[1]) != 0)
			VEC_ADD(&review->experiments, struct planned, .kind = EXPERIMENT_RETURN,
				.pair = pair, .experiment.lost = nodes[i]);
	}
}

/* Whether a resource only watches or reports, by its name or that of its agent. */
static bool experiments_is_minor(const struct cib_resource *r)
{
	return profile_names_is_monitoring(r->id) || profile_names_is_monitoring(r->type);
}

/* Whether a primary is of no use without a resource, and so is right to follow it. */
static bool experiments_is_essential(const struct cib_resource *r)
{
	return cib_is_address_agent(r->agent) || review_has_flag(r, AGENT_ESSENTIAL);
}

/* Fails each resource that is beside a primary. */
static void experiments_plan_failures(struct review *review, uint32_t clone, bool minor)
{
	const uint8_t *couplings = experiments_find_couplings(review, clone);
	const char *node = review->settled[clone];
	/* Whatever is on DRBD is the service that it is there for. */
	if (!minor && clones_find_primary(review, clone) == NULL)
		return;
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		bool is_there = review_find_clone(review, r) != NULL
					? review->settled[i] != NULL
					: same_text(review->settled[i], node);
		if (r->kind != CIB_PRIMITIVE || !is_there ||
		    couplings[review->tops[i]] == COUPLING_NONE ||
		    review_is_promotable(review, r) || cib_is_fencing(r) ||
		    experiments_is_essential(r) || experiments_is_minor(r) != minor)
			continue;
		struct vec attributes = { 0 };
		VEC_ADD(&attributes, struct experiment_attribute, node,
			review_text(review, "fail-count-%s#start_0", r->id), "INFINITY");
		VEC_ADD(&review->experiments, struct planned, .kind = EXPERIMENT_FAILURE,
			.resource = i,
			.experiment = experiments_of_attributes(review, &attributes));
	}
}

static void experiments_skip(struct review *review, const char *why, const char *clone)
{
	VEC_PUSH(&review->untried, const char *,
		 review_text(review, "switchover of %s was not simulated: %s", clone, why));
}

size_t experiments_plan(struct review *review, const struct pacemaker *settled)
{
	struct vec clones = { 0 };
	review->settled = experiments_find_nodes(review, settled);
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		if (experiments_has_primary(review, i) && review->settled[i] != NULL)
			VEC_PUSH(&clones, uint32_t, i);
		else if (experiments_has_primary(review, i))
			experiments_skip(review, "it is not promoted",
					 review_resource(review, i)->id);
	}
	VEC_FOREACH (const uint32_t, clone, &clones) {
		experiments_plan_switchover(review, *clone);
		experiments_plan_failures(review, *clone, true);
	}
	for (size_t i = 0; i < review->colocations.count; i++) {
		if (experiments_is_apart(review, &review->colocations.items[i]))
			experiments_plan_return(review, &review->colocations.items[i]);
	}
	VEC_FOREACH (const uint32_t, clone, &clones)
		experiments_plan_failures(review, *clone, false);
	vec_done(&clones);
	return review->experiments.count;
}

const struct experiment *experiments_get(const struct review *review, size_t i)
{
	return &((const struct planned *)review->experiments.items)[i].experiment;
}

void experiments_observe(struct review *review, size_t i, const struct pacemaker *settled)
{
	((struct planned *)review->experiments.items)[i].after =
		experiments_find_nodes(review, settled);
}

/* The colocation of a resource with a clone, or NULL. */
static const struct constraint_pair *experiments_find_colocation(const struct review *review,
								 uint32_t resource, uint32_t clone)
{
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		if (review->tops[pair->first] == review->tops[resource] &&
		    review->tops[pair->then] == clone)
			return pair;
	}
	return NULL;
}

static void experiments_advise_vip(struct review *review, struct finding *finding, uint32_t vip,
				   uint32_t clone)
{
	const struct constraint_pair *pair = experiments_find_colocation(review, vip, clone);
	const char *top =
		fix_command_escape(review, review_resource(review, review->tops[vip])->id);
	const char *with = fix_command_escape(review, review_resource(review, clone)->id);
	if (pair == NULL) {
		finding->command = fix_command_add_constraint(
			review,
			arena_printf(review->arena,
				     "<rsc_colocation id=\"%s-with-%s\" rsc=\"%s\" with-rsc=\"%s\" "
				     "with-rsc-role=\"%s\" score=\"INFINITY\"/>",
				     top, with, top, with, fix_command_promoted(review)));
		return;
	}
	const char *id = pair->constraint->id;
	bool is_plain = pair->constraint->set_count == 0;
	if (is_plain && value_is_promoted(pair->first_role))
		finding->command =
			fix_command_attribute(review, "rsc_colocation", id, "rsc-role", "Started");
	else if (is_plain && pair->score < PCMK_INFINITY)
		finding->command =
			fix_command_attribute(review, "rsc_colocation", id, "score", "INFINITY");
	if (finding->command == NULL)
		finding->remedy = review_text(
			review, "check the roles and the score of colocation %s", review_id(id));
}

/* Whether a rule may read an attribute that an agent sets. Pacemaker's own begin with "#". */
static bool experiments_reads_attribute(const struct cib_rule *rule)
{
	for (size_t i = 0; i < rule->expression_count; i++) {
		const struct cib_expression *e = &rule->expressions[i];
		if (e->rule != NULL || (e->attribute != NULL && e->attribute[0] != '#'))
			return true;
	}
	return rule->score_attribute != NULL;
}

static bool experiments_is_placed_by_attribute(const struct review *review, uint32_t resource)
{
	const char *id = review_resource(review, resource)->id;
	const char *top = review_resource(review, review->tops[resource])->id;
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		for (size_t k = 0; k < c->rule_count; k++) {
			if ((same_text(c->resource, id) || same_text(c->resource, top)) &&
			    experiments_reads_attribute(&c->rules[k]))
				return true;
		}
	}
	return false;
}

static void experiments_judge_vip(struct review *review, const struct planned *planned,
				  uint32_t vip)
{
	const uint32_t clone = planned->resource;
	const struct constraint_pair *pair = experiments_find_colocation(review, vip, clone);
	bool is_apart_now = !same_text(review->settled[vip], review->settled[clone]);
	const char *const *nodes = is_apart_now ? review->settled : planned->after;
	/* check_with_unpromoted() reports a colocation without a role. */
	if (same_text(nodes[vip], nodes[clone]) || (pair != NULL && pair->then_role == NULL))
		return;
	const char *id = review_resource(review, vip)->id;
	const char *primary = review_resource(review, clone)->id;
	/* No agent runs in a simulation, so the attributes are not those of a real switchover. */
	if (pair == NULL && experiments_is_placed_by_attribute(review, vip)) {
		experiments_skip(review,
				 review_text(review, "node attributes decide where %s runs", id),
				 primary);
		return;
	}
	struct finding *finding = review_add(
		review, id, "%s does not follow the promoted instance of %s", id, primary);
	finding->evidence = review_text(
		review, "scheduler: with %s promoted on %s, %s %s%s", primary, nodes[clone], id,
		nodes[vip] == NULL ? "is stopped" : "runs on ", text_or(nodes[vip], ""));
	experiments_advise_vip(review, finding, vip, clone);
}

void experiments_check_vip(struct review *review)
{
	VEC_FOREACH (const struct planned, planned, &review->experiments) {
		if (planned->kind != EXPERIMENT_SWITCHOVER || planned->after == NULL)
			continue;
		const uint32_t clone = planned->resource;
		if (same_or_any(planned->after[clone], review->settled[clone])) {
			experiments_skip(review, "no other node can be promoted",
					 review_resource(review, clone)->id);
			continue;
		}
		struct vec vips = experiments_find_vips(review, clone);
		VEC_FOREACH (const uint32_t, vip, &vips)
			experiments_judge_vip(review, planned, *vip);
		vec_done(&vips);
	}
}

static void experiments_judge_failure(struct review *review, const struct planned *planned,
				      uint32_t clone)
{
	const struct cib_resource *r = review_resource(review, planned->resource);
	const char *primary = review_resource(review, clone)->id;
	const char *node = review->settled[clone];
	if (same_or_any(node, planned->after[clone]) ||
	    review_is_reported(review, review->check->code, r->id))
		return;
	struct finding *finding =
		review_add(review, r->id, "a failure of %s demotes %s", r->id, primary);
	finding->evidence =
		review_text(review, "scheduler: if %s cannot start on %s, %s is promoted on %s",
			    r->id, node, primary, text_or(planned->after[clone], "no node"));
	if (!experiments_is_minor(r))
		finding->severity = SEVERITY_INFO;
	/* Otherwise the primary depends on it, which `critical` does not change. */
	bool is_dependent = experiments_find_colocation(review, planned->resource, clone) != NULL;
	if (is_dependent && cib_features(review->cib->feature_set) >= HAS_CRITICAL)
		finding->command = fix_command_meta(review, r->id, "critical", "false");
	if (finding->command == NULL)
		finding->remedy = review_text(
			review,
			"remove the mandatory constraints between %s and %s, or run it as a clone",
			r->id, primary);
}

void experiments_check_failure(struct review *review)
{
	VEC_FOREACH (const struct planned, planned, &review->experiments) {
		if (planned->kind != EXPERIMENT_FAILURE || planned->after == NULL)
			continue;
		for (uint32_t i = 0; i < review->cib->resource_count; i++) {
			if (experiments_has_primary(review, i))
				experiments_judge_failure(review, planned, i);
		}
	}
}

void experiments_check_return(struct review *review)
{
	VEC_FOREACH (const struct planned, planned, &review->experiments) {
		const struct constraint_pair *pair = planned->pair;
		if (planned->kind != EXPERIMENT_RETURN || planned->after == NULL ||
		    !same_text(planned->after[pair->first], planned->after[pair->then]) ||
		    review_is_reported(review, review->check->code, pair->constraint->id))
			continue;
		const char *first = review_resource(review, pair->first)->id;
		const char *lost = planned->experiment.lost;
		struct finding *finding = review_add(
			review, pair->constraint->id, "%s and %s stay on one node after %s rejoins",
			first, review_resource(review, pair->then)->id, lost);
		finding->evidence = review_text(
			review, "scheduler: both remain on %s, despite the score %d of %s",
			planned->after[pair->first], (int)pair->score,
			review_id(pair->constraint->id));
		finding->remedy = review_text(review,
					      "keep the total stickiness and location scores of %s "
					      "below %d, or make the score more negative",
					      first, (int)-pair->score);
		if (pair->score > APART_SCORE &&
		    review_find_inside(review, review->tops[pair->first], AGENT_SAP_INSTANCE) ==
			    NULL)
			finding->severity = SEVERITY_INFO;
	}
}
