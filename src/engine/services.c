/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks the nodes which units and containers are behind HAProxy's servers, and in which state they are. */

#include "engine/list.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/host.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "diagnosis/causes/causes.h"
#include "engine/node_hosts.h"
#include "engine/stored/service_notes.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/server_state.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* Questions that run at a time. */
#define RUNNING_MAX 4

/* Interval while a server of the node is down, since its service may be on its way back. A node that has not answered
 * is asked again after this time, then after twice the time, and so on. */
#define AGAIN_MS ((int64_t)30000)

/* A single reading does not wait longer. A busy node needs seconds to read its journal. */
#define ONCE_TIMEOUT_MS ((int64_t)5000)

/* A single reading asks again when it has learned a check port, or counted failing requests. */
#define ONCE_QUESTIONS 3

/* Limit for the servers of a node that are asked for. Those that are down come first. */
#define SERVERS_MAX 200

/* Limit for the servers and backends whose last error is asked for. */
#define SUSPECTS_MAX 32

/* A service logs its error up to this long before HAProxy's checks show it, or its counters. */
#define NOTICED_S   30
#define SUSPECTED_S 60

/* A backend, or one of its servers, that fails requests. */
struct suspect {
	const char *proxy;
	const char *server; /* "web/node2"; NULL: all */
};

struct services_node {
	const char *name; /* in the arena, as a snapshot may live longer than the list of nodes */
	const char *const *hosts; /* the host for ssh, in the arena; NULL: this host */
	char *subject; /* of the question under way, or the last one */
	struct poller *poller; /* of the last question; NULL: there was none */
	bool running;
	struct section *section; /* the last good answer: a reference, or NULL */
	struct fetch_status status; /* of the last question that has ended */
	uint64_t down; /* hash of its servers that are down or suspect; 0: none */
	uint64_t asked_down; /* `down` at the last question */
	int64_t asked_ms; /* monotonic; 0: never */
	unsigned questions;
	unsigned failures; /* in a row */
};

struct services_asked {
	struct services_options options;
	const char *wanted; /* the server or backend that a command is about; NULL: there is none */
	struct asker asker;
	struct arena *arena;
	struct service_notes *notes;
	struct services_node *nodes;
	size_t count;
	uint64_t key; /* hash of the cluster's nodes when `nodes` was made */
	struct arena *suspects_arena;
	struct suspect suspects[SUSPECTS_MAX];
	size_t suspect_count;
	struct inquiry inquiries[CAUSES_EXAMINED_MOST];
	size_t inquiry_count;
	bool once; /* the cluster is read once; `asker` reads each answer once in any case */
	bool joined; /* a cluster has been joined */
	bool given_up;
};

static void services_take_answers(void *user);

static void services_drop_nodes(struct services_asked *asked)
{
	for (size_t i = 0; i < asked->count; i++) {
		struct services_node *node = &asked->nodes[i];
		poller_free(node->poller);
		section_unref(node->section);
		free(node->subject);
	}
	free(asked->nodes);
	asked->nodes = NULL;
	asked->count = 0;
}

static void services_free(void *user)
{
	struct services_asked *asked = user;
	timer_stop(&asked->asker.timer);
	services_drop_nodes(asked);
	service_notes_free(asked->notes);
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
	if (node_hosts_find(asked->asker.polling.gate, node, host))
		return true;
	*host = services_find_among(c->pacemaker.hosts, c->pacemaker.host_count, node);
	if (*host == NULL)
		*host = services_find_among(c->corosync.hosts, c->corosync.host_count, node);
	if (*host == NULL)
		*host = services_find_among(c->hosts, c->host_count, node);
	for (size_t i = 0; *host == NULL && i < c->haproxy_count; i++)
		*host = services_find_among(c->haproxy[i].hosts, c->haproxy[i].host_count, node);
	if (*host != NULL || (here != NULL && host_is_same(here, node)))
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

static void services_add_node(struct services_asked *asked, const char *name, const char *host)
{
	const char **hosts = arena_array(asked->arena, 1, sizeof(*hosts));
	hosts[0] = arena_strdup(asked->arena, host);
	asked->nodes = xreallocarray(asked->nodes, asked->count + 1, sizeof(*asked->nodes));
	asked->nodes[asked->count++] = (struct services_node){
		.name = arena_strdup(asked->arena, name),
		.hosts = host == NULL ? NULL : hosts,
	};
}

static void services_add_host_list(struct services_asked *asked, const char *const *hosts,
				   size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (FIND_BY(asked->nodes, asked->count, name, host_name(hosts[i])) == NULL)
			services_add_node(asked, host_name(hosts[i]), hosts[i]);
	}
}

