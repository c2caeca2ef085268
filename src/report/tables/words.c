/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/daemon_faults.h"
#include "diagnosis/path/graph.h"
#include "model/live_incident.h"
#include "model/merged.h"
#include "model/problem.h"
#include "model/roles.h"
#include "model/world.h"
#include "report/tables/cell.h"
#include "report/tables/datastore_status.h"

struct state {
	const char *word;
	const char *brief; /* the same without what is in brackets */
};

enum mark words_limit_mark(const struct world_cluster *wc, enum mark mark)
{
	if (mark != MARK_CRITICAL || wc->problems == NULL)
		return mark;
	return wc->problems->verdict == SEVERITY_CRITICAL ? MARK_CRITICAL : MARK_WARNING;
}

bool node_is_unseen(const struct cluster *cluster, const struct cluster_node *node)
{
	const struct pcmk_node *p = node->pcmk;
	return p != NULL && p->online != TRI_TRUE &&
	       (p->unclean == TRI_TRUE || p->expected_up == TRI_TRUE) &&
	       cluster_lacks_quorum(cluster);
}

/* crm_mon: lib/pacemaker/pe_output.c, the first state that applies; but what is only not seen is not called unclean. */
static struct state state_of(const struct cluster *cluster, const struct cluster_node *node)
{
	static const struct state unclean_online = { "UNCLEAN (online)", "UNCLEAN" };
	static const struct state unclean_pending = { "UNCLEAN (pending)", "UNCLEAN" };
	static const struct state unclean_offline = { "UNCLEAN (offline)", "UNCLEAN" };
	static const struct state standby_failed = { "standby (on-fail)", "standby" };
	static const struct state standby_active = { "standby, still active", "standby" };
	static const struct state standby = { "standby", "standby" };
	static const struct state standby_offline = { "OFFLINE (standby)", "OFFLINE" };
	static const struct state maintenance = { "maintenance", "maintenance" };
	static const struct state maintenance_offline = { "OFFLINE (maintenance)", "OFFLINE" };
	static const struct state unseen = { "not seen", "not seen" };
	static const struct state unlisted = { "not in Pacemaker", "not in Pacemaker" };
	static const struct state unknown = { "unknown", "unknown" };
	static const struct state pending = { "pending", "pending" };
	static const struct state up = { "online", "online" };
	static const struct state down = { "OFFLINE", "OFFLINE" };
	const struct pcmk_node *p = node->pcmk;
	if (p == NULL)
		return cluster->pacemaker == NULL ? unknown : unlisted;
	if (node_is_unseen(cluster, node))
		return unseen;
	bool online = p->online == TRI_TRUE;
	if (p->unclean == TRI_TRUE)
		return online                   ? unclean_online
		       : p->pending == TRI_TRUE ? unclean_pending
						: unclean_offline;
	if (p->pending == TRI_TRUE)
		return pending;
	if (p->standby_onfail == TRI_TRUE && online)
		return standby_failed;
	if (p->standby == TRI_TRUE)
		return !online                    ? standby_offline
		       : p->resources_running > 0 ? standby_active
						  : standby;
	if (p->maintenance == TRI_TRUE)
		return online ? maintenance : maintenance_offline;
	return p->online == TRI_UNKNOWN ? unknown : online ? up : down;
}

const char *node_state_word(const struct cluster *cluster, const struct cluster_node *node)
{
	return state_of(cluster, node).word;
}

const char *node_state_brief(const struct cluster *cluster, const struct cluster_node *node)
{
	return state_of(cluster, node).brief;
}

/* A guest or bundle node is off on purpose where its container is told to stop. */
static bool is_stopped_guest(const struct cluster *cluster, const struct pcmk_node *node)
{
	if (!pacemaker_node_is_inner(node))
		return false;
	if (node->container == NULL)
		return false;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (same_text(r->id, node->container))
			return pcmk_is_disabled(r);
	}
	return false;
}

