/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/proxy_views.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "placement/place.h"
#include "wording/unchecked.h"

/* The backends for two roles of a database are at most this far apart. */
#define ROLES_APART 8

/* Instances that a text names before it only counts. */
#define INSTANCES_NAMED 3

static const char *proxy_views_reason(struct rule_context *j, size_t row)
{
	const struct cluster_proxy *proxy = &j->cluster->proxies[row];
	char reason[SERVER_REASON_SIZE];
	server_reason(proxy->row, proxy->state, reason);
	return reason[0] == '\0' ? "" : arena_strdup(j->arena, reason); /* a problem keeps it */
}

static struct sighting proxy_views_first_sighting(struct rule_context *j, const char *subject,
						  size_t row)
{
	return (struct sighting){
		.subject = subject,
		.row = row,
		.count = 1,
		.instances = j->cluster->proxies[row].instance,
		.reason = proxy_views_reason(j, row),
	};
}

void rules_sight(struct rule_context *j, struct sightings *sightings, const char *subject,
		 size_t row)
{
	const char *instance = j->cluster->proxies[row].instance;
	size_t known = map_get(&sightings->subjects, subject);
	if (known == MAP_NONE) {
		sightings->items = arena_grow(j->scratch, sightings->items, sightings->count,
					      &sightings->cap, sizeof(*sightings->items));
		map_add(&sightings->subjects, subject, sightings->count);
		sightings->items[sightings->count++] = proxy_views_first_sighting(j, subject, row);
		return;
	}
	struct sighting *s = &sightings->items[known];
	if (s->count < INSTANCES_NAMED)
		s->instances = arena_printf(j->scratch, "%s, %s", s->instances, instance);
	else if (s->count == INSTANCES_NAMED)
		s->instances = arena_printf(j->scratch, "%s …", s->instances);
	if (strcmp(s->reason, proxy_views_reason(j, row)) != 0)
		s->reason = "";
	s->count++;
}

const struct sighting *rules_sight_most(struct rule_context *j, struct sightings *sightings,
					const char *subject, size_t row, size_t amount)
{
	size_t known = map_get(&sightings->subjects, subject);
	if (known != MAP_NONE && amount < sightings->items[known].amount)
		return NULL;
	if (known != MAP_NONE && amount > sightings->items[known].amount)
		sightings->items[known] = proxy_views_first_sighting(j, subject, row);
	else
		rules_sight(j, sightings, subject, row);
	struct sighting *s = &sightings->items[map_get(&sightings->subjects, subject)];
	s->amount = amount;
	return s;
}

static bool proxy_views_has_several_instances(const struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	return c->proxy_count > 0 &&
	       c->proxies[0].instance != c->proxies[c->proxy_count - 1].instance;
}

const char *rules_seen_in(struct rule_context *j, const struct sighting *sighting)
{
	return proxy_views_has_several_instances(j)
		       ? rules_words(j, "seen in ", sighting->instances)
		       : NULL;
}

const char *rules_clients_command(struct rule_context *j, const char *instance)
{
	const struct cluster *c = j->cluster;
	const struct cluster_instance *read =
		FIND_BY(c->instances, c->instance_count, name, instance);
	if (read != NULL && read->node != CLUSTER_NONE)
		return rules_command(j, "ssh", c->nodes[read->node].name, "ss", "-tn");
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (same_text(source->instance, instance) && same_text(source->kind, "unix"))
			return "ss -tn";
	}
	return NULL;
}

const char *rules_only_here(struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	if (c->instance_count != 1 || c->instances[0].node == CLUSTER_NONE ||
	    unchecked_count_haproxies(j->cluster) == 0)
		return "";
	return rules_words(j, " in ", c->nodes[c->instances[0].node].name, "'s HAProxy");
}

bool rules_is_balancer_on(const struct cluster *c, size_t node)
{
	for (size_t i = 0; i < c->balancer_count; i++) {
		if (pcmk_is_on(c->resources[c->balancers[i]].pcmk, c->nodes[node].name))
			return true;
	}
	return false;
}

