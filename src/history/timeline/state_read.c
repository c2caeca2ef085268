/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts events by comparing a recording's successive Pacemaker, corosync and HAProxy states. */

#include "history/timeline/state_read.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/zone.h"
#include "collectors/collector.h"
#include "collectors/next_haproxy.h"
#include "collectors/next_status.h"
#include "diagnosis/wording/compare.h"
#include "diagnosis/wording/configured.h"
#include "diagnosis/wording/role_change.h"
#include "history/archives/saved_history.h"
#include "history/timeline/event.h"
#include "history/timeline/own_actions.h"
#include "history/timeline/reported.h"
#include "model/action_note.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "model/join/join.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"

/* An operation that ended this long before the last reading was in that reading, too. */
#define KNOWN_MS ((int64_t)60000)
/* State changes of servers within HAProxy's first seconds are no events. */
#define START_S 5
/* Less than half of the smallest difference between two zones. */
#define SKEW_MS (7 * CLOCK_MINUTE_MS)

struct last {
	enum saved_form form;
	const char *node; /* or NULL */
	const char *name; /* of the source */
	struct next_status *status; /* SAVED_STATUS: its parser; else NULL */
	struct next_haproxy table; /* SAVED_HAPROXY: updates `section` */
	struct section *section;
	uint32_t source; /* the document of `section` */
	int64_t at_ms;
};

struct state_reader {
	struct reported *reported;
	const struct state_watcher *watcher; /* or NULL */
	const struct zone *zone; /* or NULL */
	struct vec lasts; /* struct last */
	struct map operations; /* those that were added */
	/* The document that is being read. */
	int64_t at_ms;
	int64_t gap_ms; /* since the state before; 0: there is none */
	int64_t unseen_ms; /* … since that state was last seen unchanged */
	uint32_t source;
	struct configured_change options; /* changed options that the last status shows */
	const char *by; /* who changed the configuration: reported_author() */
	bool has_offset; /* the document has its own time without a zone, which shows … */
	int64_t offset_ms; /* … how far its times are ahead of UTC */
	bool is_fenced;
	bool has_restarted; /* the queried node, since the status before */
	size_t changed; /* index + 1 of the event for state_reader_changed(); 0: none */
};

/* Adds an event that happened since the reading before. */
static struct reported_event *state_read_add_event(const struct state_reader *r,
						   enum timeline_kind kind, const char *node)
{
	struct reported_event *event = reported_add(r->reported, kind, r->at_ms,
						    reported_text(r->reported, node), r->source);
	event->earlier_ms = (int32_t)MIN(r->unseen_ms, INT32_MAX);
	return event;
}

/* Old versions write times without a zone: it is the cluster's. */
static int64_t state_read_time(const struct state_reader *r, const struct stamp *stamp)
{
	int64_t ms;
	if (stamp->ms != CLOCK_UNKNOWN)
		return stamp->ms;
	if (!clock_parse(stamp->text, &zone_utc, &ms))
		return CLOCK_UNKNOWN;
	if (r->has_offset && time_zones_zone(&r->reported->offsets) == NULL)
		return ms - r->offset_ms;
	return reported_instant(r->reported, ms);
}

/* Notes an operation; false if it is known. */
static bool state_read_note_operation(struct state_reader *r,
				      const struct reported_operation *operation,
				      int64_t changed_ms)
{
	char key[1024];
	int len = snprintf(key, sizeof(key), "%s %s %d %" PRId64 " %" PRId32 " %" PRId64,
			   operation->node, operation->resource, (int)operation->task,
			   operation->call, operation->result, changed_ms);
	if (len <= 0 || (size_t)len >= sizeof(key) || map_get(&r->operations, key) != MAP_NONE)
		return false;
	return map_add(&r->operations, arena_strdup(r->reported->arena, key), 0);
}

/* Adds an operation if it ended since the document before. `reason`: why it failed, or NULL. */
static void state_read_operation(struct state_reader *r, const char *node, const char *resource,
				 const struct pcmk_operation *from, const char *reason)
{
	enum operation_task task;
	if (node == NULL || resource == NULL || from->task == NULL ||
	    !reported_recorded_task(from->task, from->interval_ms, &task))
		return;
	int64_t changed_ms = state_read_time(r, &from->last_change);
	if (changed_ms == CLOCK_UNKNOWN || from->call < 0 || from->rc < 0)
		return;
	if (r->gap_ms > 0 && changed_ms < r->at_ms - r->gap_ms - KNOWN_MS)
		return;
	struct reported_operation operation = {
		.within_ms = 500,
		.took_ms = from->exec_ms > INT32_MAX ? -1 : (int32_t)from->exec_ms,
		.task = task,
		.result = from->rc,
		.interval_ms = from->interval_ms,
		.call = from->call,
		.node = reported_text(r->reported, node),
		.resource = reported_text(r->reported, resource),
		.reason = reported_text(r->reported, reason),
		.has_timed_out = reported_is_timeout(reason),
		.source = r->source,
	};
	operation.by = operation.node;
	if (!state_read_note_operation(r, &operation, changed_ms))
		return;
	operation.ended_ms = reported_ended_ms(task, reported_is_systemd(r->reported, resource),
					       changed_ms, from->exec_ms);
	VEC_PUSH(&r->reported->operations, struct reported_operation, operation);
}

