/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks the nodes which units and containers are behind HAProxy's servers, and in which state they are. */

#include "engine/list.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/utsname.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/causes/relevance.h"
#include "engine/joiner.h"
#include "engine/node_hosts.h"
#include "engine/stored/inventory_file.h"
#include "model/cluster.h"
#include "model/excerpt.h"
#include "model/inventory/recall.h"
#include "model/inventory/update.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/server_state.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* The key for a node with nothing down. All other keys are odd. */
#define KEY_HEALTHY 2

/* Limit for the servers of a node that are asked for. Those that are down come first. */
#define SERVERS_MAX 200

/* Limit for the servers and backends whose last error is asked for. */
#define SUSPECTS_MAX 32

/* Limit for the logs that are searched. */
#define SEARCHES_MAX 8

/* A service logs its error up to this long before HAProxy's checks show it, or its counters. */
#define NOTICED_S   30
#define SUSPECTED_S 60

/* A backend, or one of its servers, that fails requests. */
struct suspect {
	const char *proxy;
	const char *server; /* "web/node2"; NULL: all */
	int64_t since_ms; /* wall clock, or -1 */
	int64_t from_ms; /* earlier errors are of another fault; 0: unknown */
};

struct services_node {
	struct query query;
	const char *name; /* in the arena, as a snapshot may live longer than the list of nodes */
	const char *host; /* for ssh, in the arena; NULL: this host */
	char *subject; /* of the question under way, or the last one */
	/* A hash of its evidence queries, and of its servers that are down or suspect; 0: none. */
	uint64_t down;
	bool is_for_evidence; /* it is in the lane `evidence_nodes` */
};

struct services_asked {
	struct services_options options;
	const char *wanted; /* the server or backend that a command is about; NULL: there is none */
	struct query_scheduler *scheduler;
	struct arena *arena;
	struct query_lane *nodes;
	struct query_lane *evidence_nodes; /* those that have evidence queries */
	bool is_listed; /* `nodes` was made for the current value of `wanted` */
	struct arena *suspects_arena;
	struct suspect suspects[SUSPECTS_MAX];
	size_t suspect_count;
	struct evidence_query evidence_queries[CAUSES_EXAMINED_MOST + SEARCHES_MAX];
	size_t evidence_query_count;
};

static void services_prepare(void *owner);
static void services_ended(void *owner);

static void services_release(void *owner)
{
	free(((struct services_node *)owner)->subject);
}

static void services_free(void *user)
{
	struct services_asked *asked = user;
	arena_free(asked->suspects_arena);
	arena_free(asked->arena);
	free(asked);
}

/* Returns the one of these hosts that is this node, or NULL. */
static const char *services_find_among(const char *const *hosts, size_t count, const char *node)
{
	for (size_t i = 0; i < count; i++) {
		if (host_is_same(host_name(hosts[i]), node))
			return hosts[i];
	}
	return NULL;
}

/* Finds the likely ssh host for a node; NULL: this host. The gate has the last word. False if the configuration names none: in the
 * background holter logs in nowhere else. `here`: the name of this host if it may be a node, else NULL. */
static bool services_find_host(const struct services_asked *asked, const char *here,
			       const char *node, const char **host)
{
	const struct cluster_settings *c = asked->options.cluster;
	*host = NULL;
	if (c->services != NULL)
		return true;
	if (node_hosts_find(asked->scheduler->polling.gate, node, host))
		return true;
	*host = services_find_among(c->pacemaker.hosts, c->pacemaker.host_count, node);
	if (*host == NULL)
		*host = services_find_among(c->corosync.hosts, c->corosync.host_count, node);
	if (*host == NULL)
		*host = services_find_among(c->hosts, c->host_count, node);
	for (size_t i = 0; *host == NULL && i < c->haproxy_count; i++)
		*host = services_find_among(c->haproxy[i].hosts, c->haproxy[i].host_count, node);
	if (*host != NULL || host_is_same(here, node))
		return true;
	bool by_name = asked->wanted != NULL && asked->options.live;
	*host = by_name && host_check(node, strlen(node), NULL) ? node : NULL;
	return *host != NULL;
}

/* As services_find_host(), also if the host is listed by an address or an ssh alias. */
static bool services_find_login(const struct services_asked *asked, const char *here,
				const struct cluster *cluster, size_t node, const char **host)
{
	if (services_find_host(asked, here, cluster->nodes[node].name, host))
		return true;
	const struct network_host *reporter = network_host_of_node(cluster, node);
	*host = reporter == NULL ? NULL : reporter->login;
	return *host != NULL;
}

