/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives the start and end of a service's outages from its sampled states. */

#include "history/outages/availability_services.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "history/outages/availability_causes.h"

/* A monitor finds a fault within this time. */
#define FOUND_MS 60000
/* A sign is confirmed within this time, or it had another reason. */
#define SIGN_MS 30000
/* A backup of keepalived takes over, and reports that, within this time. */
#define TAKEOVER_MS 10000
/* A busy host delays a poll for less than this, and the heartbeats of one that is cut off expire. */
#define LATE_MS 20000
/* A diagnosis and the documents that led to it are recorded within this time. */
#define SKEW_MS 1000

/* The sample of a service, completed from the availability record. */
struct entry {
	const struct sample_entity *sample;
	enum availability_state state;
	unsigned flags; /* enum sample_flag */
	bool guessed;
	char cause[AVAILABILITY_CAUSE_SIZE];
};

static bool availability_services_has(const struct entry *entry, unsigned flags)
{
	return (entry->flags & flags) != 0;
}

/* Takes the state of an entity's current outage, and returns its cause. NULL: it is in none. */
static const char *availability_services_adopt(struct availability *availability,
					       enum availability_kind kind, const char *name,
					       struct entry *entry)
{
	const struct availability_outage *outage =
		availability_current_outage(availability, kind, name);
	if (outage == NULL)
		return NULL;
	entry->state = availability_find_or_add(availability, kind, name)->state;
	entry->guessed = outage->guessed;
	return outage->cause;
}

/* When a host is reachable again, its HAProxy stays silent until the next poll gets through. That
 * is not the reason if the host reports it as halted, or if only the diagnosis was in doubt. */
static bool availability_services_is_still_unheard(const struct availability *availability,
						   const struct sample_entity *sample)
{
	if (sample->since_ms <= 0 || sample->since_ms > availability->hung_ms ||
	    (sample->flags & SAMPLE_HALTED) != 0)
		return false;
	const struct availability_entity *known =
		availability_find(availability, AVAILABILITY_SERVICE, sample->name);
	return known != NULL && known->in_unknown && (known->flags & SAMPLE_ONLY_DIAGNOSED) == 0;
}

static struct entry availability_services_complete(struct availability *availability,
						   const struct sample_entity *sample)
{
	struct entry entry = { .sample = sample,
			       .state = sample->state,
			       .flags = sample->flags,
			       .guessed = (sample->flags & SAMPLE_OF_START) != 0 };
	const char *cause = text_or(sample->cause, "");
	const char *own = NULL;
	const char *deeper = NULL;
	/* Unless the operations tell more, a start belongs to the work that came just before it. */
	if (entry.guessed && availability->trigger.planned &&
	    availability->looked_ms - availability->trigger.at_ms <= SIGN_MS)
		entry.state = AVAILABILITY_PLANNED;
	if (availability_services_has(&entry, SAMPLE_IN_TRANSITION))
		own = availability_services_adopt(availability, AVAILABILITY_SERVICE, sample->name,
						  &entry);
	else if (sample->resource != NULL)
		deeper = availability_services_adopt(availability, AVAILABILITY_RESOURCE,
						     sample->resource, &entry);
	else if (availability_services_is_still_unheard(availability, sample))
		entry.state = AVAILABILITY_UNKNOWN;
	/* An operation prolongs an outage, which keeps its cause. */
	if (own != NULL)
		entry.flags &= SAMPLE_IN_TRANSITION | SAMPLE_AT_MOST | SAMPLE_ONLY_LATE;
	if (deeper != NULL)
		snprintf(entry.cause, sizeof(entry.cause), "%.64s: %.130s", cause, deeper);
	else
		snprintf(entry.cause, sizeof(entry.cause), "%s", text_or(own, cause));
	return entry;
}

