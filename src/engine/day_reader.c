/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits a report into the items of its lists, and turns each into a part of a day. */

#include "engine/day_reader.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/day.h"

#define SCHEMA "holter-report/1"

struct day_reader {
	struct slice rest;
	struct arena *arena;
	int64_t length_ms;
	json_t *head; /* the members that are no lists */
	json_t *list; /* the key of the list that `rest` is in, or NULL */
	json_t *not_recorded;
	struct vec entities; /* struct day_entity */
	struct day_sessions sessions;
	struct vec trends; /* struct day_trend */
	struct vec recent; /* struct day_trend */
};

static const char *day_reader_text(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

static bool day_reader_time(const json_t *object, const char *key, int64_t *out_ms)
{
	const char *text = day_reader_text(object, key);
	return clock_parse(text, NULL, out_ms);
}

/* Adds the spans of a list. Those marked as planned get the state DAY_PLANNED. */
static void day_reader_add_spans(struct day_spans *spans, const json_t *list, enum day_state state,
				 struct arena *arena)
{
	size_t index;
	const json_t *item;
	json_array_foreach(list, index, item)
	{
		struct day_span *span = &spans->items[spans->count];
		const bool planned = json_is_true(json_object_get(item, "planned"));
		span->state = planned ? DAY_PLANNED : state;
		span->cause = arena_strdup(arena, text_or(day_reader_text(item, "cause"), ""));
		if (!day_reader_time(item, "from", &span->from_ms) ||
		    !day_reader_time(item, "to", &span->to_ms))
			continue;
		/* Times are in whole seconds; the length is exact, in "ms". */
		const json_t *ms = json_object_get(item, "ms");
		if (json_is_integer(ms))
			span->to_ms = span->from_ms + json_integer_value(ms);
		spans->count++;
	}
}

static void day_reader_add_entity(struct vec *entities, const json_t *item, struct arena *arena)
{
	const json_t *down = json_object_get(item, "interruptions");
	const json_t *unknown = json_object_get(item, "unknown");
	const char *kind = day_reader_text(item, "kind");
	const char *name = day_reader_text(item, "name");
	/* A bundle stands for its containers. */
	if (kind == NULL || name == NULL || day_reader_text(item, "bundle") != NULL)
		return;
	struct day_entity *entity = vec_add(entities, sizeof(*entity));
	entity->kind = arena_strdup(arena, kind);
	entity->name = arena_strdup(arena, name);
	entity->spans.items = arena_array(arena, json_array_size(down) + json_array_size(unknown),
					  sizeof(struct day_span));
	day_reader_add_spans(&entity->spans, down, DAY_DOWN, arena);
	day_reader_add_spans(&entity->spans, unknown, DAY_UNKNOWN, arena);
	entity->known_ms = json_integer_value(json_object_get(item, "recorded_ms"));
	const json_t *ppm = json_object_get(item, "available_ppm");
	entity->available_ppm = json_is_integer(ppm) ? json_integer_value(ppm) : -1;
}

static void day_reader_add_sessions(struct day_sessions *sum, const json_t *item)
{
	const json_t *counts = json_object_get(item, "counts");
	for (size_t i = 0; i < DAY_POINTS; i++) {
		const json_t *count = json_array_get(counts, i);
		if (json_is_integer(count))
			sum->counts[i] = MAX(sum->counts[i], 0) + json_integer_value(count);
	}
}

static float day_reader_number(const json_t *list, size_t index)
{
	return (float)json_integer_value(json_array_get(list, index));
}

static struct trend_counts day_reader_counts(const json_t *step)
{
	const float requests = day_reader_number(step, 1);
	const float timed = json_is_integer(json_array_get(step, 3)) ? requests : 0;
	return (struct trend_counts){ day_reader_number(step, 0), requests,
				      day_reader_number(step, 2), timed,
				      timed * day_reader_number(step, 3) };
}

static void day_reader_add_trend(struct vec *all, const json_t *item, struct arena *arena)
{
	const json_t *steps = json_object_get(item, "steps");
	struct day_trend *own = vec_add(all, sizeof(*own));
	own->service = arena_strdup(arena, text_or(day_reader_text(item, "service"), ""));
	own->trend.step_ms = json_integer_value(json_object_get(item, "step_ms"));
	own->trend.count = TREND_BUCKETS;
	for (size_t i = 0; i < TREND_BUCKETS; i++)
		own->trend.buckets[i].counts = day_reader_counts(json_array_get(steps, i));
	all->count -= !day_reader_time(item, "from", &own->trend.from_ms);
}

static void day_reader_add_item(struct day_reader *reader, json_t *item)
{
	const char *list = json_string_value(reader->list);
	if (same_text(list, "things"))
		day_reader_add_entity(&reader->entities, item, reader->arena);
	else if (same_text(list, "sessions"))
		day_reader_add_sessions(&reader->sessions, item);
	else if (same_text(list, "traffic"))
		day_reader_add_trend(&reader->trends, item, reader->arena);
	else if (same_text(list, "recent_traffic"))
		day_reader_add_trend(&reader->recent, item, reader->arena);
	else if (same_text(list, "not_recorded"))
		json_array_append(reader->not_recorded, item);
}

/* Skips what stands between values, and then `mark` if that follows. */
static bool day_reader_skip(struct day_reader *reader, char mark)
{
	struct slice *rest = &reader->rest;
	while (rest->len > 0 && strchr(" \n,:", rest->s[0]) != NULL)
		*rest = (struct slice){ rest->s + 1, rest->len - 1 };
	if (rest->len == 0 || rest->s[0] != mark)
		return false;
	*rest = (struct slice){ rest->s + 1, rest->len - 1 };
	return true;
}

/* NULL at the end of the report, or where it is cut off. */
static json_t *day_reader_next_value(struct day_reader *reader)
{
	struct slice *rest = &reader->rest;
	json_error_t end;
	json_t *value =
		json_loadb(rest->s, rest->len, JSON_DECODE_ANY | JSON_DISABLE_EOF_CHECK, &end);
	if (value != NULL)
		*rest = (struct slice){ rest->s + end.position, rest->len - (size_t)end.position };
	return value;
}

/* Reads an item of a list, or else a member. */
static bool day_reader_read_one(struct day_reader *reader)
{
	if (day_reader_skip(reader, ']')) {
		json_decref(reader->list);
		reader->list = NULL;
		return true;
	}
	json_t *value = day_reader_next_value(reader);
	if (value == NULL)
		return false;
	if (reader->list != NULL)
		day_reader_add_item(reader, value);
	else if (day_reader_skip(reader, '['))
		reader->list = json_incref(value);
	else
		json_object_set_new(reader->head, json_string_value(value),
				    day_reader_next_value(reader));
	json_decref(value);
	return true;
}

struct day_reader *day_reader_new(const char *text, size_t len, int64_t length_ms,
				  struct arena *arena)
{
	struct day_reader *reader = xcalloc(1, sizeof(*reader));
	reader->rest = (struct slice){ text, len };
	reader->arena = arena;
	reader->length_ms = length_ms;
	memset(reader->sessions.counts, -1, sizeof(reader->sessions.counts));
	reader->head = json_object();
	reader->not_recorded = json_array();
	day_reader_skip(reader, '{');
	return reader;
}

bool day_reader_step(struct day_reader *reader, int64_t budget_us)
{
	const int64_t began_us = clock_mono_us();
	while (day_reader_read_one(reader)) {
		if (clock_mono_us() - began_us >= budget_us)
			return true;
	}
	return false;
}

/* The time before the recording began is unknown, too. */
static void day_reader_add_gaps(struct day *day, const struct day_reader *reader)
{
	const int64_t begin_ms = day->to_ms - day->length_ms;
	struct day_spans *gaps = &day->not_recorded;
	gaps->items = arena_array(reader->arena, json_array_size(reader->not_recorded) + 1,
				  sizeof(*gaps->items));
	if (!day_reader_time(reader->head, "from", &day->from_ms))
		day->sessions = NULL;
	else if (day->from_ms > begin_ms)
		gaps->items[gaps->count++] =
			(struct day_span){ begin_ms, day->from_ms, DAY_UNKNOWN, "" };
	day_reader_add_spans(gaps, reader->not_recorded, DAY_UNKNOWN, reader->arena);
}

struct day *day_reader_end(struct day_reader *reader)
{
	struct arena *arena = reader->arena;
	struct day *day = arena_alloc(arena, sizeof(*day));
	*day = (struct day){ .length_ms = reader->length_ms,
			     .entity_count = reader->entities.count,
			     .trends.count = reader->trends.count,
			     .recent.count = reader->recent.count };
	day->entities = vec_give(&reader->entities, sizeof(*day->entities), arena);
	day->sessions = arena_copy(arena, &reader->sessions, 1, sizeof(reader->sessions));
	day->trends.items = vec_give(&reader->trends, sizeof(struct day_trend), arena);
	day->recent.items = vec_give(&reader->recent, sizeof(struct day_trend), arena);
	const bool is_whole = day_reader_skip(reader, '}') &&
			      same_text(day_reader_text(reader->head, "schema"), SCHEMA) &&
			      day_reader_time(reader->head, "to", &day->to_ms);
	day_reader_add_gaps(day, reader);
	day_sort(day);
	json_decref(reader->head);
	json_decref(reader->list);
	json_decref(reader->not_recorded);
	free(reader);
	return is_whole ? day : NULL;
}
