/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <locale.h>
#include <string.h>

#include "base/text.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/surface.h"

/* The surface's dump begins with these lines. */
static void assert_text(const struct surface *surface, const char *expected)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	char *roles = strstr(dump.data, " roles\n");
	assert_non_null(roles);
	*roles = '\0';
	assert_string_equal(dump.data, expected);
	bytes_done(&dump);
}

static void assert_roles(const struct surface *surface, const char *expected)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	assert_string_equal(strstr(dump.data, " roles\n") + strlen(" roles\n"), expected);
	bytes_done(&dump);
}

/* No wide character without its right half and the other way round. */
static void assert_whole(const struct surface *surface)
{
	for (int y = 0; y < surface->height; y++) {
		const struct cell *row = &surface->cells[y * surface->width];
		for (int x = 0; x < surface->width; x++) {
			bool wide = row[x].code != 0 && text_code_width(row[x].code) == 2;
			bool half_follows = x + 1 < surface->width && row[x + 1].code == 0;
			assert_int_equal(wide, half_follows);
		}
		assert_int_not_equal(row[0].code, 0);
	}
}

static void text_has_roles_and_is_cut(void **state)
{
	struct surface s;
	surface_init(&s, 8, 2, false);
	struct rect all = surface_rect(&s);
	assert_int_equal(surface_text(&s, all, 0, 0, -1, ROLE_OK, "node1"), 5);
	assert_int_equal(surface_text(&s, all, 5, 0, -1, ROLE_CRITICAL, "abcdef"), 3);
	assert_int_equal(surface_text(&s, all, 2, 1, 3, ROLE_DIM, "abcdef"), 3);
	assert_text(&s, "node1abc\n  abc\n");
	assert_roles(&s, "oooooccc\n..ddd\n");
	surface_done(&s);
}

static void nothing_is_drawn_outside_the_clip(void **state)
{
	struct surface s;
	surface_init(&s, 6, 3, false);
	struct rect clip = { 2, 1, 3, 1 };
	assert_int_equal(surface_text(&s, clip, 0, 1, -1, ROLE_TEXT, "abcdefgh"), 5);
	surface_text(&s, clip, 2, 0, -1, ROLE_TEXT, "up");
	surface_text(&s, clip, 2, 2, -1, ROLE_TEXT, "down");
	surface_text(&s, clip, 7, 1, -1, ROLE_TEXT, "right");
	surface_text(&s, (struct rect){ -5, -5, 100, 100 }, -2, -1, -1, ROLE_TEXT, "far");
	surface_text(&s, (struct rect){ -5, -5, 100, 100 }, -2, 0, -1, ROLE_TEXT, "xyz");
	surface_hline(&s, clip, -10, 2, 100, ROLE_BORDER);
	surface_vline(&s, clip, 1, -10, 100, ROLE_BORDER);
	assert_text(&s, "z\n  cde\n\n");
	surface_done(&s);
}

static void wide_characters_are_never_halved(void **state)
{
	struct surface s;
	surface_init(&s, 7, 1, false);
	struct rect all = surface_rect(&s);
	assert_int_equal(surface_text(&s, all, 0, 0, -1, ROLE_TEXT, "節点4x"), 6);
	assert_text(&s, "節点4x\n");
	surface_text(&s, all, 1, 0, 1, ROLE_TEXT, "-"); /* over a right half */
	assert_text(&s, " -点4x\n");
	surface_text(&s, all, 2, 0, 1, ROLE_TEXT, "-"); /* over a left half */
	assert_text(&s, " -- 4x\n");
	surface_text(&s, all, 6, 0, -1, ROLE_TEXT, "節"); /* over the edge */
	assert_text(&s, " -- 4x\n");
	surface_text(&s, (struct rect){ 1, 0, 6, 1 }, 0, 0, -1, ROLE_TEXT, "節点");
	assert_text(&s, "  点4x\n");
	assert_whole(&s);

	surface_clear(&s);
	surface_text(&s, all, 0, 0, -1, ROLE_TEXT, "a節b点c");
	surface_fill(&s, (struct rect){ 2, 0, 3, 1 }, ROLE_SELECTED);
	assert_text(&s, "a     c\n");
	assert_roles(&s, "..>>>\n");
	assert_whole(&s);
	surface_done(&s);
}

static void combining_marks_stay_with_their_letter(void **state)
{
	struct surface s;
	surface_init(&s, 3, 1, false);
	struct rect all = surface_rect(&s);
	assert_int_equal(
		surface_text(&s, all, 0, 0, -1, ROLE_TEXT, "\u0301e\u0301\u0302\u0303o\u0308"), 2);
	assert_int_equal(s.cells[0].marks[0], 0x301);
	assert_int_equal(s.cells[0].marks[1], 0x302);
	assert_int_equal(s.cells[1].code, 'o');
	assert_int_equal(s.cells[1].marks[0], 0x308);
	/* Also where nothing more fits. */
	surface_clear(&s);
	surface_text(&s, all, 0, 0, 1, ROLE_TEXT, "e\u0301x");
	assert_text(&s, "e\u0301\n");
	surface_done(&s);
}

static void hostile_text_is_harmless(void **state)
{
	struct surface s;
	surface_init(&s, 20, 1, false);
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_TEXT, "\033[2Jn\xff\r\nx\u202Ey\x9b");
	for (int x = 0; x < s.width; x++)
		assert_false(text_code_is_unsafe(s.cells[x].code));
	assert_text(&s, "\uFFFD[2Jn\uFFFD  x\uFFFDy\uFFFD\n");
	surface_done(&s);
}

