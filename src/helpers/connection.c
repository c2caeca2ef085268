/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/connection.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/corotypes.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include "base/attr.h"
#include "base/library.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/corosync_wire.h"

_Static_assert(READING_LINKS == CFG_MAX_LINKS, "as many links as corosync has");

/* As it is used, with what each node adds to it. */
#define TOKEN "runtime.config.totem.token"

#define CFG_FUNCTIONS(F) \
	F(corosync_cfg_, finalize) \
	F(corosync_cfg_, get_node_addrs) \
	F(corosync_cfg_, initialize) \
	F(corosync_cfg_, local_get) \
	F(corosync_cfg_, node_status_get)
#define CMAP_FUNCTIONS(F) \
	F(cmap_, dispatch) \
	F(cmap_, fd_get) \
	F(cmap_, finalize) \
	F(cmap_, get_string) \
	F(cmap_, get_uint32) \
	F(cmap_, initialize) \
	F(cmap_, initialize_map) \
	F(cmap_, track_add)
#define COMMON_FUNCTIONS(F) F(cs_, strerror)
#define QUORUM_FUNCTIONS(F) \
	F(quorum_, context_get) \
	F(quorum_, dispatch) \
	F(quorum_, fd_get) \
	F(quorum_, finalize) \
	F(quorum_, model_initialize) \
	F(quorum_, trackstart)
#define VOTEQUORUM_FUNCTIONS(F) \
	F(votequorum_, dispatch) \
	F(votequorum_, fd_get) \
	F(votequorum_, finalize) \
	F(votequorum_, getinfo) \
	F(votequorum_, initialize) \
	F(votequorum_, trackstart)

static struct {
	CFG_FUNCTIONS(LIBRARY_MEMBER)
} libcfg;
static struct {
	CMAP_FUNCTIONS(LIBRARY_MEMBER)
} libcmap;
static struct {
	COMMON_FUNCTIONS(LIBRARY_MEMBER)
} libcommon;
static struct {
	QUORUM_FUNCTIONS(LIBRARY_MEMBER)
} libquorum;
static struct {
	VOTEQUORUM_FUNCTIONS(LIBRARY_MEMBER)
} libvotequorum;

struct connection {
	struct connection *self; /* what callbacks find us by: their context is const */
	cmap_handle_t cmap; /* 0: not open; so the others */
	cmap_handle_t stats;
	corosync_cfg_handle_t cfg;
	quorum_handle_t quorum;
	votequorum_handle_t votequorum;
	bool has_provider;

	/* What the callbacks said last. */
	int quorate;
	struct quorum_ring_id ring;
	uint32_t members[READING_NODES_MAX];
	size_t member_count;
	bool members_known;
	bool nodelist_changed; /* since `nodelist` was read */
	struct reading
		nodelist; /* its cluster, transport, provider, qdevice model and configured nodes */
};

static enum answer answer_of(cs_error_t rc)
{
	switch (rc) {
	case CS_OK: return ANSWER_OK;
	case CS_ERR_TRY_AGAIN:
	case CS_ERR_TIMEOUT:
	case CS_ERR_BUSY: return ANSWER_AGAIN;
	default: return ANSWER_GONE;
	}
}

/* For values that need not be there: only a connection that is gone, or a busy corosync, is no answer. */
static enum answer optional(cs_error_t rc)
{
	if (rc == CS_ERR_LIBRARY || rc == CS_ERR_BAD_HANDLE)
		return ANSWER_GONE;
	return answer_of(rc) == ANSWER_AGAIN ? ANSWER_AGAIN : ANSWER_OK;
}

static void copy_text(char out[READING_NAME], const char *text)
{
	snprintf(out, READING_NAME, "%s", text);
	text_trim_partial(out);
}

/* What corosync pushes. */

static struct connection *owner_of(quorum_handle_t handle)
{
	const void *context = NULL;
	if (libquorum.context_get(handle, &context) != CS_OK || context == NULL)
		return NULL;
	struct connection *const *self = context;
	return *self;
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate,
		      UNUSED struct quorum_ring_id ring_id, UNUSED uint32_t count,
		      UNUSED const uint32_t *list)
{
	struct connection *c = owner_of(handle);
	if (c != NULL)
		c->quorate = quorate != 0;
}

