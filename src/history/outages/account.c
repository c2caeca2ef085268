/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/sample_table.h"

const char *account_kind_word(enum account_kind kind)
{
#define X(id, word) [id] = word,
	static const char *const words[] = { ACCOUNT_KINDS(X) };
#undef X
	return words[kind];
}

void account_done(struct account *account)
{
	VEC_FOREACH (struct account_entity, entity, &account->entities) {
		free(entity->key);
		free(entity->place);
		free(entity->resource);
		vec_done(&entity->outages);
		vec_done(&entity->needs);
		vec_done(&entity->causes);
		vec_done(&entity->unknown);
	}
	vec_done(&account->entities);
	vec_done(&account->blind);
	vec_done(&account->silent);
	vec_done(&account->stops);
	vec_done(&account->stopped);
	removals_done(&account->removals);
	sample_table_free(account->samples);
	for (size_t i = 0; i < ACCOUNT_KIND_COUNT; i++)
		map_done(&account->names[i]);
}

const struct account_entity *account_find(const struct account *account, enum account_kind kind,
					  const char *name)
{
	size_t index = map_get(&account->names[kind], text_or(name, ACCOUNT_NO_NAME));
	return index == MAP_NONE ? NULL : (struct account_entity *)account->entities.items + index;
}

struct account_entity *account_find_or_add(struct account *account, enum account_kind kind,
					   const char *name)
{
	name = text_or(name, ACCOUNT_NO_NAME);
	struct account_entity *entities = account->entities.items;
	const size_t index = map_get(&account->names[kind], name);
	if (index != MAP_NONE)
		return &entities[index];
	struct bytes key = { 0 };
	bytes_printf(&key, "%s:%s", account_kind_word(kind), name);
	struct account_entity *entity = vec_add(&account->entities, sizeof(*entity));
	entity->kind = kind;
	entity->events_since_ms = INT64_MAX;
	entity->key = key.data;
	entity->name = strchr(key.data, ':') + 1;
	map_add(&account->names[kind], entity->name, account->entities.count - 1);
	return entity;
}

void account_add(struct account *account, enum account_kind kind, const char *name)
{
	size_t count = account->entities.count;
	struct account_entity *entity = account_find_or_add(account, kind, name);
	if (account->entities.count > count)
		entity->known_ms = entity->up_ms = account->looked_ms - account->begun_ms;
}

void account_set_events_since(struct account *account, enum account_kind kind, const char *name,
			      int64_t since_ms)
{
	struct account_entity *entity = account_find_or_add(account, kind, name);
	entity->partial = since_ms == INT64_MAX;
	entity->events_since_ms = MIN(entity->events_since_ms, since_ms);
}

static bool account_is_interrupted(enum account_state state)
{
	return state >= ACCOUNT_PLANNED;
}

/* Begins and ends the times in which the state of an entity is unknown, though it is there. */
static void account_note_unknown(struct account_entity *entity, bool unknown, const char *cause,
				 int64_t now_ms)
{
	if (entity->in_unknown) {
		struct account_unknown *last = vec_last(&entity->unknown, sizeof(*last));
		last->to_ms = now_ms;
	}
	if (unknown && !entity->in_unknown) {
		struct account_unknown *begun = vec_add(&entity->unknown, sizeof(*begun));
		begun->from_ms = begun->to_ms = now_ms;
		snprintf(begun->cause, sizeof(begun->cause), "%s", cause);
	}
	entity->in_unknown = unknown;
}

/* The cause of an outage can be seen this much later than its beginning. */
#define EXPLAINED_MS 5000

/* Whether an outage gets a new cause. A planned one becomes unplanned when something else goes wrong. */
static bool account_is_explained(const struct account_outage *last, enum account_state state,
				 int64_t now_ms)
{
	return (last->planned && state == ACCOUNT_DOWN) ||
	       (last->unexplained && state != ACCOUNT_MOVED &&
		now_ms - last->from_ms <= EXPLAINED_MS);
}

static void account_set_state(const struct account *account, struct account_entity *entity,
			      enum account_state state, const char *cause)
{
	int64_t now_ms = MAX(account->looked_ms, entity->since_ms);
	struct account_outage *last =
		entity->outages.count == 0 ? NULL : vec_last(&entity->outages, sizeof(*last));
	bool was = last != NULL && account_is_interrupted(entity->state);
	bool is = account_is_interrupted(state);
	/* Whether an entity is down again that has not worked since its last outage. */
	bool begins = is && !was &&
		      !(last != NULL && !last->until_removal &&
			now_ms - last->to_ms < account->works_ms &&
			(state == ACCOUNT_DOWN || !last->planned));
	if (entity->state != ACCOUNT_UNKNOWN) {
		if (entity->seen_to_ms == 0)
			entity->seen_from_ms = entity->since_ms;
		entity->seen_to_ms = now_ms;
		entity->known_ms += now_ms - entity->since_ms;
	}
	if (entity->state == ACCOUNT_UP)
		entity->up_ms += now_ms - entity->since_ms;
	entity->since_ms = now_ms;
	entity->state = state;
	if (was) {
		if ((entity->traits & SAMPLE_UNREACHED) == 0)
			last->reached_ms += now_ms - last->to_ms;
		last->to_ms = now_ms;
		last->to_within_ms = account->within_ms;
		last->open = state != ACCOUNT_UP;
	} else if (begins) {
		last = vec_add(&entity->outages, sizeof(*last));
		last->from_ms = last->to_ms = now_ms;
		last->from_within_ms = account->within_ms;
		last->open = true;
		last->event = account->event;
	}
	if (begins || (was && is && account_is_explained(last, state, now_ms))) {
		last->planned = state == ACCOUNT_PLANNED;
		last->unexplained = state == ACCOUNT_MOVED;
		last->guessed = account->guesses;
		snprintf(last->cause, sizeof(last->cause), "%s", text_or(cause, ""));
	}
	if (is && last != NULL && account->is_stopped)
		last->spans_stop = true;
}

