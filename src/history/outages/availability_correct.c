/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the outages found in a cluster's states with those found in its events
 * (availability.h). */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "history/outages/availability.h"
#include "history/outages/estimates.h"

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000
/* A recorder sees what lasts longer than this. */
#define SEEN_MS 10000
/* A resource that a recorder has as up for this long has started. */
#define STARTED_MS 30000

static void availability_outages_add(struct vec *to, const struct availability_entity *entity)
{
	if (entity == NULL)
		return;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages)
		VEC_PUSH(to, struct availability_outage, *outage);
}

/* Lists the outages of an entity by events. Without a promoted instance, a resource is down, too. */
static struct vec availability_list_by_events(const struct availability *events,
					      const struct availability_entity *entity)
{
	struct vec both = { 0 };
	struct vec logged = { 0 };
	availability_outages_add(&both, availability_find(events, entity->kind, entity->name));
	if (entity->kind == AVAILABILITY_RESOURCE)
		availability_outages_add(
			&both, availability_find(events, AVAILABILITY_PROMOTED, entity->name));
	vec_sort(&both, sizeof(struct availability_outage), availability_outage_order);
	VEC_FOREACH (struct availability_outage, outage, &both) {
		if (outage->open)
			outage->to_ms = CLOCK_END_MS;
		estimates_add(&logged, *outage);
		if (outage->open)
			break;
	}
	vec_done(&both);
	return logged;
}

/* Until when an outage of events overlaps others. */
static int64_t availability_reach_ms(const struct availability_outage *logged, int64_t slack_ms)
{
	return logged->open && !logged->until_removal ? INT64_MAX : logged->to_ms + slack_ms;
}

static bool availability_overlaps(const struct availability_outage *logged,
				  const struct availability_outage *outage, int64_t slack_ms)
{
	return outage->to_ms + slack_ms >= logged->from_ms &&
	       outage->from_ms <= availability_reach_ms(logged, slack_ms);
}

static bool availability_is_logged(const struct vec *logged, const struct availability_outage *seen,
				   int64_t slack_ms)
{
	/* The last one may be open, and so outlast its end. */
	const size_t first = availability_first_until(logged, seen->from_ms - slack_ms);
	const struct availability_outage *items = logged->items;
	return logged->count > 0 &&
	       availability_overlaps(&items[MIN(first, logged->count - 1)], seen, slack_ms);
}

/* A recorder sees a service and its events at once, so that they do not differ by clocks. */
static int64_t availability_slack_ms(const struct availability *states, enum availability_kind kind)
{
	return states->recorded && kind == AVAILABILITY_SERVICE ? 0 : SLACK_MS;
}

bool availability_has_outage(const struct availability *states,
			     const struct availability_entity *by_events,
			     const struct availability_outage *seen)
{
	return by_events != NULL &&
	       availability_is_logged(&by_events->outages, seen,
				      availability_slack_ms(states, by_events->kind));
}

/* The sum of the outages in the states that overlap one of events. */
static int64_t availability_seen_around_ms(const struct availability_entity *entity,
					   const struct availability_outage *logged)
{
	int64_t sum = 0;
	AVAILABILITY_FOREACH_DURING (seen, &entity->outages, logged->from_ms - SLACK_MS,
				     availability_reach_ms(logged, SLACK_MS)) {
		sum += seen->to_ms - seen->from_ms;
	}
	return sum;
}

/* Lists the outages by events that an application shares with its resource, which must not be corrected yet. Where the states differ,
 * they count: a database can serve without a promotion, and be down with one. */
static struct vec availability_list_shared(const struct availability *states,
					   const struct availability *events,
					   const struct availability_entity *application)
{
	const struct availability_entity *resource =
		availability_find(states, AVAILABILITY_RESOURCE, application->resource);
	if (resource == NULL)
		return (struct vec){ 0 };
	struct vec logged = availability_list_by_events(events, resource);
	struct availability_outage *items = logged.items;
	size_t kept = 0;
	for (size_t i = 0; i < logged.count; i++) {
		if (availability_seen_around_ms(application, &items[i]) ==
		    availability_seen_around_ms(resource, &items[i]))
			items[kept++] = items[i];
	}
	logged.count = kept;
	return logged;
}

/* The part of an outage in these times: struct availability_unknown. */
static int64_t availability_overlap_ms(const struct availability_outage *outage,
				       const struct vec *unknown)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct availability_unknown, span, unknown) {
		const int64_t ms =
			MIN(span->to_ms, outage->to_ms) - MAX(span->from_ms, outage->from_ms);
		sum += MAX(ms, 0);
	}
	return sum;
}