/* Who joined and who left is not used: after a stopped corosync went on, one was in both lists. */
static void on_nodelist(quorum_handle_t handle, struct quorum_ring_id ring_id, uint32_t count,
			const uint32_t *list, UNUSED uint32_t joined_count,
			UNUSED const uint32_t *joined, UNUSED uint32_t left_count,
			UNUSED const uint32_t *left)
{
	struct connection *c = owner_of(handle);
	if (c == NULL)
		return;
	c->ring = ring_id;
	c->member_count = count < READING_NODES_MAX ? count : READING_NODES_MAX;
	if (c->member_count > 0)
		memcpy(c->members, list, c->member_count * sizeof(*list));
	c->members_known = true;
}

static void on_key(UNUSED cmap_handle_t handle, UNUSED cmap_track_handle_t track,
		   UNUSED int32_t event, UNUSED const char *key,
		   UNUSED struct cmap_notify_value after, UNUSED struct cmap_notify_value before,
		   void *user_data)
{
	struct connection *c = user_data;
	c->nodelist_changed = true;
}

/* Opening and closing. */

#define LOAD(file, FUNCTIONS, table, err) \
	(library_load(file, (const char *const[]){ file, NULL }, \
		      (const char *const[]){ FUNCTIONS(LIBRARY_SYMBOL) NULL }, table, \
		      err) != NULL)

bool connection_load_libraries(struct error *err)
{
	return LOAD("libcfg.so.7", CFG_FUNCTIONS, &libcfg, err) &&
	       LOAD("libcmap.so.4", CMAP_FUNCTIONS, &libcmap, err) &&
	       LOAD("libcorosync_common.so.4", COMMON_FUNCTIONS, &libcommon, err) &&
	       LOAD("libquorum.so.5", QUORUM_FUNCTIONS, &libquorum, err) &&
	       LOAD("libvotequorum.so.8", VOTEQUORUM_FUNCTIONS, &libvotequorum, err);
}

