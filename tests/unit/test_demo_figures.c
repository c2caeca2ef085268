/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plays the demo on the fake clock, and records it as `holter serve --demo` does. Each incident
 * must have the same figures on its card, in its event, on its services' tiles and on its page.
 * FIGURES_SEED=N plays only that seed. */

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/files/private_folder.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/demo/demo.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "diagnosis/wording/headline.h"
#include "engine/day_reader.h"
#include "engine/engine.h"
#include "engine/simulation_recorder.h"
#include "history/incident/incident_link.h"
#include "model/day.h"
#include "support/io_run.h"
#include "support/stage.h"
#include "support/test.h"

#define EVENT_S 30 /* as by default */
#define EVENTS  6

/* An incident that has ended, as the live page last showed it. */
struct shown {
	const char *id;
	const char *text;
	const char *costs_text;
	struct incident_link link;
	struct service_cost *costs;
	size_t cost_count;
};

struct show {
	struct stage *stage;
	struct arena *arena;
	struct folder *recording;
	struct cluster_settings settings;
	struct discovery discovery;
	struct engine *engine;
	struct simulation_recorder recorder;
	struct vec ended; /* struct shown */
	size_t mismatches;
};

#define MISMATCH(show, ...) ((show)->mismatches++, fprintf(stderr, __VA_ARGS__))

static void ignore_change(UNUSED void *user)
{
}

static struct shown *find_shown(struct show *show, const char *id)
{
	VEC_FOREACH (struct shown, shown, &show->ended) {
		if (same_text(shown->id, id))
			return shown;
	}
	return vec_add(&show->ended, sizeof(struct shown));
}

static void note_ended(struct show *show, const struct live_incident *incident,
		       const struct event *event)
{
	struct live_incident copy = *incident;
	live_incident_detach(&copy, show->arena);
	*find_shown(show, incident->id) = (struct shown){ copy.id,
							  arena_strdup(show->arena, event->text),
							  headline_costs(incident, show->arena),
							  incident_link_of_event(event),
							  copy.costs,
							  copy.cost_count };
	if (incident->cost_count > 0)
		assert_string_equal(event->text, headline_summary(incident, show->arena));
}

static void look(struct show *show)
{
	const struct world_cluster wc = engine_world(show->engine);
	const struct live_incidents *all = live_incident_list(wc.problems);
	for (size_t i = all->open_count; i < all->count; i++) {
		for (size_t k = 0; k < wc.events->summaries.count; k++) {
			const struct event *event = ring_get(&wc.events->summaries, k);
			/* Planned work has no link. */
			if (event_summaries_is_of(event, &all->items[i]) &&
			    event->severity >= SEVERITY_WARNING)
				note_ended(show, &all->items[i], event);
		}
	}
}

static void play_for(struct show *show, int seconds)
{
	for (int i = 0; i < seconds; i++) {
		stage_watch_second(show->stage, show->engine);
		simulation_recorder_tick(&show->recorder);
		look(show);
	}
}

static void play(struct show *show, uint64_t seed)
{
	/* A job's engine simulates no node losses, which would take most of the time. */
	const struct engine_options options = { .interval_ms = -1,
						.timeout_ms = -1,
						.for_job = true,
						.changed = ignore_change,
						.tap = simulation_recorder_hook(&show->recorder) };
	struct stage *stage = show->stage;
	stage_restart(stage, seed);
	show->settings = demo_settings(stage->demo);
	const struct discover_paths paths = discover_here(show->arena);
	show->discovery = discover(&show->settings, &paths, show->arena);
	show->engine = engine_new(stage->run->io, &show->settings, &show->discovery, &options);
	engine_start(show->engine);
	play_for(show, 3);
	simulation_recorder_start(&show->recorder, show->engine, folder_path(show->recording));
	play_for(show, EVENT_S / 3);
	for (int i = 0; i < EVENTS; i++) {
		demo_event(stage->demo, stage->now_ms + 1000);
		play_for(show, EVENT_S);
	}
	simulation_recorder_stop(&show->recorder);
	engine_free(show->engine);
}

/* The output of a command that `holter serve` runs on the recording. */
static const char *run_holter(struct show *show, const char *command, const char *argument)
{
	struct bytes out = { 0 };
	char piece[4096];
	const char *line = arena_printf(show->arena,
					"\"$HOLTER_BUILDDIR/holter\" %s '%s' %s "
					"--pacemaker=off --corosync=off --haproxy=off",
					command, folder_path(show->recording), argument);
	FILE *pipe = popen(line, "r"); /* NOLINT(cert-env33-c) */
	assert_non_null(pipe);
	for (size_t len; (len = fread(piece, 1, sizeof(piece), pipe)) > 0;)
		bytes_append(&out, piece, len);
	assert_int_equal(pclose(pipe), 0);
	return arena_take(show->arena, &out);
}

static const char *text_of(const json_t *object, const char *key)
{
	return text_or(json_string_value(json_object_get(object, key)), "");
}