enum mark node_pacemaker_mark(const struct cluster *cluster, const struct cluster_node *node)
{
	const struct pcmk_node *p = node->pcmk;
	if (p == NULL) {
		if (node->coro == NULL || cluster->pacemaker == NULL)
			return MARK_UNKNOWN;
		return node->coro->member == TRI_TRUE ? MARK_WARNING : MARK_UNKNOWN;
	}
	if (node_is_unseen(cluster, node))
		return MARK_UNKNOWN;
	if (p->unclean == TRI_TRUE)
		return MARK_CRITICAL;
	if (p->pending == TRI_TRUE)
		return MARK_BUSY;
	if (p->online == TRI_FALSE) {
		if (is_stopped_guest(cluster, p))
			return MARK_OFF;
		/* A node that was stopped properly is not expected up. */
		return p->expected_up == TRI_FALSE ? MARK_WARNING : MARK_CRITICAL;
	}
	if (p->online == TRI_UNKNOWN)
		return MARK_UNKNOWN;
	if (p->health != NULL && strcasecmp(p->health, "red") == 0)
		return MARK_CRITICAL;
	if (p->standby_onfail == TRI_TRUE || p->standby == TRI_TRUE || p->maintenance == TRI_TRUE ||
	    (p->health != NULL && strcasecmp(p->health, "yellow") == 0))
		return MARK_WARNING;
	return p->shutdown == TRI_TRUE ? MARK_BUSY : MARK_OK;
}

enum mark node_mark(const struct cluster *cluster, const struct cluster_node *node)
{
	if (node->server_count > 0 && snapshot_is_haproxy_only(cluster->snapshot))
		return node->servers_mark;
	enum mark mark = node_pacemaker_mark(cluster, node);
	const struct pcmk_node *p = node->pcmk;
	bool is_up = pacemaker_node_has_joined(p);
	bool amiss = node->instances_failed > 0 ||
		     (node->coro != NULL && node->coro->member == TRI_FALSE);
	return is_up && amiss && mark < MARK_WARNING ? MARK_WARNING : mark;
}

enum mark words_node_mark(const struct world_cluster *wc, const struct cluster_node *node)
{
	enum mark mark = node_mark(wc->cluster, node);
	size_t count = wc->problems == NULL ? 0 : wc->problems->count;
	for (size_t i = 0; mark == MARK_WARNING && i < count && i < JUDGED_MOST; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (problem->severity == SEVERITY_CRITICAL &&
		    subject_thing_is(&problem->about, ENTITY_NODE, node->name))
			mark = MARK_CRITICAL;
	}
	return MAX(mark,
		   mark_of_severity(
			   live_incidents_state(wc->problems, ENTITY_NODE, node->name)->severity));
}

bool words_application_is_held(const struct world_cluster *wc, const struct application *a)
{
	const struct problems *problems = wc->problems;
	bool is_down = problems != NULL && application_severity(a) == SEVERITY_CRITICAL;
	for (size_t i = 0; is_down && i < problems->held_count; i++) {
		if (subject_thing_is(&problems->held[i].about, ENTITY_RESOURCE, a->resource))
			return true;
	}
	return false;
}

static bool words_application_is_read_only(const struct world_cluster *wc,
					   const struct application *a)
{
	const struct problems *problems = wc->problems;
	if (problems == NULL || !a->equals || a->class != APPLICATION_HEALTHY)
		return false;
	/* A search of the path itself would take as long as the cluster is large, for each application. */
	for (size_t i = 0; i < problems->count && i < JUDGED_MOST; i++) {
		const struct problem *problem = &problems->items[i];
		if (problem->id != PROBLEM_BACKEND_DOWN)
			continue;
		const uint32_t service = path_service(problems->path, problem->subject);
		if (service == PATH_NONE)
			continue;
		const struct hop *root =
			path_hop(problems->path, path_root_cause(problems->path, service));
		if (root->fault == FAULT_READ_ONLY && root->at == a->unit)
			return true;
	}
	return false;
}

/* A fault that Pacemaker misses: one that the servers report, or else that the path infers. */
static struct datastore_status words_application_find_fault(const struct world_cluster *wc,
							    const struct application *a)
{
	const struct datastore_status reported =
		datastore_status_of_group(wc, datastore_list_group_of(wc->cluster, a));
	if (reported.text != NULL && mark_severity(reported.mark) > application_severity(a))
		return reported;
	if (words_application_is_read_only(wc, a))
		return (struct datastore_status){ .mark = MARK_CRITICAL,
						  .state = path_fault_word(FAULT_READ_ONLY),
						  .text = "probably read-only or not synced" };
	return (struct datastore_status){ 0 };
}