struct services_asked *services_new(const struct services_options *options,
				    const struct poller_options *polling)
{
	struct services_asked *asked = xcalloc(1, sizeof(*asked));
	asked->options = *options;
	follow_up_init(&asked->asker, polling, services_take_answers, asked);
	asked->asker.polling.tap = (struct document_hook){ .document = NULL };
	asked->once = polling->once;
	if (asked->once)
		asked->asker.polling.timeout_ms = ONCE_TIMEOUT_MS;
	asked->arena = arena_new();
	asked->notes = service_notes_new(cluster_settings_name(options->cluster));
	if (!options->all)
		return asked;
	const struct cluster_settings *c = options->cluster;
	struct utsname here;
	if (options->here && uname(&here) == 0)
		services_add_node(asked, here.nodename, NULL);
	services_add_host_list(asked, c->pacemaker.hosts, c->pacemaker.host_count);
	services_add_host_list(asked, c->corosync.hosts, c->corosync.host_count);
	services_add_host_list(asked, c->hosts, c->host_count);
	return asked;
}

/* Whether a command is about this server: "web/ctl1", "ctl1" or "web", each with or without an instance in front. True if there is no command. */
static bool services_is_wanted(const struct services_asked *asked, const struct cluster *cluster,
			       const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	const char *wanted = asked->wanted;
	if (wanted == NULL || *wanted == '\0')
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

static void services_find_inquiries(struct services_asked *asked, const struct cluster *cluster,
				    const struct problems *problems)
{
	struct arena *arena = asked->suspects_arena;
	size_t examined = 0;
	asked->inquiry_count = 0;
	for (size_t i = 0; i < problems->count && examined++ < CAUSES_EXAMINED_MOST;
	     i = problem_effects_end(problems, i)) {
		struct inquiry found;
		if (causes_find_inquiry(cluster, &problems->items[i], arena, &found))
			asked->inquiries[asked->inquiry_count++] =
				(struct inquiry){ .node = arena_strdup(arena, found.node),
						  .question = found.question };
	}
}

void services_suspect(struct services_asked *asked, const struct cluster *cluster,
		      const struct problems *problems)
{
	if (asked == NULL || problems == NULL)
		return;
	arena_free(asked->suspects_arena);
	asked->suspects_arena = arena_new();
	services_find_inquiries(asked, cluster, problems);
	asked->suspect_count = 0;
	for (size_t i = 0; i < problems->count && asked->suspect_count < SUSPECTS_MAX; i++) {
		const struct problem *p = &problems->items[i];
		if (!causes_wants_log(p) && p->id != PROBLEM_STOPGAP_LEFT &&
		    (p->id != PROBLEM_SERVER_FLAPPING || p->severity < SEVERITY_WARNING))
			continue;
		asked->suspects[asked->suspect_count++] = (struct suspect){
			arena_strdup(asked->suspects_arena, p->about.proxy),
			arena_strdup(asked->suspects_arena,
				     p->about.kind == THING_SERVER ? p->about.name : NULL),
		};
	}
}

static bool services_is_suspect(const struct services_asked *asked, const struct hap_row *row)
{
	for (size_t i = 0; i < asked->suspect_count; i++) {
		const struct suspect *suspect = &asked->suspects[i];
		if (suspect->server == NULL ? same_text(suspect->proxy, row->proxy)
					    : hap_is_called(row, suspect->server))
			return true;
	}
	return false;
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
	bytes_printf(&question->text, "%s%s", question->text.len > 0 ? "\n" : "", beginning);
	return true;
}

/* `name` helps to guess the unit, and may be NULL. */
static void services_append_port(const struct services_asked *asked, const struct hap_row *row,
				 const struct service_note *note, const char *name,
				 struct bytes *out)
{
	if (row->state == HAP_STATE_DOWN)
		service_ask_word(out, "down", "yes");
	if (row->state == HAP_STATE_DOWN && clock_span_ms(row->numbers[HAP_LASTCHG]) >= 0)
		bytes_printf(out, " ago=%" PRId64, row->numbers[HAP_LASTCHG] + NOTICED_S);
	else if (row->state != HAP_STATE_DOWN && services_is_suspect(asked, row))
		bytes_printf(out, " ago=%d", SUSPECTED_S);
	service_ask_word(out, "proxy", name);
	if (note != NULL)
		service_ask_words(out, note->unit, note->container, note->engine, &note->logs);
}

/* A note may date from before the host reported its name. */
static const struct service_note *services_find_note(const struct services_asked *asked,
						     const struct cluster *cluster,
						     const char *name, const char *address)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	const struct service_note *note = service_notes_find(asked->notes, name, address);
	for (size_t i = 0; note == NULL && node != NULL && i < node->alias_count; i++)
		note = service_notes_find(asked->notes, node->aliases[i], address);
	return note;
}

