/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands for the daemons on a host: HAProxy, keepalived, and the units and resources that listen
 * there. */

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "actions/commands/carry_over.h"
#include "actions/commands/command.h"
#include "actions/commands/constraints.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/haproxy.h"
#include "model/inventory/runner.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/profile_names.h"
#include "model/tri.h"
#include "model/units/managed.h"
#include "model/units/restartable.h"
#include "model/units/services.h"
#include "model/units/unit_name.h"

/* A process that hangs is killed only after its stop timeout, which is 90 seconds by default. */
#define DAEMON_STOP_MS ((int64_t)120000)

/* A resumed process works off its backlog first, and then has to pass several health checks. */
#define DAEMON_CHECKS_MS ((int64_t)20000)
/* The checks of other backends and HAProxys follow within this time, unless the server is down there by design. */
#define DAEMON_CHECKS_APART_MS ((int64_t)4000)

static const struct network_host *daemons_find_host(const struct command_input *input,
						    struct error *err)
{
	const struct network *network = network_of(input->cluster);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, input->values[0]);
	if (host != NULL)
		return host;
	if (FIND_BY(network->unread, network->unread_count, name, input->values[0]) != NULL)
		return error_null(err, "the node reader is not running on %s; see holter doctor",
				  input->values[0]);
	return error_null(err, "%s is not a load balancer that has reported to holter",
			  input->values[0]);
}

static bool daemons_check_config(const struct network_host *host, struct error *err)
{
	if (host == NULL || host->facts->haproxy_error == NULL)
		return true;
	return error_set(err, "fix haproxy.cfg on %s first: %s", host->name,
			 host->facts->haproxy_error);
}

static bool daemons_check_balancer(const struct cluster *cluster, const struct network_host *host,
				   struct error *err)
{
	struct arena *arena = arena_new();
	const bool is_known = runner_is_known(runner_of_haproxy(cluster, host, arena, err));
	arena_free(arena);
	return daemons_check_config(host, err) && is_known;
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
	return host->facts->needs_sudo ||
	       (strchr(login, '@') != NULL && !text_has_prefix(login, "root@"));
}

/* Adds a step that runs a program on the host, as root or by sudo. */
static struct step *daemons_add_tool(const struct command_input *input, struct plan *plan,
				     const char *text, const char *const *words, size_t count)
{
	const struct network_host *host = daemons_known_host(input);
	const char **argv = arena_array(plan->arena, count + 3, sizeof(*argv));
	size_t len = 0;
	if (daemons_needs_sudo(input->cluster, host)) {
		argv[len++] = "sudo";
		argv[len++] = "-n";
	}
	for (size_t i = 0; i < count; i++)
		argv[len++] = arena_strdup(plan->arena, words[i]);
	struct step *step = plan_tool(plan, arena_printf(plan->arena, "%s on %s", text, host->name),
				      argv[0], NULL);
	step->argv = argv;
	step->simulate = SIMULATE_NOTHING;
	step->simulate_node = arena_strdup(plan->arena, host->name);
	step->from_here = true;
	step->host = arena_strdup(plan->arena, host->login);
	return step;
}