/* When the first of the signs that this sample confirms appeared; INT64_MAX: there is none. */
static int64_t availability_services_sign_ms(const struct availability *availability,
					     const struct availability_entity *entity,
					     const struct sample_entity *sample)
{
	int64_t first_ms = INT64_MAX;
	for (size_t i = 0; i < AVAILABILITY_SIGNS; i++) {
		const int64_t sign_ms = entity->signs_ms[i];
		if ((entity->flags & sample->flags & SAMPLE_SIGN(i)) != 0 &&
		    sign_ms > availability->begun_ms &&
		    availability->looked_ms - sign_ms <= SIGN_MS)
			first_ms = MIN(first_ms, sign_ms);
	}
	return first_ms;
}

/* Whether a service is being watched, and is in no outage. */
static bool availability_services_may_be_up(const struct availability_entity *entity)
{
	return entity->state == AVAILABILITY_UP || entity->in_unknown;
}

/* Polls of a dead host time out before the cluster notices its loss. Takes back the periods of
 * unknown state and the uptime that were counted since the sign. */
static void availability_services_rewind(struct availability_entity *entity, int64_t sign_ms)
{
	if (sign_ms > entity->since_ms)
		return;
	int64_t up_ms = entity->since_ms - sign_ms;
	for (; entity->unknown.count > 0; entity->unknown.count--) {
		struct availability_unknown *last = vec_last(&entity->unknown, sizeof(*last));
		const int64_t from_ms = MAX(last->from_ms, sign_ms);
		const int64_t to_ms = MIN(last->to_ms, entity->since_ms);
		up_ms -= MAX(to_ms - from_ms, 0);
		if (last->from_ms < sign_ms) {
			last->to_ms = MIN(last->to_ms, sign_ms);
			break;
		}
	}
	entity->known_ms -= up_ms;
	entity->up_ms -= up_ms;
	entity->since_ms = sign_ms;
	entity->in_unknown = false;
}

/* Sets the availability record's time to the beginning of the entry's state. An HAProxy that was
 * known to hang takes a service down only when the VIP comes to it. */
static void availability_services_backdate(struct availability *availability,
					   struct availability_entity *entity,
					   const struct entry *entry)
{
	const struct sample_entity *sample = entry->sample;
	const int64_t at_ms = availability->looked_ms;
	int64_t since_ms = sample->since_ms > availability->hung_ms ? sample->since_ms : at_ms;
	/* No source covers the time until a poll has timed out. */
	if (entry->state == AVAILABILITY_UNKNOWN)
		since_ms = entity->state == AVAILABILITY_UP && at_ms - sample->since_ms < LATE_MS
				   ? MAX(sample->since_ms, entity->since_ms)
				   : at_ms;
	if (sample->lasted_ms > 0)
		since_ms = at_ms - sample->lasted_ms;
	if (availability_services_may_be_up(entity) && entry->state > AVAILABILITY_UP) {
		const int64_t sign_ms = availability_services_sign_ms(availability, entity, sample);
		availability_services_rewind(entity, sign_ms);
		since_ms = MIN(since_ms, sign_ms);
	}
	availability_set_time(availability,
			      since_ms > availability->begun_ms ? MIN(since_ms, at_ms) : at_ms, -1);
}

static void availability_services_continue(struct availability_outage *outage,
					   const struct entry *entry, int64_t at_ms)
{
	outage->at_most = outage->at_most && availability_services_has(entry, SAMPLE_AT_MOST);
	outage->is_unreached |= (entry->sample->flags & SAMPLE_UNREACHED) != 0;
	outage->is_only_late =
		outage->is_only_late && availability_services_has(entry, SAMPLE_ONLY_LATE);
	if (availability_services_has(entry, SAMPLE_OF_RESOURCE)) {
		outage->of_resource = true;
		/* Pacemaker has found the fault, too. A move away from it explains nothing. */
		if (outage->of_vip ||
		    (entry->state == AVAILABILITY_DOWN && at_ms - outage->from_ms <= FOUND_MS))
			outage->is_unlogged = false;
	}
	outage->ends_with_resource =
		availability_services_has(entry, SAMPLE_OF_RESOURCE | SAMPLE_IN_TRANSITION |
							 SAMPLE_OF_VIP) ||
		(outage->haproxy != 0 && outage->haproxy == entry->sample->haproxy);
	if (!outage->ends_with_resource)
		outage->other_fault_ms = at_ms;
}

