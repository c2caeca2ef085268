/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/program.h"
#include "support/state_directory.h"
#include "support/test.h"

static void a_node_can_name_only_a_reader_of_the_tarball(void **state)
{
	static const char *const tree[] = { "libexec", "libexec/holter", "libexec/holter/readers",
					    "libexec/holter/readers/aarch64" };
	static const char *const others[] = { "s390x", "", "..", "/aarch64", "../readers/aarch64" };
	struct arena *arena = arena_new();
	assert_int_equal(chdir(state_directory()), 0);
	for (size_t i = 0; i < ARRAY_SIZE(tree); i++)
		assert_int_equal(mkdir(tree[i], 0700), 0);
	setenv("HOLTER_STARTED_BY", arena_printf(arena, "%s/bin/holter", state_directory()), 1);
	program_begin();
	assert_string_equal(
		program_find_reader("aarch64", arena),
		arena_printf(arena, "%s/libexec/holter/readers/aarch64", state_directory()));
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_null(program_find_reader(others[i], arena));
	for (size_t i = ARRAY_SIZE(tree); i > 0; i--)
		assert_int_equal(rmdir(tree[i - 1]), 0);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_node_can_name_only_a_reader_of_the_tarball,
						state_directory_make, state_directory_remove),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