/* The part of an outage in which the states do not show the entity. */
static int64_t availability_unseen_ms(const struct availability *states,
				      const struct availability_entity *entity,
				      const struct availability_outage *outage)
{
	/* Nothing is unknown of a service that only logs have. */
	return entity->known_ms == states->looked_ms - states->begun_ms
		       ? 0
		       : availability_overlap_ms(outage, &states->blind) +
				 availability_overlap_ms(outage, &entity->unknown);
}

int64_t availability_seen_lost_ms(const struct availability *states,
				  const struct availability_entity *entity)
{
	int64_t sum = availability_lost_ms(entity, true) + availability_lost_ms(entity, false);
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages)
		sum -= availability_unseen_ms(states, entity, outage);
	return sum;
}

/* Whether the outage is none: a resource that returns without a start was never down, only not visible. `known`: its events, or NULL. */
static bool availability_was_unseen(const struct availability *events,
				    const struct availability_entity *entity,
				    const struct availability_entity *known,
				    const struct availability_outage *outage)
{
	bool started = known != NULL && known->events_since_ms >= outage->from_ms &&
		       (known->events_since_ms == INT64_MAX ||
			known->events_since_ms <= outage->to_ms + SLACK_MS);
	return entity->kind == AVAILABILITY_RESOURCE && events->events_since_ms != 0 &&
	       outage->from_ms >= events->events_since_ms && !outage->open && !started &&
	       (outage->unexplained || outage->guessed);
}

/* Completes an outage of an event by the states: how long an open one lasted, when one began that was noticed late, and why. */
static void availability_complete_outage(const struct availability_entity *entity,
					 struct availability_outage *logged)
{
	logged->unexplained = true;
	if (entity == NULL || entity->outages.count == 0)
		return;
	const struct availability_outage *like = entity->outages.items;
	const struct availability_outage *end = like + entity->outages.count;
	like += availability_first_until(&entity->outages, logged->from_ms - SLACK_MS);
	/* A state can show an outage for some seconds more, until the next one has begun. */
	while (like != end && like->to_ms < logged->from_ms &&
	       logged->from_ms - like->from_ms > SLACK_MS)
		like++;
	if (like == end || (!availability_overlaps(logged, like, 0) &&
			    llabs(like->from_ms - logged->from_ms) > SLACK_MS))
		return;
	logged->unexplained = like->unexplained || like->guessed;
	logged->is_unreached = like->is_unreached;
	logged->reached_ms = like->reached_ms;
	/* A state that lacks a resource although nothing stopped or failed has only lost its history, until the next probe. */
	const bool was_erased =
		logged->is_assumed && (like->unexplained || (like->guessed && like->planned));
	if (logged->from_within_ms == -1 && !was_erased)
		logged->from_ms = MIN(logged->from_ms, like->from_ms);
	if (!logged->unexplained) {
		logged->planned = like->planned;
		memcpy(logged->cause, like->cause, sizeof(logged->cause));
	}
	while (logged->open && like + 1 != end && like->open)
		like++;
	logged->to_ms = logged->open && !like->open ? like->to_ms : logged->to_ms;
	logged->open = logged->open && like->open;
}

/* Whether a resource's node was lost only to a partition without quorum, and it was up afterward. */
static bool availability_was_across(const struct availability_entity *entity,
				    const struct availability_outage *logged)
{
	VEC_FOREACH (const struct availability_unknown, span, &entity->unknown) {
		if (span->is_across && span->from_ms - SEEN_MS <= logged->from_ms &&
		    logged->from_ms < span->to_ms)
			return availability_find_during(&entity->outages, span->to_ms,
							span->to_ms) == NULL;
	}
	return false;
}

/* Whether a recorder saw an entity work after an outage without an end had begun. A cleanup has
 * erased the start that ended it, or that start came between two polls. */
static bool availability_was_back(const struct availability *states,
				  const struct availability_entity *entity,
				  const struct availability_outage *logged)
{
	struct availability_outage after = { .from_ms = logged->from_ms - SLACK_MS,
					     .to_ms = logged->from_ms + STARTED_MS };
	if (logged->from_ms < states->begun_ms)
		after.from_ms = after.to_ms = states->begun_ms;
	return entity->up_ms > 0 && entity->seen_to_ms >= after.to_ms &&
	       availability_find_during(&entity->outages, after.from_ms, after.to_ms) == NULL &&
	       availability_unseen_ms(states, entity, &after) == 0;
}

/* Whether something was up all the time: an event is about one HAProxy or instance, and the states are of all of them. `entity`: in the
 * states, or NULL. */