#define DAEMONS_RUN(input, plan, text, ...) \
	daemons_add_tool((input), (plan), (text), (const char *const[]){ __VA_ARGS__ }, \
			 ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

static struct step *daemons_add_systemctl(const struct command_input *input, struct plan *plan,
					  const char *verb, const char *unit)
{
	const char *text = arena_printf(plan->arena, "%s %s", verb, unit);
	/* The sudo roles allow the packaged units in this form, and those of containers in the other. */
	if (text_is_choice("haproxy|keepalived", unit))
		return DAEMONS_RUN(input, plan, text, "systemctl", verb, unit);
	return DAEMONS_RUN(input, plan, text, "systemctl", verb, "--",
			   arena_printf(plan->arena, "%s.service", unit));
}

static struct step *daemons_signal_container(const struct command_input *input, struct plan *plan,
					     const struct runner *runner, const char *signal)
{
	return DAEMONS_RUN(input, plan,
			   arena_printf(plan->arena, "send SIG%s to %s", signal, runner->container),
			   runner->engine, "kill", arena_printf(plan->arena, "--signal=%s", signal),
			   "--", runner->container);
}

static struct step *daemons_add_restart(const struct command_input *input, struct plan *plan,
					const struct runner *runner, const char *text)
{
	if (runner->unit != NULL)
		return daemons_add_systemctl(input, plan, "restart", runner->unit);
	return DAEMONS_RUN(input, plan, text, runner->engine, "restart", "--", runner->container);
}

/* A suspended HAProxy ignores systemd's stop until its timeout. Under Pacemaker that is a failed stop, for which the node is fenced. */
static void daemons_kill_suspended(const struct command_input *input, struct plan *plan)
{
	const struct network_host *host = daemons_find_host(input, NULL);
	if (host == NULL || host->facts->haproxy != PROCESS_SUSPENDED)
		return;
	const struct runner runner = runner_of_haproxy(input->cluster, host, plan->arena, NULL);
	if (runner.container != NULL) {
		/* Otherwise the agent kills it, just before its stop times out. */
		daemons_signal_container(input, plan, &runner, "KILL")->go_on = true;
		return;
	}
	if (runner.unit == NULL) {
		plan_warn(plan, "HAProxy is suspended; if its stop times out, Pacemaker fences %s",
			  host->name);
		return;
	}
	DAEMONS_RUN(input, plan, "kill haproxy", "systemctl", "kill", runner.unit, "--signal=KILL");
}

/* A command that succeeds proves nothing: it may have reached another process, or none. */
static void daemons_expect_new_haproxy(struct plan *plan, const struct network_host *host)
{
	const struct section *section = host->haproxy->section;
	const struct hap_info *info = section == NULL ? NULL : section->data.haproxy->info;
	struct condition renewed = { .kind = CONDITION_RENEWED,
				     .instance =
					     arena_strdup(plan->arena, host->haproxy->instance) };
	/* With nbproc, each query can reach another process. */
	if (info != NULL && info->processes <= 1) {
		renewed.number = info->pid;
		renewed.uptime_s = info->uptime_s;
		renewed.since_ms = section->begun_mono_ms + section->took_ms;
	} else if (host->facts->haproxy_pid != 0) {
		renewed.place = arena_strdup(plan->arena, host->name);
		renewed.number = host->facts->haproxy_pid;
	} else {
		renewed.kind = CONDITION_ANSWERS;
	}
	plan_expect(plan, &renewed);
}

static bool daemons_can_restart_haproxy(const struct command_input *input, struct error *err)
{
	const struct cluster *c = input->cluster;
	if (c->balancer_count == 0) {
		const struct network_host *host = daemons_find_host(input, err);
		return host != NULL && daemons_check_balancer(c, host, err);
	}
	const size_t resource = runner_find_resource(c, input->values[0], err);
	if (resource == CLUSTER_NONE)
		return false;
	if (c->resources[resource].pcmk->managed == TRI_FALSE)
		return error_set(err, "HAProxy on %s is unmanaged", input->values[0]);
	return daemons_check_config(daemons_find_host(input, NULL), err);
}

/* Pacemaker has no restart of one instance of a clone, so it is banned from the node until it has stopped. */
static void daemons_plan_ban(const struct command_input *input, struct plan *plan)
{
	const struct cluster *c = input->cluster;
	const size_t leaf = runner_find_resource(c, input->values[0], NULL);
	const struct pcmk_resource *r = c->resources[lookup_outermost(c, leaf)].pcmk;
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
	const bool returns = pacemaker_has_instances(r->kind);
	if (returns)
		plan_expect(plan, &there);
	else /* only the preview knows where it starts: see actions/successors.h */
		plan->renews = NULL;
	if (plan->renews == NULL)
		return;
	carry_over_plan(input, plan, daemons_known_host(input)->haproxy);
	daemons_expect_new_haproxy(plan, daemons_known_host(input));
}

/* Whether a failing check keeps a VIP off a host whose priority is otherwise the higher one. */
static bool daemons_is_held_back(const struct network_vip *vip, const struct vrrp_instance *own)
{
	if (own->tracked == 0 || own->weight < 0)
		return false;
	const struct vrrp_instance *holder = network_find_vrrp(vip->holder->facts, vip->address);
	return own->weight == 0 ||
	       (holder != NULL && own->priority - own->weight <= holder->priority);
}

/* `has_haproxy`: whether HAProxy runs after the restart. keepalived must. */
static void daemons_note_preemption(const struct command_input *input, struct plan *plan,
				    const struct network_host *host, bool has_haproxy)
{
	const struct network *network = network_of(input->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		const struct vrrp_instance *own = network_find_vrrp(host->facts, vip->address);
		if (own == NULL || own->fault_reason == VRRP_INTERFACE_DOWN ||
		    !network_would_take(vip, host->name) ||
		    (!has_haproxy && daemons_is_held_back(vip, own)))
			continue;
		plan->risk = RISK_STOPS;
		plan->preempts = arena_strdup(plan->arena, host->name);
		plan_warn(plan, "%s then takes %s back, which resets the connections to it",
			  host->name, vip->address);
	}
}

static bool daemons_plan_haproxy_restart(const struct command_input *input, struct plan *plan,
					 UNUSED struct error *err)
{
	const struct network_host *host = daemons_find_host(input, NULL);
	plan_summarize(plan, ACTION_RESTART, "HAProxy on %s", plan->target);
	plan->slack_ms = DAEMON_STOP_MS;
	if (host != NULL && host->haproxy != NULL && !network_is_haproxy_down(host))
		plan->renews = arena_strdup(plan->arena, host->haproxy->instance);
	if (host != NULL && host->facts->is_conf_unchecked &&
	    host->facts->haproxy == PROCESS_RUNNING)
		plan_warn(plan,
			  "haproxy.cfg on %s has changed and was not checked; run haproxy -c there "
			  "first",
			  host->name);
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
	if (host->facts->keepalived != PROCESS_STOPPED &&
	    host->facts->keepalived != PROCESS_SUSPENDED)
		daemons_note_preemption(input, plan, host, true);
	const struct runner runner = runner_of_haproxy(input->cluster, host, plan->arena, NULL);
	daemons_add_restart(input, plan, &runner, "restart HAProxy's container")->undo_reason =
		"a restart cannot be undone";
	plan->restarts_haproxy = plan->renews;
	if (plan->renews != NULL)
		carry_over_plan(input, plan, host->haproxy);
	daemons_expect_new_haproxy(plan, host);
	return true;
}

static bool daemons_unit_reloads(const struct network_host *host, const char *unit)
{
	return unit != NULL &&
	       !(host->facts->lacks_reload && same_text(unit, host->facts->haproxy_unit));
}

static bool daemons_can_reload_haproxy(const struct command_input *input, struct error *err)
{
	const struct network_host *host = daemons_find_host(input, err);
	if (host == NULL || !daemons_check_balancer(input->cluster, host, err))
		return false;
	if (network_is_haproxy_down(host))
		return error_set(err, "HAProxy on %s is not running; see haproxy-restart",
				 host->name);
	struct arena *arena = arena_new();
	const struct runner runner = runner_of_haproxy(input->cluster, host, arena, NULL);
	const bool reloads = daemons_unit_reloads(host, runner.unit) || runner.container != NULL;
	arena_free(arena);
	return reloads || error_set(err, "%s.service on %s has no ExecReload; use haproxy-restart",
				    host->facts->haproxy_unit, host->name);
}

/* SIGUSR2 reloads a master process, and the systemd wrapper of older versions. */
static void daemons_reload_container(const struct command_input *input, struct plan *plan,
				     const struct runner *runner,
				     const struct cluster_resource *bundle)
{
	const struct cib_storage *storage =
		bundle == NULL || bundle->cib == NULL ? NULL : bundle->cib->storage;
	daemons_signal_container(input, plan, runner, "USR2");
	if (bundle == NULL)
		plan_warn(plan,
			  "SIGUSR2 reloads only an HAProxy master (-W); any other main process of "
			  "%s ignores it or exits",
			  runner->container);
	for (size_t i = 0; storage != NULL && i < storage->volume_count; i++) {
		const struct cib_volume *volume = &storage->volumes[i];
		if (profile_names_is_copied_volume(volume->target))
			plan_warn(plan,
				  "the container copies %s only when it starts; to load changes "
				  "from there, use haproxy-restart",
				  volume->source);
	}
}

static bool daemons_plan_haproxy_reload(const struct command_input *input, struct plan *plan,
					UNUSED struct error *err)
{
	const struct network_host *host = daemons_known_host(input);
	plan_summarize(plan, ACTION_RELOAD, "HAProxy on %s", host->name);
	const struct runner runner = runner_of_haproxy(input->cluster, host, plan->arena, NULL);
	const struct cluster_resource *bundle = runner_find_bundle(
		input->cluster, runner_find_resource(input->cluster, host->name, NULL));
	if (runner.container != NULL &&
	    (!daemons_unit_reloads(host, runner.unit) || bundle != NULL))
		daemons_reload_container(input, plan, &runner, bundle);
	else
		daemons_add_systemctl(input, plan, "reload", runner.unit);
	daemons_expect_new_haproxy(plan, host);
	plan->renews = arena_strdup(plan->arena, host->haproxy->instance);
	carry_over_plan(input, plan, host->haproxy);
	plan_note_add(plan, "open connections finish in the old process");
	return true;
}

static bool daemons_can_restart_keepalived(const struct command_input *input, struct error *err)
{
	const struct network_host *host = daemons_find_host(input, err);
	if (host == NULL)
		return false;
	if (host->facts->instance_count == 0)
		return error_set(err, "keepalived has no VRRP instance on %s", host->name);
	struct arena *arena = arena_new();
	const bool is_known = runner_is_known(runner_of_keepalived(host, arena));
	arena_free(arena);
	return is_known ||
	       error_set(err, "keepalived on %s has no unit or container of its own", host->name);
}

static bool daemons_plan_keepalived_restart(const struct command_input *input, struct plan *plan,
					    UNUSED struct error *err)
{
	const struct network *network = network_of(input->cluster);
	const struct network_host *host = daemons_known_host(input);
	plan_summarize(plan, ACTION_RESTART, "keepalived on %s", host->name);
	plan->risk = RISK_LOW;
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (!vip->keepalived || vip->holding != HOLDING_ONE || vip->holder != host ||
		    network_is_haproxy_down(host))
			continue;
		plan->risk = RISK_STOPS;
		plan->restarts_keepalived = arena_strdup(plan->arena, host->name);
		plan_warn(plan, "%s leaves %s, and its open connections are dropped", vip->address,
			  host->name);
	}
	daemons_note_preemption(input, plan, host, !network_is_haproxy_down(host));
	const struct runner runner = runner_of_keepalived(host, plan->arena);
	daemons_add_restart(input, plan, &runner, "restart keepalived's container");
	const struct condition renewed = { .kind = CONDITION_RENEWED,
					   .place = arena_strdup(plan->arena, host->name),
					   .number = host->facts->keepalived_pid };
	/* The node package of 1.1.0 reports no PID. */
	if (renewed.number != 0 || host->facts->keepalived == PROCESS_STOPPED)
		plan_expect(plan, &renewed);
	return true;
}