/* Turns a short outage that has ended without any evidence but a timeout into a time of unknown
 * state. */
static void availability_services_retract_late(struct availability *availability,
					       struct availability_entity *entity, int64_t from_ms)
{
	const int64_t at_ms = availability->looked_ms;
	if (at_ms - from_ms >= LATE_MS)
		return;
	entity->known_ms -= entity->since_ms - from_ms;
	availability_take_back(availability, AVAILABILITY_SERVICE, entity->name);
	availability_set_time(availability, from_ms, -1);
	availability_set(availability, AVAILABILITY_SERVICE, entity->name, AVAILABILITY_UNKNOWN,
			 "HAProxy was running, but a poll timed out", NULL);
	availability_set_time(availability, at_ms, -1);
}

/* No source reports the failover of keepalived from a dead host as a fault: the host falls silent,
 * and then another one has its VIP. */
static void availability_services_note_takeover(struct availability *availability,
						struct availability_entity *entity,
						const struct sample_entity *sample)
{
	const int64_t at_ms = availability->looked_ms;
	const int64_t silent_ms = entity->signs_ms[0]; /* SAMPLE_HOLDER_SILENT is the first */
	char cause[AVAILABILITY_CAUSE_SIZE];
	if ((entity->flags & SAMPLE_HOLDER_SILENT) == 0 || entity->state != AVAILABILITY_UP ||
	    at_ms - silent_ms > TAKEOVER_MS || entity->holder == NULL || sample->location == NULL ||
	    strcmp(entity->holder, sample->location) == 0)
		return;
	snprintf(cause, sizeof(cause), "%.60s stopped responding; its VIP failed over to %.60s",
		 entity->holder, sample->location);
	availability_set_time(availability, silent_ms, -1);
	availability_set(availability, AVAILABILITY_SERVICE, entity->name, AVAILABILITY_DOWN, cause,
			 NULL);
	availability_set_time(availability, at_ms, -1);
	struct availability_outage *outage = vec_last(&entity->outages, sizeof(*outage));
	outage->is_unlogged = outage->is_unreached = true;
	entity->flags |= SAMPLE_UNREACHED; /* which the last sample could not know */
}

/* Ends an outage before the HAProxy that now serves has been read: the VIP is back, or the process. */
static void availability_services_end_early(struct availability *availability,
					    const struct availability_entity *entity,
					    const struct availability_outage *outage,
					    struct entry *entry)
{
	const bool has_vip = (outage->of_resource || outage->of_vip) &&
			     availability_services_has(entry, SAMPLE_HAS_VIP);
	const bool runs_again = (entity->flags & SAMPLE_HALTED) != 0 &&
				availability_services_has(entry, SAMPLE_ONLY_LATE) &&
				outage->haproxy == entry->sample->haproxy;
	if (!has_vip && !runs_again)
		return;
	availability_set(availability, AVAILABILITY_SERVICE, entity->name, AVAILABILITY_UP, NULL,
			 NULL);
	entry->state = AVAILABILITY_UNKNOWN;
}

/* Ends the current outage where planned work meets a diagnosed fault, so that neither counts as the
 * other. Returns whether it did. */
static bool availability_services_split(struct availability *availability,
					const struct availability_entity *entity,
					const struct entry *entry)
{
	const char *name = entity->name;
	struct availability_outage *outage =
		availability_current_outage(availability, AVAILABILITY_SERVICE, name);
	if (outage == NULL)
		return false;
	const bool work_begins =
		outage->of_diagnosis && entry->state == AVAILABILITY_PLANNED &&
		(entity->flags & (SAMPLE_ONLY_DIAGNOSED | SAMPLE_IN_TRANSITION)) != 0;
	const bool work_ends = outage->planned && entry->state == AVAILABILITY_DOWN &&
			       availability_services_has(entry, SAMPLE_ONLY_DIAGNOSED);
	if (!work_begins && !work_ends)
		return false;
	outage->of_resource =
		outage->of_resource || availability_services_has(entry, SAMPLE_OF_RESOURCE);
	outage->ends_with_resource = false;
	availability_set(availability, AVAILABILITY_SERVICE, name, AVAILABILITY_UP, NULL, NULL);
	return true;
}