/* Sets the time of a configuration change if it happened since the reading before. The time is written in an unknown zone, but zones differ
 * by multiples of a quarter of an hour. */
static void state_read_date_change(const struct state_reader *r, struct reported_event *event,
				   const struct pacemaker *before, const struct pacemaker *now)
{
	const int64_t quarter = (int64_t)15 * 60 * 1000;
	const char *written = now->summary.last_change.text;
	const char *last = before->summary.last_change.text;
	int64_t ms;
	if (written == NULL || last == NULL || strcmp(written, last) == 0 ||
	    r->gap_ms >= quarter / 2 || !clock_parse(written, &zone_utc, &ms))
		return;
	int64_t ago = ((r->at_ms - ms) % quarter + quarter) % quarter;
	if (ago > r->gap_ms + 1000)
		return;
	event->at_ms -= ago;
	event->earlier_ms = 0;
	event->later_ms = 1000;
}

/* The time at which the node was fenced since the reading before; CLOCK_UNKNOWN: it was not. */
static int64_t state_read_fenced_ms(const struct state_reader *r, const struct pacemaker *now,
				    const char *node)
{
	const struct pcmk_fencing *last = pcmk_last_fenced(now, node);
	int64_t ms = last == NULL ? CLOCK_UNKNOWN : state_read_time(r, &last->completed);
	return ms >= r->at_ms - r->gap_ms - 1000 ? ms : CLOCK_UNKNOWN;
}

/* Notes an option whose value in the status has changed; without a node it is the cluster's. */
static void state_read_note_option(struct state_reader *r, const char *node, const char *name,
				   const char *value)
{
	const struct configured_item item = {
		.element = "nvpair",
		.name = name,
		.value = value,
		.owner = node,
		.owned_by = node == NULL ? OWNED_BY_CLUSTER : OWNED_BY_NODE,
	};
	configured_add(&r->options, &item, CONFIGURED_CHANGED, NULL);
}

static void state_read_compare_node(struct state_reader *r, const struct pacemaker *before,
				    const struct pacemaker *now, const struct pcmk_node *old,
				    const struct pcmk_node *node)
{
	const struct node_seen was = change_see_node(old, before);
	const struct node_seen is = change_see_node(node, now);
	int64_t fenced = state_read_fenced_ms(r, now, node->name);
	const struct node_change change = compare_node(&was, &is, fenced != CLOCK_UNKNOWN);
	const enum timeline_kind kind = change.kind;
	if (change.begins_shutdown)
		state_read_add_event(r, TIMELINE_PACEMAKER_STOPPED, node->name);
	if (kind != TIMELINE_KIND_COUNT) {
		struct reported_event *event = state_read_add_event(r, kind, node->name);
		/* The node was lost before its fencing, though a status may call it online for a moment more. */
		if (kind == TIMELINE_NODE_LOST && fenced != CLOCK_UNKNOWN && fenced < r->at_ms) {
			event->at_ms = fenced;
			event->earlier_ms = (int32_t)MAX(fenced - (r->at_ms - r->unseen_ms), 0);
		}
	}
	/* These are changes of the configuration here, which on-fail=standby is not. */
	if (change.standby != TRI_UNKNOWN)
		state_read_note_option(r, node->name, "standby",
				       change.standby == TRI_TRUE ? "on" : "off");
	if (change.maintenance != TRI_UNKNOWN)
		state_read_note_option(r, node->name, "maintenance",
				       change.maintenance == TRI_TRUE ? "true" : "false");
}

static void state_read_describe_change(const struct state_reader *r, struct reported_event *event,
				       const struct configured_change *change)
{
	event->node = reported_text(r->reported, change->node);
	event->severity = change->severity;
	reported_set_change(r->reported, event, change, r->by, NULL);
}

static bool state_read_is_shut_down(const struct pacemaker *status)
{
	for (size_t i = 0; i < status->node_count; i++) {
		const struct pcmk_node *node = &status->nodes[i];
		if (node->type <= PCMK_NODE_MEMBER && node->online != TRI_FALSE &&
		    node->shutdown != TRI_TRUE && !pcmk_is_without_pacemaker(node))
			return false;
	}
	return status->node_count > 0;
}