const char *words_application_fault(const struct world_cluster *wc, const struct application *a)
{
	return words_application_find_fault(wc, a).text;
}

const char *words_application_text(const struct world_cluster *wc, const struct application *a)
{
	return text_or(words_application_fault(wc, a), a->text);
}

const char *words_application_state(const struct world_cluster *wc, const struct application *a)
{
	return text_or(words_application_find_fault(wc, a).state,
		       a->class == APPLICATION_HEALTHY ? "OK" : application_class_word(a->class));
}

enum mark words_application_mark(const struct world_cluster *wc, const struct application *a)
{
	const enum mark fault = words_application_find_fault(wc, a).mark;
	if (fault != MARK_NONE)
		return fault;
	return words_application_is_held(wc, a) ? MARK_WARNING
						: mark_of_severity(application_severity(a));
}

enum application_takeover words_application_takeover(const struct world_cluster *wc,
						     const struct application *a)
{
	const enum application_takeover takeover = daemon_faults_takeover(world_path(wc), a);
	/* That is only inferred from health checks, which can be broken themselves. */
	if (takeover == TAKEOVER_YES && words_application_is_read_only(wc, a))
		return TAKEOVER_UNKNOWN;
	return takeover;
}

bool words_node_lacks_quorum(const struct cluster *cluster, const struct cluster_node *node)
{
	const char *policy =
		cluster->pacemaker == NULL ? NULL : cluster->pacemaker->summary.no_quorum_policy;
	return node->coro != NULL && node->coro->member == TRI_TRUE &&
	       cluster->corosync->quorate == TRI_FALSE && !same_text(policy, "ignore");
}

enum mark node_failed_mark(const struct cluster_node *node)
{
	if (node->instances_failed == 0)
		return MARK_NONE;
	return node->failures_mild == node->instances_failed ? MARK_WARNING : MARK_CRITICAL;
}

char *node_flags(const struct cluster_node *node, char *out, size_t size)
{
	const struct pcmk_node *p = node->pcmk;
	out[0] = '\0';
	if (p == NULL)
		return out;
	if (p->type == PCMK_NODE_REMOTE || pacemaker_node_is_inner(p))
		cell_append(out, size, ", ", pcmk_node_type_name(p->type));
	if (p->dc == TRI_TRUE)
		cell_append(out, size, ", ", "DC");
	if (p->shutdown == TRI_TRUE)
		cell_append(out, size, ", ", "shutting down");
	if (p->health != NULL && strcasecmp(p->health, "green") != 0) {
		cell_append(out, size, ", ", "health ");
		cell_append(out, size, "", p->health);
	}
	return out;
}

const char *node_corosync_word(const struct cluster_node *node)
{
	if (node->coro == NULL || node->coro->member == TRI_UNKNOWN)
		return NULL;
	return node->coro->member == TRI_TRUE ? "member" : "absent";
}

void corosync_count_links(const struct coro_node *node, size_t *total, size_t *up)
{
	for (size_t i = 0; i < node->link_count; i++) {
		const struct coro_link *link = &node->links[i];
		if (link->enabled == TRI_FALSE || link->connected == TRI_UNKNOWN)
			continue;
		(*total)++;
		*up += link->connected == TRI_TRUE;
	}
}

void corosync_links_of(const struct cluster *cluster, const struct coro_node *node, size_t *total,
		       size_t *up)
{
	const struct coro_own_links own = cluster->own_links;
	if (corosync_is_local(cluster->corosync, node) && own.down != 0) {
		*total += (size_t)__builtin_popcount(own.told);
		*up += (size_t)__builtin_popcount(own.told & ~own.down);
		return;
	}
	corosync_count_links(node, total, up);
	for (size_t i = 0; i < node->link_count; i++) {
		const struct coro_link *link = &node->links[i];
		*total -= link->enabled != TRI_FALSE && link->connected == TRI_FALSE &&
			  link->id >= 0 && link->id < 32 && (own.down >> link->id & 1) != 0;
	}
}

const char *corosync_node_name(const struct cluster *cluster, const struct coro_node *node)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (cluster->nodes[i].coro == node && cluster->nodes[i].name[0] != '\0')
			return cluster->nodes[i].name;
	}
	return text_is_empty(node->name) ? NULL : node->name;
}