const char *rules_error_counters(struct rule_context *j, const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	return rules_text(j,
			  "haproxy:%s: %s/%s econ=%" PRId64 " eresp=%" PRId64 " hrsp_5xx=%" PRId64
			  " stot=%" PRId64,
			  proxy->instance, row->proxy, row->name, row->numbers[HAP_ECON],
			  row->numbers[HAP_ERESP], row->numbers[HAP_HRSP_5XX],
			  row->numbers[HAP_STOT]);
}

const char *rules_server_subject(struct rule_context *j, const struct hap_row *row)
{
	/* Not by rules_words(): there may be thousands, and it cuts long names, which must stay unique. */
	size_t proxy_len = strlen(row->proxy);
	size_t name_size = strlen(row->name) + 1;
	char *subject = arena_alloc(j->arena, proxy_len + 1 + name_size);
	memcpy(subject, row->proxy, proxy_len);
	subject[proxy_len] = '/';
	memcpy(subject + proxy_len + 1, row->name, name_size);
	return subject;
}

static struct thing proxy_views_thing(struct rule_context *j, const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	struct thing thing = { .name = row->proxy, .proxy = row->proxy };
	if (row->type == HAP_FRONTEND || row->type == HAP_BACKEND) {
		thing.kind = row->type == HAP_FRONTEND ? THING_FRONTEND : THING_BACKEND;
		return thing;
	}
	thing.kind = row->type == HAP_SERVER ? THING_SERVER : THING_LISTENER;
	thing.name = rules_server_subject(j, row);
	if (proxy->node != CLUSTER_NONE)
		thing.node = j->cluster->nodes[proxy->node].name;
	return thing;
}

struct problem *rules_add_proxy(struct rule_context *j, const struct cluster_proxy *proxy)
{
	const struct thing about = proxy_views_thing(j, proxy);
	struct problem *p = rules_add_about(j, about.name, about);
	if (p != NULL)
		p->haproxy = proxy->instance;
	return p;
}

struct problem *rules_add_row(struct rule_context *j, size_t row)
{
	return rules_add_proxy(j, &j->cluster->proxies[row]);
}

void rules_concern_server(struct rule_context *j, struct problem *p, size_t row)
{
	subject_add_thing(&p->also, proxy_views_thing(j, &j->cluster->proxies[row]), j->arena);
}

/* Whether a server that is down passes its checks again: HAProxy waits for some in a row. */
static bool proxy_views_is_coming_up(const struct hap_row *row)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	size_t len = status == NULL ? 0 : strlen(status);
	return row->state == HAP_STATE_DOWN && len > 2 && strcmp(status + len - 2, "OK") == 0;
}

const char *rules_check_words(struct rule_context *j, const struct hap_row *row)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	const char *words = row->texts[HAP_LAST_CHK];
	if (words == NULL || words[0] == '\0')
		words = row->texts[HAP_CHECK_DESC];
	/* The agent has taken the server down, and the check itself may succeed. */
	if (row->status != NULL && strstr(row->status, "(agent)") != NULL &&
	    row->texts[HAP_LAST_AGT] != NULL) {
		status = row->texts[HAP_AGENT_STATUS];
		words = row->texts[HAP_LAST_AGT];
	} else if (proxy_views_is_coming_up(row)) {
		return "health checks are passing again";
	}
	if (words != NULL)
		words += strspn(words, " ");
	bool coded = status != NULL && status[0] != '\0';
	bool worded = words != NULL && words[0] != '\0';
	if (!coded && !worded)
		return "";
	if (coded && worded && strcmp(status, words) == 0)
		worded = false;
	return rules_words(j, coded ? status : "", coded && worded ? ", " : "",
			   worded ? words : "");
}

bool rules_do_servers_refuse(const struct rule_context *j, const struct problem *p)
{
	if (!p->servers_refuse)
		return false;
	const struct cluster_service *service =
		FIND_BY(j->cluster->services, j->cluster->service_count, backend, p->about.name);
	return service != NULL && service->node_count > 1;
}

bool rules_is_unchecked_and_gone(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (server->row->state != HAP_STATE_NO_CHECK || server->spare ||
	    server->node == CLUSTER_NONE)
		return false;
	const struct cluster_node *node = &cluster->nodes[server->node];
	const bool is_member = node->coro != NULL && node->coro->member == TRI_TRUE;
	return node->pcmk != NULL && node->pcmk->online == TRI_FALSE && !is_member &&
	       node->servers_up == 0;
}

