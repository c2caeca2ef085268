/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/path/needs.h"

#include <string.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"

uint32_t path_failed_need(const struct path *path, uint32_t service)
{
	uint32_t need = PATH_NONE;
	for (uint32_t hop = path_hop(path, service)->via; hop != PATH_NONE;
	     hop = path_hop(path, hop)->via) {
		if (path_hop(path, hop)->kind == HOP_SERVICE)
			need = hop;
	}
	return need;
}

bool path_is_stray(const struct path *path, uint32_t hop)
{
	if (hop == PATH_NONE || path_hop(path, hop)->kind != HOP_VIP ||
	    path_hop(path, hop)->state != HOP_OK)
		return false;
	const uint32_t resource = path_needed(path, hop, HOP_RESOURCE);
	return resource != PATH_NONE && path_hop(path, resource)->state == HOP_DOWN;
}

static bool needs_is_http(const struct path *path, uint32_t service)
{
	const uint32_t at = path_hop(path, service)->at;
	if (at == PATH_NONE)
		return false;
	const struct hap_row *row =
		path->cluster->proxies[path->cluster->services[at].backend_row].row;
	return row->numbers[HAP_HRSP_5XX] >= 0 || same_text(row->texts[HAP_MODE], "http");
}

/* The port of a server; -1: it reports none. */
static int64_t needs_server_port(const struct hap_row *server)
{
	const char *colon = strrchr(text_or(server->texts[HAP_ADDR], ""), ':');
	int64_t port;
	return colon != NULL && num_i64(colon + 1, 1, UINT16_MAX, &port) ? port : -1;
}

bool path_is_database_port(int64_t port)
{
	return port == 3306 || port == 5432 || port == 6432 || port == 1433 || port == 1521 ||
	       port == 27017;
}

bool path_is_database(const struct path *path, uint32_t service)
{
	const struct cluster *c = path->cluster;
	const struct hop *hop = path_hop(path, service);
	if (hop->at == PATH_NONE || needs_is_http(path, service))
		return false;
	const struct cluster_service *s = &c->services[hop->at];
	const struct hap_row *server = c->proxies[s->first_server].row;
	for (size_t i = 0; s->resource != CLUSTER_NONE && i < c->application_count; i++) {
		if (c->applications[i].unit == s->resource)
			return true;
	}
	return path_is_database_port(needs_server_port(server)) ||
	       text_has_prefix_of("mysql|mariadb|galera|postgres|pgsql|database", s->backend) ||
	       same_text(s->backend, "db");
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
