/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The changes since the person last looked. */

#include "base/arena.h"
#include "base/clock.h"
#include "base/zone.h"
#include "console/last_activity.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "support/test.h"

#define MINUTE_MS ((int64_t)60000)
#define HOUR_MS   (60 * MINUTE_MS)

static void happen(struct events *events, struct history *history, enum severity severity,
		   const char *text, int64_t at_ms)
{
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_CLUSTER, severity, text, "%s", text);
	events_add(events, &list, history, at_ms);
	event_list_done(&list);
}

static const char *words(const struct events *events, int64_t looked_ms, int64_t now_ms,
			 struct arena *arena, enum mark *mark)
{
	const struct world_cluster cluster = { .events = events };
	const struct world world = { .clusters = &cluster, .count = 1, .now_ms = now_ms };
	return last_activity_text(&world, looked_ms, arena, mark);
}

static void test_words(void **state)
{
	struct arena *arena = arena_new();
	struct events *events = events_new();
	struct history *history = history_new();
	enum mark mark = MARK_NONE;
	clock_show_zone(&zone_utc);
	happen(events, history, SEVERITY_CRITICAL, "quorum lost", HOUR_MS);
	happen(events, history, SEVERITY_WARNING, "web failed", 2 * HOUR_MS);
	happen(events, history, SEVERITY_OK, "web is well", 3 * HOUR_MS);
	assert_string_equal(words(events, HOUR_MS + MINUTE_MS, 4 * HOUR_MS, arena, &mark),
			    "Since your last visit (01:01): 2 changes, worst: web failed");
	assert_int_equal(mark, MARK_WARNING);
	assert_string_equal(words(events, 2 * HOUR_MS, 4 * HOUR_MS, arena, &mark),
			    "Since your last visit (02:00): 1 change: web is well");
	/* No new events; a person who is still there; a person who never was. */
	assert_null(words(events, 3 * HOUR_MS, 4 * HOUR_MS, arena, &mark));
	assert_null(words(events, 3 * HOUR_MS - MINUTE_MS, 3 * HOUR_MS + MINUTE_MS, arena, &mark));
	assert_null(words(events, CLOCK_UNKNOWN, 4 * HOUR_MS, arena, &mark));
	happen(events, history, SEVERITY_OK, "db is up", 3 * HOUR_MS + MINUTE_MS);
	assert_string_equal(words(events, 2 * HOUR_MS, 4 * HOUR_MS, arena, &mark),
			    "Since your last visit (02:00): 2 changes, latest: db is up");
	clock_show_zone(NULL);
	history_free(history);
	events_free(events);
	arena_free(arena);
}

static void test_kept(void **state)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "view nodes\n");
	last_activity_save(CLOCK_UNKNOWN, &text);
	assert_string_equal(text.data, "view nodes\n");
	assert_int_equal(last_activity_restore(text.data), CLOCK_UNKNOWN);
	last_activity_save(INT64_C(1780000000123), &text);
	bytes_append_string(&text, "sort nodes nodes name up\n");
	assert_int_equal(last_activity_restore(text.data), INT64_C(1780000000123));
	assert_int_equal(last_activity_restore("looked never\n"), CLOCK_UNKNOWN);
	bytes_done(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_words),
		cmocka_unit_test(test_kept),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