static struct services_node *services_get_node(const struct services_asked *asked, const char *name,
					       const char *host)
{
	struct services_node *node = query_get(asked->nodes, name);
	if (node->name == NULL) {
		node->name = arena_strdup(asked->arena, name);
		node->host = arena_strdup(asked->arena, host);
	}
	return node;
}

struct services_asked *services_new(const struct services_options *options,
				    struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = services_prepare,
					      .ended = services_ended,
					      .release = services_release,
					      .size = sizeof(struct services_node) };
	struct services_asked *asked = xcalloc(1, sizeof(*asked));
	asked->options = *options;
	asked->scheduler = scheduler;
	asked->nodes = query_open_lane(scheduler, options->all ? QUERY_LISTENERS : QUERY_SERVICES,
				       &ops, asked);
	asked->arena = arena_new();
	if (!options->all) {
		asked->evidence_nodes =
			query_open_lane(scheduler, QUERY_EVIDENCE_QUERIES, &ops, asked);
		return asked;
	}
	const char *const *host;
	struct utsname here;
	if (options->here && uname(&here) == 0)
		query_want(&services_get_node(asked, here.nodename, NULL)->query, 1);
	for (size_t i = 0; (host = node_hosts_login(options->cluster, i)) != NULL; i++)
		query_want(&services_get_node(asked, host_name(*host), *host)->query, 1);
	query_sweep(asked->nodes);
	return asked;
}

/* Whether a command is about this server: "web/ctl1", "ctl1" or "web", each with or without an instance in front. True if there is no command. */
static bool services_is_wanted(const struct services_asked *asked, const struct cluster *cluster,
			       const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	const char *wanted = asked->wanted;
	if (text_is_empty(wanted))
		return true;
	const char *blank = strrchr(wanted, ' ');
	wanted = blank == NULL ? wanted : blank + 1;
	size_t len = strlen(row->proxy);
	if (strncmp(wanted, row->proxy, len) != 0 || wanted[len] != '/')
		return strcmp(wanted, row->proxy) == 0 || strcmp(wanted, row->name) == 0;
	return strcmp(wanted + len + 1, row->name) == 0 ||
	       cluster_node_find(cluster, wanted + len + 1) == &cluster->nodes[server->node];
}

static bool services_has_wanted(const struct services_asked *asked, const struct cluster *cluster,
				const struct cluster_node *node)
{
	for (size_t i = 0; i < node->server_count; i++) {
		if (services_is_wanted(asked, cluster, &cluster->proxies[node->servers[i]]))
			return true;
	}
	return false;
}

static void services_find_evidence_queries(struct services_asked *asked,
					   const struct cluster *cluster,
					   const struct problems *problems)
{
	struct arena *arena = asked->suspects_arena;
	const struct failure_index failures = causes_index_failures(cluster, arena);
	asked->evidence_query_count = 0;
	for (size_t i = 0;
	     i < problems->count && asked->evidence_query_count < CAUSES_EXAMINED_MOST; i++) {
		struct evidence_query found;
		if (causes_find_evidence_query(cluster, failures, &problems->items[i], arena,
					       &found))
			asked->evidence_queries[asked->evidence_query_count++] =
				(struct evidence_query){ .node = arena_strdup(arena, found.node),
							 .question = found.question,
							 .is_of_port = found.is_of_port };
	}
}

/* The name under which this host is queried; NULL: it is not. */
static const char *services_name_here(const struct services_asked *asked,
				      const struct cluster *cluster)
{
	struct utsname here;
	if (!asked->options.here || uname(&here) != 0)
		return NULL;
	const struct cluster_node *node = cluster_node_find(cluster, here.nodename);
	return arena_strdup(asked->suspects_arena, node == NULL ? here.nodename : node->name);
}

/* Adds the searches of logs for root causes, or for effects, until there are `most` evidence
 * queries. */
