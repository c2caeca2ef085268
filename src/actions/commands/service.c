/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Restarts the unit or container behind a server of HAProxy. Its servers are in maintenance meanwhile, since a drained server
 * still gets the clients that have its cookie. systemd reports a service as started even if it dies a second later, so HAProxy
 * has to prove the restart: the servers are marked as down, and HAProxy's checks bring them up. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/balancers.h"
#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/former_primary.h"
#include "model/inventory/runner.h"
#include "model/tri.h"
#include "model/units/restartable.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

/* A program may take a minute to start, and checks some seconds more to notice. */
#define SERVICE_START_MS ((int64_t)120000)

/* Health checks notice a failure within this time: HAProxy's defaults take 6 seconds, and TripleO's 10. */
#define SERVICE_NOTICED_MS ((int64_t)12000)

/* The service to restart. */
struct service_target {
	const struct node_service *service;
	const struct cluster_node *node;
	const struct snapshot_source *source; /* that reported it */
	const struct cluster_proxy *server; /* the first one that was typed */
	int64_t sessions; /* of the servers that were taken out of use */
};

/* The unit, or the container if there is none. */
static const char *service_unit_name(const struct node_service *service)
{
	return text_or(service->unit, service->container);
}

static bool service_is_same(const struct node_service *a, const struct node_service *b)
{
	return (a->unit == NULL) == (b->unit == NULL) &&
	       same_text(service_unit_name(a), service_unit_name(b));
}

/* Finds the one service behind the server that was typed. */
static bool service_find(const struct command_input *input, struct service_target *out,
			 struct error *err)
{
	const struct cluster *c = input->cluster;
	struct vec rows = { 0 };
	bool ok = lookup_rows(c, HAP_SERVER, input->values[0], &rows, err);
	*out = (struct service_target){ .service = NULL };
	for (size_t i = 0; ok && i < rows.count; i++) {
		const size_t *indices = rows.items;
		const struct cluster_proxy *server = &c->proxies[indices[i]];
		const struct restartable restartable = restartable_judge(c, server);
		const struct node_service *service = restartable.service;
		/* The operator confirms a guess by name. One that runs has something to lose. */
		const bool may_confirm =
			restartable.answer == RESTARTABLE_UNPROVEN && service_is_down(service);
		if (!may_confirm && !restartable_check(c, server, &restartable, err))
			ok = false;
		else if (runner_is_out_of_sight(c, server))
			ok = error_set(err,
				       "%s is on the host of HAProxy %s, whose socket is forwarded",
				       input->values[0], server->instance);
		else if (out->service != NULL && !service_is_same(service, out->service))
			ok = error_set(err, "%s is served by several units; specify BACKEND/SERVER",
				       input->values[0]);
		else if (out->service != NULL && out->node != &c->nodes[server->node])
			ok = error_set(err, "%s is on several nodes; specify BACKEND/SERVER",
				       input->values[0]);
		else if (out->service == NULL)
			*out = (struct service_target){
				.service = service,
				.node = &c->nodes[server->node],
				.source = services_source(c->snapshot, c->nodes[server->node].name),
				.server = server,
			};
	}
	vec_done(&rows);
	return ok && out->source != NULL;
}

static bool service_can_restart(const struct command_input *input, struct error *err)
{
	struct service_target target;
	return service_find(input, &target, err);
}

/* Whether a server stops with the target, and does not get its state from elsewhere. */
static bool service_has_server(const struct command_input *input,
			       const struct service_target *target,
			       const struct cluster_proxy *server)
{
	const struct cluster *c = input->cluster;
	const struct node_service *service =
		server->node == CLUSTER_NONE || &c->nodes[server->node] != target->node
			? NULL
			: service_behind(c, server);
	return service != NULL && service_is_same(service, target->service) &&
	       server_followed(input->cluster, server) == NULL &&
	       !server_is_awaited(input->cluster, server->instance);
}

/* Counts the backend's other servers that get clients. */
static size_t service_count_others(const struct command_input *input,
				   const struct service_target *target,
				   const struct cluster_proxy *server)
{
	const struct cluster *c = input->cluster;
	size_t others = 0;
	if (server->service == 0)
		return 0;
	const struct cluster_service *s = &c->services[server->service - 1];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++)
		others += hap_gets_clients(c->proxies[i].row) &&
			  !service_has_server(input, target, &c->proxies[i]);
	return others;
}

