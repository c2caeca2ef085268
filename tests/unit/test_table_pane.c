/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How the rows of a table are drawn, and what keys and clicks do. */

#include <locale.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "support/things.h"
#include "views/table_pane.h"

/* A whole step of the time that is shown over a slow link. */
#define BEGIN_MS INT64_C(1764000000000)

static void assert_drawn(struct table_pane *pane, struct surface *s, const char *expected)
{
	struct bytes dump = { 0 };
	surface_clear(s);
	table_pane_draw(pane, &things_cluster, 0, s, surface_rect(s), true);
	surface_dump(s, &dump);
	*strstr(dump.data, " roles\n") = '\0';
	assert_string_equal(dump.data, expected);
	bytes_done(&dump);
}

static void press(struct table_pane *pane, uint32_t code)
{
	const struct key k = { .kind = KEY_CHAR, .code = code };
	assert_true(table_pane_key(pane, &things_cluster, 0, &k));
}

static void a_pane_draws_the_rows_that_are_seen(void **state)
{
	struct table_pane pane;
	struct surface s;
	things_reset();
	table_pane_init(&pane, &things_table);
	surface_init(&s, 30, 5, false);
	assert_drawn(&pane, &s,
		     "  NAME         SIZE        1/8\n"
		     "> web             3\n"
		     "  ├ web-b         2\n"
		     "✗ └ web-a         9\n"
		     "    └ web-a-x     1\n");
	press(&pane, 'G');
	assert_drawn(&pane, &s,
		     "  NAME         SIZE        8/8\n"
		     "  db              7\n"
		     "  ├ db-2\n"
		     "▲ └ db-1         10\n"
		     "○ alone           5\n");
	press(&pane, 'g');
	press(&pane, 's');
	press(&pane, 'S');
	assert_drawn(&pane, &s,
		     "  NAME↓        SIZE        1/8\n"
		     "> web             3\n"
		     "  ├ web-b         2\n"
		     "✗ └ web-a         9\n"
		     "    └ web-a-x     1\n");
	press(&pane, '-');
	press(&pane, '!');
	assert_drawn(&pane, &s,
		     "  NAME↓        SIZE\n"
		     "> db              7\n"
		     "▲ └ db-1         10\n"
		     "  problems only · 6 hidden\n"
		     "\n");
	/* Rows that would fill the pane leave a line for the note. */
	const int width = s.width;
	surface_done(&s);
	surface_init(&s, width, 3, false);
	assert_drawn(&pane, &s,
		     "  NAME↓        SIZE        1/2\n"
		     "> db              7\n"
		     "  problems only · 6 hidden\n");
	table_pane_done(&pane);
	surface_done(&s);
}

static void an_empty_table_says_why_and_how_to_see_all(void **state)
{
	static const struct fake_row well[] = { { "web", 3, 0, MARK_OK }, { "db", 1, 0, MARK_OK } };
	struct table_pane pane;
	struct surface s;
	things = well;
	thing_count = ARRAY_SIZE(well);
	table_pane_init(&pane, &things_table);
	surface_init(&s, 60, 3, false);
	press(&pane, '!');
	assert_drawn(&pane, &s,
		     "  NAME  SIZE                        problems only · 2 hidden\n"
		     "  No problems here; ! shows all 2.\n"
		     "\n");
	assert_true(table_rows_filter(&pane.rows, "x", NULL));
	assert_drawn(&pane, &s,
		     "  NAME  SIZE                   problems only · /x · 2 hidden\n"
		     "  No problems match /x; Esc shows all 2.\n"
		     "\n");
	press(&pane, '!');
	assert_drawn(&pane, &s,
		     "  NAME  SIZE                                     /x · 0 of 2\n"
		     "  Nothing matches /x; Esc shows all 2.\n\n");
	assert_true(table_rows_filter(&pane.rows, "", NULL));
	thing_count = 0;
	assert_drawn(&pane, &s, "  NAME                            SIZE\n  None.\n\n");
	table_pane_done(&pane);
	surface_done(&s);
}

