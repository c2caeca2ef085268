/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What corosync and HAProxy said. */

#include <inttypes.h>
#include <string.h>

#include "model/network/old_sessions.h"
#include "model/tri.h"
#include "report/json_elements.h"
#include "report/tables/words.h"

/* The name of a member, or its id in digits. */
static const char *member_name(const struct cluster *cluster, const struct coro_node *node,
			       char *buffer, size_t size)
{
	const char *name = corosync_node_name(cluster, node);
	if (name != NULL)
		return name;
	snprintf(buffer, size, "%" PRId64, node->id);
	return buffer;
}

static const struct coro_node *member_find(const struct corosync *corosync, int64_t id)
{
	for (size_t i = 0; corosync != NULL && id >= 0 && i < corosync->node_count; i++) {
		if (corosync->nodes[i].id == id)
			return &corosync->nodes[i];
	}
	return NULL;
}

static void emit_link(struct emitter *e, const struct cluster *cluster,
		      const struct coro_link *link)
{
	char buffer[32];
	const struct coro_node *peer = member_find(cluster->corosync, link->peer);
	emit_number(e, "id", link->id);
	emit_text(e, "peer",
		  peer == NULL ? NULL : member_name(cluster, peer, buffer, sizeof(buffer)));
	emit_number(e, "peer_nodeid", link->peer);
	emit_text(e, "address", link->address);
	emit_truth(e, "enabled", link->enabled);
	emit_truth(e, "connected", link->connected);
	emit_text(e, "status", link->status);
	emit_number(e, "latency_us", link->latency_us);
	emit_number(e, "down_count", link->down_count);
}

void emit_member(struct emitter *e, const struct cluster *cluster, const struct coro_node *node)
{
	if (node == NULL) {
		emit_null(e, "corosync");
		return;
	}
	emit_open(e, "corosync", '{', true);
	emit_number(e, "nodeid", node->id);
	emit_truth(e, "member", node->member);
	emit_number(e, "votes", node->votes);
	emit_text(e, "qdevice", node->qdevice);
	for (size_t i = json_list(e, "links"); json_next(e, &i, node->link_count);)
		emit_link(e, cluster, &node->links[i]);
	emit_close(e);
}

static void emit_qdevice(struct emitter *e, const struct coro_qdevice *q)
{
	if (q == NULL) {
		emit_null(e, "qdevice");
		return;
	}
	emit_open(e, "qdevice", '{', true);
	emit_text(e, "model", q->model);
	emit_number(e, "votes", q->votes);
	emit_number(e, "expected_votes", q->expected_votes);
	emit_truth(e, "alive", q->alive);
	emit_truth(e, "casts_vote", q->casts_vote);
	emit_truth(e, "master_wins", q->master_wins);
	emit_close(e);
}

void emit_quorum(struct emitter *e, const struct cluster *cluster)
{
	const struct corosync *c = cluster->corosync;
	char buffer[32];
	if (c == NULL) {
		emit_null(e, "quorum");
		return;
	}
	emit_open(e, "quorum", '{', false);
	emit_text(e, "cluster_name", c->cluster_name);
	emit_text(e, "provider", c->provider);
	emit_text(e, "transport", c->transport);
	emit_truth(e, "quorate", c->quorate);
	emit_text(e, "ring_id", c->ring_id);
	emit_number(e, "local_nodeid", c->local_id);
	emit_number(e, "expected_votes", c->expected_votes);
	emit_number(e, "highest_expected", c->highest_expected);
	emit_number(e, "total_votes", c->total_votes);
	emit_number(e, "quorum", c->quorum);
	emit_texts(e, "flags", c->flags, c->flag_count);
	emit_qdevice(e, c->qdevice);
	emit_open(e, "members", '[', true);
	for (size_t i = 0; i < c->node_count; i++) {
		if (c->nodes[i].member == TRI_TRUE)
			emit_text(e, NULL,
				  member_name(cluster, &c->nodes[i], buffer, sizeof(buffer)));
	}
	emit_close(e);
	emit_close(e);
}

/* HAProxy counts some times in seconds: "status_s" is written as "status_ms". */
static void emit_proxy_number(struct emitter *e, enum hap_number number, int64_t value)
{
	const char *name = hap_number_json(number);
	size_t len = strlen(name);
	if (len < 3 || strcmp(name + len - 2, "_s") != 0) {
		emit_number(e, name, value);
		return;
	}
	char key[64];
	snprintf(key, sizeof(key), "%.*s_ms", (int)(len - 2), name);
	emit_seconds(e, key, value);
}

