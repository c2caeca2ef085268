/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/carry_over.h"

#include <inttypes.h>

#include "actions/commands/servers.h"
#include "base/same.h"
#include "base/text.h"
#include "model/server_state.h"

/* A large configuration takes long to load. */
#define NEW_PROCESS_MS ((int64_t)60000)

/* Also without a server's state, since only that has its configured weight. */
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
	return server_given_state(cluster, server);
}

/* An agent sets its weight again. */
static bool carry_over_has_weight(const struct cluster_proxy *server)
{
	return server->state != NULL && server->state->initial_weight >= 0 &&
	       server->row->texts[HAP_AGENT_STATUS] == NULL && server_weight(server) >= 0 &&
	       server_weight(server) != server->state->initial_weight;
}

void carry_over_warn(const struct cluster *cluster, struct plan *plan, const char *instance)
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
		else if (server->state == NULL || carry_over_has_weight(server))
			plan_note_add(plan, WEIGHTS_NOTE);
	}
}

/* Its result is expected only once it has run, since the server may be gone by then. */
static struct step *carry_over_add_step(struct plan *plan, const struct cluster_proxy *server,
					const struct step_change *change, const char *text)
{
	struct step *step =
		plan_socket(plan, text, server->instance, step_change_line(change, plan->arena));
	plan_set_change(step, change, plan->arena);
	step_change_haproxy_result(&step->change, step->instance, &step->until);
	step->carries_over = true;
	step->go_on = true;
	return step;
}

static void carry_over_add_state(struct plan *plan, const struct cluster_proxy *server,
				 enum hap_state state)
{
	struct step_change change = server_change(CHANGE_SERVER_STATE, server);
	change.state = state;
	const char *text = arena_printf(plan->arena, "keep %s/%s %s", change.thing, change.name,
					state == HAP_STATE_MAINT ? "in maintenance" : "drained");
	carry_over_add_step(plan, server, &change, text)->many =
		"keep servers drained or in maintenance";
}

static void carry_over_add_weight(struct plan *plan, const struct cluster_proxy *server)
{
	struct step_change change = server_change(CHANGE_SERVER_WEIGHT, server);
	change.weight = server_weight(server);
	struct step *step =
		carry_over_add_step(plan, server, &change,
				    arena_printf(plan->arena, "keep %s/%s at weight %" PRId64,
						 change.thing, change.name, change.weight));
	step->many = "keep the weights of servers";
	step->configured_weight = server->state->initial_weight;
}

/* With nbproc, a command would reach only one of the processes. */
static bool carry_over_is_possible(const struct command_input *input,
				   const struct snapshot_source *haproxy)
{
	const struct haproxy *read = haproxy->section->data.haproxy;
	return !input->lacks_admin_level && !read->is_level_user && read->info != NULL &&
	       read->info->processes <= 1 && !text_is_choice("http|exec", haproxy->kind);
}

void carry_over_plan(const struct command_input *input, struct plan *plan,
		     const struct snapshot_source *haproxy)
{
	const struct cluster *c = input->cluster;
	const size_t first = plan->steps.count;
	if (haproxy->section == NULL)
		return;
	if (!carry_over_is_possible(input, haproxy)) {
		carry_over_warn(c, plan, haproxy->instance);
		return;
	}

	const struct hap_info *info = haproxy->section->data.haproxy->info;
	const struct condition renewed = {
		.kind = CONDITION_RENEWED,
		.instance = arena_strdup(plan->arena, haproxy->instance),
		.number = info->pid,
		.uptime_s = info->uptime_s,
	};
	struct step *wait =
		plan_wait(plan, "wait for the new HAProxy process", &renewed, NEW_PROCESS_MS);
	wait->go_on = wait->needed = true;

	/* The states come first, because each step lengthens the time in rotation of later ones. */
	const struct cluster_proxy *end = c->proxies + c->proxy_count;
	for (const struct cluster_proxy *p = c->proxies; p < end; p++) {
		if (carry_over_is_server_of(p, haproxy->instance) &&
		    carry_over_state(c, p) != HAP_STATE_UP && server_check_names(p, NULL))
			carry_over_add_state(plan, p, carry_over_state(c, p));
	}
	for (const struct cluster_proxy *p = c->proxies; p < end; p++) {
		if (!carry_over_is_server_of(p, haproxy->instance))
			continue;
		if (p->state == NULL)
			plan_note_add(plan, WEIGHTS_NOTE);
		else if (carry_over_has_weight(p) && server_check_names(p, NULL))
			carry_over_add_weight(plan, p);
	}
	if (plan->steps.count == first + 1)
		plan->steps.count = first;
	else
		plan_note_add(plan,
			      "the new process starts from its configuration, so these servers "
			      "can get new clients for a moment, until their steps have run");
}

/* What the operator has changed in the configuration takes priority, as with a server-state-file. */
const char *carry_over_find_obstacle(const struct cluster *cluster, const struct step *step)
{
	const struct cluster_proxy *server = condition_find_row(cluster, &step->until);
	if (server == NULL)
		return "the new configuration does not have this server";
	if (step->change.kind == CHANGE_SERVER_WEIGHT) {
		const int64_t weight = server_weight(server);
		if (weight >= 0 && weight != step->configured_weight &&
		    weight != step->change.weight)
			return "the new configuration has another weight";
	} else if (step->change.state == HAP_STATE_DRAIN &&
		   server_given_state(cluster, server) == HAP_STATE_MAINT) {
		return "the new configuration disables this server";
	}
	return NULL;
}
