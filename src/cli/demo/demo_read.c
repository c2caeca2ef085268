/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/sandbox.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/io/io.h"
#include "base/text.h"
#include "collectors/list.h"
#include "model/pacemaker.h"
#include "model/units/service_wire.h"

/* The containers behind the servers of the demo's HAProxy, as TripleO names them. What Pacemaker runs is not among them. */

#define DEMO_UNIT "tripleo_%s.service"

/* The end of its log, as services of OpenStack write it, and the line that says why it fails. */
static void demo_service_append_log(const struct demo *demo, const char *name, bool failed,
				    struct bytes *out)
{
	static const char why[] =
		"[-] Unhandled error: OperationalError: no connection to the database";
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

static void demo_service_append(const struct demo *demo, size_t service, size_t node,
				struct bytes *out)
{
	const struct balancer_service *what = balancer_service(service);
	char address[64];
	if (!balancer_address(demo->balancer, service, node, address, sizeof(address)))
		return;
	bytes_printf(out, "service %s\nfound listens\n", address);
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

bool demo_services_write(const struct demo *demo, struct error *err)
{
	bool ok = true;
	for (size_t n = 0; n < DEMO_NODES && ok; n++) {
		struct bytes text = { 0 };
		char name[64];
		snprintf(name, sizeof(name), DEMO_SERVICES "%s", demo->nodes[n].name);
		bytes_printf(&text, "%s %d\nroot yes\n", SERVICE_WIRE_MAGIC, SERVICE_WIRE_VERSION);
		for (size_t s = 0; s < balancer_service_count(); s++)
			demo_service_append(demo, s, n, &text);
		bytes_append_string(&text, "end\n");
		ok = folder_write(sandbox_folder(demo->sandbox), name, text.data, text.len, err);
		bytes_done(&text);
	}
	return ok;
}

bool demo_service_order(struct demo *demo, const struct step *step)
{
	char unit[128];
	/* The check before a restart has nothing to do here. */
	if (step->change.kind != CHANGE_SERVICE)
		return step->trial_node != NULL;
	for (size_t s = 0; s < balancer_service_count(); s++) {
		snprintf(unit, sizeof(unit), DEMO_UNIT, balancer_service(s)->name);
		for (size_t n = 0; n < DEMO_NODES && strcmp(unit, step->change.name) == 0; n++) {
			if (strcmp(demo->nodes[n].name, step->change.thing) != 0)
				continue;
			demo->server_failed[s][n] = false;
			demo->service_since_ms[s][n] = demo->now_ms;
			return true;
		}
	}
	return false;
}

void demo_read_init(struct demo *demo, demo_read_fn done)
{
	struct demo_reading *reading = &demo->reading;
	struct error err;
	reading->done = done;
	reading->arena = arena_new();
	/* The path is our own: it cannot be refused. */
	if (!source_parse(demo->pacemaker_spec, SECTION_PACEMAKER, reading->arena, &reading->source,
			  &err))
		reading->source.kind = SOURCE_OFF;
	reading->source.fenced = sandbox_fenced(demo->sandbox);
}

void demo_read_done(struct demo *demo)
{
	struct demo_reading *reading = &demo->reading;
	struct error err;
	io_cancel(reading->job);
	reading->job = NULL;
	if (reading->parser != NULL)
		pacemaker_collector.parse_end(reading->parser, NULL, 0, &err);
	reading->parser = NULL;
	arena_free(reading->asked);
	arena_free(reading->arena);
	reading->asked = reading->arena = NULL;
}

/* The whole answer is taken, also where the parser has had enough: the end tells the loop. */
static bool on_data(void *user, const char *data, size_t len)
{
	struct demo_reading *reading = &((struct demo *)user)->reading;
	if (!reading->refused)
		reading->refused = !pacemaker_collector.parse_feed(reading->parser, data, len,
								   &reading->error);
	return true;
}

static void on_done(void *user, const struct outcome *outcome)
{
	struct demo *demo = user;
	struct demo_reading *reading = &demo->reading;
	struct error err = { "" };
	struct section *section = pacemaker_collector.parse_end(
		reading->parser, reading->refused ? NULL : outcome, reading->refused ? 0 : 1, &err);
	reading->parser = NULL;
	reading->job = NULL;
	/* A CIB that is damaged may tell of nothing. */
	if (section != NULL && section->data.pacemaker->node_count == 0) {
		section_unref(section);
		section = NULL;
		error_set(&err, "the CIB has no nodes");
	}
	if (section == NULL) {
		reading->done(demo, reading->refused ? &reading->error : &err);
		return;
	}
	section_unref(demo->status);
	demo->status = section;
	reading->done(demo, NULL);
}

bool demo_read(struct demo *demo, struct error *err)
{
	static const struct io_callbacks callbacks = { .data = on_data, .done = on_done };
	struct demo_reading *reading = &demo->reading;
	struct request requests[COLLECTOR_REQUESTS_MAX] = { { 0 } };
	arena_free(reading->asked);
	reading->asked = arena_new();
	if (pacemaker_collector.request(&reading->source, reading->asked, requests, err) == 0)
		return false;
	reading->request = requests[0];
	reading->request.timeout_ms = pacemaker_collector.timeout_ms;
	reading->request.max_bytes = pacemaker_collector.max_bytes;
	reading->refused = false;
	reading->parser = pacemaker_collector.parse_begin(&reading->source);
	reading->job = io_start(demo->io, &reading->request, &callbacks, demo, err);
	if (reading->job != NULL)
		return true;
	struct error ignored;
	pacemaker_collector.parse_end(reading->parser, NULL, 0, &ignored);
	reading->parser = NULL;
	return false;
}

static size_t node_index(const struct demo *demo, const char *name)
{
	for (size_t i = 0; i < DEMO_NODES; i++) {
		if (strcmp(demo->nodes[i].name, name) == 0)
			return i;
	}
	return DEMO_NODES;
}

/* The leaf of this resource on a node, or NULL. */
static const struct pcmk_resource *leaf_on(const struct pacemaker *pacemaker, const char *id,
					   const char *node)
{
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		const struct pcmk_resource *resource = &pacemaker->resources[i];
		if (pcmk_is_leaf(resource) && pcmk_is_running(resource) && resource->id != NULL &&
		    strcmp(resource->id, id) == 0 && pcmk_is_on(resource, node))
			return resource;
	}
	return NULL;
}

static enum balancer_fault fault_of(const struct demo *demo, size_t service, size_t node)
{
	const struct balancer_service *what = balancer_service(service);
	if (!demo->nodes[node].member)
		return FAULT_NO_ROUTE;
	if (demo->server_failed[service][node] || (demo->read_only && what->is_database))
		return FAULT_UNAVAILABLE;
	if (what->resource == NULL || demo->status == NULL)
		return FAULT_NONE;
	const struct pcmk_resource *leaf =
		leaf_on(demo->status->data.pacemaker, what->resource, demo->nodes[node].name);
	if (leaf == NULL)
		return FAULT_REFUSED;
	bool serves = leaf->failed != TRI_TRUE &&
		      (!what->promoted_only || leaf->role == PCMK_ROLE_PROMOTED);
	if (serves)
		return FAULT_NONE;
	return what->http_check ? FAULT_UNAVAILABLE : FAULT_REFUSED;
}

void demo_place_faults(struct demo *demo)
{
	for (size_t service = 0; service < balancer_service_count(); service++) {
		for (size_t node = 0; node < DEMO_NODES; node++)
			balancer_set_fault(demo->balancer, service, node,
					   fault_of(demo, service, node));
	}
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
			if (operation->task != NULL && strcmp(operation->task, "monitor") == 0 &&
			    operation->interval_ms > 0)
				return arena_printf(arena, "%s_monitor_%" PRId64, resource,
						    operation->interval_ms);
		}
	}
	return NULL;
}

static bool add_instance(const struct demo *demo, const struct pcmk_resource *resource,
			 struct arena *arena, struct story_instance *instance)
{
	const struct pacemaker *pacemaker = demo->status->data.pacemaker;
	if (!pcmk_is_leaf(resource) || !pcmk_is_running(resource) || resource->node_count != 1 ||
	    resource->failed == TRI_TRUE || resource->id == NULL)
		return false;
	size_t node = node_index(demo, resource->nodes[0]);
	const char *operation = monitor_of(pacemaker, resource->id, resource->nodes[0], arena);
	if (node == DEMO_NODES || operation == NULL)
		return false;
	*instance = (struct story_instance){
		.resource = resource->id,
		.operation = operation,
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
			count += add_instance(demo, &pacemaker->resources[i], arena,
					      &instances[count]);
	}
	return (struct story_world){ .available = available,
				     .node_count = DEMO_NODES,
				     .instances = instances,
				     .instance_count = count,
				     .http_services = http,
				     .service_count = balancer_service_count() };
}
