/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests the grid of keys with which the help begins. */

#include <locale.h>

#include "base/attr.h"
#include "support/shown.h"
#include "support/test.h"
#include "ui/keymap.h"

static const char *const essentials[] = {
	" Enter show details", " a     action menu",    " x     run next step",
	" u     undo action",  " /     filter, search", " :     command prompt",
	" @     go to time",   " q     quit",
};

static void open_help(struct shown *f, int width, int height)
{
	screen_resize(f->screen, width, height);
	screen_show(f->screen, "help");
}

static void the_essential_keys_are_on_the_first_screen(void **state)
{
	static const int widths[] = { 80, 40, 60, 79, 100, 149, 150, 250 };
	struct shown *f = *state;
	for (size_t w = 0; w < ARRAY_SIZE(widths); w++) {
		open_help(f, widths[w], 24);
		for (size_t i = 0; i < ARRAY_SIZE(essentials); i++)
			assert_true(shown_has(f, LINE_ANY, essentials[i]));
	}
}

static void the_whole_grid_fits_80x24_and_the_explanations_follow(void **state)
{
	struct shown *f = *state;
	open_help(f, 80, 24);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		const char *brief = binding_row((enum binding)i)->brief;
		if (brief != NULL)
			assert_true(shown_has(f, LINE_ANY, brief));
	}
	assert_true(shown_has(f, LINE_ANY, "Scroll down"));
	assert_false(shown_has(f, LINE_ANY, binding_row(BINDING_QUIT)->help));
	shown_press(f, "PgDn");
	assert_true(shown_has(f, LINE_ANY, binding_row(BINDING_QUIT)->help));
}

static void it_begins_with_the_symbols_and_the_keys_of_the_last_view(void **state)
{
	struct shown *f = *state;
	screen_show(f->screen, "overview");
	open_help(f, 80, 24);
	assert_true(shown_has(f, 3, "▲ warning  ✗ critical"));
	assert_true(shown_has(f, 4, "Overview keys:  j next row  + expand"));
	shown_press(f, "PgDn");
	screen_show(f->screen, "haproxy");
	open_help(f, 80, 24);
	assert_true(shown_has(f, 4, "HAProxy keys:"));
	assert_false(shown_has(f, LINE_ANY, "Overview keys"));
}

static void a_read_only_console_offers_no_actions(void **state)
{
	static const enum binding refused[] = { BINDING_MENU, BINDING_NEXT_STEP, BINDING_UNDO };
	struct shown *f = *state;
	f->w.world.read_only = true;
	open_help(f, 80, 24);
	for (size_t i = 0; i < ARRAY_SIZE(refused); i++)
		assert_false(shown_has(f, LINE_ANY, binding_row(refused[i])->brief));
	assert_true(shown_has(f, LINE_ANY, " w     what if"));
	assert_true(shown_has(f, LINE_ANY, "Read-only: cluster actions are disabled."));
}

static void the_grid_shows_the_configured_keys(void **state)
{
	static const struct own_key own = { "F5", "ping", "ping {node}" };
	struct shown *f = *state;
	struct keymap keymap;
	keymap_init(&keymap);
	assert_true(keymap_bind(&keymap, BINDING_MENU, "F2", NULL));
	keymap_unbind(&keymap, BINDING_UNDO);
	keymap_use(&keymap);
	keymap_use_own(&own, 1);
	open_help(f, 80, 24);
	assert_true(shown_has(f, LINE_ANY, " F2    action menu"));
	assert_false(shown_has(f, LINE_ANY, "undo action"));
	assert_true(shown_has(f, LINE_ANY, " F5  ping"));
	keymap_init(&keymap);
	keymap_use(&keymap);
	keymap_use_own(NULL, 0);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(the_essential_keys_are_on_the_first_screen),
		CASE(the_whole_grid_fits_80x24_and_the_explanations_follow),
		CASE(it_begins_with_the_symbols_and_the_keys_of_the_last_view),
		CASE(a_read_only_console_offers_no_actions),
		CASE(the_grid_shows_the_configured_keys),
	};
	setlocale(LC_CTYPE, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
