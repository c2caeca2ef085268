/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches the demo with a whole engine on the fake clock, as an operator watches the console.
 * WATCH_SEED=N prints the timeline of that seed instead. */

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "cli/demo/demo.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/item.h"
#include "engine/engine.h"
#include "report/problems/problem_card.h"
#include "support/io_run.h"
#include "support/plane.h"
#include "support/stage.h"
#include "support/test.h"

#define EVENT_S 45
#define EVENTS  13
#define FAULT_S 30

struct watcher {
	struct stage *stage;
	struct arena *arena;
	struct cluster_settings settings;
	struct discovery discovery;
	struct engine *engine;
	struct bytes timeline;
	uint64_t last_event;
	const char *headline; /* as a gist */
	const char *details;
	unsigned headlines;
	size_t most_incidents; /* that were open at once */
};

static void ignore_change(UNUSED void *user)
{
}

/* A line without its figures, whose changes are no news. Digits in names stay. */
static const char *gist_of(const char *text, struct arena *arena)
{
	struct bytes gist = { 0 };
	for (const char *s = text; *s != '\0';) {
		const char c = *s++;
		bytes_append(&gist, &c, 1);
		if (c == ' ' || c == '(')
			s += strspn(s, "0123456789");
	}
	return text_or(arena_take(arena, &gist), "");
}

static void note(struct watcher *watcher, const char *label, const char *text)
{
	const int64_t second = (watcher->stage->now_ms - STAGE_START_MS) / 1000;
	while (*text != '\0') {
		const int len = (int)strcspn(text, "\n");
		bytes_printf(&watcher->timeline, "%3" PRId64 " %s %.*s\n", second, label, len,
			     text);
		text += len + (text[len] == '\n');
	}
}

/* Returns whether the text differs from the last one by more than figures. */
static bool note_change(struct watcher *watcher, const char *label, const char *text,
			const char **last)
{
	const char *gist = gist_of(text, watcher->arena);
	if (same_text(gist, *last))
		return false;
	*last = gist;
	note(watcher, label, text);
	return true;
}

static const char *describe_headline(const struct problems *problems, struct arena *arena)
{
	const struct live_incident *first = live_incident_first(problems);
	if (first == NULL)
		return "ok";
	return arena_printf(arena, "%s %s", severity_name(problems->verdict),
			    headline_text(problems->incidents, first, arena));
}

static const char *describe_roots(const struct world_cluster *wc, struct arena *arena)
{
	const struct live_incidents *all = wc->problems->incidents;
	struct bytes out = { 0 };
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *incident = &all->items[i];
		bytes_printf(&out, "[%s] %s\n", live_incident_phase_word(incident->phase),
			     incident->id);
		for (size_t k = 0; k < incident->root_count; k++) {
			const struct problem *p = &wc->problems->items[incident->roots[k]];
			bytes_printf(&out, "  %s %s: %s\n", severity_name(p->severity), p->code,
				     p->text);
		}
		const struct item item = item_of_incident(wc->problems, incident);
		const struct problem_card card = problem_card(wc, &item, clock_wall_ms(), arena);
		for (size_t k = 0; k < card.observed.count; k++)
			bytes_printf(&out, "    log: %s\n", card.observed.items[k].text);
		bytes_printf(&out, "    why: %s | next: %s | %s\n", text_or(card.why, "-"),
			     text_or(card.command, "-"), text_or(card.otherwise, "-"));
	}
	if (wc->problems->users != NULL)
		bytes_printf(&out, "impact: %s\n", wc->problems->users);
	return text_or(arena_take(arena, &out), "");
}

/* The demo's only hosts are its controllers. */
static void assert_commands_can_run(const struct problems *problems)
{
	for (size_t i = 0; i < problems->count; i++) {
		const struct remedy *steps = &problem_with_steps(&problems->items[i])->steps;
		for (size_t s = 0; s < steps->count; s++) {
			const char *line = text_or(steps->items[s].command, "");
			if ((text_has_prefix(line, "ssh ") &&
			     !text_has_prefix(line, "ssh controller-")) ||
			    strpbrk(line, "\\{") != NULL)
				fail_msg("%s: %s", problems->items[i].code, line);
		}
	}
}

static void look(struct watcher *watcher)
{
	const struct world_cluster wc = engine_world(watcher->engine);
	assert_well_formed(wc.problems);
	assert_commands_can_run(wc.problems);
	note(watcher, "DEMO", text_or(watcher->stage->said.data, ""));
	bytes_reset(&watcher->stage->said);
	for (size_t i = events_count(wc.events); i-- > 0;) {
		const struct event *event = events_newest(wc.events, i);
		if (event->number > watcher->last_event)
			note(watcher, "event", event->text);
	}
	watcher->last_event = wc.events->last_number;
	watcher->most_incidents = MAX(watcher->most_incidents, wc.problems->incidents->open_count);
	watcher->headlines +=
		note_change(watcher, "HEADLINE", describe_headline(wc.problems, watcher->arena),
			    &watcher->headline);
	note_change(watcher, " ", describe_roots(&wc, watcher->arena), &watcher->details);
}

static void watch_for(struct watcher *watcher, int seconds)
{
	for (int i = 0; i < seconds; i++) {
		stage_watch_second(watcher->stage, watcher->engine);
		look(watcher);
	}
}

