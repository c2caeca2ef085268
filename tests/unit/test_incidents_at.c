/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which incident a time refers to, as in a link or `holter incident TIME`. */

#include <stdio.h>

#include "base/attr.h"
#include "base/mem.h"
#include "history/incident/incident_link.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"
#include "support/test.h"

static void the_time_that_holter_saw_opens_that_incident(UNUSED void **state)
{
	/* The second one was seen 3s before its start, while the first was still going on. */
	const struct incident_log_entry seen = { .from_ms = 120400 };
	const struct incident items[] = {
		{ .from_ms = 1000, .to_ms = 200000 },
		{ .from_ms = 123400, .to_ms = 150000, .recorded = &seen },
	};
	/* Its first event, a resource that was found stopped, is dated by an estimate. */
	struct timeline_event first = { .at_ms = 30500 };
	const struct timeline timeline = { .events = &first, .count = 1 };
	const struct incidents all = { &timeline, items, .count = ARRAY_SIZE(items) };
	assert_ptr_equal(incidents_at(&all, 30000), &items[1]);
	assert_ptr_equal(incidents_at(&all, 120000), &items[1]);
	assert_ptr_equal(incidents_at(&all, 123000), &items[1]);
	assert_ptr_equal(incidents_at(&all, 119000), &items[0]);
	assert_null(incidents_at(&all, 300000));
}

static const struct incident *follow(const struct incidents *all, int64_t at_ms, const char *name)
{
	char text[INCIDENT_LINK_SIZE];
	incident_link_text(incident_link_of_name(at_ms, name), text);
	struct incident_link link = { .tag = incident_link_take_tag(text) };
	assert_true(clock_parse(text, NULL, &link.at_ms));
	return incident_link_follow(all, link);
}

static void a_link_tells_incidents_of_one_second_apart(UNUSED void **state)
{
	struct timeline_event events[] = { { .id = "0a" }, { .id = "0b" }, { .id = "0c" } };
	const struct timeline timeline = { .events = events, .count = ARRAY_SIZE(events) };
	size_t next[] = { INCIDENT_NONE, INCIDENT_NONE, INCIDENT_NONE };
	const struct incident_log_entry seen[] = { { .id = "backend-down:web", .from_ms = 9200 },
						   { .id = "backend-down:api", .from_ms = 9200 } };
	const struct outage web = { .name = "web", .from_ms = 9200, .to_ms = 60000 };
	const struct outage api = { .name = "api", .from_ms = 30500, .to_ms = 40000 };
	const struct incident items[] = {
		{ &seen[0], 9200, 60000, .first = 0, .outages = &web, .outage_count = 1 },
		{ &seen[1], 9200, 40000, .first = 1, .outages = &api, .outage_count = 1 },
		{ NULL, 30000, 50000, .first = 2 },
	};
	const struct incidents all = { &timeline, items, ARRAY_SIZE(items), .next = next };
	assert_ptr_equal(follow(&all, 9200, "backend-down:web"), &items[0]);
	assert_ptr_equal(follow(&all, 9200, "backend-down:api"), &items[1]);
	assert_ptr_equal(follow(&all, 9200, "0a"), &items[0]);
	assert_ptr_equal(follow(&all, 9200, "0b"), &items[1]);
	assert_ptr_equal(follow(&all, 30500, "api"), &items[1]);
	assert_ptr_equal(follow(&all, 30500, "web"), &items[0]);
	/* An unknown tag, or none, leaves the time. */
	assert_ptr_equal(follow(&all, 30500, "merged"), &items[2]);
	assert_ptr_equal(incident_link_follow(&all, (struct incident_link){ 9000, 0 }), &items[0]);
	assert_null(follow(&all, 300000, "api"));
}

static void only_eight_digits_are_a_tag(UNUSED void **state)
{
	static const char *const others[] = { "08:00", "08:00@", "08:00@12", "08:00@12345678x" };
	char text[32] = "08:00@0000abcd";
	assert_int_equal(incident_link_take_tag(text), 0xabcd);
	assert_string_equal(text, "08:00");
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		snprintf(text, sizeof(text), "%s", others[i]);
		assert_int_equal(incident_link_take_tag(text), 0);
		assert_string_equal(text, others[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_time_that_holter_saw_opens_that_incident),
		cmocka_unit_test(a_link_tells_incidents_of_one_second_apart),
		cmocka_unit_test(only_eight_digits_are_a_tag),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
