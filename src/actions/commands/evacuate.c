/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on both layers: evacuate takes traffic and then resources off a node, restore brings them back. */

#include <string.h>

#include "actions/commands/back.h"
#include "actions/commands/balancers.h"
#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "model/inventory/links.h"
#include "model/statement.h"
#include "model/tri.h"

/* How long resources are given to leave. */
#define LEAVE_LIMIT_MS ((int64_t)300000)

/* Whether an evacuation takes this server out of use. What is shown of a HAProxy that does not answer is old; the plan warns
 * of it. */
static bool is_to_leave(const struct command_input *input, const struct cluster_proxy *proxy)
{
	return !server_is_awaited(input->cluster, proxy->instance) &&
	       !server_is_read_only(input->cluster, proxy) &&
	       !haproxy_is_maint_or_drain(proxy->row);
}

static bool drain_servers(const struct command_input *input, struct plan *plan,
			  const struct cluster_node *node, struct error *err)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &input->cluster->proxies[node->servers[i]];
		server_note_old_sessions(plan, input->cluster, proxy);
		if (!is_to_leave(input, proxy))
			continue;
		if (!server_set_state(plan, input->cluster, proxy, HAP_STATE_DRAIN, err))
			return false;
		if (server_has_cookie(proxy)) /* its state in the end is another */
			plan->expected.count--;
	}
	return true;
}

/* Clients that a drained server has a cookie with would come until its node is gone: maintenance sends them to other
 * servers. */
static bool send_clients_away(const struct command_input *input, struct plan *plan,
			      const struct cluster_node *node, struct error *err)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &input->cluster->proxies[node->servers[i]];
		if (server_has_cookie(proxy) && is_to_leave(input, proxy) &&
		    !server_set_state(plan, input->cluster, proxy, HAP_STATE_MAINT, err))
			return false;
	}
	return true;
}

#define BACKENDS_NAMED 3

/* Returns whether no server of the node can be drained. */
static bool evacuate_warn_of_level(const struct cluster *cluster, struct plan *plan,
				   const struct cluster_node *node)
{
	struct map seen = { 0 };
	struct vec backends = { 0 };
	size_t read_only = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[node->servers[i]];
		if (!server_is_read_only(cluster, server))
			continue;
		read_only++;
		const struct server_link link = links_of_server(cluster, server);
		if (hap_gets_clients(server->row) && link.gap == GAP_NONE &&
		    link.resource == CLUSTER_NONE)
			plan->undrainable = arena_printf(
				plan->arena,
				"%s/%s would stay in rotation, because the socket of HAProxy %s is "
				"missing or at level user; use standby to move only the resources",
				server->row->proxy, server->row->name, server->instance);
		if (map_add(&seen, server->row->proxy, 0))
			VEC_PUSH(&backends, const char *, server->row->proxy);
	}
	if (read_only > 0)
		plan_warn(
			plan,
			"HAProxy's socket is missing or at level user, so nothing is drained: when "
			"the servers stop, their sessions are dropped, and requests to %s can fail "
			"until the health checks notice",
			statement_list_names(&(struct names){ backends.items, backends.count },
					     BACKENDS_NAMED, plan->arena));
	map_done(&seen);
	vec_done(&backends);
	return read_only == node->server_count;
}

static bool can_evacuate(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL)
		return false;
	const struct condition empty = { .kind = CONDITION_EMPTY, .name = node->name };
	size_t leaving = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &input->cluster->proxies[node->servers[i]];
		if (!is_to_leave(input, proxy))
			continue;
		if (!server_check_state(proxy, err))
			return false;
		leaving++;
	}
	return leaving > 0 || node->pcmk->standby != TRI_TRUE ||
	       condition_judge(input->cluster, &empty) != TRI_TRUE ||
	       error_set(err, "%s is already evacuated", node->name);
}