static void emit_server_state(struct emitter *e, const struct server_state *state)
{
	emit_text(e, "fqdn", state == NULL ? NULL : state->fqdn);
	emit_number(e, "initial_weight", state == NULL ? -1 : state->initial_weight);
	if (state == NULL) {
		emit_null(e, "admin_state");
		return;
	}
	emit_open(e, "admin_state", '[', true);
	for (const struct server_admin_word *w = server_admin_words; w->word != NULL; w++) {
		if ((state->admin & w->bit) != 0)
			emit_text(e, NULL, w->word);
	}
	emit_close(e);
}

void emit_proxy(struct emitter *e, const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	const struct hap_row *r = proxy->row;
	emit_text(e, "instance", proxy->instance);
	emit_text(e, "proxy", r->proxy);
	emit_text(e, "name", r->name);
	emit_text(e, "type", hap_type_name(r->type));
	emit_text(e, "status", r->status);
	emit_text(e, "state", hap_state_name(r->state));
	emit_text(e, "node", cluster_node_name(cluster, proxy->node));
	emit_truth(e, "check_running", r->check_running);
	for (int i = 0; i < HAP_TEXT_COUNT; i++)
		emit_text(e, hap_text_json((enum hap_text)i), r->texts[i]);
	for (int i = 0; i < HAP_NUMBER_COUNT; i++)
		emit_proxy_number(e, (enum hap_number)i, r->numbers[i]);
	emit_number(e, "old_sessions", old_sessions_count(cluster, proxy));
	emit_server_state(e, proxy->state);
}

void emit_service(struct emitter *e, const struct cluster *cluster,
		  const struct cluster_service *service)
{
	size_t resource = service->resource;
	emit_text(e, "name", service->name);
	emit_text(e, "backend", service->backend);
	emit_text(e, "instance", service->instance);
	emit_text(e, "resource",
		  resource == CLUSTER_NONE ? NULL : cluster->resources[resource].pcmk->id);
	emit_number(e, "servers_up", (int64_t)service->servers_up);
	emit_number(e, "servers_total", (int64_t)service->servers_total);
	emit_text(e, "purpose", purpose_word(service->purpose));
	emit_number(e, "standbys", (int64_t)service->standbys);
	emit_texts(e, "nodes", service->nodes, service->node_count);
}

/* What a source says of its HAProxy, or NULL where it was never read or is another's. */
static const struct haproxy *haproxy_of(const struct snapshot_source *source)
{
	if (source->section_kind != SECTION_HAPROXY || source->section == NULL)
		return NULL;
	return source->section->data.haproxy;
}

void emit_processes(struct emitter *e, const struct snapshot *snapshot)
{
	emit_open(e, "haproxy_processes", '[', false);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct haproxy *h = haproxy_of(&snapshot->sources[i]);
		if (h == NULL || h->info == NULL)
			continue;
		const struct hap_info *info = h->info;
		emit_open(e, NULL, '{', true);
		emit_text(e, "instance", snapshot->sources[i].instance);
		emit_text(e, "version", info->version);
		emit_text(e, "node", info->node);
		emit_text(e, "description", info->description);
		emit_number(e, "pid", info->pid);
		emit_number(e, "process", info->process_num);
		emit_seconds(e, "uptime_ms", info->uptime_s);
		emit_number(e, "threads", info->threads);
		emit_number(e, "connections", info->connections);
		emit_number(e, "max_connections", info->max_connections);
		emit_number(e, "connection_rate", info->connection_rate);
		emit_number(e, "session_rate", info->session_rate);
		emit_number(e, "idle_percent", info->idle_percent);
		emit_truth(e, "stopping",
			   info->stopping < 0 ? TRI_UNKNOWN : tri_of(info->stopping > 0));
		emit_close(e);
	}
	emit_close(e);
}

void emit_malformed(struct emitter *e, const struct snapshot *snapshot)
{
	emit_open(e, "malformed_rows", '[', false);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct haproxy *h = haproxy_of(&snapshot->sources[i]);
		for (size_t m = 0; h != NULL && m < h->malformed_count; m++) {
			emit_open(e, NULL, '{', true);
			emit_text(e, "instance", snapshot->sources[i].instance);
			emit_number(e, "line", (int64_t)h->malformed[m].line);
			emit_text(e, "text", h->malformed[m].text);
			emit_close(e);
		}
	}
	emit_close(e);
}
