/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* MySQL with one master. A standby with broken replication still passes its monitor. Only an attribute for readers shows the fault, and
 * only monitors with check level 10 write it. Source: ClusterLabs/resource-agents, heartbeat/mysql. */

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/mysql_monitor.h"

#define TOLD_MS INT64_C(60000)

static void mysql_judge_standby(struct app *a, struct app_node *n, const char *readable)
{
	const char *name = n->node->name;
	if (readable == NULL)
		app_say(a, n, APPLICATION_SECONDARY, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"unknown whether %s is replicating from the primary", name);
	else if (strcmp(readable, "1") == 0)
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	else if (strcmp(readable, "0") == 0 && a->cib == NULL)
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"replication to %s is broken, or no monitor checks it", name);
	else if (strcmp(readable, "0") == 0)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"replication to %s is broken or lagging too far behind", name);
	else
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"%s reports unrecognized replication state \"%s\"", name, readable);
}

static void mysql_judge(struct app *a)
{
	if (app_judge_alone(a))
		return;
	const char *reader = app_parameter(a, "reader_attribute");
	app_judge_by_roles(a);
	app_show_with(a, "mysql", "-e", "SHOW SLAVE STATUS\\G");
	if (a->cib != NULL && !mysql_monitor_checks_replication(a->cib)) {
		a->design = "no monitor checks replication (OCF_CHECK_LEVEL=10)";
		return;
	}
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		const char *readable = app_attribute(n, "%s", text_or(reader, "readable"));
		if (n->offline || n->out.role == APPLICATION_NONE)
			continue;
		n->out.sync = readable;
		if (n->out.copy == COPY_READY)
			mysql_judge_standby(a, n, readable);
		else if (n->out.role == APPLICATION_SECONDARY)
			n->out.current = n->out.current && same_text(readable, "1");
	}
}

const struct application_kind mysql_application = {
	.agent = AGENT_MYSQL,
	.name = "mysql",
	.title = "MySQL",
	.types = "mysql",
	.writes = true,
	.look = mysql_judge,
};
