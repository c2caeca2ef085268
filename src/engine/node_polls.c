/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Polls each node separately, for its own view of membership and quorum or for the output of tools
 * such as drbdsetup. */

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

struct node_polls {
	enum section_kind section;
	struct query_scheduler *scheduler;
	bool sudo;
	char subject[SUBJECT_SIZE]; /* of all pollers: node_tools_list_sockets(), or CHANNEL_PING */
	struct query_lane *queries; /* one for each host */
	bool wanted; /* false: not asked yet */
	bool misses_live_node; /* see node_polls_misses_live_node() */
	bool adds_peers; /* it may log in to nodes that are not configured, and has not yet */
	unsigned rounds; /* snapshot.view_rounds */
	int64_t wanted_ms; /* monotonic: since when they are wanted */
};

/* `host` is borrowed; NULL: this one. `node`: the node that it must be; NULL: any. */
static void node_polls_set_source(struct node_polls *polls, struct query *query,
				  const char *const *host, const char *node)
{
	struct source source = { .kind = SOURCE_LOCAL,
				 .section = polls->section,
				 .name = query->target,
				 .spec = host == NULL ? "local" : *host,
				 .subject = polls->subject,
				 .node = node,
				 .sudo = polls->sudo };
	if (host != NULL)
		source_set_host(&source, host, polls->scheduler->polling.gate);
	query_set_source(query, &source, true);
	query_want(query, polls->wanted);
}

struct node_polls *node_polls_new(const struct cluster_settings *cluster, enum section_kind section,
				  bool here, struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .size = sizeof(struct query) };
	struct node_polls *polls = xcalloc(1, sizeof(*polls));
	const enum query_id view =
		scheduler->polling.once ? QUERY_NODE_POLL_ROUND : QUERY_NODE_POLL;
	struct query_lane *lane = query_open_lane(
		scheduler, section == SECTION_TOOLS ? QUERY_TOOLS : view, &ops, NULL);
	polls->scheduler = scheduler;
	polls->queries = lane;
	polls->sudo = cluster->pacemaker.sudo;
	polls->section = section;
	polls->wanted = section != SECTION_TOOLS && !scheduler->polling.once;
	if (here && (node_hosts_login(cluster, 0) != NULL || section == SECTION_TOOLS))
		node_polls_set_source(polls, query_new(lane, "this node"), NULL, NULL);
	/* A host may be listed with several users. */
	const char *const *host;
	for (size_t i = 0; (host = node_hosts_login(cluster, i)) != NULL; i++) {
		if (query_find(lane, host_name(*host)) == NULL)
			node_polls_set_source(polls, query_new(lane, host_name(*host)), host, NULL);
	}
	return polls;
}

/* Only the other end of a broken DRBD link knows whether there is a split brain. */
static bool node_polls_needs_peer(const struct node_tools *tools)
{
	for (size_t i = 0; i < tools->drbd_count; i++) {
		for (size_t k = 0; k < tools->drbd[i].peer_count; k++) {
			if (!same_text(tools->drbd[i].peers[k].connection, "Connected"))
				return true;
		}
	}
	return false;
}

static bool node_polls_has_host(const struct node_polls *polls, const char *node)
{
	QUERY_FOREACH (struct query, query, polls->queries) {
		const char *host = poller_get_source(query->poller)->host;
		const struct section *section = poller_section(query->poller);
		const char *name = section == NULL ? NULL : section->data.tools->node;
		if (host_is_same(name, node) ||
		    (host != NULL && host_is_same(host_name(host), node)))
			return true;
	}
	return false;
}

/* Adds the online nodes that no host stands for. The gate checks that the host of that name is this node. */
static void node_polls_add_peers(struct node_polls *polls, const struct pacemaker *pacemaker)
{
	polls->adds_peers = false;
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		const struct pcmk_node *node = &pacemaker->nodes[i];
		if (node->type != PCMK_NODE_MEMBER || node->online != TRI_TRUE ||
		    node->name == NULL || !host_check(node->name, strlen(node->name), NULL) ||
		    node_polls_has_host(polls, node->name))
			continue;
		struct query *query = query_new(polls->queries, node->name);
		node_polls_set_source(polls, query, &query->target, query->target);
	}
}

static void node_polls_add_needed_peers(struct node_polls *polls, const struct snapshot *snapshot)
{
	bool needed = false;
	QUERY_FOREACH (struct query, query, polls->queries) {
		const struct section *section = poller_section(query->poller);
		needed |= section != NULL && node_polls_needs_peer(section->data.tools);
	}
	for (size_t i = 0; needed && polls->adds_peers && i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section != NULL && section->kind == SECTION_PACEMAKER)
			node_polls_add_peers(polls, section->data.pacemaker);
	}
}

void node_polls_allow_peers(struct node_polls *polls)
{
	if (polls != NULL)
		polls->adds_peers = true;
}

static bool node_polls_is_connected(const struct node_polls *polls, const char *node)
{
	QUERY_FOREACH (const struct query, query, polls->queries) {
		const char *host = poller_get_source(query->poller)->host;
		if (node != NULL && host != NULL && host_is_same(query->target, node))
			return io_host_is_up(polls->scheduler->polling.io, host);
	}
	return false;
}

