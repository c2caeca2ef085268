/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up the unit or container behind an HAProxy server, and describes its state. */

#include "model/units/services.h"

#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/server_state.h"
#include "model/snapshot.h"

const struct snapshot_source *services_source(const struct snapshot *snapshot, const char *node)
{
	return FIND_BY(snapshot->services, snapshot->service_count, name, node);
}

const struct snapshot_source *services_evidence_query_source(const struct snapshot *snapshot,
							     const char *node)
{
	for (size_t i = snapshot->service_count; i-- > 0;) {
		if (same_text(snapshot->services[i].name, node))
			return &snapshot->services[i];
	}
	return NULL;
}

const struct node_service *service_reported(const struct cluster *cluster, const char *node,
					    const char *address)
{
	if (address == NULL || node == NULL || cluster->snapshot == NULL)
		return NULL;
	for (size_t i = 0; i < cluster->snapshot->service_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->services[i];
		if (source->section == NULL || !same_text(source->name, node))
			continue;
		const struct node_services *services = source->section->data.services;
		const struct node_service *found =
			FIND_BY(services->items, services->count, address, address);
		if (found != NULL)
			return found;
	}
	return NULL;
}

const char *service_failure_key(const struct pcmk_failure *failure, struct arena *arena)
{
	return arena_printf(arena, "resource:%.*s@%" PRId64,
			    (int)strcspn(failure->resource, ": \n"), failure->resource,
			    failure->last_change.ms / 1000);
}

static const struct node_service *service_find_report(const struct cluster *cluster,
						      const struct cluster_proxy *proxy)
{
	if (proxy->node == CLUSTER_NONE)
		return NULL;
	return service_reported(cluster, cluster->nodes[proxy->node].name,
				proxy->row->texts[HAP_ADDR]);
}

const char *service_check_address(const struct cluster_proxy *server, struct arena *arena)
{
	const char *address = server->row->texts[HAP_ADDR];
	const int port = server->state == NULL ? 0 : (int)server->state->check_port;
	if (port <= 0 || !service_can_query(address) || port == names_address_port(address))
		return NULL;
	return arena_printf(arena, "%.*s:%d", (int)(strrchr(address, ':') - address), address,
			    port);
}

const struct node_service *service_behind(const struct cluster *cluster,
					  const struct cluster_proxy *proxy)
{
	const struct node_service *service = service_find_report(cluster, proxy);
	return service == NULL || service->found == SERVICE_UNKNOWN ? NULL : service;
}

int8_t service_listens(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	const struct node_service *service = service_find_report(cluster, proxy);
	if (service == NULL || (service->found == SERVICE_UNKNOWN && !service->closed))
		return TRI_UNKNOWN;
	return tri_of(service->found == SERVICE_LISTENS);
}

bool service_lacks_primary(const struct cluster *c, const struct cluster_service *s)
{
	size_t candidates = 0;
	SERVICE_FOREACH_SERVER (server, c, s) {
		const bool is_closed = service_listens(c, server) == TRI_FALSE;
		if (!is_closed && !roles_declines(s, server->row))
			return false;
		candidates += !is_closed;
	}
	return s->purpose == PURPOSE_PRIMARY && candidates > 0;
}

const struct profile *service_profile(const struct node_service *service)
{
	const struct profile *profile = profile_of_unit(service->unit);
	if (profile == NULL)
		profile = profile_of_name(service->container);
	return profile == NULL ? profile_of_name(service->unit) : profile;
}

bool service_can_query(const char *address)
{
	return address != NULL && address[0] != '-' && strchr(address, ':') != NULL &&
	       strpbrk(address, " \n") == NULL;
}

void service_query_append(struct bytes *question, const char *key, const char *value)
{
	/* A blank would end the value. */
	if (!text_is_empty(value) && value[0] != '-' && strpbrk(value, " \n") == NULL)
		bytes_printf(question, " %s=%s", key, value);
}

void service_query_append_facts(struct bytes *question, const char *unit, const char *container,
				const char *engine, const struct service_words *logs)
{
	service_query_append(question, "unit", unit);
	service_query_append(question, "container", container);
	service_query_append(question, "engine", engine);
	for (size_t i = 0; i < logs->count; i++)
		service_query_append(question, "log", logs->items[i]);
}

const char *service_query_log(const struct node_service *service, struct arena *arena)
{
	struct bytes question = { 0 };
	bytes_append_string(&question, service->address);
	service_query_append(&question, "lines", "yes");
	service_query_append_facts(&question, service->unit, service->container, service->engine,
				   &service->logs);
	return arena_take(arena, &question);
}

const char *service_missing_reason(const struct snapshot_source *source)
{
	return source->section != NULL         ? NULL
	       : source->status.reason[0] == 0 ? "the node has not responded yet"
					       : source->status.reason;
}

const char *service_name(const struct node_service *service, struct arena *arena)
{
	static const char suffix[] = ".service";
	if (service->container != NULL || service->unit == NULL)
		return service->container;
	size_t len = strlen(service->unit);
	size_t end = sizeof(suffix) - 1;
	bool is_service = len > end && strcmp(service->unit + len - end, suffix) == 0;
	return arena_strndup(arena, service->unit, is_service ? len - end : len);
}

