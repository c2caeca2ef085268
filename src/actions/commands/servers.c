/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/servers.h"

#include <string.h>

#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "model/network/old_sessions.h"
#include "model/tri.h"

/* How long a HAProxy is given to start. */
#define ANSWER_LIMIT_MS ((int64_t)60000)

static bool is_plain(const char *name)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789-_.:";
	return name[0] != '\0' && name[strspn(name, plain)] == '\0';
}

bool server_check_names(const struct cluster_proxy *proxy, struct error *err)
{
	const char *bad = !is_plain(proxy->row->proxy)  ? proxy->row->proxy
			  : !is_plain(proxy->row->name) ? proxy->row->name
							: NULL;
	return bad == NULL ||
	       error_set(err, "'%s' is not a valid name for the HAProxy socket", bad);
}

struct condition server_condition(struct plan *plan, enum condition_kind kind,
				  const struct cluster_proxy *proxy)
{
	return (struct condition){
		.kind = kind,
		.name = arena_strdup(plan->arena, kind == CONDITION_FRONTEND ? proxy->row->proxy
									     : proxy->row->name),
		.place = arena_strdup(plan->arena, proxy->row->proxy),
		.instance = arena_strdup(plan->arena, proxy->instance),
	};
}

struct step_change server_change(enum step_change_kind kind, const struct cluster_proxy *proxy)
{
	return (struct step_change){ .kind = kind,
				     .entity = proxy->row->proxy,
				     .name = proxy->row->name };
}

/* A sum, so the servers' order does not matter. */
static uint32_t server_hash_addresses(const struct cluster *c,
				      const struct cluster_service *backend)
{
	uint32_t sum = 0;
	SERVICE_FOREACH_SERVER (server, c, backend)
		sum += (uint32_t)hash_text(0, server->row->texts[HAP_ADDR]);
	return sum;
}

/* 0 if another backend of its HAProxy has the same addresses. */
static uint32_t server_pool(const struct cluster *c, const struct cluster_proxy *server)
{
	if (server->service == 0)
		return 0;
	const struct cluster_service *own = &c->services[server->service - 1];
	const uint32_t pool = server_hash_addresses(c, own);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *other = &c->services[i];
		if (other != own && other->servers_total == own->servers_total &&
		    same_text(other->instance, own->instance) &&
		    server_hash_addresses(c, other) == pool)
			return 0;
	}
	return pool;
}

struct step_change server_portable_change(const struct cluster *cluster, enum step_change_kind kind,
					  const struct cluster_proxy *proxy)
{
	struct step_change change = server_change(kind, proxy);
	change.value = proxy->row->texts[HAP_ADDR];
	/* Only an HAProxy that Pacemaker runs has successors. */
	if (cluster->balancer_count > 0)
		change.pool = server_pool(cluster, proxy);
	return change;
}

/* The name that an HAProxy has for the backend of a change, or NULL. One shared address is not
 * enough, since a host can serve several backends. */
static const char *server_find_backend(const struct cluster *cluster, const char *instance,
				       const struct step_change *change)
{
	const char *renamed = NULL;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (server->row->type != HAP_SERVER || !same_text(server->instance, instance))
			continue;
		if (same_text(server->row->proxy, change->entity))
			return change->entity;
		if (change->pool != 0 && same_text(server->row->texts[HAP_ADDR], change->value) &&
		    server_pool(cluster, server) == change->pool)
			renamed = server->row->proxy;
	}
	return renamed;
}

const struct cluster_proxy *server_find_changed(const struct cluster *cluster, const char *instance,
						const struct step_change *change)
{
	const char *backend = server_find_backend(cluster, instance, change);
	const struct cluster_proxy *named = NULL;
	const struct cluster_proxy *addressed = NULL;
	size_t count = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[i];
		if (server->row->type != HAP_SERVER || !same_text(server->instance, instance) ||
		    !same_text(server->row->proxy, backend))
			continue;
		if (same_text(server->row->name, change->name))
			named = server;
		if (same_text(server->row->texts[HAP_ADDR], change->value)) {
			addressed = server;
			count++;
		}
	}
	/* The address comes first: two hosts can give one name, such as "local", to different servers. */
	const struct cluster_proxy *found = count == 1 ? addressed : named;
	return found != NULL && server_check_names(found, NULL) ? found : NULL;
}

void server_redirect(struct step *step, const struct cluster_proxy *server, struct arena *arena)
{
	step->instance = arena_strdup(arena, server->instance);
	step->change.entity = arena_strdup(arena, server->row->proxy);
	step->change.name = arena_strdup(arena, server->row->name);
	step->line = step_change_line(&step->change, arena);
}

