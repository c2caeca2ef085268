/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the status and promotion commands for a failover manager such as Redis Sentinel. */

#include "model/network/manager_steps.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/advice.h"
#include "model/network/managers.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/units/services.h"

enum placeholder {
	AT_NODE,
	AT_ADDRESS,
	AT_PORT,
	AT_CONFIG,
	AT_SENTINEL_ADDRESS,
	AT_SENTINEL_PORT,
	AT_GROUP,
	AT_COUNT
};

static const char *const placeholders[AT_COUNT] = {
	"{NODE}",          "{ADDRESS}", "{PORT}", "{CONFIG}", "{SENTINEL_ADDRESS}",
	"{SENTINEL_PORT}", "{GROUP}",
};

struct target {
	const char *values[AT_COUNT]; /* NULL: unknown */
	const struct node_service *configured; /* the daemon that has AT_CONFIG, or NULL */
};

/* A unit that was guessed by its name may belong to another cluster. */
static const struct node_service *
manager_steps_find_configured(const struct cluster *c, const char *node, const char *address)
{
	const struct node_service *service = service_reported(c, node, address);
	if (service == NULL || service->found == SERVICE_GUESSED || service->config == NULL)
		return NULL;
	return service;
}

/* The name of the group to which a server of the backend belongs, or NULL. */
static const char *manager_steps_find_group(const struct cluster *c,
					    const struct cluster_service *s,
					    const struct network_listener *unit,
					    struct arena *arena)
{
	SERVICE_FOREACH_SERVER (server, c, s) {
		struct network_endpoint at;
		const char *endpoint = server->row->texts[HAP_ADDR];
		if (!facts_read_endpoint(endpoint, arena, &at))
			continue;
		for (size_t i = 0; i < unit->group_count; i++) {
			if (facts_accepts(&unit->groups[i].member, at.address, at.port))
				return unit->groups[i].name;
		}
	}
	return NULL;
}

static struct target manager_steps_locate(const struct cluster *c, const struct cluster_service *s,
					  const struct cluster_proxy *server, struct arena *arena)
{
	char address[NAMES_MAX];
	const char *node = c->nodes[server->node].name;
	const char *endpoint = server->row->texts[HAP_ADDR];
	struct target to = { .values[AT_NODE] = node };
	if (!address_host(endpoint, address, sizeof(address)) || names_address_port(endpoint) <= 0)
		return to;
	to.values[AT_ADDRESS] = to.values[AT_SENTINEL_ADDRESS] = arena_strdup(arena, address);
	to.values[AT_PORT] = arena_printf(arena, "%d", names_address_port(endpoint));
	to.configured =
		manager_steps_find_configured(c, node, service_check_address(server, arena));
	if (to.configured == NULL)
		to.configured = manager_steps_find_configured(c, node, endpoint);
	if (to.configured != NULL)
		to.values[AT_CONFIG] = to.configured->config;

	const struct network_host *host = network_host_of_node(c, server->node);
	const struct network_listener *unit =
		host == NULL ? NULL : managers_find_only_unit(s, host);
	if (unit == NULL)
		return to;
	to.values[AT_SENTINEL_PORT] = arena_printf(arena, "%d", (int)unit->at.port);
	to.values[AT_GROUP] = manager_steps_find_group(c, s, unit, arena);
	if (!facts_accepts(&unit->at, address, unit->at.port))
		to.values[AT_SENTINEL_ADDRESS] = unit->at.address;
	return to;
}

static size_t manager_steps_count_unknown(const struct target *to, const char *text)
{
	size_t count = 0;
	for (size_t i = 0; i < AT_COUNT; i++)
		count += to->values[i] == NULL && strstr(text, placeholders[i]) != NULL;
	return count;
}

/* Of the servers that respond to their checks, the first that leaves the least of `text` open. */
static struct target manager_steps_choose(const struct cluster *c, const struct cluster_service *s,
					  const char *text, struct arena *arena)
{
	struct target best = { 0 };
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->node == CLUSTER_NONE ||
		    !(roles_passes(server->row) || roles_declines(s, server->row)))
			continue;
		const struct target to = manager_steps_locate(c, s, server, arena);
		if (manager_steps_count_unknown(&to, text) <
		    manager_steps_count_unknown(&best, text))
			best = to;
	}
	return best;
}

