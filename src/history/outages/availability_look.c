/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds samples (sample.h) to an availability record, and finds the causes that only earlier ones
 * show. */

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/availability.h"
#include "history/outages/availability_services.h"
#include "history/outages/sample_table.h"
#include "history/outages/sample_take.h"

/* The cluster acts for one reason until it pauses for longer than this. */
#define PAUSE_MS 60000
/* The default of Pacemaker's shutdown-escalation. */
#define SHUTDOWN_MS (20 * CLOCK_MINUTE_MS)

struct look {
	struct availability *availability;
	const struct sample_summary *summary;
	int64_t at_ms;
	char cause[AVAILABILITY_CAUSE_SIZE];
};

/* Sets the reason for the cluster's actions from now on. */
static void PRINTF_LIKE(3, 4)
	availability_set_trigger(struct look *look, bool planned, const char *fmt, ...)
{
	struct availability_trigger *trigger = &look->availability->trigger;
	va_list args;
	trigger->at_ms = look->at_ms;
	trigger->planned = planned;
	va_start(args, fmt);
	vsnprintf(trigger->words, sizeof(trigger->words), fmt, args);
	va_end(args);
}

/* Returns the reason for the cluster's actions, or NULL, and notes that they continue. */
static const struct availability_trigger *availability_continue_trigger(struct look *look)
{
	struct availability_trigger *trigger = &look->availability->trigger;
	if (trigger->words[0] == '\0' || look->at_ms - trigger->at_ms > PAUSE_MS)
		return NULL;
	trigger->at_ms = look->at_ms;
	return trigger;
}

static void availability_read_change(struct look *look)
{
	const struct sample_summary *summary = look->summary;
	struct availability *availability = look->availability;
	/* A restart rewrites the CIB, with a new time and the author of the last change. */
	if (summary->stop != CLUSTER_STOP_NONE || summary->is_starting)
		availability->changed = NULL;
	if (summary->changed == NULL || same_text(availability->changed, summary->changed))
		return;
	if (availability->changed != NULL && summary->change != NULL)
		availability_set_trigger(look, true, "%s", summary->change);
	availability->changed = summary->changed;
}

/* Notes an operation that has failed since the last look, even if the resource works again. */
static void availability_read_failure(struct look *look)
{
	const struct sample_summary *summary = look->summary;
	struct availability *availability = look->availability;
	if (!summary->has_status)
		return;
	if (availability->failed_ms != 0 && summary->failure != NULL &&
	    summary->failed_ms > availability->failed_ms)
		availability_set_trigger(look, false, "%s", summary->failure);
	availability->failed_ms = MAX(availability->failed_ms, MAX(summary->failed_ms, 1));
}

/* Whether a node that looks stopped was lost before, or fenced since it was up. */
static bool availability_is_lost(const struct availability_entity *known,
				 const struct sample_entity *node)
{
	if ((node->flags & SAMPLE_OFFLINE) == 0 || known->state == AVAILABILITY_UNKNOWN)
		return false;
	return known->state == AVAILABILITY_DOWN ||
	       node->since_ms >= MAX(known->since_ms - 1000, 0);
}

static void availability_read_node(struct look *look, const struct sample_entity *node)
{
	const struct availability_entity *known =
		availability_find_or_add(look->availability, AVAILABILITY_NODE, node->name);
	const enum availability_state before = known->state;
	enum availability_state state = node->state;
	const char *cause = text_or(node->cause, "");
	if (availability_is_lost(known, node)) {
		snprintf(look->cause, sizeof(look->cause), "%.100s was lost", node->name);
		state = AVAILABILITY_DOWN;
		cause = look->cause;
	}
	availability_set(look->availability, AVAILABILITY_NODE, node->name, state, cause, NULL);
	if (state == before || before == AVAILABILITY_UNKNOWN)
		return;
	if (state == AVAILABILITY_DOWN || state == AVAILABILITY_PLANNED) {
		availability_set_trigger(look, state == AVAILABILITY_PLANNED, "%s", cause);
	} else if (state == AVAILABILITY_UP) {
		const struct availability_outage *last = vec_last(&known->outages, sizeof(*last));
		availability_set_trigger(look, last->planned, "%s came back", node->name);
	}
}

/* Older failures are of an earlier outage: Pacemaker repairs some within a second, and continues to show them. */
static int64_t availability_failing_since(const struct availability_entity *known)
{
	if (known == NULL)
		return INT64_MAX;
	int64_t since_ms = known->since_ms - 1000;
	if (known->state != AVAILABILITY_UP || known->outages.count == 0)
		return since_ms;
	const struct availability_outage *last = vec_last(&known->outages, sizeof(*last));
	return last->from_ms >= since_ms ? last->from_ms + 1 : since_ms;
}

