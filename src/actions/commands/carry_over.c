/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plans the steps that reapply runtime drains, maintenance states and weights after HAProxy is
 * replaced by a new process. */

#include "actions/commands/carry_over.h"

#include <inttypes.h>

#include "actions/commands/servers.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/server_state.h"
#include "model/statement.h"

/* A large configuration takes long to load. */
#define NEW_PROCESS_MS ((int64_t)60000)

#define SERVERS_NAMED 3

/* Without a server's state, its configured weight is unknown. */
#define WEIGHTS_NOTE "weights that were set at run time are reset"

static bool carry_over_is_server_of(const struct cluster_proxy *proxy, const char *instance)
{
	return proxy->row->type == HAP_SERVER && same_text(proxy->instance, instance);
}

/* DRAIN or MAINT if that was set at run time, else UP. */
static enum hap_state carry_over_state(const struct cluster *cluster,
				       const struct cluster_proxy *server)
{
	if (server->state != NULL && (server->state->admin & SERVER_CONFIGURED_MAINT) != 0)
		return HAP_STATE_UP;
	return server_settings_state(cluster, server);
}

static const char *carry_over_word(enum hap_state state)
{
	return state == HAP_STATE_MAINT ? "in maintenance" : "drained";
}

/* The same once the plan's own steps have run. */
static enum hap_state carry_over_final_state(const struct cluster *cluster, const struct plan *plan,
					     const struct cluster_proxy *server)
{
	enum hap_state state = carry_over_state(cluster, server);
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (!step->carries_over && same_text(step->instance, server->instance) &&
		    step_change_is(&step->change, CHANGE_SERVER_STATE, server->row->proxy,
				   server->row->name))
			state = step->change.state;
	}
	return state;
}

/* An agent sets its weight again. */
static bool carry_over_has_weight(const struct cluster_proxy *server)
{
	return server->state != NULL && server->state->initial_weight >= 0 &&
	       server->row->texts[HAP_AGENT_STATUS] == NULL && server_weight(server) >= 0 &&
	       server_weight(server) != server->state->initial_weight;
}

bool carry_over_is_needed(const struct cluster *cluster, const char *instance)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (carry_over_is_server_of(server, instance) &&
		    (carry_over_state(cluster, server) != HAP_STATE_UP ||
		     carry_over_has_weight(server)))
			return true;
	}
	return false;
}

const char *carry_over_describe_loss(const struct cluster *cluster, const struct plan *plan,
				     const char *instance, struct arena *arena)
{
	struct vec lost = { 0 };
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (!carry_over_is_server_of(server, instance))
			continue;
		const enum hap_state state = carry_over_final_state(cluster, plan, server);
		if (state != HAP_STATE_UP)
			VEC_PUSH(&lost, const char *,
				 arena_printf(arena, "%s/%s (%s)", server->row->proxy,
					      server->row->name, carry_over_word(state)));
	}
	const struct names names = { lost.items, lost.count };
	const char *text = NULL;
	if (lost.count > 0)
		text = arena_printf(arena, "%s may get clients again",
				    statement_list_names(&names, SERVERS_NAMED, arena));
	vec_done(&lost);
	return text;
}

const char *carry_over_describe_weights(const struct cluster *cluster, const char *instance,
					struct arena *arena)
{
	struct vec lost = { 0 };
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (carry_over_is_server_of(server, instance) && carry_over_has_weight(server))
			VEC_PUSH(&lost, const char *,
				 arena_printf(arena, "%s/%s (from %" PRId64 " to %" PRId64 ")",
					      server->row->proxy, server->row->name,
					      server_weight(server),
					      server->state->initial_weight));
	}
	const struct names names = { lost.items, lost.count };
	const char *text = NULL;
	if (lost.count > 0)
		text = arena_printf(arena, "the weight of %s may be reset",
				    statement_list_names(&names, SERVERS_NAMED, arena));
	vec_done(&lost);
	return text;
}

static void carry_over_warn(const struct cluster *cluster, struct plan *plan, const char *instance)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (!carry_over_is_server_of(server, instance))
			continue;
		if (carry_over_state(cluster, server) != HAP_STATE_UP)
			plan_warn(
				plan,
				"%s/%s was taken out of rotation at run time, and may get clients "
				"again",
				server->row->proxy, server->row->name);
		else if (server->state == NULL)
			plan_note_add(plan, WEIGHTS_NOTE);
	}
	const char *weights = carry_over_describe_weights(cluster, instance, plan->arena);
	if (weights != NULL)
		plan_warn(plan, "%s", weights);
}

/* Its result is expected only once it has run, since the server may be gone by then. */
static struct step *carry_over_add_step(struct plan *plan, const char *instance,
					const struct step_change *change, const char *text)
{
	struct step *step =
		plan_socket(plan, text, instance, step_change_line(change, plan->arena));
	plan_set_change(step, change, plan->arena);
	step_change_haproxy_result(&step->change, step->instance, &step->until);
	step->carries_over = true;
	step->go_on = true;
	return step;
}

