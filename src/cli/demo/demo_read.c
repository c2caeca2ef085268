/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/list.h"
#include "model/bundle.h"
#include "model/pacemaker.h"
#include "model/reason.h"
#include "model/units/log_search.h"
#include "model/units/service_wire.h"

/* The containers behind the servers of the demo's HAProxy, as TripleO names them. What Pacemaker runs is not among them. */

/* The end of its log, as services of OpenStack write it, and the line that says why it fails. */
static void demo_service_append_log(const struct demo *demo, const char *name, bool failed,
				    struct bytes *out)
{
	static const char why[] = "[-] Unhandled error: RuntimeError: can't start new thread";
	for (int64_t age_s = 60; age_s >= 0; age_s -= 5) {
		char when[32];
		clock_local(demo->now_ms - age_s * 1000, CLOCK_STAMP, when, sizeof(when));
		bytes_printf(out, "line %s 7 INFO %s.wsgi [-] \"GET /healthcheck\" status: %d\n",
			     when, name, failed && age_s < 30 ? 503 : 200);
		if (failed && age_s % 15 == 0 && age_s < 30)
			bytes_printf(out, "line %s 7 CRITICAL %s %s\n", when, name, why);
	}
	if (failed)
		bytes_printf(out, "said CRITICAL %s %s\n", name, why);
}

/* No fault of the story lies in a host. */
static void demo_service_append_suspects(bool has_logged_error, struct bytes *out)
{
	for (enum reason_suspect i = 0; i < SUSPECT_COUNT; i++) {
		if (i != SUSPECT_LOG || !has_logged_error)
			bytes_printf(out, "healthy %s\n", reason_suspect_word(i));
	}
}

/* The agents log nothing beyond their exit reasons. */
static void demo_service_append_failures(const struct pacemaker *pacemaker, struct bytes *out)
{
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		bytes_printf(out, "service resource:%s@%" PRId64 "\nhealthy %s\n",
			     text_or(failure->resource, ""), failure->last_change.ms / 1000,
			     reason_suspect_word(SUSPECT_LOG));
	}
}

static void demo_service_append(const struct demo *demo, size_t service, size_t node,
				struct bytes *out)
{
	const struct balancer_service *what = balancer_service(service);
	char address[64];
	if (!balancer_address(demo->hosts[node].balancer, service, node, address, sizeof(address)))
		return;
	bytes_printf(out, "service %s\nfound listens\n", address);
	demo_service_append_suspects(demo->server_failed[service][node], out);
	if (what->resource != NULL) {
		bytes_printf(out, "pacemaker yes\ncontainer %s-bundle-podman-%zu\n", what->resource,
			     node);
		return;
	}
	bytes_printf(out,
		     "unit " DEMO_UNIT "\ncontainer %s\nengine podman\nstate active running\n"
		     "result success 0\nrestarts 0\nsince %" PRId64
		     "\nlog /var/log/containers/%s/%s.log\n",
		     what->name, what->name, demo->service_since_ms[service][node], what->name,
		     what->name);
	demo_service_append_log(demo, what->name, demo->server_failed[service][node], out);
}

/* Only the scheduler of the DC logs why a node is fenced. */
static void demo_service_append_pacemaker_log(const struct demo *demo, size_t node,
					      struct bytes *out)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	bytes_append_string(out, "service " LOG_SEARCH_KEY PCMK_LOG "\n");
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		if (f->resource == NULL || f->exit_reason == NULL)
			continue;
		bytes_printf(out, "entry %" PRId64 " agent(%s)[812]: ERROR: %s\n",
			     f->last_change.ms, f->resource, f->exit_reason);
	}
	if (!same_text(pacemaker->summary.dc, demo->nodes[node].name))
		return;
	for (size_t i = 0; i < DEMO_NODES; i++) {
		if (!demo->nodes[i].member)
			bytes_printf(
				out,
				"entry %" PRId64 " pacemaker-schedulerd[231]: warning: Cluster "
				"node %s will be fenced: peer is no longer part of the cluster\n",
				demo->lost_ms[i], demo->nodes[i].name);
	}
}

/* The last request that each server has failed. */
static void demo_service_append_haproxy_log(const struct demo *demo, size_t node, struct bytes *out)
{
	const struct balancer *balancer = demo->hosts[node].balancer;
	bytes_append_string(out, "service " LOG_SEARCH_KEY "haproxy\n");
	for (size_t s = 0; s < balancer->proxy_count; s++) {
		const struct balancer_spec *spec = balancer->proxies[s].spec;
		for (size_t n = 0; spec->http && spec->servers && n < DEMO_NODES; n++) {
			const int64_t failed_s =
				balancer->proxies[s].servers[n].counts.last_error_s;
			if (failed_s > 0)
				bytes_printf(out,
					     "entry %" PRId64 " haproxy[%d]: 192.0.2.7:40312 "
					     "[01/Jan/2026:00:00:00.000] %s %s/%s "
					     "0/0/1/9/10 503 212 - - ---- 1/1/0/0/0 0/0 \"GET / "
					     "HTTP/1.1\"\n",
					     demo->now_ms - (balancer->uptime_s - failed_s) * 1000,
					     balancer->pid, spec->service.name, spec->service.name,
					     balancer->names[n]);
		}
	}
}

void demo_services_write(const struct demo *demo, size_t node, struct bytes *out)
{
	bytes_printf(out, "%s %d\nroot yes\n", SERVICE_WIRE_MAGIC, SERVICE_WIRE_VERSION);
	for (size_t s = 0; s < balancer_service_count(); s++)
		demo_service_append(demo, s, node, out);
	demo_service_append_failures(demo->status->data.pacemaker, out);
	demo_service_append_pacemaker_log(demo, node, out);
	demo_service_append_haproxy_log(demo, node, out);
	bytes_append_string(out, "end\n");
}

