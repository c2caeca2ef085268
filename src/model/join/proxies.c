/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rows of every HAProxy: servers are placed on nodes, and those of one backend are one service. A server
 * is placed by alias, name, name without domain, address, and where none of these says one node, nowhere. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/join/steps.h"
#include "model/visibility.h"

/* How far a server is looked for beyond where it should be. */
#define STATES_AHEAD 256

static void begin(struct cluster_join *join)
{
	const struct haproxy *haproxy;
	size_t rows = 0;
	for (size_t source = 0;
	     (haproxy = snapshot_haproxy(join->cluster->snapshot, &source)) != NULL; source++) {
		counts_haproxy(&join->cluster->counts, haproxy);
		rows += haproxy->row_count;
	}
	join->proxies = arena_array_raw(join->arena, rows, sizeof(*join->proxies));
	join->service_on_node = arena_array(join->scratch, join->cluster->node_count,
					    sizeof(*join->service_on_node));

	join->alias_next = arena_array(join->scratch, join->alias_count, sizeof(*join->alias_next));
	for (size_t i = join->alias_count; i-- > 0;) {
		if (join->aliases[i].resource != NULL)
			continue;
		join->alias_next[i] = map_get(&join->alias_servers, join->aliases[i].server);
		map_set(&join->alias_servers, join->aliases[i].server, i);
	}
}

/* The alias of a server: one that names its backend before one for any. NULL: none. */
static const struct cluster_alias *find_alias(const struct cluster_join *join,
					      const struct hap_row *row)
{
	const struct cluster_alias *any = NULL;
	size_t i = map_get(&join->alias_servers, row->name);
	for (; i != MAP_NONE; i = join->alias_next[i]) {
		const struct cluster_alias *alias = &join->aliases[i];
		if (alias->backend == NULL)
			any = any == NULL ? alias : any;
		else if (same_text(alias->backend, row->proxy))
			return alias;
	}
	return any;
}

/* The host in a server's address or name. */
struct server_host {
	char name[NAMES_MAX];
	char key[ADDRESS_KEY_SIZE]; /* empty if it is no address */
};

static bool proxies_read_host(const char *text, struct server_host *host)
{
	if (!address_host(text, host->name, sizeof(host->name)))
		return false;
	if (!address_key(host->name, host->key))
		host->key[0] = '\0';
	return true;
}

/* `is_name`: the host may be the name of a node, too. */
static size_t proxies_find_host(struct cluster_join *join, struct cluster_proxy *server,
				const struct server_host *host, bool is_name)
{
	if (host->key[0] == '\0')
		return is_name ? name_index_find(&join->node_names, host->name) : CLUSTER_NONE;
	server->has_address = !address_key_is_local(host->key);
	const size_t node =
		server->has_address ? join_node_of_address(join, host->key) : join->instance_node;
	if (node != CLUSTER_NONE || !is_name)
		return node;
	/* An address has no domain to cut off. */
	return name_index_find_full(&join->node_names, host->name);
}

/* The node that a server is called like. Those of many backends are called the same. */
static size_t find_name(struct cluster_join *join, const char *name)
{
	const size_t *remembered = memo_get(&join->servers_seen, name);
	if (remembered != NULL)
		return *remembered;
	size_t node = name_index_find(&join->node_names, name);
	memo_set(&join->servers_seen, name, node);
	return node;
}

/* holter.conf may call a node by one of its aliases. */
static size_t proxies_find_configured(struct cluster_join *join, const char *name)
{
	const size_t node = name_index_find(&join->node_names, name);
	return node != NAME_NONE ? node : join_node_named(join, name);
}

static size_t place(struct cluster_join *join, struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	if (join->alias_count > 0) {
		const struct cluster_alias *alias = find_alias(join, row);
		if (alias != NULL)
			return proxies_find_configured(join, alias->node);
	}
	const size_t node = find_name(join, row->name);
	if (node != NAME_NONE && join->host_reports.used + join->node_reported.used == 0)
		return node;
	struct server_host host;
	const bool has_host = proxies_read_host(row->texts[HAP_ADDR], &host);
	/* A server may be called like another host than the one that reports its address. */
	if (has_host && map_get(&join->host_reports, host.key) != MAP_NONE)
		return join_node_of_address(join, host.key);
	if (has_host && map_get(&join->node_reported, host.key) < join->cluster->node_count)
		return map_get(&join->node_reported, host.key);
	if (node != NAME_NONE)
		return node;

	if (has_host)
		return proxies_find_host(join, server, &host, true);
	/* No address is told, but many call a server by its own: "10.0.0.5:8080". */
	if (proxies_read_host(row->name, &host))
		return proxies_find_host(join, server, &host, false);
	return CLUSTER_NONE;
}

