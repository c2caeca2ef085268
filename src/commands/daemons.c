/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Restarts or reloads the daemons of a load balancer: HAProxy and keepalived. */

#include <assert.h>
#include <string.h>

#include "base/attr.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "commands/command.h"
#include "commands/constraints.h"
#include "commands/list.h"
#include "commands/lookup.h"
#include "model/cib.h"
#include "model/haproxy.h"
#include "model/pacemaker.h"
#include "model/server_state.h"
#include "model/tri.h"
#include "network/network.h"
#include "units/services.h"

/* A process that hangs is killed only after its stop timeout, which is 90 seconds by default. */
#define DAEMON_STOP_MS ((int64_t)120000)

static const struct network_host *daemons_find_host(const struct command_input *input,
						    struct error *err)
{
	const struct network *network = network_of(input->cluster);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, input->values[0]);
	if (host == NULL)
		return error_null(err, "%s is not a load balancer that has reported to holter",
				  input->values[0]);
	return host;
}

/* The instance of Pacemaker's HAProxy on the node, or CLUSTER_NONE. */
static size_t daemons_find_resource(const struct command_input *input)
{
	const struct cluster *c = input->cluster;
	for (size_t i = 0; i < c->balancer_count; i++) {
		const struct pcmk_resource *r = c->resources[c->balancers[i]].pcmk;
		if (r->node_count > 0 && same_text(r->nodes[0], input->values[0]))
			return c->balancers[i];
	}
	return CLUSTER_NONE;
}

/* False if Pacemaker runs HAProxy as something else than the unit "haproxy". */
static bool daemons_is_haproxy_unit(const struct command_input *input)
{
	const size_t resource = daemons_find_resource(input);
	return resource == CLUSTER_NONE ||
	       text_is_choice("systemd:haproxy|service:haproxy",
			      text_or(input->cluster->resources[resource].pcmk->agent, ""));
}

static bool daemons_check_config(const struct network_host *host, struct error *err)
{
	if (host == NULL || host->facts->haproxy_error == NULL)
		return true;
	return error_set(err, "fix haproxy.cfg on %s first: %s", host->name,
			 host->facts->haproxy_error);
}

static bool daemons_check_balancer(const struct network_host *host, struct error *err)
{
	if (host->haproxy == NULL)
		return error_set(err, "holter knows of no HAProxy on %s", host->name);
	return daemons_check_config(host, err);
}

/* The host of a command that applies, and needs one. */
static const struct network_host *daemons_known_host(const struct command_input *input)
{
	const struct network_host *host = daemons_find_host(input, NULL);
	assert(host != NULL);
	return host;
}

static bool daemons_needs_sudo(const struct cluster *cluster, const struct network_host *host)
{
	const struct snapshot_source *units = services_source(cluster->snapshot, host->name);
	if (units != NULL && units->section != NULL)
		return units->section->data.services->root == TRI_FALSE;
	const char *login = text_or(host->login, "");
	return strchr(login, '@') != NULL && !text_has_prefix(login, "root@");
}

/* Adds a step that runs `systemctl VERB UNIT` on the host, as root or by sudo. */
static struct step *daemons_add_systemctl(const struct command_input *input, struct plan *plan,
					  const char *verb, const char *unit)
{
	const struct network_host *host = daemons_known_host(input);
	const bool needs_sudo = daemons_needs_sudo(input->cluster, host);
	const char *text = arena_printf(plan->arena, "%s %s on %s", verb, unit, host->name);
	struct step *step =
		needs_sudo ? plan_tool(plan, text, "sudo", "-n", "systemctl", verb, unit, NULL)
			   : plan_tool(plan, text, "systemctl", verb, unit, NULL);
	step->trial = TRIAL_NOTHING;
	step->trial_node = arena_strdup(plan->arena, host->name);
	step->from_here = true;
	step->host = arena_strdup(plan->arena, host->login);
	return step;
}