char *proxy_check_words(const struct hap_row *row, char *out, size_t size)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	const char *words = row->texts[HAP_LAST_CHK];
	char code[24] = "";
	if (status != NULL && row->numbers[HAP_CHECK_CODE] >= 0)
		snprintf(code, sizeof(code), "/%" PRId64, row->numbers[HAP_CHECK_CODE]);
	out[0] = '\0';
	if (status != NULL)
		cell_append(out, size, "", status);
	cell_append(out, size, "", code);
	if (!text_is_empty(words))
		cell_append(out, size, " ", words);
	return out;
}

bool node_is_member(const struct cluster_node *node)
{
	const struct pcmk_node *p = node->pcmk;
	return p == NULL || p->type == PCMK_NODE_MEMBER || p->type == PCMK_NODE_UNKNOWN;
}

const char *proxy_status_words(const struct hap_row *row, char *scratch)
{
	if (!hap_is_turning(row))
		return row->status;
	snprintf(scratch, SCRATCH_SIZE, "%.*s, checks %s", (int)strcspn(row->status, " "),
		 row->status, row->state == HAP_STATE_UP ? "fail" : "pass");
	return scratch;
}

#define BUSIEST 3

/* Puts a frontend among those with most sessions. Returns how many these are. */
static size_t put_busy(const struct hap_row *busiest[BUSIEST], size_t count,
		       const struct hap_row *row)
{
	size_t at = count;
	for (; at > 0 && row->numbers[HAP_SCUR] > busiest[at - 1]->numbers[HAP_SCUR]; at--) {
		if (at < BUSIEST)
			busiest[at] = busiest[at - 1];
	}
	if (at < BUSIEST)
		busiest[at] = row;
	return count < BUSIEST ? count + 1 : count;
}

char *haproxy_busiest(const struct haproxy *haproxy, char *out, size_t size)
{
	const struct hap_row *busiest[BUSIEST];
	size_t count = 0;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		if (row->type == HAP_FRONTEND && row->numbers[HAP_SCUR] > 0)
			count = put_busy(busiest, count, row);
	}
	out[0] = '\0';
	for (size_t i = 0; i < count; i++) {
		char piece[SCRATCH_SIZE];
		snprintf(piece, sizeof(piece), "%s %" PRId64, text_or(busiest[i]->proxy, "?"),
			 busiest[i]->numbers[HAP_SCUR]);
		cell_append(out, size, ", ", piece);
	}
	return out;
}

bool node_is_away(const struct cluster_node *node)
{
	const struct pcmk_node *p = node->pcmk;
	return p != NULL && (p->unclean == TRI_TRUE || p->online == TRI_FALSE);
}

/* The hop of a backend, or else of its service. NULL before the cluster is judged, or if unused. */
static const struct hop *words_service_hop(const struct world_cluster *wc,
					   const struct cluster_service *service)
{
	const struct path *path = world_path(wc);
	if (path == NULL)
		return NULL;
	uint32_t hop = path_backend(path, (size_t)(service - wc->cluster->services));
	if (hop == PATH_NONE)
		hop = path_service(path, service->backend);
	return hop == PATH_NONE ? NULL : path_hop(path, hop);
}

enum reach service_reach(const struct world_cluster *wc, const struct cluster_service *service)
{
	const struct hop *hop = words_service_hop(wc, service);
	return hop == NULL ? REACH_WELL : (enum reach)hop->reach;
}

/* Three failed checks, ten seconds apart. */
#define CHECKS_TAKE_MS 30000

bool node_has_just_gone(const struct cluster *cluster, const struct history *history,
			const struct cluster_node *node)
{
	if (!node_is_away(node))
		return false;
	int64_t gone_ms = pcmk_fenced_ms(cluster->pacemaker, node->name, INT64_MAX);
	int64_t seen_ms = history == NULL ? -1 : nodes_changed_ms(&history->nodes, node->name);
	if (gone_ms < seen_ms)
		gone_ms = seen_ms;
	/* The history notes it after the snapshot was made, and the clock of who fences may be ahead. */
	int64_t ago_ms = cluster->snapshot->wall_ms - gone_ms;
	return gone_ms >= 0 && ago_ms > -CHECKS_TAKE_MS && ago_ms < CHECKS_TAKE_MS;
}

size_t words_node_count_healthy(const struct cluster_node *node)
{
	const struct server_tally *all = &node->servers_once;
	const size_t lost = node_is_away(node) ? all->by_use[SERVER_UNCHECKED] : 0;
	return merged_count_in_use(all) + merged_count_idle(all) - lost;
}

