/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Dates the start of a live outage by the first sign that any source had of it. */

#include "diagnosis/incidents/outage_start.h"

#include <sys/param.h>

#include "base/attr.h"
#include "base/same.h"
#include "diagnosis/changes/request_meters.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/network/network.h"

/* Successes have stopped once two that were due have not come, and a poll has had time to show that. */
#define MISSED_SUCCESSES 2
#define MISSED_LAG_MS    1000

/* A sign is confirmed within this time, or it had another reason, such as clients that paused. */
#define SIGN_MS 30000

/* Each of the next four returns a time, or 0. */

/* A resource was still running at the monitor before the one that failed. */
static int64_t outage_start_find_last_monitor(const struct path *path, uint32_t service)
{
	const struct hop *root = path_hop(path, path_root_cause(path, service));
	const struct pacemaker *status = path->cluster->pacemaker;
	int64_t found_ms = 0;
	for (size_t i = 0; root->kind == HOP_RESOURCE && i < status->failure_count; i++) {
		const struct pcmk_failure *failure = &status->failures[i];
		if (failure->interval_ms > 0 &&
		    same_text(failure->resource, status->resources[root->at].id))
			found_ms = MAX(found_ms, failure->last_change.ms - failure->exec_ms -
							 failure->interval_ms);
	}
	return found_ms;
}

static int64_t outage_start_by_requests(const struct incident_update *update, const char *service,
					uint32_t hop)
{
	const struct path *path = update->problems->path;
	const struct request_meter_signs *signs =
		request_meters_find_signs(update->history, service);
	if (signs->served_ms == 0 || !incident_is_within(update, signs->served_ms, SIGN_MS))
		return 0;
	const struct recent_requests *usual =
		&request_meters_find(update->history, HAP_BACKEND, service)->series.successes;
	const double wait_ms = MISSED_SUCCESSES * (usual->ms + 1) / MAX(usual->good, 1e-9);
	const int64_t due_ms = signs->served_ms + MISSED_LAG_MS + (int64_t)MIN(wait_ms, SIGN_MS);
	/* A backend that its clients reach counts each of them, so a lull there is their own. */
	const struct lulls *lulls = &signs->lulls;
	if (lulls->used_ms > signs->served_ms)
		return MAX(due_ms, lulls->to_ms);
	if (path_find_on_chain(path, hop, HOP_BACKEND) != PATH_NONE)
		return MAX(due_ms, signs->read_ms);
	const int64_t paused_ms = signs->served_ms + lulls_usual_ms(lulls);
	return MAX(MAX(due_ms, paused_ms), outage_start_find_last_monitor(path, hop));
}

/* Corosync's links fail long before its token times out. */
static int64_t outage_start_by_links(const struct live_incidents *before, const char *node)
{
	for (size_t i = 0; before != NULL && i < before->open_count; i++) {
		const struct problem *cause = &before->items[i].cause;
		if (cause->id == PROBLEM_LINK_ALL_DOWN && same_text(cause->subject, node))
			return cause->since_ms;
	}
	return 0;
}

static int64_t outage_start_by_root(const struct incident_update *update, uint32_t service)
{
	const struct path *path = update->problems->path;
	const uint32_t index = path_root_cause(path, service);
	const struct hop *root = path_hop(path, index);
	if (root->kind == HOP_NODE)
		return outage_start_by_links(update->before, path_node_name(path, index));
	if (root->kind == HOP_PROBE)
		return update->now_ms - network_of(path->cluster)->probes[root->at].failing_ms;
	if (root->kind != HOP_HAPROXY || root->fault != FAULT_NOT_RESPONDING ||
	    root->at == PATH_NONE)
		return 0;
	const struct fetch_status *status = &path->cluster->snapshot->sources[root->at].status;
	return status->confirmed_ms + status->interval_ms;
}

struct downtime_edge outage_start_find(const struct incident_update *update, const char *service)
{
	const uint32_t hop = path_service(update->problems->path, service);
	const int64_t served_ms = request_meters_find_signs(update->history, service)->served_ms;
	struct downtime_edge began = { MIN(update->last_ms, update->now_ms), update->now_ms };
	if (hop == PATH_NONE)
		return began;
	const int64_t signs_ms[] = {
		outage_start_by_requests(update, service, hop),
		outage_start_by_root(update, hop),
	};
	for (size_t i = 0; i < ARRAY_SIZE(signs_ms); i++) {
		/* A VIP can move to an HAProxy that already hangs. */
		if (signs_ms[i] > MAX(update->now_ms - SIGN_MS, 0))
			began.to_ms = MIN(began.to_ms, MAX(signs_ms[i], served_ms));
	}
	began.from_ms = MIN(began.from_ms, began.to_ms);
	return began;
}
