/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* MariaDB with one primary. Only the primary has a promotion score. A standby that cannot connect fails its monitor, but one whose SQL
 * thread has stopped passes it, and looks like a healthy one to Pacemaker: only the server itself reports that. When the primary is
 * lost, the standbys compare their data, and elect one as soon as all instances but one have reported.
 * Source: ClusterLabs/resource-agents, heartbeat/mariadb.in. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/find_text.h"
#include "base/host.h"
#include "base/num.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/node_tools.h"
#include "model/snapshot.h"
#include "model/visibility.h"

/* The standbys need some monitors to compare. */
#define ELECTED_MS INT64_C(60000)

/* The agent itself stops replication for a moment when an instance starts or is promoted. */
#define STOPPED_MS INT64_C(60000)

static bool mariadb_is_voter(const struct app *a, const struct app_node *n)
{
	const char *listed = app_parameter(a, "node_list");
	return listed == NULL || app_is_listed(listed, n->node->name);
}

/* How many instances must have reported before one is elected. */
static size_t mariadb_wanted_voters(const struct app *a)
{
	int64_t most;
	const char *max = cib_meta(a->cib, "clone-max");
	size_t instances = num_i64(max, 1, INT32_MAX, &most) ? (size_t)most : a->capacity;
	return instances > 1 ? instances - 1 : 1;
}

/* What a standby's server has reported since it began to follow the current primary; NULL: nothing. */
static const struct mariadb_replica *mariadb_find_replica(const struct app *a,
							  const struct app_node *n)
{
	const struct snapshot *snapshot = a->cluster->snapshot;
	const struct app_node *leader = app_leader(a);
	const char *socket = text_or(app_parameter(a, "socket"), "");
	for (size_t i = 0; leader != NULL && i < snapshot->tool_count; i++) {
		const struct snapshot_source *source = &snapshot->tools[i];
		if (!visibility_has_current_data(source))
			continue;
		const struct node_tools *tools = source->section->data.tools;
		const struct mariadb_replica *replica =
			FIND_BY(tools->replicas, tools->replica_count, socket, socket);
		if (replica == NULL || !host_is_same(tools->node, n->node->name))
			continue;
		int64_t read_ms = MAX(source->section->taken_wall_ms, source->status.confirmed_ms);
		int64_t valid_ms = MAX(n->since_ms, leader->since_ms);
		if (!replica->applies && replica->error == 0)
			valid_ms += STOPPED_MS;
		if (read_ms <= 0 || read_ms >= valid_ms)
			return replica;
	}
	return NULL;
}

static void mariadb_set_stopped(struct app *a, struct app_node *n, int64_t error)
{
	const char *why = error == 0 ? "" : app_text(a, " on error %" PRId64, error);
	app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
		"%s is not replicating: its SQL thread has stopped%s", n->node->name, why);
	n->out.out_of_sync = true;
}

static void mariadb_judge_standby(struct app *a, struct app_node *n, bool elects)
{
	const char *name = n->node->name;
	const struct mariadb_replica *replica = mariadb_find_replica(a, n);
	if (replica == NULL)
		a->design = "the agent does not detect a replica whose SQL thread has stopped";
	if (replica != NULL && !replica->applies) {
		mariadb_set_stopped(a, n, replica->error);
	} else if (n->leads != BAR_NONE) {
		app_judge_barred(a, n, APPLICATION_SECONDARY);
	} else if (!mariadb_is_voter(a, n)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_SPARE,
			"%s is not in node_list and cannot take over", name);
	} else if (!elects) {
		bool planned = app_count(a, COPY_PLANNED) > 0 && app_count(a, COPY_BAD) == 0;
		app_say(a, n, APPLICATION_SECONDARY, planned ? COPY_PLANNED : COPY_BAD,
			"%s cannot take over while another replica is missing", n->node->name);
	} else if (app_leader(a) != NULL) {
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	} else {
		app_say(a, n, APPLICATION_SECONDARY,
			app_is_promoted_soon(a, n, ELECTED_MS) ? COPY_BUSY : COPY_BAD,
			"%s is not promoted", name);
	}
}

static void mariadb_judge(struct app *a)
{
	size_t voters = 0;
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (!app_judge_down(a, n) && !app_judge_leader(a, n))
			voters += mariadb_is_voter(a, n);
	}
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (!n->offline && n->role == PCMK_ROLE_UNPROMOTED &&
		    n->out.role == APPLICATION_NONE)
			mariadb_judge_standby(a, n, voters >= mariadb_wanted_voters(a));
	}
	const char *socket = app_parameter(a, "socket");
	if (socket == NULL)
		app_show_with(a, "mysql", "-e", "SHOW SLAVE STATUS\\G");
	else
		app_show_with(a, "mysql", "-S", socket, "-e", "SHOW SLAVE STATUS\\G");
}

/* Keeps the name of MySQL, since both were one kind. */
const struct application_kind mariadb_application = {
	.agent = AGENT_MYSQL,
	.name = "mysql",
	.title = "MariaDB",
	.types = "mariadb",
	.writes = true,
	.look = mariadb_judge,
};
