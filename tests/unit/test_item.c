/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One incident on every screen, from the fault to its summary. */

#include <limits.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "console/actor.h"
#include "console/wall/board.h"
#include "console/wall/list.h"
#include "console/wall/page.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/wording/headline.h"
#include "model/reason.h"
#include "report/html_parts.h"
#include "report/problems/effect_lines.h"
#include "report/problems/problem_card.h"
#include "report/tables/verdict.h"
#include "support/shown.h"
#include "support/surface_dump.h"
#include "support/test.h"

static struct shown shown;
static struct arena *arena;

static int set_up(void **state)
{
	arena = arena_new();
	shown.screen = screen_new(120, 40, false);
	scene_healthy(&shown.w);
	shown.w.history->is_continuous = true;
	scene_lose_node(&shown.w);
	return 0;
}

static int tear_down(void **state)
{
	screen_free(shown.screen);
	scene_done(&shown.w);
	arena_free(arena);
	return 0;
}

static void pass(int seconds)
{
	shown.w.world.now_ms += seconds * INT64_C(1000);
	scene_judge(&shown.w);
}

static void bring_node_back(void)
{
	struct scene other;
	scene_healthy(&other);
	struct cluster *cluster = other.cluster;
	struct snapshot *snapshot = other.snapshot;
	other.cluster = shown.w.cluster;
	other.snapshot = shown.w.snapshot;
	shown.w.cluster = cluster;
	shown.w.snapshot = snapshot;
	pass(1);
	scene_done(&other);
}

static const char *status_line(int columns)
{
	struct verdict verdict = verdict_of(&shown.w.wc, arena);
	verdict.is_explained = true;
	return verdict_line(&verdict, columns, arena);
}

static const char *dump(const struct surface *surface)
{
	struct bytes text = { 0 };
	surface_dump(surface, &text);
	return arena_take(arena, &text);
}

/* Returns where the part is. */
static const char *assert_has(const char *text, const char *part)
{
	const char *found = strstr(text, part);
	if (found == NULL)
		fail_msg("no \"%s\" in:\n%s", part, text);
	return found;
}

static const char *console(void)
{
	return dump(screen_draw(shown.screen, &shown.w.world));
}

static void assert_everywhere(const char *part)
{
	static const struct board_options options = { .page_ms = 0 };
	struct board *board = board_new(&options, 120, 40);
	bool rings;
	char *html = NULL;
	size_t size;
	FILE *out = open_memstream(&html, &size);
	html_now(out, &shown.w.wc, NULL, shown.w.world.now_ms, "details", arena);
	fclose(out);
	assert_has(console(), part);
	assert_has(html, part);
	assert_has(dump(board_draw(board, &shown.w.world, 0, &rings)), part);
	free(html);
	board_free(board);
}

static void the_headline_loses_only_whole_words(void **state)
{
	const struct item first = item_first(shown.w.problems);
	const char *whole = headline_text(shown.w.problems->incidents, first.incident, arena);
	assert_string_equal(item_headline(&first, text_width(whole), arena), whole);
	assert_string_equal(status_line(23), "CRITICAL  ctl3 was lost");
	assert_string_equal(status_line(22), "CRITICAL  ctl3 was …");
	assert_string_equal(status_line(12), "CRITICAL  ctl3 …");
}

static void the_card_answers_in_order(void **state)
{
	pass(2);
	const char *at = assert_has(console(), "ctl3 is UNCLEAN (for 2s)");
	at = assert_has(at, "  impact  ");
	at = assert_has(at, "  cluster  ");
	assert_has(at, "  next  ");
}

static void an_incident_without_a_problem_says_to_wait(void **state)
{
	bring_node_back();
	assert_int_equal(item_first(shown.w.problems).lead, PROBLEM_NO_CAUSE);
	assert_has(status_line(INT_MAX), "RECOVERING  ctl3 was lost");
	assert_int_equal(shown.w.problems->verdict, SEVERITY_CRITICAL);
	assert_everywhere("wait while holter confirms the recovery");
	shown_press(&shown, "+");
	assert_has(console(), "Problems: 1 ");
	shown_press(&shown, "Enter");
	assert_has(console(), "peak severity");
}

