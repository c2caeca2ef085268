/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lines of several nodes around a moment: 2026-12-20 08:40:23 UTC. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "history/timeline/nearby.h"
#include "parsers/catalogue/catalogue.h"
#include "support/test.h"

#define MOMENT_MS INT64_C(1797756023000)

static struct nearby nearby_of(const char *const *lines, size_t count)
{
	struct nearby nearby = { .arena = arena_new(),
				 .from_ms = MOMENT_MS - 120000,
				 .to_ms = MOMENT_MS + 180000,
				 .offset_ms = 3600000 };
	for (size_t i = 0; i < count; i++)
		nearby_add(&nearby, lines[i]);
	nearby_sort(&nearby);
	return nearby;
}

static void finish(struct nearby *nearby)
{
	arena_free(nearby->arena);
	nearby_done(nearby);
}

static void assert_text(const struct nearby *nearby, size_t index, const char *node,
			const char *text, bool agent)
{
	const struct nearby_line *lines = nearby->lines.items;
	assert_true(index < nearby->lines.count);
	assert_int_equal(lines[index].node.len, strlen(node));
	assert_memory_equal(lines[index].node.s, node, strlen(node));
	assert_int_equal(lines[index].text.len, strlen(text));
	assert_memory_equal(lines[index].text.s, text, strlen(text));
	assert_int_equal(lines[index].agent, agent);
}

static void lines_of_all_nodes_are_sorted_by_time(UNUSED void **state)
{
	static const char *const lines[] = {
		"2026-12-20T08:40:25+0000 n2 pacemaker-fenced[12]:  notice: Operation 'reboot' "
		"begins",
		"2026-12-20T08:40:23+0000 n2 pacemaker-controld[13]:  notice: Quorum lost",
		"2026-12-20T09:40:24+0100 n1 disk(store)[77]: ERROR: the disk is full",
		/* Pacemaker's own log has no zone: the nodes' zone is used, which is one hour ahead. */
		"Dec 20 09:40:22.100 n3 pacemaker-execd [9] (log_op_output) \tnotice: "
		"store_start_0[5] error output [ no space left ]",
	};
	struct nearby nearby = nearby_of(lines, ARRAY_SIZE(lines));
	assert_int_equal(nearby.lines.count, 4);
	assert_text(&nearby, 0, "n3", "store_start_0[5] error output [ no space left ]", true);
	assert_text(&nearby, 1, "n2", "Quorum lost", false);
	assert_text(&nearby, 2, "n1", "ERROR: the disk is full", true);
	assert_text(&nearby, 3, "n2", "Operation 'reboot' begins", false);
	finish(&nearby);
}

static void useless_lines_and_those_of_other_times_are_left_out(UNUSED void **state)
{
	static const char *const lines[] = {
		"2026-12-20T08:38:22+0000 n1 corosync[1]:   [TOTEM ] too early",
		"2026-12-20T08:43:24+0000 n1 corosync[1]:   [TOTEM ] too late",
		"2026-12-20T08:40:23+0000 n1 pacemaker-schedulerd[1]:  notice: Actions: Stop web",
		"2026-12-20T08:40:23+0000 n1 pacemaker-schedulerd[1]:  warning: Cluster node n2 "
		"will be fenced: gone",
		"2026-12-20T08:40:23+0000 n1 pacemaker-controld[1]:  notice: Initiating stop "
		"operation web_stop_0 on n1",
		"no time at all",
		"",
	};
	struct nearby nearby = nearby_of(lines, ARRAY_SIZE(lines));
	assert_int_equal(nearby.lines.count, 1);
	assert_int_equal(nearby.left_out, 2);
	assert_text(&nearby, 0, "n1", "Cluster node n2 will be fenced: gone", false);
	finish(&nearby);
}

static void lines_with_one_meaning_are_explained_once(UNUSED void **state)
{
	static const char *const lines[] = {
		"2026-12-20T08:40:21+0000 n1 corosync[1]:   [KNET  ] link: host: 2 link: 0 is down",
		"2026-12-20T08:40:22+0000 n1 corosync[1]:   [KNET  ] link: host: 2 link: 0 is down",
		"2026-12-20T08:40:23+0000 n1 corosync[1]:   [QUORUM] Members[1]: 1",
	};
	struct nearby nearby = nearby_of(lines, ARRAY_SIZE(lines));
	const char *const dirs[] = {
		arena_printf(nearby.arena, "%s/messages", getenv("HOLTER_SRCDIR")),
		"/nonexistent",
		NULL,
	};
	const struct nearby_line *items = nearby.lines.items;
	nearby_explain(&nearby, catalogue_read(dirs, nearby.arena));
	assert_string_equal(items[0].means, "corosync link 0 to node 2 went down");
	assert_null(items[1].means);
	assert_null(items[2].means);
	finish(&nearby);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_of_all_nodes_are_sorted_by_time),
		cmocka_unit_test(useless_lines_and_those_of_other_times_are_left_out),
		cmocka_unit_test(lines_with_one_meaning_are_explained_once),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