/* Whether a server has clients, and holter can keep them away. */
static bool service_takes_out(const struct command_input *input, const struct cluster_proxy *server)
{
	return hap_gets_clients(server->row) && !input->lacks_admin_level &&
	       !server_is_read_only(input->cluster, server);
}

/* The reading of a unit may be older than HAProxy's, so it counts only for a server without a health check. */
static bool service_is_dead(const struct node_service *service, const struct hap_row *row)
{
	return row->state == HAP_STATE_NO_CHECK && service_is_down(service) &&
	       service->found != SERVICE_LISTENS;
}

static void service_warn_of_clients(const struct command_input *input, struct plan *plan,
				    const struct cluster_proxy *server, const char *name)
{
	plan->risk = RISK_STOPS;
	plan_warn(plan,
		  "%s stays in rotation, so requests may fail during the restart: the socket of "
		  "HAProxy %s is %s",
		  name, server->instance,
		  input->lacks_admin_level ? "below level admin" : "missing or at level user");
}

/* Takes a server out of use if it has clients. */
static bool service_disable_server(const struct command_input *input, struct plan *plan,
				   struct service_target *target,
				   const struct cluster_proxy *server, struct error *err)
{
	const struct hap_row *row = server->row;
	const char *name = arena_printf(plan->arena, "%s/%s", row->proxy, row->name);
	if (!hap_gets_clients(row))
		return true;
	if (service_takes_out(input, server)) {
		if (!server_set_state(plan, input->cluster, server, HAP_STATE_MAINT, err))
			return false;
		plan->expected.count--; /* in the end it is up */
		struct step *step = vec_last(&plan->steps, sizeof(*step));
		step->idles = name;
		target->sessions += condition_count_open(input->cluster, server);
	} else if (!service_is_dead(target->service, row)) {
		service_warn_of_clients(input, plan, server, name);
	}
	if (service_count_others(input, target, server) == 0) {
		plan->risk = RISK_STOPS;
		plan_warn(plan, "backend %s has no other server and will be down until %s is back",
			  row->proxy, name);
	}
	return true;
}

/* Waits even if no session is known: one may begin before the server is out of use, or be in an old
 * HAProxy process. Neither can happen to a dead service. */
static void service_await_idle(const struct command_input *input, struct plan *plan,
			       const struct service_target *target,
			       const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	if (service_is_dead(target->service, row) &&
	    condition_count_open(input->cluster, server) == 0)
		return;
	struct condition idle = server_condition(plan, CONDITION_SERVER_IDLE, server);
	if (service_takes_out(input, server))
		plan_wait(plan,
			  arena_printf(plan->arena, "wait for the sessions on %s/%s to finish",
				       row->proxy, row->name),
			  &idle, SERVER_SESSIONS_MS)
			->go_on = true;
}

/* Adds a step that runs a program on the node, as root or by sudo. */
static struct step *service_add_tool(struct plan *plan, const struct service_target *target,
				     const char *text, const char *const *words)
{
	const char **argv = arena_array(plan->arena, 8, sizeof(*argv));
	size_t count = 0;
	if (target->source->section->data.services->root != TRI_TRUE) {
		argv[count++] = "sudo";
		argv[count++] = "-n";
	}
	while (*words != NULL)
		argv[count++] = arena_strdup(plan->arena, *words++);
	struct step *step = plan_tool(plan, text, argv[0], NULL);
	step->argv = argv;
	step->simulate = SIMULATE_NOTHING;
	step->simulate_node = arena_strdup(plan->arena, target->node->name);
	step->from_here = true;
	step->host = arena_strdup(plan->arena, target->source->host);
	return step;
}

/* Adds a step that needs the same rights as the restart, and stops nothing. It comes first, so that no server is taken out of use for a
 * restart that is refused. */
static void service_add_rights_check(struct plan *plan, const struct service_target *target)
{
	const struct node_service *s = target->service;
	const char *const reset[] = { "systemctl", "reset-failed", "--", s->unit, NULL };
	const char *const inspect[] = { s->engine, "inspect",    "--format=ok",
					"--",      s->container, NULL };
	const char *node = target->node->name;
	/* After five starts in ten seconds systemd refuses more. It may not know a stopped unit any more. */
	if (s->unit == NULL)
		service_add_tool(plan, target,
				 arena_printf(plan->arena, "check that %s still exists on %s",
					      s->container, node),
				 inspect);
	else if (!same_text(s->active, "inactive"))
		service_add_tool(plan, target,
				 arena_printf(plan->arena, "reset the start limit of %s on %s",
					      s->unit, node),
				 reset);
}

