/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The trends in the overview's grid, and the track record in its headline. */

#include "base/arena.h"
#include "base/attr.h"
#include "base/map.h"
#include "console/wall/board.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/runs.h"
#include "model/day.h"
#include "model/join/join.h"
#include "model/live_incident.h"
#include "report/tables/service_trend.h"
#include "support/builder.h"
#include "support/shown.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)

static void resize(struct shown *f, int width, int height, bool ascii)
{
	screen_free(f->screen);
	f->screen = screen_new(width, height, ascii);
}

static const char *dump(struct shown *f, const struct surface *surface)
{
	struct bytes text = { 0 };
	surface_dump(surface, &text);
	*strstr(text.data, " roles\n") = '\0';
	return arena_take(f->w.arena, &text);
}

static void assert_in(const char *screen, const char *text)
{
	if (strstr(screen, text) == NULL)
		fail_msg("no \"%s\" in:\n%s", text, screen);
}

static void assert_shown(struct shown *f, const char *text)
{
	assert_in(dump(f, screen_draw(f->screen, &f->w.world)), text);
}

/* The start of one of the last 30 minutes; 29 is the current one. */
static int64_t minute(const struct shown *f, int index)
{
	return trend_make(f->w.world.now_ms, TREND_SPAN_MS, 30).from_ms + index * CLOCK_MINUTE_MS;
}

static void feed(struct shown *f, int from, int to, float rate, float failing, float latency_ms)
{
	struct trend_log *log = &request_meters_get(f->w.history, HAP_BACKEND, "web")->log;
	for (int64_t at_ms = minute(f, from) + 1000; at_ms <= minute(f, to); at_ms += 1000)
		trend_log_add(
			log, at_ms - (at_ms == minute(f, 30)),
			(struct trend_counts){ 1000, rate, failing, rate, rate * latency_ms });
}

/* Ten minutes are unseen. Traffic stops, and returns halved, slow and at first with errors. */
static void watch_balancer(struct shown *f, int width, int height)
{
	scene_done(&f->w);
	scene_balancer(&f->w);
	f->w.history->is_continuous = true;
	((struct cluster_service *)(uintptr_t)f->w.cluster->services)->is_http = true;
	feed(f, 0, 5, 200, 0, 10);
	feed(f, 15, 20, 200, 0, 10);
	feed(f, 20, 22, 0, 0, 0);
	feed(f, 22, 24, 100, 30, 400);
	feed(f, 24, 30, 100, 0, 400);
	resize(f, width, height, false);
}

static struct day *add_day(struct shown *f, struct day_span span, int64_t known_ms)
{
	struct day *day = arena_alloc(f->w.arena, sizeof(*day));
	const struct day_entity entities[] = {
		{ "service", "api", .known_ms = known_ms },
		{ "service",
		  "web",
		  { arena_copy(f->w.arena, &span, 1, sizeof(span)), 1 },
		  known_ms,
		  0 },
	};
	*day = (struct day){ .to_ms = f->w.world.now_ms,
			     .length_ms = CLOCK_DAY_MS,
			     .entities = arena_copy(f->w.arena, entities, 1, sizeof(entities)),
			     .entity_count = ARRAY_SIZE(entities) };
	f->w.wc.day = day;
	return day;
}

static void a_row_has_each_measure_and_unseen_time_is_blank(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 145, 36);
	assert_shown(f, "▅▅▅▅▅          ▅▅▅▅▅▁▁▃▃▃▃▃▃▃▃ 100/s");
	assert_shown(f, "▁▁▁▁▁          ▁▁▁▁▁▁▁▅▅▁▁▁▁▁▁   0%");
	assert_shown(f, "▁▁▁▁▁          ▁▁▁▁▁  ▇▇▇▇▇▇▇▇ 400ms");
	assert_shown(f, "-30m─────────-15m─────────────   now");
	resize(f, 145, 36, true);
	assert_shown(f, "+++++          +++++__:::::::: 100/s");
}

static void a_narrow_grid_drops_latency_and_then_errors(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 80, 24);
	assert_shown(f, "LATENCY");
	resize(f, 56, 24, false);
	assert_shown(f, "ERRORS");
	assert_false(shown_has(f, LINE_ANY, "LATENCY"));

	scene_done(&f->w);
	scene_big(&f->w);
	f->w.history->is_continuous = true;
	resize(f, 80, 24, false);
	assert_shown(f, "REQUESTS");
	assert_false(shown_has(f, LINE_ANY, "ERRORS"));
}