bool demo_service_order(struct demo *demo, const struct step *step)
{
	char unit[128];
	/* The check before a restart has nothing to do here. */
	if (step->change.kind != CHANGE_SERVICE)
		return step->simulate_node != NULL;
	for (size_t s = 0; s < balancer_service_count(); s++) {
		snprintf(unit, sizeof(unit), DEMO_UNIT, balancer_service(s)->name);
		for (size_t n = 0; n < DEMO_NODES && strcmp(unit, step->change.name) == 0; n++) {
			if (strcmp(demo->nodes[n].name, step->change.entity) != 0)
				continue;
			demo->server_failed[s][n] = false;
			demo->service_since_ms[s][n] = demo->now_ms;
			return true;
		}
	}
	return false;
}

bool demo_read(struct demo *demo, struct error *err)
{
	const struct source *source = &demo->sources.pacemaker;
	struct bytes text = { 0 };
	struct section *section = NULL;
	if (whole_file_read(sandbox_cib_path(demo->sandbox), pacemaker_collector.max_bytes, &text,
			    err) &&
	    demo_edit_add_pending(demo, &text, err) &&
	    folder_write(sandbox_folder(demo->sandbox), DEMO_CIB, text_or(text.data, ""), text.len,
			 err))
		section = collector_parse(&pacemaker_collector, source, text_or(text.data, ""),
					  text.len, NULL, err);
	bytes_done(&text);
	if (section == NULL)
		return false;
	/* A CIB that is damaged may tell of nothing. */
	if (section->data.pacemaker->node_count == 0) {
		section_unref(section);
		return error_set(err, "the CIB has no nodes");
	}
	section_unref(demo->status);
	demo->status = section;
	return true;
}

static size_t node_index(const struct demo *demo, const char *name)
{
	for (size_t i = 0; i < DEMO_NODES; i++) {
		if (strcmp(demo->nodes[i].name, name) == 0)
			return i;
	}
	return DEMO_NODES;
}

size_t demo_read_host(const struct demo *demo, size_t resource)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	const struct pcmk_resource *leaf = &pacemaker->resources[resource];
	struct replica replica;
	if (!pcmk_is_leaf(leaf) || !pcmk_is_running(leaf) || leaf->node_count != 1 ||
	    leaf->id == NULL)
		return DEMO_NODES;
	if (bundle_replica(pacemaker, resource, &replica) && replica.host != NULL)
		return node_index(demo, replica.host);
	return node_index(demo, leaf->nodes[0]);
}

/* The recurring monitor of a resource on a node, as the key of its operation; NULL: none. */
static const char *monitor_of(const struct pacemaker *pacemaker, const char *resource,
			      const char *node, struct arena *arena)
{
	for (size_t i = 0; i < pacemaker->history_count; i++) {
		const struct pcmk_history *history = &pacemaker->history[i];
		if (history->node == NULL || history->resource == NULL ||
		    strcmp(history->node, node) != 0 || strcmp(history->resource, resource) != 0)
			continue;
		for (size_t k = history->operation_count; k-- > 0;) {
			const struct pcmk_operation *operation = &history->operations[k];
			if (same_text(operation->task, "monitor") && operation->interval_ms > 0)
				return arena_printf(arena, "%s_monitor_%" PRId64, resource,
						    operation->interval_ms);
		}
	}
	return NULL;
}

static bool add_instance(const struct demo *demo, size_t index, struct arena *arena,
			 struct story_instance *instance)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	const struct pcmk_resource *resource = &pacemaker->resources[index];
	const size_t node = demo_read_host(demo, index);
	if (node == DEMO_NODES || resource->failed == TRI_TRUE ||
	    bundle_is_support(pacemaker, index))
		return false;
	const char *operation = monitor_of(pacemaker, resource->id, resource->nodes[0], arena);
	if (operation == NULL)
		return false;
	*instance = (struct story_instance){
		.resource = resource->id,
		.operation = operation,
		.guest = node_index(demo, resource->nodes[0]) == node ? NULL : resource->nodes[0],
		.node = node,
		.promoted_galera =
			strcmp(resource->id, "galera") == 0 && resource->role == PCMK_ROLE_PROMOTED,
		.single = resource->parent < 0 && resource->agent != NULL &&
			  !pacemaker_is_fence_device(resource),
	};
	return true;
}

struct story_world demo_world(const struct demo *demo, struct arena *arena)
{
	bool *available = arena_array(arena, DEMO_NODES, sizeof(*available));
	bool *http = arena_array(arena, balancer_service_count(), sizeof(*http));
	struct story_instance *instances = NULL;
	size_t count = 0;
	for (size_t i = 0; i < DEMO_NODES; i++)
		available[i] = demo->nodes[i].member && !demo->standby[i];
	for (size_t i = 0; i < balancer_service_count(); i++)
		http[i] = balancer_service(i)->http_check && balancer_service(i)->resource == NULL;
	if (demo->status != NULL) {
		const struct pacemaker *pacemaker = demo->status->data.pacemaker;
		instances = arena_array(arena, pacemaker->resource_count, sizeof(*instances));
		for (size_t i = 0; i < pacemaker->resource_count; i++)
			count += add_instance(demo, i, arena, &instances[count]);
	}
	return (struct story_world){ .available = available,
				     .node_count = DEMO_NODES,
				     .instances = instances,
				     .instance_count = count,
				     .lacks_scheduler = !demo->has_scheduler,
				     .http_services = http,
				     .service_count = balancer_service_count() };
}