/* A check port is known only once a server is down, which may be too late for a note. The host's
 * network report remembers all of its units. */
static struct service_note services_recall_checker(const struct services_asked *asked,
						   const struct cluster *cluster, const char *node,
						   const char *address, struct arena *arena)
{
	const struct service_note *note = services_find_note(asked, cluster, node, address);
	const struct network *network = network_of(cluster);
	const struct network_host *host = FIND_BY(network->hosts, network->host_count, name, node);
	struct network_endpoint at;
	if (note != NULL)
		return *note;
	const bool is_known = host != NULL && facts_read_endpoint(address, arena, &at);
	for (size_t i = 0; is_known && i < host->facts->listener_count; i++) {
		const struct network_listener *listener = &host->facts->listeners[i];
		if (!listener->is_resource && facts_accepts(&listener->at, at.address, at.port))
			return (struct service_note){ .unit = listener->name };
	}
	return (struct service_note){ .unit = NULL };
}

static void services_append_server(const struct services_asked *asked,
				   const struct cluster *cluster,
				   const struct cluster_proxy *server,
				   struct services_question *question)
{
	const struct hap_row *row = server->row;
	const struct cluster_service *backend =
		server->service == 0 ? NULL : &cluster->services[server->service - 1];
	const char *node = cluster->nodes[server->node].name;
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
	services_append_port(asked, row, services_find_note(asked, cluster, node, own), name, out);
	if (backend != NULL && backend->is_http && services_is_suspect(asked, row))
		service_ask_word(out, "http", "yes");
	if (server->is_detached)
		service_ask_word(out, "detached", "yes");
	if (checked != NULL) {
		const struct profile *profile = backend == NULL ? NULL : backend->profile;
		if (!services_begin_line(question, checked))
			return;
		const struct service_note note =
			services_recall_checker(asked, cluster, node, checked, question->arena);
		services_append_port(asked, row, &note, profile == NULL ? NULL : profile->checker,
				     out);
	}
	/* Without the server's state, the check may have another port. */
	if (server->state != NULL && triage_fails_to_connect(row))
		service_ask_word(out, "unreached", "yes");
}

/* The question about all servers of a node. NULL: none has an address. */
static char *services_question(const struct services_asked *asked, const struct cluster *cluster,
			       const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	struct services_question question = { .arena = arena_new() };
	for (int down = 1; node != NULL && down >= 0; down--) {
		for (size_t i = 0; i < node->server_count && question.lines.used < SERVERS_MAX;
		     i++) {
			const struct cluster_proxy *server = &cluster->proxies[node->servers[i]];
			if ((server->row->state == HAP_STATE_DOWN) != (down == 1) ||
			    !service_can_ask(server->row->texts[HAP_ADDR]))
				continue;
			services_append_server(asked, cluster, server, &question);
		}
	}
	for (size_t i = 0; i < asked->inquiry_count; i++) {
		if (same_text(asked->inquiries[i].node, name))
			services_begin_line(&question, asked->inquiries[i].question);
	}
	map_done(&question.lines);
	arena_free(question.arena);
	return question.text.data;
}

