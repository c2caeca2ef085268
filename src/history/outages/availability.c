/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Accumulates each entity's outages and unknown periods, and sums up its downtime. */

#include "history/outages/availability.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/by_time.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/sample_table.h"
#include "model/source_title.h"

const char *availability_kind_word(enum availability_kind kind)
{
#define X(id, word) [id] = word,
	static const char *const words[] = { AVAILABILITY_KINDS(X) };
#undef X
	return words[kind];
}

void availability_done(struct availability *availability)
{
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		free(entity->key);
		free(entity->location);
		free(entity->resource);
		vec_done(&entity->outages);
		vec_done(&entity->needs);
		vec_done(&entity->causes);
		vec_done(&entity->unknown);
	}
	vec_done(&availability->entities);
	vec_done(&availability->blind);
	vec_done(&availability->silent);
	vec_done(&availability->stops);
	vec_done(&availability->stopped);
	removals_done(&availability->removals);
	sample_table_free(availability->samples);
	for (size_t i = 0; i < AVAILABILITY_KIND_COUNT; i++)
		map_done(&availability->names[i]);
}

struct availability_entity *availability_find(const struct availability *availability,
					      enum availability_kind kind, const char *name)
{
	size_t index = map_get(&availability->names[kind], text_or(name, AVAILABILITY_NO_NAME));
	return index == MAP_NONE ? NULL : availability_entity_at(availability, index);
}

struct availability_entity *availability_find_or_add(struct availability *availability,
						     enum availability_kind kind, const char *name)
{
	struct availability_entity *known = availability_find(availability, kind, name);
	if (known != NULL)
		return known;
	name = text_or(name, AVAILABILITY_NO_NAME);
	struct bytes key = { 0 };
	bytes_printf(&key, "%s:%s", availability_kind_word(kind), name);
	struct availability_entity *entity = vec_add(&availability->entities, sizeof(*entity));
	entity->kind = kind;
	entity->events_since_ms = INT64_MAX;
	entity->key = key.data;
	entity->name = strchr(key.data, ':') + 1;
	map_add(&availability->names[kind], entity->name, availability->entities.count - 1);
	return entity;
}

void availability_add(struct availability *availability, enum availability_kind kind,
		      const char *name)
{
	size_t count = availability->entities.count;
	struct availability_entity *entity = availability_find_or_add(availability, kind, name);
	if (availability->entities.count > count)
		entity->known_ms = entity->up_ms = availability->looked_ms - availability->begun_ms;
}

void availability_set_events_since(struct availability *availability, enum availability_kind kind,
				   const char *name, int64_t since_ms)
{
	struct availability_entity *entity = availability_find_or_add(availability, kind, name);
	entity->partial = since_ms == INT64_MAX;
	entity->events_since_ms = MIN(entity->events_since_ms, since_ms);
}

static bool availability_is_interrupted(enum availability_state state)
{
	return state >= AVAILABILITY_PLANNED;
}

/* Begins and ends the times in which the state of an entity is unknown, though it is there. */
static void availability_note_unknown(struct availability_entity *entity, bool unknown,
				      const char *cause, int64_t now_ms)
{
	if (entity->in_unknown) {
		struct availability_unknown *last = vec_last(&entity->unknown, sizeof(*last));
		last->to_ms = now_ms;
	}
	if (unknown && !entity->in_unknown) {
		struct availability_unknown *begun = vec_add(&entity->unknown, sizeof(*begun));
		begun->from_ms = begun->to_ms = now_ms;
		snprintf(begun->cause, sizeof(begun->cause), "%s", cause);
	}
	entity->in_unknown = unknown;
}

/* The cause of an outage can be seen this much later than its beginning. */
#define EXPLAINED_MS 5000

/* Whether an outage gets a new cause. A planned one becomes unplanned when something else goes wrong. */
static bool availability_is_explained(const struct availability_outage *last,
				      enum availability_state state, int64_t now_ms)
{
	return (last->planned && state == AVAILABILITY_DOWN) ||
	       (last->unexplained && state != AVAILABILITY_MOVED &&
		now_ms - last->from_ms <= EXPLAINED_MS);
}

static void availability_set_state(const struct availability *availability,
				   struct availability_entity *entity,
				   enum availability_state state, const char *cause)
{
	int64_t now_ms = MAX(availability->looked_ms, entity->since_ms);
	struct availability_outage *last = availability_last(&entity->outages);
	bool was = last != NULL && availability_is_interrupted(entity->state);
	bool is = availability_is_interrupted(state);
	/* Whether an entity is down again that has not worked since its last outage. */
	bool begins = is && !was &&
		      !(last != NULL && !last->until_removal &&
			now_ms - last->to_ms < availability->works_ms &&
			(state == AVAILABILITY_DOWN || !last->planned));
	if (entity->state != AVAILABILITY_UNKNOWN) {
		if (entity->seen_to_ms == 0)
			entity->seen_from_ms = entity->since_ms;
		entity->seen_to_ms = now_ms;
		entity->known_ms += now_ms - entity->since_ms;
	}
	if (entity->state == AVAILABILITY_UP)
		entity->up_ms += now_ms - entity->since_ms;
	entity->since_ms = now_ms;
	entity->state = state;
	if (was) {
		if ((entity->flags & SAMPLE_UNREACHED) == 0)
			last->reached_ms += now_ms - last->to_ms;
		last->to_ms = now_ms;
		last->open = state != AVAILABILITY_UP;
	} else if (begins) {
		last = vec_add(&entity->outages, sizeof(*last));
		last->from_ms = last->to_ms = now_ms;
		last->from_within_ms = availability->within_ms;
		last->open = true;
		last->event = availability->event;
	}
	if (begins || (was && is && availability_is_explained(last, state, now_ms))) {
		last->planned = state == AVAILABILITY_PLANNED;
		last->unexplained = state == AVAILABILITY_MOVED;
		last->guessed = availability->guesses;
		snprintf(last->cause, sizeof(last->cause), "%s", text_or(cause, ""));
	}
	if (is && last != NULL && availability->is_stopped)
		last->spans_stop = true;
}

