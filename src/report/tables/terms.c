/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the names, addresses and ports by which a search can find a row. */

#include "report/tables/terms.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/network/network.h"
#include "model/problem.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "report/tables/services.h"

/* The parameters by which resource and fence agents name a host, an address or a port. */
static const char *const address_parameters[] = { "ip",           "port",     "ipaddr",
						  "ipport",       "ipv6addr", "hostname",
						  "server",       "plug",     "pcmk_host_list",
						  "pcmk_host_map" };

#define PORT_SIZE 8

static bool terms_visit(const struct terms_visitor *v, const char *label, const char *text,
			bool is_own)
{
	const struct term term = { .label = label, .text = text, .is_own = is_own };
	return text != NULL && v->visit(v->user, &term);
}

static bool terms_visit_all(const struct terms_visitor *v, const char *label,
			    const char *const *texts, size_t count, bool is_own)
{
	for (size_t i = 0; i < count; i++) {
		if (terms_visit(v, label, texts[i], is_own))
			return true;
	}
	return false;
}

/* The port is also a term of its own, so that "80" matches it better than it matches 8080. */
static bool terms_visit_address(const struct terms_visitor *v, const char *label,
				const char *address, bool is_own)
{
	const char *colon = address == NULL ? NULL : strrchr(address, ':');
	return terms_visit(v, label, address, is_own) ||
	       (colon != NULL && terms_visit(v, "port", colon + 1, is_own));
}

/* Avoids printf(), since a key may format thousands of these. */
static bool terms_visit_endpoint(const struct terms_visitor *v, const char *label,
				 const struct network_endpoint *at, bool is_own)
{
	char text[SCRATCH_SIZE];
	char *begin = text + sizeof(text) - 1;
	const size_t len = at->address == NULL ? 0 : strlen(at->address);
	if (len == 0 || len + PORT_SIZE + 2 > sizeof(text) || at->port <= 0 ||
	    at->port > UINT16_MAX)
		return false;
	const bool is_ipv6 = strchr(at->address, ':') != NULL;
	*begin = '\0';
	for (int64_t port = at->port; port > 0; port /= 10)
		*--begin = (char)('0' + port % 10);
	*--begin = ':';
	if (is_ipv6)
		*--begin = ']';
	begin = memcpy(begin - len, at->address, len);
	if (is_ipv6)
		*--begin = '[';
	return terms_visit_address(v, label, begin, is_own);
}

static bool terms_of_daemon(const struct network_daemon *daemon, const struct terms_visitor *v)
{
	return terms_visit(v, "unit", daemon->unit, false) ||
	       terms_visit(v, "container", daemon->container, false) ||
	       terms_visit(v, "program", daemon->program, false);
}

static bool terms_of_host(const struct network_facts *facts, const struct terms_visitor *v)
{
	bool ends = terms_visit(v, "host name", facts->host, true);
	for (size_t i = 0; i < facts->instance_count && !ends; i++) {
		const struct names *vips = &facts->instances[i].addresses;
		ends = terms_visit_all(v, "VIP", vips->items, vips->count, false);
	}
	ends = ends ||
	       terms_visit_all(v, "address", facts->addresses.items, facts->addresses.count, false);
	for (size_t i = 0; i < facts->daemon_count && !ends; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		ends = terms_of_daemon(daemon, v);
		for (size_t k = 0; k < daemon->socket_count && !ends; k++)
			ends = terms_visit_endpoint(v, "listener", &daemon->sockets[k].at, false);
	}
	return ends;
}

static bool terms_of_node(const struct cluster *cluster, const struct cluster_node *node,
			  const struct terms_visitor *v)
{
	const struct coro_node *coro = node->coro;
	if (terms_visit(v, "name", node->name, true) ||
	    terms_visit_all(v, "alias", node->aliases, node->alias_count, true) ||
	    (coro != NULL &&
	     (terms_visit(v, "corosync name", coro->name, true) ||
	      terms_visit_all(v, "ring address", coro->addresses, coro->address_count, true))) ||
	    terms_visit_all(v, "address", node->addresses, node->address_count, true))
		return true;
	const struct network_host *host =
		network_host_of_node(cluster, (size_t)(node - cluster->nodes));
	return host != NULL && terms_of_host(host->facts, v);
}