static void services_ask(struct services_asked *asked, struct services_node *node, char *question)
{
	poller_free(node->poller);
	free(node->subject);
	node->subject = question;
	node->asked_down = node->down;
	node->questions++;
	bool here = node->hosts == NULL;
	const char *folder = asked->options.cluster->services;
	const struct discovered item = {
		.source = {
			.kind = folder != NULL ? SOURCE_FILE : here ? SOURCE_LOCAL : SOURCE_SSH,
			.target = folder == NULL ? NULL
						 : arena_printf(asked->arena, "%s/" SERVICES_FILE "%s",
								folder, node->name),
			.section = SECTION_SERVICES,
			.name = node->name,
			.spec = here ? "local" : node->hosts[0],
			.hosts = node->hosts,
			.host_count = here ? 0 : 1,
			.host = here ? NULL : node->hosts[0],
			.node = here || asked->options.all ? NULL : node->name,
			.gate = asked->asker.polling.gate,
			.helper = here ? asked->options.helper : SERVICES_HELPER,
			.subject = node->subject,
		},
	};
	node->poller = poller_new(&item, &asked->asker.polling);
	node->running = true;
	poller_read(node->poller);
}

/* Whether a node is to be asked now: rarely, at once if another server is down there, and again while one is. */
static bool services_is_due(const struct services_asked *asked, const struct services_node *node)
{
	int64_t age_ms = clock_mono_ms() - node->asked_ms;
	if (node->running || (asked->options.idle && asked->wanted == NULL))
		return false;
	if (asked->once)
		return node->asked_ms == 0
			       ? node->down != 0 || asked->wanted != NULL
			       : node->down != 0 && node->down != node->asked_down &&
					 node->failures == 0 && node->questions < ONCE_QUESTIONS;
	if (node->asked_ms == 0 || node->down != node->asked_down)
		return true;
	int64_t most_ms = collector_for(SECTION_SERVICES)->interval_ms;
	int64_t first_ms = node->failures > 0 || node->down != 0 ? AGAIN_MS : most_ms;
	return age_ms >= timer_backoff_ms(first_ms, most_ms, node->failures);
}

static void services_ask_due(struct services_asked *asked, const struct cluster *cluster)
{
	size_t running = 0;
	for (size_t i = 0; i < asked->count; i++)
		running += asked->nodes[i].running;
	for (size_t i = 0; i < asked->count && running < RUNNING_MAX; i++) {
		struct services_node *node = &asked->nodes[i];
		if (asked->given_up || !services_is_due(asked, node))
			continue;
		char *question = cluster == NULL ? xstrdup("all")
						 : services_question(asked, cluster, node->name);
		/* It stays due: at socket level "user", the addresses come after the statistics. */
		if (question == NULL)
			continue;
		node->asked_ms = clock_mono_ms();
		services_ask(asked, node, question);
		running++;
	}
}

/* Replaces the likely host of a node with the one that has answered. */
static void services_note_host(struct services_asked *asked, struct services_node *node)
{
	const char *host;
	if (node->hosts == NULL || !node_hosts_find(asked->asker.polling.gate, node->name, &host) ||
	    same_text(host, node->hosts[0]))
		return;
	const char **hosts = arena_array(asked->arena, 1, sizeof(*hosts));
	hosts[0] = arena_strdup(asked->arena, host);
	node->hosts = host == NULL ? NULL : hosts;
}

/* Takes the answers of all questions that have ended. Some may have failed at once. */
static void services_take_answers(void *user)
{
	struct services_asked *asked = user;
	for (size_t i = 0; i < asked->count; i++) {
		struct services_node *node = &asked->nodes[i];
		if (!node->running || poller_is_reading(node->poller))
			continue;
		node->running = false;
		const struct snapshot_source answer = poller_source(node->poller);
		node->status = answer.status;
		node->failures = answer.section == NULL ? node->failures + 1 : 0;
		if (answer.section == NULL)
			continue;
		section_unref(node->section);
		node->section = answer.section;
		services_note_host(asked, node);
		/* Answers from a folder are of no live cluster, and are not noted. */
		if (asked->options.cluster->services == NULL)
			service_notes_take(asked->notes, node->name, answer.section->data.services,
					   clock_wall_ms());
	}
	asked->asker.changed(asked->asker.user);
}

/* Makes a new list of nodes if those that can be asked have changed. */
static void services_follow_nodes(struct services_asked *asked, const struct cluster *cluster)
{
	struct utsname own;
	const char *here = asked->options.here && uname(&own) == 0 ? own.nodename : NULL;
	uint64_t key = 1;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const char *host;
		if (node->server_count > 0 && services_find_login(asked, here, cluster, i, &host))
			key = hash_mix(key, hash_bytes(node->name, strlen(node->name)));
	}
	if (key == asked->key)
		return;
	asked->key = key;
	services_drop_nodes(asked);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const char *host;
		if (node->server_count > 0 && services_has_wanted(asked, cluster, node) &&
		    services_find_login(asked, here, cluster, i, &host))
			services_add_node(asked, node->name, host);
	}
}