static void services_find_searches(struct services_asked *asked, const struct cluster *cluster,
				   const struct problems *problems, bool of_roots, size_t most)
{
	struct arena *arena = asked->suspects_arena;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if ((p->cause == PROBLEM_NO_CAUSE) != of_roots)
			continue;
		for (size_t k = 0; k < p->excerpt_count && asked->evidence_query_count < most;
		     k++) {
			const struct excerpt *excerpt = &p->excerpts[k];
			const char *node = excerpt->node == NULL
						   ? services_name_here(asked, cluster)
						   : arena_strdup(arena, excerpt->node);
			if (node != NULL)
				asked->evidence_queries[asked->evidence_query_count++] =
					(struct evidence_query){
						.node = node,
						.question = arena_strdup(arena, excerpt->question)
					};
		}
	}
}

void services_suspect(struct services_asked *asked, const struct cluster *cluster,
		      const struct problems *problems)
{
	if (asked == NULL || problems == NULL)
		return;
	arena_free(asked->suspects_arena);
	asked->suspects_arena = arena_new();
	services_find_evidence_queries(asked, cluster, problems);
	const size_t most = asked->evidence_query_count + SEARCHES_MAX;
	services_find_searches(asked, cluster, problems, true, most);
	services_find_searches(asked, cluster, problems, false, most);
	asked->suspect_count = 0;
	for (size_t i = 0; i < problems->count && asked->suspect_count < SUSPECTS_MAX; i++) {
		const struct problem *p = &problems->items[i];
		if (!causes_wants_log(p) && p->id != PROBLEM_STOPGAP_LEFT &&
		    (p->id != PROBLEM_SERVER_FLAPPING || p->severity < SEVERITY_WARNING))
			continue;
		asked->suspects[asked->suspect_count++] = (struct suspect){
			arena_strdup(asked->suspects_arena, p->about.proxy),
			arena_strdup(asked->suspects_arena,
				     p->about.kind == ENTITY_SERVER ? p->about.name : NULL),
			p->since_ms,
			relevance_errors_from_ms(problems->incidents, p),
		};
	}
}

static const struct suspect *services_find_suspect(const struct services_asked *asked,
						   const struct hap_row *row)
{
	for (size_t i = 0; i < asked->suspect_count; i++) {
		const struct suspect *suspect = &asked->suspects[i];
		if (suspect->server == NULL ? same_text(suspect->proxy, row->proxy)
					    : hap_is_called(row, suspect->server))
			return suspect;
	}
	return NULL;
}

/* A question that is being written (model/units/service_wire.h). */
struct services_question {
	struct bytes text;
	struct map lines; /* by their beginnings */
	struct arena *arena;
};

/* False if the question has such a line already. */
static bool services_begin_line(struct services_question *question, const char *beginning)
{
	if (!map_add(&question->lines, beginning, 0))
		return false;
	bytes_join(&question->text, "\n", "%s", beginning);
	return true;
}

/* `name` helps to guess the unit, and may be NULL. */
static void services_append_port(const struct services_asked *asked, const struct hap_row *row,
				 const struct inventory_item *known, const char *name,
				 struct bytes *out)
{
	const struct suspect *suspect =
		row->state == HAP_STATE_DOWN ? NULL : services_find_suspect(asked, row);
	if (row->state == HAP_STATE_DOWN)
		service_query_append(out, "down", "yes");
	if (row->state == HAP_STATE_DOWN && clock_span_ms(row->numbers[HAP_LASTCHG]) >= 0)
		bytes_printf(out, " ago=%" PRId64, row->numbers[HAP_LASTCHG] + NOTICED_S);
	if (suspect != NULL)
		bytes_printf(
			out, " ago=%" PRId64,
			MIN(MAX(clock_wall_ms() - suspect->from_ms, 0) / 1000 + 1, SUSPECTED_S));
	if (suspect != NULL && suspect->since_ms > 0)
		bytes_printf(out, " worked=%" PRId64,
			     MAX(clock_wall_ms() - suspect->since_ms, 0) / 1000 + SUSPECTED_S);
	service_query_append(out, "proxy", name);
	inventory_recall_listener(known, out);
}

/* It may date from before the host reported its name. */
static const struct inventory_item *services_recall(const struct services_asked *asked,
						    const struct cluster_node *node,
						    const char *address)
{
	const struct inventory *inventory = inventory_file_get(asked->options.inventory);
	const struct inventory_item *item = inventory_find_listener(inventory, node->name, address);
	for (size_t i = 0; item == NULL && i < node->alias_count; i++)
		item = inventory_find_listener(inventory, node->aliases[i], address);
	return item;
}