/* A restart rewrites the CIB, with a new time and the author of the last change. */
static bool state_read_is_rewritten(const struct state_reader *r, const struct pacemaker *before,
				    const struct pacemaker *now)
{
	return (r->has_restarted || state_read_is_shut_down(before)) &&
	       same_text(before->summary.change_user, now->summary.change_user) &&
	       same_text(before->summary.change_client, now->summary.change_client);
}

/* crm_mon reports who changed the configuration last and when, but only a few options. */
static void state_read_add_configuration(struct state_reader *r,
					 const struct summary_change *change,
					 const struct pacemaker *before,
					 const struct pacemaker *now)
{
	const struct pcmk_summary *is = &now->summary;
	const char *written = is->last_change.text;
	bool is_changed = change->is_configured && is->change_user != NULL;
	if (!is_changed && r->options.count == 0)
		return;
	struct reported_event *event = state_read_add_event(r, TIMELINE_CONFIGURATION, NULL);
	r->by = is_changed ? reported_author(r->reported, is->change_user, is->change_client,
					     is->change_origin)
			   : "";
	state_read_describe_change(r, event, &r->options);
	event->own = r->options.count == 0 &&
		     (!change->is_by_user || state_read_is_rewritten(r, before, now));
	/* Unique for each change: an option that is set and reset within seconds makes two events. */
	event->subject = is_changed
				 ? reported_with_author(r->reported->arena,
							reported_text(r->reported, written), r->by)
				 : arena_printf(r->reported->arena, "%s %s", event->text,
						text_or(written, ""));
	state_read_date_change(r, event, before, now);
	if (is_changed)
		r->changed = r->reported->events.count;
}

static void state_read_add_quorum(const struct state_reader *r, enum timeline_kind kind)
{
	if (kind != TIMELINE_KIND_COUNT)
		state_read_add_event(r, kind, NULL);
}

static void state_read_compare_summary(struct state_reader *r, const struct pacemaker *before,
				       const struct pacemaker *now)
{
	const struct summary_change change = compare_summary(&before->summary, &now->summary);
	const struct {
		const char *name;
		int8_t value;
	} options[] = {
		{ "maintenance-mode", change.maintenance_mode },
		{ "stonith-enabled", change.stonith_enabled },
		{ "stop-all-resources", change.stop_all_resources },
	};
	state_read_add_quorum(r, change.quorum);
	if (change.has_new_dc)
		state_read_add_event(r, TIMELINE_NEW_DC, now->summary.dc);
	for (size_t i = 0; i < ARRAY_SIZE(options); i++) {
		if (options[i].value != TRI_UNKNOWN)
			state_read_note_option(r, NULL, options[i].name,
					       options[i].value == TRI_TRUE ? "true" : "false");
	}
	state_read_add_configuration(r, &change, before, now);
}

bool state_reader_is_fenced(const struct state_reader *r)
{
	return r->is_fenced;
}

struct reported_event *state_reader_changed(const struct state_reader *r)
{
	return r->changed == 0
		       ? NULL
		       : (struct reported_event *)r->reported->events.items + r->changed - 1;
}

void state_reader_describe_change(struct state_reader *r, const struct configured_change *change)
{
	struct reported_event *event = state_reader_changed(r);
	if (event != NULL && change->count > 0) {
		state_read_describe_change(r, event, change);
		event->own = false;
	} else if (event != NULL && r->options.count == 0) {
		event->own = true;
	}
	r->changed = 0;
}

/* Adds an operation of a resource on a node since the reading before, if there is no history. */
static void state_read_infer_operation(struct state_reader *r, enum operation_task task,
				       const char *resource, const char *node)
{
	int64_t half_ms = r->unseen_ms / 2 < INT32_MAX ? r->unseen_ms / 2 : INT32_MAX;
	VEC_ADD(&r->reported->operations, struct reported_operation, .ended_ms = r->at_ms - half_ms,
		.within_ms = (int32_t)half_ms, .took_ms = -1, .task = task, .interval_ms = -1,
		.call = -1, .node = reported_text(r->reported, node),
		.resource = reported_text(r->reported, resource), .logged = true,
		.source = r->source);
}

/* A resource on one node, in two statuses. Instances of a clone swap their positions, so they are paired by id and node. */
struct instance_pair {
	const char *id;
	const char *node;
	const struct pcmk_resource *before; /* or NULL */
	const struct pcmk_resource *now; /* or NULL */
};

struct instance_pairs {
	struct vec items; /* struct instance_pair */
	struct map by_name;
};

