/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which node to query about a problem that has no HAProxy server, and for what. */

#include "diagnosis/causes/causes.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/units/services.h"
#include "model/units/unit_name.h"

/* Logs and Pacemaker's history have whole seconds. */
#define ROUNDING_MS 2000

/* A probe comes every second, so an older error is not about it. */
#define PROBED_S 10

struct failure_index causes_index_failures(const struct cluster *c, struct arena *arena)
{
	if (c->pacemaker == NULL || c->pacemaker->failure_count == 0)
		return (struct failure_index){ 0 };
	/* The last list has the failures of unknown resources. */
	size_t *first = arena_array_raw(arena, c->resource_count + 1, sizeof(*first));
	size_t *next = arena_array_raw(arena, c->pacemaker->failure_count, sizeof(*next));
	for (size_t i = 0; i <= c->resource_count; i++)
		first[i] = MAP_NONE;
	for (size_t i = c->pacemaker->failure_count; i-- > 0;) {
		const size_t failed = cluster_resource_first(c, c->pacemaker->failures[i].resource);
		size_t *head = &first[MIN(failed, c->resource_count)];
		next[i] = *head;
		*head = i;
	}
	return (struct failure_index){ first, next };
}

static bool evidence_query_can_explain(const struct pcmk_failure *f, const struct problem *p)
{
	if (f->node == NULL || f->last_change.ms <= 0 || !same_or_any(p->about.node, f->node))
		return false;
	/* Only a failed start keeps a resource stopped, or matters after its recovery. */
	return (p->id != PROBLEM_RESOURCE_STOPPED && p->id != PROBLEM_FAILED_ACTION_OLD) ||
	       same_text(f->task, "start");
}

/* The latest failure within the resource of a problem, or NULL. */
static const struct pcmk_failure *evidence_query_find_failure(const struct cluster *c,
							      struct failure_index failures,
							      const struct problem *p)
{
	const size_t first = cluster_resource_first(c, subject_resource(&p->about));
	const struct pcmk_failure *latest = NULL;
	if (first == CLUSTER_NONE || failures.first == NULL)
		return NULL;
	const size_t end = pcmk_subtree_end(c->pacemaker, first);
	for (size_t resource = first; resource < end; resource++) {
		for (size_t i = failures.first[resource]; i != MAP_NONE; i = failures.next[i]) {
			const struct pcmk_failure *f = &c->pacemaker->failures[i];
			if (evidence_query_can_explain(f, p) &&
			    (latest == NULL || f->last_change.ms > latest->last_change.ms))
				latest = f;
		}
	}
	return latest;
}

/* The unit that Pacemaker starts for a resource, or that systemd makes of its init script. */
static const char *evidence_query_find_resource_unit(const char *agent, struct arena *arena)
{
	if (!text_has_prefix_of("systemd:|service:|lsb:", agent))
		return NULL;
	const char *name = strchr(agent, ':') + 1;
	/* A node rejects the whole query for an invalid name, such as a script's path. */
	if (!unit_name_is_valid(name))
		return NULL;
	/* The instance of a template can have dots: "postgresql@9.6-main". */
	if (text_is_choice(".service|.socket|.mount|.timer|.path|.target", strrchr(name, '.')))
		return name;
	return arena_printf(arena, "%s.service", name);
}

/* A path in a bundle's container as its host has it, or NULL. */
static const char *evidence_query_find_host_path(const struct cib_storage *storage,
						 const char *path, struct arena *arena)
{
	for (size_t i = 0; path != NULL && i < storage->volume_count; i++) {
		const struct cib_volume *volume = &storage->volumes[i];
		const size_t len = strlen(volume->target);
		if (text_has_prefix(path, volume->target) && path[len] == '/')
			return arena_printf(arena, "%s%s", volume->source, path + len);
	}
	return NULL;
}

