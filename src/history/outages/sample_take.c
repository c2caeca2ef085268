/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Samples the state of every node, resource and server at one moment, for availability reports. */

#include "history/outages/sample_take.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/resource_health.h"
#include "history/outages/availability.h"
#include "history/outages/sample_hosts.h"
#include "history/outages/sample_services.h"
#include "history/outages/sample_stopped.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/visibility.h"

static struct sample_entity *sample_add(struct sample *sample, enum availability_kind kind,
					const char *name)
{
	VEC_ADD(&sample->entities, struct sample_entity, .kind = kind,
		.name = text_or(name, AVAILABILITY_NO_NAME), .state = AVAILABILITY_UP);
	return vec_last(&sample->entities, sizeof(struct sample_entity));
}

static void sample_add_part(struct sample *sample, enum availability_kind kind, const char *name)
{
	sample_add(sample, kind, name)->flags = SAMPLE_PART;
}

static void sample_read_sources(struct sample *sample, const struct snapshot *snapshot)
{
	struct sample_summary *summary = &sample->summary;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && snapshot_is_silent(source))
			summary->hung_ms = MAX(summary->hung_ms, source->status.confirmed_ms);
		if (source->section_kind == SECTION_HAPROXY && source->section == NULL &&
		    visibility_has_failed(source))
			summary->lacks_backends = true;
		if (source->section_kind == SECTION_PACEMAKER && visibility_has_failed(source))
			summary->unheard = availability_format_silence(
				arena_alloc(sample->arena, AVAILABILITY_CAUSE_SIZE), source->name,
				source->status.reason);
	}
}

/* Agents use crm_attribute, and what an operator does with it shows as standby or maintenance. */
static void sample_read_change(struct sample *sample, const struct cluster *cluster)
{
	const struct pcmk_summary *summary = &cluster->pacemaker->summary;
	const char *user = summary->change_user, *client = summary->change_client;
	sample->summary.changed = summary->last_change.text;
	if (pcmk_is_own_change(user, client) || same_text(client, "crm_attribute") ||
	    cluster_is_agent(cluster, user, client))
		return;
	sample->summary.change = arena_printf(sample->arena, "%s changed the configuration%s",
					      text_or(user, "an unknown user"),
					      arena_prefixed(sample->arena, " with ", client));
}

static void sample_read_newest_failure(struct sample *sample, const struct pacemaker *pacemaker)
{
	const struct pcmk_failure *newest = NULL;
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (pcmk_failed_name(failure) == NULL ||
		    failure->last_change.ms <= sample->summary.failed_ms)
			continue;
		newest = failure;
		sample->summary.failed_ms = failure->last_change.ms;
	}
	if (newest != NULL)
		sample->summary.failure =
			arena_printf(sample->arena, "%s of %s failed on %s",
				     text_or(newest->task, "an operation"),
				     pcmk_failed_name(newest), text_or(newest->node, "a node"));
}

/* Finds the resource that carries a node: the connection to a remote node, or the container of a guest. SIZE_MAX: none. */
static size_t sample_find_carrier(const struct pacemaker *pacemaker, const struct pcmk_node *node)
{
	const char *id = text_or(node->container, node->name);
	for (size_t i = 0; node->type > PCMK_NODE_MEMBER && i < pacemaker->resource_count; i++) {
		if (same_text(pacemaker->resources[i].id, id))
			return i;
	}
	return SIZE_MAX;
}

/* Whether a node that is not there is seen to have left without being asked to. */
static bool sample_is_lost(const struct pacemaker *pacemaker, const struct pcmk_node *node)
{
	const size_t carrier = sample_find_carrier(pacemaker, node);
	if (carrier != SIZE_MAX)
		return !pcmk_is_kept_stopped(pacemaker, carrier);
	return pcmk_is_lost(pacemaker, node, INT64_MAX);
}