static void services_append_server(const struct services_asked *asked,
				   const struct cluster *cluster,
				   const struct cluster_proxy *server,
				   struct services_question *question)
{
	const struct hap_row *row = server->row;
	const struct cluster_service *backend =
		server->service == 0 ? NULL : &cluster->services[server->service - 1];
	const struct cluster_node *node = &cluster->nodes[server->node];
	const char *own = row->texts[HAP_ADDR];
	const char *checked = service_check_address(server, question->arena);
	struct bytes *out = &question->text;
	/* A backend that selects a role is named after that, and not after its unit. */
	const char *units =
		backend == NULL || roles_manager(backend) == NULL ? NULL : backend->profile->units;
	const char *name = units == NULL
				   ? row->proxy
				   : arena_strndup(question->arena, units, strcspn(units, "|"));
	if (!services_begin_line(question, own))
		return;
	services_append_port(asked, row, services_recall(asked, node, own), name, out);
	if (backend != NULL && backend->is_http && services_find_suspect(asked, row) != NULL)
		service_query_append(out, "http", "yes");
	if (server->is_detached)
		service_query_append(out, "detached", "yes");
	if (checked != NULL) {
		const struct profile *profile = backend == NULL ? NULL : backend->profile;
		if (!services_begin_line(question, checked))
			return;
		services_append_port(asked, row, services_recall(asked, node, checked),
				     profile == NULL ? NULL : profile->checker, out);
	}
	/* Without the server's state, the check may have another port. */
	if (server->state != NULL && triage_fails_to_connect(row))
		service_query_append(out, "unreached", "yes");
}

/* A saved answer is one file for everything. */
static bool services_is_separate(const struct services_asked *asked,
				 const struct evidence_query *query)
{
	return !query->is_of_port && asked->options.cluster->services == NULL;
}

/* The question about all servers of a node, or about its evidence queries. NULL: it is empty. */
static char *services_question(const struct services_asked *asked, const struct cluster *cluster,
			       const struct services_node *to)
{
	const struct cluster_node *node =
		to->is_for_evidence ? NULL : cluster_node_find(cluster, to->name);
	struct services_question question = { .arena = arena_new() };
	for (int down = 1; node != NULL && down >= 0; down--) {
		for (size_t i = 0; i < node->server_count && question.lines.used < SERVERS_MAX;
		     i++) {
			const struct cluster_proxy *server = &cluster->proxies[node->servers[i]];
			if ((server->row->state == HAP_STATE_DOWN) != (down == 1) ||
			    !service_can_query(server->row->texts[HAP_ADDR]))
				continue;
			services_append_server(asked, cluster, server, &question);
		}
	}
	for (size_t i = 0; i < asked->evidence_query_count; i++) {
		const struct evidence_query *query = &asked->evidence_queries[i];
		if (same_text(query->node, to->name) &&
		    services_is_separate(asked, query) == to->is_for_evidence)
			services_begin_line(&question, query->question);
	}
	/* Earlier helpers skip an unknown word, but reject an argument without an address. */
	if (question.text.len > 0 && asked->scheduler->timeout_ms > 0)
		bytes_printf(&question.text, " timeout=%" PRId64, asked->scheduler->timeout_ms);
	map_done(&question.lines);
	arena_free(question.arena);
	return question.text.data;
}

static void services_prepare(void *owner)
{
	struct services_node *node = owner;
	const struct services_asked *asked = node->query.context;
	const struct services_options *options = &asked->options;
	free(node->subject);
	node->subject = options->all
				? xstrdup("all")
				: services_question(asked, joiner_cluster(options->joiner), node);
	struct source source = {
		.kind = SOURCE_LOCAL,
		.section = SECTION_SERVICES,
		.name = node->name,
		.spec = text_or(node->host, "local"),
		.helper = options->helper,
		.subject = text_or(node->subject, ""),
	};
	if (options->cluster->services != NULL) {
		source.kind = SOURCE_FILE;
		source.target = arena_printf(asked->arena, "%s/" SERVICES_FILE "%s",
					     options->cluster->services, node->name);
	} else if (node->host != NULL) {
		source_set_host(&source, &node->host, asked->scheduler->polling.gate);
		source.node = options->all ? NULL : node->name;
		source.helper = SERVICES_HELPER;
	}
	query_set_source(&node->query, &source, false);
}