/* Docker restarts a paused container, but podman refuses to. */
static void service_add_unpause(struct plan *plan, const struct service_target *target)
{
	const struct node_service *s = target->service;
	const char *const unpause[] = { "podman", "unpause", "--", s->container, NULL };
	if (s->unit == NULL && same_text(s->engine, "podman") && same_text(s->active, "paused"))
		service_add_tool(plan, target,
				 arena_printf(plan->arena, "unpause %s on %s", s->container,
					      target->node->name),
				 unpause);
}

static struct step *service_add_restart(struct plan *plan, const struct service_target *target)
{
	const struct node_service *s = target->service;
	const char *const restart[] = { "systemctl", "restart", "--", s->unit, NULL };
	const char *const container[] = { s->engine, "restart", "--", s->container, NULL };
	const struct step_change change = { .kind = CHANGE_SERVICE,
					    .entity = target->node->name,
					    .name = service_unit_name(s) };
	struct step *step = service_add_tool(plan, target,
					     arena_printf(plan->arena, "restart %s on %s",
							  service_unit_name(s), target->node->name),
					     s->unit == NULL ? container : restart);
	plan_set_change(step, &change, plan->arena);
	return step;
}

/* Whether the restart has to put the server back into use: it takes it out, or an interrupted one has done so, whose undo is known. */
static bool service_gets_back(const struct command_input *input, const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	bool back = service_takes_out(input, server);
	for (size_t i = 0; !back && row->state == HAP_STATE_MAINT && i < input->earlier_count;
	     i++) {
		const struct step *undo = &input->earlier[i];
		back = step_change_is(&undo->change, CHANGE_SERVER_STATE, row->proxy, row->name) &&
		       undo->change.state == HAP_STATE_UP &&
		       strcmp(undo->instance, server->instance) == 0;
	}
	return back;
}

/* Whether HAProxy checks all servers that were taken out of use: they go back into use also if the restart fails, and get clients when
 * somebody has repaired the service. False if none was taken out. */
static bool service_is_checked(const struct command_input *input,
			       const struct cluster_proxy *const *servers, size_t count)
{
	size_t taken_out = 0;
	for (size_t i = 0; i < count; i++) {
		if (!service_gets_back(input, servers[i]))
			continue;
		if (server_is_unchecked(input->cluster, servers[i]))
			return false;
		taken_out++;
	}
	return taken_out > 0;
}

/* Puts a server back into use, also if another HAProxy has refused that. HAProxy takes a server that leaves maintenance for up
 * until some checks have failed, so it is marked as down at once, and the checks must find it up. */
static void service_enable_server(struct plan *plan, const struct cluster_proxy *server,
				  const char *name, bool checked)
{
	const char *proof = checked ? arena_printf(plan->arena,
						   "set server %s state drain;set server %s health "
						   "down;",
						   name, name)
				    : "";
	plan_socket(plan,
		    arena_printf(plan->arena, "set %s to ready%s", name,
				 checked ? " once it passes its health checks" : ""),
		    server->instance,
		    arena_printf(plan->arena, "%sset server %s state ready", proof, name))
		->go_on = true;
}

static void service_expect_up(const struct command_input *input, struct plan *plan,
			      const struct service_target *target,
			      const struct cluster_proxy *server)
{
	const struct cluster *c = input->cluster;
	const struct hap_row *row = server->row;
	bool taken_out = service_gets_back(input, server);
	bool checked = !server_is_unchecked(c, server);
	const char *name = arena_printf(plan->arena, "%s/%s", row->proxy, row->name);
	if (!checked)
		plan_note_add(plan, "%s has no health check, so its recovery cannot be verified",
			      name);
	if (taken_out)
		service_enable_server(plan, server, name, checked);
	/* Another server that was down before may be down on purpose. */
	bool named = strcmp(row->proxy, target->server->row->proxy) == 0 &&
		     server_settings_state(c, server) == HAP_STATE_UP;
	if (!taken_out && !named)
		return;
	struct condition up = server_condition(plan, CONDITION_SERVER, server);
	up.state = HAP_STATE_UP;
	up.wanted = true;
	plan_expect(plan, &up);
}