static void an_incident_without_a_problem_can_be_acknowledged(void **state)
{
	static const struct actor actor = { 0 };
	screen_set_actor(shown.screen, &actor);
	bring_node_back();
	assert_has(console(), "wait while holter confirms the recovery");
	shown_press(&shown, "A");
	assert_has(console(), "ack node-unclean:ctl3");

	const int64_t now_ms = shown.w.world.now_ms;
	assert_false(item_first(shown.w.problems).is_acked);
	history_acknowledge(shown.w.history, "node-unclean", "ctl3", now_ms + 60000, "ann", now_ms);
	pass(1);
	assert_true(item_first(shown.w.problems).is_acked);
}

static void the_summary_follows_the_end(void **state)
{
	bring_node_back();
	pass(5);
	assert_has(status_line(INT_MAX), "OK  no problems");
	struct live_incident *last = shown.w.problems->incidents->items;
	struct service_cost cost = {
		.service = "nova_api", .was_down = true, .failing_ms = 8000, .failed_requests = 31
	};
	last->costs = &cost;
	last->cost_count = 1;
	assert_everywhere(" ctl3 was lost; nova_api was down for 8s");
	shown_press(&shown, "Enter");
	const char *at = assert_has(console(), "ctl3 is UNCLEAN");
	at = assert_has(at, "down for 8s; at least 31 requests failed");
	assert_has(at, "ended");

	shown_press(&shown, "Esc");
	cost = (struct service_cost){ .service = "nova_api", .failed_requests = 3 };
	shown_press(&shown, "Enter");
	assert_has(console(), "degraded; 3 requests failed");
}

/* A warning with two roots, and a critical risk that the rules have put first. */
static struct problems *make_two(void)
{
	static const size_t roots[] = { 1, 2, 0 };
	static const struct reason unknown = { .kind = REASON_UNKNOWN };
	static const char *const names[] = { "fencing", "web", "api" };
	struct problem *items = arena_array(arena, 3, sizeof(*items));
	for (size_t i = 0; i < 3; i++)
		items[i] = (struct problem){
			.id = PROBLEM_UNIT_DOWN,
			.subject = names[i],
			.statement = { .name = names[i], .verb = VERB_IS, .state = "off" },
			.reason = &unknown,
			.incident = i == 0 ? 2 : 1,
			.cause = PROBLEM_NO_CAUSE
		};
	const struct live_incident two[] = {
		{ .phase = LIVE_CONTAINED,
		  .severity = SEVERITY_WARNING,
		  .cause = items[1],
		  .lead = 1,
		  .roots = roots,
		  .root_count = 2 },
		{ .phase = LIVE_STANDING,
		  .severity = SEVERITY_CRITICAL,
		  .cause = items[0],
		  .roots = roots + 2,
		  .root_count = 1 },
	};
	const struct live_incidents all = { .items = arena_copy(arena, two, 2, sizeof(*two)),
					    .count = 2,
					    .open_count = 2 };
	const struct problems problems = { .items = items,
					   .count = 3,
					   .verdict = SEVERITY_CRITICAL,
					   .incidents = arena_copy(arena, &all, 1, sizeof(all)) };
	return arena_copy(arena, &problems, 1, sizeof(problems));
}

static void a_standing_risk_neither_hides_a_warning_nor_makes_it_critical(void **state)
{
	shown.w.wc.problems = make_two();
	assert_string_equal(status_line(80), "CRITICAL risk, WARNING  web is off · 1 critical");
	assert_string_equal(status_line(40), "CRITICAL risk, WARNING  web is off");
}

static void other_roots_are_folded_and_not_counted(void **state)
{
	const struct item first = item_first(make_two());
	struct effect_line lines[EFFECT_LINES_MAX];
	assert_string_equal(item_counts(first.problems, NULL, arena), "1 critical, 1 warning");
	assert_int_equal(effect_lines_list(&first, arena, lines), 1);
	assert_string_equal(lines[0].words, "api is off");
}

