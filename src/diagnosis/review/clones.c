/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems of clones, and of resources that need a promoted instance. */

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/check.h"
#include "diagnosis/review/list.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/profile_names.h"
#include "model/promotion_score.h"

/* Whether a clone has only one instance. */
static bool clones_is_single(const struct cib_resource *clone)
{
	return same_text(cib_value(&clone->meta, "clone-max"), "1");
}

void check_not_interleaved(struct review *review)
{
	const struct cib_resource *reported = NULL;
	for (size_t i = 0; !review->is_single_node && i < review->orders.count; i++) {
		const struct constraint_pair *pair = &review->orders.items[i];
		const struct cib_resource *first = review_resource(review, pair->first);
		const struct cib_resource *then = review_resource(review, pair->then);
		if (!placement_order_restarts(pair->constraint, value_role_named(pair->first_role),
					      first, then) ||
		    clones_is_single(first) || clones_is_single(then) || then == reported)
			continue;
		reported = then;
		struct finding *finding =
			review_add(review, then->id, "%s starts after %s but is not interleaved",
				   then->id, first->id);
		finding->evidence = review_text(
			review, "cib: order constraint %s; interleave is not true for %s",
			review_id(pair->constraint->id), then->id);
		finding->effect = review_text(
			review, "if one node leaves or rejoins, %s restarts on all nodes",
			then->id);
		finding->command = fix_command_meta(review, then->id, "interleave", "true");
	}
}

void check_notify_missing(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const struct cib_resource *around = review_find_clone(review, r);
		if (!review_has_flag(r, AGENT_NEEDS_NOTIFY) || !review_is_promotable(review, r) ||
		    value_true(cib_value(around->kind == CIB_CLONE ? &around->meta : &r->meta,
					 "notify")) ||
		    value_true(cib_value(&r->parameters, "ignore_missing_notifications")))
			continue;
		const char *clone = around->id;
		struct finding *finding =
			review_add(review, clone, "clone notifications are disabled for %s", clone);
		finding->evidence = review_text(
			review, "cib: notify is not true, but the %s agent requires it", r->type);
		finding->command = fix_command_meta(review, clone, "notify", "true");
	}
}

/* Redis also works on its own. `pcs resource config ID` prints a resource without its clone. */
static void clones_report_uncloned(struct review *review, const struct cib_resource *r)
{
	if (r->kind != CIB_PRIMITIVE || review->is_excerpt ||
	    profile_agents_find_stock(r->agent)->starts_as_primary)
		return;
	struct finding *finding =
		review_add(review, r->id, "%s needs promotion, but is not cloned", r->id);
	finding->evidence = review_text(review, "cib: %s outside of a promotable clone", r->agent);
	finding->remedy = "put it in a promotable clone, and refer to that in its constraints";
}

void clones_check_promotable(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const struct cib_resource *clone = review_find_clone(review, r);
		if (!review_has_flag(r, AGENT_NEEDS_PROMOTION) || review_is_promotable(review, r))
			continue;
		if (clone == NULL)
			clones_report_uncloned(review, r);
		if (clone == NULL || clone->kind != CIB_CLONE)
			continue;
		struct finding *finding = review_add(review, clone->id,
						     "%s is not promotable, but %s needs promotion",
						     clone->id, r->id);
		finding->evidence =
			review_text(review, "cib: %s in a clone without promotable=true", r->agent);
		/* Pacemaker 1.1 has an element for this. */
		if (text_has_prefix_of("pacemaker-1.|pacemaker-2.",
				       text_or(review->cib->schema, "")))
			finding->remedy = "recreate it as a master/slave resource";
		else
			finding->command =
				fix_command_meta(review, clone->id, "promotable", "true");
	}
}

/* The score of a primary, or 0 if there is none. */
static int32_t clones_primary_score(const struct cluster *c, const char *id)
{
	for (size_t i = 0; i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (r->role == PCMK_ROLE_PROMOTED && r->node_count > 0 && name_is_of(r->id, id))
			return promotion_score_on(c, id, bundle_host(c, r->nodes[0]));
	}
	return 0;
}

/* With its extended check, mysql scores a replica by its lag, but each monitor resets the primary's
 * score to 2. */
void clones_check_replica_score(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const char *parameter =
			profile_agents_find_stock(r->agent)->replica_score.only_with;
		if (parameter == NULL ||
		    clones_find_primary(review, (uint32_t)(r - review->cib->resources)) == NULL)
			continue;
		const int32_t most = promotion_score_of_replica(r->agent, r);
		if (most <= MAX(clones_primary_score(review->cluster, r->id), 1))
			continue;
		struct finding *finding = review_add(
			review, r->id,
			"a replica of %s can get a higher promotion score than the primary", r->id);
		finding->evidence = review_text(
			review, "cib: with %s or OCF_CHECK_LEVEL, %s gives a replica up to %d",
			parameter, r->agent, (int)most);
		finding->remedy = review_text(
			review, "remove %s from %s, and OCF_CHECK_LEVEL from its replicas' monitor",
			parameter, r->id);
	}
}