size_t rules_odd_from(const struct rule_context *j, size_t row)
{
	size_t low = 0;
	size_t high = j->cluster->odd_proxy_count;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (j->cluster->odd_proxies[middle] < row)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

size_t rules_service(const struct rule_context *j, size_t row)
{
	uint32_t service = j->cluster->proxies[row].service;
	return service == 0 ? CLUSTER_NONE : service - 1;
}

size_t rules_node_cause(const struct rule_context *j, size_t row)
{
	size_t node = j->cluster->proxies[row].node;
	if (node == CLUSTER_NONE)
		return PROBLEM_NO_CAUSE;
	return j->node_lost[node] != PROBLEM_NO_CAUSE ? j->node_lost[node] : j->node_standby[node];
}

/* The problem of the resource behind a server, if it does not run on the server's node; or PROBLEM_NO_CAUSE. */
static size_t proxy_views_stopped_cause(const struct rule_context *j, size_t row)
{
	const struct cluster *c = j->cluster;
	size_t service = rules_service(j, row);
	size_t resource = service == CLUSTER_NONE ? CLUSTER_NONE : c->services[service].resource;
	if (resource == CLUSTER_NONE || !j->pacemaker_now)
		return PROBLEM_NO_CAUSE;
	size_t cause = rules_find(&j->resource_problems, c->resources[resource].pcmk->id);
	const char *node = c->nodes[c->proxies[row].node].name;
	return cause != PROBLEM_NO_CAUSE && placement_role(c, resource, node) == PCMK_ROLE_STOPPED
		       ? cause
		       : PROBLEM_NO_CAUSE;
}

size_t rules_unreachable_cause(const struct rule_context *j, size_t row)
{
	const struct hap_row *server = j->cluster->proxies[row].row;
	if (j->cluster->instance_count < 2)
		return PROBLEM_NO_CAUSE;
	return rules_find(&j->unreachable_servers,
			  arena_printf(j->scratch, "%s/%s", server->proxy, server->name));
}

size_t rules_down_cause(const struct rule_context *j, size_t row)
{
	size_t node = j->cluster->proxies[row].node;
	size_t cause = rules_node_cause(j, row);
	if (cause == PROBLEM_NO_CAUSE)
		cause = rules_unreachable_cause(j, row);
	if (cause != PROBLEM_NO_CAUSE || node == CLUSTER_NONE)
		return cause;
	cause = proxy_views_stopped_cause(j, row);
	return cause != PROBLEM_NO_CAUSE ? cause : j->node_servers[node];
}

/* Whether all instances of a resource run. */
static bool proxy_views_is_whole(const struct pacemaker *pacemaker, size_t i)
{
	size_t end = pcmk_subtree_end(pacemaker, i);
	for (; i < end; i++) {
		if (pcmk_is_leaf(&pacemaker->resources[i]) &&
		    pacemaker->resources[i].role == PCMK_ROLE_STOPPED)
			return false;
	}
	return true;
}

/* A cached answer. */
enum answer { UNASKED = 0, NO, YES };

/* Whether a service has servers that are up, all of them where its resource is in the role that serves. */
static bool proxy_views_is_up_where_it_serves(const struct rule_context *j, size_t service,
					      enum pcmk_role serving)
{
	const struct cluster *c = j->cluster;
	const struct cluster_service *s = &c->services[service];
	uint8_t *answer = &j->up_where_it_serves[service];
	if (*answer != UNASKED)
		return *answer == YES;
	*answer = NO;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct cluster_proxy *server = &c->proxies[i];
		if (server->row->state != HAP_STATE_UP || server->node == CLUSTER_NONE)
			continue;
		*answer = placement_role(c, s->resource, c->nodes[server->node].name) == serving
				  ? YES
				  : NO;
		if (*answer == NO)
			break;
	}
	return *answer == YES;
}