static bool availability_was_served(const struct availability *states,
				    const struct availability_entity *entity,
				    const struct availability_outage *logged, bool partial)
{
	if (entity == NULL)
		return partial;
	if (logged->sign_ms != 0 && availability_was_across(entity, logged))
		return true;
	if (states->recorded && logged->open && availability_was_back(states, entity, logged))
		return true;
	if (availability_find_during(&entity->outages, logged->from_ms - SLACK_MS,
				     availability_reach_ms(logged, SLACK_MS)) != NULL)
		return false;
	if (partial || !states->recorded || entity->kind != AVAILABILITY_SERVICE ||
	    logged->to_ms - logged->from_ms < SLACK_MS || logged->from_ms < states->begun_ms)
		return partial;
	return entity->seen_from_ms <= logged->from_ms && logged->to_ms <= entity->seen_to_ms &&
	       availability_unseen_ms(states, entity, logged) == 0;
}

/* Events only show the backends of a service, and cannot tell which HAProxy its clients use. Whether the outage of one is a part of a
 * longer outage of the path, or outlasts it because the clients have moved to another HAProxy. `service`: in the states, or NULL. */
static bool availability_is_part(const struct availability *states,
				 const struct availability_entity *service,
				 const struct availability_outage *logged)
{
	if (service == NULL || service->kind != AVAILABILITY_SERVICE)
		return false;
	const int64_t before_ms = states->recorded ? 0 : SEEN_MS;
	const int64_t after_ms = states->recorded ? SLACK_MS : SEEN_MS;
	const int64_t end_ms =
		logged->open && !logged->until_removal ? states->looked_ms : logged->to_ms;
	AVAILABILITY_FOREACH_DURING (seen, &service->outages, logged->from_ms,
				     availability_reach_ms(logged, 0)) {
		if (seen->from_ms + before_ms < logged->from_ms ||
		    (!logged->open && seen->to_ms - after_ms > logged->to_ms) ||
		    (states->recorded && !seen->open && logged->from_ms >= states->begun_ms &&
		     seen->to_ms > logged->from_ms && seen->to_ms + SLACK_MS < end_ms))
			return true;
	}
	return false;
}

/* A cleanup can erase the start that ended an outage, which then seems to last until the end of a
 * later one. Moves the earlier ones from `logged` to `parts`. `resource`: in a recorder's states. */
static void availability_split_erased(const struct availability_entity *resource,
				      struct availability_outage *logged, struct vec *parts)
{
	const struct availability_outage *last = NULL;
	AVAILABILITY_FOREACH_DURING (seen, &resource->outages, logged->from_ms, logged->to_ms) {
		if (last != NULL && !last->open && seen->from_ms - last->to_ms > STARTED_MS) {
			struct availability_outage part = *logged;
			part.to_ms = last->to_ms;
			availability_complete_outage(resource, &part);
			VEC_PUSH(parts, struct availability_outage, part);
			logged->from_ms = seen->from_ms;
			logged->sign_ms = 0;
		}
		last = seen;
	}
}

/* Whether an outage that rests on the states of a stopped cluster outlasts them. Pacemaker keeps
 * only the last start, so the resource may have been up long before. */
static bool availability_outlasts_stop(const struct availability_entity *entity,
				       const struct availability_outage *logged)
{
	if (entity == NULL || !logged->spans_stop)
		return false;
	const struct availability_outage *seen =
		availability_find_during(&entity->outages, logged->from_ms + 1, logged->from_ms);
	return seen != NULL && seen->open && (logged->open || logged->to_ms > seen->to_ms);
}

void availability_complete(struct availability *events, const struct availability *others,
			   const struct availability *services)
{
	VEC_FOREACH (struct availability_entity, entity, &events->entities) {
		const struct availability *states =
			entity->kind == AVAILABILITY_SERVICE ? services : others;
		/* A resource is down, too, while it has no promoted instance. */
		enum availability_kind kind = entity->kind == AVAILABILITY_PROMOTED
						      ? AVAILABILITY_RESOURCE
						      : entity->kind;
		const struct availability_entity *like =
			availability_find(states, kind, entity->name);
		const bool is_recorded = states->recorded && like != NULL;
		struct vec kept = { 0 };
		/* In scheduler inputs, a container's events do not count for its bundle. */
		if (like != NULL && entity->partial)
			entity->bundle = like->bundle;
		VEC_FOREACH (struct availability_outage, logged, &entity->outages) {
			if (availability_was_served(states, like, logged, entity->partial) ||
			    availability_is_part(states, like, logged) ||
			    availability_outlasts_stop(like, logged))
				continue;
			if (is_recorded && entity->kind == AVAILABILITY_RESOURCE && !logged->open)
				availability_split_erased(like, logged, &kept);
			availability_complete_outage(like, logged);
			logged->open = logged->open && !logged->until_removal;
			VEC_PUSH(&kept, struct availability_outage, *logged);
		}
		vec_done(&entity->outages);
		entity->outages = kept;
	}
}

