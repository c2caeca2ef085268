/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/day_summary.h"

#include <stdlib.h>
#include <sys/param.h>
#include <sys/queue.h>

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

/* Pause between an answer and the next question: at least this long, and at least COST times the duration of the
 * answer. */
#define EVERY_MS ((int64_t)5 * 60 * 1000)
#define COST     50
/* The same after a change. A recorder writes failed requests 5s after the last one. */
#define CHANGED_MS   6000
#define CHANGED_COST 10
/* At most so many reports run at once for the summaries that take turns. */
#define RUNNING_MAX 2

struct day_summary {
	struct day_summary_options options;
	TAILQ_ENTRY(day_summary) turn;
	bool is_queued;
	struct io_job *job;
	struct arena *question; /* strings of `request` */
	struct request request;
	struct bytes answer;
	struct arena *arena; /* of `day` */
	const struct day *day;
	bool done; /* the first question was answered or failed */
	int64_t due_ms; /* monotonic */
	int64_t rested_ms; /* a change makes it due no earlier than this */
	int64_t changed_ms; /* when the recording will have the last change; 0: the summary has it */
};

/* The summaries that are due and take turns. The first ones are running. */
static TAILQ_HEAD(, day_summary) queue = TAILQ_HEAD_INITIALIZER(queue);

static const char *day_summary_text(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

static bool day_summary_time(const json_t *object, const char *key, int64_t *out_ms)
{
	const char *text = day_summary_text(object, key);
	return text != NULL && clock_parse(text, NULL, out_ms);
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

static void day_summary_add_thing(struct day *day, const json_t *item, struct arena *arena)
{
	const json_t *down = json_object_get(item, "interruptions");
	const json_t *unknown = json_object_get(item, "unknown");
	const char *kind = day_summary_text(item, "kind");
	const char *name = day_summary_text(item, "name");
	/* A bundle stands for its containers. */
	if (kind == NULL || name == NULL || day_summary_text(item, "bundle") != NULL)
		return;
	struct day_thing *thing = &day->things[day->thing_count++];
	thing->kind = arena_strdup(arena, kind);
	thing->name = arena_strdup(arena, name);
	thing->spans.items = arena_array(arena, json_array_size(down) + json_array_size(unknown),
					 sizeof(struct day_span));
	day_summary_add_spans(&thing->spans, down, DAY_DOWN, arena);
	day_summary_add_spans(&thing->spans, unknown, DAY_UNKNOWN, arena);
	thing->known_ms = json_integer_value(json_object_get(item, "recorded_ms"));
	const json_t *ppm = json_object_get(item, "available_ppm");
	thing->available_ppm = json_is_integer(ppm) ? json_integer_value(ppm) : -1;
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

struct day *day_summary_read(const char *text, size_t len, int64_t length_ms, struct arena *arena)
{
	json_t *report = json_loadb(text, len, 0, NULL);
	const json_t *things = json_object_get(report, "things");
	struct day *day = arena_alloc(arena, sizeof(*day));
	size_t index;
	const json_t *item;
	*day = (struct day){ .length_ms = length_ms };
	if (!same_text(day_summary_text(report, "schema"), SCHEMA) ||
	    !day_summary_time(report, "to", &day->to_ms)) {
		json_decref(report);
		return NULL;
	}
	day->things = arena_array(arena, json_array_size(things), sizeof(*day->things));
	json_array_foreach(things, index, item) day_summary_add_thing(day, item, arena);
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
	json_decref(report);
	return day;
}

static void day_summary_advance(void);

/* Ends the request, and gives up its turn. */
static void day_summary_leave(struct day_summary *summary)
{
	io_cancel(summary->job);
	summary->job = NULL;
	summary->done = true;
	if (summary->is_queued)
		TAILQ_REMOVE(&queue, summary, turn);
	summary->is_queued = false;
}

static void day_summary_on_done(void *user, const struct outcome *outcome)
{
	struct day_summary *summary = user;
	struct arena *arena = arena_new();
	const struct day *day = day_summary_read(summary->answer.data, summary->answer.len,
						 summary->options.length_ms, arena);
	summary->job = NULL;
	day_summary_leave(summary);
	day_summary_advance();
	summary->rested_ms = clock_mono_ms() + outcome->took_ms * CHANGED_COST;
	summary->due_ms = clock_mono_ms() + MAX(outcome->took_ms * COST, EVERY_MS);
	bytes_reset(&summary->answer);
	if (day == NULL) {
		log_notice("%s did not provide recent history: %s", summary->options.path,
			   outcome->reason[0] != '\0' ? outcome->reason : outcome->stderr_text);
		arena_free(arena);
		return;
	}
	arena_free(summary->arena);
	summary->arena = arena;
	summary->day = day;
	summary->options.changed(summary->options.user);
}

static void day_summary_ask(struct day_summary *summary)
{
	static const struct io_callbacks callbacks = { .done = day_summary_on_done };
	const int64_t now_ms = clock_wall_ms();
	char since[CLOCK_MOMENT_SIZE];
	char until[CLOCK_MOMENT_SIZE];
	struct error err;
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
		program_join_arguments(argv, ARRAY_SIZE(argv), summary->options.words, arena),
		summary->options.timeout_ms, MAX_BYTES);
	summary->request.answer = &summary->answer;
	summary->job = io_start(summary->options.io, &summary->request, &callbacks, summary, &err);
	summary->due_ms = clock_mono_ms() + EVERY_MS;
	if (summary->changed_ms <= clock_mono_ms())
		summary->changed_ms = 0;
	if (summary->job != NULL)
		return;
	log_warning("cannot request recent history: %s", err.text);
	day_summary_leave(summary);
}

static void day_summary_advance(void)
{
	struct day_summary *next = TAILQ_FIRST(&queue);
	for (int i = 0; i < RUNNING_MAX && next != NULL; i++) {
		struct day_summary *summary = next;
		next = TAILQ_NEXT(summary, turn);
		if (summary->job == NULL)
			day_summary_ask(summary);
	}
}

static void day_summary_request(struct day_summary *summary)
{
	if (!summary->options.takes_turns) {
		day_summary_ask(summary);
		return;
	}
	if (!summary->is_queued)
		TAILQ_INSERT_TAIL(&queue, summary, turn);
	summary->is_queued = true;
	day_summary_advance();
}

struct day_summary *day_summary_new(const struct day_summary_options *options)
{
	struct day_summary *summary = xcalloc(1, sizeof(*summary));
	summary->options = *options;
	day_summary_request(summary);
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
	const bool is_outdated = summary->changed_ms != 0 && now_ms >= summary->changed_ms &&
				 (clock_stands() || now_ms >= summary->rested_ms);
	if (summary->job == NULL &&
	    (is_outdated || summary->is_queued || now_ms >= summary->due_ms))
		day_summary_request(summary);
}

bool day_summary_is_done(const struct day_summary *summary)
{
	return summary == NULL || summary->done;
}

void day_summary_give_up(struct day_summary *summary)
{
	if (!day_summary_is_done(summary))
		day_summary_leave(summary);
}

const struct day *day_summary_get(const struct day_summary *summary)
{
	return summary == NULL ? NULL : summary->day;
}

void day_summary_free(struct day_summary *summary)
{
	if (summary == NULL)
		return;
	day_summary_leave(summary);
	arena_free(summary->question);
	arena_free(summary->arena);
	bytes_done(&summary->answer);
	free(summary);
}