static bool proxy_views_is_down_by_design(const struct rule_context *j, size_t service, size_t row)
{
	const struct cluster *c = j->cluster;
	size_t node = c->proxies[row].node;
	if (service == CLUSTER_NONE || node == CLUSTER_NONE || !j->pacemaker_now ||
	    j->node_lost[node] != PROBLEM_NO_CAUSE || j->node_standby[node] != PROBLEM_NO_CAUSE)
		return false;
	const struct cluster_service *s = &c->services[service];
	if (s->resource == CLUSTER_NONE)
		return false;
	enum pcmk_role here = placement_role(c, s->resource, c->nodes[node].name);
	if (here != PCMK_ROLE_UNPROMOTED && here != PCMK_ROLE_STOPPED)
		return false;
	enum pcmk_role serving = placement_role(c, s->resource, NULL);
	bool follows = serving == PCMK_ROLE_PROMOTED && here == PCMK_ROLE_UNPROMOTED;
	bool elsewhere =
		here == PCMK_ROLE_STOPPED && proxy_views_is_whole(j->pacemaker, s->resource);
	return (follows || elsewhere) && proxy_views_is_up_where_it_serves(j, service, serving);
}

static size_t proxy_views_find_up(const struct rule_context *j, size_t service, const char *address)
{
	const struct cluster_service *s = &j->cluster->services[service];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = j->cluster->proxies[i].row;
		if (row->state == HAP_STATE_UP && same_text(row->texts[HAP_ADDR], address))
			return i;
	}
	return CLUSTER_NONE;
}

/* Whether no server is up in both backends: each check asks for a role, and a server has only one. */
static bool proxy_views_are_roles(const struct rule_context *j, size_t service, size_t other)
{
	const struct cluster_service *s = &j->cluster->services[service];
	size_t up = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = j->cluster->proxies[i].row;
		if (row->state != HAP_STATE_UP)
			continue;
		up++;
		if (proxy_views_find_up(j, other, row->texts[HAP_ADDR]) != CLUSTER_NONE)
			return false;
	}
	return up > 0;
}

/* One backend is for the primary of a database, the other for its replicas or for all, by Patroni's answers to their checks: a
 * server that answers one with 503 is up in the other. */
static bool proxy_views_has_other_role(const struct rule_context *j, size_t service, size_t row)
{
	const struct hap_row *server = j->cluster->proxies[row].row;
	if (service == CLUSTER_NONE || server->numbers[HAP_CHECK_CODE] != 503 ||
	    server->texts[HAP_ADDR] == NULL)
		return false;
	bool for_primary = same_text(server->texts[HAP_MODE], "tcp") &&
			   j->cluster->services[service].servers_up == 1;
	/* The two are neighbours in nearly every configuration. */
	size_t first = service < ROLES_APART ? 0 : service - ROLES_APART;
	for (size_t i = first; i < j->cluster->service_count && i <= service + ROLES_APART; i++) {
		size_t up = i == service ? CLUSTER_NONE
					 : proxy_views_find_up(j, i, server->texts[HAP_ADDR]);
		if (up != CLUSTER_NONE &&
		    (proxy_views_are_roles(j, service, i) ||
		     (for_primary && j->cluster->proxies[up].row->numbers[HAP_CHECK_CODE] == 200)))
			return true;
	}
	return false;
}

/* Whether this service also has the server, and is not the same backend in another HAProxy. */
static bool proxy_views_also_has(const struct rule_context *j, size_t service,
				 const struct hap_row *server)
{
	const struct cluster_service *s = &j->cluster->services[service];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = j->cluster->proxies[i].row;
		if (same_text(row->texts[HAP_ADDR], server->texts[HAP_ADDR]) &&
		    !same_text(row->proxy, server->proxy))
			return true;
	}
	return false;
}

/* A PostgreSQL has one primary, and Patroni's replicas answer the check for it with 503. With a second backend, which is for
 * replicas, a replica must be up there. */
