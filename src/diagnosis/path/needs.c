/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds and infers dependencies between services, such as a web backend that needs a database. */

#include "diagnosis/path/needs.h"

#include "model/cluster.h"

uint32_t path_failed_need(const struct path *path, uint32_t service)
{
	uint32_t need = PATH_NONE;
	/* A broker that it calls directly is no service. */
	if (path_hop(path, service)->at != PATH_NONE &&
	    path_has_fault(path, path_hop(path, service)->via, FAULT_NO_WRITES))
		return path_hop(path, service)->via;
	for (uint32_t hop = path_hop(path, service)->via; hop != PATH_NONE;
	     hop = path_hop(path, hop)->via) {
		if (path_hop(path, hop)->kind == HOP_SERVICE)
			need = hop;
	}
	return need;
}

bool path_has_failed_callee(const struct path *path, uint32_t service)
{
	const struct hop *hop = path_hop(path, service);
	return hop->at != PATH_NONE && hop->via != PATH_NONE &&
	       (path_hop(path, hop->via)->kind == HOP_UNIT ||
		path_hop(path, hop->via)->kind == HOP_RESOURCE);
}

bool path_is_stray(const struct path *path, uint32_t hop)
{
	if (hop == PATH_NONE || path_hop(path, hop)->kind != HOP_VIP ||
	    path_hop(path, hop)->state == HOP_DOWN)
		return false;
	return path_is_down(path, path_needed(path, hop, HOP_RESOURCE));
}

static bool needs_is_http(const struct path *path, uint32_t service)
{
	const uint32_t at = path_hop(path, service)->at;
	return at != PATH_NONE && path->cluster->services[at].is_http;
}

bool path_is_database(const struct path *path, uint32_t service)
{
	const uint32_t at = path_hop(path, service)->at;
	return at != PATH_NONE && path->cluster->services[at].is_database;
}

uint32_t path_needed_database(const struct path *path, uint32_t service)
{
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind == HOP_SERVICE &&
		    path_is_database(path, link->to))
			return link->to;
	}
	return PATH_NONE;
}

void path_suppose_needs(struct path *path, uint32_t database)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (needs_is_http(path, *service) &&
		    path_needed(path, *service, HOP_SERVICE) == PATH_NONE)
			path_need_probably(path, *service, LINK_ALL, database);
	}
}

void path_weaken_inferred_needs(struct path *path, uint32_t service)
{
	struct path_link *links = path->links.items;
	for (uint32_t i = path_hop(path, service)->first_link; i != PATH_NONE; i = links[i].next) {
		if (links[i].inferred && path_hop(path, links[i].to)->kind == HOP_SERVICE)
			links[i].kind = LINK_CAUSE;
	}
}