/* A suspended HAProxy ignores systemd's stop until its timeout. Under Pacemaker that is a failed stop, for which the node is fenced. */
static void daemons_kill_suspended(const struct command_input *input, struct plan *plan)
{
	const struct network_host *host = daemons_find_host(input, NULL);
	if (host == NULL || host->facts->haproxy != PROCESS_SUSPENDED)
		return;
	if (!daemons_is_haproxy_unit(input)) {
		plan_warn(plan, "HAProxy is suspended; if its stop times out, Pacemaker fences %s",
			  host->name);
		return;
	}
	struct step *step = daemons_add_systemctl(input, plan, "kill", "haproxy");
	size_t count = 0;
	while (step->argv[count] != NULL)
		count++;
	const char **argv = arena_array(plan->arena, count + 2, sizeof(*argv));
	memcpy(argv, step->argv, count * sizeof(*argv));
	argv[count] = "--signal=KILL";
	step->argv = argv;
}

static void daemons_expect_answer(struct plan *plan, const struct network_host *host)
{
	const struct condition answers = {
		.kind = CONDITION_ANSWERS,
		.instance = arena_strdup(plan->arena, host->haproxy->instance),
	};
	plan_expect(plan, &answers);
}

/* A new process knows nothing of what was set on the runtime socket, unless it loads a server-state file. */
static void daemons_warn_of_runtime_states(const struct cluster *c, struct plan *plan,
					   const struct network_host *host)
{
	for (size_t i = 0; host != NULL && host->haproxy != NULL && i < c->odd_proxy_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[c->odd_proxies[i]];
		const struct hap_row *row = proxy->row;
		if (row->type != HAP_SERVER ||
		    !same_text(proxy->instance, host->haproxy->instance) ||
		    (row->state != HAP_STATE_MAINT && row->state != HAP_STATE_DRAIN) ||
		    (proxy->state != NULL && (proxy->state->admin & SERVER_CONFIGURED_MAINT) != 0))
			continue;
		plan_warn(plan,
			  "%s/%s was taken out of rotation at run time, and may get clients again",
			  row->proxy, row->name);
	}
}

static bool daemons_can_restart_haproxy(const struct command_input *input, struct error *err)
{
	const struct cluster *c = input->cluster;
	if (c->balancer_count == 0) {
		const struct network_host *host = daemons_find_host(input, err);
		return host != NULL && daemons_check_balancer(host, err);
	}
	const size_t resource = daemons_find_resource(input);
	if (resource == CLUSTER_NONE)
		return error_set(err, "Pacemaker does not run HAProxy on %s", input->values[0]);
	if (c->resources[resource].pcmk->managed == TRI_FALSE)
		return error_set(err, "HAProxy on %s is unmanaged", input->values[0]);
	return daemons_check_config(daemons_find_host(input, NULL), err);
}

/* Pacemaker has no restart of one instance of a clone, so it is banned from the node until it has stopped. */
static void daemons_plan_ban(const struct command_input *input, struct plan *plan)
{
	const struct cluster *c = input->cluster;
	const struct pcmk_resource *r = c->resources[daemons_find_resource(input)].pcmk;
	while (r->parent >= 0)
		r = c->resources[r->parent].pcmk;
	const char *id = arena_strdup(plan->arena, r->id);
	const char *node = plan->target;
	const struct cib_constraint ban = {
		.id = arena_printf(plan->arena, BAN "%s-on-%s", id, node),
		.kind = CIB_LOCATION,
		.resource = id,
		.role = "Started",
		.node = node,
		.score = "-INFINITY",
	};
	struct condition there = { .kind = CONDITION_ON_NODE, .name = id, .place = node };
	constraint_write(plan, arena_printf(plan->arena, "ban %s from %s", id, node), &ban,
			 constraint_find(c, ban.id));
	struct step *wait =
		plan_wait(plan, arena_printf(plan->arena, "wait for %s to stop on %s", id, node),
			  &there, DAEMON_STOP_MS);
	wait->go_on = wait->needed = true;
	struct step *last = constraint_delete(plan, &ban);
	last->settles = plan->steps.count - 1;
	last->undo = NULL;
	last->undo_count = 0;
	last->undo_reason = "a restart cannot be undone";
	there.wanted = true;
	if (r->kind == PCMK_CLONE || r->kind == PCMK_BUNDLE)
		plan_expect(plan, &there);
}