static void state_read_pair_instances(const struct state_reader *r, struct instance_pairs *pairs,
				      const struct pcmk_resource *resource, bool is_now)
{
	if (!pcmk_is_leaf(resource) || resource->id == NULL)
		return;
	for (size_t i = 0; i < resource->node_count; i++) {
		char name[1024];
		snprintf(name, sizeof(name), "%s %s", resource->id, resource->nodes[i]);
		size_t at = map_add_or_get(&pairs->by_name, reported_text(r->reported, name),
					   pairs->items.count);
		struct instance_pair *pair =
			at < pairs->items.count ? (struct instance_pair *)pairs->items.items + at
						: vec_add(&pairs->items, sizeof(*pair));
		pair->id = resource->id;
		pair->node = resource->nodes[i];
		if (is_now)
			pair->now = resource;
		else
			pair->before = resource;
	}
}

/* Adds each operation, except on a node that is gone: its own event covers its resources. */
static void state_read_add_placement(struct state_reader *r, const struct instance_pair *pair,
				     const struct pacemaker *now)
{
	const struct pcmk_node *node = pcmk_node_find(now, pair->node);
	if (node == NULL || node->online == TRI_FALSE)
		return;
	const struct placement_change change =
		compare_placement(pair->before, pair->now, pair->node);
	if (change.stopped)
		state_read_infer_operation(r, OPERATION_STOP, pair->id, pair->node);
	if (change.demoted)
		state_read_infer_operation(r, OPERATION_DEMOTE, pair->id, pair->node);
	if (change.started)
		state_read_infer_operation(r, OPERATION_START, pair->id, pair->node);
	if (change.promoted)
		state_read_infer_operation(r, OPERATION_PROMOTE, pair->id, pair->node);
}

/* Whether both statuses have the same resource with the same placement at this position, as they mostly do. */
static bool state_read_is_unchanged(const struct pacemaker *before, const struct pacemaker *now,
				    size_t i)
{
	if (i >= before->resource_count || i >= now->resource_count)
		return false;
	return same_text(before->resources[i].id, now->resources[i].id) &&
	       !compare_resource(&before->resources[i], &now->resources[i]).has_new_placement;
}

/* Without a history (crm_mon was not asked for it, or cannot report it) the status still shows where resources run. */
static void state_read_compare_resources(struct state_reader *r, const struct pacemaker *before,
					 const struct pacemaker *now)
{
	struct instance_pairs pairs = { 0 };
	if (before->has_history == TRI_TRUE || now->has_history == TRI_TRUE)
		return;
	for (size_t i = 0; i < MAX(before->resource_count, now->resource_count); i++) {
		if (state_read_is_unchanged(before, now, i))
			continue;
		if (i < before->resource_count)
			state_read_pair_instances(r, &pairs, &before->resources[i], false);
		if (i < now->resource_count)
			state_read_pair_instances(r, &pairs, &now->resources[i], true);
	}
	VEC_FOREACH (const struct instance_pair, pair, &pairs.items)
		state_read_add_placement(r, pair, now);
	vec_done(&pairs.items);
	map_done(&pairs.by_name);
}

/* Instances of a clone are below it, or below a group in it. */
static void state_read_learn_resources(struct state_reader *r, const struct pacemaker *now)
{
	for (size_t i = 0; i < now->resource_count; i++) {
		const struct pcmk_resource *resource = &now->resources[i];
		if (!pcmk_is_leaf(resource) || resource->id == NULL)
			continue;
		unsigned flags = 0;
		if (pacemaker_is_fence_device(resource))
			flags = TIMELINE_DEVICE;
		else if (cib_is_address_agent(resource->agent))
			flags = TIMELINE_ADDRESS;
		const char *unit = NULL;
		for (int32_t up = resource->parent; up >= 0; up = now->resources[up].parent) {
			unit = now->resources[up].id;
			if (pacemaker_has_instances(now->resources[up].kind))
				flags |= TIMELINE_CLONED;
		}
		reported_learn_resource(r->reported, resource->id, unit, resource->agent, flags);
	}
}

static void state_read_history(struct state_reader *r, const struct pcmk_history *of)
{
	for (size_t k = 0; k < of->operation_count; k++)
		state_read_operation(r, of->node, of->resource, &of->operations[k], NULL);
}

/* Operations and failures that the status before had, too, were added then, or were too old. */
static void state_read_operations(struct state_reader *r, const struct pacemaker *now,
				  const struct status_news *news)
{
	const uint32_t *histories = news->histories.items;
	const bool all = news->all_histories || r->gap_ms <= 0;
	/* Failures have a reason, and are listed even without a history, for example if a node is about to be fenced. */
	for (size_t i = 0; (all || news->whole) && i < now->failure_count; i++) {
		const struct pcmk_failure *f = &now->failures[i];
		const struct pcmk_operation failed = { .task = f->task,
						       .last_change = f->last_change,
						       .interval_ms = f->interval_ms,
						       .exec_ms = f->exec_ms,
						       .call = f->call,
						       .rc = f->rc };
		state_read_operation(r, f->node, f->resource, &failed, f->exit_reason);
	}
	for (size_t i = 0; all && i < now->history_count; i++)
		state_read_history(r, &now->history[i]);
	for (size_t i = 0; !all && i < news->histories.count; i++)
		state_read_history(r, &now->history[histories[i]]);
}

