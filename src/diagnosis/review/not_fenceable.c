/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes that nothing can fence, or that lack a device for a likely failure. */

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/vec.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/fencing.h"
#include "model/pacemaker.h"

/* The constraint that bans a device from a node, or NULL. Any negative score does. */
static const struct cib_constraint *not_fenceable_find_ban(const struct review *review,
							   const struct cib_resource *device,
							   const char *node)
{
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (c->kind == CIB_LOCATION && c->rule_count == 0 &&
		    same_text(c->resource, device->id) && value_same(c->node, node) &&
		    value_score(c->score) < 0)
			return c;
	}
	return NULL;
}

/* Whether another node may use the device to fence `target`. Else `*ban` is the last constraint that forbids it. */
static bool not_fenceable_has_user(const struct review *review, const struct cib_resource *device,
				   const char *target, const struct cib_constraint **ban)
{
	for (size_t i = 0; i < review->member_count; i++) {
		const char *node = review->members[i]->name;
		if (node == NULL || strcasecmp(node, target) == 0)
			continue;
		*ban = not_fenceable_find_ban(review, device, node);
		if (*ban == NULL)
			return true;
	}
	return *ban == NULL;
}

static bool not_fenceable_is_device(const struct cib_resource *r)
{
	return cib_is_fencing(r) && r->kind == CIB_PRIMITIVE;
}

/* Whether a device only waits for a kernel dump, and switches nothing off. */
static bool not_fenceable_only_waits(const struct cib_resource *r)
{
	return profile_agents_has(r->type, AGENT_AWAITS_DUMP);
}

static bool not_fenceable_is_useful(const struct cib_resource *r)
{
	return not_fenceable_is_device(r) && !review_is_disabled(r) && !not_fenceable_only_waits(r);
}

/* Whether a device misspells the name of this node, which check_fence_target_unknown() reports. */
static bool not_fenceable_is_misspelt(struct review *review, const struct cib_resource *device,
				      const char *node)
{
	static const char *const lists[] = { "pcmk_host_list", "pcmk_host_map" };
	const char *const known[] = { node, NULL };
	for (size_t i = 0; i < ARRAY_SIZE(lists); i++) {
		const char *text = cib_value(&device->parameters, lists[i]);
		for (size_t len; text != NULL && *text != '\0'; text += len + (text[len] != '\0')) {
			len = strcspn(text, " \t\n,;:=");
			const char *word = review_text(review, "%.*s", (int)len, text);
			if (!review_is_node(review, word) &&
			    review_nearest_name(word, known) != NULL)
				return true;
		}
	}
	return false;
}

/* The disabled device that could fence a node; else one that only waits for a kernel dump, or NULL. */
static const struct cib_resource *not_fenceable_find_useless(struct review *review,
							     const char *node)
{
	const struct cib_resource *found = NULL;
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!not_fenceable_is_device(r) || not_fenceable_is_useful(r) ||
		    (cib_can_fence(r, node) == TRI_FALSE &&
		     !not_fenceable_is_misspelt(review, r, node)))
			continue;
		if (!not_fenceable_only_waits(r))
			return r;
		found = r;
	}
	return found;
}

static void not_fenceable_report_node(struct review *review, const char *node,
				      const struct cib_resource *useless)
{
	struct finding *finding = review_add(review, node, "no fence device covers %s", node);
	finding->evidence =
		useless == NULL
			? "cib: it is not in any pcmk_host_list or pcmk_host_map"
			: review_text(review, "cib: %s only waits for a kernel dump", useless->id);
	finding->remedy = review_text(review, "configure a fence device for %s", node);
}

/* A node that only a disabled device could fence. */
struct waiting {
	const char *node;
	const struct cib_resource *device; /* NULL: already reported */
};

/* Reports a disabled device once, with all nodes that have no other one. */
static void not_fenceable_report_disabled(struct review *review, struct waiting *waiting,
					  size_t count)
{
	const struct cib_resource *device = waiting[0].device;
	const char **nodes = arena_array(review->arena, count, sizeof(*nodes));
	size_t node_count = 0;
	for (size_t i = 0; i < count; i++) {
		if (waiting[i].device != device)
			continue;
		nodes[node_count++] = waiting[i].node;
		waiting[i].device = NULL;
	}
	struct finding *finding =
		review_add(review, nodes[0], "the fence device for %s (%s) is disabled",
			   review_names(review, nodes, node_count), device->id);
	finding->evidence = review_text(review, "cib: %s has target-role=Stopped", device->id);
	if (node_count > 1)
		finding->effect = "if one of these nodes is lost, its resources cannot fail over";
	finding->command = mend_meta(review, device->id, "target-role", "Started");
}

