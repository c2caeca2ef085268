/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/network/manager_steps.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/shell.h"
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
	AT_COUNT
};

static const char *const placeholders[AT_COUNT] = {
	"{NODE}", "{ADDRESS}", "{PORT}", "{CONFIG}", "{SENTINEL_ADDRESS}", "{SENTINEL_PORT}",
};

struct target {
	const char *values[AT_COUNT]; /* NULL: unknown */
};

/* A unit that was guessed by its name may belong to another cluster. */
static const char *manager_steps_config_at(const struct cluster *c, const char *node,
					   const char *address)
{
	const struct node_service *service = service_reported(c, node, address);
	return service == NULL || service->found == SERVICE_GUESSED ? NULL : service->config;
}

static struct target manager_steps_locate(const struct cluster *c, const struct cluster_service *s,
					  const struct cluster_proxy *server, struct arena *arena)
{
	char address[NAMES_MAX];
	const char *node = c->nodes[server->node].name;
	const char *endpoint = server->row->texts[HAP_ADDR];
	struct target to = { .values[AT_NODE] = node };
	if (endpoint == NULL || !address_host(endpoint, address, sizeof(address)) ||
	    names_address_port(endpoint) <= 0)
		return to;
	to.values[AT_ADDRESS] = to.values[AT_SENTINEL_ADDRESS] = arena_strdup(arena, address);
	to.values[AT_PORT] = arena_printf(arena, "%d", names_address_port(endpoint));
	to.values[AT_CONFIG] =
		text_or(manager_steps_config_at(c, node, service_check_address(server, arena)),
			manager_steps_config_at(c, node, endpoint));

	const struct network_host *host = network_host_of_node(c, server->node);
	const struct network_listener *unit =
		host == NULL ? NULL : managers_find_only_unit(s, host);
	if (unit == NULL)
		return to;
	to.values[AT_SENTINEL_PORT] = arena_printf(arena, "%d", (int)unit->at.port);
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

const struct remedy_step *manager_steps_status(const struct cluster *c,
					       const struct cluster_service *s, struct arena *arena)
{
	const struct profile_manager *manager = roles_manager(s);
	if (manager == NULL)
		return NULL;
	const struct target to = manager_steps_choose(c, s, manager->status, arena);
	if (manager_steps_count_unknown(&to, manager->status) > 0)
		return NULL;
	struct vec words = { 0 };
	char *rest = arena_strdup(arena, manager->status);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		VEC_PUSH(&words, const char *, text_or(manager_steps_value(&to, word), word));
	struct remedy_step step =
		remedy_inspect(arena, arena_strdup(arena, to.values[AT_NODE]),
			       "check the roles and the replication", words.items, words.count);
	vec_done(&words);
	step.note = manager->status_note;
	return advice_keep(arena, step);
}

const char *manager_steps_fill(const struct cluster *c, const struct cluster_service *s,
			       const char *text, struct arena *arena)
{
	const struct target to = manager_steps_choose(c, s, text, arena);
	struct bytes out = { 0 };
	for (const char *open; (open = strchr(text, '{')) != NULL;) {
		const size_t len = strcspn(open, "}");
		const char *value = manager_steps_value(&to, open);
		bytes_append(&out, text, (size_t)(open - text));
		if (shell_can_write(NULL, &value, 1))
			bytes_append_string(&out, shell_command(arena, &value, 1));
		else
			bytes_append(&out, open + 1, len - 1);
		text = open + len + 1;
	}
	bytes_append_string(&out, text);
	return arena_take(arena, &out);
}