static bool terms_of_resource(const struct cluster_resource *resource,
			      const struct terms_visitor *v)
{
	const struct cib_resource *cib = resource->cib;
	const char *agent = resource->pcmk->agent;
	if (terms_visit(v, "ID", resource->pcmk->id, true))
		return true;
	if (agent != NULL && agent[0] == 's' && text_has_prefix_of("systemd:|service:", agent)) {
		char unit[SCRATCH_SIZE];
		const char *name = strchr(agent, ':') + 1;
		const char *suffix = strchr(name, '.') == NULL ? ".service" : "";
		if (strlen(name) + strlen(suffix) < sizeof(unit)) {
			stpcpy(stpcpy(unit, name), suffix);
			if (terms_visit(v, "unit", unit, true))
				return true;
		}
	}
	if (cib == NULL)
		return false;
	if (terms_visit(v, "address", cib->address, true) ||
	    terms_visit(v, "image", cib->image, false))
		return true;
	for (size_t i = 0; i < cib->parameters.count; i++) {
		const struct cib_pair *pair = &cib->parameters.items[i];
		if (!pair->masked && pair->name != NULL &&
		    text_is_among(address_parameters, ARRAY_SIZE(address_parameters), pair->name) &&
		    terms_visit(v, pair->name, pair->value, false))
			return true;
	}
	return false;
}

/* A wildcard also accepts the clients of each VIP. */
static bool terms_of_binds(const struct cluster *cluster, const struct network_proxy *section,
			   bool is_own, const struct terms_visitor *v)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; section != NULL && i < section->bind_count; i++) {
		const struct network_endpoint *bind = &section->binds[i];
		if (terms_visit_endpoint(v, "bind", bind, is_own))
			return true;
		for (size_t k = 0; k < network->vip_count && same_text(bind->address, "*"); k++) {
			const struct network_vip *vip = &network->vips[k];
			const struct network_endpoint at = { .address = vip->address,
							     .port = bind->port };
			if ((vip->keepalived || vip->vip != CLUSTER_NONE) &&
			    terms_visit_endpoint(v, "VIP", &at, is_own))
				return true;
		}
	}
	return false;
}

/* Where a backend's clients connect: to its own section, or to a frontend that leads to it. */
static bool terms_of_backend(const struct cluster *cluster, const struct cluster_service *service,
			     bool is_own, const struct terms_visitor *v)
{
	const char *name = service->backend;
	/* HAProxy lists a section's listeners right before its servers. */
	const size_t first =
		service->servers_total > 0 ? service->first_server : service->backend_row;
	for (size_t i = first; i-- > 0;) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type != HAP_LISTENER || strcmp(row->proxy, name) != 0)
			break;
		if (terms_visit_address(v, "bind", row->texts[HAP_ADDR], is_own))
			return true;
	}
	const struct network_host *host = network_find_host(cluster, service->instance);
	const size_t at = host == NULL ? MAP_NONE : map_get(&host->proxies, name);
	if (at == MAP_NONE)
		return false;
	const struct network_proxy *own = &host->facts->proxies[at];
	if (own->bind_count > 0)
		return terms_of_binds(cluster, own, is_own, v);
	for (size_t i = 0; i < host->facts->proxy_count; i++) {
		const struct network_proxy *front = &host->facts->proxies[i];
		if (front->bind_count == 0)
			continue;
		const bool is_default = same_text(front->backend, name);
		if ((is_default || same_text(front->name, own->rule.frontend)) &&
		    terms_of_binds(cluster, front, is_own && is_default, v))
			return true;
	}
	return false;
}

static bool terms_of_server(const struct cluster *cluster, const struct cluster_proxy *server,
			    const struct terms_visitor *v)
{
	if (terms_visit_address(v, "address", server->row->texts[HAP_ADDR], true))
		return true;
	const struct link_owner *owner =
		cluster->links == NULL ? NULL : links_observe_server(cluster, server).owner;
	return owner != NULL && owner->daemon != NULL && terms_of_daemon(owner->daemon, v);
}

bool terms_of_proxy(const struct cluster *cluster, const struct cluster_proxy *proxy,
		    const struct terms_visitor *v)
{
	const struct hap_row *row = proxy->row;
	if (row->type == HAP_SERVER)
		return terms_of_server(cluster, proxy, v);
	if (row->type == HAP_FRONTEND)
		return terms_of_binds(
			cluster, network_find_proxy(cluster, proxy->instance, row->proxy), true, v);
	const struct cluster_service *service =
		row->type == HAP_BACKEND ? copies_service(cluster, proxy) : NULL;
	return service != NULL ? terms_of_backend(cluster, service, false, v)
			       : terms_visit_address(v, "bind", row->texts[HAP_ADDR], true);
}

/* A service's row has no rows below it, so it has the terms of its servers. */
static bool terms_of_service(const struct cluster *cluster, const struct cluster_service *service,
			     const struct terms_visitor *v)
{
	if (service == NULL)
		return false;
	if (terms_of_backend(cluster, service, true, v))
		return true;
	for (size_t i = 0; i < service->servers_total && !v->skips_servers; i++) {
		const struct cluster_proxy *server = &cluster->proxies[service->first_server + i];
		if (terms_visit(v, "server", server->row->name, false) ||
		    terms_of_server(cluster, server, v))
			return true;
	}
	return false;
}