static void ascii_surfaces_hold_only_ascii(void **state)
{
	struct surface s;
	surface_init(&s, 16, 2, true);
	struct rect all = surface_rect(&s);
	assert_int_equal(surface_text(&s, all, 0, 0, -1, ROLE_TEXT, "✗ é節→e\u0301…"), 8);
	surface_hline(&s, all, 0, 1, 3, ROLE_BORDER);
	surface_vline(&s, all, 4, 1, 1, ROLE_BORDER);
	surface_text(&s, all, 6, 1, -1, ROLE_TEXT, "▲");
	assert_text(&s, "X ?\?\?>e~\n--- | !\n");
	for (int i = 0; i < s.width * s.height; i++)
		assert_true(s.cells[i].code >= ' ' && s.cells[i].code < 0x7F);
	surface_done(&s);
}

static void what_views_write_has_an_ascii_form(void **state)
{
	static const char written[] = "─│├└┌┐┘▸↑↓█░…·×";
	struct surface s;
	surface_init(&s, 15, 1, true);
	assert_int_equal(surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_TEXT, written), 15);
	assert_text(&s, "-||`+++>^v#.~-x\n");
	for (int m = MARK_NONE + 1; m < MARK_COUNT; m++) {
		surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_TEXT,
			     mark_glyph((enum mark)m, false));
		assert_int_equal(s.cells[0].code, mark_glyph((enum mark)m, true)[0]);
	}
	surface_done(&s);
}

static void fitting_takes_the_middle_and_aligns(void **state)
{
	struct surface s;
	surface_init(&s, 12, 3, false);
	struct rect all = surface_rect(&s);
	assert_int_equal(surface_fit(&s, all, 1, 0, 7, ROLE_TEXT, "overcloud-controller-2"), 7);
	assert_int_equal(surface_fit_right(&s, all, 1, 1, 7, ROLE_TEXT, "12"), 2);
	assert_int_equal(surface_fit_right(&s, all, 1, 2, 7, ROLE_TEXT, "1234567890"), 7);
	assert_text(&s, " ove…r-2\n      12\n 123…890\n");
	surface_done(&s);
}

static void painting_keeps_the_text(void **state)
{
	struct surface s;
	surface_init(&s, 4, 2, false);
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_OK, "abcd");
	surface_paint(&s, (struct rect){ 1, 0, 99, 1 }, ROLE_SELECTED);
	assert_text(&s, "abcd\n\n");
	assert_roles(&s, "o>>>\n\n");
	surface_resize(&s, 2, 1);
	assert_text(&s, "\n");
	surface_resize(&s, 0, 0);
	surface_text(&s, surface_rect(&s), 0, 0, -1, ROLE_OK, "abcd");
	assert_text(&s, "");
	surface_done(&s);
}

static void a_selected_row_keeps_its_roles(void **state)
{
	struct surface s;
	surface_init(&s, 6, 2, false);
	surface_text(&s, surface_rect(&s), 1, 0, -1, ROLE_CRITICAL, "down");
	surface_select(&s, (struct rect){ 1, 0, 5, 1 });
	surface_look(&s, (struct rect){ 1, 1, 2, 1 }, CELL_CHANGED);
	assert_text(&s, ">down\n\n");
	assert_roles(&s, "kcccc\n\n looks\n0: >>>>>\n1: **\n");
	/* At the edge it has its mark, too; beside a text nothing is written over. */
	surface_select(&s, (struct rect){ 2, 0, 4, 1 });
	surface_select(&s, (struct rect){ 0, 1, 6, 1 });
	assert_text(&s, ">down\n>\n");
	surface_clear(&s);
	s.calm = true;
	surface_select(&s, (struct rect){ 1, 0, 5, 1 });
	assert_roles(&s, "k\n\n");
	surface_done(&s);
}

static void what_is_old_fades_and_the_frame_does_not(void **state)
{
	struct surface surface;
	surface_init(&surface, 6, 2, false);
	static const enum role roles[] = { ROLE_CRITICAL, ROLE_STRONG, ROLE_HEADING,
					   ROLE_SELECTED, ROLE_STALE,  ROLE_TEXT };
	static const enum role faded[] = { ROLE_DIM,      ROLE_DIM,   ROLE_HEADING,
					   ROLE_SELECTED, ROLE_STALE, ROLE_DIM };
	for (int y = 0; y < 2; y++) {
		for (int x = 0; x < 6; x++)
			surface_text(&surface, surface_rect(&surface), x, y, 1, roles[x], "x");
	}
	surface_fade(&surface, (struct rect){ 0, 0, 100, 1 });
	for (int x = 0; x < 6; x++) {
		assert_int_equal(surface.cells[x].role, faded[x]);
		assert_int_equal(surface.cells[6 + x].role, roles[x]);
	}
	surface_done(&surface);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_old_fades_and_the_frame_does_not),
		cmocka_unit_test(text_has_roles_and_is_cut),
		cmocka_unit_test(nothing_is_drawn_outside_the_clip),
		cmocka_unit_test(wide_characters_are_never_halved),
		cmocka_unit_test(combining_marks_stay_with_their_letter),
		cmocka_unit_test(hostile_text_is_harmless),
		cmocka_unit_test(ascii_surfaces_hold_only_ascii),
		cmocka_unit_test(what_views_write_has_an_ascii_form),
		cmocka_unit_test(fitting_takes_the_middle_and_aligns),
		cmocka_unit_test(painting_keeps_the_text),
		cmocka_unit_test(a_selected_row_keeps_its_roles),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