/* Returns the outage that the service is in, or NULL. */
static struct availability_outage *availability_services_note(struct availability *availability,
							      struct availability_entity *entity,
							      struct entry *entry)
{
	const char *name = entry->sample->name;
	const int64_t at_ms = availability->looked_ms;
	const bool is_apart = availability_services_split(availability, entity, entry);
	struct availability_outage *outage =
		availability_current_outage(availability, AVAILABILITY_SERVICE, name);
	const bool begins = outage == NULL;
	if (begins)
		availability_services_backdate(availability, entity, entry);
	else if (outage->is_only_late && entry->state <= AVAILABILITY_UP)
		availability_services_retract_late(availability, entity, outage->from_ms);
	else
		availability_services_end_early(availability, entity, outage, entry);
	availability->guesses = entry->guessed;
	availability_set(availability, AVAILABILITY_SERVICE, name, entry->state, entry->cause,
			 NULL);
	availability->guesses = false;
	availability_set_time(availability, at_ms, -1);
	outage = availability_current_outage(availability, AVAILABILITY_SERVICE, name);
	if (outage == NULL)
		return NULL;
	if (begins) {
		outage->at_most = availability_services_has(entry, SAMPLE_AT_MOST);
		outage->is_unlogged = availability_services_has(entry, SAMPLE_UNLOGGED);
		outage->of_vip = availability_services_has(entry, SAMPLE_OF_VIP);
		outage->of_start = availability_services_has(entry, SAMPLE_OF_START);
		outage->of_halt = availability_services_has(entry, SAMPLE_HALTED);
		outage->of_diagnosis = availability_services_has(entry, SAMPLE_ONLY_DIAGNOSED);
		outage->is_apart = is_apart;
		outage->is_only_late = true;
		outage->lacked_quorum = availability_services_has(entry, SAMPLE_NO_QUORUM);
		outage->haproxy = entry->sample->haproxy;
	}
	availability_services_continue(outage, entry, at_ms);
	return outage;
}

static void availability_services_note_need(const struct availability *availability,
					    const struct sample_fact *fact, struct vec *needs)
{
	const size_t index = map_get(&availability->names[AVAILABILITY_RESOURCE], fact->text);
	struct availability_need *need = NULL;
	if (index == MAP_NONE || availability_entity_at(availability, index)->bundle != NULL)
		return;
	VEC_FOREACH (struct availability_need, known, needs) {
		if (known->resource == index)
			need = known;
	}
	if (need == NULL)
		need = vec_add(needs, sizeof(*need));
	need->resource = index;
	need->seen_ms = INT64_MAX;
	need->is_systemd = fact->kind == SAMPLE_NEEDS_UNIT;
	if (fact->kind == SAMPLE_ONLY_VIP && need->only_vip_ms == 0)
		need->only_vip_ms = availability->looked_ms;
}

/* A sign does not reach back across an outage or a gap in the recording. */
static void availability_services_remember(struct availability_entity *entity,
					   const struct sample_entity *sample, int64_t at_ms,
					   bool keeps_signs)
{
	for (size_t i = 0; i < AVAILABILITY_SIGNS; i++) {
		if ((entity->flags & SAMPLE_SIGN(i)) == 0 || !keeps_signs)
			entity->signs_ms[i] = at_ms;
	}
	entity->flags = sample->flags;
	entity->holder = text_or(sample->location, entity->holder);
	entity->is_direct = entity->is_direct || (sample->flags & SAMPLE_DIRECT) != 0;
	entity->backend = text_or(sample->backend, entity->backend);
}