/* Unless the node is up, sets what follows its name in the cause. */
static enum availability_state sample_node_state(const struct pacemaker *pacemaker,
						 const struct pcmk_node *node,
						 const char **predicate)
{
	if (node->unclean == TRI_TRUE || node->online == TRI_FALSE) {
		bool lost = sample_is_lost(pacemaker, node);
		*predicate = lost ? "was lost" : "was stopped";
		return lost ? AVAILABILITY_DOWN : AVAILABILITY_PLANNED;
	}
	if (node->online == TRI_UNKNOWN) {
		*predicate = "had no known state";
		return AVAILABILITY_UNKNOWN;
	}
	/* When a node is stopped, its resources leave first, then Pacemaker ends: after that it looks like a node in standby. */
	if (node->shutdown == TRI_TRUE || pcmk_is_without_pacemaker(node)) {
		*predicate = "was stopped";
		return AVAILABILITY_PLANNED;
	}
	if (node->standby_onfail == TRI_TRUE) {
		*predicate = "was put in standby after a failure";
		return AVAILABILITY_DOWN;
	}
	if (node->standby == TRI_TRUE || node->pending == TRI_TRUE) {
		*predicate = node->standby == TRI_TRUE ? "was put in standby" : "was joining";
		return AVAILABILITY_PLANNED;
	}
	return AVAILABILITY_UP;
}

static void sample_add_node(struct sample *sample, const struct pacemaker *pacemaker,
			    const struct pcmk_node *node)
{
	if (node->type == PCMK_NODE_BUNDLE) {
		sample_add_part(sample, AVAILABILITY_NODE, node->name);
		return;
	}
	const char *predicate = "";
	struct sample_entity *entity = sample_add(sample, AVAILABILITY_NODE, node->name);
	entity->state = sample_node_state(pacemaker, node, &predicate);
	if (entity->state == AVAILABILITY_UP)
		return;
	/* It names the node, because the outages of its resources have the same cause. */
	entity->cause = arena_printf(sample->arena, "%.100s %s", entity->name, predicate);
	if (entity->state == AVAILABILITY_PLANNED && node->online == TRI_FALSE &&
	    sample_find_carrier(pacemaker, node) == SIZE_MAX) {
		entity->flags = SAMPLE_OFFLINE;
		entity->since_ms = pcmk_fenced_ms(pacemaker, node->name, INT64_MAX);
	}
}

/* `node`: NULL for any. */
static void sample_list_failures(const struct pacemaker *pacemaker, const char *id,
				 const char *node, struct arena *arena, struct vec *facts)
{
	for (size_t i = pacemaker->failure_count; i-- > 0;) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (!same_text(pcmk_failed_name(failure), id) ||
		    (node != NULL && failure->node != NULL && strcmp(failure->node, node) != 0))
			continue;
		const char *cause = arena_printf(
			arena, "%s failed on %s: %s", text_or(failure->task, "an operation"),
			text_or(failure->node, "a node"),
			text_or(failure->exit_reason, pcmk_failure_result(failure)));
		VEC_ADD(facts, struct sample_fact, SAMPLE_FAILURE, cause, failure->last_change.ms);
	}
}

/* Includes the bans of the groups and clones around the resource. */
static void sample_list_bans(const struct pacemaker *pacemaker, size_t index, struct vec *facts)
{
	for (int32_t i = (int32_t)index; i >= 0; i = pacemaker->resources[i].parent) {
		for (size_t k = 0; k < pacemaker->ban_count; k++) {
			const struct pcmk_ban *ban = &pacemaker->bans[k];
			if (same_text(ban->resource, pacemaker->resources[i].id) &&
			    ban->score <= -PCMK_INFINITY)
				VEC_ADD(facts, struct sample_fact, .kind = SAMPLE_BAN,
					.text = text_or(ban->node, "a node"));
		}
	}
}

