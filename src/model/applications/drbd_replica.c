/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judges a node's DRBD disk and connections from the output of drbdsetup. */

#include "model/applications/drbd_replica.h"

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/visibility.h"

/* What drbdsetup printed about the resource on one node. */
struct report {
	const struct app_node *from;
	const struct drbd_resource *resource;
	int64_t read_ms;
};

/* False: the source has no current report on the resource. */
static bool drbd_replica_read_report(const struct app *a, const struct snapshot_source *source,
				     struct report *out)
{
	if (!visibility_has_current_data(source))
		return false;
	const struct node_tools *tools = source->section->data.tools;
	*out = (struct report){
		.resource = FIND_BY(tools->drbd, tools->drbd_count, name, a->name),
		.read_ms = MAX(source->section->taken_wall_ms, source->status.confirmed_ms),
	};
	for (size_t i = 0; out->resource != NULL && tools->node != NULL && i < a->count; i++) {
		out->from = &a->nodes[i];
		if (host_is_same(tools->node, out->from->node->name))
			return app_is_running(out->from);
	}
	return false;
}

bool drbd_replica_has_report(const struct app *a, const struct app_node *n)
{
	const struct snapshot *snapshot = a->cluster->snapshot;
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		struct report report;
		if (drbd_replica_read_report(a, &snapshot->tools[i], &report) && report.from == n)
			return true;
	}
	return false;
}

/* A report from before the last start, promotion or demotion of an instance describes a state that is over. */
static bool drbd_replica_is_obsolete(const struct report *report, const struct app_node *n)
{
	return report->read_ms > 0 && report->read_ms < MAX(n->since_ms, report->from->since_ms);
}

static bool drbd_replica_is_named(const struct drbd_peer *peer, const struct app_node *n)
{
	size_t len = strcspn(n->node->name, ".");
	return strcspn(peer->name, ".") == len && strncasecmp(peer->name, n->node->name, len) == 0;
}

/* The reporting node's link to `to`, or NULL. An only peer need not have a node's name: DRBD 8.4 calls it "peer", and DRBD 9 uses
 * host names, which Pacemaker may not. */
static const struct drbd_peer *drbd_replica_find_link(const struct app *a,
						      const struct drbd_resource *resource,
						      const struct app_node *to)
{
	for (size_t i = 0; i < resource->peer_count; i++) {
		if (drbd_replica_is_named(&resource->peers[i], to))
			return &resource->peers[i];
	}
	if (resource->peer_count != 1)
		return NULL;
	for (size_t i = 0; i < a->count; i++) {
		if (drbd_replica_is_named(&resource->peers[0], &a->nodes[i]))
			return NULL;
	}
	return &resource->peers[0];
}

/* `link` may be NULL. */
static bool drbd_replica_is_resyncing(const struct drbd_peer *link)
{
	return link != NULL && link->replication != NULL &&
	       (strstr(link->replication, "Sync") != NULL ||
		text_has_prefix(link->replication, "WFBitMap"));
}

/* What is wrong with a disk. An UpToDate one proves nothing: a secondary that loses its link keeps that state. */
static enum drbd_replica_state drbd_replica_judge_disk(const char *disk,
						       const struct drbd_peer *link)
{
	if (text_is_choice("Diskless|Failed|Detaching", disk))
		return REPLICA_DISKLESS;
	if (text_is_choice("Attaching|Negotiating", disk))
		return REPLICA_RESYNCING;
	if (!text_is_choice("Inconsistent|Outdated|Consistent", disk))
		return REPLICA_UNKNOWN;
	if (drbd_replica_is_resyncing(link))
		return REPLICA_RESYNCING;
	/* Consistent data may be the newest: DRBD cannot tell until it connects. */
	return strcmp(disk, "Consistent") == 0 ? REPLICA_UNKNOWN : REPLICA_OUTDATED;
}

/* What the link between a replica and a primary says about the replica. */
static enum drbd_replica_state drbd_replica_judge_link(const char *disk,
						       const struct drbd_peer *link)
{
	if (link->connection == NULL)
		return REPLICA_UNKNOWN;
	if (strcmp(link->connection, "Connected") != 0)
		return REPLICA_DISCONNECTED;
	/* On a congested link, the primary stops sending its writes. */
	if (text_is_choice("Ahead|Behind", link->replication))
		return REPLICA_OUTDATED;
	return strcmp(disk, "UpToDate") == 0 ? REPLICA_IN_SYNC : REPLICA_UNKNOWN;
}

/* Adds what a report says about `n` and its link to `other`. */
static void drbd_replica_add(const struct app *a, const struct report *report,
			     const struct app_node *n, const struct app_node *other,
			     struct drbd_replica *replica)
{
	bool is_own = report->from == n;
	const struct drbd_peer *link =
		drbd_replica_find_link(a, report->resource, is_own ? other : n);
	if (link == NULL && !is_own)
		return;
	const char *disk = text_or(is_own ? report->resource->disk : link->disk, "DUnknown");
	bool is_connected = link != NULL && same_text(link->connection, "Connected");
	bool to_primary = other->role == PCMK_ROLE_PROMOTED;
	/* A link between two secondaries matters only while there is no primary. */
	bool matters = link != NULL && (to_primary || app_leader(a) == NULL);
	enum drbd_replica_state state = REPLICA_UNKNOWN;
	/* Without a connection, a node only remembers the state of its peer's disk. */
	if (is_own || is_connected)
		state = drbd_replica_judge_disk(disk, link);
	if (matters && to_primary) {
		enum drbd_replica_state linked = drbd_replica_judge_link(disk, link);
		state = MAX(state, linked);
	}
	if (matters && same_text(link->connection, "StandAlone"))
		state = REPLICA_STANDALONE;
	if (matters && link->split_brain)
		state = REPLICA_SPLIT_BRAIN;
	if (state == REPLICA_RESYNCING && drbd_replica_is_resyncing(link)) {
		replica->has_source = true;
		replica->done = link->done;
		replica->left_s = link->left_s;
	}
	if (state == REPLICA_UNKNOWN || state < replica->state)
		return;
	replica->state = state;
	replica->disk = disk;
	replica->read_ms = report->read_ms;
	replica->connection = link == NULL ? NULL : link->connection;
}

struct drbd_replica drbd_replica_find(const struct app *a, const struct app_node *n)
{
	const struct snapshot *snapshot = a->cluster->snapshot;
	struct drbd_replica replica = { .done = -1, .left_s = -1, .read_ms = -1 };
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		struct report report;
		if (!drbd_replica_read_report(a, &snapshot->tools[i], &report) ||
		    drbd_replica_is_obsolete(&report, n))
			continue;
		if (report.from != n) {
			drbd_replica_add(a, &report, n, report.from, &replica);
			continue;
		}
		replica.suspended = report.resource->suspended;
		for (size_t k = 0; k < a->count; k++) {
			const struct app_node *other = &a->nodes[k];
			if (other != n && app_is_running(other))
				drbd_replica_add(a, &report, n, other, &replica);
		}
	}
	/* A resync has one source: on the replica's other links, nothing is copied. */
	if (replica.state == REPLICA_OUTDATED && replica.has_source)
		replica.state = REPLICA_RESYNCING;
	return replica;
}