static void state_read_compare_notes(const struct state_reader *r, const struct pcmk_node *before,
				     const struct pcmk_node *now)
{
	for (size_t i = 0; i < now->attribute_count; i++) {
		const struct pcmk_attribute *a = &now->attributes[i];
		if (action_note_is_attribute(a->name) && a->value != NULL &&
		    !same_text(pcmk_attribute(before, a->name), a->value))
			own_actions_report(r->reported,
					   state_read_add_event(r, TIMELINE_ATTRIBUTE, now->name),
					   a->name, a->value);
	}
}

static void state_read_pacemaker(struct state_reader *r, const struct pacemaker *before,
				 const struct pacemaker *now, const struct status_news *news)
{
	if (before == NULL || before->resource_count != now->resource_count)
		state_read_learn_resources(r, now);
	r->options = (struct configured_change){ .text = "" };
	state_read_operations(r, now, news);
	if (before == NULL)
		return;
	for (size_t i = 0; i < now->node_count; i++) {
		const struct pcmk_node *node = pcmk_node_find(before, now->nodes[i].name);
		if (node == NULL)
			continue;
		state_read_compare_node(r, before, now, node, &now->nodes[i]);
		state_read_compare_notes(r, node, &now->nodes[i]);
	}
	state_read_compare_resources(r, before, now);
	state_read_compare_summary(r, before, now);
}

/* Adds an event of a server or a backend. */
static struct reported_event *state_read_add_proxy(const struct state_reader *r,
						   const struct hap_row *row,
						   enum timeline_kind kind, const char *node)
{
	struct reported_event *event = state_read_add_event(r, kind, node);
	event->subject = row->type == HAP_SERVER
				 ? arena_printf(r->reported->arena, "%s/%s", row->proxy, row->name)
				 : reported_text(r->reported, row->proxy);
	event->resource = event->subject;
	return event;
}

/* Why HAProxy has taken a server out of rotation by itself, or NULL. */
static const char *state_read_idle_text(const struct hap_row *row)
{
	if (hap_has_no_address(row))
		return "its host name does not resolve";
	return strstr(text_or(row->status, ""), "(agent)") != NULL ? "set by its agent" : NULL;
}

static void state_read_add_row(const struct state_reader *r, const struct hap_row *row,
			       enum timeline_kind kind, const char *node)
{
	struct reported_event *event = state_read_add_proxy(r, row, kind, node);
	int64_t since_ms = row->numbers[HAP_LASTCHG] * 1000;
	if (kind == TIMELINE_SERVER_DOWN)
		event->text = change_check_text(row, r->reported->arena);
	else if (KIND_IN(kind, KIND(SERVER_MAINTENANCE) | KIND(SERVER_DRAIN)))
		event->text = state_read_idle_text(row);
	/* HAProxy knows the time of the last change, in seconds. */
	if (since_ms >= 0 && since_ms < r->gap_ms) {
		event->at_ms -= since_ms;
		event->earlier_ms = 1000;
	}
}

/* HAProxy's uptime in seconds. If it is not reported: the age of the oldest state, which is at most that. */
static int64_t state_read_uptime(const struct state_reader *r, const struct haproxy *now)
{
	int64_t uptime_s = -1;
	if (now->info != NULL && now->info->uptime_s >= 0)
		return now->info->uptime_s;
	if (now->info != NULL && now->info->start_time_s > 0)
		return r->at_ms / 1000 - now->info->start_time_s;
	for (size_t i = 0; i < now->row_count; i++)
		uptime_s = MAX(uptime_s, now->rows[i].numbers[HAP_LASTCHG]);
	return uptime_s;
}

/* A server that is up again was down before. HAProxy counts how often, and for how long in all: of several outages each can have been the
 * longest. One that began and ended in the same second counts as 0s. */
static void state_read_add_downtime(const struct state_reader *r, const struct hap_row *row,
				    const char *node)
{
	int64_t times = row->numbers[HAP_CHKDOWN];
	int64_t down_ms = row->numbers[HAP_DOWNTIME] * 1000;
	if (times < 1 || down_ms < 0 || down_ms > INT32_MAX)
		return;
	struct reported_event *event = state_read_add_proxy(
		r, row, row->type == HAP_SERVER ? TIMELINE_SERVER_DOWN : TIMELINE_BACKEND_DOWN,
		node);
	int64_t last_ms = down_ms / times;
	event->at_ms -= row->numbers[HAP_LASTCHG] * 1000 + last_ms;
	event->earlier_ms = (int32_t)(down_ms - last_ms + 1000);
	event->later_ms = times > 1 ? (int32_t)last_ms : 0;
}