const char *service_owner_name(const struct node_service *service)
{
	if (service->unit != NULL)
		return service->unit;
	if (service->container != NULL)
		return service->container;
	return text_or(service->held_by, "the Pacemaker resource");
}

bool service_is_pacemaker_unit(const char *unit)
{
	return text_is_choice("pacemaker.service|pacemaker_remote.service|pacemaker-remote.service",
			      unit);
}

bool service_is_same_owner(const char *unit, const char *container, const char *other_unit,
			   const char *other_container)
{
	if (!text_is_empty(container) && same_text(container, other_container))
		return true;
	const char *suffix = unit == NULL ? NULL : strrchr(unit, '.');
	if (suffix == NULL || other_unit == NULL)
		return false;
	/* web.socket is the same as web.service. */
	size_t len = (size_t)(suffix - unit);
	return strncmp(unit, other_unit, len) == 0 && strrchr(other_unit, '.') == other_unit + len;
}

bool service_is_down(const struct node_service *service)
{
	return service != NULL && service->active != NULL &&
	       !text_is_choice("active|running|reloading", service->active);
}

/* A unit that does not exit cleanly on a stop fails at the time of that stop, which is known to the second. */
#define SAME_STOP_MS 2000

bool service_keeps_being_stopped(const struct node_service *service, int64_t now_ms)
{
	/* Since it was last started on request, it has ended by itself. */
	if (service_has_failed_to_start(service) ||
	    (service->restarts > 0 && !service_was_stopped(service)))
		return false;
	if (service->controlled || !stops_recur(&service->stopped, now_ms))
		return false;
	return !same_text(service->active, "failed") ||
	       service->since_ms <= service->stopped.at_ms[0] + SAME_STOP_MS;
}

/* The exit statuses of a shell, JVM or container after these signals. */
#define EXIT_SIGKILL 137
#define EXIT_SIGTERM 143

/* Docker keeps only its latest events, so an older stop may have left no trace. */
#define EVENTS_KEPT_MS INT64_C(600000)

bool service_was_stopped(const struct node_service *service)
{
	return service_is_down(service) && service->stopped.count > 0 &&
	       service->since_ms <= service->stopped.at_ms[0] + SAME_STOP_MS &&
	       !service_has_failed_to_start(service);
}

/* Galera waits 30s for its peers before it exits. */
#define STARTUP_MS INT64_C(60000)

bool service_has_failed_to_start(const struct node_service *service)
{
	const bool is_killed = same_text(service->result, "signal")
				       ? service->exit_status != SIGABRT
				       : service->exit_status == EXIT_SIGKILL ||
						 service->exit_status == EXIT_SIGTERM;
	/* The stop of a restart precedes the run. */
	const bool was_stopped =
		service->stopped.count > 0 && service->stopped.at_ms[0] > service->begun_ms;
	return service_is_down(service) && service->exit_status > 0 && !is_killed && !was_stopped &&
	       service->begun_ms > 0 && service->since_ms - service->begun_ms < STARTUP_MS;
}

static bool service_may_have_been_stopped(const struct node_service *service, int64_t now_ms)
{
	const int64_t age_ms = now_ms - service->since_ms;
	if (service_was_stopped(service) || service->exit_status == EXIT_SIGTERM)
		return true;
	if (service->unit != NULL)
		return same_text(service->result, "timeout") && age_ms > STOPS_WINDOW_MS;
	return service->exit_status <= 0 ||
	       (service->exit_status == EXIT_SIGKILL && age_ms > EVENTS_KEPT_MS);
}

enum service_phase service_phase(const struct node_service *service, int64_t now_ms)
{
	if (text_is_choice("active|running", service->active))
		return PHASE_RUNNING;
	if (text_is_choice("activating|reloading|restarting", service->active))
		return PHASE_STARTING;
	if (text_is_choice("inactive|deactivating|created|paused|stopping|stopped",
			   service->active))
		return PHASE_STOPPED;
	if (!text_is_choice("failed|exited", service->active))
		return PHASE_UNKNOWN;
	return service_may_have_been_stopped(service, now_ms) ? PHASE_STOPPED : PHASE_CRASHED;
}

const char *service_state_text(const struct node_service *service)
{
	const char *active = text_or(service->active, "");
	bool contained = service->container != NULL;
	if (service->is_masked)
		return same_text(active, "failed") ? "is masked and failed"
						   : "is masked and was stopped";
	if (text_is_choice("failed|exited", active) && service_was_stopped(service))
		return "was stopped";
	if (strcmp(active, "failed") == 0)
		return contained ? "exited" : "failed";
	if (text_is_choice("inactive|deactivating", active))
		return "was stopped";
	if (text_is_choice("exited|stopped|created", active))
		return "exited";
	if (strcmp(active, "paused") == 0)
		return "is paused";
	if (strcmp(active, "activating") == 0)
		return service->restarts > 0 ? "keeps failing" : "is starting";
	if (service->found == SERVICE_LISTENS)
		return "is running";
	if (service->active == NULL)
		return "is not listening on its port";
	return service->restarts > 0 ? "keeps failing" : "is running but not listening on its port";
}