static void a_folded_row_keeps_its_whole_name(void **state)
{
	struct table_pane pane;
	struct surface s;
	struct fake_row clone[] = { { "database-clone", 3, 0, MARK_OK },
				    { "database", 1, 1, MARK_OK } };
	things = clone;
	thing_count = ARRAY_SIZE(clone);
	table_pane_init(&pane, &things_table);
	surface_init(&s, 31, 3, false);
	assert_drawn(&pane, &s,
		     "  NAME            SIZE\n"
		     "> database-clone     3\n"
		     "  └ database         1\n");
	press(&pane, '-');
	assert_drawn(&pane, &s,
		     "  NAME              SIZE 1 of 2\n"
		     "> ▸ database-clone     3\n\n");
	table_pane_done(&pane);
	surface_done(&s);
}

static void what_stands_beside_a_pane_leaves_its_notes(void **state)
{
	struct table_pane pane;
	struct surface s;
	things_reset();
	table_pane_init(&pane, &things_table);
	surface_init(&s, 30, 5, false);
	assert_true(table_pane_is_free(&pane, 0, 30)); /* nothing was drawn */
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	/* "1/8" from column 27 on, with a blank before and behind it. */
	assert_true(table_pane_is_free(&pane, 20, 6));
	assert_false(table_pane_is_free(&pane, 20, 7));
	assert_false(table_pane_is_free(&pane, 28, 8));
	assert_false(table_pane_is_free(&pane, 30, 8));
	assert_true(table_pane_is_free(&pane, 31, 8));
	surface_done(&s);
	surface_init(&s, 30, 9, false); /* as many rows as there are: no note */
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	assert_true(table_pane_is_free(&pane, 0, 30));
	table_pane_done(&pane);
	surface_done(&s);
}