/* The failure of a resource since a time, or NULL. */
static const char *availability_find_failure(const struct sample_entity *resource, int64_t since_ms)
{
	for (size_t i = 0; i < resource->fact_count; i++) {
		const struct sample_fact *fact = &resource->facts[i];
		if (fact->kind == SAMPLE_FAILURE &&
		    (fact->at_ms == CLOCK_UNKNOWN || fact->at_ms >= since_ms))
			return fact->text;
	}
	return NULL;
}

/* Returns `node` if the resource is banned from it; for NULL, any such node. Else NULL. */
static const char *availability_find_ban(const struct sample_entity *resource, const char *node)
{
	for (size_t i = 0; i < resource->fact_count; i++) {
		const struct sample_fact *fact = &resource->facts[i];
		if (fact->kind == SAMPLE_BAN && (node == NULL || same_text(fact->text, node)))
			return fact->text;
	}
	return NULL;
}

/* Finds why a resource does not run that has not failed, and whose node is there. */
static enum availability_state availability_why_moved(struct look *look,
						      const struct sample_entity *resource,
						      const struct availability_entity *known)
{
	const char *ban = availability_find_ban(resource, known == NULL ? NULL : known->location);
	const struct availability_outage *last =
		known == NULL || known->state < AVAILABILITY_PLANNED
			? NULL
			: vec_last(&known->outages, sizeof(*last));
	const size_t size = sizeof(look->cause);
	/* An outage keeps its first cause. */
	if (last != NULL && !last->unexplained) {
		look->availability->guesses = last->guessed;
		memcpy(look->cause, last->cause, size);
		return known->state;
	}
	if (ban != NULL) {
		snprintf(look->cause, size, "it was banned from %s", ban);
		return AVAILABILITY_PLANNED;
	}
	if (look->summary->stops_all) {
		snprintf(look->cause, size, "stop-all-resources was set");
		return AVAILABILITY_PLANNED;
	}
	const struct availability_trigger *trigger = availability_continue_trigger(look);
	if (trigger != NULL) {
		look->availability->guesses = true;
		snprintf(look->cause, size, "the cluster stopped or moved it after %.150s",
			 trigger->words);
		return trigger->planned ? AVAILABILITY_PLANNED : AVAILABILITY_DOWN;
	}
	const char *what =
		known == NULL ? "it had not been started yet" : "the cluster stopped or moved it";
	const char *why = known == NULL ? "" : " without an operator request";
	snprintf(look->cause, size, "%s%s", what,
		 look->summary->lacks_quorum ? ": there was no quorum" : why);
	return AVAILABILITY_MOVED;
}

/* Finds why a resource that should run does not, from its last known location. */
static enum availability_state
availability_why_not(struct look *look, const struct sample_entity *resource, const char **cause)
{
	const struct availability_entity *known =
		availability_find(look->availability, AVAILABILITY_RESOURCE, resource->name);
	const char *location = text_or(resource->location, known == NULL ? NULL : known->location);
	const struct availability_entity *node =
		location == NULL
			? NULL
			: availability_find(look->availability, AVAILABILITY_NODE, location);
	*cause = text_or(availability_find_failure(resource, availability_failing_since(known)),
			 resource->cause);
	if (node != NULL && (node->state == AVAILABILITY_DOWN ||
			     (node->state == AVAILABILITY_PLANNED && *cause == NULL))) {
		const struct availability_outage *away = vec_last(&node->outages, sizeof(*away));
		*cause = away->cause;
		return node->state;
	}
	if (*cause != NULL)
		return AVAILABILITY_DOWN;
	*cause = look->cause;
	return availability_why_moved(look, resource, known);
}

static void availability_read_resource(struct look *look, const struct sample_entity *resource)
{
	enum availability_state state = resource->state;
	const char *cause = resource->cause;
	if (state > AVAILABILITY_PLANNED)
		state = availability_why_not(look, resource, &cause);
	availability_set(look->availability, AVAILABILITY_RESOURCE, resource->name, state, cause,
			 resource->location);
	look->availability->guesses = false;
	struct availability_entity *entity =
		availability_find_or_add(look->availability, AVAILABILITY_RESOURCE, resource->name);
	if ((resource->flags & SAMPLE_CONTAINER) != 0)
		entity->bundle = resource->resource;
	if (state != AVAILABILITY_UNKNOWN || cause == NULL)
		return;
	struct availability_unknown *span = vec_last(&entity->unknown, sizeof(*span));
	span->is_across = true;
}

/* Whether an entity that is gone was removed from the configuration, and is not merely
 * unreported. */