static bool daemons_plan_haproxy_restart(const struct command_input *input, struct plan *plan,
					 UNUSED struct error *err)
{
	const struct network_host *host = daemons_find_host(input, NULL);
	plan->summary = arena_printf(plan->arena, "restart HAProxy on %s", plan->target);
	plan->slack_ms = DAEMON_STOP_MS;
	if (host != NULL && !network_is_haproxy_down(host))
		daemons_warn_of_runtime_states(input->cluster, plan, host);
	daemons_kill_suspended(input, plan);
	if (input->cluster->balancer_count > 0) {
		daemons_plan_ban(input, plan);
		return true;
	}
	host = daemons_known_host(input);
	if (network_is_haproxy_down(host))
		plan->risk = RISK_LOW;
	else
		plan_warn(plan, "HAProxy on %s is running, and its open connections are dropped",
			  host->name);
	daemons_add_systemctl(input, plan, "restart", "haproxy")->undo_reason =
		"a restart cannot be undone";
	daemons_expect_answer(plan, host);
	return true;
}

static bool daemons_can_reload_haproxy(const struct command_input *input, struct error *err)
{
	const struct network_host *host = daemons_find_host(input, err);
	if (host == NULL || !daemons_check_balancer(host, err))
		return false;
	if (network_is_haproxy_down(host))
		return error_set(err, "HAProxy on %s is not running; see haproxy-restart",
				 host->name);
	if (!daemons_is_haproxy_unit(input))
		return error_set(err, "HAProxy on %s is not the unit haproxy; see haproxy-restart",
				 host->name);
	return true;
}

static bool daemons_plan_haproxy_reload(const struct command_input *input, struct plan *plan,
					UNUSED struct error *err)
{
	const struct network_host *host = daemons_known_host(input);
	plan->summary = arena_printf(plan->arena, "reload HAProxy on %s", host->name);
	daemons_add_systemctl(input, plan, "reload", "haproxy");
	daemons_expect_answer(plan, host);
	daemons_warn_of_runtime_states(input->cluster, plan, host);
	plan_note_add(plan, "open connections finish in the old process; weights and limits that "
			    "were set at run time are reset");
	return true;
}

static bool daemons_can_restart_keepalived(const struct command_input *input, struct error *err)
{
	const struct network_host *host = daemons_find_host(input, err);
	if (host != NULL && host->facts->instance_count == 0)
		return error_set(err, "keepalived has no VRRP instance on %s", host->name);
	return host != NULL;
}

static bool daemons_plan_keepalived_restart(const struct command_input *input, struct plan *plan,
					    UNUSED struct error *err)
{
	const struct network *network = network_of(input->cluster);
	const struct network_host *host = daemons_known_host(input);
	plan->summary = arena_printf(plan->arena, "restart keepalived on %s", host->name);
	plan->risk = RISK_LOW;
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (!vip->keepalived || vip->holding != HOLDING_ONE || vip->holder != host ||
		    network_is_haproxy_down(host))
			continue;
		plan->risk = RISK_STOPS;
		plan_warn(plan, "%s leaves %s, and its open connections are dropped", vip->address,
			  host->name);
	}
	daemons_add_systemctl(input, plan, "restart", "keepalived");
	return true;
}

static const struct command commands[] = {
	{
		.name = "haproxy-restart",
		.letters = "x",
		.help = "Restart HAProxy on a node: through Pacemaker if that runs it, else with "
			"systemctl",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_STOPS,
		.unread = true,
		.needs_host = true,
		.applies = daemons_can_restart_haproxy,
		.plan = daemons_plan_haproxy_restart,
	},
	{
		.name = "haproxy-reload",
		.letters = "b",
		.help = "Reload HAProxy on a node, if its configuration is valid",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_LOW,
		.unread = true,
		.needs_host = true,
		.not_undoable = "a reload cannot be undone",
		.applies = daemons_can_reload_haproxy,
		.plan = daemons_plan_haproxy_reload,
	},
	{
		.name = "keepalived-restart",
		.letters = "v",
		.help = "Restart keepalived on a node",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_STOPS,
		.unread = true,
		.needs_host = true,
		.not_undoable = "a restart cannot be undone",
		.applies = daemons_can_restart_keepalived,
		.plan = daemons_plan_keepalived_restart,
	},
};

const struct command_family daemon_commands = { commands, ARRAY_SIZE(commands) };