/* Adds a struct waiting to `waiting` if the only device for the node is disabled. */
static void not_fenceable_check_node(struct review *review, const char *node, struct vec *waiting)
{
	const struct cib_constraint *ban = NULL;
	const struct cib_resource *device = NULL;
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!not_fenceable_is_useful(r))
			continue;
		bool is_for = cib_can_fence(r, node) != TRI_FALSE;
		if (is_for ? not_fenceable_has_user(review, r, node, &ban)
			   : not_fenceable_is_misspelt(review, r, node))
			return;
		if (is_for)
			device = r;
	}
	if (device == NULL) {
		const struct cib_resource *useless = not_fenceable_find_useless(review, node);
		if (useless != NULL && !not_fenceable_only_waits(useless))
			VEC_ADD(waiting, struct waiting, node, useless);
		else
			not_fenceable_report_node(review, node, useless);
		return;
	}
	struct finding *finding = review_add(
		review, node, "only %s itself can use its fence device, %s", node, device->id);
	finding->evidence = review_text(review, "cib: %s bans %s from %s", review_id(ban->id),
					device->id, ban->node);
	finding->command = mend_delete(review, "rsc_location", ban->id);
}

static size_t not_fenceable_count_devices(const struct review *review, bool with_disabled)
{
	size_t count = 0;
	REVIEW_FOREACH_RESOURCE (r, review) {
		count += not_fenceable_is_device(r) && !not_fenceable_only_waits(r) &&
			 (with_disabled || !review_is_disabled(r));
	}
	return count;
}

void check_node_not_fenceable(struct review *review)
{
	const struct cib *cib = review->cib;
	if (!review->fencing || review->member_count < 2 || fencing_by_watchdog(cib))
		return;
	if (not_fenceable_count_devices(review, true) == 0) {
		struct finding *finding =
			review_add(review, cib_option_name(review->cluster, "fencing-enabled"),
				   "no fence device is configured");
		finding->evidence = "cib: fencing is enabled, but there is no fencing resource";
		finding->effect = "Pacemaker will not start any resources";
		finding->remedy = "configure a fence device for each node";
		return;
	}
	struct vec waiting = { 0 };
	for (size_t i = 0; i < review->member_count; i++) {
		if (review->members[i]->name != NULL)
			not_fenceable_check_node(review, review->members[i]->name, &waiting);
	}
	/* Not for guests: they are fenced by a stop of their virtual machine. */
	for (size_t i = 0; i < cib->connection_count; i++) {
		const struct cib_resource *r = review_resource(review, cib->connections[i]);
		if (review_is_agent(r, "pacemaker:remote"))
			not_fenceable_check_node(review, cib_connected_node(r), &waiting);
	}
	struct waiting *all = waiting.items;
	for (size_t i = 0; i < waiting.count; i++) {
		if (all[i].device != NULL)
			not_fenceable_report_disabled(review, all + i, waiting.count - i);
	}
	vec_done(&waiting);
}

void check_watchdog_two_nodes(struct review *review)
{
	const struct corosync_conf *conf = review->conf;
	if (!review->fencing || review->member_count != 2 || !fencing_by_watchdog(review->cib) ||
	    not_fenceable_count_devices(review, false) > 0 ||
	    corosync_conf_get(conf, "quorum.device.model") != NULL ||
	    corosync_conf_is_on(conf, "quorum.auto_tie_breaker"))
		return;
	const char *name = cib_option_name(review->cluster, "fencing-watchdog-timeout");
	struct finding *finding = review_add(
		review, name, "two-node cluster has watchdog-only fencing and no quorum device");
	finding->evidence = review_text(
		review, "cib: %s is set, no fence device; corosync.conf: no quorum device", name);
	finding->remedy = "add a quorum device or an SBD disk";
}

void check_unfencing_missing(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!not_fenceable_is_useful(r) || !profile_agents_has(r->type, AGENT_UNFENCES) ||
		    value_same(cib_value(&r->meta, "provides"), "unfencing"))
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s does not unfence nodes", r->id);
		finding->evidence = review_text(review,
						"cib: the agent is %s, but the meta attribute "
						"provides=unfencing is not set",
						r->type);
		finding->command = mend_meta(review, r->id, "provides", "unfencing");
	}
}