/* The state of a server. Both answers have the servers in one order; where some came or went between them, they are
 * found again a little further on. */
static const struct server_state *find_state(struct cluster_join *join, const struct hap_row *row)
{
	if (join->states == NULL)
		return NULL;
	for (size_t i = join->state_next;
	     i < join->states->count && i - join->state_next < STATES_AHEAD; i++) {
		const struct server_state *state = &join->states->rows[i];
		if (strcmp(state->name, row->name) == 0 && strcmp(state->proxy, row->proxy) == 0) {
			join->state_next = i + 1;
			return state;
		}
	}
	return NULL;
}

static void add_server(struct cluster_join *join, const struct hap_row *row, size_t at)
{
	struct server_run *run = &join->run;
	if (run->proxy == NULL || (run->proxy != row->proxy && strcmp(run->proxy, row->proxy) != 0))
		*run = (struct server_run){ .proxy = row->proxy, .first = at };
	bool up = row->state == HAP_STATE_UP;
	bool unchecked = row->state == HAP_STATE_NO_CHECK;
	bool serves = hap_gets_clients(row);
	bool backup = hap_is_backup(row);
	run->count++;
	run->up += up;
	run->no_check += unchecked;
	run->serving += serves && !backup;
	run->backups += backup;
	run->backups_ready += serves && backup;
	join->proxies[at].spare = (up || unchecked) && !serves;
	run->spare += join->proxies[at].spare;

	join->proxies[at].state = find_state(join, row);
	size_t node = place(join, &join->proxies[at]);
	join->proxies[at].node = node;
	if (node == CLUSTER_NONE)
		return;
	struct cluster_node *n = &join->nodes[node];
	n->server_count++;
	n->servers_up += up;
	n->servers_no_check += unchecked;
	n->servers_failing += join->proxies[at].failing;
	if (join->proxies[at].mark > n->servers_mark)
		n->servers_mark = join->proxies[at].mark;
}

/* Tells the servers of a service which it is. Finds the names of the nodes that they are on, each once. */
static void claim_servers(struct cluster_join *join, struct cluster_service *service)
{
	uint32_t mark = (uint32_t)join->service_count + 1;
	const char **names = arena_array(join->arena, service->servers_total, sizeof(*names));
	for (size_t i = 0; i < service->servers_total; i++) {
		struct cluster_proxy *server = &join->proxies[service->first_server + i];
		server->service = mark;
		if (server->node == CLUSTER_NONE || join->service_on_node[server->node] == mark)
			continue;
		join->service_on_node[server->node] = mark;
		names[service->node_count++] = join->nodes[server->node].name;
	}
	service->nodes = names;
}

/* A backup server gets clients only while no other server does. */
static void spare_backups(struct cluster_join *join, struct cluster_service *service)
{
	for (size_t i = 0; i < service->servers_total; i++) {
		struct cluster_proxy *server = &join->proxies[service->first_server + i];
		if (hap_gets_clients(server->row) && hap_is_backup(server->row))
			server->spare = true;
	}
	service->servers_spare += join->run.backups_ready;
}

/* A backend's row follows those of its servers in every version. */
static void add_backend(struct cluster_join *join, const struct hap_row *row, const char *instance,
			size_t at)
{
	const struct server_run *run = &join->run;
	struct cluster_service service = {
		.name = row->proxy,
		.backend = row->proxy,
		.shared_name = row->proxy,
		.instance = instance,
		.resource = CLUSTER_NONE,
		.resource_basis = BASIS_INFERRED,
		.first_server = at,
		.backend_row = at,
	};
	if (same_text(run->proxy, row->proxy)) {
		service.first_server = run->first;
		service.servers_total = run->count;
		service.servers_up = run->up;
		service.servers_no_check = run->no_check;
		service.servers_spare = run->spare;
		service.servers_serving = run->serving;
		service.backups = run->backups;
		service.backups_ready = run->backups_ready;
		if (run->serving > 0 && run->backups_ready > 0)
			spare_backups(join, &service);
	}
	claim_servers(join, &service);
	join->services = arena_grow(join->arena, join->services, join->service_count,
				    &join->service_cap, sizeof(*join->services));
	join->services[join->service_count++] = service;
}

/* A frontend or listener may tell where it listens. */
static void add_bound(struct cluster_join *join, const struct hap_row *row, size_t at)
{
	char key[ADDRESS_KEY_SIZE];
	if (!names_host_key(row->texts[HAP_ADDR], key))
		return;
	join->bound = arena_grow(join->scratch, join->bound, join->bound_count, &join->bound_cap,
				 sizeof(*join->bound));
	size_t before = map_get(&join->bound_to, key);
	join->bound[join->bound_count] = (struct bound){ (uint32_t)at, before };
	map_set(&join->bound_to, before == MAP_NONE ? arena_strdup(join->scratch, key) : key,
		join->bound_count++);
}

