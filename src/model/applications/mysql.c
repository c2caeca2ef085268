/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* MySQL with one master. A standby with broken replication still passes its monitor. Only an attribute for readers shows the fault, and
 * only monitors with check level 10 write it. Source: ClusterLabs/resource-agents, heartbeat/mysql. */

#include "model/applications/mysql.h"

#include <string.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"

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

bool mysql_checks_replication(const struct cib_resource *resource)
{
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		int64_t level;
		if (same_text(op->name, "monitor") && op->interval_ms > 0 &&
		    op->enabled != TRI_FALSE && !value_is_promoted(op->role) &&
		    num_i64(op->check_level, 1, INT32_MAX, &level))
			return true;
	}
	return false;
}

static void mysql_judge(struct app *a)
{
	if (app_judge_alone(a))
		return;
	const char *reader = app_parameter(a, "reader_attribute");
	app_judge_by_roles(a);
	app_show_with(a, "mysql", "-e", "SHOW SLAVE STATUS\\G");
	if (a->cib != NULL && !mysql_checks_replication(a->cib)) {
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
