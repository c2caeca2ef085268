/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/channel_wire.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/same.h"
#include "engine/node_hosts.h"
#include "model/application.h"
#include "model/cluster.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"
#include "model/tri.h"

#define SUBJECT_SIZE 2048

struct opinions {
	enum section_kind section;
	struct query_scheduler *scheduler;
	bool sudo;
	char subject[SUBJECT_SIZE]; /* of all pollers: node_tools_list_sockets(), or CHANNEL_PING */
	struct query_lane *queries; /* one for each host */
	bool wanted; /* false: not asked yet */
	bool misses_live_node; /* see opinions_misses_live_node() */
	bool adds_peers; /* it may log in to nodes that are not configured, and has not yet */
	unsigned rounds; /* snapshot.view_rounds */
	int64_t wanted_ms; /* monotonic: since when they are wanted */
};

/* `host` is borrowed; NULL: this one. `node`: the node that it must be; NULL: any. */
static void opinions_set_source(struct opinions *opinions, struct query *query,
				const char *const *host, const char *node)
{
	struct source source = { .kind = SOURCE_LOCAL,
				 .section = opinions->section,
				 .name = query->target,
				 .spec = host == NULL ? "local" : *host,
				 .subject = opinions->subject,
				 .node = node,
				 .sudo = opinions->sudo };
	if (host != NULL)
		source_set_host(&source, host, opinions->scheduler->polling.gate);
	query_set_source(query, &source, true);
	query_want(query, opinions->wanted);
}

struct opinions *opinions_new(const struct cluster_settings *cluster, enum section_kind section,
			      bool here, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .size = sizeof(struct query) };
	struct opinions *opinions = xcalloc(1, sizeof(*opinions));
	const enum query_id view = scheduler->polling.once ? QUERY_OPINION_ROUND : QUERY_OPINION;
	struct query_lane *lane = query_open_lane(
		scheduler, section == SECTION_TOOLS ? QUERY_TOOLS : view, &ops, NULL);
	opinions->scheduler = scheduler;
	opinions->queries = lane;
	opinions->sudo = cluster->pacemaker.sudo;
	opinions->section = section;
	opinions->wanted = section != SECTION_TOOLS && !scheduler->polling.once;
	if (here && (node_hosts_login(cluster, 0) != NULL || section == SECTION_TOOLS))
		opinions_set_source(opinions, query_new(lane, "this node"), NULL, NULL);
	/* A host may be listed with several users. */
	const char *const *host;
	for (size_t i = 0; (host = node_hosts_login(cluster, i)) != NULL; i++) {
		if (query_find(lane, host_name(*host)) == NULL)
			opinions_set_source(opinions, query_new(lane, host_name(*host)), host,
					    NULL);
	}
	return opinions;
}

/* Only the other end of a broken DRBD link knows whether there is a split brain. */
static bool opinions_needs_peer(const struct node_tools *tools)
{
	for (size_t i = 0; i < tools->drbd_count; i++) {
		for (size_t k = 0; k < tools->drbd[i].peer_count; k++) {
			if (!same_text(tools->drbd[i].peers[k].connection, "Connected"))
				return true;
		}
	}
	return false;
}

static bool opinions_has_host(const struct opinions *opinions, const char *node)
{
	QUERY_FOREACH (struct query, query, opinions->queries) {
		const char *host = poller_get_source(query->poller)->host;
		const struct section *section = poller_section(query->poller);
		const char *name = section == NULL ? NULL : section->data.tools->node;
		if ((name != NULL && host_is_same(name, node)) ||
		    (host != NULL && host_is_same(host_name(host), node)))
			return true;
	}
	return false;
}

/* Adds the online nodes that no host stands for. The gate checks that the host of that name is this node. */
static void opinions_add_peers(struct opinions *opinions, const struct pacemaker *pacemaker)
{
	opinions->adds_peers = false;
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		const struct pcmk_node *node = &pacemaker->nodes[i];
		if (node->type != PCMK_NODE_MEMBER || node->online != TRI_TRUE ||
		    node->name == NULL || !host_check(node->name, strlen(node->name), NULL) ||
		    opinions_has_host(opinions, node->name))
			continue;
		struct query *query = query_new(opinions->queries, node->name);
		opinions_set_source(opinions, query, &query->target, query->target);
	}
}

static void opinions_add_needed_peers(struct opinions *opinions, const struct snapshot *snapshot)
{
	bool needed = false;
	QUERY_FOREACH (struct query, query, opinions->queries) {
		const struct section *section = poller_section(query->poller);
		needed |= section != NULL && opinions_needs_peer(section->data.tools);
	}
	for (size_t i = 0; needed && opinions->adds_peers && i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section != NULL && section->kind == SECTION_PACEMAKER)
			opinions_add_peers(opinions, section->data.pacemaker);
	}
}

void opinions_allow_peers(struct opinions *opinions)
{
	if (opinions != NULL)
		opinions->adds_peers = true;
}

static bool opinions_is_connected(const struct opinions *opinions, const char *node)
{
	QUERY_FOREACH (const struct query, query, opinions->queries) {
		const char *host = poller_get_source(query->poller)->host;
		if (node != NULL && host != NULL && host_is_same(query->target, node))
			return io_host_is_up(opinions->scheduler->polling.io, host);
	}
	return false;
}

