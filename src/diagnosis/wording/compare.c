/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects the changes between two states of one node, resource or HAProxy row. */

#include "diagnosis/wording/compare.h"

#include <string.h>

#include "base/same.h"
#include "model/haproxy.h"
#include "model/tri.h"

static int8_t compare_flag(int8_t before, int8_t now)
{
	if (!tri_changed(before, now))
		return TRI_UNKNOWN;
	return now;
}

/* Whether both texts are known, and differ. */
static bool compare_texts_differ(const char *before, const char *now)
{
	return before != NULL && now != NULL && strcmp(before, now) != 0;
}

/* A working node joins again when the cluster has another DC: it has not left for that. */
static bool compare_is_there(const struct node_seen *seen)
{
	return seen->standing >= NODE_DOOMED ||
	       (seen->standing == NODE_BETWEEN && !pcmk_is_without_pacemaker(&seen->node));
}

static enum timeline_kind compare_membership(const struct node_seen *before,
					     const struct node_seen *now, bool is_fenced)
{
	if (compare_is_there(before) == compare_is_there(now))
		return TIMELINE_KIND_COUNT;
	if (compare_is_there(now))
		return TIMELINE_NODE_JOINED;
	if (is_fenced || now->standing == NODE_LOST)
		return TIMELINE_NODE_LOST;
	bool was_asked = before->node.shutdown == TRI_TRUE || now->node.expected_up == TRI_FALSE;
	return was_asked ? TIMELINE_NODE_LEFT : TIMELINE_NODE_LOST;
}

struct node_change compare_node(const struct node_seen *before, const struct node_seen *now,
				bool is_fenced)
{
	const struct pcmk_node *was = &before->node;
	const struct pcmk_node *is = &now->node;
	struct node_change change = {
		.kind = TIMELINE_KIND_COUNT,
		.begins_shutdown = compare_flag(was->shutdown, is->shutdown) == TRI_TRUE,
		.standby = TRI_UNKNOWN,
		.any_standby = TRI_UNKNOWN,
		.maintenance = compare_flag(was->maintenance, is->maintenance),
		.has_new_health = compare_texts_differ(was->health, is->health),
	};
	if (before->standing != NODE_UNKNOWN && now->standing != NODE_UNKNOWN) {
		change.kind = compare_membership(before, now, is_fenced);
		change.has_new_standing = before->standing != now->standing;
	}
	/* Pacemaker reports a joining node as in standby. */
	if (before->standing != NODE_BETWEEN && now->standing != NODE_BETWEEN) {
		change.standby = compare_flag(was->standby, is->standby);
		change.any_standby = compare_flag(tri_of(change_is_in_standby(was)),
						  tri_of(change_is_in_standby(is)));
	}
	return change;
}

static bool compare_has_new_placement(const struct pcmk_resource *before,
				      const struct pcmk_resource *now)
{
	if (before->role != now->role || before->node_count != now->node_count)
		return true;
	for (size_t i = 0; i < now->node_count; i++) {
		if (!same_or_none(before->nodes[i], now->nodes[i]))
			return true;
	}
	return false;
}

struct resource_change compare_resource(const struct pcmk_resource *before,
					const struct pcmk_resource *now)
{
	return (struct resource_change){
		.has_new_placement = compare_has_new_placement(before, now),
		/* A failure is news even if the state before is unknown. */
		.failed = compare_flag(tri_of(before->failed == TRI_TRUE), now->failed),
		.blocked = compare_flag(before->blocked, now->blocked),
		.managed = compare_flag(before->managed, now->managed),
		.disabled = compare_flag(tri_of(pcmk_is_disabled(before)),
					 tri_of(pcmk_is_disabled(now))),
		.orphaned = compare_flag(before->orphaned, now->orphaned),
	};
}

static bool compare_has_unknown_role(const struct pcmk_resource *resource)
{
	return resource != NULL && resource->role == PCMK_ROLE_UNKNOWN;
}

static bool compare_runs_on(const struct pcmk_resource *resource, const char *node)
{
	return resource != NULL && change_is_running(resource) && pcmk_is_on(resource, node);
}

struct placement_change compare_placement(const struct pcmk_resource *before,
					  const struct pcmk_resource *now, const char *node)
{
	if (node == NULL || compare_has_unknown_role(before) || compare_has_unknown_role(now))
		return (struct placement_change){ 0 };
	const bool ran = compare_runs_on(before, node);
	const bool runs = compare_runs_on(now, node);
	const bool was_promoted = ran && change_is_promoted(before) == TRI_TRUE;
	const bool is_promoted = runs && change_is_promoted(now) == TRI_TRUE;
	return (struct placement_change){
		.started = runs && !ran,
		.promoted = is_promoted && !was_promoted,
		.demoted = was_promoted && !is_promoted,
		.stopped = ran && !runs,
	};
}

enum timeline_kind compare_quorum(int8_t before, int8_t now)
{
	if (!tri_changed(before, now))
		return TIMELINE_KIND_COUNT;
	return now == TRI_TRUE ? TIMELINE_QUORUM_GAINED : TIMELINE_QUORUM_LOST;
}

static bool compare_has_new_dc(const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	if (before->dc_present == TRI_FALSE)
		return now->dc_present == TRI_TRUE;
	return compare_texts_differ(before->dc, now->dc);
}

static bool compare_is_configured(const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	if (before->last_change.text == NULL || now->last_change.text == NULL)
		return false;
	/* Two changes can be of the same second, but then they are by others. */
	return strcmp(before->last_change.text, now->last_change.text) != 0 ||
	       !same_text(before->change_user, now->change_user) ||
	       !same_text(before->change_client, now->change_client) ||
	       !same_text(before->change_origin, now->change_origin);
}

struct summary_change compare_summary(const struct pcmk_summary *before,
				      const struct pcmk_summary *now)
{
	const bool is_configured = compare_is_configured(before, now);
	return (struct summary_change){
		.quorum = compare_quorum(before->quorate, now->quorate),
		.has_lost_dc = compare_flag(before->dc_present, now->dc_present) == TRI_FALSE,
		.has_new_dc = compare_has_new_dc(before, now),
		.maintenance_mode = compare_flag(before->maintenance_mode, now->maintenance_mode),
		.stop_all_resources =
			compare_flag(before->stop_all_resources, now->stop_all_resources),
		.stonith_enabled = compare_flag(before->stonith_enabled, now->stonith_enabled),
		.has_new_quorum_policy =
			compare_texts_differ(before->no_quorum_policy, now->no_quorum_policy),
		.is_configured = is_configured,
		.is_by_user =
			is_configured && !pcmk_is_own_change(now->change_user, now->change_client),
	};
}

struct row_change compare_row(const struct hap_row *before, const struct hap_row *now)
{
	const enum timeline_kind none = TIMELINE_KIND_COUNT;
	if (before == NULL)
		return (struct row_change){ ROW_ADDED, now->type == HAP_SERVER
							       ? TIMELINE_SERVER_ADDED
							       : none };
	if (now == NULL)
		return (struct row_change){ ROW_REMOVED, before->type == HAP_SERVER
								 ? TIMELINE_SERVER_REMOVED
								 : none };
	if (before->state == now->state || before->state == HAP_STATE_UNKNOWN ||
	    now->state == HAP_STATE_UNKNOWN)
		return (struct row_change){ ROW_SAME, none };
	const enum timeline_kind kind = change_row_kind(now);
	return (struct row_change){ ROW_NEW_STATE, kind == change_row_kind(before) ? none : kind };
}