static void services_follow_suspects(const struct services_asked *asked,
				     const struct cluster *cluster, struct services_node *node)
{
	const struct cluster_node *found = cluster_node_find(cluster, node->name);
	for (size_t i = 0; found != NULL && i < found->server_count; i++) {
		if (services_is_suspect(asked, cluster->proxies[found->servers[i]].row))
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
	for (size_t i = 0; i < asked->count; i++) {
		asked->nodes[i].down = 0;
		if (asked->suspect_count > 0)
			services_follow_suspects(asked, cluster, &asked->nodes[i]);
	}
	for (size_t i = 0; i < cluster->odd_proxy_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[cluster->odd_proxies[i]];
		if (proxy->row->type != HAP_SERVER || proxy->row->state != HAP_STATE_DOWN ||
		    proxy->node == CLUSTER_NONE)
			continue;
		struct services_node *node =
			FIND_BY(asked->nodes, asked->count, name, cluster->nodes[proxy->node].name);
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

/* A node without servers is added when there is something to ask it. */
static void services_follow_inquiries(struct services_asked *asked)
{
	struct utsname own;
	const char *here = asked->options.here && uname(&own) == 0 ? own.nodename : NULL;
	for (size_t i = 0; i < asked->inquiry_count; i++) {
		const struct inquiry *inquiry = &asked->inquiries[i];
		struct services_node *node =
			FIND_BY(asked->nodes, asked->count, name, inquiry->node);
		const char *host;
		if (node == NULL && services_find_host(asked, here, inquiry->node, &host)) {
			services_add_node(asked, inquiry->node, host);
			node = &asked->nodes[asked->count - 1];
		}
		if (node != NULL)
			node->down = hash_text(node->down, inquiry->question) | 1;
	}
}

static void services_joined(void *user, const struct cluster *cluster)
{
	struct services_asked *asked = user;
	asked->joined = true;
	services_follow_nodes(asked, cluster);
	services_follow_servers(asked, cluster);
	services_follow_inquiries(asked);
	services_ask_due(asked, cluster);
}

void services_want(struct services_asked *asked, const char *word)
{
	asked->wanted = word;
	asked->key = 0;
}

static bool services_tick(void *user, const struct cluster *cluster)
{
	struct services_asked *asked = user;
	if (asked->key == 0 && asked->joined && cluster != NULL)
		services_joined(asked, cluster);
	else if (asked->joined && cluster != NULL)
		services_ask_due(asked, cluster);
	return false;
}

static void services_publish(void *user, struct snapshot *snapshot)
{
	const struct services_asked *asked = user;
	snapshot_add_services(snapshot, asked->count);
	for (size_t i = 0; i < asked->count; i++) {
		const struct services_node *node = &asked->nodes[i];
		snapshot->services[i] = (struct snapshot_source){
			.name = node->name,
			.host = node->hosts == NULL ? NULL : node->hosts[0],
			.section_kind = SECTION_SERVICES,
			.section = node->section == NULL ? NULL : section_ref(node->section),
			.status = node->status,
		};
	}
}

bool services_are_asked(const struct services_asked *asked)
{
	if (asked == NULL || asked->given_up)
		return false;
	for (size_t i = 0; i < asked->count; i++) {
		if (asked->nodes[i].running)
			return true;
	}
	return timer_runs(&asked->asker.timer);
}

bool services_are_wanted(const struct services_asked *asked)
{
	return asked != NULL && asked->wanted != NULL && !asked->given_up &&
	       (asked->key == 0 || services_are_asked(asked));
}

static void services_give_up(void *user, UNUSED const char *reason)
{
	struct services_asked *asked = user;
	asked->given_up = true;
}

const struct follow_up_kind services_follow_up = {
	.publish = services_publish,
	.joined = services_joined,
	.tick = services_tick,
	.give_up = services_give_up,
	.free = services_free,
};

static bool services_note_all(void *user, UNUSED const struct cluster *cluster)
{
	services_ask_due(user, NULL);
	return false;
}

const struct follow_up_kind services_noting_follow_up = {
	.tick = services_note_all,
	.free = services_free,
};
