/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reduces a service's path to one line of hops, from its VIP to the point of failure. */

#include "report/problems/path_line.h"

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/roles.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"

static enum mark path_line_mark(enum hop_state state)
{
	static const enum mark marks[HOP_STATE_COUNT] = {
		[HOP_OK] = MARK_OK,
		[HOP_UNKNOWN] = MARK_UNKNOWN,
		[HOP_DEGRADED] = MARK_WARNING,
		[HOP_DOWN] = MARK_CRITICAL,
	};
	return marks[state];
}

/* "stopped", "not responding"; "" without a fault. */
static const char *path_line_fault(const struct path *path, uint32_t hop, struct arena *arena)
{
	const struct statement statement = path_statement(path, hop);
	if (path_hop(path, hop)->fault == FAULT_NONE)
		return "";
	return statement.verb == VERB_IS_NOT ? arena_printf(arena, "not %s", statement.state)
					     : statement.state;
}

struct path_stop path_line_stop(const struct world_cluster *wc, uint32_t index, struct arena *arena)
{
	const struct path *path = wc->problems->path;
	const struct hop *hop = path_hop(path, index);
	const char *node = path_node_name(path, index);
	struct path_stop stop = { words_limit_mark(wc, path_line_mark(hop->state)), hop->name,
				  path_line_fault(path, index, arena) };
	if (hop->kind == HOP_BACKEND && hop->at != PATH_NONE) {
		const struct cluster_service *s = &path->cluster->services[hop->at];
		char roles[NAMES_MAX];
		stop.detail =
			arena_strdup(arena, roles_summary(path->cluster, s, roles, sizeof(roles)));
		if (stop.detail == NULL)
			stop.detail = arena_strdup(
				arena, words_service_servers(wc, s, roles, sizeof(roles)));
		if (stop.mark == MARK_OK && words_service_is_outdated(wc, s))
			stop.mark = MARK_UNKNOWN;
	} else if (hop->kind == HOP_HAPROXY) {
		stop.name = arena_printf(arena, "HAProxy %s", text_or(node, hop->name));
	} else if (hop->kind == HOP_FRONTEND) {
		stop.name = "frontend";
		stop.detail = text_or(path_fault_word(hop->fault), "");
	}
	return stop;
}

static void path_line_add(struct path_line *line, struct path_stop stop)
{
	if (line->count == PATH_LINE_MOST)
		line->count--;
	line->stops[line->count++] = stop;
}

/* Adds the hops of a route. If one in front of the backend is down, what explains it comes before the rest. */
static void path_line_add_route(struct path_line *line, const struct world_cluster *wc,
				uint32_t service, struct arena *arena)
{
	const struct path *path = wc->problems->path;
	const uint32_t route = service_status_route(path, service);
	const struct service_status status = service_status_of(wc, service);
	bool is_broken = false;
	PATH_FOREACH_LINK (link, path, route) {
		const struct hop *hop = path_hop(path, link->to);
		struct path_stop stop = path_line_stop(wc, link->to, arena);
		if (hop->kind == HOP_FRONTEND && hop->state == HOP_OK)
			continue;
		/* Its checks pass or prove nothing, and yet its clients fail. */
		const bool is_beyond = path_hop(path, service)->state >= HOP_DEGRADED &&
				       path_hop(path, service)->via != route;
		const bool is_unexplained = status.health > HEALTH_RECOVERING && !is_broken;
		if (hop->kind == HOP_BACKEND && hop->state < HOP_DEGRADED &&
		    ((is_beyond && hop->state == HOP_OK) || is_unexplained)) {
			stop.mark = status.mark;
			stop.detail = status.health == HEALTH_DOWN ? "down" : "degraded";
		}
		is_broken |= hop->state >= HOP_DEGRADED;
		if (hop->kind == HOP_VIP && hop->state == HOP_DOWN && hop->fault == FAULT_NONE)
			stop.detail = "down";
		path_line_add(line, stop);
	}
}

/* Adds what explains the state of a service behind its backend: servers, units, resources, and other services. */
static void path_line_add_causes(struct path_line *line, const struct world_cluster *wc,
				 uint32_t service, struct arena *arena)
{
	const struct path *path = wc->problems->path;
	const uint32_t route = service_status_route(path, service);
	bool is_behind = route == PATH_NONE || path_hop(path, service)->via != route;
	for (uint32_t i = path_hop(path, service)->via; i != PATH_NONE;
	     i = path_hop(path, i)->via) {
		const struct hop *hop = path_hop(path, i);
		const bool is_relay = hop->kind == HOP_SERVICE || hop->kind == HOP_ROUTE ||
				      (hop->kind == HOP_SERVER && hop->via != PATH_NONE);
		if (is_behind && !is_relay)
			path_line_add(line, path_line_stop(wc, i, arena));
		is_behind = is_behind || hop->kind == HOP_BACKEND;
	}
}

/* Adds what a service that works needs behind its backend. */
static void path_line_add_needs(struct path_line *line, const struct world_cluster *wc,
				uint32_t service, struct arena *arena)
{
	const struct path *path = wc->problems->path;
	const uint32_t backend =
		path_needed(path, service_status_route(path, service), HOP_BACKEND);
	const uint32_t resource = path_needed(path, backend, HOP_RESOURCE);
	if (resource != PATH_NONE)
		path_line_add(line, path_line_stop(wc, resource, arena));
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			path_line_add(line, path_line_stop(wc, link->to, arena));
	}
}

struct path_line path_line_find(const struct world_cluster *wc, const char *name,
				struct arena *arena)
{
	struct path_line line = { .count = 0 };
	const struct path *path = world_path(wc);
	const uint32_t service = path_service(path, name);
	if (path == NULL || service == PATH_NONE)
		return line;
	if (service_status_route(path, service) != PATH_NONE)
		path_line_add_route(&line, wc, service, arena);
	if (path_hop(path, service)->state >= HOP_DEGRADED)
		path_line_add_causes(&line, wc, service, arena);
	else
		path_line_add_needs(&line, wc, service, arena);
	return line;
}

const char *path_line_joint(bool ascii)
{
	return ascii ? " - " : " ─ ";
}

const char *path_line_stop_text(const struct path_stop *stop, bool ascii, struct arena *arena)
{
	char name[64];
	text_clean(stop->name, name, sizeof(name));
	return arena_printf(arena, "%s %s%s%s", mark_glyph(stop->mark, ascii), name,
			    stop->detail[0] == '\0' ? "" : " ", stop->detail);
}
