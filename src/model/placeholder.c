/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Substitutes the selected row's names for placeholders such as {node} in custom commands. */

#include "model/placeholder.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "model/cluster.h"

static const char *const names[] = {
#define X(id, name, help) [id] = name,
	PLACEHOLDERS(X)
#undef X
};

/* The placeholder that begins here, with its length; PLACEHOLDER_COUNT: its name is unknown. */
static enum placeholder placeholder_find(const char *at, size_t *len)
{
	*len = strcspn(at, "}") + 1;
	for (int i = 0; i < PLACEHOLDER_COUNT; i++) {
		if (strlen(names[i]) == *len - 2 && strncmp(at + 1, names[i], *len - 2) == 0)
			return (enum placeholder)i;
	}
	return PLACEHOLDER_COUNT;
}

bool placeholder_check(const char *word, struct error *err)
{
	size_t len;
	for (const char *at = strchr(word, '{'); at != NULL; at = strchr(at + len, '{')) {
		if (strchr(at, '}') == NULL)
			return error_set(err, "\"%s\" is missing a }", at);
		if (placeholder_find(at, &len) == PLACEHOLDER_COUNT)
			return error_set(err,
					 "unknown placeholder %.*s; use {cluster}, {node}, "
					 "{resource}, {instance}, {proxy} or {server}",
					 (int)len, at);
	}
	return true;
}

static void placeholder_add_resource(struct placeholder_values *values,
				     const struct cluster *cluster, const char *key,
				     struct arena *arena)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (strcmp(cluster->resources[i].key, key) != 0 || r->id == NULL)
			continue;
		values->of[PLACEHOLDER_RESOURCE] = arena_strndup(arena, r->id, strcspn(r->id, ":"));
		if (r->node_count == 1)
			values->of[PLACEHOLDER_NODE] = r->nodes[0];
	}
}

/* `key`: "server lb1 api/web1", as in the table of proxies. */
static void placeholder_add_proxy(struct placeholder_values *values, const struct cluster *cluster,
				  const char *key, struct arena *arena)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[i];
		const char *its =
			arena_printf(arena, "%s %s %s/%s", hap_type_name(proxy->row->type),
				     proxy->instance, proxy->row->proxy, proxy->row->name);
		if (strcmp(its, key) != 0)
			continue;
		values->of[PLACEHOLDER_INSTANCE] = proxy->instance;
		values->of[PLACEHOLDER_PROXY] = proxy->row->proxy;
		if (proxy->row->type == HAP_SERVER)
			values->of[PLACEHOLDER_SERVER] = proxy->row->name;
		if (proxy->node != CLUSTER_NONE)
			values->of[PLACEHOLDER_NODE] = cluster->nodes[proxy->node].name;
		return;
	}
}

static void placeholder_add_service(struct placeholder_values *values,
				    const struct cluster *cluster, const char *key,
				    struct arena *arena)
{
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (strcmp(arena_printf(arena, "%s %s", service->instance, service->backend),
			   key) != 0)
			continue;
		values->of[PLACEHOLDER_INSTANCE] = service->instance;
		values->of[PLACEHOLDER_PROXY] = service->backend;
		if (service->resource != CLUSTER_NONE)
			values->of[PLACEHOLDER_RESOURCE] =
				cluster->resources[service->resource].pcmk->id;
		return;
	}
}

struct placeholder_values placeholder_values(const struct cluster *cluster,
					     const struct subject *subject, struct arena *arena)
{
	struct placeholder_values values = { .of = { [PLACEHOLDER_CLUSTER] = cluster->name } };
	const char *key = arena_strdup(arena, subject->key);
	switch (subject->kind) {
	case SUBJECT_NODE: values.of[PLACEHOLDER_NODE] = key; break;
	case SUBJECT_RESOURCE: placeholder_add_resource(&values, cluster, key, arena); break;
	case SUBJECT_PROXY: placeholder_add_proxy(&values, cluster, key, arena); break;
	case SUBJECT_SERVICE: placeholder_add_service(&values, cluster, key, arena); break;
	default: break;
	}
	return values;
}

const char *placeholder_fill(const char *word, const struct placeholder_values *values,
			     struct arena *arena, struct error *err)
{
	struct bytes out = { 0 };
	const char *rest = word;
	size_t len;
	for (const char *at; (at = strchr(rest, '{')) != NULL; rest = at + len) {
		enum placeholder placeholder = placeholder_find(at, &len);
		if (placeholder == PLACEHOLDER_COUNT || values->of[placeholder] == NULL) {
			bytes_done(&out);
			return error_null(err, "the selected row has no %.*s", (int)len - 2,
					  at + 1);
		}
		bytes_append(&out, rest, (size_t)(at - rest));
		bytes_append_string(&out, values->of[placeholder]);
	}
	bytes_append_string(&out, rest);
	const char *filled = arena_take(arena, &out);
	if (filled[0] == '-' && word[0] != '-')
		return error_null(err, "%s begins with a dash and would be parsed as an option",
				  filled);
	return filled;
}