static void outages_and_actions_are_marked_also_on_the_wall(void **state)
{
	static const struct board_options options = { 0 };
	struct shown *f = *state;
	struct event_list list = { 0 };
	bool rings;
	watch_balancer(f, 145, 36);
	add_day(f, (struct day_span){ minute(f, 20) + 5000, minute(f, 22), DAY_DOWN, "" }, 0);
	event_list_add(&list, EVENT_CLUSTER, SEVERITY_INFO, "", "move")->logged = TIMELINE_ACTION;
	events_add(f->w.events, &list, f->w.history, minute(f, 20));
	event_list_done(&list);
	struct board *wall = board_new(&options, 150, 40);
	const char *screens[] = { dump(f, screen_draw(f->screen, &f->w.world)),
				  dump(f, board_draw(wall, &f->w.world, 0, &rings)) };
	for (size_t i = 0; i < ARRAY_SIZE(screens); i++) {
		assert_in(screens[i], "▅▅▅▅▅××▃▃▃▃▃▃▃▃ 100/s");
		assert_in(screens[i], "-15m───◆─────────   now");
		assert_in(screens[i], " · last outage 7m ago");
	}
	board_free(wall);
}

static void stale_data_has_no_current_value(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 145, 36);
	f->w.world.now_ms += 5 * CLOCK_MINUTE_MS;
	assert_shown(f, "▁▁▃▃▃▃▃▃▃▃     ");
	assert_false(shown_has(f, LINE_ANY, "100/s"));
}

/* The role of the last "%" on the screen. */
static enum role find_errors_role(struct shown *f)
{
	const struct surface *surface = screen_draw(f->screen, &f->w.world);
	const struct cell *cell = surface->cells + surface->width * surface->height;
	while (--cell > surface->cells && cell->code != '%')
		continue;
	return cell->role;
}

static void errors_are_red_once_half_of_the_requests_fail(void **state)
{
	static const struct {
		float failing;
		enum role role;
	} cases[] = { { 2, ROLE_TEXT }, { 30, ROLE_WARNING }, { 100, ROLE_CRITICAL_TEXT } };
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		watch_balancer(f, 145, 36);
		feed(f, 29, 30, 100, cases[i].failing, 400);
		assert_int_equal(find_errors_role(f), cases[i].role);
	}
}

/* What the page and the details take for the present. */
static double find_current_rate(const struct shown *f)
{
	struct trend trend = trend_make(f->w.world.now_ms, TREND_SPAN_MS, 30);
	service_trend_fill(&trend, &f->w.wc, "web", f->w.world.now_ms);
	return trend_value(trend.current, TREND_REQUESTS);
}

static void a_down_row_has_no_values_from_before_its_outage(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_new();
	watch_balancer(f, 145, 36);
	assert_true(find_current_rate(f) > 0);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "app1", "DOWN");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN")->numbers[HAP_RATE] = 3;
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	cluster_free(f->w.cluster);
	snapshot_unref(snapshot);
	f->w.wc.cluster = f->w.cluster = cluster;
	f->w.wc.snapshot = cluster->snapshot;
	((struct cluster_service *)(uintptr_t)cluster->services)->is_http = true;
	scene_judge(&f->w);
	assert_shown(f, "×   3/s");
	assert_shown(f, "LATENCY");
	assert_false(shown_has(f, LINE_ANY, "400ms"));
	assert_true(find_current_rate(f) < 0);
}

static void the_services_that_were_down_in_a_span_are_found(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 145, 36);
	add_day(f, (struct day_span){ 1000, 2000, DAY_DOWN, "" }, 0);
	struct service_cost costs[] = {
		{ .service = "db", .down_from_ms = 1500, .down_to_ms = 3000 }, { .service = "slow" }
	};
	struct world_cluster wc = f->w.wc;
	struct live_incidents all = { .unclaimed = costs, .unclaimed_count = ARRAY_SIZE(costs) };
	wc.problems = &(struct problems){ .incidents = &all };
	static const struct {
		int64_t from_ms, to_ms;
		bool web, db;
	} spans[] = { { 0, 1000, false, false },
		      { 0, 1500, true, false },
		      { 1999, 2500, true, true },
		      { 2000, 2500, false, true },
		      { 3000, 4000, false, false } };
	for (size_t i = 0; i < ARRAY_SIZE(spans); i++) {
		struct map down = { 0 };
		service_trend_find_down(&down, &wc, spans[i].from_ms, spans[i].to_ms, 5000);
		assert_int_equal(map_get(&down, "web") != MAP_NONE, spans[i].web);
		assert_int_equal(map_get(&down, "db") != MAP_NONE, spans[i].db);
		assert_int_equal(down.used, spans[i].web + spans[i].db);
		map_done(&down);
	}
}

