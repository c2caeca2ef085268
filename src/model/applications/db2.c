/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Db2 with HADR: an instance without a promotion score can never be promoted. Source: ClusterLabs/resource-agents, heartbeat/db2; IBM's
 * db2hadr has the same attributes. */

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"

#define TOLD_MS INT64_C(60000)

/* "db2hadr-INST1_INST2_DB_reint" is 1 if an old primary must be integrated again. */
static bool db2_must_reintegrate(const struct app *a, const struct app_node *n)
{
	char instance[128];
	const char *s = app_parameter(a, "instance");
	const char *db = text_or(app_parameter(a, "dbname"), app_parameter(a, "dblist"));
	if (s == NULL || db == NULL || strlen(s) >= sizeof(instance))
		return false;
	memcpy(instance, s, strlen(s) + 1);
	for (char *c = instance; *c != '\0'; c++) {
		if (*c == ',' || *c == ' ')
			*c = '_';
	}
	const char *value = app_attribute(n, "db2hadr-%s_%s_reint", instance, db);
	if (value == NULL)
		value = app_attribute(n, "db2hadr-%s_%s_%s_reint", instance, instance, db);
	return same_text(value, "1");
}

static void db2_judge_standby(struct app *a, struct app_node *n)
{
	int64_t score;
	const char *name = n->node->name;
	if (app_hides_scores(a))
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"the agent does not report whether %s is in peer state", name);
	else if (!app_score(a, n, &score) || score <= 0)
		app_say(a, n, APPLICATION_SECONDARY, app_after_grace(a, n, TOLD_MS, COPY_BAD),
			"%s is not in peer state and cannot take over", name);
	else
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
}

static void db2_judge(struct app *a)
{
	if (app_judge_alone(a))
		return;
	app_judge_by_roles(a);
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		int64_t score;
		if (!n->offline && n->out.role != APPLICATION_NONE && app_score(a, n, &score))
			n->out.sync = app_attribute(n, "master-%s", a->id);
		if (n->out.role == APPLICATION_SECONDARY && n->leads == BAR_NONE)
			db2_judge_standby(a, n);
		if (!n->offline && n->out.role != APPLICATION_PRIMARY &&
		    n->out.role != APPLICATION_NONE && db2_must_reintegrate(a, n))
			app_say(a, n, APPLICATION_WAITING, COPY_BAD,
				"former primary %s must be reintegrated", n->node->name);
	}
	const char *instance = app_parameter(a, "instance");
	if (instance != NULL)
		app_show_with(a, "sudo", "--login", app_text(a, "--user=%s", instance), "db2pd",
			      "-hadr", "-alldbs");
}

const struct application_kind db2_application = {
	.name = "db2",
	.title = "Db2",
	.types = "db2|db2hadr",
	.writes = true,
	.look = db2_judge,
};