static bool availability_is_removed(const struct look *look, const struct sample_entity *gone)
{
	if (gone->kind != AVAILABILITY_SERVICE)
		return look->summary->lists_resources;
	const struct availability_entity *known =
		availability_find(look->availability, gone->kind, gone->name);
	if (known != NULL && known->is_direct)
		return look->summary->unheard == NULL;
	return !look->summary->lacks_backends;
}

static void availability_forget(const struct look *look, const struct sample_entity *gone,
				bool is_removed)
{
	struct availability *availability = look->availability;
	struct availability_entity *entity =
		availability_find(availability, gone->kind, gone->name);
	if (entity == NULL)
		return;
	const char *cause = NULL;
	if (gone->kind == AVAILABILITY_SERVICE)
		availability_services_end(availability, entity);
	const bool needs_status = gone->kind != AVAILABILITY_SERVICE || entity->is_direct;
	if (needs_status && (entity->state != AVAILABILITY_UNKNOWN || entity->in_unknown))
		cause = look->summary->unheard;
	availability_set(availability, gone->kind, gone->name, AVAILABILITY_UNKNOWN, cause, NULL);
	if (!is_removed)
		return;
	/* A new resource of the same name has not moved from there. */
	free(entity->location);
	entity->location = NULL;
	if (entity->outages.count > 0) {
		struct availability_outage *last = vec_last(&entity->outages, sizeof(*last));
		last->open = false;
	}
}

/* Returns whether it may still be configured. */
static bool availability_read_gone(const struct look *look, const struct sample_entity *gone)
{
	struct removals *removals = &look->availability->removals;
	if (removals_find(removals, gone->kind, gone->name, look->at_ms) != NULL)
		return false;
	const bool is_removed = availability_is_removed(look, gone);
	availability_forget(look, gone, is_removed);
	if (is_removed)
		removals_begin(removals, gone->kind, gone->name, look->at_ms);
	return !is_removed;
}

/* Whether the responding HAProxys have dropped a backend that a failed one still lists. If they
 * never had it, it is down with that one. */
static bool availability_is_leftover(const struct availability *availability,
				     const struct sample_entity *service)
{
	if ((service->flags & SAMPLE_OUTDATED) == 0)
		return false;
	const struct availability_entity *known =
		availability_find(availability, service->kind, service->name);
	return known != NULL && service->tables < known->tables;
}

static void availability_read_service(struct availability *availability,
				      const struct sample_entity *service)
{
	availability_services_read(availability, service);
	if ((service->flags & SAMPLE_OUTDATED) == 0)
		availability_find(availability, service->kind, service->name)->tables =
			service->tables;
}

/* Returns whether to read it at the next look, too: the cause of an outage depends on the time, and
 * on other entities. */
static bool availability_read_entity(void *user, const struct sample_entity *entity)
{
	struct look *look = user;
	if ((entity->flags & SAMPLE_GONE) != 0 ||
	    availability_is_leftover(look->availability, entity))
		return availability_read_gone(look, entity);
	removals_end(&look->availability->removals, entity->kind, entity->name, look->at_ms);
	if ((entity->flags & SAMPLE_UNUSED) != 0)
		availability_services_forget_unused(look->availability, entity->name);
	if ((entity->flags & (SAMPLE_PART | SAMPLE_UNUSED)) != 0) {
		availability_forget(look, entity, false);
		return false;
	}
	switch (entity->kind) {
	case AVAILABILITY_NODE: availability_read_node(look, entity); break;
	case AVAILABILITY_RESOURCE: availability_read_resource(look, entity); break;
	case AVAILABILITY_SERVICE: availability_read_service(look->availability, entity); break;
	default:
		availability_set(look->availability, entity->kind, entity->name, entity->state,
				 entity->cause, entity->location);
		availability_set_resource(look->availability, entity->name, entity->resource);
	}
	return entity->state != AVAILABILITY_UP || (entity->flags & SAMPLE_IN_TRANSITION) != 0;
}

/* A node without quorum that the others have lost knows nothing of them. */
static bool availability_is_cut_off(const struct availability *availability,
				    const struct sample_summary *summary)
{
	if (!summary->lacks_quorum)
		return false;
	const struct availability_entity *dc =
		availability_find(availability, AVAILABILITY_NODE, summary->dc);
	return dc != NULL && dc->state == AVAILABILITY_DOWN;
}

static void availability_note_stop(struct availability *availability, bool is_stopped,
				   int64_t at_ms)
{
	if (availability->is_stopped) {
		struct availability_unknown *span = vec_last(&availability->stopped, sizeof(*span));
		span->to_ms = at_ms;
	} else if (is_stopped) {
		VEC_ADD(&availability->stopped, struct availability_unknown, .from_ms = at_ms,
			.to_ms = at_ms);
	}
	availability->is_stopped = is_stopped;
}

