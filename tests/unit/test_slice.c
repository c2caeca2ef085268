/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>

#include "base/lines.h"
#include "base/slice.h"
#include "support/test.h"

#define ROUNDS     20000
#define RANDOM_MAX 24

/* A literal with its embedded NULs. */
#define LITERAL(text) ((struct slice){ text, sizeof(text) - 1 })

static const struct slice none = { NULL, 0 };

static void assert_slice(struct slice got, struct slice expected)
{
	assert_int_equal(got.len, expected.len);
	if (got.len > 0)
		assert_memory_equal(got.s, expected.s, got.len);
}

static void comparisons_stop_at_the_length(void **state)
{
	(void)state;
	const struct slice node = slice_head(slice_of("node12"), 5);
	assert_true(slice_is(node, "node1"));
	assert_false(slice_is(node, "node12") || slice_is(node, "node") || slice_is(node, "Node1"));
	assert_true(slice_begins(node, "no") && slice_ends(node, "e1") && slice_has(node, "de"));
	assert_false(slice_begins(node, "node12") || slice_ends(node, "12") ||
		     slice_has(node, "2"));
	assert_false(slice_is(LITERAL("a\0"), "a"));
	assert_int_equal(slice_digits(slice_head(slice_of("1234"), 3)), 3);
	assert_int_equal(slice_digits(node), 0);
}

static void any_entry_of_a_list_matches(void **state)
{
	(void)state;
	static const char *const words[] = { "start", "stop", NULL };
	assert_true(slice_is_one_of(slice_of("stop"), words));
	assert_false(slice_is_one_of(slice_of("stopped"), words));
	assert_true(slice_begins_one_of(slice_of("stopped"), words));
	assert_false(slice_begins_one_of(slice_of("restart"), words));
	assert_true(slice_has_one_of(slice_of("restart"), words));
	assert_false(slice_has_one_of(slice_of("monitor"), words));
}

static void a_null_slice_is_empty(void **state)
{
	(void)state;
	struct slice rest = none;
	struct slice line;
	assert_true(slice_is(none, "") && slice_begins(none, "") && slice_ends(none, ""));
	assert_false(slice_is(none, "a") || slice_begins(none, "a") || slice_has(none, "a"));
	assert_int_equal(slice_trim(none, " ").len + slice_before(none, "=").len, 0);
	assert_false(lines_next(&rest, &line));
	assert_string_equal(slice_of_bytes(&(struct bytes){ 0 }).s, "");
}

static void trimming_keeps_a_nul(void **state)
{
	(void)state;
	assert_slice(slice_trim(slice_of(" \ta b\r\n"), SLICE_WHITESPACE), LITERAL("a b"));
	assert_slice(slice_trim_left(slice_of(" a "), " "), LITERAL("a "));
	assert_slice(slice_trim_right(slice_of(" a "), " "), LITERAL(" a"));
	assert_slice(slice_trim(LITERAL(" \0a\0 "), " "), LITERAL("\0a\0"));
}

static void a_missing_separator_differs_from_an_empty_value(void **state)
{
	(void)state;
	assert_slice(slice_before(slice_of("a=b=c"), "="), LITERAL("a"));
	assert_slice(slice_after(slice_of("a=b=c"), "="), LITERAL("b=c"));
	assert_slice(slice_before(slice_of("a"), "="), LITERAL("a"));
	assert_null(slice_after(slice_of("a"), "=").s);
	assert_non_null(slice_after(slice_of("a="), "=").s);
}

/* `expected` has each line in brackets. */
static void assert_lines(struct slice text, struct slice expected)
{
	struct bytes got = { 0 };
	LINES_FOREACH (line, text) {
		bytes_append_string(&got, "[");
		bytes_append(&got, line.s, line.len);
		bytes_append_string(&got, "]");
	}
	assert_slice(slice_of_bytes(&got), expected);
	bytes_done(&got);
}

static void only_a_newline_ends_a_line(void **state)
{
	(void)state;
	assert_lines(LITERAL(""), LITERAL(""));
	assert_lines(LITERAL("\n"), LITERAL("[]"));
	assert_lines(LITERAL("a\n"), LITERAL("[a]"));
	assert_lines(LITERAL("a\n\nb"), LITERAL("[a][][b]"));
	assert_lines(LITERAL("a\r\nb\rc\r\n"), LITERAL("[a\r][b\rc\r]"));
	assert_lines(LITERAL("a\0b\n\0"), LITERAL("[a\0b][\0]"));
}

static void skipping_lines_stops_at_the_end_of_a_string(void **state)
{
	(void)state;
	assert_string_equal(lines_skip("a\n\nb"), "\nb");
	assert_string_equal(lines_skip("a\n"), "");
	assert_string_equal(lines_skip("a"), "");
	assert_string_equal(lines_skip(""), "");
}

/* The allocation has no spare byte, so that a sanitizer sees any read past the end. */
static char *random_text(unsigned *seed, size_t len)
{
	static const char alphabet[] = "ab \r\n\n"; /* and its NUL */
	char *text = malloc(len);
	assert_non_null(text);
	for (size_t i = 0; i < len; i++)
		text[i] = alphabet[(size_t)rand_r(seed) % sizeof(alphabet)];
	return text;
}

static void the_lines_of_any_text_add_up_to_it(void **state)
{
	(void)state;
	unsigned seed = 1;
	for (int round = 0; round < ROUNDS; round++) {
		const size_t len = 1 + (size_t)rand_r(&seed) % RANDOM_MAX;
		char *text = random_text(&seed, len);
		struct bytes joined = { 0 };
		for (struct slice rest = { text, len }, line; lines_next(&rest, &line);) {
			assert_null(memchr(line.s, '\n', line.len));
			assert_true(lines_is_complete(line, rest) || rest.len == 0);
			bytes_append(&joined, line.s, line.len);
			bytes_append_string(&joined, lines_is_complete(line, rest) ? "\n" : "");
		}
		assert_slice(slice_of_bytes(&joined), (struct slice){ text, len });
		bytes_done(&joined);
		free(text);
	}
}

static void any_search_agrees_with_memmem(void **state)
{
	(void)state;
	unsigned seed = 2;
	int found = 0;
	for (int round = 0; round < ROUNDS; round++) {
		const size_t len = 1 + (size_t)rand_r(&seed) % RANDOM_MAX;
		const size_t part_len = 1 + (size_t)rand_r(&seed) % 3;
		char *text = random_text(&seed, len);
		char *part = random_text(&seed, part_len);
		const char *expected = memmem(text, len, part, part_len);
		assert_ptr_equal(slice_find((struct slice){ text, len }, part, part_len), expected);
		found += expected != NULL;
		free(text);
		free(part);
	}
	assert_in_range(found, ROUNDS / 10, ROUNDS * 9 / 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(comparisons_stop_at_the_length),
		cmocka_unit_test(any_entry_of_a_list_matches),
		cmocka_unit_test(a_null_slice_is_empty),
		cmocka_unit_test(trimming_keeps_a_nul),
		cmocka_unit_test(a_missing_separator_differs_from_an_empty_value),
		cmocka_unit_test(only_a_newline_ends_a_line),
		cmocka_unit_test(skipping_lines_stops_at_the_end_of_a_string),
		cmocka_unit_test(the_lines_of_any_text_add_up_to_it),
		cmocka_unit_test(any_search_agrees_with_memmem),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