/* The cluster of one HAProxy alone, whose proxies are its rows. */
static struct cluster *state_read_join(struct section *haproxy)
{
	struct snapshot *snapshot = snapshot_new(1);
	snapshot->sources[0] = (struct snapshot_source){ .name = "haproxy",
							 .kind = "file",
							 .section_kind = SECTION_HAPROXY,
							 .section = section_ref(haproxy) };
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}

/* Without a reading before, HAProxy still knows when the state of each row changed last. */
static void state_read_last_changes(struct state_reader *r, struct section *section,
				    const char *node)
{
	const struct haproxy *now = section->data.haproxy;
	struct cluster *cluster = state_read_join(section);
	int64_t uptime_s = state_read_uptime(r, now);
	r->gap_ms = INT64_MAX;
	for (size_t i = 0; i < now->row_count; i++) {
		const struct hap_row *row = &now->rows[i];
		int64_t since_s = row->numbers[HAP_LASTCHG];
		enum timeline_kind kind = change_row_kind(row);
		if (kind == TIMELINE_KIND_COUNT || since_s < 0 || since_s >= uptime_s - START_S ||
		    cluster->proxies[i].standby != STANDBY_NONE)
			continue;
		state_read_add_row(r, row, kind, node);
		if (kind == TIMELINE_SERVER_UP || kind == TIMELINE_BACKEND_UP)
			state_read_add_downtime(r, row, node);
	}
	cluster_free(cluster);
}

/* Adds the servers of one reading that the other does not have: a reload can remove some. */
static void state_read_add_missing(struct state_reader *r, const struct haproxy *in,
				   const struct haproxy *other, enum row_edit edit,
				   const char *node)
{
	struct hap_finder finder = { .rows = other->rows, .count = other->row_count };
	for (size_t i = 0; i < in->row_count; i++) {
		/* hap_find() is fast if it is asked for the rows in their order, so do not skip any. */
		const struct hap_row *row = &in->rows[i];
		if (hap_find(&finder, row) != NULL)
			continue;
		const struct row_change change =
			edit == ROW_ADDED ? compare_row(NULL, row) : compare_row(row, NULL);
		if (change.kind != TIMELINE_KIND_COUNT)
			state_read_add_proxy(r, row, change.kind, node);
	}
	hap_finder_done(&finder);
}

/* Two states of one HAProxy. Their rows are compared in order, but some may be skipped. */
struct row_comparison {
	const struct haproxy *now;
	const char *node;
	int64_t elapsed_s; /* the age of the old rows */
	struct role_tally tally;
};

static void state_read_add_role(const struct state_reader *r, struct role_change role,
				const char *node)
{
	if (role.row != NULL)
		state_read_add_proxy(r, role.row, role.kind, node)->text = role.text;
}

static void state_read_end_backend(const struct state_reader *r, struct row_comparison *rows)
{
	state_read_add_role(r, role_change_conclude(&rows->tally, rows->now, r->reported->arena),
			    rows->node);
}

/* `old` is NULL for a new row. */
static void state_read_compare_row(const struct state_reader *r, struct row_comparison *rows,
				   const struct hap_row *old, const struct hap_row *row)
{
	const struct cluster_service *service =
		r->watcher == NULL ? NULL : r->watcher->find_roles(r->watcher->user, row->proxy);
	struct role_change role;
	if (service != rows->tally.service)
		state_read_end_backend(r, rows);
	role_change_tally(&rows->tally, service, old, row, rows->elapsed_s);
	if (role_change_find(service, old, row, r->reported->arena, &role)) {
		state_read_add_role(r, role, rows->node);
		return;
	}
	const struct row_change change = compare_row(old, row);
	if (change.edit == ROW_NEW_STATE && change.kind != TIMELINE_KIND_COUNT)
		state_read_add_row(r, row, change.kind, rows->node);
}

/* Returns how many rows both readings have. */
static size_t state_read_compare_rows(struct state_reader *r, const struct haproxy *before,
				      const struct haproxy *now, const char *node)
{
	size_t known = 0;
	struct row_comparison rows = { .now = now, .node = node, .elapsed_s = r->gap_ms / 1000 };
	struct hap_finder finder = { .rows = before->rows, .count = before->row_count };
	for (size_t i = 0; i < now->row_count; i++) {
		const struct hap_row *row = &now->rows[i];
		const struct hap_row *old = hap_find(&finder, row);
		state_read_compare_row(r, &rows, old, row);
		known += old != NULL;
	}
	state_read_end_backend(r, &rows);
	hap_finder_done(&finder);
	return known;
}