/* Copies HOST or HOST:PORT of a URL, without its user and password. */
static void terms_copy_authority(const char *url, char *out, size_t size)
{
	const char *slashes = strstr(url, "://");
	const char *start = slashes == NULL ? url : slashes + strlen("://");
	const char *user_end = memrchr(start, '@', strcspn(start, "/?#"));
	start = user_end == NULL ? start : user_end + 1;
	snprintf(out, size, "%.*s", (int)strcspn(start, "/?#"), start);
}

int terms_read_address(const char *typed, char *out, size_t size)
{
	const bool is_url = strstr(typed, "://") != NULL;
	terms_copy_authority(typed, out, size);
	const char *colon = strrchr(out, ':');
	const bool has_port = colon != NULL && strchr(colon, ']') == NULL;
	if (!is_url && (!has_port || strcmp(out, typed) != 0))
		return 0;
	struct arena *arena = arena_new();
	const char *scheme = text_has_prefix(typed, "https:") ? "https" : "http";
	const struct network_endpoint to =
		network_url_endpoint(arena_printf(arena, "%s://%s", scheme, out), arena);
	const int port = to.port > 0 && to.port <= UINT16_MAX ? (int)to.port : 0;
	if (!has_port && to.address != NULL)
		snprintf(out + strlen(out), size - strlen(out), ":%d", port);
	arena_free(arena);
	return port;
}

/* Where the clients of a service come in: its VIPs, and the hosts in the URLs of its probes. */
static bool terms_of_entrances(const struct world_cluster *wc, size_t row,
			       const struct terms_visitor *v)
{
	const struct path *path = wc->problems->path;
	const struct network *network = network_of(wc->cluster);
	const uint32_t service = ((const uint32_t *)path->services.items)[row];
	char authority[SCRATCH_SIZE];
	PATH_FOREACH_LINK (link, path, service) {
		const uint32_t vip = paths_entrance(path, link->to);
		if (vip != PATH_NONE && path_hop(path, vip)->kind == HOP_VIP &&
		    terms_visit(v, "VIP", path_hop(path, vip)->name, true))
			return true;
	}
	for (size_t i = 0; i < network->probe_count; i++) {
		if (!same_text(network->probes[i].service, path_hop(path, service)->name))
			continue;
		terms_copy_authority(network->probes[i].url, authority, sizeof(authority));
		if (terms_visit(v, "probe", authority, true))
			return true;
	}
	return false;
}

/* A resource's key ends in its ID, which may be followed by its node or number. */
static bool terms_of_subject(const struct cluster *cluster, struct subject *subject,
			     const struct terms_visitor *v)
{
	if (subject->kind == SUBJECT_NODE) {
		const struct cluster_node *node = cluster_node_find(cluster, subject->key);
		return node != NULL && terms_of_node(cluster, node, v);
	}
	if (subject->kind != SUBJECT_RESOURCE)
		return false;
	char *id = basename(subject->key);
	id[strcspn(id, "@#")] = '\0';
	const size_t at = cluster_resource_first(cluster, id);
	return at != CLUSTER_NONE && terms_of_resource(&cluster->resources[at], v);
}

bool terms_of_row(const struct table *table, const struct world_cluster *wc, size_t row,
		  const struct terms_visitor *v)
{
	const struct cluster *cluster = wc->cluster;
	struct subject subject;
	if (cluster == NULL)
		return false;
	if (table == &resources_table)
		return terms_of_resource(&cluster->resources[row], v);
	if (table == &proxies_table)
		return terms_of_proxy(cluster, &cluster->proxies[proxies_row_index(wc, row)], v);
	if (table == &paths_table)
		return terms_of_service(cluster, paths_backend_at(wc, row), v) ||
		       terms_of_entrances(wc, row, v);
	if (table == &served_table) {
		MERGED_FOREACH_COPY (copy, cluster, &cluster->merged.rows[row]) {
			if (terms_of_proxy(cluster, copy, v))
				return true;
		}
		return false;
	}
	if (table->subject == NULL && table->kind != SUBJECT_NODE)
		return false;
	table_subject(table, wc, row, &subject);
	return terms_of_subject(cluster, &subject, v);
}

bool terms_of_constraint(const struct cib_constraint *constraint, const struct terms_visitor *v)
{
	bool ends = terms_visit(v, "resource", constraint->resource, false) ||
		    terms_visit(v, "resource", constraint->with, false) ||
		    terms_visit(v, "node", constraint->node, false);
	for (size_t i = 0; i < constraint->set_count && !ends; i++)
		ends = terms_visit_all(v, "resource", constraint->sets[i].resources,
				       constraint->sets[i].resource_count, false);
	return ends;
}