static void watch_begin(struct watcher *watcher, struct stage *stage, uint64_t seed)
{
	/* A job's engine simulates no node losses, which would take most of the time. */
	const struct engine_options options = {
		.interval_ms = -1, .timeout_ms = -1, .for_job = true, .changed = ignore_change
	};
	stage_restart(stage, seed);
	*watcher = (struct watcher){ .stage = stage,
				     .arena = arena_new(),
				     .settings = demo_settings(stage->demo),
				     .headline = "ok" };
	const struct discover_paths paths = discover_here(watcher->arena);
	watcher->discovery = discover(&watcher->settings, &paths, watcher->arena);
	watcher->engine =
		engine_new(stage->run->io, &watcher->settings, &watcher->discovery, &options);
	engine_start(watcher->engine);
	watch_for(watcher, EVENT_S / 3);
}

static void watch_end(struct watcher *watcher)
{
	engine_free(watcher->engine);
	bytes_done(&watcher->timeline);
	arena_free(watcher->arena);
}

static void watch_story(struct watcher *watcher)
{
	for (int i = 0; i < EVENTS; i++) {
		demo_event(watcher->stage->demo, watcher->stage->now_ms + 1000);
		watch_for(watcher, EVENT_S);
	}
}

static void expect(const struct watcher *watcher, bool holds, const char *what)
{
	if (holds)
		return;
	fputs(watcher->timeline.data, stderr);
	fail_msg("wrong in the timeline above: %s", what);
}

static void assert_seen(const struct watcher *watcher, const char *text)
{
	expect(watcher, strstr(watcher->timeline.data, text) != NULL, text);
}

static void assert_never(const struct watcher *watcher, const char *text)
{
	expect(watcher, strstr(watcher->timeline.data, text) == NULL, text);
}

/* One fault and its repair. */
static void watch_fault(struct watcher *watcher, enum story_kind kind)
{
	watcher->headlines = 0;
	assert_true(demo_incident(watcher->stage->demo, kind));
	watch_for(watcher, FAULT_S);
	demo_incident_end(watcher->stage->demo);
	watch_for(watcher, FAULT_S);
	expect(watcher, same_text(watcher->headline, "ok"), "the last headline");
	expect(watcher, watcher->headlines <= 5, "more than four headlines before ok");
	assert_never(watcher, "cause unknown");
}

static void a_failed_galera_member_explains_its_server(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, 5);
	watch_fault(&watcher, STORY_PROMOTED);
	assert_seen(&watcher, "event server mysql/controller-");
	assert_seen(&watcher, "resource-failed: galera");
	assert_never(&watcher, "backend-degraded");
	watch_end(&watcher);
}

static void a_failed_server_is_one_warning(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, 1);
	watch_fault(&watcher, STORY_SERVER);
	assert_seen(&watcher, "HEADLINE warning");
	assert_seen(&watcher, "wait until HAProxy marks");
	assert_never(&watcher, "critical");
	assert_never(&watcher, "CPU load");
	watch_end(&watcher);
}

static void a_read_only_galera_is_a_known_cause(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, 1);
	const struct world_cluster wc = engine_world(watcher.engine);
	assert_null(counted_unchecked(wc.cluster, wc.problems, watcher.arena));
	watch_fault(&watcher, STORY_DATABASE);
	assert_seen(&watcher, "Galera is read-only");
	assert_never(&watcher, "read-only or not synced");
	assert_never(&watcher, "service-restart");
	assert_seen(&watcher, "SET GLOBAL read_only");
	assert_never(&watcher, "turn off read-only mode");
	watch_end(&watcher);
}

static void a_lost_node_recovers_without_flapping(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, 1);
	watch_fault(&watcher, STORY_NODE_LOST);
	watch_fault(&watcher, STORY_NODE_LOST);
	expect(&watcher, watcher.most_incidents == 1, "a node loss is one incident");
	assert_seen(&watcher, "HAProxy restarted");
	assert_seen(&watcher, "will be fenced: peer is no longer part of the cluster");
	assert_never(&watcher, "HAProxy reloaded");
	assert_never(&watcher, "is offline on");
	assert_never(&watcher, "flapping");
	assert_never(&watcher, "node-unstable");
	watch_end(&watcher);
}

static void the_story_has_at_most_two_headlines_per_event(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, 1);
	watch_story(&watcher);
	expect(&watcher, watcher.headlines >= EVENTS && watcher.headlines <= 2 * EVENTS,
	       "the number of headlines");
	/* A second fault, while a node is away. */
	assert_seen(&watcher, "HEADLINE critical haproxy-bundle-podman-0");
	assert_never(&watcher, "answers-stopped");
	assert_never(&watcher, " source-failed");
	assert_never(&watcher, "not examined");
	assert_never(&watcher, "grep");
	watch_end(&watcher);
}

static void print_timeline(void **state)
{
	struct watcher watcher;
	watch_begin(&watcher, *state, strtoull(getenv("WATCH_SEED"), NULL, 10));
	watch_story(&watcher);
	printf("%s%u headlines in %d events\n", watcher.timeline.data, watcher.headlines, EVENTS);
	watch_end(&watcher);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, stage_set_up, stage_tear_down)

int main(void)
{
	if (!stage_is_possible())
		return 77;
	setenv("XDG_STATE_HOME", "/proc/none", 1);
	const struct CMUnitTest printing[] = { TEST(print_timeline) };
	if (getenv("WATCH_SEED") != NULL)
		return cmocka_run_group_tests(printing, NULL, NULL);
	const struct CMUnitTest tests[] = {
		TEST(a_failed_galera_member_explains_its_server),
		TEST(a_failed_server_is_one_warning),
		TEST(a_read_only_galera_is_a_known_cause),
		TEST(a_lost_node_recovers_without_flapping),
		TEST(the_story_has_at_most_two_headlines_per_event),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
