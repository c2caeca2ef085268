/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes that nothing can fence, or that lack a device for a likely failure. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/fencing.h"
#include "model/pacemaker.h"

static enum fencing_obstacle not_fenceable_obstacle(const struct fencing *fencing, size_t i)
{
	return fencing_examine(fencing, &fencing->devices[i], NULL).obstacle;
}

static size_t not_fenceable_count(const struct fencing *fencing, enum fencing_obstacle obstacle)
{
	size_t count = 0;
	for (size_t i = 0; i < fencing->count; i++)
		count += not_fenceable_obstacle(fencing, i) == obstacle;
	return count;
}

/* Whether a device misspells the name of this node, which check_fence_target_unknown() reports. */
static bool not_fenceable_is_misspelt(struct review *review, const struct cib_resource *device,
				      const char *node)
{
	static const char *const lists[] = { "pcmk_host_list", "pcmk_host_map" };
	const char *const known[] = { node, NULL };
	for (size_t i = 0; i < ARRAY_SIZE(lists); i++) {
		const char *text = cib_value(&device->parameters, lists[i]);
		for (size_t len; !text_is_empty(text); text += len + (text[len] != '\0')) {
			len = strcspn(text, " \t\n,;:=");
			const char *word = review_text(review, "%.*s", (int)len, text);
			if (!review_is_node(review, word) &&
			    review_nearest_name(word, known) != NULL)
				return true;
		}
	}
	return false;
}

/* What is left once a misspelled target is corrected. `device` is NULL if there is none. */
static struct fencing_block
not_fenceable_find_meant(struct review *review, const struct fencing *fencing, const char *node)
{
	for (size_t i = 0; i < fencing->count; i++) {
		if (not_fenceable_is_misspelt(review, fencing->devices[i].cib, node))
			return fencing_examine(fencing, &fencing->devices[i], node);
	}
	return (struct fencing_block){ 0 };
}

static void not_fenceable_report_ban(struct review *review, const char *node,
				     const struct pcmk_ban *ban)
{
	struct finding *finding = review_add(
		review, node, "only %s itself can use its fence device, %s", node, ban->resource);
	finding->evidence = review_text(review, "cib: %s bans %s from %s", review_id(ban->id),
					ban->resource, ban->node);
	finding->remedy = review_text(review, "allow %s on %s", ban->resource, ban->node);
	/* A constraint with a rule, tag or pattern has other effects too. */
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (same_text(c->id, ban->id) && c->rule_count == 0 &&
		    same_text(c->resource, ban->resource)) {
			finding->command = fix_command_delete(review, "rsc_location", c->id);
			finding->remedy = NULL;
		}
	}
}

static void not_fenceable_report_node(struct review *review, const char *node,
				      const struct fencing_cover *cover,
				      const struct fencing_block *block)
{
	struct finding *finding = review_add(review, node, "no fence device covers %s", node);
	finding->evidence = "cib: it is not in any pcmk_host_list or pcmk_host_map";
	finding->remedy = review_text(review, "configure a fence device for %s", node);
	if (cover->by_level) {
		finding->text =
			review_text(review, "%s has %s", node,
				    cover->is_ambiguous ? "several fencing topologies, and "
							  "Pacemaker can pick an unusable one"
							: "no usable fencing level");
		finding->remedy = review_text(review, "correct the fencing levels of %s", node);
	}
	if (block->device == NULL)
		return;
	finding->evidence = review_text(review, "cib: %s %s", block->device->id,
					fencing_obstacle_text(block->obstacle, node));
	if (block->obstacle == FENCING_NO_SBD)
		finding->remedy = "enable SBD on all nodes, and restart the cluster";
	else if (block->obstacle == FENCING_NO_USER)
		finding->remedy = review_text(
			review, "add a location constraint that allows %s on another node",
			block->device->id);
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
	finding->command = fix_command_meta(review, device->id, "target-role", "Started");
}

/* Adds a struct waiting to `waiting` if the only device for the node is disabled. */
static void not_fenceable_check_node(struct review *review, const struct fencing *fencing,
				     const char *node, struct vec *waiting)
{
	const struct fencing_cover cover = fencing_cover(fencing, node);
	if (cover.fenceable != TRI_FALSE && !cover.doubtful)
		return;
	struct fencing_block block = fencing_find_block(fencing, node);
	/* Then a level names a device that does not exist: see check_fence_level_broken(). */
	if (cover.by_level && block.device == NULL)
		return;
	if (block.device == NULL)
		block = not_fenceable_find_meant(review, fencing, node);
	if (block.obstacle == FENCING_DISABLED)
		VEC_ADD(waiting, struct waiting, node, block.device);
	else if (block.ban != NULL)
		not_fenceable_report_ban(review, node, block.ban);
	else if (block.device == NULL || block.obstacle != FENCING_NO_OBSTACLE)
		not_fenceable_report_node(review, node, &cover, &block);
}

void check_node_not_fenceable(struct review *review)
{
	const struct cib *cib = review->cib;
	if (!review->fencing || review->member_count < 2 || fencing_by_watchdog(cib))
		return;
	const struct fencing fencing = fencing_find_configured(review->cluster, review->arena);
	if (not_fenceable_count(&fencing, FENCING_AWAITS_DUMP) == fencing.count) {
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
			not_fenceable_check_node(review, &fencing, review->members[i]->name,
						 &waiting);
	}
	/* Not for guests: they are fenced by a stop of their virtual machine. */
	for (size_t i = 0; i < cib->connection_count; i++) {
		const struct cib_resource *r = review_resource(review, cib->connections[i]);
		if (review_is_agent(r, "pacemaker:remote"))
			not_fenceable_check_node(review, &fencing, cib_connected_node(r), &waiting);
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
	const struct fencing fencing = fencing_find_configured(review->cluster, review->arena);
	if (!review->fencing || review->member_count != 2 || !fencing_by_watchdog(review->cib) ||

	    not_fenceable_count(&fencing, FENCING_NO_OBSTACLE) > 0 ||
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
	const struct fencing fencing = fencing_find_configured(review->cluster, review->arena);
	for (size_t i = 0; i < fencing.count; i++) {
		const struct cib_resource *r = fencing.devices[i].cib;
		if (not_fenceable_obstacle(&fencing, i) != FENCING_NO_OBSTACLE ||
		    !profile_agents_has(r->type, AGENT_UNFENCES) ||
		    value_same(cib_value(&r->meta, "provides"), "unfencing"))
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s does not unfence nodes", r->id);
		finding->evidence = review_text(review,
						"cib: the agent is %s, but the meta attribute "
						"provides=unfencing is not set",
						r->type);
		finding->command = fix_command_meta(review, r->id, "provides", "unfencing");
	}
}