void check_galera_one_promoted(struct review *review)
{
	for (uint32_t i = 0; !review->is_single_node && i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		const struct cib_resource *clone = review_find_clone(review, r);
		if (!review_has_flag(r, AGENT_ALL_PRIMARY) || !review_is_promotable(review, r) ||
		    clone->kind != CIB_CLONE)
			continue;
		const char *most =
			text_or(cib_meta(clone, "promoted-max"), cib_meta(clone, "master-max"));
		if (most != NULL && strcmp(most, "1") != 0)
			continue;
		struct finding *finding = review_add(
			review, clone->id, "%s can be promoted on only one node", clone->id);
		finding->evidence = most == NULL ? "cib: promoted-max is not set and defaults to 1"
						 : "cib: promoted-max=1";
		if (review->member_count == 0)
			finding->remedy = "set promoted-max to the number of nodes";
		else
			finding->command =
				fix_command_meta(review, clone->id, "promoted-max",
						 review_text(review, "%zu", review->member_count));
	}
}

/* The promotable DRBD in a resource, or NULL. */
static const struct cib_resource *clones_find_drbd(const struct review *review, uint32_t resource)
{
	const struct cib_resource *r = review_find_inside(review, resource, AGENT_MIRROR);
	return r != NULL && review_is_promotable(review, r) ? r : NULL;
}

/* The file system, volume group or pool in a resource, or NULL. */
static const struct cib_resource *clones_find_mount(const struct review *review, uint32_t resource)
{
	return review_find_inside(review, resource, AGENT_FILESYSTEM | AGENT_VOLUMES);
}

void check_order_before_promotion(struct review *review)
{
	for (size_t i = 0; i < review->orders.count; i++) {
		const struct constraint_pair *pair = &review->orders.items[i];
		const struct cib_resource *drbd = clones_find_drbd(review, pair->first);
		const struct cib_resource *mount = clones_find_mount(review, pair->then);
		if (pair->score == 0 || drbd == NULL || mount == NULL ||
		    !review_is_promoted_once(review, drbd) ||
		    (pair->first_role != NULL && strcasecmp(pair->first_role, "start") != 0))
			continue;
		const char *id = pair->constraint->id;
		struct finding *finding =
			review_add(review, id, "%s waits for %s to start, not to be promoted",
				   mount->id, drbd->id);
		finding->evidence =
			review_text(review, "cib: first-action of %s is %s", review_id(id),
				    text_or(pair->first_role, "not set"));
		if (pair->constraint->set_count == 0)
			finding->command =
				fix_command_both(review,
						 fix_command_attribute(review, "rsc_order", id,
								       "first-action", "promote"),
						 fix_command_attribute(review, "rsc_order", id,
								       "then-action", "start"));
		if (finding->command == NULL)
			finding->remedy = "set action=promote on the device's resource set";
	}
}

/* Reports a resource that may run where the device is not promoted. `role`: the attribute that is missing. */
static struct finding *clones_report_unpromoted(struct review *review,
						const struct constraint_pair *pair,
						const struct cib_resource *mount,
						const struct cib_resource *drbd, const char *role)
{
	const struct cib_constraint *c = pair->constraint;
	struct finding *finding =
		review_add(review, c->id, "%s can run on a node where %s is not promoted",
			   mount->id, drbd->id);
	finding->evidence = review_text(review, "cib: %s of %s is not %s", role, review_id(c->id),
					fix_command_promoted(review));
	if (c->set_count == 0)
		finding->command = fix_command_attribute(review, "rsc_colocation", c->id, role,
							 fix_command_promoted(review));
	if (finding->command == NULL)
		finding->remedy =
			review_text(review, "set role=%s on the resource set that contains %s",
				    fix_command_promoted(review), drbd->id);
	return finding;
}

const struct cib_resource *clones_find_primary(const struct review *review, uint32_t resource)
{
	const struct cib_resource *r = review_find_inside(review, resource, AGENT_ONE_PRIMARY);
	if (r == NULL || !review_is_promotable(review, r))
		return NULL;
	return review_is_promoted_once(review, r) ? r : NULL;
}

static const struct cib_resource *clones_find_address(const struct review *review,
						      uint32_t resource)
{
	for (uint32_t i = resource; i < review->ends[resource]; i++) {
		if (cib_is_address_agent(review_resource(review, i)->agent))
			return review_resource(review, i);
	}
	return NULL;
}

/* An address for readers may run with any instance, but one address at least must run with the promoted one. */
static void clones_check_addresses(struct review *review)
{
	const struct constraint_pairs *all = &review->colocations;
	uint8_t *is_led_to = arena_array(review->arena, review->cib->resource_count, 1);
	for (size_t i = 0; i < all->count; i++)
		is_led_to[all->items[i].then] |= value_is_promoted(all->items[i].then_role);
	for (size_t i = 0; i < all->count; i++) {
		const struct constraint_pair *pair = &all->items[i];
		if (pair->score <= 0 || pair->then_role != NULL || is_led_to[pair->then] != 0)
			continue;
		const struct cib_resource *primary = clones_find_primary(review, pair->then);
		const struct cib_resource *address = clones_find_address(review, pair->first);
		if (primary == NULL || address == NULL)
			continue;
		struct finding *finding =
			clones_report_unpromoted(review, pair, address, primary, "with-rsc-role");
		is_led_to[pair->then] = true;
		finding->severity = SEVERITY_WARNING;
		finding->evidence = review_text(
			review, "cib: no VIP is colocated with the %s role of %s",
			fix_command_promoted(review), review_resource(review, pair->then)->id);
		finding->effect = "clients reach an instance that rejects writes";
	}
}

