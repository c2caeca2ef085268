/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "actions/interruption/graph_run.h"
#include "actions/interruption/transition.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "support/fixture.h"
#include "support/test.h"

static struct transition read_graph(struct arena *arena, const char *text, size_t len)
{
	struct transition t;
	struct error err = { "" };
	assert_true(transition_parse(text, len, arena, &t, &err));
	return t;
}

static const struct transition_action *find(const struct transition *t, enum work work,
					    const char *resource, const char *node)
{
	for (size_t i = 0; i < t->count; i++) {
		const struct transition_action *a = &t->actions[i];
		if (a->work == work && !a->joins && strcmp(a->node, node) == 0 &&
		    (resource == NULL || strcmp(a->resource, resource) == 0))
			return a;
	}
	fail_msg("there is no %s of %s on %s", transition_work_name(work), resource, node);
	return NULL;
}

/* The lab's cluster after the loss of node2. */
static void a_graph_of_pacemaker_is_read(void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = fixture_read("transition/node-fail.xml");
	const struct transition t = read_graph(arena, text.data, text.len);
	assert_int_equal(t.count, 30);
	assert_int_equal(t.fencing_ms, 60000);
	const struct transition_action *fencing = find(&t, WORK_FENCE, NULL, "node2");
	const struct transition_action *start = find(&t, WORK_START, "web-ip", "node3");
	assert_string_equal(start->agent, "ocf:heartbeat:IPaddr2");
	assert_int_equal(start->timeout_ms, 20000);
	assert_int_equal(start->after_count, 3);
	assert_ptr_equal(&t.actions[start->after[0]], fencing);
	assert_false(start->scores);
	assert_true(find(&t, WORK_NOTIFY, "database", "node1")->scores);
	bytes_done(&text);
	arena_free(arena);
}

static void an_invalid_graph_is_refused(void **state)
{
	static const char *const rows[] = { "", "<graph/>", "<transition_graph>", "no file",
					    "<transition_graph><synapse></transition_graph>" };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct arena *arena = arena_new();
		struct transition t;
		struct error err = { "" };
		assert_false(transition_parse(rows[i], strlen(rows[i]), arena, &t, &err));
		assert_string_not_equal(err.text, "");
		arena_free(arena);
	}
}

static uint32_t next_random(uint32_t *seed)
{
	*seed = *seed * 1664525 + 1013904223;
	return *seed >> 8;
}

/* Writes a graph whose actions wait for earlier ones; with `circles`, also for later and missing ones. */
static void write_graph(struct bytes *text, uint32_t *seed, unsigned count, bool circles)
{
	static const char *const tasks[] = { "start", "stop", "promote", "notify", "stonith" };
	bytes_printf(text, "<transition_graph batch-limit='%u'>", next_random(seed) % 4);
	for (unsigned i = 0; i < count; i++) {
		const char *kind = next_random(seed) % 3 == 0 ? "pseudo_event" : "rsc_op";
		const char *task = tasks[next_random(seed) % ARRAY_SIZE(tasks)];
		bytes_printf(
			text,
			"<synapse priority='%u'><action_set><%s id='%u' operation='%s' "
			"operation_key='r_%s_0' on_node='n'><primitive id='r'/><attributes %s/>"
			"</%s></action_set><inputs>",
			next_random(seed) % 2 * 1000000, kind, i + 7, task, task,
			next_random(seed) % 4 == 0 ? "CRM_meta_promoted_max='1'" : "", kind);
		for (unsigned k = next_random(seed) % 4; k > 0 && i > 0; k--)
			bytes_printf(text, "<trigger><rsc_op id='%u'/></trigger>",
				     7 + next_random(seed) % (circles ? count + 2 : i));
		bytes_append_string(text, "</inputs></synapse>");
	}
	bytes_append_string(text, "</transition_graph>");
}

/* No action begins before the end of those that it waits for, and no more of them run at a time than the batch limit
 * allows. */
static void check_graph_run(const struct transition *t, uint32_t *seed, bool all_run)
{
	struct arena *arena = arena_new();
	struct taking *takings = arena_array(arena, t->count + 1, sizeof(*takings));
	struct graph_run_step *steps = arena_array(arena, t->count + 1, sizeof(*steps));
	for (size_t i = 0; i < t->count; i++)
		takings[i].ms = t->actions[i].joins ? 0 : 1 + next_random(seed) % 50;
	int64_t end_ms = graph_run(t, takings, (struct moment){ 5, -1 }, steps).ms;
	for (size_t i = 0; i < t->count; i++) {
		const struct transition_action *a = &t->actions[i];
		assert_true(steps[i].ran || !all_run);
		if (!steps[i].ran)
			continue;
		assert_true(steps[i].begin_ms >= 5 && steps[i].end.ms <= end_ms);
		assert_int_equal(steps[i].end.ms - steps[i].begin_ms, takings[i].ms);
		for (uint32_t k = 0; k < a->after_count; k++) {
			assert_true(steps[a->after[k]].ran);
			assert_true(steps[a->after[k]].end.ms <= steps[i].begin_ms);
		}
		int64_t beside = 0;
		for (size_t k = 0; k < t->count; k++)
			beside += steps[k].ran && !t->actions[k].joins && !t->actions[k].urgent &&
				  steps[k].begin_ms <= steps[i].begin_ms &&
				  steps[k].end.ms > steps[i].begin_ms;
		assert_true(t->batch_limit == 0 || beside <= t->batch_limit);
	}
	arena_free(arena);
}

static void any_graph_runs_in_its_order(void **state)
{
	uint32_t seed = 1;
	for (unsigned i = 0; i < 300; i++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		bool circles = i % 3 == 0;
		write_graph(&text, &seed, i % 40, circles);
		const struct transition t = read_graph(arena, text.data, text.len);
		assert_int_equal(t.count, i % 40);
		check_graph_run(&t, &seed, !circles);
		/* A part of a graph is refused. */
		struct transition part;
		assert_false(transition_parse(text.data, next_random(&seed) % text.len, arena,
					      &part, NULL));
		bytes_done(&text);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_graph_of_pacemaker_is_read),
		cmocka_unit_test(an_invalid_graph_is_refused),
		cmocka_unit_test(any_graph_runs_in_its_order),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