bool words_node_is_outdated(const struct world_cluster *wc, const struct cluster_node *node)
{
	const uint32_t *once = node->servers_once.by_use;
	return once[SERVER_UP] + once[SERVER_FAILING] > 0 &&
	       node_has_just_gone(wc->cluster, wc->history, node);
}

char *words_node_servers(const struct world_cluster *wc, const struct cluster_node *node, char *out,
			 size_t size)
{
	if (words_node_is_outdated(wc, node))
		snprintf(out, size, "?/%" PRIu32, node->servers_once.total);
	else
		snprintf(out, size, "%zu/%" PRIu32, words_node_count_healthy(node),
			 node->servers_once.total);
	return out;
}

bool server_is_in_use(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (server->row->state != HAP_STATE_NO_CHECK)
		return server->row->state == HAP_STATE_UP;
	return server->node == CLUSTER_NONE || !node_is_away(&cluster->nodes[server->node]);
}

bool words_server_is_outdated(const struct world_cluster *wc, const struct cluster_proxy *server)
{
	return server->row->type == HAP_SERVER && server->row->state == HAP_STATE_UP &&
	       server->node != CLUSTER_NONE &&
	       node_has_just_gone(wc->cluster, wc->history, &wc->cluster->nodes[server->node]);
}

bool words_server_is_up(const struct world_cluster *wc, const struct cluster_proxy *server)
{
	return server_is_in_use(wc->cluster, server) && !words_server_is_outdated(wc, server);
}

size_t service_up(const struct world_cluster *wc, const struct cluster_service *service)
{
	size_t up = 0;
	SERVICE_FOREACH_SERVER (server, wc->cluster, service)
		up += words_server_is_up(wc, server);
	return up;
}

char *words_service_servers(const struct world_cluster *wc, const struct cluster_service *service,
			    char *out, size_t size)
{
	const size_t up = service_up(wc, service);
	if (service->standbys > 0)
		snprintf(out, size, "%zu+%zu/%zu", up, service->standbys, service->servers_total);
	else
		snprintf(out, size, "%zu/%zu", up, service->servers_total);
	return out;
}

bool words_service_is_outdated(const struct world_cluster *wc,
			       const struct cluster_service *service)
{
	SERVICE_FOREACH_SERVER (server, wc->cluster, service) {
		if (words_server_is_outdated(wc, server))
			return true;
	}
	return false;
}

/* What people have of a service that HAProxy calls up. */
static const char *const reaches[] = {
	[REACH_UNSURE] = "UNREACHABLE?",
	[REACH_UNSEEN] = "UNKNOWN",
	[REACH_FULL] = "FULL",
	[REACH_NONE] = "UNREACHABLE",
};

enum severity words_service_losing(const struct world_cluster *wc,
				   const struct cluster_service *service)
{
	const struct hop *hop = words_service_hop(wc, service);
	return hop == NULL ? SEVERITY_OK : (enum severity)hop->losing;
}

enum mark service_mark(const struct world_cluster *wc, const struct cluster_service *service)
{
	const struct hop *hop = words_service_hop(wc, service);
	const struct live_state *state =
		live_incidents_state(wc->problems, ENTITY_BACKEND, service->shared_name);
	enum mark mark = hop == NULL ? wc->cluster->proxies[service->backend_row].mark
				     : (enum mark)hop->mark;
	if (hop != NULL && mark == MARK_OK && words_service_count_failing(wc->cluster, service) > 0)
		mark = MARK_INFO;
	return words_limit_mark(wc, MAX(mark, mark_of_severity(state->severity)));
}

size_t words_service_count_failing(const struct cluster *cluster,
				   const struct cluster_service *service)
{
	size_t failing = 0;
	for (size_t i = 0; i < service->servers_total; i++)
		failing += cluster->proxies[service->first_server + i].failing;
	return failing;
}

bool words_service_is_unchecked(const struct world_cluster *wc,
				const struct cluster_service *service)
{
	return service->servers_up == 0 && service->servers_no_check > 0 &&
	       !roles_is_on_fallback(service) &&
	       wc->cluster->proxies[service->backend_row].row->state == HAP_STATE_UP &&
	       service_reach(wc, service) == REACH_WELL;
}