static void carry_over_add_state(const struct cluster *c, struct plan *plan, const char *instance,
				 const struct cluster_proxy *server, enum hap_state state)
{
	struct step_change change = server_portable_change(c, CHANGE_SERVER_STATE, server);
	change.state = state;
	const char *text = arena_printf(plan->arena, "keep %s/%s %s", change.entity, change.name,
					carry_over_word(state));
	carry_over_add_step(plan, instance, &change, text)->many =
		"keep servers drained or in maintenance";
}

static void carry_over_add_weight(const struct cluster *c, struct plan *plan, const char *instance,
				  const struct cluster_proxy *server)
{
	struct step_change change = server_portable_change(c, CHANGE_SERVER_WEIGHT, server);
	change.weight = server_weight(server);
	struct step *step =
		carry_over_add_step(plan, instance, &change,
				    arena_printf(plan->arena, "keep %s/%s at weight %" PRId64,
						 change.entity, change.name, change.weight));
	step->many = "keep the weights of servers";
	step->configured_weight = server->state->initial_weight;
}

/* With nbproc, a command would reach only one of the processes. */
static bool carry_over_is_possible(const struct snapshot_source *from,
				   const struct snapshot_source *to)
{
	const struct haproxy *read = from->section->data.haproxy;
	return !read->is_level_user && read->info != NULL && read->info->processes <= 1 &&
	       !text_is_choice("http|exec", to->kind);
}

static void carry_over_await(struct plan *plan, const struct snapshot_source *from,
			     const struct snapshot_source *to)
{
	const struct hap_info *info = from->section->data.haproxy->info;
	const struct condition renewed = {
		.kind = from == to ? CONDITION_RENEWED : CONDITION_ANSWERS,
		.instance = arena_strdup(plan->arena, to->instance),
		.number = info->pid,
		.uptime_s = info->uptime_s,
		.since_ms = from->section->begun_mono_ms + from->section->took_ms,
	};
	struct step *wait =
		plan_wait(plan, "wait for the new HAProxy process", &renewed, NEW_PROCESS_MS);
	wait->go_on = wait->needed = true;
}

/* On another host, a loopback address or UNIX socket is another server. */
static bool carry_over_is_shared(const struct cluster_proxy *server,
				 const struct snapshot_source *from,
				 const struct snapshot_source *to)
{
	return carry_over_is_server_of(server, from->instance) &&
	       (from == to || !links_is_local(server));
}

bool carry_over_add(const struct cluster *c, struct plan *plan, const struct snapshot_source *from,
		    const struct snapshot_source *to)
{
	const size_t first = plan->steps.count;
	if (!carry_over_is_possible(from, to))
		return false;
	carry_over_await(plan, from, to);

	/* The states come first, because each step lengthens the time in rotation of later ones. */
	const struct cluster_proxy *end = c->proxies + c->proxy_count;
	for (const struct cluster_proxy *p = c->proxies; p < end; p++) {
		if (!carry_over_is_shared(p, from, to))
			continue;
		const enum hap_state state = carry_over_final_state(c, plan, p);
		if (state != HAP_STATE_UP && server_check_names(p, NULL))
			carry_over_add_state(c, plan, to->instance, p, state);
	}
	for (const struct cluster_proxy *p = c->proxies; p < end; p++) {
		if (!carry_over_is_shared(p, from, to))
			continue;
		if (p->state == NULL && plan->renews != NULL)
			plan_note_add(plan, WEIGHTS_NOTE);
		else if (carry_over_has_weight(p) && server_check_names(p, NULL))
			carry_over_add_weight(c, plan, to->instance, p);
	}
	/* Only another host's configuration can have other names for the same server. */
	for (size_t i = first; from == to && i < plan->steps.count; i++)
		((struct step *)plan->steps.items)[i].change.value = NULL;
	if (plan->steps.count == first + 1)
		plan->steps.count = first;
	else
		plan_note_add(plan,
			      "the new process starts from its configuration, so these servers "
			      "can get new clients for a moment, until their steps have run");
	return true;
}

void carry_over_plan(const struct command_input *input, struct plan *plan,
		     const struct snapshot_source *haproxy)
{
	if (haproxy->section != NULL &&
	    (input->lacks_admin_level || !carry_over_add(input->cluster, plan, haproxy, haproxy)))
		carry_over_warn(input->cluster, plan, haproxy->instance);
}

/* What the operator has changed in the configuration takes priority, as with a server-state-file. */
const char *carry_over_aim(const struct cluster *cluster, struct step *step, struct arena *arena)
{
	if (server_is_awaited(cluster, step->instance))
		return "the new process is not responding";
	const struct cluster_proxy *server =
		server_find_changed(cluster, step->instance, &step->change);
	if (server == NULL)
		return "the new configuration does not have this server";
	server_redirect(step, server, arena);
	step_change_haproxy_result(&step->change, step->instance, &step->until);
	if (step->change.kind == CHANGE_SERVER_WEIGHT) {
		const int64_t weight = server_weight(server);
		if (weight >= 0 && weight != step->configured_weight &&
		    weight != step->change.weight)
			return "the new configuration has another weight";
	} else if (step->change.state == HAP_STATE_DRAIN &&
		   server_settings_state(cluster, server) == HAP_STATE_MAINT) {
		return "the new configuration disables this server";
	}
	return NULL;
}