/* The listener that is suspended, or else down: the one that was named, or the only one. */
static const struct network_listener *daemons_find_listener(const struct command_input *input,
							    bool is_suspended, struct error *err)
{
	const struct network *network = network_of(input->cluster);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, input->values[0]);
	const char *name = input->values[1];
	const char *state = is_suspended ? "suspended" : "down";
	const struct network_listener *found = NULL;
	if (host == NULL)
		return error_null(err, "the state of the units on %s is unavailable",
				  input->values[0]);
	for (size_t i = 0; i < host->facts->listener_count; i++) {
		const struct network_listener *one = &host->facts->listeners[i];
		const bool is_down =
			one->state == LISTENER_STOPPED || one->state == LISTENER_FAILED;
		if ((is_suspended ? one->state != LISTENER_SUSPENDED : !is_down) ||
		    (name != NULL && !unit_name_means(name, one->name)))
			continue;
		if (found != NULL && !same_text(found->name, one->name))
			return error_null(err, "both %s and %s are %s on %s; specify one",
					  found->name, one->name, state, host->name);
		found = one;
	}
	if (found == NULL && name == NULL)
		return error_null(err, "%s has reported no unit as %s", host->name, state);
	if (found == NULL)
		return error_null(err, "%s has not reported %s as %s", host->name, name, state);
	return found;
}

