/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* RabbitMQ: a node that has joined has an attribute with its name there, or with the time of its start. Source:
 * ClusterLabs/resource-agents, heartbeat/rabbitmq-cluster.in and heartbeat/rabbitmq-server-ha. */

#include "model/applications/app.h"

#define TOLD_MS INT64_C(60000)

static void rabbitmq_judge(struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (app_judge_down(a, n))
			continue;
		bool joined = app_attribute(n, "rmq-node-attr-%s", a->id) != NULL ||
			      app_attribute(n, "rabbit-start-time") != NULL;
		n->out.sync = joined ? "joined" : NULL;
		if (joined)
			app_set(n, APPLICATION_MEMBER, COPY_SERVES, NULL);
		else
			app_say(a, n, APPLICATION_MEMBER,
				app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
				"%s has not reported joining the cluster", n->node->name);
	}
	/* With rabbitmq-server-ha, the other nodes join the promoted one. */
	if (a->promotable && app_leader(a) == NULL)
		a->fault = "no node is promoted, so no other node can join";
	app_show_with(a, "rabbitmqctl", "cluster_status");
}

const struct application_kind rabbitmq_application = {
	.agent = AGENT_RABBITMQ,
	.name = "rabbitmq",
	.title = "RabbitMQ",
	.types = "rabbitmq-cluster|rabbitmq-server-ha",
	.equals = true,
	.writes = true,
	.look = rabbitmq_judge,
};
