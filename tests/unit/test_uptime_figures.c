/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The figures and lists that all formats of an availability report share. */

#include <stdlib.h>

#include "base/attr.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "history/timeline/timeline.h"
#include "model/tri.h"
#include "report/availability/uptime_figures.h"
#include "support/test.h"

#define END_S INT64_C(1100)

/* Adds an entity that is observed for 1000s, and is in this state for the last `last_s` of them. */
static void add_entity(struct availability *availability, enum availability_kind kind,
		       const char *name, enum availability_state state, int64_t last_s)
{
	availability_set_time(availability, (END_S - 1000) * 1000, 0);
	availability_set(availability, kind, name, AVAILABILITY_UP, NULL, NULL);
	availability_set_time(availability, (END_S - last_s) * 1000, 0);
	availability_set(availability, kind, name, state, name, NULL);
	availability_end(availability, END_S * 1000);
}

static void planned_downtime_counts_against_the_target_but_is_pointed_out(void **state)
{
	static const struct {
		enum availability_state state;
		int64_t last_s, target_ppm;
		const char *available;
		int8_t met;
		bool missed_by_plan;
		int64_t longest_s;
	} rows[] = {
		{ AVAILABILITY_UP, 0, 990000, "100.000", TRI_TRUE, false, 0 },
		{ AVAILABILITY_DOWN, 0, 990000, "99.999", TRI_TRUE, false, 0 },
		{ AVAILABILITY_DOWN, 10, 990000, "99.000", TRI_TRUE, false, 10 },
		{ AVAILABILITY_DOWN, 250, 990000, "75.000", TRI_FALSE, false, 250 },
		{ AVAILABILITY_PLANNED, 250, 990000, "75.000", TRI_FALSE, true, 0 },
		{ AVAILABILITY_DOWN, 250, 0, "75.000", TRI_UNKNOWN, false, 250 },
		{ AVAILABILITY_UNKNOWN, 1000, 990000, "", TRI_UNKNOWN, false, 0 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { 0 };
		char text[48];
		add_entity(&availability, AVAILABILITY_SERVICE, "web", rows[i].state,
			   rows[i].last_s);
		const struct availability_entity *web = availability_entity_at(&availability, 0);
		const struct uptime_budget budget = uptime_find_budget(web, rows[i].target_ppm);
		assert_string_equal(uptime_available(web, text), rows[i].available);
		assert_int_equal(budget.met, rows[i].met);
		assert_int_equal(budget.missed_by_plan, rows[i].missed_by_plan);
		assert_int_equal(uptime_longest_ms(web), rows[i].longest_s * 1000);
		availability_done(&availability);
	}
}

static void assert_services(const struct availability *availability, const char *const *names,
			    size_t expected)
{
	size_t count;
	const struct availability_entity **list = uptime_list_services(availability, &count);
	assert_int_equal(count, expected);
	for (size_t i = 0; i < expected; i++)
		assert_string_equal(list[i]->name, names[i]);
	free(list);
}

static void the_least_available_service_is_first_and_resources_stand_in_for_none(void **state)
{
	struct availability availability = { 0 };
	add_entity(&availability, AVAILABILITY_NODE, "oak", AVAILABILITY_DOWN, 500);
	add_entity(&availability, AVAILABILITY_RESOURCE, "vip", AVAILABILITY_UP, 0);
	assert_services(&availability, (const char *[]){ "vip" }, 1);

	add_entity(&availability, AVAILABILITY_SERVICE, "admin", AVAILABILITY_UNKNOWN, 1000);
	add_entity(&availability, AVAILABILITY_SERVICE, "mail", AVAILABILITY_UP, 0);
	add_entity(&availability, AVAILABILITY_SERVICE, "api", AVAILABILITY_UP, 0);
	add_entity(&availability, AVAILABILITY_SERVICE, "web", AVAILABILITY_DOWN, 10);
	availability_set(&availability, AVAILABILITY_SERVICE, "never-seen", AVAILABILITY_UNKNOWN,
			 NULL, NULL);
	assert_services(&availability, (const char *[]){ "web", "api", "mail", "admin" }, 4);
	availability_done(&availability);
}

static size_t count_outages(const struct availability *availability, unsigned kinds)
{
	struct vec list = uptime_list_periods(availability, PERIOD_OUTAGE | kinds);
	const size_t count = list.count;
	vec_done(&list);
	return count;
}

static void a_backend_stands_for_its_group_unless_that_hides_downtime(void **state)
{
	static const struct {
		enum availability_state state;
		int64_t last_s, group_s;
		size_t services, outages, all_outages;
	} rows[] = {
		{ AVAILABILITY_DOWN, 60, 56, 1, 1, 2 },      { AVAILABILITY_DOWN, 60, 64, 1, 1, 2 },
		{ AVAILABILITY_DOWN, 60, 600, 2, 2, 2 },     { AVAILABILITY_UP, 0, 3, 2, 1, 1 },
		{ AVAILABILITY_UNKNOWN, 1000, 60, 2, 1, 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { 0 };
		add_entity(&availability, AVAILABILITY_SERVICE, "wiki", rows[i].state,
			   rows[i].last_s);
		add_entity(&availability, AVAILABILITY_SERVICE, "wiki-group", AVAILABILITY_DOWN,
			   rows[i].group_s);
		availability_find(&availability, AVAILABILITY_SERVICE, "wiki-group")->backend =
			"wiki";
		const char *const names[] = { "wiki-group", "wiki" };
		assert_services(&availability, names + 2 - rows[i].services, rows[i].services);
		assert_int_equal(count_outages(&availability, 0), rows[i].outages);
		assert_int_equal(count_outages(&availability, PERIOD_REPEATS), rows[i].all_outages);
		size_t count;
		free(uptime_list_rows(&availability, &count));
		assert_int_equal(count, 2);
		availability_done(&availability);
	}
}

static void periods_are_in_the_order_of_time_and_then_of_the_report(void **state)
{
	static const struct {
		unsigned kinds;
		size_t count;
		const char *causes[4];
	} rows[] = {
		{ PERIOD_OUTAGE, 3, { "oak", "web", "vip" } },
		{ PERIOD_OUTAGE | PERIOD_NO_ANSWER, 4, { "oak", "timed out", "web", "vip" } },
		{ PERIOD_UNKNOWN | PERIOD_NOT_RECORDED, 2, { "api", "nothing was recorded" } },
	};
	struct availability availability = { 0 };
	add_entity(&availability, AVAILABILITY_RESOURCE, "vip", AVAILABILITY_DOWN, 10);
	add_entity(&availability, AVAILABILITY_SERVICE, "web", AVAILABILITY_DOWN, 10);
	add_entity(&availability, AVAILABILITY_NODE, "oak", AVAILABILITY_DOWN, 20);
	add_entity(&availability, AVAILABILITY_SERVICE, "api", AVAILABILITY_UNKNOWN, 30);
	VEC_ADD(&availability.silent, struct availability_unknown, .from_ms = (END_S - 10) * 1000,
		.to_ms = END_S * 1000, .cause = "timed out");
	availability_blind(&availability, END_S * 1000);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct vec list = uptime_list_periods(&availability, rows[i].kinds);
		const struct uptime_period *periods = list.items;
		assert_int_equal(list.count, rows[i].count);
		for (size_t k = 0; k < rows[i].count; k++)
			assert_string_equal(periods[k].cause, rows[i].causes[k]);
		vec_done(&list);
	}
	availability_done(&availability);
}

static void an_incident_belongs_to_the_report_in_whose_time_it_began(void **state)
{
	struct incident items[] = { { .from_ms = 999 },
				    { .from_ms = 1000, .planned = true },
				    { .from_ms = 1999 },
				    { .from_ms = 2000 } };
	const struct incidents incidents = { .items = items, .count = ARRAY_SIZE(items) };
	const struct uptime_report report = { .from_ms = 1000,
					      .to_ms = 2000,
					      .incidents = &incidents };
	for (int is_planned = 0; is_planned <= 1; is_planned++) {
		size_t at = 0;
		assert_ptr_equal(uptime_next_incident(&report, is_planned, &at),
				 &items[is_planned ? 1 : 2]);
		assert_null(uptime_next_incident(&report, is_planned, &at));
	}
}

static void only_failed_requests_are_taken_from_the_timeline(void **state)
{
	struct timeline_event events[] = { { .kind = TIMELINE_NODE_LOST },
					   { .kind = TIMELINE_CLIENTS_FAILED } };
	const struct timeline timeline = { .events = events, .count = ARRAY_SIZE(events) };
	const struct uptime_report report = { .timeline = &timeline };
	size_t at = 0;
	assert_ptr_equal(uptime_next_failure(&report, &at), &events[1]);
	assert_null(uptime_next_failure(&report, &at));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(planned_downtime_counts_against_the_target_but_is_pointed_out),
		cmocka_unit_test(
			the_least_available_service_is_first_and_resources_stand_in_for_none),
		cmocka_unit_test(a_backend_stands_for_its_group_unless_that_hides_downtime),
		cmocka_unit_test(periods_are_in_the_order_of_time_and_then_of_the_report),
		cmocka_unit_test(an_incident_belongs_to_the_report_in_whose_time_it_began),
		cmocka_unit_test(only_failed_requests_are_taken_from_the_timeline),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