/* Notes that the current needs of a service have lasted until the last complete look. */
static void availability_services_end_needs(const struct availability *availability,
					    struct availability_entity *service)
{
	VEC_FOREACH (struct availability_need, need, &service->needs) {
		if (need->seen_ms == INT64_MAX)
			need->seen_ms = availability->sampled_ms;
	}
}

static void availability_services_apply(struct availability *availability,
					struct availability_entity *entity,
					const struct sample_entity *service)
{
	struct entry entry = availability_services_complete(availability, service);
	availability_services_note_takeover(availability, entity, service);
	const bool keeps_signs = availability_services_may_be_up(entity);
	struct availability_outage *outage =
		availability_services_note(availability, entity, &entry);
	if (outage != NULL && (entity->flags & SAMPLE_STRAY_VIP) != 0)
		outage->follows_stray = true;
	availability_services_remember(entity, service, availability->looked_ms, keeps_signs);
	availability_services_end_needs(availability, entity);
	for (size_t i = 0; i < service->fact_count; i++) {
		const struct sample_fact *fact = &service->facts[i];
		if (fact->kind == SAMPLE_ONLY_VIP ? availability->recorded
						  : outage != NULL || entity->is_direct)
			availability_services_note_need(availability, fact, &entity->needs);
	}
}

/* Applies a claim from its beginning, once it has held for longer than the documents can lag. */
static void availability_services_confirm(struct availability *availability,
					  struct availability_entity *entity)
{
	const int64_t at_ms = availability->looked_ms;
	const int64_t within_ms = availability->within_ms;
	if (entity->claim_ms == 0 || at_ms - entity->claim_ms <= SKEW_MS)
		return;
	availability_set_time(availability, entity->claim_ms, -1);
	availability_services_apply(availability, entity, &entity->claim);
	availability_set_time(availability, at_ms, within_ms);
	entity->claim_ms = 0;
}

void availability_services_read(struct availability *availability,
				const struct sample_entity *service)
{
	struct availability_entity *entity =
		availability_find_or_add(availability, AVAILABILITY_SERVICE, service->name);
	availability_causes_note(entity, service, availability->looked_ms);
	availability_services_confirm(availability, entity);
	const bool is_confirmed =
		(entity->flags & SAMPLE_ONLY_DIAGNOSED) != 0 && entity->state == service->state;
	if ((service->flags & SAMPLE_ONLY_DIAGNOSED) == 0 || is_confirmed) {
		entity->claim_ms = 0;
		availability_services_apply(availability, entity, service);
		return;
	}
	if (entity->claim_ms == 0 || entity->claim.state != service->state)
		entity->claim_ms = availability->looked_ms;
	entity->claim = *service;
}

void availability_services_end(struct availability *availability,
			       struct availability_entity *service)
{
	availability_causes_note(service, NULL, availability->looked_ms);
	availability_services_confirm(availability, service);
	availability_services_end_needs(availability, service);
	service->claim_ms = 0;
}

void availability_services_forget_unused(struct availability *availability, const char *name)
{
	struct availability_entity *entity =
		availability_find(availability, AVAILABILITY_SERVICE, name);
	if (entity == NULL)
		return;
	const int64_t current_ms = entity->state == AVAILABILITY_UNKNOWN
					   ? 0
					   : availability->looked_ms - entity->since_ms;
	/* The diagnosis calls a backend without traffic no outage, which is not the same as up. */
	const bool has_worked = (entity->up_ms > 0 || entity->state == AVAILABILITY_UP) &&
				(entity->flags & SAMPLE_ONLY_DIAGNOSED) == 0;
	if (has_worked || entity->outages.count > 1 || entity->known_ms + current_ms > FOUND_MS)
		return;
	entity->state = AVAILABILITY_UNKNOWN;
	entity->outages.count = 0;
	entity->known_ms = entity->up_ms = entity->claim_ms = 0;
}