static bool plan_evacuate(const struct command_input *input, struct plan *plan, struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	const char *name = arena_strdup(plan->arena, node->name);
	const struct condition standby = { .kind = CONDITION_STANDBY,
					   .name = name,
					   .wanted = true };
	const struct condition idle = { .kind = CONDITION_NO_SESSIONS, .name = name };
	const struct condition empty = { .kind = CONDITION_EMPTY, .name = name };
	plan_summarize(plan, ACTION_EVACUATE, "%s", name);
	VEC_PUSH(&plan->evacuated, const char *, name);
	balancers_warn_unread(input->cluster, NULL, plan);
	if (!drain_servers(input, plan, node, err))
		return false;
	const bool drains = !evacuate_warn_of_level(input->cluster, plan, node);
	if (drains)
		balancers_add_notes(input->cluster, plan, name);
	/* One that was interrupted goes on with what is not done yet. */
	bool is_standby = node->pcmk->standby == TRI_TRUE;
	if (drains && !is_standby) {
		struct step *wait = plan_wait(
			plan,
			arena_printf(plan->arena, "wait for the sessions on %s to finish", name),
			&idle, SERVER_SESSIONS_MS);
		wait->go_on = true;
		wait->proves = plan->expected.count;
		server_note_awaited(plan, condition_count_sessions(input->cluster, &idle));
	}
	if (!send_clients_away(input, plan, node, err))
		return false;
	if (!is_standby)
		set_node_attribute(input, plan,
				   arena_printf(plan->arena, "put %s in standby", name), name,
				   "standby", "on");
	plan_wait(plan,
		  arena_printf(plan->arena, "wait until no resources are running on %s", name),
		  &empty, LEAVE_LIMIT_MS);
	plan_expect(plan, &standby);
	plan_expect(plan, &empty);
	return true;
}

/* Whether the evacuation drained this server, as far as is known. */
static bool is_ours(const struct command_input *input, const struct cluster_proxy *proxy)
{
	const struct back evacuation = { .done_ms = input->evacuated_ms,
					 .undo = input->evacuated,
					 .undo_count = input->evacuated_count };
	const bool is_successor = back_is_successor(input->cluster, proxy->instance, &evacuation);
	for (size_t i = 0; i < input->evacuated_count; i++) {
		const struct step *step = &input->evacuated[i];
		if (step->change.kind != CHANGE_SERVER_STATE)
			continue;
		if (is_successor &&
		    server_find_changed(input->cluster, proxy->instance, &step->change) == proxy)
			return true;
		if (step_change_is(&step->change, CHANGE_SERVER_STATE, proxy->row->proxy,
				   proxy->row->name) &&
		    strcmp(step->instance, proxy->instance) == 0)
			return true;
	}
	return input->evacuated == NULL;
}

/* A drained server whose node went down says DOWN. "ready" harms no other, but fails at a socket
 * below level admin, so it needs a reason. */
static bool evacuate_may_hide_drain(const struct command_input *input,
				    const struct cluster_proxy *proxy)
{
	return proxy->row->state == HAP_STATE_DOWN &&
	       (input->evacuated != NULL || proxy->state == NULL ||
		server_is_drained(proxy->state));
}

/* Whether a server is to be used again. */
static bool is_left_drained(const struct command_input *input, const struct cluster_proxy *proxy)
{
	/* Maintenance is somebody's own decision and stays, but where the evacuation sent clients away by it. */
	bool drained = proxy->row->state == HAP_STATE_DRAIN ||
		       evacuate_may_hide_drain(input, proxy) ||
		       (proxy->row->state == HAP_STATE_MAINT && server_has_cookie(proxy) &&
			input->evacuated != NULL && is_ours(input, proxy));
	/* One that follows another server is ready when that is. */
	bool follows = proxy->state != NULL && (proxy->state->admin & SERVER_FORCED_DRAIN) == 0 &&
		       server_is_drained(proxy->state);
	return drained && !follows && !server_is_read_only(input->cluster, proxy);
}

/* One that was drained before the evacuation, and stays so. */
static bool stays_drained(const struct command_input *input, const struct cluster_proxy *proxy)
{
	return !is_ours(input, proxy) &&
	       server_settings_state(input->cluster, proxy) == HAP_STATE_DRAIN;
}

/* In the HAProxies that answer now; or in those that do not, which may run on this very node and come last: one that
 * cannot be reached keeps no other one waiting. */