/* In most colocations the storage runs with the device. In the opposite direction the device may itself need the other resource: then it
 * does not start first, and is not reported. */
void check_with_unpromoted(struct review *review)
{
	clones_check_addresses(review);
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		const struct cib_resource *drbd = clones_find_drbd(review, pair->then);
		const struct cib_resource *mount = clones_find_mount(review, pair->first);
		const char *role = pair->then_role;
		bool turned = drbd == NULL;
		if (turned) {
			drbd = clones_find_drbd(review, pair->first);
			mount = clones_find_mount(review, pair->then);
			role = pair->first_role;
		}
		if (pair->score != PCMK_INFINITY || drbd == NULL || mount == NULL || role != NULL ||
		    !review_is_promoted_once(review, drbd) ||
		    (turned && !constraint_paths_exist(review, pair->first, pair->then)))
			continue;
		clones_report_unpromoted(review, pair, mount, drbd,
					 turned ? "rsc-role" : "with-rsc-role");
	}
}

static const char *clones_sap_instance(const struct cib_resource *resource)
{
	const char *name = cib_value(&resource->parameters, "InstanceName");
	return review_has_flag(resource, AGENT_SAP_INSTANCE) && name != NULL && strlen(name) > 4
		       ? name
		       : NULL;
}

/* Whether a colocation keeps two resources apart, if it can. */
static bool clones_are_apart(const struct review *review, uint32_t a, uint32_t b)
{
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		uint32_t first = review->tops[pair->first];
		uint32_t then = review->tops[pair->then];
		if (pair->score < 0 && ((first == review->tops[a] && then == review->tops[b]) ||
					(first == review->tops[b] && then == review->tops[a])))
			return true;
	}
	return false;
}

/* Stickiness can outweigh the colocation after a failover. */
static void clones_check_ers_node(struct review *review, const struct cib_resource *ers,
				  const struct cib_resource *ascs)
{
	const struct cluster *c = review->cluster;
	const size_t copy = cluster_resource_first(c, ers->id);
	const size_t central = cluster_resource_first(c, ascs->id);
	if (copy == CLUSTER_NONE || central == CLUSTER_NONE)
		return;
	const struct pcmk_resource *r = c->resources[copy].pcmk;
	if (r->node_count == 0 || !pcmk_is_on(c->resources[central].pcmk, r->nodes[0]))
		return;
	struct finding *finding = review_add(
		review, ers->id, "%s is running on the same node as %s", ers->id, ascs->id);
	finding->evidence = review_text(
		review, "pacemaker: both are on %s, despite their colocation", r->nodes[0]);
	finding->remedy = review_text(review,
				      "move %s to another node, and keep its total stickiness "
				      "below the colocation's score",
				      cib_top(review->cib, ers)->id);
}

/* Reports an ERS that may run on the node of the ASCS whose locks it replicates. */
static void clones_check_ers(struct review *review, uint32_t ers)
{
	const struct cib_resource *copy = review_resource(review, ers);
	const char *own = clones_sap_instance(copy);
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		const char *name = clones_sap_instance(r);
		if (name == NULL || own == NULL || strncmp(name, own, 3) != 0 ||
		    !profile_names_is_sap_abap_central(name))
			continue;
		if (clones_are_apart(review, ers, i)) {
			clones_check_ers_node(review, copy, r);
			return;
		}
		const char *with = fix_command_escape(review, cib_top(review->cib, r)->id);
		const char *id = fix_command_escape(review, cib_top(review->cib, copy)->id);
		struct finding *finding = review_add(
			review, copy->id, "%s can run on the same node as %s", copy->id, r->id);
		finding->evidence = "cib: no colocation constraint keeps them apart";
		const char *xml = arena_printf(
			review->arena,
			"<rsc_colocation id=\"apart-%s-%s\" rsc=\"%s\" with-rsc=\"%s\" "
			"score=\"-5000\"/>",
			id, with, id, with);
		finding->command = fix_command_add_constraint(review, xml);
		return;
	}
}

/* Limits the work: a host has few instances of SAP. */
#define ERS_MOST 64

void check_ascs_with_ers(struct review *review)
{
	size_t looked = 0;
	for (uint32_t i = 0; i < review->cib->resource_count && looked < ERS_MOST; i++) {
		const struct cib_resource *r = review_resource(review, i);
		const char *name = clones_sap_instance(r);
		if (name == NULL || (!value_true(cib_value(&r->parameters, "IS_ERS")) &&
				     !profile_names_is_sap_replication(name)))
			continue;
		clones_check_ers(review, i);
		looked++;
	}
}