/* Whether a node is offline although holter is logged in to it. Its own corosync may know why. */
static bool opinions_misses_live_node(const struct opinions *opinions,
				      const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section == NULL || section->kind != SECTION_PACEMAKER)
			continue;
		for (size_t n = 0; n < section->data.pacemaker->node_count; n++) {
			const struct pcmk_node *node = &section->data.pacemaker->nodes[n];
			if (node->type == PCMK_NODE_MEMBER && node->online == TRI_FALSE &&
			    opinions_is_connected(opinions, node->name))
				return true;
		}
	}
	return false;
}

/* The script succeeds even if its tools are refused, so it takes sudo once Pacemaker has needed it. */
static void opinions_follow_sudo(struct opinions *opinions, const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER && source->status.by_sudo)
			opinions->sudo = true;
	}
	if (!opinions->sudo)
		return;
	QUERY_FOREACH (struct query, query, opinions->queries)
		poller_use_sudo(query->poller);
}

static bool opinions_expects_daemons(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY && source->status.state != FETCH_OFF)
			return true;
	}
	return false;
}

static void opinions_want(struct opinions *opinions)
{
	opinions->wanted = true;
	opinions->wanted_ms = clock_mono_ms();
	QUERY_FOREACH (struct query, query, opinions->queries)
		query_want(query, 1);
}

static bool opinions_lacks_member(const struct pacemaker *pacemaker)
{
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		const struct pcmk_node *node = &pacemaker->nodes[i];
		if (node->type == PCMK_NODE_MEMBER &&
		    (node->online != TRI_TRUE || node->unclean == TRI_TRUE))
			return true;
	}
	return false;
}

/* Nodes that are online have joined one DC, so a single reading compares views only if one is not. */
static void opinions_begin_rounds(struct opinions *opinions, const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count && opinions->queries->count > 1; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_PACEMAKER || source->status.state != FETCH_OK ||
		    !opinions_lacks_member(source->section->data.pacemaker))
			continue;
		opinions_follow_sudo(opinions, snapshot);
		opinions_want(opinions);
		opinions->rounds = 1;
	}
}

void opinions_query_again(struct opinions *opinions)
{
	opinions->rounds++;
	QUERY_FOREACH (struct query, query, opinions->queries) {
		if (query->status.state == FETCH_OK)
			query_repeat(query, 0);
	}
}

static void opinions_follow(void *asked, const struct snapshot *snapshot)
{
	struct opinions *opinions = asked;
	if (opinions->section != SECTION_TOOLS) {
		snprintf(opinions->subject, sizeof(opinions->subject), "%s",
			 opinions_expects_daemons(snapshot) ? "" : CHANNEL_PING);
		if (!opinions->wanted)
			opinions_begin_rounds(opinions, snapshot);
		return;
	}
	opinions_follow_sudo(opinions, snapshot);
	node_tools_list_sockets(snapshot, opinions->subject, sizeof(opinions->subject));
	opinions->misses_live_node = opinions_misses_live_node(opinions, snapshot);
	if (!opinions->wanted && (opinions->misses_live_node || node_tools_are_wanted(snapshot)))
		opinions_want(opinions);
}

static bool opinions_is_replica_behind(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		for (size_t k = 0; a->agent == AGENT_DRBD && k < a->part_count; k++) {
			const struct application_node *part = &a->nodes[a->parts[k]];
			if (part->out_of_sync || part->copy == COPY_BUSY)
				return true;
		}
	}
	return false;
}

/* Pacemaker reports neither DRBD's reconnect nor the end of its resync, so the tools run more often until then. */
static void opinions_joined(void *asked, const struct cluster *cluster)
{
	const struct opinions *opinions = asked;
	if (opinions->section != SECTION_TOOLS)
		return;
	const bool is_behind = opinions_is_replica_behind(cluster);
	QUERY_FOREACH (struct query, query, opinions->queries)
		poller_set_looked_at(query->poller, is_behind || opinions->misses_live_node);
}

bool opinions_are_read_since(const struct opinions *opinions, int64_t since_mono_ms)
{
	if (opinions == NULL || clock_mono_ms() - MAX(since_mono_ms, opinions->wanted_ms) >=
					query_patience_ms(opinions->scheduler, QUERY_TOOLS))
		return true;
	size_t ended = 0;
	QUERY_FOREACH (struct query, query, opinions->queries) {
		const bool is_read =
			query->answer != NULL && query->answer->begun_mono_ms >= since_mono_ms;
		if (is_read && !opinions_needs_peer(query->answer->data.tools))
			return true;
		ended += query->status.tried_mono_ms >= since_mono_ms || !query_is_pending(query);
	}
	return ended == opinions->queries->count;
}

static void opinions_publish(void *asked, struct snapshot *snapshot)
{
	struct opinions *opinions = asked;
	struct snapshot_source *sources;
	if (!opinions->wanted)
		return;
	/* The snapshot that shows a broken link also shows that the peers have not responded yet. */
	if (opinions->adds_peers)
		opinions_add_needed_peers(opinions, snapshot);
	if (opinions->section == SECTION_TOOLS) {
		snapshot_add_tools(snapshot, opinions->queries->count);
		sources = snapshot->tools;
	} else {
		snapshot_add_opinions(snapshot, opinions->queries->count);
		sources = snapshot->opinions;
		snapshot->view_rounds = opinions->rounds;
	}
	QUERY_FOREACH (struct query, query, opinions->queries)
		*sources++ = poller_source(query->poller);
}

const struct follow_up_kind opinions_follow_up = {
	.publish = opinions_publish,
	.follow = opinions_follow,
	.joined = opinions_joined,
	.free = free,
};
