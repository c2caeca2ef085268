/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of the failures: three tables that are moved in as one. */

#include <stdlib.h>

#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/scenes.h"
#include "support/test.h"
#include "ui/surface.h"
#include "views/list.h"
#include "views/view.h"

static void first_and_last_are_those_of_the_page(void **state)
{
	struct scene w;
	struct surface surface;
	scene_failing(&w);
	surface_init(&surface, 120, 60, false);
	void *view = calloc(1, failures_view.state_size);
	failures_view.init(view);
	failures_view.draw(&w.world, view, &surface, surface_rect(&surface));
	static const struct {
		const char *key;
		const struct table *table;
	} steps[] = { { "G", &leftovers_table }, { "g", &failures_table } };
	for (size_t i = 0; i < 2; i++) {
		struct key key;
		assert_true(key_parse(steps[i].key, &key));
		assert_int_equal(failures_view.key(&w.world, view, &key), VIEW_DONE);
		assert_ptr_equal(failures_view.pane(view)->rows.table, steps[i].table);
	}
	failures_view.done(view);
	free(view);
	surface_done(&surface);
	scene_done(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_and_last_are_those_of_the_page),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