static void services_ended(void *owner)
{
	struct services_node *node = owner;
	const struct services_asked *asked = node->query.context;
	const char *host;
	query_publish(asked->scheduler);
	/* Answers from files are of no live cluster, and are not noted. */
	if (node->query.status.state == FETCH_FAILED || asked->options.cluster->services != NULL)
		return;
	/* The host that has responded replaces the likely one. */
	if (node->host != NULL &&
	    node_hosts_find(asked->scheduler->polling.gate, node->name, &host) &&
	    !same_text(host, node->host))
		node->host = arena_strdup(asked->arena, host);
	if (node->is_for_evidence)
		return;
	struct inventory_file *file = asked->options.inventory;
	struct arena *arena = arena_new();
	const struct inventory next = inventory_update_services(
		inventory_file_get(file), node->name, node->query.answer->data.services,
		clock_wall_ms(), arena);
	inventory_file_set(file, &next, clock_wall_ms());
	arena_free(arena);
}

/* At socket level "user", the servers' addresses come after the statistics. */
static bool services_has_question(const struct services_asked *asked, const struct cluster *cluster,
				  const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	for (size_t i = 0; i < asked->evidence_query_count; i++) {
		const struct evidence_query *query = &asked->evidence_queries[i];
		if (same_text(query->node, name) && !services_is_separate(asked, query))
			return true;
	}
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		if (service_can_query(cluster->proxies[node->servers[i]].row->texts[HAP_ADDR]))
			return true;
	}
	return false;
}

/* A service that is down may be on its way back, so its node is queried as after a failure. */
static void services_want_node(struct services_node *node, const struct cluster *cluster)
{
	const struct services_asked *asked = node->query.context;
	const struct query_kind *kind = &query_kinds[QUERY_SERVICES];
	const bool is_needless =
		asked->options.idle || (asked->scheduler->polling.once && node->down == 0);
	uint64_t key = node->down == 0 ? KEY_HEALTHY : node->down;
	if ((is_needless && asked->wanted == NULL) ||
	    !services_has_question(asked, cluster, node->name))
		key = 0;
	query_set_interval(&node->query, node->down == 0 ? kind->interval_ms : kind->retry_ms);
	query_want(&node->query, key);
}

static void services_follow_nodes(const struct services_asked *asked, const char *here,
				  const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const char *host = NULL;
		/* A node keeps its last answer while its servers or its login are unknown. */
		if (query_find(asked->nodes, node->name) != NULL ||
		    (services_has_wanted(asked, cluster, node) &&
		     services_find_login(asked, here, cluster, i, &host)))
			services_get_node(asked, node->name, host);
	}
}

static void services_follow_suspects(const struct services_asked *asked,
				     const struct cluster *cluster, struct services_node *node)
{
	const struct cluster_node *found = cluster_node_find(cluster, node->name);
	for (size_t i = 0; found != NULL && i < found->server_count; i++) {
		if (services_find_suspect(asked, cluster->proxies[found->servers[i]].row) != NULL)
			node->down = hash_mix(node->down, found->servers[i]) | 1;
	}
}

/* Patroni declines a check in the same way after its PostgreSQL has died. Its host notices. */
static uint64_t services_hash_listener(uint64_t hash, const struct cluster *cluster,
				       const struct cluster_proxy *server)
{
	const struct network_listener *listener = network_find_listener(cluster, server);
	hash = hash_mix(hash, server->is_detached);
	return hash_mix(hash, listener == NULL ? LISTENER_UNKNOWN : listener->state);
}

/* Notes which servers of each node are down or suspect. */
static void services_follow_servers(const struct services_asked *asked,
				    const struct cluster *cluster)
{
	QUERY_FOREACH (struct services_node, node, asked->nodes) {
		node->down = 0;
		if (asked->suspect_count > 0)
			services_follow_suspects(asked, cluster, node);
	}
	for (size_t i = 0; i < cluster->odd_proxy_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[cluster->odd_proxies[i]];
		if (proxy->row->type != HAP_SERVER || proxy->row->state != HAP_STATE_DOWN ||
		    proxy->node == CLUSTER_NONE)
			continue;
		struct services_node *node =
			query_find(asked->nodes, cluster->nodes[proxy->node].name);
		if (node == NULL)
			continue;
		/* A standby is DOWN before and after it dies: only the result of its check changes. */
		node->down = hash_mix(node->down, triage_fails_to_connect(proxy->row));
		/* A host that shuts down refuses connections first, and then falls silent. */
		node->down = hash_mix(node->down,
				      same_text(proxy->row->texts[HAP_CHECK_STATUS], "L4TOUT"));
		if (proxy->service != 0 &&
		    purpose_selects_role(cluster->services[proxy->service - 1].purpose))
			node->down = services_hash_listener(node->down, cluster, proxy);
		/* The port of its check becomes known later. */
		node->down = hash_mix(
			node->down, proxy->state == NULL ? 0 : (uint64_t)proxy->state->check_port);
		node->down = hash_mix(node->down, cluster->odd_proxies[i]) | 1;
	}
}

