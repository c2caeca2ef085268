/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The comparison of clusters that are large, or differ in much: what is counted, and done in slices. */

#include <stdio.h>

#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/events.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/test.h"

static void many_changes_are_counted(void **state)
{
	struct cluster *sides[2];
	static char ids[250][16];
	for (int side = 0; side < 2; side++) {
		struct builder *b = builder_members("ctl1", NULL);
		for (int i = 0; i < 250; i++) {
			snprintf(ids[i], sizeof(ids[i]), "r%d", i);
			struct pcmk_resource *r =
				builder_resource(b, NULL, PCMK_PRIMITIVE, ids[i], "ocf:a:b");
			if (side == 1)
				builder_run(b, r, PCMK_ROLE_STARTED, "ctl1");
		}
		sides[side] = builder_join(b, NULL, 0);
	}
	struct event_list list = { 0 };
	diff_documents(sides[0], sides[1], NULL, &list);
	cluster_free(sides[0]);
	cluster_free(sides[1]);
	assert_int_equal(list.count, 201);
	assert_string_equal(list.items[200].text, "and 50 more resource changes");
	event_list_done(&list);
}

/* More resources and servers than a slice looks at; on the second side some are changed, some in another order, some
 * gone and some new. */
static struct cluster *large_side(int side)
{
	static char ids[240][16];
	struct builder *b = builder_members("ctl1", NULL);
	builder_haproxy(b, "lb");
	for (int n = 0; n < 240; n++) {
		int i = side == 1 && n < 200 ? 199 - n : n;
		snprintf(ids[i], sizeof(ids[i]), "r%d", i);
		if (i % 50 == (side == 0 ? 7 : 8))
			continue;
		bool up = side == 0 || i % 10 != 0;
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, ids[i], "ocf:a:b");
		if (up)
			builder_run(b, r, PCMK_ROLE_STARTED, "ctl1");
		builder_row(b, HAP_SERVER, "api", ids[i], up ? "UP" : "DOWN");
	}
	return builder_join(b, NULL, 0);
}

static void slices_tell_the_same_events(void **state)
{
	struct cluster *before = large_side(0);
	struct cluster *now = large_side(1);
	struct event_list whole = { 0 };
	struct event_list sliced = { 0 };
	diff_documents(before, now, NULL, &whole);
	assert_true(whole.count > 60);

	struct diff *diff = diff_begin(before, now, &sliced);
	int turns = 1;
	while (diff_step(diff, 0))
		turns++;
	diff_end(diff);
	assert_true(turns > 14 + 3 * 3);
	assert_int_equal(sliced.count, whole.count);
	for (size_t i = 0; i < whole.count; i++) {
		assert_string_equal(sliced.items[i].text, whole.items[i].text);
		assert_int_equal(sliced.items[i].severity, whole.items[i].severity);
		assert_int_equal(sliced.items[i].change, whole.items[i].change);
	}
	event_list_done(&sliced);
	event_list_done(&whole);

	/* Wherever it is dropped, nothing is left of it. */
	for (int dropped = 0; dropped < turns; dropped++) {
		diff = diff_begin(before, now, &sliced);
		for (int turn = 0; turn < dropped; turn++)
			assert_true(diff_step(diff, 0));
		diff_end(diff);
		event_list_done(&sliced);
	}
	cluster_free(before);
	cluster_free(now);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(many_changes_are_counted),
		cmocka_unit_test(slices_tell_the_same_events),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