static bool proxy_views_is_postgres_replica(const struct rule_context *j, size_t service,
					    size_t row)
{
	const struct hap_row *server = j->cluster->proxies[row].row;
	const char *address = server->texts[HAP_ADDR];
	const char *port = address == NULL ? NULL : strrchr(address, ':');
	if (service == CLUSTER_NONE || server->numbers[HAP_CHECK_CODE] != 503 || port == NULL ||
	    (strcmp(port, ":5432") != 0 && strcmp(port, ":6432") != 0) ||
	    j->cluster->services[service].servers_up != 1)
		return false;
	size_t first = service < ROLES_APART ? 0 : service - ROLES_APART;
	for (size_t i = first; i < j->cluster->service_count && i <= service + ROLES_APART; i++) {
		if (proxy_views_also_has(j, i, server))
			return false;
	}
	return true;
}

bool rules_down_by_design(const struct rule_context *j, size_t service, size_t row)
{
	uint8_t *answer = &j->down_by_design[row];
	if (*answer == UNASKED)
		*answer = proxy_views_is_down_by_design(j, service, row) ||
					  proxy_views_has_other_role(j, service, row) ||
					  proxy_views_is_postgres_replica(j, service, row)
				  ? YES
				  : NO;
	return *answer == YES;
}

static void proxy_views_note_free_slot(struct rule_context *j, const struct hap_row *row, size_t at)
{
	size_t known = map_get(&j->free_slots_of, row->proxy);
	if (known == MAP_NONE) {
		known = j->free_slot_count;
		j->free_slots = arena_grow(j->scratch, j->free_slots, j->free_slot_count,
					   &j->free_slot_cap, sizeof(*j->free_slots));
		j->free_slots[j->free_slot_count++] = (struct free_slots){ .row = at };
		map_add(&j->free_slots_of, row->proxy, known);
	}
	j->free_slots[known].count++;
}

size_t rules_free_slots(const struct rule_context *j, const char *backend)
{
	size_t known = map_get(&j->free_slots_of, backend);
	size_t count = known == MAP_NONE ? 0 : j->free_slots[known].count;
	return count > 1 ? count : 0;
}

static void proxy_views_sight_server(struct rule_context *j, const struct hap_row *row, size_t at)
{
	struct sightings *sightings =
		row->state == HAP_STATE_DOWN                                    ? &j->down
		: row->state == HAP_STATE_MAINT                                 ? &j->maint
		: row->state == HAP_STATE_DRAIN || row->state == HAP_STATE_NOLB ? &j->drain
										: NULL;
	if (sightings == NULL)
		return;
	const char *subject = rules_server_subject(j, row);
	/* Counts each slot once, however many HAProxies report it. */
	if (hap_has_no_address(row) && map_get(&j->maint.subjects, subject) == MAP_NONE)
		proxy_views_note_free_slot(j, row, at);
	rules_sight(j, sightings, subject, at);
}

static void proxy_views_sight_limit(struct rule_context *j, const struct hap_row *row, size_t at)
{
	int64_t limit = row->numbers[HAP_SLIM];
	int64_t sessions = row->numbers[HAP_SCUR];
	bool taking = row->type == HAP_FRONTEND || row->type == HAP_LISTENER;
	bool full = taking && (row->state == HAP_STATE_FULL || (limit > 0 && sessions >= limit));
	if (!full && !hap_is_near_limit(row))
		return;
	const char *subject = row->type == HAP_FRONTEND ? row->proxy : rules_server_subject(j, row);
	rules_sight(j, full ? &j->full : &j->near, subject, at);
}

void rules_prepare_proxies(struct rule_context *j)
{
	const struct cluster *c = j->cluster;
	for (size_t k; slices_next(&j->slices, c->odd_proxy_count, &k);) {
		size_t i = c->odd_proxies[k];
		const struct hap_row *row = c->proxies[i].row;
		if (row->proxy[0] == '\0' || row->name[0] == '\0')
			continue;
		if (row->type == HAP_SERVER)
			proxy_views_sight_server(j, row, i);
		else if (row->type == HAP_BACKEND && row->state == HAP_STATE_DOWN)
			rules_sight(j, &j->backends_down, row->proxy, i);
		else if (row->type == HAP_FRONTEND &&
			 (row->state == HAP_STATE_PAUSED || row->state == HAP_STATE_STOPPED))
			rules_sight(j, &j->closed, row->proxy, i);
		proxy_views_sight_limit(j, row, i);
	}
}
