/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Every format of a report: for a cluster in which each string is hostile, for one that has not been read yet, and with a
 * history. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "report/report.h"
#include "report/table_report.h"
#include "report/tables/table.h"
#include "support/report_text.h"
#include "support/test.h"
#include "support/worlds.h"

static void check_clean(char *text)
{
	char *rest = text;
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		size_t len = strlen(line);
		if (len > 0 && line[len - 1] == '\r') /* of CSV */
			line[len - 1] = '\0';
		if (!text_is_clean(line))
			fail_msg("not clean: %s", line);
	}
}

static char *table_text(const char *name, const struct world *world)
{
	char *text = NULL;
	size_t size = 0;
	struct error err;
	FILE *out = open_memstream(&text, &size);
	assert_true(table_report_write(table_report_find(name, &err), "csv", world, out, &err));
	fclose(out);
	return text;
}

static void check_all(const struct world *world)
{
	for (size_t i = 0; i < report_format_count; i++) {
		if (report_formats[i]->write == NULL)
			continue;
		char *text = report_text(world, report_formats[i]->name);
		check_clean(text);
		free(text);
	}
	for (size_t i = 0; i < table_count; i++) {
		char *text = table_text(tables[i]->name, world);
		check_clean(text);
		free(text);
	}
}

static void hostile_strings_are_clean_in_each(void **state)
{
	struct made_world made = { 0 };
	made_world_add_judged(&made, WORLD_HOSTILE, world_hostile());
	made_world_add_judged(&made, WORLD_HOSTILE "2", world_node_lost());
	check_all(&made.world);
	made_world_done(&made);
}

static void an_unread_cluster_is_written_as_unknown(void **state)
{
	struct made_world made = { 0 };
	made_world_add(&made, "young", world_control_plane(), NULL);
	made.clusters[0].cluster = NULL;
	check_all(&made.world);
	char *text = report_text(&made.world, "prometheus");
	assert_non_null(strstr(text, "holter_cluster_state{state=\"unknown\"} 1\n"));
	assert_null(strstr(text, "holter_problems{"));
	free(text);
	made_world_done(&made);
}

static void a_service_with_known_requests_has_charts(void **state)
{
	(void)state;
	struct made_world made = { 0 };
	struct history *history = history_new();
	struct builder *builder = world_control_plane();
	builder_row(builder, HAP_BACKEND, "unread", "BACKEND", "UP");
	builder_row(builder, HAP_BACKEND, "shop", "BACKEND", "UP");
	made_world_add(&made, "busy", builder, NULL);
	made.clusters[0].history = history;
	char *text = report_text(&made.world, "html");
	assert_null(strstr(text, "<svg"));
	free(text);
	struct trend_log *log = &request_meters_get(history, HAP_BACKEND, "shop")->log;
	const struct trend_counts counts = { 10000, 200, 10, 200, 1600 };
	trend_log_add(log, made.world.now_ms - 10 * CLOCK_MINUTE_MS, counts);
	trend_log_add(log, made.world.now_ms, counts);
	text = report_text(&made.world, "html");
	const char *traffic = strstr(text, "Traffic in the last 30 minutes");
	assert_non_null(traffic);
	*strstr(text + (traffic - text), "</section>") = '\0';
	assert_non_null(strstr(traffic, "<b>20/s</b>"));
	assert_non_null(strstr(traffic, "<b>5.0%</b>"));
	assert_non_null(strstr(traffic, "<b>8ms</b>"));
	/* No line crosses the minutes without data. */
	assert_non_null(strstr(traffic, "\"/><polyline"));
	assert_null(strstr(traffic, "unread"));
	free(text);
	made_world_done(&made);
	history_free(history);
}