static void sample_explain_resource(struct sample_entity *entity, const struct cluster *cluster,
				    size_t head, const struct resource_health *health,
				    struct arena *arena)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	struct vec facts = { 0 };
	if (pcmk_is_kept_stopped(pacemaker, head)) {
		entity->state = AVAILABILITY_PLANNED;
		entity->cause = "it was disabled";
		return;
	}
	if (sample_hosts_is_node_across(cluster, health->lost_on)) {
		entity->state = AVAILABILITY_UNKNOWN;
		entity->cause = "it was on the other side of a partition";
		return;
	}
	entity->state = AVAILABILITY_MOVED;
	entity->location = health->lost_on;
	if (health->failed_on != NULL) {
		entity->state = AVAILABILITY_DOWN;
		entity->cause = arena_printf(arena, "it failed on %s", health->failed_on);
	}
	sample_list_failures(pacemaker, pacemaker->resources[head].id, health->failed_on, arena,
			     &facts);
	sample_list_bans(pacemaker, head, &facts);
	entity->fact_count = facts.count;
	entity->facts = vec_give(&facts, sizeof(struct sample_fact), arena);
}

static struct sample_entity *sample_add_instances(struct sample *sample,
						  const struct cluster *cluster, size_t head,
						  const char *name, struct resource_health health)
{
	struct sample_entity *entity = sample_add(sample, AVAILABILITY_RESOURCE, name);
	/* availability_align() adds the time that a start or stop takes, from the operations. */
	const bool is_moving = health.transition != FAULT_NONE &&
			       !cluster_is_promotable(cluster, pcmk_unit(cluster->pacemaker, head));
	if (!health.serves && !is_moving)
		sample_explain_resource(entity, cluster, head, &health, sample->arena);
	else if (health.promoted == 1 || health.count == 1)
		entity->location = health.node;
	if (!health.serves && is_moving && health.transition == FAULT_STOPPING)
		sample_stopped_anticipate(cluster, entity);
	sample_stopped_apply(cluster, sample->summary.stop, head, entity);
	return entity;
}

static void sample_add_resource(struct sample *sample, const struct cluster *cluster, size_t head)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const struct pcmk_resource *r = &pacemaker->resources[head];
	struct replica replica;
	if (!pcmk_is_leaf(r) || cluster->resources[head].head != head || r->orphaned == TRI_TRUE)
		return;
	if (bundle_is_support(pacemaker, head)) {
		sample_add_part(sample, AVAILABILITY_RESOURCE, r->id);
		return;
	}
	if (!bundle_replica(pacemaker, head, &replica) || replica.container != head) {
		sample_add_instances(sample, cluster, head, r->id,
				     resource_health_of_peers(cluster, head));
		return;
	}
	/* Without an inner resource, the containers of a bundle are its instances. */
	if ((size_t)r->parent == replica.bundle + 1)
		sample_add_instances(sample, cluster, head, replica.name,
				     resource_health_of_peers(cluster, head));
	struct sample_entity *container = sample_add_instances(sample, cluster, head, r->id,
							       resource_health_of(cluster, head));
	container->flags |= SAMPLE_CONTAINER;
	container->resource = replica.name;
}

static enum availability_state sample_application_state(const struct application *application)
{
	if (application->class == APPLICATION_UNKNOWN)
		return AVAILABILITY_UNKNOWN;
	if (resource_health_is_serving(application) &&
	    application->class != APPLICATION_TWO_PRIMARIES)
		return AVAILABILITY_UP;
	if (application->class == APPLICATION_PLANNED ||
	    application->class == APPLICATION_BY_DESIGN)
		return AVAILABILITY_PLANNED;
	return AVAILABILITY_DOWN;
}

static void sample_add_application(struct sample *sample, const struct cluster *cluster,
				   const struct application *application)
{
	if (application->service != NULL)
		return;
	struct sample_entity *entity =
		sample_add(sample, AVAILABILITY_APPLICATION,
			   text_or(application->title, application->resource));
	entity->state = sample_application_state(application);
	entity->resource = application->resource;
	if (entity->state != AVAILABILITY_UP)
		entity->cause = application->text;
	for (size_t i = 0; i < application->node_count; i++) {
		if (application->nodes[i].role == APPLICATION_PRIMARY)
			entity->location = application->nodes[i].node;
	}
	sample_stopped_apply(cluster, sample->summary.stop,
			     cluster_resource_first(cluster, application->resource), entity);
}