static const char *state_read_haproxy_node(const struct haproxy *now,
					   const struct saved_document *document)
{
	const char *colon = strchr(document->source, ':'); /* "haproxy:NAME" */
	if (now->info != NULL && now->info->node != NULL)
		return now->info->node;
	return text_or(document->node, colon == NULL ? document->source : colon + 1);
}

static void state_read_haproxy(struct state_reader *r, const struct haproxy *before,
			       struct section *section, const struct saved_document *document)
{
	const struct haproxy *now = section->data.haproxy;
	const char *node = state_read_haproxy_node(now, document);
	if (before == NULL) {
		state_read_last_changes(r, section, node);
		return;
	}
	size_t known = state_read_compare_rows(r, before, now, node);
	if (before->row_count == 0 || now->row_count == 0 ||
	    (known == before->row_count && known == now->row_count))
		return;
	state_read_add_missing(r, before, now, ROW_REMOVED, node);
	state_read_add_missing(r, now, before, ROW_ADDED, node);
}

static const char *state_read_node_name(const struct state_reader *r, const struct coro_node *node)
{
	char id[24];
	snprintf(id, sizeof(id), "%" PRId64, node->id);
	const char *name = text_or(reported_node_by_id(r->reported, id),
				   reported_text(r->reported, node->name));
	return name != NULL ? name : arena_printf(r->reported->arena, "node %s", id);
}

static void state_read_add_link(void *user, const struct corosync *now,
				const struct coro_link *link, const struct coro_node *peer)
{
	const struct state_reader *r = user;
	const struct coro_node *here = corosync_local_node(now);
	struct reported_event *event = state_read_add_event(
		r, link->connected == 1 ? TIMELINE_LINK_UP : TIMELINE_LINK_DOWN,
		here == NULL ? NULL : state_read_node_name(r, here));
	reported_set_link(r->reported, event,
			  arena_printf(r->reported->arena, "%" PRId32, link->id),
			  peer == NULL ? NULL : state_read_node_name(r, peer), NULL);
}

/* Corosync's tools name only nodes that are there: remember the names. */
static void state_read_corosync(struct state_reader *r, const struct corosync *before,
				const struct corosync *now)
{
	for (size_t i = 0; i < now->node_count; i++) {
		const struct coro_node *node = &now->nodes[i];
		if (node->name != NULL)
			reported_learn_node(r->reported,
					    arena_printf(r->reported->arena, "%" PRId64, node->id),
					    reported_text(r->reported, node->name));
	}
	if (before != NULL)
		state_read_add_quorum(r, compare_quorum(before->quorate, now->quorate));
	corosync_compare_links(before, now, state_read_add_link, r);
}

static struct last *state_read_find_last(struct state_reader *r,
					 const struct saved_document *document)
{
	VEC_FOREACH (struct last, last, &r->lasts) {
		if (last->form == document->form && strcmp(last->name, document->source) == 0 &&
		    same_or_none(last->node, document->node))
			return last;
	}
	VEC_ADD(&r->lasts, struct last, .form = document->form, .node = document->node,
		.name = document->source);
	return vec_last(&r->lasts, sizeof(struct last));
}

struct state_reader *state_reader_new(struct reported *reported,
				      const struct state_watcher *watcher, const struct zone *zone)
{
	struct state_reader *reader = xcalloc(1, sizeof(*reader));
	reader->watcher = watcher;
	reader->zone = zone;
	reader->reported = reported;
	return reader;
}

void state_reader_free(struct state_reader *reader)
{
	if (reader == NULL)
		return;
	VEC_FOREACH (struct last, last, &reader->lasts) {
		next_status_free(last->status);
		section_unref(last->section);
	}
	vec_done(&reader->lasts);
	map_done(&reader->operations);
	free(reader);
}

static struct source state_read_source(const struct state_reader *r,
				       const struct saved_document *document)
{
	struct source from = {
		.kind = SOURCE_FILE,
		.section = SECTION_PACEMAKER,
		.name = document->source,
		.spec = "",
		.zone = r->zone,
	};
	if (document->form == SAVED_COROSYNC)
		from.section = SECTION_COROSYNC;
	if (document->form == SAVED_HAPROXY) {
		from.section = SECTION_HAPROXY;
		from.instance = document->source;
	}
	return from;
}

/* Parses a document. NULL with `err` if it is damaged. */
static struct section *state_read_parse(struct last *last, const struct source *from,
					const char *text, size_t len, struct error *err)
{
	if (last->form != SAVED_STATUS)
		return collector_parse(collector_for(from->section), from, text, len, NULL, err);
	if (last->status == NULL)
		last->status = next_status_new();
	return section_ref(next_status_read(last->status, from, text, len, err));
}

