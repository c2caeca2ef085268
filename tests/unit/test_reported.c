/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes that report each other as lost: the reports of the node that was cut off are left out. */

#include "history/timeline/reported.h"
#include "history/timeline/steps.h"
#include "support/test.h"

#define MINUTE_MS ((int64_t)60000)

static void say(struct reported *reported, enum timeline_kind kind, int64_t at_ms, const char *by,
		const char *node)
{
	struct reported_event *event = reported_add(reported, kind, at_ms, node, 0);
	event->by = by;
	event->raw.line = "Node state is now lost";
}

static size_t count_said(const struct reported *reported, const char *by)
{
	const struct reported_event *events = reported->events.items;
	size_t count = 0;
	for (size_t i = 0; i < reported->events.count; i++)
		count += events[i].by == by;
	return count;
}

/* The logs are read one after another, each in its own order. */
static void test_losses_seen_by_a_cut_off_node_are_dropped(void **state)
{
	static const char mars[] = "mars";
	static const char venus[] = "venus";
	static const struct {
		enum timeline_kind kind;
		const char *by;
		const char *node;
		size_t of_mars;
		size_t of_venus;
	} rows[] = {
		{ TIMELINE_QUORUM_LOST, venus, venus, 2, 1 },
		{ TIMELINE_QUORUM_LOST, mars, mars, 1, 2 },
		{ TIMELINE_FENCED, mars, venus, 3, 1 },
		{ TIMELINE_NEW_DC, mars, mars, 3, 2 }, /* no sign of which node it was */
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		struct reported reported;
		reported_begin(&reported);
		say(&reported, TIMELINE_NODE_LOST, 60 * MINUTE_MS, mars, venus);
		say(&reported, TIMELINE_NODE_LOST, 90 * MINUTE_MS, mars, "pluto");
		say(&reported, rows[i].kind, 60 * MINUTE_MS + 2000, rows[i].by, rows[i].node);
		say(&reported, TIMELINE_NODE_LOST, 60 * MINUTE_MS + 1000, venus, mars);
		say(&reported, TIMELINE_NODE_LOST, 20 * MINUTE_MS, venus, "pluto");
		partition_drop(&reported);
		assert_int_equal(count_said(&reported, mars), rows[i].of_mars);
		assert_int_equal(count_said(&reported, venus), rows[i].of_venus);
		reported_end(&reported);
	}
}

/* A link that fails again and again for weeks. */
static void test_many_losses(void **state)
{
	const size_t losses = 2000;
	struct reported reported;
	reported_begin(&reported);
	for (int side = 0; side < 2; side++) {
		const char *by = side == 0 ? "mars" : "venus";
		const char *node = side == 0 ? "venus" : "mars";
		for (size_t i = 1; i <= losses; i++) {
			say(&reported, TIMELINE_NODE_LOST, (int64_t)i * 2 * MINUTE_MS, by, node);
			say(&reported, TIMELINE_NODE_JOINED, ((int64_t)i * 2 + 1) * MINUTE_MS, by,
			    node);
		}
	}
	partition_drop(&reported);
	assert_int_equal(reported.events.count, 4 * losses);
	assert_int_equal(reported.clues.count, 2 * losses);
	reported_end(&reported);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_losses_seen_by_a_cut_off_node_are_dropped),
		cmocka_unit_test(test_many_losses),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