/* Adds an outage of events, as far as it is in the reported time. */
static void availability_add_by_event(const struct availability *availability,
				      struct availability_entity *entity,
				      const struct availability_outage *logged, int64_t from_ms)
{
	struct availability_outage outage = *logged;
	outage.from_ms = MAX(outage.from_ms, from_ms);
	if (outage.open || outage.to_ms > availability->looked_ms)
		outage.to_ms = availability->looked_ms;
	if (outage.to_ms > outage.from_ms && outage.to_ms > availability->begun_ms)
		VEC_PUSH(&entity->outages, struct availability_outage, outage);
}

/* Events may show only the restart after a stop of the cluster. */
static void availability_extend_to_stop(const struct vec *logged,
					const struct availability_outage *seen)
{
	struct availability_outage *first =
		availability_find_during(logged, seen->from_ms, seen->to_ms + SLACK_MS);
	if (first == NULL || first->from_ms <= seen->from_ms + SLACK_MS)
		return;
	first->from_ms = seen->from_ms;
	first->planned = seen->planned;
	memcpy(first->cause, seen->cause, sizeof(first->cause));
}

/* An outage that is listed must count, also where events have extended it over a time without
 * states. One whose end nothing shows lasts only as long as the states do. */
static void availability_reconcile_unknown(const struct availability *availability,
					   struct availability_entity *entity)
{
	if (entity->unknown.count == 0)
		return;
	struct vec down = { 0 };
	VEC_FOREACH (struct availability_outage, outage, &entity->outages) {
		if (outage->open)
			outage->to_ms =
				MAX(outage->from_ms, MIN(outage->to_ms, entity->seen_to_ms));
		VEC_ADD(&down, struct availability_unknown, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms);
	}
	const int64_t before_ms = availability_unknown_ms(availability, entity);
	struct vec unknown = { 0 };
	VEC_FOREACH (const struct availability_unknown, span, &entity->unknown)
		availability_subtract(span, &down, &unknown);
	vec_done(&entity->unknown);
	vec_done(&down);
	entity->unknown = unknown;
	entity->known_ms += before_ms - availability_unknown_ms(availability, entity);
}

void availability_recount(const struct availability *availability,
			  struct availability_entity *entity, int64_t before_ms)
{
	const int64_t gained_ms = before_ms - availability_seen_lost_ms(availability, entity);
	entity->up_ms = MIN(MAX(entity->up_ms + gained_ms, 0), entity->known_ms);
	availability_reconcile_unknown(availability, entity);
}

static void availability_entity_correct(const struct availability *availability,
					struct availability_entity *entity,
					const struct availability *events, int64_t from_ms)
{
	const struct availability_entity *known =
		availability_find(events, entity->kind, entity->name);
	struct vec logged = entity->kind == AVAILABILITY_APPLICATION
				    ? availability_list_shared(availability, events, entity)
				    : availability_list_by_events(events, entity);
	struct vec seen = entity->outages;
	int64_t lost_ms = availability_seen_lost_ms(availability, entity);
	VEC_FOREACH (const struct availability_outage, outage, &seen) {
		if (outage->spans_stop)
			availability_extend_to_stop(&logged, outage);
	}
	entity->outages = (struct vec){ 0 };
	VEC_FOREACH (const struct availability_outage, exact, &logged)
		availability_add_by_event(availability, entity, exact, from_ms);
	VEC_FOREACH (const struct availability_outage, outage, &seen) {
		/* Events do not show that a person keeps a node away, for example in standby. */
		bool is_covered = known != NULL &&
				  outage->from_ms + SLACK_MS >= known->events_since_ms &&
				  (entity->kind != AVAILABILITY_NODE || !outage->planned);
		is_covered = is_covered || availability_was_unseen(events, entity, known, outage);
		if ((!is_covered || outage->spans_stop) &&
		    !availability_is_logged(&logged, outage,
					    availability_slack_ms(availability, entity->kind)))
			VEC_PUSH(&entity->outages, struct availability_outage, *outage);
	}
	vec_sort(&entity->outages, sizeof(struct availability_outage), availability_outage_order);
	availability_align(availability, entity);
	const struct availability_outage *first = entity->outages.items;
	if (entity->outages.count > 0 && first->from_ms < availability->begun_ms) {
		entity->known_ms += availability->begun_ms - first->from_ms;
		lost_ms += availability->begun_ms - first->from_ms;
	}
	availability_recount(availability, entity, lost_ms);
	vec_done(&seen);
	vec_done(&logged);
}