static void room_is_left_beside_the_rows(void **state)
{
	static const struct {
		struct table_beside wants;
		int width;
		const char *titles;
		int x, columns; /* of the room */
	} cases[] = {
		{ { .most = 0 }, 40, "  NAME         SIZE", 0, 0 },
		{ { .least = 5, .most = 12 }, 40, "  NAME         SIZE", 21, 12 },
		{ { .least = 5, .most = 60 }, 40, "  NAME         SIZE", 21, 19 },
		{ { .least = 30, .most = 60 }, 40, "  NAME         SIZE", 0, 0 },
		{ { true, 8, 5, 60 }, 40, "  NAME                  SIZE", 15, 8 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct table_pane pane;
		struct surface s;
		things_reset();
		table_pane_init(&pane, &things_table);
		pane.wants = cases[i].wants;
		surface_init(&s, cases[i].width, 9, false);
		table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
		struct bytes dump = { 0 };
		surface_dump(&s, &dump);
		dump.data[strcspn(dump.data, "\n")] = '\0';
		assert_string_equal(dump.data, cases[i].titles);
		bytes_done(&dump);
		assert_int_equal(pane.beside.width, cases[i].columns);
		if (cases[i].columns > 0)
			assert_int_equal(pane.beside.x, cases[i].x);
		/* A click on a title sorts by its column, wherever that is. */
		struct key click = { .kind = KEY_MOUSE_CLICK, .y = 0 };
		click.x = (int)strlen(cases[i].titles) - 1;
		assert_true(table_pane_key(&pane, &things_cluster, 0, &click));
		assert_int_equal(pane.rows.sort, 1);
		table_pane_done(&pane);
		surface_done(&s);
	}
}

/* Whether anything is marked as changed in a frame that is drawn so long after a whole step of the time that is shown. */
static bool is_marked(struct table_pane *pane, struct surface *s, struct world *world,
		      int64_t since_ms)
{
	/* Static, because the pane recognises the cluster of its rows by the address. */
	static struct world_cluster of_world = { .name = "test" };
	of_world.world = world;
	world->now_ms = BEGIN_MS + since_ms - since_ms % WORLD_SLOW_STEP_MS;
	world->held_for_ms = since_ms % WORLD_SLOW_STEP_MS;
	surface_clear(s);
	table_pane_draw(pane, &of_world, world->now_ms, s, surface_rect(s), false);
	for (int i = 0; i < s->width * s->height; i++) {
		if (s->cells[i].look & CELL_CHANGED)
			return true;
	}
	return false;
}

static void over_a_slow_link_a_change_is_marked_as_long(void **state)
{
	struct fake_row thing = { "web", 3, 0, MARK_OK };
	struct world world = { .slow_link = true };
	struct table_pane pane;
	struct surface s;
	things = &thing;
	thing_count = 1;
	table_pane_init(&pane, &things_table);
	surface_init(&s, 30, 5, false);
	assert_false(is_marked(&pane, &s, &world, 0));
	/* Nothing was drawn meanwhile, and the change comes just before a step. */
	thing.size = 4;
	assert_true(is_marked(&pane, &s, &world, 9800));
	assert_true(is_marked(&pane, &s, &world, 10000));
	assert_true(is_marked(&pane, &s, &world, 9800 + CHANGE_SHOWN_MS - 1));
	assert_false(is_marked(&pane, &s, &world, 9800 + CHANGE_SHOWN_MS));
	/* With the step. */
	thing.size = 5;
	assert_true(is_marked(&pane, &s, &world, 20000));
	/* A picture that is held still keeps it. */
	world.is_held = true;
	assert_true(is_marked(&pane, &s, &world, 29999));
	table_pane_done(&pane);
	surface_done(&s);
}

/* Whether a change of this thing is marked, this long after the loss of node ctl2. */
static bool is_marked_after(const char *name, enum mark mark, enum subject_kind kind,
			    int64_t ago_ms)
{
	struct fake_row thing = { name, 3, 0, mark };
	struct table table = things_table;
	struct history *history = history_new();
	const struct snapshot snapshot = { 0 };
	struct world world = { 0 };
	const struct world_cluster wc = {
		.name = "test", .world = &world, .snapshot = &snapshot, .history = history
	};
	struct table_pane pane;
	struct surface s;
	bool marked = false;
	table.layer = LAYER_PACEMAKER;
	table.kind = kind;
	nodes_history_add(&history->nodes, "ctl1");
	nodes_history_add(&history->nodes, "ctl2")->changed_ms = BEGIN_MS - ago_ms;
	things = &thing;
	thing_count = 1;
	table_pane_init(&pane, &table);
	surface_init(&s, 30, 5, false);
	table_pane_draw(&pane, &wc, BEGIN_MS, &s, surface_rect(&s), false);
	thing.size = 4;
	table_pane_draw(&pane, &wc, BEGIN_MS, &s, surface_rect(&s), false);
	for (int i = 0; i < s.width * s.height; i++)
		marked = marked || (s.cells[i].look & CELL_CHANGED) != 0;
	table_pane_done(&pane);
	surface_done(&s);
	history_free(history);
	return marked;
}

static void only_the_node_is_marked_that_has_gone(void **state)
{
	assert_false(is_marked_after("web", MARK_OK, SUBJECT_RESOURCE, 1000));
	assert_false(is_marked_after("ctl1", MARK_OK, SUBJECT_NODE, 1000));
	assert_true(is_marked_after("ctl2", MARK_OK, SUBJECT_NODE, 1000));
	/* A failure at that time has another cause, and so has a later change. */
	assert_true(is_marked_after("web", MARK_CRITICAL, SUBJECT_RESOURCE, 1000));
	assert_true(is_marked_after("web", MARK_OK, SUBJECT_RESOURCE, 600000));
}

static void clicks_select_rows_and_sort_columns(void **state)
{
	struct table_pane pane;
	struct surface s;
	things_reset();
	table_pane_init(&pane, &things_table);
	surface_init(&s, 30, 12, false);
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	struct key click = { .kind = KEY_MOUSE_CLICK, .x = 5, .y = 4 };
	assert_true(table_pane_key(&pane, &things_cluster, 0, &click));
	assert_int_equal(table_pane_selected(&pane), 3);
	click.y = 11; /* below the last row */
	assert_true(table_pane_key(&pane, &things_cluster, 0, &click));
	assert_int_equal(table_pane_selected(&pane), 3);
	click = (struct key){ .kind = KEY_MOUSE_CLICK, .x = 15, .y = 0 };
	assert_true(table_pane_key(&pane, &things_cluster, 0, &click));
	assert_int_equal(pane.rows.sort, 1);
	assert_true(pane.rows.descending); /* a size: the largest first */
	assert_true(table_pane_key(&pane, &things_cluster, 0, &click));
	assert_false(pane.rows.descending);
	/* The selection is still on the same thing. */
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	assert_int_equal(table_pane_selected(&pane), 3);
	table_pane_done(&pane);
	surface_done(&s);
}

/* Draws rows that were made anew at this time. */
static void draw_anew(struct table_pane *pane, struct surface *s, int64_t now_ms)
{
	pane->rows.changed = true;
	table_pane_draw(pane, &things_cluster, now_ms, s, surface_rect(s), true);
}

static void what_is_gone_gives_its_room_back(void **state)
{
	struct fake_row thing = { "web", 3, 0, MARK_OK };
	struct table_pane pane;
	struct surface s;
	things = &thing;
	thing_count = 1;
	table_pane_init(&pane, &things_table);
	surface_init(&s, 20, 3, false);
	draw_anew(&pane, &s, BEGIN_MS);
	int narrow = pane.shown[0];
	thing.name = "web-that-moves-away";
	draw_anew(&pane, &s, BEGIN_MS + 60000);
	int wide = pane.shown[0];
	assert_true(wide > narrow);
	/* Not at once: what comes and goes would make the columns jump about. */
	thing.name = "web";
	draw_anew(&pane, &s, BEGIN_MS + 61000);
	assert_int_equal(pane.shown[0], wide);
	for (int i = 0; i < 12; i++)
		draw_anew(&pane, &s, BEGIN_MS + 62000 + i * 1000);
	assert_int_equal(pane.shown[0], narrow);
	table_pane_done(&pane);
	surface_done(&s);
}

static void a_frame_costs_what_is_seen(void **state)
{
	enum { MANY = 20000 };
	static struct fake_row many[MANY];
	static char names[MANY][8];
	struct table_pane pane;
	struct surface s;
	for (int i = 0; i < MANY; i++) {
		snprintf(names[i], sizeof(names[i]), "n%d", i);
		many[i] = (struct fake_row){ names[i], i, 0, MARK_OK };
	}
	things = many;
	thing_count = MANY;
	table_pane_init(&pane, &things_table);
	surface_init(&s, 60, 41, false);
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	thing_gets = 0;
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	assert_int_equal(thing_gets, 40);
	table_pane_done(&pane);

	/* What is seen has its room, though a sample of so many rows does not have it. */
	many[5].name = "a-name-that-is-long";
	table_pane_init(&pane, &things_table);
	table_pane_draw(&pane, &things_cluster, 0, &s, surface_rect(&s), true);
	assert_true(pane.shown[0] >= text_width(many[5].name));
	table_pane_done(&pane);
	surface_done(&s);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_pane_draws_the_rows_that_are_seen),
		cmocka_unit_test(an_empty_table_says_why_and_how_to_see_all),
		cmocka_unit_test(a_folded_row_keeps_its_whole_name),
		cmocka_unit_test(what_stands_beside_a_pane_leaves_its_notes),
		cmocka_unit_test(room_is_left_beside_the_rows),
		cmocka_unit_test(over_a_slow_link_a_change_is_marked_as_long),
		cmocka_unit_test(only_the_node_is_marked_that_has_gone),
		cmocka_unit_test(clicks_select_rows_and_sort_columns),
		cmocka_unit_test(what_is_gone_gives_its_room_back),
		cmocka_unit_test(a_frame_costs_what_is_seen),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