/* Makes a document the one that is being read, and the last of its source. */
static void state_read_advance(struct state_reader *r, struct last *last,
			       const struct saved_document *document, uint32_t source,
			       int64_t seen_ms)
{
	const bool is_first = last->section == NULL;
	r->at_ms = document->at_ms;
	r->gap_ms = is_first ? 0 : document->at_ms - last->at_ms;
	r->unseen_ms = is_first || seen_ms <= last->at_ms ? r->gap_ms : document->at_ms - seen_ms;
	r->source = source;
	last->source = source;
	last->at_ms = document->at_ms;
}

bool state_reader_read_changes(struct state_reader *r, const struct saved_history *saved,
			       uint32_t source, int64_t seen_ms)
{
	const struct saved_document *document = &saved->documents[source];
	struct last *last = state_read_find_last(r, document);
	struct bytes changes = { 0 };
	struct vec replaced = { 0 };
	const bool ok = last->table.section != NULL &&
			saved_history_read_changes(saved, last->source, source, &changes) &&
			next_haproxy_apply(&last->table, &changes,
					   document->at_ms / 1000 - last->at_ms / 1000, &replaced);
	bytes_done(&changes);
	if (!ok)
		return false;
	r->is_fenced = false;
	if (r->watcher != NULL)
		r->watcher->take_rows(r->watcher->user, source, last->section, &replaced);
	state_read_advance(r, last, document, source, seen_ms);
	/* The replaced rows have already been aged. */
	struct row_comparison rows = { .now = last->section->data.haproxy };
	rows.node = state_read_haproxy_node(rows.now, document);
	VEC_FOREACH (const struct replaced_row, row, &replaced)
		state_read_compare_row(r, &rows, &row->before, row->now);
	state_read_end_backend(r, &rows);
	vec_done(&replaced);
	return true;
}

bool state_read_is_utc(int64_t local_ms, int64_t at_ms)
{
	return llabs(local_ms - at_ms) < SKEW_MS;
}

/* Finds how far the times of a status are ahead of UTC. section.zoneless_ms cannot tell: it is unset
 * if pacemakerd's time has a zone, and outdated if the status was updated in place. */
static bool state_read_find_offset(const struct pacemaker *status, int64_t at_ms,
				   int64_t *offset_ms)
{
	const struct stamp *updated = &status->summary.last_update;
	int64_t local_ms;
	if (updated->ms != CLOCK_UNKNOWN || !clock_parse(updated->text, &zone_utc, &local_ms))
		return false;
	*offset_ms = 0;
	return state_read_is_utc(local_ms, at_ms) || time_zones_offset(local_ms, at_ms, offset_ms);
}

bool state_reader_read(struct state_reader *r, const struct saved_document *document,
		       int64_t seen_ms, const char *text, size_t len, uint32_t source,
		       struct error *err)
{
	struct last *last = state_read_find_last(r, document);
	struct source from = state_read_source(r, document);
	if (document->form == SAVED_STATUS)
		r->changed = 0;
	/* HAProxy has many rows: the answer before shows how much memory they need. */
	const bool is_watched_table = document->form == SAVED_HAPROXY && seen_ms != CLOCK_UNKNOWN;
	if (is_watched_table)
		from.last = last->section;
	struct section *section = state_read_parse(last, &from, text, len, err);
	if (section == NULL)
		return false;
	if (is_watched_table)
		next_haproxy_begin(&last->table, section);
	r->has_offset =
		document->form == SAVED_STATUS &&
		state_read_find_offset(section->data.pacemaker, document->at_ms, &r->offset_ms);
	r->is_fenced = document->form == SAVED_STATUS && section->data.pacemaker->fencing_count > 0;
	if (r->watcher != NULL)
		r->watcher->take(r->watcher->user, source, section,
				 last->status == NULL ? NULL : next_status_news(last->status));
	if (document->form == SAVED_STATUS && pcmk_is_starting(section->data.pacemaker)) {
		/* The next status would list only its changes from this one, whose operations are not read. */
		next_status_free(last->status);
		last->status = NULL;
		r->has_restarted = true;
		section_unref(section);
		return true;
	}
	const struct section *before = last->section;
	state_read_advance(r, last, document, source, seen_ms);
	if (document->form == SAVED_STATUS)
		state_read_pacemaker(r, before == NULL ? NULL : before->data.pacemaker,
				     section->data.pacemaker, next_status_news(last->status));
	else if (document->form == SAVED_COROSYNC)
		state_read_corosync(r, before == NULL ? NULL : before->data.corosync,
				    section->data.corosync);
	else
		state_read_haproxy(r, before == NULL ? NULL : before->data.haproxy, section,
				   document);
	r->has_restarted = r->has_restarted && document->form != SAVED_STATUS;
	section_unref(last->section);
	last->section = section;
	return true;
}
