/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "console/saved_state.h"
#include "support/test.h"

static struct bytes text_of(const char *text)
{
	struct bytes bytes = { 0 };
	bytes_append_string(&bytes, text);
	return bytes;
}

static void assert_lines(const struct bytes *text, const char *cluster, bool own, const char *lines)
{
	struct bytes out = { 0 };
	assert_int_equal(saved_state_lines(text, cluster, &out), own);
	assert_string_equal(out.data == NULL ? "" : out.data, lines);
	bytes_done(&out);
}

static void each_cluster_has_its_lines(UNUSED void **state)
{
	struct bytes text = { 0 };
	assert_true(saved_state_is_good(&text));
	assert_lines(&text, "lab", false, "");
	saved_state_put(&text, "lab", "view nodes\n");
	saved_state_put(&text, "lab 2", "view events\nsort a b c up\n");
	assert_lines(&text, "lab", true, "view nodes\n");
	assert_lines(&text, "lab 2", true, "view events\nsort a b c up\n");
	assert_lines(&text, "other", false, "");
	saved_state_put(&text, "lab", "");
	assert_lines(&text, "lab", true, "");
	assert_lines(&text, "lab 2", true, "view events\nsort a b c up\n");
	assert_true(saved_state_is_good(&text));
	bytes_done(&text);
}

/* Version 1 of the file named no clusters: its lines count for each cluster. */
static void lines_without_a_cluster_count_for_each(UNUSED void **state)
{
	struct bytes text = text_of("holter-console 1\nview nodes\nsort nodes nodes state up");
	assert_lines(&text, "lab", false, "view nodes\nsort nodes nodes state up");
	saved_state_put(&text, "lab", "view events\n");
	assert_lines(&text, "lab", true, "view events\n");
	assert_lines(&text, "new", false, "sort nodes nodes state up\n");
	bytes_done(&text);
}

static void a_name_is_one_line(UNUSED void **state)
{
	struct bytes text = { 0 };
	saved_state_put(&text, "a\ncluster b", "view nodes\n");
	assert_lines(&text, "b", false, "");
	assert_lines(&text, "a\ncluster b", true, "view nodes\n");
	bytes_done(&text);
}

static void other_files_are_refused(UNUSED void **state)
{
	static const char *const texts[] = { "x", "\n", "holter-journal 1\n" };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct bytes text = text_of(texts[i]);
		assert_false(saved_state_is_good(&text));
		bytes_done(&text);
	}
	struct bytes text = text_of("holter-console 1\nview nodes\n");
	bytes_append(&text, "\0x", 2);
	assert_false(saved_state_is_good(&text));
	bytes_done(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_cluster_has_its_lines),
		cmocka_unit_test(lines_without_a_cluster_count_for_each),
		cmocka_unit_test(a_name_is_one_line),
		cmocka_unit_test(other_files_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
