/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stops on request: how they are read from the journal and from container engines, and when they recur. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "model/units/container_events.h"
#include "model/units/stops.h"
#include "support/test.h"

#define JOURNAL \
	"1798345200.104233 oak systemd[1]: Stopped web.service.\n" \
	"-- No entries --\n" \
	"1798345204.000001 oak systemd[1]: Stopped web.service.\n"
#define PODMAN(status, second) \
	"{\"Name\":\"api\",\"Status\":\"" status "\",\"Time\":\"2026-12-27T04:20:" second \
	".000482913Z\",\"Type\":\"container\"}\n"
#define CRASH "{\"ContainerExitCode\":1,\"Status\":\"died\",\"Time\":\"2026-12-27T04:20:09Z\"}\n"
#define DOCKER(action, second) \
	"{\"status\":\"" action "\",\"Action\":\"" action "\",\"time\":17983452" second "}\n"

static const char *const events[] = {
	PODMAN("died", "00") PODMAN("start", "01") PODMAN("restart", "02") PODMAN("died", "02")
		PODMAN("start", "03") PODMAN("died", "04") CRASH,
	DOCKER("stop", "00") DOCKER("start", "01") DOCKER("stop", "02") DOCKER("start", "03")
		DOCKER("restart", "03") DOCKER("stop", "04"),
};

static void assert_two_stops(struct stops stops)
{
	assert_int_equal(stops.count, 2);
	assert_int_equal(stops.at_ms[0], INT64_C(1798345204000));
	assert_int_equal(stops.at_ms[1], INT64_C(1798345200000));
}

static void a_restart_is_no_stop(void **state)
{
	assert_two_stops(stops_read_journal(JOURNAL));
	for (size_t i = 0; i < ARRAY_SIZE(events); i++)
		assert_two_stops(container_events_read_stops(events[i]));
}

/* The labels of a container are its attributes, and come before the time of Docker's events. */
static void labels_are_not_taken_for_members_of_the_event(void **state)
{
	assert_two_stops(container_events_read_stops(
		DOCKER("stop", "00") "{\"Action\":\"start\",\"Actor\":{\"Attributes\":{\"Action\":"
				     "\"restart\"}},\"time\":1798345201}\n"
				     "{\"Action\": "
				     "\"stop\",\"Actor\":{\"Attributes\":{\"build-time\":\"1\","
				     "\"time\":\"noon\"}},\"time\":1798345204}\n"));
}

static void only_the_events_of_one_name_are_selected(void **state)
{
	static const char *const lines[] = {
		"{\"Name\":\"api\",\"Attributes\":{\"name\":\"web\"}}\n",
		"{\"Actor\":{\"Attributes\":{\"name\":\"api2\"}}}\n",
	};
	struct arena *arena = arena_new();
	const char *text = arena_printf(arena, "%s%s", lines[0], lines[1]);
	assert_string_equal(container_events_select(text, "api", arena), lines[0]);
	assert_string_equal(container_events_select(text, "api2", arena), lines[1]);
	assert_string_equal(container_events_select(text, "web", arena), "");
	arena_free(arena);
}

static void damaged_output_gives_valid_times(void **state)
{
	for (unsigned seed = 1; seed <= 1000; seed++) {
		struct arena *arena = arena_new();
		char *text =
			arena_printf(arena, "%s%s", JOURNAL, events[seed % ARRAY_SIZE(events)]);
		unsigned random = seed;
		for (int i = 0; i < 6; i++)
			text[(size_t)rand_r(&random) % strlen(text)] = "\n\":9-0"[i];
		text[(size_t)rand_r(&random) % strlen(text)] = '\0';
		const struct stops stops = seed % 2 == 0 ? stops_read_journal(text)
							 : container_events_read_stops(text);
		assert_true(stops.count <= STOPS_KEPT);
		for (size_t i = 0; i < stops.count; i++)
			assert_true(stops.at_ms[i] > 0);
		arena_free(arena);
	}
}

static void stops_recur_in_quick_succession_or_on_a_schedule(void **state)
{
	static const struct {
		int64_t ago_s[STOPS_KEPT]; /* the oldest first; 0: none */
		bool recurs;
	} rows[] = {
		{ { 0, 0, 1 }, false },          { { 0, 9, 3 }, true },
		{ { 0, 69, 63 }, false },        { { 0, 300, 3 }, false },
		{ { 3700, 1890, 100 }, true },   { { 3700, 400, 100 }, false },
		{ { 6100, 4300, 2500 }, false },
	};
	const int64_t now_ms = INT64_C(1798345200000);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct stops stops = { .count = 0 };
		for (size_t k = 0; k < STOPS_KEPT; k++) {
			if (rows[i].ago_s[k] != 0)
				stops_add(&stops, now_ms - rows[i].ago_s[k] * 1000);
		}
		assert_int_equal(stops_recur(&stops, now_ms), rows[i].recurs);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_restart_is_no_stop),
		cmocka_unit_test(labels_are_not_taken_for_members_of_the_event),
		cmocka_unit_test(only_the_events_of_one_name_are_selected),
		cmocka_unit_test(damaged_output_gives_valid_times),
		cmocka_unit_test(stops_recur_in_quick_succession_or_on_a_schedule),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