/* Adds where the resource's own program logs. */
static void evidence_query_add_logs(const struct cluster *c, size_t resource, const char *id,
				    struct arena *arena, struct bytes *question)
{
	const char *agent = text_or(c->resources[resource].pcmk->agent, "");
	const struct cib_resource *cib = c->resources[resource].cib;
	const char *log = text_or(cib_parameter(cib, "log"), cib_parameter(cib, "logfile"));
	const char *type = strrchr(agent, ':');
	service_query_append(question, "unit", evidence_query_find_resource_unit(agent, arena));
	if (text_has_prefix(agent, "stonith:"))
		service_query_append(question, "fence-agent", type + 1);
	if (text_has_prefix(agent, "ocf:") && text_is_choice("podman|docker", type + 1)) {
		const char *name = text_or(cib_parameter(cib, "name"), id);
		service_query_append(question, "container", unit_name_is_valid(name) ? name : NULL);
		service_query_append(question, "engine", type + 1);
	}
	struct replica replica;
	if (!bundle_replica(c->pacemaker, resource, &replica)) {
		service_query_append(question, "log", log);
		return;
	}
	const struct cib_resource *bundle = c->resources[replica.bundle].cib;
	if (bundle == NULL || bundle->storage == NULL)
		return;
	service_query_append(question, "log",
			     evidence_query_find_host_path(bundle->storage, log, arena));
	if (replica.container == resource)
		service_query_append(question, "log", bundle->storage->log);
	else if (replica.inner == resource)
		service_query_append(question, "agent-log", bundle->storage->log);
}

static void evidence_query_append_line(struct bytes *question, const char *key, const char *value)
{
	if (value != NULL && strpbrk(value, " \n") == NULL)
		bytes_printf(question, "\n%s=%s", key, value);
}

void causes_append_hints(const struct cluster *c, size_t resource, struct arena *arena,
			 struct bytes *question)
{
	const struct cluster_resource *r = &c->resources[resource];
	const struct cib_storage *storage = NULL;
	struct replica replica;
	if (!text_has_prefix(text_or(r->pcmk->agent, ""), "ocf:"))
		return;
	if (bundle_replica(c->pacemaker, resource, &replica) &&
	    c->resources[replica.bundle].cib != NULL)
		storage = c->resources[replica.bundle].cib->storage;
	if (storage != NULL)
		evidence_query_append_line(question,
					   replica.container == resource ? "hint" : "agent-log",
					   storage->log);
	evidence_query_append_line(question, "hint", strrchr(r->pcmk->agent, ':') + 1);
	for (size_t i = 0; r->cib != NULL && i < r->cib->parameters.count; i++) {
		const char *path = text_or(r->cib->parameters.items[i].value, "");
		if (path[0] == '/')
			evidence_query_append_line(question, "hint",
						   storage == NULL ? path
								   : evidence_query_find_host_path(
									     storage, path, arena));
	}
}

static bool evidence_query_for_resource(const struct cluster *c, struct failure_index failures,
					const struct problem *p, struct arena *arena,
					struct evidence_query *out)
{
	const struct pcmk_failure *f = evidence_query_find_failure(c, failures, p);
	if (f == NULL)
		return false;
	const char *id = arena_strndup(arena, f->resource, strcspn(f->resource, ": \n"));
	const int64_t at_ms = f->last_change.ms;
	/* Depending on Pacemaker's version, that is the beginning or the end of the operation. */
	const int64_t took_ms = MIN(MAX(f->exec_ms, 0), CLOCK_HOUR_MS) + ROUNDING_MS;
	const int64_t unnoticed_ms = MIN(MAX(f->interval_ms, 0), CLOCK_HOUR_MS);
	const char *key = service_failure_key(f, arena);
	const int64_t from_ms = MAX(at_ms - took_ms - unnoticed_ms, 0);
	struct bytes question = { 0 };
	bytes_printf(&question, "%s from=%" PRId64 " until=%" PRId64, key, from_ms / 1000,
		     (at_ms + took_ms) / 1000);
	service_query_append(&question, "resource", id);
	service_query_append(&question, "action", f->task);
	evidence_query_add_logs(c, cluster_resource_first(c, f->resource), id, arena, &question);
	/* Pacemaker itself writes the exit reason of a timeout, and that of a systemd unit. */
	const bool is_generic =
		pacemaker_has_timed_out(f) || text_is_choice("failed|inactive", f->exit_reason);
	*out = (struct evidence_query){ .node = bundle_host(c, f->node),
					.name = id,
					.key = key,
					.question = arena_take(arena, &question),
					.exit_reason = is_generic ? NULL : f->exit_reason,
					.from_ms = from_ms,
					.until_ms = at_ms + took_ms };
	return true;
}