static void a_known_cause_is_never_called_unknown(void **state)
{
	const struct snapshot examined = { .service_count = 1 };
	const struct world_cluster wc = { .snapshot = &examined, .problems = make_two() };
	const struct item first = item_first(wc.problems);
	assert_string_equal(problem_card(&wc, &first, 0, arena).why, "cause unknown");
	wc.problems->incidents->items[0].location.is_explained = true;
	assert_null(problem_card(&wc, &first, 0, arena).why);
}

static void only_a_logged_error_replaces_an_unknown_cause(void **state)
{
	const struct snapshot examined = { .service_count = 1 };
	const struct world_cluster wc = { .snapshot = &examined, .problems = make_two() };
	struct quote quote = { "listening on port 80", "a.log", .score = QUOTE_SCORE_PLAIN };
	struct item first = item_first(wc.problems);
	struct problem cause = *first.cause;
	cause.quotes = (struct quotes){ &quote, 1 };
	first.cause = &cause;
	assert_non_null(problem_card(&wc, &first, 0, arena).why);
	quote.score = QUOTE_SCORE_ERROR;
	assert_null(problem_card(&wc, &first, 0, arena).why);
}

static void an_unrelated_line_does_not_hide_that_the_log_says_nothing(void **state)
{
	const struct snapshot examined = { .service_count = 1 };
	const struct world_cluster wc = { .snapshot = &examined, .problems = make_two() };
	const struct reason silent = { .kind = REASON_UNKNOWN,
				       .node = "n1",
				       .healthy = 1U << SUSPECT_LOG };
	struct quote quote = { "listening on port 80", "a.log", .score = 0 };
	struct item first = item_first(wc.problems);
	struct problem cause = *first.cause;
	cause.quotes = (struct quotes){ &quote, 1 };
	cause.reason = &silent;
	first.cause = &cause;
	assert_string_equal(problem_card_brief(&wc, &first, 0, arena).why,
			    "the log on n1 does not say why");
	quote.score = QUOTE_SCORE_PLAIN;
	assert_null(problem_card_brief(&wc, &first, 0, arena).why);
}

static void the_wall_and_the_page_leave_out_the_events_of_sources(void **state)
{
	const struct picture picture = { .world = &shown.w.world, .arena = arena };
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_SOURCE, SEVERITY_WARNING, "corosync", "cannot be read");
	event_list_add(&list, EVENT_RESOURCE, SEVERITY_WARNING, "batch", "batch has slipped");
	events_add(shown.w.events, &list, shown.w.history, shown.w.world.now_ms + 600000);
	event_list_done(&list);
	struct surface wall;
	surface_init(&wall, 80, 24, false);
	events_page.draw(&picture, &wall, surface_rect(&wall));
	assert_has(dump(&wall), "batch has slipped");
	assert_null(strstr(dump(&wall), "cannot be read"));
	surface_done(&wall);
	char *html = NULL;
	size_t size;
	FILE *out = open_memstream(&html, &size);
	html_events(out, &shown.w.wc, NULL, shown.w.world.now_ms + 600000, arena);
	fclose(out);
	assert_has(html, "has slipped");
	assert_null(strstr(html, "cannot be read"));
	free(html);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_headline_loses_only_whole_words, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(the_card_answers_in_order, set_up, tear_down),
		cmocka_unit_test_setup_teardown(an_incident_without_a_problem_says_to_wait, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(an_incident_without_a_problem_can_be_acknowledged,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(the_summary_follows_the_end, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_standing_risk_neither_hides_a_warning_nor_makes_it_critical, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(other_roots_are_folded_and_not_counted, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(only_a_logged_error_replaces_an_unknown_cause,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_known_cause_is_never_called_unknown, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(
			an_unrelated_line_does_not_hide_that_the_log_says_nothing, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			the_wall_and_the_page_leave_out_the_events_of_sources, set_up, tear_down),
	};
	setlocale(LC_ALL, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