static void add_odd(struct cluster_join *join, size_t at)
{
	struct cluster *cluster = join->cluster;
	join->odd_proxies = arena_grow(join->arena, join->odd_proxies, cluster->odd_proxy_count,
				       &join->odd_proxy_cap, sizeof(*join->odd_proxies));
	join->odd_proxies[cluster->odd_proxy_count++] = (uint32_t)at;
}

static void add_row(struct cluster_join *join, const struct hap_row *row, const char *instance,
		    bool is_stale)
{
	enum mark mark = hap_mark(row);
	const bool has_failed = row->numbers[HAP_ECON] > 0 || row->numbers[HAP_ERESP] > 0;
	size_t at = join->proxy_count++;
	join->proxies[at] = (struct cluster_proxy){
		.instance = instance,
		.row = row,
		.node = CLUSTER_NONE,
		/* Nothing else is wrong with one that is up. */
		.failing = row->type == HAP_SERVER && row->state == HAP_STATE_UP && mark != MARK_OK,
		.has_errors =
			row->numbers[HAP_HRSP_5XX] > 0 || (has_failed && hap_unanswered(row) > 0),
		.is_stale = is_stale,
		.mark = (uint8_t)mark,
	};
	join->cluster->servers_failing += join->proxies[at].failing;
	counts_row(&join->cluster->counts, row);
	if (hap_is_odd(row))
		add_odd(join, at);
	if (row->type == HAP_FRONTEND || row->type == HAP_LISTENER)
		add_bound(join, row, at);
	/* HAProxy 2.3.0 to 2.3.2 leave cells empty at random, names too. */
	bool named = row->proxy[0] != '\0';
	if (named && row->type == HAP_SERVER) {
		add_server(join, row, at);
		return;
	}
	if (named && row->type == HAP_BACKEND)
		add_backend(join, row, instance, at);
	join->run.proxy = NULL;
}

bool join_proxies(struct cluster_join *join)
{
	if (join->proxies == NULL)
		begin(join);
	const struct haproxy *haproxy = snapshot_haproxy(join->cluster->snapshot, &join->source);
	if (haproxy == NULL)
		return false;
	const struct snapshot_source *source = &join->cluster->snapshot->sources[join->source];
	const char *instance = text_or(source->instance, source->name);
	const bool is_stale = visibility_is_lost(source);
	if (join->cursor == 0) {
		const char *host = haproxy->info == NULL ? NULL : haproxy->info->node;
		join->instance_node = name_index_find(&join->node_names, host);
		join->run.proxy = NULL;
		join->states = source->server_states == NULL
				       ? NULL
				       : source->server_states->data.server_states;
		join->state_next = 0;
	}
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < haproxy->row_count; n++) {
		if (join->cursor + PREFETCH_AHEAD < haproxy->row_count) {
			const struct hap_row *next = &haproxy->rows[join->cursor + PREFETCH_AHEAD];
			PREFETCH(next);
			PREFETCH(&next->state);
			PREFETCH(next[-PREFETCH_AHEAD / 2].name);
			PREFETCH(&next->texts[HAP_ADDR]);
			PREFETCH(&next->numbers[HAP_SLIM]);
			PREFETCH(&next->numbers[HAP_WEIGHT]);
			PREFETCH(&next->numbers[HAP_BCK]);
			PREFETCH(&next->numbers[HAP_HRSP_5XX]);
		}
		add_row(join, &haproxy->rows[join->cursor++], instance, is_stale);
	}
	if (join->cursor == haproxy->row_count) {
		join->cursor = 0;
		join->source++;
	}
	return true;
}

bool join_node_servers(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	size_t placed = 0;
	for (size_t i = 0; i < cluster->node_count; i++)
		placed += join->nodes[i].server_count;
	if (placed == 0)
		return false;
	uint32_t *servers = arena_array(join->arena, placed, sizeof(*servers));
	size_t *next = arena_array(join->scratch, cluster->node_count, sizeof(*next));
	size_t at = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		join->nodes[i].servers = servers + at;
		next[i] = at;
		at += join->nodes[i].server_count;
	}
	for (size_t i = 0; i < join->proxy_count; i++) {
		if (join->proxies[i].node != CLUSTER_NONE)
			servers[next[join->proxies[i].node]++] = (uint32_t)i;
	}
	return false;
}