static bool daemons_can_resume(const struct command_input *input, struct error *err)
{
	const struct network_listener *listener = daemons_find_listener(input, true, err);
	if (listener != NULL && listener->is_resource && listener->pid == 0)
		return error_set(err, "the process of %s is unknown", listener->name);
	return listener != NULL;
}

/* Whether a server on the host is at one of a unit's ports. */
static bool daemons_serves(const struct network_facts *facts, const char *unit,
			   const struct hap_row *server, struct arena *arena)
{
	struct network_endpoint at;
	if (!facts_read_endpoint(server->texts[HAP_ADDR], arena, &at))
		return false;
	for (size_t i = 0; i < facts->listener_count; i++) {
		if (same_text(facts->listeners[i].name, unit) &&
		    facts_accepts(&facts->listeners[i].at, at.address, at.port))
			return true;
	}
	return false;
}

/* Until each HAProxy has noticed that a server is back, the next advice would be to restart it. */
static void daemons_await_checks(const struct command_input *input, struct plan *plan,
				 const struct network_listener *listener)
{
	const struct cluster *c = input->cluster;
	const struct network_host *host = daemons_known_host(input);
	int64_t limit_ms = DAEMON_CHECKS_MS;
	for (size_t i = 0; host->node != CLUSTER_NONE && i < c->nodes[host->node].server_count;
	     i++) {
		const struct cluster_proxy *server = &c->proxies[c->nodes[host->node].servers[i]];
		const struct hap_row *row = server->row;
		if (row->state != HAP_STATE_DOWN ||
		    !daemons_serves(host->facts, listener->name, row, plan->arena))
			continue;
		struct condition up = server_condition(plan, CONDITION_SERVER, server);
		up.state = HAP_STATE_UP;
		up.wanted = true;
		const char *text =
			arena_printf(plan->arena, "wait for %s/%s to be up in HAProxy %s",
				     row->proxy, row->name, server->instance);
		plan_wait(plan, text, &up, limit_ms)->go_on = true;
		limit_ms = DAEMON_CHECKS_APART_MS;
	}
}

