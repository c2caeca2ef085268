/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* etcd of an OpenShift with two nodes, ocf:heartbeat:podman-etcd: alone, joining or both.
 * Source: ClusterLabs/resource-agents, heartbeat/podman-etcd. */

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"

#define TOLD_MS INT64_C(120000)

static void etcd_judge_member(struct app *a, struct app_node *n, const char *alone,
			      const char *joins)
{
	const char *name = n->node->name;
	n->out.sync = app_attribute(n, "revision");
	if (!a->alone && !app_has_properties(a))
		app_set(n, APPLICATION_MEMBER, COPY_UNKNOWN,
			"the voting members are unknown (cluster properties unavailable)");
	else if (same_text(joins, name))
		app_say(a, n, APPLICATION_MEMBER, COPY_BUSY, "%s is joining as a learner", name);
	else if (alone != NULL && strcmp(alone, name) != 0)
		app_say(a, n, APPLICATION_MEMBER, app_after_grace(a, n, TOLD_MS, COPY_BAD),
			"%s is not voting: %s is the only etcd member", name, alone);
	else if (alone == NULL && app_attribute(n, "member_id") == NULL &&
		 app_attribute(n, "cluster_id") == NULL)
		app_say(a, n, APPLICATION_MEMBER, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"%s has not reported which cluster it belongs to", name);
	else
		app_set(n, APPLICATION_MEMBER, COPY_SERVES, NULL);
}

/* Finds nodes that serve in two different clusters, and two nodes that would both start a new one. */
static void etcd_find_split(struct app *a)
{
	const char *first = NULL;
	size_t forced = 0;
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (!app_is_running(n))
			continue;
		const char *id = app_attribute(n, "cluster_id");
		forced += app_attribute(n, "force_new_cluster") != NULL;
		if (id != NULL && first != NULL && strcmp(id, first) != 0 &&
		    n->out.copy == COPY_SERVES)
			app_set_verdict(a, APPLICATION_TWO_PRIMARIES,
					"its nodes belong to two clusters with diverged histories",
					NULL);
		first = text_or(first, id);
	}
	if (forced >= 2 && !a->verdict.set)
		app_set_verdict(a, APPLICATION_NOT_SERVED,
				"both nodes are marked to start a new cluster",
				"the node with the higher revision has the newer data");
}

static void etcd_judge(struct app *a)
{
	const char *alone = app_property(a, "standalone_node");
	const char *joins = app_property(a, "learner_node");
	const char *map = app_parameter(a, "node_ip_map");
	if (map != NULL && strchr(map, ';') == NULL) {
		a->alone = true;
		a->design = "only one member";
	}
	for (size_t i = 0; i < a->count; i++) {
		if (!app_judge_down(a, &a->nodes[i]))
			etcd_judge_member(a, &a->nodes[i], alone, joins);
	}
	etcd_find_split(a);
	app_show_with(a, "podman", "exec", text_or(app_parameter(a, "name"), "etcd"), "etcdctl",
		      "member", "list", "-w", "table");
}

const struct application_kind etcd_application = {
	.name = "etcd",
	.title = "etcd",
	.types = "podman-etcd",
	.equals = true,
	.writes = true,
	.look = etcd_judge,
};
