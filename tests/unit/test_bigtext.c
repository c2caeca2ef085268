/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Block letters: what they look like, how large they get, and what has none. */

#include <locale.h>
#include <string.h>

#include "base/bytes.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/bigtext.h"

/* Draws the text into a surface of this size and compares its lines. */
static void assert_drawn(const char *text, int width, int height, bool ascii, const char *expected)
{
	struct surface surface;
	struct bigtext big;
	struct bytes dump = { 0 };
	surface_init(&surface, width, height, ascii);
	assert_true(bigtext_fit(&big, text, width, height, BIGTEXT_LINES, ascii));
	bigtext_draw(&big, &surface, surface_rect(&surface), 0, 0, ROLE_OK);
	surface_dump(&surface, &dump);
	char *roles = strstr(dump.data, " roles\n");
	assert_non_null(roles);
	*roles = '\0';
	assert_string_equal(dump.data, expected);
	bytes_done(&dump);
	surface_done(&surface);
}

static void letters_are_seen_in_blocks_and_in_ascii(void **state)
{
	assert_drawn("A1:", 16, 4, false,
		     "▄▀▀▀▄  ▄█\n"
		     "█▄▄▄█   █   ▀\n"
		     "█   █   █   ▀\n"
		     "▀   ▀  ▀▀▀\n");
	assert_drawn("a1", 12, 7, true,
		     " ###    #\n"
		     "#   #  ##\n"
		     "#   #   #\n"
		     "#####   #\n"
		     "#   #   #\n"
		     "#   #   #\n"
		     "#   #  ###\n");
}

/* Half cells that a capital covers. */
static int area(const struct bigtext *big)
{
	int width = (int)strlen(bigfont_letter('A', false)[0]) * big->columns;
	return width * big->halves * BIGFONT_HEIGHT;
}

static void words_go_on_more_lines_where_that_makes_them_larger(void **state)
{
	struct bigtext big;
	assert_true(bigtext_fit(&big, "UP UP UP", 44, 4, 1, false));
	assert_int_equal(big.count, 1);
	int one_line = area(&big);
	assert_true(bigtext_fit(&big, "UP UP UP", 24, 30, 3, false));
	assert_true(big.count > 1);
	assert_true(area(&big) > one_line);
	assert_true(big.width <= 24 && big.height <= 30);
}

static void what_does_not_fit_or_has_no_letter_is_left_alone(void **state)
{
	struct bigtext big = { .width = 4711 };
	assert_false(bigtext_fit(&big, "CRITICAL", 20, 10, 1, false));
	assert_false(bigtext_fit(&big, "OK", 20, 3, 1, false));
	assert_false(bigtext_fit(&big, "OK", 20, 4, 1, true));
	assert_false(bigtext_fit(&big, "узел-3", 400, 40, 1, false));
	assert_false(bigtext_fit(&big, "a\033[2J", 400, 40, 1, false));
	assert_false(bigtext_fit(&big, "", 400, 40, 1, false));
	assert_false(bigtext_fit(&big, "   ", 400, 40, 1, false));
	assert_false(bigtext_fit(&big, "OK", 0, 0, 1, false));
	assert_false(bigtext_fit(&big, "OK", -3, -3, 1, false));
	assert_int_equal(big.width, 4711);
}

/* Whatever the size, letters stay inside what they say that they take, and grow with their place. */
static void they_stay_inside_and_grow_with_their_place(void **state)
{
	static const char text[] = "WARNING 12:34 (a-b_c.d) 7/9?";
	int before = 0;
	for (int width = 1; width < 330; width += 3) {
		int height = width / 4;
		for (int ascii = 0; ascii < 2; ascii++) {
			struct bigtext big;
			if (!bigtext_fit(&big, text, width, height, 3, ascii != 0))
				continue;
			assert_true(big.width <= width && big.height <= height);
			struct surface surface;
			surface_init(&surface, width + 9, height + 9, ascii != 0);
			bigtext_draw(&big, &surface, surface_rect(&surface), 4, 4, ROLE_OK);
			for (int i = 0; i < surface.width * surface.height; i++) {
				int x = i % surface.width - 4;
				int y = i / surface.width - 4;
				bool inside = x >= 0 && x < big.width && y >= 0 && y < big.height;
				assert_true(inside || surface.cells[i].code == ' ');
			}
			surface_done(&surface);
			if (ascii == 0) {
				assert_true(area(&big) >= before);
				before = area(&big);
			}
		}
	}
	assert_true(before > 0);
}

static void assert_letters_differ(bool narrow)
{
	static const char wanted[] = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
	for (uint32_t code = 0; code < 0x180; code++) {
		const char *const *rows = bigfont_letter(code, narrow);
		for (int i = 0; rows != NULL && i < BIGFONT_HEIGHT; i++) {
			assert_non_null(rows[i]);
			assert_int_equal(strlen(rows[i]), strlen(rows[0]));
			assert_int_equal(strspn(rows[i], "# "), strlen(rows[i]));
		}
	}
	assert_ptr_equal(bigfont_letter('q', narrow), bigfont_letter('Q', narrow));
	/* Seen from afar: two that differ in one dot are one letter. */
	for (size_t a = 0; wanted[a] != '\0'; a++) {
		const char *const *one = bigfont_letter((unsigned char)wanted[a], narrow);
		assert_non_null(one);
		for (size_t b = 0; b < a; b++) {
			const char *const *other = bigfont_letter((unsigned char)wanted[b], narrow);
			int dots = strlen(one[0]) == strlen(other[0]) ? 0 : 9;
			for (int i = 0; i < BIGFONT_HEIGHT && dots < 9; i++) {
				for (size_t x = 0; one[i][x] != '\0'; x++)
					dots += one[i][x] != other[i][x];
			}
			if (dots < 2)
				fail_msg("%c looks like %c", wanted[a], wanted[b]);
		}
	}
}

static void every_letter_is_even_and_like_no_other(void **state)
{
	assert_letters_differ(false);
	assert_letters_differ(true);
}

static void narrow_letters_are_the_last_resort(void **state)
{
	struct bigtext big;
	assert_true(bigtext_squeeze(&big, "NO QUORUM", 76, 4, false));
	assert_false(big.narrow);
	assert_false(bigtext_fit(&big, "WEB, API, DATABASE", 76, 7, 1, false));
	assert_true(bigtext_squeeze(&big, "WEB, API, DATABASE", 76, 7, false));
	assert_true(big.narrow);
	assert_int_equal(big.height, 4); /* they are not stretched */
	assert_false(bigtext_squeeze(&big, "WEB, API, DATABASE", 40, 7, false));
	assert_false(bigtext_squeeze(&big, NULL, 76, 7, false));
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(letters_are_seen_in_blocks_and_in_ascii),
		cmocka_unit_test(words_go_on_more_lines_where_that_makes_them_larger),
		cmocka_unit_test(what_does_not_fit_or_has_no_letter_is_left_alone),
		cmocka_unit_test(they_stay_inside_and_grow_with_their_place),
		cmocka_unit_test(every_letter_is_even_and_like_no_other),
		cmocka_unit_test(narrow_letters_are_the_last_resort),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
