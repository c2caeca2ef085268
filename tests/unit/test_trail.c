/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The trail of visited places, and the subjects of these places. */

#include <string.h>

#include "base/mem.h"
#include "console/trail.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/test.h"
#include "support/worlds.h"

static const struct subject everything = { .kind = SUBJECT_NONE };

static void a_subject_is_its_kind_and_its_whole_key(void **state)
{
	struct subject a;
	struct subject b;
	char text[64];
	assert_true(subject_set(&a, SUBJECT_NODE, "ctl2"));
	assert_true(subject_set(&b, SUBJECT_RESOURCE, "ctl2"));
	assert_false(subject_is_same(&a, &b));
	assert_string_equal(subject_text(&a, text, sizeof(text)), "node ctl2");
	assert_true(subject_set(&b, SUBJECT_NODE, "ctl2"));
	assert_true(subject_is_same(&a, &b));

	char key[SUBJECT_KEY_SIZE + 1];
	memset(key, 'x', sizeof(key));
	key[SUBJECT_KEY_SIZE] = '\0';
	assert_false(subject_set(&a, SUBJECT_NODE, key));
	assert_int_equal(a.kind, SUBJECT_NONE);
	key[SUBJECT_KEY_SIZE - 1] = '\0';
	assert_true(subject_set(&a, SUBJECT_NODE, key));
	assert_string_equal(a.key, key);
	assert_false(subject_set(&a, SUBJECT_NODE, NULL));
	assert_string_equal(subject_text(&a, text, sizeof(text)), "nothing");
	/* The text is cut off at a whole character. */
	assert_true(subject_set(&a, SUBJECT_NODE, "кластер"));
	assert_string_equal(subject_text(&a, text, 9), "node к");
}

static void each_row_of_each_table_is_found_by_its_subject(void **state)
{
	struct built built = built_new(world_node_lost());
	size_t looked_at = 0;
	for (size_t t = 0; t < table_count; t++) {
		size_t rows = tables[t]->count(&built.wc);
		for (size_t row = 0; row < rows; row++, looked_at++) {
			struct subject subject;
			struct subject found;
			table_subject(tables[t], &built.wc, row, &subject);
			/* Only the group of resources on no node has no subject. */
			if (subject.kind == SUBJECT_NONE)
				assert_ptr_equal(tables[t], &placed_table);
			size_t first = table_find_subject(tables[t], &built.wc, &subject);
			assert_true(first <= row); /* a doubly active resource is found once */
			table_subject(tables[t], &built.wc, first, &found);
			assert_true(subject_is_same(&subject, &found));
		}
		if (tables[t] != &placed_table)
			assert_int_equal(table_find_subject(tables[t], &built.wc, &everything),
					 rows);
	}
	assert_true(looked_at > 20);
	built_done(&built);
}

static void a_trail_is_walked_back_and_forward(void **state)
{
	struct trail trail;
	struct subject node;
	subject_set(&node, SUBJECT_NODE, "ctl2");
	trail_init(&trail, 0);
	assert_false(trail_back(&trail));
	assert_false(trail_forward(&trail));
	assert_true(trail_go(&trail, 3, &everything));
	assert_false(trail_go(&trail, 3, &everything));
	trail_here(&trail)->row = xstrdup("ctl2");
	assert_true(trail_go(&trail, 5, &node));
	assert_true(trail_go(&trail, 5, &everything)); /* another place */
	assert_true(trail_back(&trail));
	assert_true(subject_is_same(&trail_here(&trail)->subject, &node));
	assert_true(trail_back(&trail));
	assert_int_equal(trail_here(&trail)->view, 3);
	assert_string_equal(trail_here(&trail)->row, "ctl2");
	assert_true(trail_forward(&trail));
	assert_int_equal(trail_here(&trail)->view, 5);
	/* A step to a new place removes the places that were ahead. */
	assert_true(trail_go(&trail, 1, &everything));
	assert_false(trail_forward(&trail));
	assert_true(trail_back(&trail));
	assert_true(subject_is_same(&trail_here(&trail)->subject, &node));
	trail_done(&trail);
}

static void the_beginning_of_a_long_trail_is_forgotten(void **state)
{
	struct trail trail;
	size_t steps = 0;
	trail_init(&trail, 0);
	for (size_t i = 1; i <= 3 * TRAIL_MAX; i++) {
		trail_here(&trail)->row = xstrdup("row");
		assert_true(trail_go(&trail, i, &everything));
	}
	assert_int_equal(trail_here(&trail)->view, 3 * TRAIL_MAX);
	while (trail_back(&trail))
		steps++;
	assert_int_equal(steps, TRAIL_MAX - 1);
	assert_int_equal(trail_here(&trail)->view, 2 * TRAIL_MAX + 1);
	trail_done(&trail);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_subject_is_its_kind_and_its_whole_key),
		cmocka_unit_test(each_row_of_each_table_is_found_by_its_subject),
		cmocka_unit_test(a_trail_is_walked_back_and_forward),
		cmocka_unit_test(the_beginning_of_a_long_trail_is_forgotten),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
