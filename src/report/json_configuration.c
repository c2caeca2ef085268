/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The CIB, what is joined by it, and the applications, in the JSON snapshot. */

#include "base/arena.h"
#include "base/text.h"
#include "model/application.h"
#include "model/cib.h"
#include "model/network/network.h"
#include "model/remedy.h"
#include "report/json_elements.h"
#include "report/tables/words.h"

void emit_configuration(struct emitter *e, const struct snapshot *snapshot)
{
	static const struct cib none = {
		.admin_epoch = -1,
		.epoch = -1,
		.num_updates = -1,
		.last_written.ms = -1,
	};
	const struct cib *c = snapshot->cib == NULL ? &none : snapshot->cib->data.cib;
	bool known = snapshot->cib != NULL;
	int64_t fencing = 0;
	for (size_t i = 0; i < c->resource_count; i++)
		fencing += cib_is_fencing(&c->resources[i]);
	emit_open(e, "configuration", '{', false);
	emit_text(e, "state", fetch_state_name(snapshot->cib_status.state));
	emit_text(e, "error", text_if_empty(snapshot->cib_status.reason, NULL));
	emit_text(e, "feature_set", c->feature_set);
	emit_number(e, "admin_epoch", c->admin_epoch);
	emit_number(e, "epoch", c->epoch);
	emit_number(e, "num_updates", c->num_updates);
	emit_stamp(e, "last_written", &c->last_written);
	emit_text(e, "user", c->update_user);
	emit_text(e, "client", c->update_client);
	emit_text(e, "origin", c->update_origin);
	emit_number(e, "constraints", known ? (int64_t)c->constraint_count : -1);
	emit_number(e, "fencing_devices", known ? fencing : -1);
	emit_number(e, "fencing_levels", known ? (int64_t)c->level_count : -1);
	emit_number(e, "masked", known ? (int64_t)c->masked : -1);
	emit_close(e);
}

static const char *resource_key(const struct cluster *cluster, size_t resource)
{
	return resource == CLUSTER_NONE ? NULL : cluster->resources[resource].key;
}

static void emit_vip(struct emitter *e, const struct cluster *cluster,
		     const struct cluster_vip *vip)
{
	emit_text(e, "id", vip->id);
	emit_text(e, "resource", resource_key(cluster, vip->resource));
	emit_text(e, "address", vip->address);
	emit_text(e, "node", cluster_node_name(cluster, vip->node));
	emit_open(e, "frontends", '[', true);
	for (size_t i = 0; i < vip->proxy_count; i++)
		emit_text(e, NULL, cluster->proxies[vip->proxies[i]].row->proxy);
	emit_close(e);
	emit_open(e, "instances", '[', true);
	for (size_t i = 0; vip->node != CLUSTER_NONE && i < cluster->instance_count; i++) {
		if (cluster->instances[i].node == vip->node)
			emit_text(e, NULL, cluster->instances[i].name);
	}
	emit_close(e);
}

static void json_configuration_emit_hosts(struct emitter *e, const struct network *network)
{
	for (size_t i = json_list(e, "hosts"); json_next(e, &i, network->host_count);) {
		const struct network_host *host = &network->hosts[i];
		emit_text(e, "name", host->name);
		emit_text(e, "haproxy", facts_process_word(host->facts->haproxy));
		emit_text(e, "keepalived", facts_process_word(host->facts->keepalived));
		emit_open(e, "vips", '[', true);
		for (size_t k = 0; k < network->vip_count; k++) {
			if (facts_has_address(&host->facts->addresses, network->vips[k].address))
				emit_text(e, NULL, network->vips[k].address);
		}
		emit_close(e);
	}
}

void emit_joined(struct emitter *e, const struct cluster *cluster)
{
	const struct cluster_unjoined *u = &cluster->unjoined;
	for (size_t i = json_list(e, "vips"); json_next(e, &i, cluster->vip_count);)
		emit_vip(e, cluster, &cluster->vips[i]);
	for (size_t i = json_list(e, "instances"); json_next(e, &i, cluster->instance_count);) {
		const struct cluster_instance *instance = &cluster->instances[i];
		emit_text(e, "instance", instance->name);
		emit_text(e, "node", cluster_node_name(cluster, instance->node));
		emit_text(e, "resource", resource_key(cluster, instance->resource));
	}
	if (network_of(cluster)->host_count > 0)
		json_configuration_emit_hosts(e, network_of(cluster));
	emit_open(e, "unjoined", '{', true);
	emit_number(e, "servers", (int64_t)u->servers);
	emit_number(e, "services", (int64_t)u->services);
	emit_number(e, "vips", (int64_t)u->vips);
	emit_number(e, "instances", (int64_t)u->instances);
	emit_close(e);
}

static void json_applications_emit_application(struct emitter *e, const struct world_cluster *wc,
					       const struct application *a)
{
	emit_open(e, NULL, '{', false);
	emit_text(e, "kind", a->kind);
	emit_text(e, "resource", a->resource);
	emit_text(e, "name", a->name);
	for (size_t i = json_list(e, "nodes"); json_next(e, &i, a->node_count);) {
		const struct application_node *node = &a->nodes[i];
		emit_text(e, "node", node->node);
		emit_text(e, "role", application_role_word(node->role));
		emit_text(e, "site", node->site);
		emit_text(e, "sync", node->sync);
	}
	emit_text(e, "takeover", application_takeover_word(words_application_takeover(wc, a)));
	emit_text(e, "state", severity_name(application_severity(a)));
	emit_text(e, "class", application_class_word(a->class));
	emit_text(e, "text", a->text);
	emit_time(e, "since", a->since_ms);
	struct arena *arena = arena_new();
	emit_text(e, "command", remedy_line(wc->cluster, a->advice.first, arena));
	arena_free(arena);
	emit_close(e);
}

void json_applications_emit(struct emitter *e, const struct world_cluster *wc)
{
	emit_open(e, "applications", '[', false);
	for (size_t i = 0; wc->cluster != NULL && i < wc->cluster->application_count; i++)
		json_applications_emit_application(e, wc, &wc->cluster->applications[i]);
	emit_close(e);
}