/* Adds up a member of the items with this name, without those about a resource. */
static int64_t sum_of(const json_t *list, const char *name, const char *key)
{
	int64_t sum = 0;
	for (size_t i = 0; i < json_array_size(list); i++) {
		const json_t *item = json_array_get(list, i);
		if (same_text(text_of(item, "name"), name) &&
		    !text_is_choice("resource|promoted", text_of(item, "kind")))
			sum += json_integer_value(json_object_get(item, key));
	}
	return sum;
}

static void compare(struct show *show, const struct shown *shown, const char *service,
		    const char *what, int64_t in_event, int64_t elsewhere)
{
	if (in_event != elsewhere)
		MISMATCH(show, "%s\n  %s: %s is %" PRId64 ", and the event has %" PRId64 "\n",
			 shown->text, service, what, elsewhere, in_event);
}

static int64_t tile_ms(const struct day *day, const struct service_cost *cost, const json_t *page)
{
	const struct day_entity *tile = day_find(day, "service", cost->service);
	int64_t from_ms, sum = 0;
	assert_true(clock_parse(text_of(page, "from"), NULL, &from_ms));
	for (size_t i = 0; tile != NULL && i < tile->spans.count; i++) {
		const struct day_span *span = &tile->spans.items[i];
		if (span->state != DAY_UNKNOWN && span->from_ms >= from_ms &&
		    span->from_ms < cost->down_to_ms)
			sum += day_span_ms(span);
	}
	return sum;
}

static void compare_incident(struct show *show, const struct shown *shown, const struct day *day)
{
	json_t *report = json_loads(
		run_holter(show, "incident --format=json", INCIDENT_LINK_TEXT(shown->link)), 0,
		NULL);
	const json_t *page = json_array_get(json_object_get(report, "incidents"), 0);
	const json_t *failed = json_object_get(page, "failed");
	int64_t requests = 0;
	if (!same_text(text_of(page, "id"), shown->id))
		MISMATCH(show, "the link of %s opens %s\n", shown->id, text_of(page, "what"));
	int64_t from_ms;
	assert_true(clock_parse(text_of(page, "from"), NULL, &from_ms));
	if (shown->cost_count > 0)
		compare(show, shown, "all services", "the page's start",
			shown->link.at_ms / 1000 * 1000, from_ms);
	for (size_t i = 0; i < shown->cost_count; i++) {
		const struct service_cost *cost = &shown->costs[i];
		const int64_t down_ms = (live_incident_downtime_ms(cost) + 500) / 1000 * 1000;
		requests += cost->failed_requests;
		if (cost->is_alias || (!cost->was_down && cost->failed_requests == 0))
			continue;
		compare(show, shown, cost->service, "the page's downtime", down_ms,
			sum_of(json_object_get(page, "missed"), cost->service, "ms"));
		compare(show, shown, cost->service, "the tile's downtime", down_ms,
			tile_ms(day, cost, page));
	}
	if (shown->costs_text[0] != '\0' &&
	    strstr(run_holter(show, "incident --format=html", INCIDENT_LINK_TEXT(shown->link)),
		   shown->costs_text) == NULL)
		MISMATCH(show, "%s\n  the page lacks \"%s\"\n", shown->text, shown->costs_text);
	int64_t on_page = 0;
	for (size_t i = 0; i < json_array_size(failed); i++)
		on_page += json_integer_value(json_object_get(json_array_get(failed, i), "count"));
	compare(show, shown, "all services", "the page's count of requests", requests, on_page);
	json_decref(report);
}

static void assert_figures_agree(struct stage *stage, uint64_t seed)
{
	struct error err;
	struct show show = { .stage = stage, .arena = arena_new(), .recording = folder_new(&err) };
	size_t outages = 0;
	assert_non_null(show.recording);
	play(&show, seed);
	const char *report = run_holter(&show, "report --format=json", "");
	struct day_reader *reader =
		day_reader_new(report, strlen(report), CLOCK_DAY_MS, show.arena);
	assert_false(day_reader_step(reader, INT64_MAX));
	const struct day *day = day_reader_end(reader);
	assert_non_null(day);
	VEC_FOREACH (const struct shown, shown, &show.ended) {
		compare_incident(&show, shown, day);
		outages += shown->cost_count > 0;
	}
	vec_done(&show.ended);
	folder_free(show.recording);
	arena_free(show.arena);
	assert_int_equal(show.mismatches, 0);
	assert_int_not_equal(outages, 0);
}

static void every_output_has_the_same_figures(void **state)
{
	static const uint64_t seeds[] = { 1, 5, 8 };
	const char *chosen = getenv("FIGURES_SEED");
	for (size_t i = 0; i < (chosen == NULL ? ARRAY_SIZE(seeds) : 1); i++)
		assert_figures_agree(*state,
				     chosen == NULL ? seeds[i] : strtoull(chosen, NULL, 10));
}

int main(void)
{
	if (!stage_is_possible())
		return 77;
	setenv("XDG_STATE_HOME", "/proc/none", 1);
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(every_output_has_the_same_figures, stage_set_up,
						stage_tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