/* Without a recording, HAProxy is read once, and its counters tell the outages before that. They
 * count against the whole time, and not against that moment. */
static void availability_add_service(struct availability *availability, const char *name)
{
	availability_add(availability, AVAILABILITY_SERVICE, name);
	if (availability->recorded)
		return;
	struct availability_entity *service =
		availability_find(availability, AVAILABILITY_SERVICE, name);
	const int64_t rest_ms =
		MAX(availability->looked_ms - availability->begun_ms - service->known_ms -
			    availability_unknown_ms(availability, service),
		    0);
	service->known_ms += rest_ms;
	service->up_ms += rest_ms;
}

void availability_correct(struct availability *availability, const struct availability *events,
			  int64_t from_ms)
{
	VEC_FOREACH (const struct availability_entity, by_events, &events->entities) {
		if (by_events->kind == AVAILABILITY_SERVICE)
			availability_add_service(availability, by_events->name);
	}
	/* An application needs its resource as it is in the states, and a service needs them corrected. */
	static const enum availability_kind order[] = { AVAILABILITY_APPLICATION, AVAILABILITY_NODE,
							AVAILABILITY_RESOURCE,
							AVAILABILITY_SERVICE };
	for (size_t i = 0; i < ARRAY_SIZE(order); i++) {
		VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
			if (entity->kind == order[i])
				availability_entity_correct(availability, entity, events, from_ms);
		}
	}
}

/* Adds an outage that no event reports, at a time when the entity has none. */
static struct availability_outage *availability_add_unlogged(struct availability_entity *entity,
							     int64_t from_ms, int64_t to_ms,
							     const char *cause)
{
	const size_t at = availability_first_until(&entity->outages, from_ms + 1);
	vec_push(&entity->outages, sizeof(struct availability_outage));
	struct availability_outage *added =
		(struct availability_outage *)entity->outages.items + at;
	memmove(added + 1, added, (entity->outages.count - 1 - at) * sizeof(*added));
	*added = (struct availability_outage){
		.from_ms = from_ms, .to_ms = to_ms, .from_within_ms = SEEN_MS, .is_unlogged = true
	};
	snprintf(added->cause, sizeof(added->cause), "%s", cause);
	entity->up_ms = MAX(entity->up_ms - (to_ms - from_ms), 0);
	return added;
}

void availability_add_requests(struct availability *availability, const char *service,
			       int64_t requests, int64_t failed)
{
	struct availability_entity *entity =
		availability_find(availability, AVAILABILITY_SERVICE, service);
	if (entity == NULL)
		return;
	entity->requests += MIN(requests, INT64_MAX - entity->requests);
	entity->failed += MIN(failed, INT64_MAX - entity->failed);
}

void availability_add_failures(struct availability *availability, const char *service,
			       int64_t from_ms, int64_t to_ms, int64_t lost_ms, bool planned,
			       const char *cause)
{
	struct availability_entity *entity =
		availability_find(availability, AVAILABILITY_SERVICE, service);
	if (entity == NULL)
		return;
	AVAILABILITY_FOREACH_DURING (outage, &entity->outages, from_ms - SLACK_MS,
				     to_ms + SLACK_MS) {
		lost_ms -= MIN(outage->to_ms, to_ms + SLACK_MS) -
			   MAX(outage->from_ms, from_ms - SLACK_MS);
	}
	int64_t begin_ms = MAX(from_ms, availability->begun_ms);
	const int64_t end_ms = MIN(to_ms, availability->looked_ms);
	const int64_t first_ms = begin_ms;
	/* Requests fail before a health check notices. */
	AVAILABILITY_FOREACH_DURING (outage, &entity->outages, first_ms, end_ms) {
		const int64_t earlier_ms = MAX(MIN(lost_ms, outage->from_ms - begin_ms), 0);
		outage->from_ms -= earlier_ms;
		outage->reached_ms += earlier_ms;
		entity->up_ms = MAX(entity->up_ms - earlier_ms, 0);
		lost_ms -= earlier_ms;
		begin_ms = outage->to_ms;
	}
	lost_ms = MIN(lost_ms, end_ms - begin_ms);
	if (lost_ms < AVAILABILITY_FAILURES_MS)
		return;
	struct availability_outage *added =
		availability_add_unlogged(entity, begin_ms, begin_ms + lost_ms, cause);
	added->planned = planned;
	added->counts_len = strlen(added->cause);
}
