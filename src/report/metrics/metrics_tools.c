/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* DRBD and SBD with the names of ha_cluster_exporter, from their tools on each node. The exporter runs on every node; here the label `node`
 * names the volume's node. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/node_tools.h"
#include "model/profile_agents.h"
#include "report/metrics/metric_family.h"

#define DISK_SIZE 32

/* Returns the output of the tools on node `i`, or NULL. */
static const struct node_tools *metrics_tools_output(const struct world_cluster *wc, size_t i)
{
	const struct section *section = wc->snapshot->tools[i].section;
	return section == NULL ? NULL : section->data.tools;
}

/* SBD. */

/* Whether all nodes that were asked can read a device; unknown if none could find out. */
static int8_t metrics_tools_is_readable(const struct world_cluster *wc, const char *device)
{
	int8_t read = TRI_UNKNOWN;
	for (size_t i = 0; i < wc->snapshot->tool_count; i++) {
		const struct node_tools *t = metrics_tools_output(wc, i);
		for (size_t k = 0; t != NULL && k < t->sbd_count; k++) {
			if (strcmp(t->sbd[k].path, device) == 0 && read != TRI_FALSE &&
			    t->sbd[k].readable != TRI_UNKNOWN)
				read = t->sbd[k].readable;
		}
	}
	return read;
}

static void metrics_tools_put_device(struct metrics *m, const char *device, bool healthy)
{
	metrics_put(m, 1,
		    METRIC_LABELS({ "device", device },
				  { "status", healthy ? "healthy" : "unhealthy" }));
}

/* Whether a resource of this id runs, and none has failed: its agent monitors the device. */
static bool metrics_tools_is_healthy(const struct pacemaker *p, const char *id)
{
	bool runs = false;
	for (size_t i = 0; p != NULL && i < p->resource_count; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		if (!pcmk_is_leaf(r) || strcmp(r->id, id) != 0)
			continue;
		if (r->failed == TRI_TRUE)
			return false;
		runs |= pcmk_is_running(r) == TRI_TRUE;
	}
	return runs;
}

/* Writes the devices of a fencing resource. If no node was asked about a device, it is as healthy as the agent. */
static void metrics_tools_put_devices(struct metrics *m, const struct world_cluster *wc,
				      const struct cib_resource *r)
{
	const char *devices = cib_value(&r->parameters, "devices");
	if (devices == NULL)
		devices = cib_value(&r->parameters, "sbd_device");
	if (!cib_is_fencing(r) || devices == NULL || !profile_agents_has(r->type, AGENT_SBD))
		return;
	while (*(devices += strspn(devices, ",; ")) != '\0') {
		char device[256];
		size_t len = strcspn(devices, ",; ");
		snprintf(device, sizeof(device), "%.*s", (int)len, devices);
		if (metrics_tools_is_readable(wc, device) == TRI_UNKNOWN)
			metrics_tools_put_device(
				m, device, metrics_tools_is_healthy(wc->cluster->pacemaker, r->id));
		devices += len;
	}
}

static void metrics_tools_put_sbd(struct metrics *m, const struct world_cluster *wc)
{
	const struct cib *cib = wc->cluster->cib;
	for (size_t i = 0; i < wc->snapshot->tool_count; i++) {
		const struct node_tools *t = metrics_tools_output(wc, i);
		for (size_t k = 0; t != NULL && k < t->sbd_count; k++) {
			int8_t readable = metrics_tools_is_readable(wc, t->sbd[k].path);
			if (readable != TRI_UNKNOWN)
				metrics_tools_put_device(m, t->sbd[k].path, readable == TRI_TRUE);
		}
	}
	for (size_t i = 0; cib != NULL && i < cib->resource_count; i++)
		metrics_tools_put_devices(m, wc, &cib->resources[i]);
}

static void metrics_tools_put_sbd_timeouts(struct metrics *m, const struct world_cluster *wc)
{
	for (size_t i = 0; i < wc->snapshot->tool_count; i++) {
		const struct node_tools *t = metrics_tools_output(wc, i);
		for (size_t k = 0; t != NULL && k < t->sbd_count; k++) {
			const struct sbd_device *device = &t->sbd[k];
			metrics_put_known(
				m, device->watchdog_s,
				METRIC_LABELS({ "device", device->path }, { "type", "watchdog" }));
			metrics_put_known(
				m, device->msgwait_s,
				METRIC_LABELS({ "device", device->path }, { "type", "msgwait" }));
		}
	}
}

/* DRBD. */

/* Values of a volume besides its counts. */
enum { VOLUME_ITSELF = DRBD_COUNT_COUNT, VOLUME_QUORUM, VOLUME_IN_SYNC };

struct drbd_family {
	const char *name;
	const char *help;
	bool of_peer; /* about the volume of a peer, not the node's own */
	int value; /* enum drbd_count, or one of the above */
};