/* The full name of the listening unit that has this short one, or NULL. */
static const char *evidence_query_find_listener(const struct network_facts *facts, const char *name,
						struct arena *arena)
{
	for (size_t i = 0; i < facts->listener_count; i++) {
		const struct node_service service = { .unit = facts->listeners[i].name };
		if (same_text(service_name(&service, arena), name))
			return service.unit;
	}
	return NULL;
}

/* The unit of a problem if it is down on this host, else NULL. */
static const char *evidence_query_find_unit(const struct problem *p,
					    const struct network_host *host, struct arena *arena)
{
	if (p->id == PROBLEM_UNIT_DOWN)
		return same_text(host->name, p->about.name)
			       ? evidence_query_find_listener(host->facts, p->unit, arena)
			       : NULL;
	if (host->facts->keepalived == PROCESS_STOPPED && host->facts->expects_keepalived)
		return "keepalived.service";
	return NULL;
}

static bool evidence_query_for_unit(const struct cluster *c, const struct problem *p,
				    struct arena *arena, struct evidence_query *out)
{
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		const char *unit = evidence_query_find_unit(p, host, arena);
		if (unit == NULL || !same_text(text_or(p->about.node, host->name), host->name))
			continue;
		const char *key = arena_printf(arena, "unit:%s", unit);
		*out = (struct evidence_query){ host->name, unit, key,
						.question = arena_printf(arena, "%s unit=%s", key,
									 unit) };
		return service_can_query(key);
	}
	return false;
}

/* A service without HAProxy is whatever listens on the probed port of its VIP's node. */
static bool evidence_query_for_probe(const struct cluster *c, const struct problem *p,
				     struct arena *arena, struct evidence_query *out)
{
	const struct network_probe *probe =
		network_find_failed_probe(network_of(c), p->about.proxy);
	if (probe == NULL || probe->is_unreached ||
	    FIND_BY(c->services, c->service_count, backend, probe->service) != NULL)
		return false;
	const struct network_endpoint to = network_url_endpoint(probe->url, arena);
	const struct cluster_vip *vip = FIND_BY(c->vips, c->vip_count, address, to.address);
	if (vip == NULL || vip->node == CLUSTER_NONE)
		return false;
	const char *key = arena_printf(arena, strchr(to.address, ':') == NULL ? "%s:%d" : "[%s]:%d",
				       to.address, (int)to.port);
	*out = (struct evidence_query){ c->nodes[vip->node].name, probe->service, key,
					.question = arena_printf(arena, "%s ago=%d", key, PROBED_S),
					.is_of_port = true };
	return true;
}

bool causes_find_evidence_query(const struct cluster *cluster, struct failure_index failures,
				const struct problem *problem, struct arena *arena,
				struct evidence_query *out)
{
	if (problem->severity < SEVERITY_WARNING)
		return false;
	switch (problem->id) {
	case PROBLEM_FAILED_ACTION:
	case PROBLEM_FAILED_ACTION_OLD:
	case PROBLEM_FAIL_COUNT_BAN:
	case PROBLEM_RESOURCE_FAILED:
	case PROBLEM_RESOURCE_LOOPING:
	case PROBLEM_RESOURCE_STOPPED:
		return evidence_query_for_resource(cluster, failures, problem, arena, out);
	case PROBLEM_PROBE_FAILED: return evidence_query_for_probe(cluster, problem, arena, out);
	case PROBLEM_UNIT_DOWN:
	case PROBLEM_VIP_SHARED:
	case PROBLEM_VIP_UNHELD:
	case PROBLEM_VRRP_FAULT: return evidence_query_for_unit(cluster, problem, arena, out);
	default: return false;
	}
}