/* Whether a node is offline although holter is logged in to it. Its own corosync may know why. */
static bool node_polls_misses_live_node(const struct node_polls *polls,
					const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section == NULL || section->kind != SECTION_PACEMAKER)
			continue;
		for (size_t n = 0; n < section->data.pacemaker->node_count; n++) {
			const struct pcmk_node *node = &section->data.pacemaker->nodes[n];
			if (node->type == PCMK_NODE_MEMBER && node->online == TRI_FALSE &&
			    node_polls_is_connected(polls, node->name))
				return true;
		}
	}
	return false;
}

/* The script succeeds even if its tools are refused, so it takes sudo once Pacemaker has needed it. */
static void node_polls_follow_sudo(struct node_polls *polls, const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER && source->status.by_sudo)
			polls->sudo = true;
	}
	if (!polls->sudo)
		return;
	QUERY_FOREACH (struct query, query, polls->queries)
		poller_use_sudo(query->poller);
}

static bool node_polls_expects_daemons(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY && source->status.state != FETCH_OFF)
			return true;
	}
	return false;
}

static void node_polls_want(struct node_polls *polls)
{
	polls->wanted = true;
	polls->wanted_ms = clock_mono_ms();
	QUERY_FOREACH (struct query, query, polls->queries)
		query_want(query, 1);
}

static bool node_polls_lacks_member(const struct pacemaker *pacemaker)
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
static void node_polls_begin_rounds(struct node_polls *polls, const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count && polls->queries->count > 1; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_PACEMAKER || source->status.state != FETCH_OK ||
		    !node_polls_lacks_member(source->section->data.pacemaker))
			continue;
		node_polls_follow_sudo(polls, snapshot);
		node_polls_want(polls);
		polls->rounds = 1;
	}
}

void node_polls_query_again(struct node_polls *polls)
{
	polls->rounds++;
	QUERY_FOREACH (struct query, query, polls->queries) {
		if (query->status.state == FETCH_OK)
			query_repeat(query, 0);
	}
}

static void node_polls_follow(void *asked, const struct snapshot *snapshot)
{
	struct node_polls *polls = asked;
	if (polls->section != SECTION_TOOLS) {
		snprintf(polls->subject, sizeof(polls->subject), "%s",
			 node_polls_expects_daemons(snapshot) ? "" : CHANNEL_PING);
		if (!polls->wanted)
			node_polls_begin_rounds(polls, snapshot);
		return;
	}
	node_polls_follow_sudo(polls, snapshot);
	node_tools_list_sockets(snapshot, polls->subject, sizeof(polls->subject));
	polls->misses_live_node = node_polls_misses_live_node(polls, snapshot);
	if (!polls->wanted && (polls->misses_live_node || node_tools_are_wanted(snapshot)))
		node_polls_want(polls);
}

static bool node_polls_is_replica_behind(const struct cluster *cluster)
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
static void node_polls_joined(void *asked, const struct cluster *cluster)
{
	const struct node_polls *polls = asked;
	if (polls->section != SECTION_TOOLS)
		return;
	const bool is_behind = node_polls_is_replica_behind(cluster);
	QUERY_FOREACH (struct query, query, polls->queries)
		poller_set_looked_at(query->poller, is_behind || polls->misses_live_node);
}

bool node_polls_are_read_since(const struct node_polls *polls, int64_t since_mono_ms)
{
	if (polls == NULL || clock_mono_ms() - MAX(since_mono_ms, polls->wanted_ms) >=
				     query_patience_ms(polls->scheduler, QUERY_TOOLS))
		return true;
	size_t ended = 0;
	QUERY_FOREACH (struct query, query, polls->queries) {
		const bool is_read =
			query->answer != NULL && query->answer->begun_mono_ms >= since_mono_ms;
		if (is_read && !node_polls_needs_peer(query->answer->data.tools))
			return true;
		ended += query->status.tried_mono_ms >= since_mono_ms || !query_is_pending(query);
	}
	return ended == polls->queries->count;
}

static void node_polls_publish(void *asked, struct snapshot *snapshot)
{
	struct node_polls *polls = asked;
	struct snapshot_source *sources;
	if (!polls->wanted)
		return;
	/* The snapshot that shows a broken link also shows that the peers have not responded yet. */
	if (polls->adds_peers)
		node_polls_add_needed_peers(polls, snapshot);
	if (polls->section == SECTION_TOOLS) {
		snapshot_add_tools(snapshot, polls->queries->count);
		sources = snapshot->tools;
	} else {
		snapshot_add_opinions(snapshot, polls->queries->count);
		sources = snapshot->opinions;
		snapshot->view_rounds = polls->rounds;
	}
	QUERY_FOREACH (struct query, query, polls->queries)
		*sources++ = poller_source(query->poller);
}

const struct follow_up_kind node_polls_follow_up = {
	.publish = node_polls_publish,
	.follow = node_polls_follow,
	.joined = node_polls_joined,
	.free = free,
};
