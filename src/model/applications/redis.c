/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Redis, judged by Pacemaker's roles alone: the cluster gets no report about the link between master and standby, and a score does not mean
 * health. Source: ClusterLabs/resource-agents, heartbeat/redis.in. */

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/pacemaker.h"

/* Time from a start to a promotion. */
#define PROMOTED_MS INT64_C(60000)

/* A standby looks up its master when it starts. It learns of a later promotion only by a notification, and without that it follows
 * "no-such-master". */
static bool redis_follows(const struct app *a, const struct app_node *leader,
			  const struct app_node *n)
{
	const char *last = app_property(a, "%s_REPL_INFO", a->id);
	return n->since_ms > leader->since_ms && same_text(last, leader->node->name);
}

static void redis_judge_without_notify(struct app *a, const struct app_node *leader)
{
	const char *clone =
		a->cib->parent < 0 ? a->id : a->cluster->cib->resources[a->cib->parent].id;
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (n->out.copy == COPY_READY && !redis_follows(a, leader, n))
			app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
				"%s is not replicating because notify is not true", n->node->name);
	}
	a->advice.first = advice_keep(
		a->arena, REMEDY_DO(a->arena, DO_SET_PARAMETER, clone, "notify", "true"));
}

/* Judges standbys that run without a master: the last master has to come back first, or one of them is promoted now. */
static void redis_judge_without_master(struct app *a)
{
	const char *last = app_property(a, "%s_REPL_INFO", a->id);
	bool must_wait = value_true(app_parameter(a, "wait_last_known_master"));
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (n->out.copy != COPY_READY)
			continue;
		bool late = must_wait ? app_has_run_for(a, n, PROMOTED_MS)
				      : !app_is_promoted_soon(a, n, PROMOTED_MS);
		app_set(n, must_wait && late ? APPLICATION_WAITING : APPLICATION_SECONDARY,
			late ? COPY_BAD : COPY_BUSY,
			must_wait && last != NULL && strcmp(last, n->node->name) != 0
				? app_text(a, "%s is waiting for %s, the last primary",
					   n->node->name, last)
				: app_text(a, "%s is not promoted", n->node->name));
	}
}

/* The agent's own way in. The default port may be closed, or belong to another instance. */
static const char *redis_socket(struct app *a)
{
	return app_text(a, "%s/%s", text_or(app_parameter(a, "rundir"), "/var/run/redis"),
			text_or(app_parameter(a, "socket_name"), "redis.sock"));
}

static void redis_judge(struct app *a)
{
	if (app_judge_alone(a))
		return;
	app_judge_by_roles(a);
	const struct app_node *leader = app_leader(a);
	if (leader == NULL)
		redis_judge_without_master(a);
	else if (a->cib != NULL && !value_true(app_meta(a, "notify")))
		redis_judge_without_notify(a, leader);
	if (a->cib != NULL)
		app_show_with(a, "redis-cli", "-s", redis_socket(a), "info", "replication");
}

const struct application_kind redis_application = {
	.name = "redis",
	.title = "Redis",
	.types = "redis",
	.writes = true,
	.look = redis_judge,
};