static bool use_servers(const struct command_input *input, struct plan *plan,
			const struct cluster_node *node, bool awaited, struct error *err)
{
	const char *instance = "";
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &input->cluster->proxies[node->servers[i]];
		if (!is_left_drained(input, proxy) ||
		    server_is_awaited(input->cluster, proxy->instance) != awaited)
			continue;
		if (stays_drained(input, proxy))
			plan_note_add(
				plan,
				"%s/%s (HAProxy %s) stays drained, as it was before the evacuation",
				proxy->row->proxy, proxy->row->name, proxy->instance);
		if (!is_ours(input, proxy))
			continue;
		if (awaited && strcmp(instance, proxy->instance) != 0)
			server_await(plan, proxy->instance);
		instance = proxy->instance;
		if (!server_set_state(plan, input->cluster, proxy, HAP_STATE_UP, err))
			return false;
		struct step *step = vec_last(&plan->steps, sizeof(*step));
		step->go_on = true;
	}
	return true;
}

/* A server that is only down needs no step, but its service must come back with the node. */
static void evacuate_expect_down_servers(const struct command_input *input, struct plan *plan,
					 const struct cluster_node *node)
{
	const struct cluster *cluster = input->cluster;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[node->servers[i]];
		if (proxy->row->state != HAP_STATE_DOWN || evacuate_may_hide_drain(input, proxy) ||
		    server_is_awaited(cluster, proxy->instance))
			continue;
		struct condition ready = server_condition(plan, CONDITION_SERVER, proxy);
		ready.state = HAP_STATE_UP;
		plan_expect(plan, &ready);
	}
}

/* A restart of Pacemaker beside it lets the status forget the standby for a moment, and never the configuration. */
static bool evacuate_is_standby(const struct cluster *cluster, const struct cluster_node *node)
{
	return node->pcmk->standby == TRI_TRUE ||
	       value_true(own_node_attribute(cluster, node->name, "standby"));
}

static bool can_restore(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	size_t ours = 0;
	bool others = false;
	if (node == NULL)
		return false;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &input->cluster->proxies[node->servers[i]];
		if (!is_left_drained(input, proxy))
			continue;
		others = others || stays_drained(input, proxy);
		if (!is_ours(input, proxy))
			continue;
		if (!server_check_state(proxy, err))
			return false;
		ours++;
	}
	return evacuate_is_standby(input->cluster, node) || ours > 0 ||
	       error_set(err, "%s is online and none of its servers are drained%s", node->name,
			 others ? " by its evacuation" : "");
}

static bool plan_restore(const struct command_input *input, struct plan *plan, struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	const char *name = arena_strdup(plan->arena, node->name);
	const struct condition active = { .kind = CONDITION_STANDBY, .name = name };
	plan_summarize(plan, ACTION_RESTORE, "%s", name);
	balancers_warn_unread(input->cluster, node, plan);
	if (evacuate_is_standby(input->cluster, node)) {
		end_standby(input, plan, name);
		plan_wait(plan, arena_printf(plan->arena, "wait until %s is out of standby", name),
			  &active, LEAVE_LIMIT_MS);
		plan_expect(plan, &active);
		evacuate_expect_down_servers(input, plan, node);
	}
	return use_servers(input, plan, node, false, err) &&
	       use_servers(input, plan, node, true, err);
}

static const struct command commands[] = {
	{
		.name = "evacuate",
		.synonyms = "drain|take out|maintenance|failover|switchover|fail "
			    "over|empty|vacate|take out rotation",
		.letters = "e",
		.help = "Drain a node's servers, wait for their sessions to finish, then put it in "
			"standby",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_STOPS,
		.killable = true,
		.keeps_risk = true,
		.applies = can_evacuate,
		.plan = plan_evacuate,
	},
	{
		.name = "restore",
		.synonyms = "unevacuate|undrain|put back|bring back|failback|fail back|return|"
			    "cancel drain|stop drain|end drain",
		.letters = "r",
		.help = "Undo an evacuation: let the node take resources and clients again",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_restore,
		.plan = plan_restore,
	},
};

const struct command_family evacuate_commands = { commands, ARRAY_SIZE(commands) };