/* The value of the placeholder with which `text` begins, or NULL. */
static const char *manager_steps_value(const struct target *to, const char *text)
{
	for (size_t i = 0; i < AT_COUNT; i++) {
		if (text_has_prefix(text, placeholders[i]))
			return to->values[i];
	}
	return NULL;
}

static struct names manager_steps_argv(const struct target *to, char *command, struct arena *arena)
{
	struct vec words = { 0 };
	for (const char *word; (word = strsep(&command, " ")) != NULL;)
		VEC_PUSH(&words, const char *, text_or(manager_steps_value(to, word), word));
	const struct names copy = remedy_copy_argv(arena, words.items, words.count);
	vec_done(&words);
	return copy;
}

/* An inspection on a member. NULL if a name in the command is unknown, or unfit for a terminal. */
static const struct remedy_step *manager_steps_fill(const struct cluster *c,
						    const struct cluster_service *s,
						    const char *text, const char *command,
						    struct arena *arena)
{
	const struct target to = manager_steps_choose(c, s, command, arena);
	if (manager_steps_count_unknown(&to, command) > 0)
		return NULL;
	const struct names words = manager_steps_argv(&to, arena_strdup(arena, command), arena);
	struct remedy_step step = remedy_inspect(arena, arena_strdup(arena, to.values[AT_NODE]),
						 text, words.items, words.count);
	/* The path is the daemon's own, so the command must run where the daemon does. */
	const struct node_service *daemon = to.configured;
	if (strstr(command, placeholders[AT_CONFIG]) != NULL && daemon != NULL &&
	    daemon->container != NULL && daemon->engine != NULL)
		remedy_enter_container(&step, arena_strdup(arena, daemon->engine),
				       arena_strdup(arena, daemon->container), arena);
	return advice_keep(arena, step);
}

const struct remedy_step *manager_steps_status(const struct cluster *c,
					       const struct cluster_service *s, struct arena *arena)
{
	const struct profile_manager *manager = roles_manager(s);
	if (manager == NULL)
		return NULL;
	return advice_note(arena, manager->status_note,
			   manager_steps_fill(c, s, "check the roles and the replication",
					      manager->status, arena));
}

static struct remedy_step manager_steps_manual(const struct cluster_service *s, const char *how,
					       struct arena *arena)
{
	struct remedy_step step =
		remedy_manual(MANUAL_REPAIR_DATABASE, s->backend, NULL,
			      arena_printf(arena, "promote a standby of %s (%s)", s->backend, how));
	step.goal = GOAL_PROBLEM_GONE;
	step.promotes = true;
	return step;
}

/* False, without adding any step, if a command of this method cannot be filled in. */
static bool manager_steps_add_method(const struct cluster *c, const struct cluster_service *s,
				     const struct profile_step *method, struct remedy *steps,
				     struct arena *arena)
{
	const size_t before = steps->count;
	for (size_t i = 0; i < PROFILE_METHOD_STEPS && method[i].text != NULL; i++) {
		if (method[i].command == NULL) {
			remedy_add(steps, arena, manager_steps_manual(s, method[i].text, arena));
			continue;
		}
		const struct remedy_step *filled =
			manager_steps_fill(c, s, method[i].text, method[i].command, arena);
		if (filled == NULL) {
			steps->count = before;
			return false;
		}
		struct remedy_step step = *filled;
		if (!method[i].is_inspection) {
			step.kind = REMEDY_MANUAL;
			step.task = MANUAL_REPAIR_DATABASE;
			step.subject = s->backend;
			step.promotes = true;
			step.risk = REMEDY_RISK_DATA; /* the standby may lack the last writes */
			step.goal = GOAL_PROBLEM_GONE;
		}
		remedy_add(steps, arena, step);
	}
	return true;
}

void manager_steps_add_promotion(const struct cluster *c, const struct cluster_service *s,
				 struct remedy *steps, struct arena *arena)
{
	const struct profile_manager *manager = roles_manager(s);
	if (manager == NULL) {
		remedy_add(steps, arena,
			   manager_steps_manual(s, "with the application's own tools", arena));
		return;
	}
	size_t method = 0;
	while (!manager_steps_add_method(c, s, manager->promote[method], steps, arena))
		method++;
}