/* When the last node went down, as far as the statuses show that. */
static int64_t availability_find_shutdown_ms(const struct availability *availability)
{
	int64_t last_ms = availability->begun_ms;
	VEC_FOREACH (const struct availability_entity, entity, &availability->entities) {
		if (entity->kind != AVAILABILITY_NODE || entity->state < AVAILABILITY_PLANNED)
			continue;
		const struct availability_outage *outage =
			vec_last(&entity->outages, sizeof(*outage));
		last_ms = MAX(last_ms, outage->from_ms);
	}
	return last_ms;
}

static void availability_read_stop(const struct look *look)
{
	struct availability *availability = look->availability;
	const enum cluster_stop stop = look->summary->stop;
	struct availability_stop *last = availability->stops.count == 0
						 ? NULL
						 : vec_last(&availability->stops, sizeof(*last));
	availability_note_stop(availability, stop != CLUSTER_STOP_NONE, look->at_ms);
	if (last != NULL && !last->is_over) {
		last->to_ms = look->at_ms;
		last->is_over = look->summary->has_status;
	} else if (stop != CLUSTER_STOP_NONE) {
		/* Nodes in standby have been down since long before their shutdown. */
		int64_t shutdown_ms = availability_find_shutdown_ms(availability);
		if (look->at_ms - shutdown_ms > SHUTDOWN_MS ||
		    (last != NULL && shutdown_ms < last->to_ms))
			shutdown_ms = look->at_ms;
		VEC_ADD(&availability->stops, struct availability_stop, .shutdown_ms = shutdown_ms,
			.to_ms = look->at_ms, .is_planned = stop != CLUSTER_STOP_UNSEEN);
	}
}

void availability_load(struct availability *availability, const struct sample *sample)
{
	if (availability->samples == NULL)
		availability->samples = sample_table_new();
	sample_table_update(availability->samples, sample);
}

void availability_look(struct availability *availability, int64_t at_ms)
{
	struct sample_table *samples = availability->samples;
	const struct sample_summary *summary = sample_table_summary(samples);
	struct look look = { .availability = availability, .summary = summary, .at_ms = at_ms };
	if (availability_is_cut_off(availability, summary))
		return;
	/* A stopped cluster runs nothing until it has elected a DC. */
	if (availability->is_stopped && summary->is_starting)
		return;
	if (availability->is_blind) {
		availability_end(availability, at_ms);
		sample_table_touch(samples);
	}
	availability_set_time(availability, at_ms, -1);
	if (availability->begun_ms == 0)
		availability->begun_ms = at_ms;
	/* The name stays while its source is not responding. */
	if (availability->cluster == NULL || summary->is_named)
		availability->cluster = summary->cluster;
	/* Causes come before their effects. */
	availability_read_change(&look);
	sample_table_drain(samples, AVAILABILITY_NODE, availability_read_entity, &look);
	availability_read_stop(&look);
	availability_read_failure(&look);
	sample_table_drain(samples, AVAILABILITY_RESOURCE, availability_read_entity, &look);
	sample_table_drain(samples, AVAILABILITY_APPLICATION, availability_read_entity, &look);
	sample_table_drain(samples, AVAILABILITY_SERVICE, availability_read_entity, &look);
	availability->lists_resources = availability->lists_resources || summary->lists_resources;
	availability->hung_ms = summary->hung_ms;
	availability->sampled_ms = at_ms;
}

void availability_update(struct availability *availability, const struct cluster *cluster,
			 int64_t at_ms)
{
	struct sample sample =
		sample_take(cluster, NULL, CLUSTER_STOP_NONE, availability->recorded);
	availability_load(availability, &sample);
	availability_look(availability, at_ms);
	sample_done(&sample);
}

void availability_end(struct availability *availability, int64_t at_ms)
{
	availability_set_time(availability, at_ms, 0);
	availability_note_stop(availability, false, at_ms);
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		availability_services_end(availability, entity);
		availability_end_entity(availability, entity);
	}
	if (availability->is_blind) {
		struct availability_unknown *span = vec_last(&availability->blind, sizeof(*span));
		span->to_ms = at_ms;
	}
	availability->is_blind = false;
}

void availability_blind(struct availability *availability, int64_t at_ms)
{
	if (availability->is_blind)
		return;
	availability_end(availability, at_ms);
	availability->is_blind = true;
	VEC_ADD(&availability->blind, struct availability_unknown, .from_ms = at_ms,
		.to_ms = at_ms);
}
