/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "model/field.h"
#include "model/pacemaker.h"
#include "support/test.h"

static void assert_shown(enum field_type type, int64_t number, const char *expected)
{
	struct field field = { .type = type, .number = number };
	char buffer[FIELD_TEXT_SIZE];
	assert_string_equal(field_text(&field, buffer), expected);
}

static void text_is_borrowed_and_unknown_is_empty(void **state)
{
	char buffer[FIELD_TEXT_SIZE];
	struct field text = { .type = FIELD_TEXT, .text = "node1" };
	assert_ptr_equal(field_text(&text, buffer), text.text);
	struct field none = { .type = FIELD_NONE, .number = 7, .text = "x" };
	assert_string_equal(field_text(&none, buffer), "");
	struct field null = { .type = FIELD_TEXT };
	assert_string_equal(field_text(&null, buffer), "");
}

static void numbers_have_their_unit(void **state)
{
	assert_shown(FIELD_COUNT, 0, "0");
	assert_shown(FIELD_COUNT, INT64_MIN, "-9223372036854775808");
	assert_shown(FIELD_RATE, 340, "340/s");
	assert_shown(FIELD_RATE, 99999, "99999/s");
	assert_shown(FIELD_RATE, 100000, "100k/s");
	assert_shown(FIELD_RATE, 1250000, "1.2M/s");
	assert_shown(FIELD_DURATION, 85, "85ms");
	assert_shown(FIELD_DURATION, 0, "0s");
	assert_shown(FIELD_DURATION, 59999, "59s");
	assert_shown(FIELD_DURATION, 127000, "2m 7s");
	assert_shown(FIELD_DURATION, 180000, "3m");
	assert_shown(FIELD_DURATION, 11100000, "3h 5m");
	assert_shown(FIELD_DURATION, 529200000, "6d 3h");
	assert_shown(FIELD_PERCENT, 85, "85%");
}

static void a_brief_duration_has_its_largest_unit(void **state)
{
	static const struct {
		int64_t ms;
		const char *text;
	} cases[] = { { 85, "85ms" },
		      { 59999, "59s" },
		      { 127000, "2m" },
		      { 11100000, "3h" },
		      { 529200000, "6d" } };
	char buffer[FIELD_TEXT_SIZE];
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const struct field field = { .type = FIELD_DURATION, .number = cases[i].ms };
		assert_string_equal(field_brief(&field, buffer), cases[i].text);
	}
}

static void bytes_are_scaled_without_a_four_digit_step(void **state)
{
	assert_shown(FIELD_BYTES, 0, "0 B");
	assert_shown(FIELD_BYTES, 1023, "1023 B");
	assert_shown(FIELD_BYTES, 1024, "1.0 KiB");
	assert_shown(FIELD_BYTES, 1288490189, "1.2 GiB");
	assert_shown(FIELD_BYTES, 102389, "100 KiB"); /* 99.99 */
	assert_shown(FIELD_BYTES, 1048575, "1.0 MiB"); /* 1023.999 KiB */
	assert_shown(FIELD_BYTES, 1047000, "1022 KiB");
	assert_shown(FIELD_BYTES, INT64_MAX, "8.0 EiB");
	assert_shown(FIELD_BYTES, -2048, "-2.0 KiB");
}

static void scores_know_infinity(void **state)
{
	assert_shown(FIELD_SCORE, 3, "3");
	assert_shown(FIELD_SCORE, PCMK_INFINITY - 1, "999999");
	assert_shown(FIELD_SCORE, PCMK_INFINITY, "INFINITY");
	assert_shown(FIELD_SCORE, 2000000000, "INFINITY");
	assert_shown(FIELD_SCORE, -PCMK_INFINITY, "-INFINITY");
}

static void severities_have_names_in_order(void **state)
{
	static const char *const names[] = { "ok", "info", "unknown", "warning", "critical" };
	for (size_t i = 0; i < SEVERITY_COUNT; i++)
		assert_string_equal(severity_name((enum severity)i), names[i]);
	assert_int_equal(severity_worse(SEVERITY_WARNING, SEVERITY_UNKNOWN), SEVERITY_WARNING);
	assert_int_equal(severity_worse(SEVERITY_OK, SEVERITY_CRITICAL), SEVERITY_CRITICAL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_is_borrowed_and_unknown_is_empty),
		cmocka_unit_test(numbers_have_their_unit),
		cmocka_unit_test(a_brief_duration_has_its_largest_unit),
		cmocka_unit_test(bytes_are_scaled_without_a_four_digit_step),
		cmocka_unit_test(scores_know_infinity),
		cmocka_unit_test(severities_have_names_in_order),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