/* A server that cannot be marked as down is up whether or not the restart has worked, until its checks have had time to fail. */
static void service_await_checks(const struct command_input *input, struct plan *plan,
				 const struct cluster_proxy *server)
{
	if (!hap_gets_clients(server->row) || service_takes_out(input, server) ||
	    server_is_unchecked(input->cluster, server))
		return;
	struct condition down = server_condition(plan, CONDITION_SERVER, server);
	down.state = HAP_STATE_DOWN;
	plan_wait(plan,
		  arena_printf(plan->arena, "wait to see whether %s/%s fails its health checks",
			       server->row->proxy, server->row->name),
		  &down, SERVICE_NOTICED_MS)
		->go_on = true;
}

static void service_add_notes(struct plan *plan, const struct service_target *target)
{
	const struct node_service *s = target->service;
	const char *name = service_unit_name(s);
	for (size_t i = 0; i < s->shares.count; i++)
		plan_note_add(plan, "%s also stops, because it is served by %s too",
			      s->shares.items[i], name);
	for (size_t i = 0; i < s->stops.count; i++)
		plan_note_add(plan, "systemd also restarts %s", s->stops.items[i]);
	server_note_awaited(plan, target->sessions);
}

static void service_warn_of_data_loss(const struct cluster *cluster, struct plan *plan,
				      const struct service_target *target)
{
	const enum stateful stateful = stateful_judge_server(cluster, target->server);
	if (stateful == STATEFUL_OVERWRITES)
		plan_warn(plan,
			  "if %s returns as the primary, its replicas lose whatever it has not "
			  "saved; promote a replica first",
			  target->node->name);
	else if (former_primary_is_server(cluster, target->server))
		plan_warn(plan,
			  "if %s returns as a second primary, the writes that it gets are lost; "
			  "make sure that it is configured to start as a replica",
			  target->node->name);
}

static bool service_plan_restart(const struct command_input *input, struct plan *plan,
				 struct error *err)
{
	const struct cluster *c = input->cluster;
	struct service_target target;
	bool ok = service_find(input, &target, err);
	if (!ok)
		return false;
	const struct node_service *s = target.service;
	plan->target = arena_strdup(plan->arena, target.server->row->name);
	plan_summarize(plan, ACTION_RESTART, "%s on %s", service_unit_name(s), target.node->name);
	plan->risk = RISK_LOW;
	plan->slack_ms = SERVICE_START_MS;
	if (s->found == SERVICE_GUESSED) {
		plan->target = arena_strdup(plan->arena, service_unit_name(s));
		plan->risk = RISK_STOPS;
		plan_warn(plan,
			  "%s was guessed by name: confirm that it is the service behind %s/%s",
			  plan->target, target.server->row->proxy, target.server->row->name);
	}
	service_warn_of_data_loss(c, plan, &target);
	const struct cluster_proxy **servers =
		arena_array(plan->arena, target.node->server_count, sizeof(*servers));
	size_t count = 0;
	for (size_t i = 0; i < target.node->server_count; i++) {
		servers[count] = &c->proxies[target.node->servers[i]];
		count += service_has_server(input, &target, servers[count]);
	}
	service_add_rights_check(plan, &target);
	for (size_t i = 0; ok && i < count; i++)
		ok = service_disable_server(input, plan, &target, servers[i], err);
	for (size_t i = 0; i < count; i++)
		service_await_idle(input, plan, &target, servers[i]);
	service_add_notes(plan, &target);
	service_add_unpause(plan, &target);
	service_add_restart(plan, &target)->go_on = service_is_checked(input, servers, count);
	for (size_t i = 0; i < count; i++)
		service_expect_up(input, plan, &target, servers[i]);
	struct step *last = vec_last(&plan->steps, sizeof(*last));
	last->go_on = false;
	last->settles = plan->steps.count - 1;
	last->undo = NULL;
	last->undo_count = 0;
	last->undo_reason = "a restart cannot be undone";
	service_await_checks(input, plan, target.server);
	balancers_warn_unread(c, NULL, plan);
	return ok;
}

static const struct command commands[] = {
	{
		.name = "service-restart",
		.synonyms = "restart|bounce|restart unit|restart container",
		.letters = "s",
		.help = "Restart the unit or container behind a server, and verify it with "
			"HAProxy's health checks",
		.arguments = { { .kind = ARGUMENT_SERVER } },
		.risk = RISK_STOPS,
		.needs_service = true,
		.applies = service_can_restart,
		.plan = service_plan_restart,
	},
};

const struct command_family service_commands = { commands, ARRAY_SIZE(commands) };
