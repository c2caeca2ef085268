/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cib.h"
#include "support/json_cluster.h"
#include "support/remedies.h"
#include "support/test.h"

static void take_node(struct object *o, const struct cluster *c, size_t node)
{
	take_text(o, "node", node == CLUSTER_NONE ? NULL : c->nodes[node].name);
}

static void take_resource(struct object *o, const struct cluster *c, size_t resource)
{
	take_text(o, "resource", resource == CLUSTER_NONE ? NULL : c->resources[resource].key);
}

static void check_vip(json_t *json, const struct cluster *c, const struct cluster_vip *vip)
{
	struct object o = object_of(json);
	size_t instances = 0;
	take_text(&o, "id", vip->id);
	take_text(&o, "address", vip->address);
	take_resource(&o, c, vip->resource);
	take_node(&o, c, vip->node);
	json_t *frontends = take_array(&o, "frontends", vip->proxy_count);
	for (size_t i = 0; i < vip->proxy_count; i++)
		same_text(json_array_get(frontends, i), c->proxies[vip->proxies[i]].row->proxy);
	for (size_t i = 0; vip->node != CLUSTER_NONE && i < c->instance_count; i++)
		instances += c->instances[i].node == vip->node;
	take_array(&o, "instances", instances);
	all_taken(&o);
}

static void check_configuration(json_t *json, const struct snapshot *snapshot)
{
	struct object o = object_of(json);
	const struct fetch_status *status = &snapshot->cib_status;
	const struct cib *cib = snapshot->cib == NULL ? NULL : snapshot->cib->data.cib;
	static const struct stamp unknown = { .ms = -1 };
	take_text(&o, "state", fetch_state_name(status->state));
	take_text(&o, "error", status->reason[0] == '\0' ? NULL : status->reason);
	take_text(&o, "feature_set", cib == NULL ? NULL : cib->feature_set);
	take_number(&o, "admin_epoch", cib == NULL ? -1 : cib->admin_epoch);
	take_number(&o, "epoch", cib == NULL ? -1 : cib->epoch);
	take_number(&o, "num_updates", cib == NULL ? -1 : cib->num_updates);
	take_stamp(&o, "last_written", "last_written_text",
		   cib == NULL ? &unknown : &cib->last_written);
	take_text(&o, "user", cib == NULL ? NULL : cib->update_user);
	take_text(&o, "client", cib == NULL ? NULL : cib->update_client);
	take_text(&o, "origin", cib == NULL ? NULL : cib->update_origin);
	size_t fencing = 0;
	for (size_t i = 0; cib != NULL && i < cib->resource_count; i++)
		fencing += cib_is_fencing(&cib->resources[i]);
	take_number(&o, "constraints", cib == NULL ? -1 : (int64_t)cib->constraint_count);
	take_number(&o, "fencing_devices", cib == NULL ? -1 : (int64_t)fencing);
	take_number(&o, "fencing_levels", cib == NULL ? -1 : (int64_t)cib->level_count);
	take_number(&o, "masked", cib == NULL ? -1 : (int64_t)cib->masked);
	all_taken(&o);
}

static void check_application(json_t *json, const struct cluster *c, const struct application *a)
{
	struct object o = object_of(json);
	take_text(&o, "kind", a->kind);
	take_text(&o, "resource", a->resource);
	take_text(&o, "name", a->name);
	json_t *nodes = take_array(&o, "nodes", a->node_count);
	for (size_t i = 0; i < a->node_count; i++) {
		struct object node = object_of(json_array_get(nodes, i));
		take_text(&node, "node", a->nodes[i].node);
		take_text(&node, "role", application_role_word(a->nodes[i].role));
		take_text(&node, "site", a->nodes[i].site);
		take_text(&node, "sync", a->nodes[i].sync);
		all_taken(&node);
	}
	take_text(&o, "takeover", application_takeover_word(a->takeover));
	take_text(&o, "state", severity_name(application_severity(a)));
	take_text(&o, "class", application_class_word(a->class));
	take_text(&o, "text", a->text);
	take_time(&o, "since", a->since_ms);
	take_text(&o, "command", remedy_line(c, a->advice.first, remedies_arena()));
	all_taken(&o);
}

void check_joined(struct object *cluster, const struct snapshot *snapshot, const struct cluster *c)
{
	json_t *applications = take_array(cluster, "applications", c->application_count);
	for (size_t i = 0; i < c->application_count; i++)
		check_application(json_array_get(applications, i), c, &c->applications[i]);
	json_t *vips = take_array(cluster, "vips", c->vip_count);
	for (size_t i = 0; i < c->vip_count; i++)
		check_vip(json_array_get(vips, i), c, &c->vips[i]);
	json_t *instances = take_array(cluster, "instances", c->instance_count);
	for (size_t i = 0; i < c->instance_count; i++) {
		struct object o = object_of(json_array_get(instances, i));
		take_text(&o, "instance", c->instances[i].name);
		take_node(&o, c, c->instances[i].node);
		take_resource(&o, c, c->instances[i].resource);
		all_taken(&o);
	}
	struct object unjoined = object_of(take(cluster, "unjoined"));
	take_number(&unjoined, "servers", (int64_t)c->unjoined.servers);
	take_number(&unjoined, "services", (int64_t)c->unjoined.services);
	take_number(&unjoined, "vips", (int64_t)c->unjoined.vips);
	take_number(&unjoined, "instances", (int64_t)c->unjoined.instances);
	all_taken(&unjoined);
	check_configuration(take(cluster, "configuration"), snapshot);
}