static void a_past_moment_has_only_the_trends_that_were_recorded(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 145, 36);
	f->w.history->is_continuous = false;
	assert_shown(f, "LATENCY");
	struct trend *trend = &request_meters_get(f->w.history, HAP_BACKEND, "web")->log.trend;
	for (int i = 0; i < trend->count; i++)
		trend->buckets[i].counts.timed = 0;
	resize(f, 145, 36, false);
	assert_shown(f, "ERRORS");
	assert_false(shown_has(f, LINE_ANY, "LATENCY"));
}

static void a_healthy_headline_has_the_lowest_availability_of_today(void **state)
{
	struct shown *f = *state;
	watch_balancer(f, 120, 36);
	assert_false(shown_has(f, LINE_ANY, "available"));
	assert_false(shown_has(f, LINE_ANY, "last outage"));
	assert_false(shown_has(f, LINE_ANY, "Problems"));
	const int64_t today_ms = f->w.world.now_ms % CLOCK_DAY_MS;
	const int64_t midnight_ms = f->w.world.now_ms - today_ms;
	/* Only its last part is today's. */
	struct day_span span = { midnight_ms - CLOCK_HOUR_MS, midnight_ms + today_ms / 100,
				 DAY_DOWN, "" };
	add_day(f, span, CLOCK_DAY_MS);
	assert_shown(f, " · 99.000% available today (web)");
	span.to_ms = midnight_ms;
	add_day(f, span, CLOCK_DAY_MS);
	assert_shown(f, " · 100% available today\n");
	span.from_ms = span.to_ms;
	add_day(f, span, 10 * CLOCK_MINUTE_MS);
	assert_shown(f, " · 100% available in 10m recorded today\n");

	scene_done(&f->w);
	scene_failing(&f->w);
	add_day(f, span, CLOCK_DAY_MS);
	assert_false(shown_has(f, LINE_ANY, "available today"));
}

/* `node` NULL: it is stopped. */
static void observe_dummy(struct shown *f, int at, const char *node, enum fetch_state fetch)
{
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *r =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "dummy", "ocf:pacemaker:Dummy");
	if (node != NULL)
		builder_run(b, r, PCMK_ROLE_STARTED, node);
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.state = fetch;
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	history_observe(f->w.history, cluster, minute(f, at) + 1);
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void without_haproxy_a_row_shows_where_it_ran(void **state)
{
	struct shown *f = *state;
	scene_done(&f->w);
	scene_single(&f->w);
	history_free(f->w.history);
	f->w.wc.history = f->w.history = history_new();
	f->w.history->is_continuous = true;
	observe_dummy(f, 2, "node2", FETCH_OK);
	observe_dummy(f, 13, "node2", FETCH_FAILED);
	observe_dummy(f, 16, NULL, FETCH_OK);
	observe_dummy(f, 17, NULL, FETCH_OK);
	observe_dummy(f, 19, "node1", FETCH_OK);
	observe_dummy(f, 25, "node1", FETCH_OK);
	const struct run_log *log = keyed_find(&f->w.history->runs, "dummy");
	assert_int_equal(log->runs.count, 4);
	resize(f, 80, 24, false);
	assert_shown(f, "RAN ON");
	assert_shown(f, "  ├─ node2 ──   ░░░├─ node1 ──\n");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		CASE(a_row_has_each_measure_and_unseen_time_is_blank),
		CASE(a_narrow_grid_drops_latency_and_then_errors),
		CASE(outages_and_actions_are_marked_also_on_the_wall),
		CASE(stale_data_has_no_current_value),
		CASE(errors_are_red_once_half_of_the_requests_fail),
		CASE(a_down_row_has_no_values_from_before_its_outage),
		CASE(the_services_that_were_down_in_a_span_are_found),
		CASE(a_past_moment_has_only_the_trends_that_were_recorded),
		CASE(a_healthy_headline_has_the_lowest_availability_of_today),
		CASE(without_haproxy_a_row_shows_where_it_ran),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