static void metrics_tools_put_resource(struct metrics *m, const struct node_tools *t,
				       const struct drbd_volume *v)
{
	char disk[DISK_SIZE];
	const struct drbd_resource *r = &t->drbd[v->resource];
	metrics_put(m, 1,
		    METRIC_LABELS({ "disk_state", metrics_lower(v->disk, disk, sizeof(disk)) },
				  { "node", t->node }, { "resource", r->name }, { "role", r->role },
				  { "volume", metrics_number(m, v->number) }));
}

static void metrics_tools_put_connection(struct metrics *m, const struct node_tools *t,
					 const struct drbd_volume *v)
{
	char disk[DISK_SIZE];
	const struct drbd_resource *r = &t->drbd[v->resource];
	const struct drbd_peer *peer = &r->peers[v->peer];
	metrics_put(m, 1,
		    METRIC_LABELS({ "node", t->node },
				  { "peer_disk_state", metrics_lower(v->disk, disk, sizeof(disk)) },
				  { "peer_node_id", metrics_number(m, peer->id) },
				  { "peer_role", peer->role }, { "resource", r->name },
				  { "volume", metrics_number(m, v->number) }));
}

/* Writes a number of a volume or of its connection, unless it is negative. */
static void metrics_tools_put_number(struct metrics *m, const struct node_tools *t,
				     const struct drbd_volume *v, double value)
{
	const struct drbd_resource *r = &t->drbd[v->resource];
	const char *volume = metrics_number(m, v->number);
	if (value < 0)
		return;
	if (v->peer == -1)
		metrics_put(m, value,
			    METRIC_LABELS({ "node", t->node }, { "resource", r->name },
					  { "volume", volume }));
	else
		metrics_put(
			m, value,
			METRIC_LABELS({ "node", t->node },
				      { "peer_node_id", metrics_number(m, r->peers[v->peer].id) },
				      { "resource", r->name }, { "volume", volume }));
}

static void metrics_tools_put_drbd(struct metrics *m, const struct world_cluster *wc)
{
	const struct drbd_family *family = m->of;
	for (size_t i = 0; i < wc->snapshot->tool_count; i++) {
		const struct node_tools *t = metrics_tools_output(wc, i);
		for (size_t k = 0; t != NULL && k < t->volume_count; k++) {
			const struct drbd_volume *v = &t->volumes[k];
			if ((v->peer != -1) != family->of_peer)
				continue;
			if (family->value == VOLUME_QUORUM)
				metrics_tools_put_number(m, t, v, v->quorum);
			else if (family->value == VOLUME_IN_SYNC)
				metrics_tools_put_number(m, t, v, v->in_sync);
			else if (family->value != VOLUME_ITSELF)
				metrics_tools_put_number(m, t, v, (double)v->counts[family->value]);
			else if (family->of_peer)
				metrics_tools_put_connection(m, t, v);
			else
				metrics_tools_put_resource(m, t, v);
		}
	}
}

static const struct drbd_family drbd[] = {
	{ "resources", "A DRBD volume on a node; always 1", false, VOLUME_ITSELF },
	{ "written", "KiB written to disk", false, DRBD_WRITTEN },
	{ "read", "KiB read from disk", false, DRBD_READ },
	{ "al_writes", "Activity log writes", false, DRBD_AL_WRITES },
	{ "bm_writes", "Bitmap writes", false, DRBD_BM_WRITES },
	{ "upper_pending", "Requests that DRBD has not yet completed", false, DRBD_UPPER_PENDING },
	{ "lower_pending", "Requests that the backing disk has not yet completed", false,
	  DRBD_LOWER_PENDING },
	{ "quorum", "Whether the volume has DRBD quorum", false, VOLUME_QUORUM },
	{ "connections", "A peer's volume, as seen from this node; always 1", true, VOLUME_ITSELF },
	{ "connections_sync", "Percentage of the volume that is in sync with the peer", true,
	  VOLUME_IN_SYNC },
	{ "connections_received", "KiB received from the peer", true, DRBD_RECEIVED },
	{ "connections_sent", "KiB sent to the peer", true, DRBD_SENT },
	{ "connections_pending", "Requests that the peer has not yet acknowledged", true,
	  DRBD_PENDING },
	{ "connections_unacked", "Requests from the peer that this node has not yet acknowledged",
	  true, DRBD_UNACKED },
};

void metrics_tools(struct metrics *m)
{
	metrics_family(m, "ha_cluster_sbd_devices",
		       "An SBD disk and whether the nodes can read it; always 1",
		       metrics_tools_put_sbd, NULL);
	metrics_family(m, "ha_cluster_sbd_timeouts", "Timeouts of an SBD disk, in seconds",
		       metrics_tools_put_sbd_timeouts, NULL);
	for (size_t i = 0; i < ARRAY_SIZE(drbd); i++) {
		char name[64];
		snprintf(name, sizeof(name), "ha_cluster_drbd_%s", drbd[i].name);
		metrics_family(m, name, drbd[i].help, metrics_tools_put_drbd, &drbd[i]);
	}
}