int availability_outage_order(const void *a, const void *b)
{
	return num_cmp(&((const struct availability_outage *)a)->from_ms,
		       &((const struct availability_outage *)b)->from_ms);
}

size_t availability_first_until(const struct vec *outages, int64_t at_ms)
{
	return BY_TIME_FIND(outages->items, outages->count, struct availability_outage, to_ms,
			    at_ms);
}

struct availability_outage *availability_current_outage(struct availability *availability,
							enum availability_kind kind,
							const char *name)
{
	const struct availability_entity *entity = availability_find(availability, kind, name);
	if (entity == NULL || !availability_is_interrupted(entity->state))
		return NULL;
	return availability_last(&entity->outages);
}

void availability_take_back(struct availability *availability, enum availability_kind kind,
			    const char *name)
{
	struct availability_entity *entity = availability_find_or_add(availability, kind, name);
	if (!availability_is_interrupted(entity->state))
		return;
	entity->outages.count--;
	entity->state = AVAILABILITY_UNKNOWN;
}

void availability_note_location(struct availability_entity *entity, const char *location,
				const struct availability_outage *last)
{
	if (location == NULL || same_text(location, entity->location))
		return;
	if (entity->location != NULL && last != NULL && !last->planned)
		entity->failovers++;
	else if (entity->location != NULL)
		entity->moves++;
	free(entity->location);
	entity->location = xstrdup(location);
}

void availability_set_time(struct availability *availability, int64_t at_ms, int64_t within_ms)
{
	availability->looked_ms = at_ms;
	availability->within_ms = within_ms;
}

void availability_set(struct availability *availability, enum availability_kind kind,
		      const char *name, enum availability_state state, const char *cause,
		      const char *location)
{
	struct availability_entity *entity = availability_find_or_add(availability, kind, name);
	if (state == AVAILABILITY_UP)
		availability_note_location(entity, location,
					   availability_current_outage(availability, kind, name));
	availability_note_unknown(entity, state == AVAILABILITY_UNKNOWN && cause != NULL, cause,
				  availability->looked_ms);
	if (state != entity->state || availability_is_interrupted(state))
		availability_set_state(availability, entity, state, cause);
}

void availability_set_resource(struct availability *availability, const char *application,
			       const char *resource)
{
	struct availability_entity *entity =
		availability_find(availability, AVAILABILITY_APPLICATION, application);
	if (entity != NULL && entity->resource == NULL)
		entity->resource = xstrdup(resource);
}

void availability_end_entity(const struct availability *availability,
			     struct availability_entity *entity)
{
	availability_note_unknown(entity, false, NULL, availability->looked_ms);
	availability_set_state(availability, entity, AVAILABILITY_UNKNOWN, NULL);
}

static int64_t availability_sum_ms(const struct vec *unknown)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct availability_unknown, span, unknown)
		sum += span->to_ms - span->from_ms;
	return sum;
}

void availability_subtract(const struct availability_unknown *span, const struct vec *cuts,
			   struct vec *kept)
{
	const struct availability_unknown *cut = cuts->items;
	struct availability_unknown rest = *span;
	for (size_t i = BY_TIME_FIND(cut, cuts->count, struct availability_unknown, to_ms,
				     span->from_ms + 1);
	     i < cuts->count && cut[i].from_ms < span->to_ms; i++) {
		struct availability_unknown before = rest;
		before.to_ms = cut[i].from_ms;
		if (before.from_ms < before.to_ms)
			VEC_PUSH(kept, struct availability_unknown, before);
		rest.from_ms = MAX(rest.from_ms, cut[i].to_ms);
	}
	if (rest.from_ms < rest.to_ms || rest.from_ms == span->from_ms)
		VEC_PUSH(kept, struct availability_unknown, rest);
}

int64_t availability_blind_ms(const struct availability *availability)
{
	return availability_sum_ms(&availability->blind);
}

int64_t availability_unknown_ms(const struct availability *availability,
				const struct availability_entity *entity)
{
	return availability_sum_ms(&availability->blind) + availability_sum_ms(&entity->unknown);
}

int64_t availability_lost_ms(const struct availability_entity *entity, bool planned)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
		if (outage->planned == planned)
			sum += outage->to_ms - outage->from_ms;
	}
	return sum;
}

int64_t availability_unreached_ms(const struct availability_entity *service)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct availability_outage, outage, &service->outages) {
		if (outage->is_unreached && !outage->at_most)
			sum += MAX(outage->to_ms - outage->from_ms - outage->reached_ms, 0);
	}
	return sum;
}

char *availability_format_silence(char out[static AVAILABILITY_CAUSE_SIZE], const char *source,
				  const char *reason)
{
	snprintf(out, AVAILABILITY_CAUSE_SIZE, "%s did not respond%s%.160s", SOURCE_TITLE(source),
		 text_is_empty(reason) ? "" : ": ", text_or(reason, ""));
	return out;
}