static void sample_read_status(struct sample *sample, const struct cluster *cluster)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	struct sample_summary *summary = &sample->summary;
	summary->has_status = true;
	/* Text abridges the status, and a node without a DC may have an outdated CIB. */
	summary->lists_resources = !pacemaker->is_text && pacemaker->summary.dc != NULL;
	summary->stops_all = pacemaker->summary.stop_all_resources == TRI_TRUE;
	sample_read_change(sample, cluster);
	sample_read_newest_failure(sample, pacemaker);
}

struct sample sample_take_nodes(const struct cluster *cluster, enum cluster_stop stop)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	struct sample sample = { .arena = arena_new() };
	struct sample_summary *summary = &sample.summary;
	summary->cluster = cluster->name;
	summary->is_named = cluster->corosync != NULL || cluster->cib != NULL;
	sample_read_sources(&sample, cluster->snapshot);
	if (pacemaker == NULL)
		return sample;
	summary->lacks_quorum = pacemaker->summary.quorate == TRI_FALSE;
	summary->dc = pacemaker->summary.dc;
	summary->stop = stop;
	summary->is_starting = summary->unheard == NULL && pcmk_is_starting(pacemaker);
	if (summary->is_starting)
		summary->unheard = "the queried node had only just started";
	if (summary->unheard == NULL)
		sample_read_status(&sample, cluster);
	else if (summary->stop == CLUSTER_STOP_NONE)
		return sample;
	for (size_t i = 0; i < pacemaker->node_count; i++)
		sample_add_node(&sample, pacemaker, &pacemaker->nodes[i]);
	VEC_FOREACH (struct sample_entity, node, &sample.entities)
		sample_stopped_apply(cluster, summary->stop, CLUSTER_NONE, node);
	return sample;
}

/* Sets `tables` and SAMPLE_OUTDATED. A single HAProxy has none to disagree with. */
static void sample_count_tables(struct sample *sample, const struct cluster *cluster)
{
	if (cluster->instance_count < 2)
		return;
	struct sample_entity *entities = sample->entities.items;
	struct map backends = { 0 };
	struct map failed = { 0 };
	for (size_t i = 0; i < sample->entities.count; i++) {
		if (entities[i].kind == AVAILABILITY_SERVICE)
			map_add(&backends, entities[i].name, i);
	}
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->instance != NULL && visibility_has_failed(source))
			map_add(&failed, source->instance, i);
	}
	for (size_t i = 0; i < cluster->service_count; i++) {
		const size_t at = map_get(&backends, cluster->services[i].backend);
		if (at == MAP_NONE)
			continue;
		if (entities[at].tables++ == 0)
			entities[at].flags |= SAMPLE_OUTDATED;
		if (map_get(&failed, cluster->services[i].instance) == MAP_NONE)
			entities[at].flags &= ~(unsigned)SAMPLE_OUTDATED;
	}
	map_done(&backends);
	map_done(&failed);
}

struct sample sample_take(const struct cluster *cluster, const struct diagnosis *diagnosis,
			  enum cluster_stop stop, bool is_recorded)
{
	struct sample sample = sample_take_nodes(cluster, stop);
	sample.is_whole = true;
	if (sample.summary.has_status || sample.summary.stop != CLUSTER_STOP_NONE) {
		for (size_t i = 0; i < cluster->resource_count; i++)
			sample_add_resource(&sample, cluster, i);
		for (size_t i = 0; i < cluster->application_count; i++)
			sample_add_application(&sample, cluster, &cluster->applications[i]);
	}
	sample_services_add(&sample, cluster, diagnosis, is_recorded);
	sample_stopped_add_services(cluster, sample.summary.stop, &sample);
	sample_count_tables(&sample, cluster);
	return sample;
}

void sample_done(struct sample *sample)
{
	vec_done(&sample->entities);
	arena_free(sample->arena);
}