static void a_chart_marks_the_actions_of_its_half_hour(void **state)
{
	static const struct {
		int minutes_ago;
		enum timeline_kind logged;
		bool is_marked;
	} cases[] = {
		{ 10, TIMELINE_ACTION, true },
		{ 29, TIMELINE_ACTION, true },
		{ 40, TIMELINE_ACTION, false },
		{ 10, TIMELINE_KIND_COUNT, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct made_world made = { 0 };
		struct event_list list = { 0 };
		struct history *history = history_new();
		struct events *events = events_new();
		struct builder *builder = builder_new();
		builder_haproxy(builder, "lb");
		builder_row(builder, HAP_BACKEND, "shop", "BACKEND", "UP");
		made_world_add(&made, "busy", builder, NULL);
		made.clusters[0].history = history;
		made.clusters[0].events = events;
		trend_log_add(&request_meters_get(history, HAP_BACKEND, "shop")->log,
			      made.world.now_ms, (struct trend_counts){ 10000, 200, 0, 200, 1600 });
		event_list_add(&list, EVENT_CLUSTER, SEVERITY_INFO, "", "move")->logged =
			cases[i].logged;
		events_add(events, &list, NULL,
			   made.world.now_ms - cases[i].minutes_ago * CLOCK_MINUTE_MS);
		char *text = report_text(&made.world, "html");
		/* A minute is 4 units wide, and the last bucket begins at 118. */
		char mark[64];
		snprintf(mark, sizeof(mark), "<path class=\"action\" d=\"M%d -2h2V",
			 118 - 4 * cases[i].minutes_ago);
		size_t count = 0;
		for (const char *at = text; (at = strstr(at, "<path class=\"action\"")) != NULL;
		     at++) {
			assert_true(text_has_prefix(at, mark));
			count++;
		}
		/* Each measure has a chart in the service's row, and one in its details. */
		assert_int_equal(count, cases[i].is_marked ? 2 * TREND_MEASURE_COUNT : 0);
		free(text);
		event_list_done(&list);
		events_free(events);
		made_world_done(&made);
		history_free(history);
	}
}

/* HAProxy can count a request as lost in two ways. */
static void requests_are_never_fewer_than_none(void **state)
{
	struct made_world made = { 0 };
	struct history *history = history_new();
	struct builder *builder = builder_new();
	builder_haproxy(builder, "lb");
	struct hap_row *shop = builder_row(builder, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
	made_world_add(&made, "lab", builder, NULL);
	for (int i = 0; i < 2; i++) {
		int64_t ms = made.world.now_ms + 10000 * i;
		made.snapshots[0]->sources[0].status.confirmed_ms = ms;
		shop->numbers[HAP_REQ_TOT] = 10 * i;
		shop->numbers[HAP_HRSP_5XX] = 20 * i;
		history_observe(history, made.joined[0], ms);
	}
	made.clusters[0].history = history;
	char *text = report_text(&made.world, "prometheus");
	assert_non_null(strstr(text, "proxy=\"shop\",result=\"failed\"} 2\n"));
	assert_non_null(strstr(text, "proxy=\"shop\",result=\"answered\"} 0\n"));
	free(text);
	made_world_done(&made);
	history_free(history);
}

/* Removes the links around all names from a page. */
static void formats_cut_links(char *page)
{
	char *to = page;
	for (const char *from = page; *from != '\0';) {
		if (strncmp(from, "<a ", 3) == 0 || strncmp(from, "</a>", 4) == 0)
			from = strchr(from, '>') + 1;
		else
			*to++ = *from++;
	}
	*to = '\0';
}

static void related_events_are_one_group(void **state)
{
	struct made_world made = { 0 };
	struct event_list before = { 0 };
	struct event_list lost = { 0 };
	struct event_list back = { 0 };
	struct events *events = events_new();
	event_list_add(&before, EVENT_NODE, SEVERITY_OK, "ctl3", "node ctl3 online");
	event_list_add(&lost, EVENT_LINK, SEVERITY_INFO, "ctl3", "link 0 down");
	event_list_add(&lost, EVENT_NODE, SEVERITY_CRITICAL, "ctl3", "node ctl3 UNCLEAN");
	event_list_add(&lost, EVENT_PROXY, SEVERITY_WARNING, "web/ctl3", "web/ctl3 DOWN");
	event_list_add(&back, EVENT_PROXY, SEVERITY_OK, "web/ctl3", "web/ctl3 UP");
	made_world_add(&made, "lab", world_control_plane(), NULL);
	events_add(events, &before, NULL, made.world.now_ms - 3600000);
	events_add(events, &lost, NULL, made.world.now_ms - 60000);
	events_add(events, &back, NULL, made.world.now_ms);
	made.clusters[0].events = events;
	char *text = report_text(&made.world, "html");
	formats_cut_links(text);
	const char *group = strstr(text, "<li><details");
	assert_non_null(group);
	const char *end = strstr(group, "</summary>");
	const char *below = strstr(group, "link 0 down");
	assert_true(strstr(group, "node ctl3 UNCLEAN") < end);
	assert_true(end < below && below < strstr(group, "web/ctl3 DOWN"));
	assert_true(strstr(group, "web/ctl3 DOWN") < strstr(group, "web/ctl3 UP"));
	assert_true(strstr(group, "web/ctl3 UP") < strstr(group, "</details>"));
	assert_true(strstr(group, "</details>") < strstr(group, "node ctl3 online"));
	free(text);
	event_list_done(&before);
	event_list_done(&lost);
	event_list_done(&back);
	events_free(events);
	made_world_done(&made);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(hostile_strings_are_clean_in_each),
		cmocka_unit_test(an_unread_cluster_is_written_as_unknown),
		cmocka_unit_test(a_service_with_known_requests_has_charts),
		cmocka_unit_test(a_chart_marks_the_actions_of_its_half_hour),
		cmocka_unit_test(requests_are_never_fewer_than_none),
		cmocka_unit_test(related_events_are_one_group),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