static void server_undo(struct plan *plan, struct step *step, enum step_change_kind kind,
			enum hap_state state)
{
	struct step_change undo = step->change;
	undo.kind = kind;
	undo.state = state;
	plan_undo_socket(plan, step,
			 arena_printf(plan->arena, "restore the previous state of %s/%s",
				      undo.entity, undo.name),
			 &undo);
}

void server_set_health(struct plan *plan, const struct cluster_proxy *proxy, const char *word)
{
	const struct hap_row *row = proxy->row;
	bool was_up = row->state != HAP_STATE_DOWN && row->state != HAP_STATE_NOLB;
	struct step_change change = server_change(CHANGE_SERVER_HEALTH, proxy);
	change.state = step_change_state_of(change.kind, word);
	struct step *step = plan_haproxy(plan,
					 arena_printf(plan->arena, "set the health of %s/%s to %s",
						      row->proxy, row->name, word),
					 proxy->instance, &change);
	server_undo(plan, step, change.kind, was_up ? HAP_STATE_UP : row->state);
}

bool server_check_state(const struct cluster_proxy *proxy, struct error *err)
{
	const struct hap_row *row = proxy->row;
	if (!server_check_names(proxy, err))
		return false;
	return !text_contains(row->status, "(via ") ||
	       error_set(err, "%s/%s tracks another server and is %s", row->proxy, row->name,
			 row->status);
}

static const char *server_state_text(struct plan *plan, const char *name, enum hap_state state)
{
	if (state == HAP_STATE_DRAIN)
		return arena_printf(plan->arena, "drain %s", name);
	return arena_printf(plan->arena, "set %s to %s", name,
			    state == HAP_STATE_MAINT ? "maintenance" : "ready");
}

bool server_set_state(struct plan *plan, const struct cluster *cluster,
		      const struct cluster_proxy *proxy, enum hap_state state, struct error *err)
{
	const struct hap_row *row = proxy->row;
	if (!server_check_state(proxy, err))
		return false;
	const char *name = arena_printf(plan->arena, "%s/%s", row->proxy, row->name);
	struct step_change change = server_portable_change(cluster, CHANGE_SERVER_STATE, proxy);
	change.state = state;
	struct step *step =
		plan_haproxy(plan, server_state_text(plan, name, state), proxy->instance, &change);
	step->many = arena_printf(plan->arena, "%s in HAProxy %s",
				  server_state_text(plan, "servers", state), proxy->instance);
	server_undo(plan, step, change.kind, server_settings_state(cluster, proxy));
	if (state != HAP_STATE_UP)
		server_note_old_sessions(plan, cluster, proxy);
	/* Who comes out of maintenance is up, whatever it was before, and no check takes it down again. */
	if (state == HAP_STATE_MAINT && row->state == HAP_STATE_DOWN &&
	    server_is_unchecked(cluster, proxy))
		server_undo(plan, step, CHANGE_SERVER_HEALTH, HAP_STATE_DOWN);
	return true;
}

bool server_is_read_only(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (snapshot_source_has(source, SECTION_HAPROXY) &&
		    same_text(source->instance, proxy->instance))
			return source->section->data.haproxy->is_level_user;
	}
	return false;
}

void server_note_awaited(struct plan *plan, int64_t sessions)
{
	if (sessions > 0)
		plan_note_add(plan,
			      "open sessions: %lld; any still open after a minute are dropped",
			      (long long)sessions);
}

void server_note_old_sessions(struct plan *plan, const struct cluster *cluster,
			      const struct cluster_proxy *proxy)
{
	const int64_t old = old_sessions_to_add(cluster, proxy);
	if (old > 0)
		plan_note_add(plan,
			      "%s/%s has %lld session%s in an old process of HAProxy %s, which no "
			      "command reaches",
			      proxy->row->proxy, proxy->row->name, (long long)old, text_plural(old),
			      proxy->instance);
	else if (old < 0)
		plan_note_add(
			plan,
			"it is unknown whether an old process of HAProxy %s has sessions left "
			"from a reload",
			proxy->instance);
}

bool server_has_cookie(const struct cluster_proxy *proxy)
{
	const char *cookie = proxy->row->texts[HAP_COOKIE];
	return !text_is_empty(cookie);
}

bool server_is_awaited(const struct cluster *cluster, const char *instance)
{
	const struct condition there = { .kind = CONDITION_ANSWERS, .instance = instance };
	return condition_judge(cluster, &there) == TRI_FALSE;
}

void server_await(struct plan *plan, const char *instance)
{
	const struct condition there = { .kind = CONDITION_ANSWERS,
					 .instance = arena_strdup(plan->arena, instance) };
	plan_wait(plan, arena_printf(plan->arena, "wait for HAProxy %s to respond", instance),
		  &there, ANSWER_LIMIT_MS)
		->go_on = true;
}