static struct services_node *services_get_evidence_node(const struct services_asked *asked,
							const struct services_node *node)
{
	struct services_node *entry = query_get(asked->evidence_nodes, node->name);
	if (!entry->is_for_evidence) {
		entry->is_for_evidence = true;
		entry->name = node->name;
		entry->host = node->host;
	}
	return entry;
}

/* A node without servers is added when there is something to ask it. */
static void services_follow_evidence_queries(const struct services_asked *asked, const char *here)
{
	QUERY_FOREACH (struct services_node, node, asked->evidence_nodes)
		node->down = 0;
	for (size_t i = 0; i < asked->evidence_query_count; i++) {
		const struct evidence_query *query = &asked->evidence_queries[i];
		const char *host;
		if (!services_find_host(asked, here, query->node, &host) &&
		    query_find(asked->nodes, query->node) == NULL)
			continue;
		struct services_node *node = services_get_node(asked, query->node, host);
		if (services_is_separate(asked, query))
			node = services_get_evidence_node(asked, node);
		node->down = hash_text(node->down, query->question) | 1;
	}
}

/* An answer goes with its evidence queries, or it would explain the next failure. A one-shot
 * command keeps the query, which counts its runs. */
static void services_want_evidence_queries(const struct services_asked *asked)
{
	const bool is_idle = asked->options.idle && asked->wanted == NULL;
	QUERY_FOREACH (struct services_node, node, asked->evidence_nodes)
		query_want(&node->query, is_idle ? 0 : node->down);
	QUERY_FOREACH (const struct services_node, node, asked->nodes) {
		if (asked->scheduler->polling.once &&
		    query_find(asked->evidence_nodes, node->name) != NULL)
			services_get_evidence_node(asked, node);
	}
	query_sweep(asked->evidence_nodes);
}

static void services_joined(void *user, const struct cluster *cluster)
{
	struct services_asked *asked = user;
	struct utsname own;
	const char *here = asked->options.here && uname(&own) == 0 ? own.nodename : NULL;
	services_follow_nodes(asked, here, cluster);
	services_follow_servers(asked, cluster);
	services_follow_evidence_queries(asked, here);
	query_sweep(asked->nodes);
	asked->is_listed = true;
	QUERY_FOREACH (struct services_node, node, asked->nodes)
		services_want_node(node, cluster);
	services_want_evidence_queries(asked);
}

void services_want(struct services_asked *asked, const char *word)
{
	asked->wanted = word;
	asked->is_listed = false;
	QUERY_FOREACH (struct query, query, asked->nodes)
		query_repeat(query, 0);
}

static void services_tick(void *user, const struct cluster *cluster)
{
	struct services_asked *asked = user;
	if (!asked->is_listed && cluster != NULL)
		services_joined(asked, cluster);
}

static struct snapshot_source services_make_source(const struct services_node *node)
{
	return (struct snapshot_source){
		.name = node->name,
		.host = node->host,
		.section_kind = SECTION_SERVICES,
		.section = section_ref(node->query.answer),
		.status = node->query.status,
	};
}

static void services_publish(void *user, struct snapshot *snapshot)
{
	const struct services_asked *asked = user;
	snapshot_add_services(snapshot, asked->nodes->count + asked->evidence_nodes->count);
	struct snapshot_source *source = snapshot->services;
	QUERY_FOREACH (struct services_node, node, asked->nodes)
		*source++ = services_make_source(node);
	QUERY_FOREACH (struct services_node, node, asked->evidence_nodes)
		*source++ = services_make_source(node);
}

bool services_are_wanted(const struct services_asked *asked)
{
	return asked != NULL && asked->wanted != NULL &&
	       (!asked->is_listed || query_is_awaited(asked->scheduler, QUERY_SERVICES));
}

const struct follow_up_kind services_follow_up = {
	.publish = services_publish,
	.joined = services_joined,
	.tick = services_tick,
	.free = services_free,
};

const struct follow_up_kind services_noting_follow_up = { .free = services_free };