size_t account_first_until(const struct vec *outages, int64_t at_ms)
{
	const struct account_outage *items = outages->items;
	size_t low = 0;
	size_t high = outages->count;
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (items[middle].to_ms < at_ms)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

struct account_outage *account_current_outage(struct account *account, enum account_kind kind,
					      const char *name)
{
	const struct account_entity *entity = account_find(account, kind, name);
	if (entity == NULL || !account_is_interrupted(entity->state) || entity->outages.count == 0)
		return NULL;
	return vec_last(&entity->outages, sizeof(struct account_outage));
}

void account_take_back(struct account *account, enum account_kind kind, const char *name)
{
	struct account_entity *entity = account_find_or_add(account, kind, name);
	if (!account_is_interrupted(entity->state))
		return;
	entity->outages.count--;
	entity->state = ACCOUNT_UNKNOWN;
}

/* Counts a change of the node: as a failover if something was wrong, else as a move. */
static void account_note_place(struct account_entity *entity, const char *place, bool interrupted)
{
	if (place == NULL || same_text(place, entity->place))
		return;
	const struct account_outage *last =
		interrupted ? vec_last(&entity->outages, sizeof(*last)) : NULL;
	if (entity->place != NULL && last != NULL && !last->planned)
		entity->failovers++;
	else if (entity->place != NULL)
		entity->moves++;
	free(entity->place);
	entity->place = xstrdup(place);
}

void account_set_time(struct account *account, int64_t at_ms, int64_t within_ms)
{
	account->looked_ms = at_ms;
	account->within_ms = within_ms;
}

void account_set(struct account *account, enum account_kind kind, const char *name,
		 enum account_state state, const char *cause, const char *place)
{
	struct account_entity *entity = account_find_or_add(account, kind, name);
	bool interrupted = account_is_interrupted(entity->state);
	account_note_unknown(entity, state == ACCOUNT_UNKNOWN && cause != NULL, cause,
			     account->looked_ms);
	if (state != entity->state || account_is_interrupted(state))
		account_set_state(account, entity, state, cause);
	if (state == ACCOUNT_UP)
		account_note_place(entity, place, interrupted);
}

void account_set_resource(struct account *account, const char *application, const char *resource)
{
	size_t index = map_get(&account->names[ACCOUNT_APPLICATION],
			       text_or(application, ACCOUNT_NO_NAME));
	struct account_entity *entities = account->entities.items;
	if (index != MAP_NONE && entities[index].resource == NULL)
		entities[index].resource = xstrdup(resource);
}

void account_end_entity(const struct account *account, struct account_entity *entity)
{
	account_note_unknown(entity, false, NULL, account->looked_ms);
	account_set_state(account, entity, ACCOUNT_UNKNOWN, NULL);
}

static int64_t account_sum_ms(const struct vec *unknown)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct account_unknown, span, unknown)
		sum += span->to_ms - span->from_ms;
	return sum;
}

static size_t account_first_span_after(const struct vec *spans, int64_t at_ms)
{
	const struct account_unknown *items = spans->items;
	size_t low = 0;
	size_t high = spans->count;
	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		if (items[middle].to_ms <= at_ms)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

void account_subtract(const struct account_unknown *span, const struct vec *cuts, struct vec *kept)
{
	const struct account_unknown *cut = cuts->items;
	struct account_unknown rest = *span;
	for (size_t i = account_first_span_after(cuts, span->from_ms);
	     i < cuts->count && cut[i].from_ms < span->to_ms; i++) {
		struct account_unknown before = rest;
		before.to_ms = cut[i].from_ms;
		if (before.from_ms < before.to_ms)
			VEC_PUSH(kept, struct account_unknown, before);
		rest.from_ms = MAX(rest.from_ms, cut[i].to_ms);
	}
	if (rest.from_ms < rest.to_ms || rest.from_ms == span->from_ms)
		VEC_PUSH(kept, struct account_unknown, rest);
}

int64_t account_blind_ms(const struct account *account)
{
	return account_sum_ms(&account->blind);
}

int64_t account_unknown_ms(const struct account *account, const struct account_entity *entity)
{
	return account_sum_ms(&account->blind) + account_sum_ms(&entity->unknown);
}

int64_t account_lost_ms(const struct account_entity *entity, bool planned)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct account_outage, outage, &entity->outages) {
		if (outage->planned == planned)
			sum += outage->to_ms - outage->from_ms;
	}
	return sum;
}

int64_t account_unreached_ms(const struct account_entity *service)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct account_outage, outage, &service->outages) {
		if (outage->is_unreached && !outage->at_most)
			sum += MAX(outage->to_ms - outage->from_ms - outage->reached_ms, 0);
	}
	return sum;
}

struct account_range account_lost_range(const struct account_entity *entity)
{
	struct account_range sum = { 0, 0 };
	VEC_FOREACH (const struct account_outage, o, &entity->outages) {
		int64_t least_ms = o->to_ms - o->to_within_ms - o->from_ms;
		if (o->open)
			continue;
		sum.least_ms += MAX(least_ms, 0);
		sum.most_ms += o->to_ms - o->from_ms + o->from_within_ms;
	}
	return sum;
}

char *account_format_silence(char out[static ACCOUNT_CAUSE_SIZE], const char *source,
			     const char *reason)
{
	snprintf(out, ACCOUNT_CAUSE_SIZE, "%s did not respond%s%.160s", source,
		 reason == NULL || reason[0] == '\0' ? "" : ": ", text_or(reason, ""));
	return out;
}
