/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `holter report` in the background to get the availability of the last day or month. */

#include "engine/day_summary.h"

#include <stdlib.h>
#include <sys/param.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "model/day.h"

#define SCHEMA    "holter-report/1"
#define MAX_BYTES ((size_t)16 * 1024 * 1024)

/* Without a change, a report is repeated no sooner than after this multiple of its duration. */
#define COST         50
#define SPARING_COST 10000
/* A recorder writes failed requests 5s after the last one. */
#define CHANGED_MS 6000

struct day_summary {
	struct day_summary_options options;
	struct query query;
	struct arena *question; /* strings of `request` */
	struct request request;
	struct bytes answer;
	struct arena *arena; /* of `day` */
	const struct day *day;
	int64_t changed_ms; /* when the recording will have the last change; monotonic, and never 0 */
};

static const char *day_summary_text(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

static bool day_summary_time(const json_t *object, const char *key, int64_t *out_ms)
{
	const char *text = day_summary_text(object, key);
	return clock_parse(text, NULL, out_ms);
}

/* Adds the spans of a list. Those marked as planned get the state DAY_PLANNED. */
static void day_summary_add_spans(struct day_spans *spans, const json_t *list, enum day_state state,
				  struct arena *arena)
{
	size_t index;
	const json_t *item;
	json_array_foreach(list, index, item)
	{
		struct day_span *span = &spans->items[spans->count];
		const bool planned = json_is_true(json_object_get(item, "planned"));
		span->state = planned ? DAY_PLANNED : state;
		span->cause = arena_strdup(arena, text_or(day_summary_text(item, "cause"), ""));
		if (!day_summary_time(item, "from", &span->from_ms) ||
		    !day_summary_time(item, "to", &span->to_ms))
			continue;
		/* Times are in whole seconds; the length is exact, in "ms". */
		const json_t *ms = json_object_get(item, "ms");
		if (json_is_integer(ms))
			span->to_ms = span->from_ms + json_integer_value(ms);
		spans->count++;
	}
}

static void day_summary_add_entity(struct day *day, const json_t *item, struct arena *arena)
{
	const json_t *down = json_object_get(item, "interruptions");
	const json_t *unknown = json_object_get(item, "unknown");
	const char *kind = day_summary_text(item, "kind");
	const char *name = day_summary_text(item, "name");
	/* A bundle stands for its containers. */
	if (kind == NULL || name == NULL || day_summary_text(item, "bundle") != NULL)
		return;
	struct day_entity *entity = &day->entities[day->entity_count++];
	entity->kind = arena_strdup(arena, kind);
	entity->name = arena_strdup(arena, name);
	entity->spans.items = arena_array(arena, json_array_size(down) + json_array_size(unknown),
					  sizeof(struct day_span));
	day_summary_add_spans(&entity->spans, down, DAY_DOWN, arena);
	day_summary_add_spans(&entity->spans, unknown, DAY_UNKNOWN, arena);
	entity->known_ms = json_integer_value(json_object_get(item, "recorded_ms"));
	const json_t *ppm = json_object_get(item, "available_ppm");
	entity->available_ppm = json_is_integer(ppm) ? json_integer_value(ppm) : -1;
}

static void day_summary_read_sessions(struct day *day, const json_t *list, struct arena *arena)
{
	size_t index;
	const json_t *item;
	day->sessions = arena_array(arena, json_array_size(list), sizeof(*day->sessions));
	json_array_foreach(list, index, item)
	{
		const char *service = day_summary_text(item, "service");
		struct day_sessions *sessions = &day->sessions[day->session_count];
		if (service == NULL)
			continue;
		sessions->service = arena_strdup(arena, service);
		for (size_t i = 0; i < DAY_POINTS; i++) {
			const json_t *count = json_array_get(json_object_get(item, "counts"), i);
			sessions->counts[i] =
				json_is_integer(count) ? json_integer_value(count) : -1;
		}
		day->session_count++;
	}
}

static float day_summary_number(const json_t *list, size_t index)
{
	return (float)json_integer_value(json_array_get(list, index));
}

static struct trend_counts day_summary_read_step(const json_t *step)
{
	const float requests = day_summary_number(step, 1);
	const float timed = json_is_integer(json_array_get(step, 3)) ? requests : 0;
	return (struct trend_counts){ day_summary_number(step, 0), requests,
				      day_summary_number(step, 2), timed,
				      timed * day_summary_number(step, 3) };
}

static void day_summary_read_trends(struct day_trends *all, const json_t *list, struct arena *arena)
{
	size_t index;
	const json_t *item;
	all->items = arena_array(arena, json_array_size(list), sizeof(*all->items));
	json_array_foreach(list, index, item)
	{
		struct day_trend *own = &all->items[all->count];
		own->service = arena_strdup(arena, day_summary_text(item, "service"));
		own->trend.step_ms = json_integer_value(json_object_get(item, "step_ms"));
		own->trend.count = TREND_BUCKETS;
		for (size_t i = 0; i < TREND_BUCKETS; i++)
			own->trend.buckets[i].counts = day_summary_read_step(
				json_array_get(json_object_get(item, "steps"), i));
		all->count += day_summary_time(item, "from", &own->trend.from_ms);
	}
}

struct day *day_summary_read(const char *text, size_t len, int64_t length_ms, struct arena *arena)
{
	json_t *report = json_loadb(text, len, 0, NULL);
	const json_t *entities = json_object_get(report, "things");
	struct day *day = arena_alloc(arena, sizeof(*day));
	size_t index;
	const json_t *item;
	*day = (struct day){ .length_ms = length_ms };
	if (!same_text(day_summary_text(report, "schema"), SCHEMA) ||
	    !day_summary_time(report, "to", &day->to_ms)) {
		json_decref(report);
		return NULL;
	}
	day->entities = arena_array(arena, json_array_size(entities), sizeof(*day->entities));
	json_array_foreach(entities, index, item) day_summary_add_entity(day, item, arena);
	/* Adds the time before the recording began as unknown. */
	const json_t *not_recorded = json_object_get(report, "not_recorded");
	const bool has_from = day_summary_time(report, "from", &day->from_ms);
	day->not_recorded.items =
		arena_array(arena, json_array_size(not_recorded) + 1, sizeof(struct day_span));
	if (has_from && day->from_ms > day->to_ms - length_ms)
		day->not_recorded.items[day->not_recorded.count++] =
			(struct day_span){ day->to_ms - length_ms, day->from_ms, DAY_UNKNOWN, "" };
	day_summary_add_spans(&day->not_recorded, not_recorded, DAY_UNKNOWN, arena);
	if (has_from)
		day_summary_read_sessions(day, json_object_get(report, "sessions"), arena);
	day_summary_read_trends(&day->trends, json_object_get(report, "traffic"), arena);
	day_summary_read_trends(&day->recent, json_object_get(report, "recent_traffic"), arena);
	json_decref(report);
	return day;
}

static void day_summary_on_done(void *user, const struct outcome *outcome)
{
	struct day_summary *summary = user;
	struct arena *arena = arena_new();
	const struct day *day = day_summary_read(summary->answer.data, summary->answer.len,
						 summary->options.length_ms, arena);
	const int64_t interval_ms = query_kinds[summary->options.id].interval_ms;
	const int64_t cost = summary->options.is_sparing ? SPARING_COST : COST;
	query_set_interval(&summary->query, MAX(outcome->took_ms * cost, interval_ms));
	bytes_reset(&summary->answer);
	if (day == NULL) {
		arena_free(arena);
		query_end(&summary->query, request_complaint(outcome),
			  outcome->transport == TRANSPORT_TIMEOUT);
		return;
	}
	arena_free(summary->arena);
	summary->arena = arena;
	summary->day = day;
	query_end(&summary->query, NULL, false);
}

static void day_summary_ended(void *owner)
{
	const struct day_summary *summary = owner;
	if (summary->query.status.state == FETCH_FAILED)
		log_notice("%s did not provide recent history: %s", summary->options.path,
			   summary->query.status.reason);
	else
		summary->options.changed(summary->options.user);
}

static void day_summary_query(void *owner)
{
	static const struct io_callbacks callbacks = { .done = day_summary_on_done };
	struct day_summary *summary = owner;
	const int64_t now_ms = clock_wall_ms();
	char since[CLOCK_MOMENT_SIZE];
	char until[CLOCK_MOMENT_SIZE];
	arena_free(summary->question);
	struct arena *arena = summary->question = arena_new();
	const char *const argv[] = { program_self(),
				     "report",
				     "--format=json",
				     arena_printf(arena, "--since=%s",
						  clock_moment(now_ms - summary->options.length_ms,
							       since)),
				     arena_printf(arena, "--until=%s", clock_moment(now_ms, until)),
				     summary->options.path };
	summary->request = request_in_background(
		program_join_arguments(argv, ARRAY_SIZE(argv), summary->options.words, arena), 0,
		MAX_BYTES);
	summary->request.answer = &summary->answer;
	query_send(&summary->query, &summary->request, &callbacks);
}

struct day_summary *day_summary_new(const struct day_summary_options *options)
{
	static const struct query_ops ops = { .start = day_summary_query,
					      .ended = day_summary_ended };
	struct day_summary *summary = xcalloc(1, sizeof(*summary));
	summary->options = *options;
	summary->changed_ms = 1;
	query_add(options->scheduler, &summary->query, options->id, &ops, summary);
	query_want(&summary->query, (uint64_t)summary->changed_ms);
	return summary;
}

void day_summary_tick(struct day_summary *summary, uint64_t state)
{
	if (summary == NULL)
		return;
	const int64_t now_ms = clock_mono_ms();
	/* A replay needs no recorder, and waits only until its moment stays the same. */
	if (state != summary->options.state)
		summary->changed_ms = now_ms + (clock_stands() ? 1 : CHANGED_MS);
	summary->options.state = state;
	if (now_ms >= summary->changed_ms)
		query_want(&summary->query, (uint64_t)summary->changed_ms);
}

void day_summary_pause(struct day_summary *summary)
{
	if (summary != NULL)
		query_want(&summary->query, 0);
}

const struct day *day_summary_get(const struct day_summary *summary)
{
	return summary == NULL ? NULL : summary->day;
}

void day_summary_free(struct day_summary *summary)
{
	if (summary == NULL)
		return;
	query_remove(&summary->query);
	arena_free(summary->question);
	arena_free(summary->arena);
	bytes_done(&summary->answer);
	free(summary);
}