static cs_error_t open_quorum(struct connection *c)
{
	uint32_t type = QUORUM_FREE;
	quorum_model_v1_data_t model = {
		.model = QUORUM_MODEL_V1,
		.quorum_notify_fn = on_quorum,
		.nodelist_notify_fn = on_nodelist,
	};
	void *data = &model;
	cs_error_t rc =
		libquorum.model_initialize(&c->quorum, QUORUM_MODEL_V1, data, &type, &c->self);
	if (rc != CS_OK) {
		c->quorum = 0;
		return rc;
	}
	c->has_provider = type != QUORUM_FREE;
	return libquorum.trackstart(c->quorum, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
}

/* Its votes and states are asked for; its callbacks only wake us. */
static cs_error_t open_votequorum(struct connection *c)
{
	votequorum_callbacks_t none = { NULL, NULL, NULL };
	cs_error_t rc = libvotequorum.initialize(&c->votequorum, &none);
	if (rc != CS_OK) {
		c->votequorum = 0;
		return rc;
	}
	return libvotequorum.trackstart(c->votequorum, 0, CS_TRACK_CHANGES);
}

static cs_error_t open_cmap(struct connection *c)
{
	const int32_t changes = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY;
	static const char *const prefixes[] = { "nodelist.", "quorum.", "totem.cluster_name",
						TOKEN };
	cmap_track_handle_t track;
	cs_error_t rc = libcmap.initialize(&c->cmap);
	if (rc != CS_OK) {
		c->cmap = 0;
		return rc;
	}
	for (size_t i = 0; i < ARRAY_SIZE(prefixes) && rc == CS_OK; i++)
		rc = libcmap.track_add(c->cmap, prefixes[i], changes | CMAP_TRACK_PREFIX, on_key, c,
				       &track);
	if (rc != CS_OK)
		return rc;
	rc = libcmap.initialize_map(&c->stats, CMAP_MAP_STATS);
	if (rc != CS_OK)
		c->stats = 0;
	return rc;
}

static cs_error_t open_cfg(struct connection *c)
{
	cs_error_t rc = libcfg.initialize(&c->cfg, NULL);
	if (rc != CS_OK)
		c->cfg = 0;
	return rc;
}

static void explain(cs_error_t rc, char *why, size_t size)
{
	switch (rc) {
	case CS_ERR_LIBRARY:
	case CS_ERR_BAD_HANDLE: snprintf(why, size, COROSYNC_WIRE_STOPPED); break;
	case CS_ERR_ACCESS:
		snprintf(
			why, size,
			"corosync denied access to this user. Run holter as root, add the user to "
			"a uidgid section, or use the sudo rule for this helper (contrib/sudoers)");
		break;
	case CS_ERR_TRY_AGAIN:
	case CS_ERR_TIMEOUT:
	case CS_ERR_BUSY:
		snprintf(why, size, "corosync is busy (%s)", libcommon.strerror(rc));
		break;
	default: snprintf(why, size, "cannot query corosync: %s", libcommon.strerror(rc));
	}
}

enum answer connection_open(struct connection **out, char *why, size_t size)
{
	struct connection *c = xcalloc(1, sizeof(*c));
	c->self = c;
	c->quorate = -1;
	c->nodelist_changed = true;
	reading_init(&c->nodelist);
	cs_error_t rc = open_cmap(c);
	if (rc == CS_OK)
		rc = open_cfg(c);
	if (rc == CS_OK)
		rc = open_quorum(c);
	if (rc == CS_OK && c->has_provider)
		rc = open_votequorum(c);
	if (rc == CS_OK) {
		*out = c;
		return ANSWER_OK;
	}
	explain(rc, why, size);
	connection_close(c);
	return rc == CS_ERR_ACCESS ? ANSWER_REFUSED : answer_of(rc);
}

void connection_close(struct connection *c)
{
	if (c == NULL)
		return;
	if (c->votequorum != 0)
		libvotequorum.finalize(c->votequorum);
	if (c->quorum != 0)
		libquorum.finalize(c->quorum);
	if (c->cfg != 0)
		libcfg.finalize(c->cfg);
	if (c->stats != 0)
		libcmap.finalize(c->stats);
	if (c->cmap != 0)
		libcmap.finalize(c->cmap);
	reading_done(&c->nodelist);
	free(c);
}

size_t connection_fds(const struct connection *c, struct pollfd fds[CONNECTION_FDS])
{
	size_t count = 0;
	int fd;
	if (libquorum.fd_get(c->quorum, &fd) == CS_OK)
		fds[count++] = (struct pollfd){ .fd = fd, .events = POLLIN };
	if (c->votequorum != 0 && libvotequorum.fd_get(c->votequorum, &fd) == CS_OK)
		fds[count++] = (struct pollfd){ .fd = fd, .events = POLLIN };
	if (libcmap.fd_get(c->cmap, &fd) == CS_OK)
		fds[count++] = (struct pollfd){ .fd = fd, .events = POLLIN };
	return count;
}

enum answer connection_dispatch(struct connection *c)
{
	enum answer answer = answer_of(libquorum.dispatch(c->quorum, CS_DISPATCH_ALL));
	if (answer == ANSWER_OK && c->votequorum != 0)
		answer = answer_of(libvotequorum.dispatch(c->votequorum, CS_DISPATCH_ALL));
	if (answer == ANSWER_OK)
		answer = answer_of(libcmap.dispatch(c->cmap, CS_DISPATCH_ALL));
	return answer;
}

/* Reading. */

/* A string of the configuration; `out` stays as it is where the key is not there. */
static enum answer get_text(struct connection *c, const char *key, char out[READING_NAME])
{
	char *value = NULL;
	cs_error_t rc = libcmap.get_string(c->cmap, key, &value);
	if (rc == CS_OK && value != NULL)
		copy_text(out, value);
	free(value);
	return optional(rc);
}

/* A node of the nodelist by its place there. *there is false behind the last one. */
static enum answer read_place(struct connection *c, uint32_t place, bool *there)
{
	char key[CMAP_KEYNAME_MAXLEN + 1];
	struct reading_node node = { .member = -1, .reachable = -1, .votes = -1 };
	*there = false;
	snprintf(key, sizeof(key), "nodelist.node.%" PRIu32 ".nodeid", place);
	cs_error_t rc = libcmap.get_uint32(c->cmap, key, &node.id);
	enum answer answer = optional(rc);
	for (size_t i = 0; i < READING_LINKS && answer == ANSWER_OK; i++) {
		snprintf(key, sizeof(key), "nodelist.node.%" PRIu32 ".ring%zu_addr", place, i);
		answer = get_text(c, key, node.addresses[i]);
		*there = *there || node.addresses[i][0] != '\0';
	}
	*there = *there || rc == CS_OK;
	/* Without a nodeid it is known as a member only, by the id that corosync made. */
	if (answer != ANSWER_OK || rc != CS_OK)
		return answer;
	copy_text(node.name, node.addresses[0]);
	snprintf(key, sizeof(key), "nodelist.node.%" PRIu32 ".name", place);
	answer = get_text(c, key, node.name);
	struct reading_node *slot = reading_node(&c->nodelist, node.id);
	if (slot != NULL)
		*slot = node;
	return answer;
}

static enum answer read_nodelist(struct connection *c)
{
	struct reading *list = &c->nodelist;
	reading_done(list);
	reading_init(list);
	/* What corosync 3 takes where the configuration does not say. */
	copy_text(list->transport, "knet");
	enum answer answer = get_text(c, "totem.transport", list->transport);
	if (answer == ANSWER_OK)
		answer = get_text(c, "totem.cluster_name", list->cluster);
	if (answer == ANSWER_OK)
		answer = get_text(c, "quorum.provider", list->provider);
	if (answer == ANSWER_OK)
		answer = get_text(c, "quorum.device.model", list->qdevice_model);
	if (answer == ANSWER_OK)
		answer = optional(libcmap.get_uint32(c->cmap, TOKEN, &list->token_ms));
	if (answer == ANSWER_OK)
		answer = optional(libcmap.get_uint32(c->cmap, "runtime.config.totem.consensus",
						     &list->consensus_ms));
	uint32_t votes;
	if (answer == ANSWER_OK) {
		cs_error_t rc = libcmap.get_uint32(c->cmap, "quorum.device.votes", &votes);
		if (rc == CS_OK)
			list->qdevice_expected = votes;
		answer = optional(rc);
	}
	bool there = true;
	for (uint32_t i = 0; i < READING_NODES_MAX && there && answer == ANSWER_OK; i++)
		answer = read_place(c, i, &there);
	c->nodelist_changed = answer != ANSWER_OK;
	return answer;
}

/* Where corosync resolved a node's addresses; names of the nodelist stay where it did not. */
static enum answer read_addresses(struct connection *c, struct reading_node *node)
{
	corosync_cfg_node_address_t found[READING_LINKS];
	int count = 0;
	memset(found, 0, sizeof(found));
	cs_error_t rc = libcfg.get_node_addrs(c->cfg, node->id, READING_LINKS, &count, found);
	if (rc != CS_OK)
		return optional(rc);
	if (count > 0)
		memset(node->addresses, 0, sizeof(node->addresses));
	for (int i = 0; i < count && i < READING_LINKS; i++) {
		struct sockaddr_in6 six;
		struct sockaddr_in four;
		memcpy(&six, found[i].address, sizeof(six));
		memcpy(&four, found[i].address, sizeof(four));
		if (six.sin6_family == AF_INET6)
			inet_ntop(AF_INET6, &six.sin6_addr, node->addresses[i], READING_NAME);
		else if (four.sin_family == AF_INET)
			inet_ntop(AF_INET, &four.sin_addr, node->addresses[i], READING_NAME);
	}
	return ANSWER_OK;
}

static enum answer read_measures(struct connection *c, const struct reading_node *node,
				 size_t number, struct reading_link *link)
{
	char key[CMAP_KEYNAME_MAXLEN + 1];
	uint32_t value = 0;
	snprintf(key, sizeof(key), "stats.knet.node%" PRIu32 ".link%zu.down_count", node->id,
		 number);
	cs_error_t rc = libcmap.get_uint32(c->stats, key, &value);
	if (rc == CS_OK)
		link->down_count = value;
	if (optional(rc) != ANSWER_OK)
		return optional(rc);

	/* The mean of no sample is 0. */
	uint32_t samples = 0;
	snprintf(key, sizeof(key), "stats.knet.node%" PRIu32 ".link%zu.latency_samples", node->id,
		 number);
	rc = libcmap.get_uint32(c->stats, key, &samples);
	if (rc != CS_OK || samples == 0)
		return optional(rc);
	snprintf(key, sizeof(key), "stats.knet.node%" PRIu32 ".link%zu.latency_ave", node->id,
		 number);
	rc = libcmap.get_uint32(c->stats, key, &value);
	if (rc == CS_OK)
		link->latency_us = value;
	return optional(rc);
}

/* The links to a peer. What corosync says of the links to itself means nothing. */
static enum answer read_links(struct connection *c, struct reading_node *node, bool knet)
{
	struct corosync_cfg_node_status_v1 status;
	memset(&status, 0, sizeof(status));
	cs_error_t rc = libcfg.node_status_get(c->cfg, node->id, CFG_NODE_STATUS_V1, &status);
	if (rc != CS_OK)
		return optional(rc);
	/* Over UDP no link is watched: "reachable" is membership said once more. */
	if (knet)
		node->reachable = status.reachable != 0;
	for (size_t i = 0; i < READING_LINKS; i++) {
		const struct corosync_knet_link_status_v1 *from = &status.link_status[i];
		if (!from->enabled && from->dst_ipaddr[0] == '\0')
			continue;
		struct reading_link *link = &node->links[i];
		*link = (struct reading_link){
			.there = true,
			.enabled = from->enabled != 0,
			.connected = from->connected != 0,
			.latency_us = -1,
			.down_count = -1,
		};
		copy_text(link->address, knet ? from->dst_ipaddr : from->src_ipaddr);
		enum answer answer = knet ? read_measures(c, node, i, link) : ANSWER_OK;
		if (answer != ANSWER_OK)
			return answer;
	}
	return ANSWER_OK;
}

/* Results of a call that failed are rubbish: they are used on CS_OK alone. */
static enum answer read_votes(struct connection *c, struct reading *r)
{
	struct votequorum_info info;
	memset(&info, 0, sizeof(info));
	cs_error_t rc = libvotequorum.getinfo(c->votequorum, 0, &info);
	if (rc != CS_OK)
		return answer_of(rc);
	r->expected_votes = info.node_expected_votes;
	r->highest_expected = info.highest_expected;
	r->total_votes = info.total_votes;
	r->quorum = info.quorum;
	r->flags = info.flags;
	r->quorate = (info.flags & VOTEQUORUM_INFO_QUORATE) != 0;
	bool registered = (info.flags & VOTEQUORUM_INFO_QDEVICE_REGISTERED) != 0;
	r->qdevice = registered || r->qdevice_model[0] != '\0';
	if (r->qdevice) {
		r->qdevice_alive = (info.flags & VOTEQUORUM_INFO_QDEVICE_ALIVE) != 0;
		r->qdevice_casts = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0;
		r->qdevice_master_wins = (info.flags & VOTEQUORUM_INFO_QDEVICE_MASTER_WINS) != 0;
		if (registered)
			r->qdevice_expected = info.qdevice_votes;
		r->qdevice_votes = r->qdevice_casts ? r->qdevice_expected : 0;
	}
	for (size_t i = 0; i < r->node_count; i++) {
		memset(&info, 0, sizeof(info));
		rc = libvotequorum.getinfo(c->votequorum, r->nodes[i].id, &info);
		if (rc == CS_OK) {
			r->nodes[i].votes = info.node_votes;
			r->nodes[i].flags = info.flags;
		} else if (optional(rc) != ANSWER_OK) {
			return optional(rc);
		}
	}
	return ANSWER_OK;
}

/* The nodes of the nodelist and the members. */
static void copy_nodes(const struct connection *c, struct reading *r)
{
	const struct reading *list = &c->nodelist;
	*r = *list;
	r->nodes = NULL;
	r->node_count = 0;
	for (size_t i = 0; i < list->node_count; i++) {
		struct reading_node *node = reading_node(r, list->nodes[i].id);
		if (node == NULL)
			break;
		*node = list->nodes[i];
		node->member = 0;
	}
	for (size_t i = 0; i < c->member_count; i++) {
		struct reading_node *node = reading_node(r, c->members[i]);
		if (node != NULL)
			node->member = 1;
	}
}

enum answer connection_read(struct connection *c, struct reading *r)
{
	unsigned local = 0;
	/* The first notification is on its way. */
	if (!c->members_known)
		return ANSWER_AGAIN;
	enum answer answer = c->nodelist_changed ? read_nodelist(c) : ANSWER_OK;
	if (answer == ANSWER_OK)
		answer = answer_of(libcfg.local_get(c->cfg, &local));
	if (answer != ANSWER_OK)
		return answer;

	copy_nodes(c, r);
	r->local = local;
	if (!c->has_provider)
		r->provider[0] = '\0';
	snprintf(r->ring_id, sizeof(r->ring_id), "%" PRIx32 ".%" PRIx64, c->ring.nodeid,
		 c->ring.seq);
	if (c->votequorum != 0)
		answer = read_votes(c, r);
	else if (c->has_provider)
		r->quorate = c->quorate;
	bool knet = strcmp(r->transport, "knet") == 0;
	for (size_t i = 0; i < r->node_count && answer == ANSWER_OK; i++) {
		answer = read_addresses(c, &r->nodes[i]);
		if (answer == ANSWER_OK && r->nodes[i].id != local)
			answer = read_links(c, &r->nodes[i], knet);
	}
	return answer;
}