static bool daemons_plan_resume(const struct command_input *input, struct plan *plan,
				struct error *err)
{
	const struct network_listener *listener = daemons_find_listener(input, true, err);
	if (listener == NULL)
		return false;
	const char *text = arena_printf(plan->arena, "resume %s", listener->name);
	const char *pid = arena_printf(plan->arena, "%" PRId64, listener->pid);
	plan_summarize(plan, ACTION_RESUME, "%s on %s", listener->name, plan->target);
	if (listener->pid == 0) {
		DAEMONS_RUN(input, plan, text, "systemctl", "kill", "--signal=CONT", "--",
			    listener->name);
		daemons_await_checks(input, plan, listener);
		return true;
	}
	if (listener->has_children)
		DAEMONS_RUN(input, plan,
			    arena_printf(plan->arena, "resume the children of process %s", pid),
			    "pkill", "-CONT", "-P", pid);
	DAEMONS_RUN(input, plan, text, "kill", "-CONT", pid);
	daemons_await_checks(input, plan, listener);
	return true;
}

static bool daemons_can_start(const struct command_input *input, struct error *err)
{
	const struct cluster *c = input->cluster;
	const struct network_listener *listener = daemons_find_listener(input, false, err);
	if (listener == NULL)
		return false;
	const size_t resource =
		managed_find(c, &(struct node_service){ .unit = listener->name }, input->values[0]);
	if (resource != CLUSTER_NONE)
		return error_set(err, "Pacemaker manages %s as resource %s", listener->name,
				 c->resources[resource].pcmk->id);
	return !restartable_lacks_status(c) ||
	       error_set(err, "Pacemaker may manage %s, but its status is unavailable",
			 listener->name);
}

static bool daemons_plan_start(const struct command_input *input, struct plan *plan,
			       struct error *err)
{
	const struct network_listener *listener = daemons_find_listener(input, false, err);
	if (listener == NULL)
		return false;
	const char *unit = listener->name;
	plan_summarize(plan, ACTION_START, "%s on %s", unit, plan->target);
	if (listener->state == LISTENER_FAILED)
		DAEMONS_RUN(input, plan,
			    arena_printf(plan->arena, "reset the start limit of %s", unit),
			    "systemctl", "reset-failed", "--", unit);
	/* Unlike a restart, this leaves the unit alone if it has come up since the last reading. */
	DAEMONS_RUN(input, plan, arena_printf(plan->arena, "start %s", unit), "systemctl", "start",
		    "--", unit);
	return true;
}

static const struct command commands[] = {
	{
		.name = "haproxy-restart",
		.synonyms = "restart load balancer|bounce haproxy",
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
		.synonyms = "reload|reload config|reload load balancer",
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
		.synonyms = "vrrp|bounce keepalived",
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
	{
		.name = "unit-resume",
		.synonyms = "sigcont|continue|thaw",
		.letters = "w",
		.help = "Resume a suspended unit or resource on a node (SIGCONT)",
		.arguments = { { .kind = ARGUMENT_NODE },
			       { .kind = ARGUMENT_UNIT, .optional = true } },
		.risk = RISK_LOW,
		.fixes = true,
		.unread = true,
		.needs_host = true,
		.not_undoable = "holter does not suspend processes",
		.applies = daemons_can_resume,
		.plan = daemons_plan_resume,
	},
	{
		.name = "unit-start",
		.synonyms = "systemctl start|start container",
		.letters = "n",
		.help = "Start a unit that was listening on a node, and has failed or was stopped",
		.arguments = { { .kind = ARGUMENT_NODE },
			       { .kind = ARGUMENT_UNIT, .optional = true } },
		.risk = RISK_LOW,
		.fixes = true,
		.unread = true,
		.needs_host = true,
		.not_undoable = "holter does not stop units",
		.applies = daemons_can_start,
		.plan = daemons_plan_start,
	},
};

const struct command_family daemon_commands = { commands, ARRAY_SIZE(commands) };