const char *words_service_plain(const struct world_cluster *wc,
				const struct cluster_service *service)
{
	/* The released value in CSV. */
	return service_reach(wc, service) == REACH_UNSEEN ? "NOT KNOWN" : NULL;
}

const char *words_failing_plain(size_t failing)
{
	return failing == 1 ? "check fails" : "checks fail";
}

const char *words_service_current(const struct world_cluster *wc,
				  const struct cluster_service *service)
{
	const struct hap_row *backend = wc->cluster->proxies[service->backend_row].row;
	enum reach reach = backend->state == HAP_STATE_UP ? service_reach(wc, service) : REACH_WELL;
	if (service->purpose == PURPOSE_UNUSED)
		return "unused";
	if (roles_is_on_fallback(service))
		return "FALLBACK";
	if (words_service_is_unchecked(wc, service))
		return "not checked";
	if (reach == REACH_WELL && backend->state == HAP_STATE_UP &&
	    words_service_losing(wc, service) >= SEVERITY_WARNING)
		return "UP, errors";
	return reach == REACH_WELL ? backend->status : reaches[reach];
}

const char *words_service_outage(const struct world_cluster *wc,
				 const struct cluster_service *service)
{
	const struct live_state *state =
		live_incidents_state(wc->problems, ENTITY_BACKEND, service->shared_name);
	const enum service_health health = state->health;
	if (health == HEALTH_OK || service->purpose == PURPOSE_UNUSED ||
	    roles_is_on_fallback(service) || service_reach(wc, service) != REACH_WELL ||
	    wc->cluster->proxies[service->backend_row].row->state != HAP_STATE_UP)
		return NULL;
	if (health == HEALTH_RECOVERING)
		return "RECOVERING";
	if (health == HEALTH_UNKNOWN)
		return "UNKNOWN";
	if (words_service_losing(wc, service) >= SEVERITY_WARNING)
		return health == HEALTH_DOWN ? "DOWN" : "DEGRADED";
	if (words_service_is_unchecked(wc, service))
		return NULL;
	if (health == HEALTH_DEGRADED)
		return "DEGRADED";
	return state->is_inferred ? "DOWN?" : reaches[REACH_NONE];
}

const char *service_word(const struct world_cluster *wc, const struct cluster_service *service)
{
	const char *word = words_service_current(wc, service);
	const enum service_health health =
		live_incidents_state(wc->problems, ENTITY_BACKEND, service->shared_name)->health;
	/* The rules are still waiting to see whether this outage lasts. */
	if (word == reaches[REACH_NONE] && health == HEALTH_OK &&
	    service_mark(wc, service) < MARK_CRITICAL)
		return reaches[REACH_UNSURE];
	return text_or(words_service_outage(wc, service), word);
}

void change_words(const struct pcmk_summary *summary, int64_t now_ms, struct bytes *out)
{
	char scratch[SCRATCH_SIZE];
	if (stamp_words(&summary->last_change, now_ms, scratch, sizeof(scratch))[0] == '\0')
		return;
	bytes_append_string(out, scratch);
	if (!text_is_empty(summary->change_user))
		bytes_printf(out, " by %s", summary->change_user);
	if (!text_is_empty(summary->change_client))
		bytes_printf(out, " via %s", summary->change_client);
	if (!text_is_empty(summary->change_origin))
		bytes_printf(out, " on %s", summary->change_origin);
}

const char *problem_otherwise_words(const struct problem *problem, const char *command,
				    struct arena *arena)
{
	return command == NULL ? arena_strdup(arena, PROBLEM_OTHERWISE(problem))
			       : arena_printf(arena, "%s: %s", PROBLEM_OTHERWISE(problem), command);
}

struct field words_answered(const struct request_rates *account)
{
	struct field field = cell_per_mille(request_rates_answered(account));
	if (field.type != FIELD_NONE && account->level >= SEVERITY_WARNING &&
	    account->refused + account->failed + account->cut > 0)
		field.severity = account->level;
	return field;
}

bool words_resources_must_stop(const struct cluster *cluster)
{
	return cluster_lacks_quorum(cluster) && cluster->counts.resources.running > 0 &&
	       cluster->counts.resources.unmanaged <= 0 &&
	       same_text(cluster->pacemaker->summary.no_quorum_policy, "stop");
}
