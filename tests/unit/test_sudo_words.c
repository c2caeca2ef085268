/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What runs as root with a password, and what counts as sudo's prompt. test_login.py has real ones. */

#include "base/arena.h"
#include "base/io/loader.h"
#include "base/sudo_words.h"
#include "support/test.h"

static bool runs_as_root(const char *line)
{
	struct arena *arena = arena_new();
	const bool is_root = sudo_words_as_root((const char *const[]){ "sh", "-c", line, NULL },
						false, arena) != NULL;
	arena_free(arena);
	return is_root;
}

static void nothing_of_the_logins_runs_as_root(void **state UNUSED)
{
	static const char *const mixed[] = { "",
					     "reboot",
					     "sudoedit x",
					     "sudo a; rm x",
					     "sudo a | tee x",
					     "sudo a & b",
					     "sudo a\nb",
					     "sudo a >x",
					     "sudo a $(b)",
					     "sudo a \"`b`\"",
					     "sudo rm ~/x",
					     "sudo rm *",
					     "sudo a \\'; b \\'",
					     "sudo a #'\nb #'" };
	for (size_t i = 0; i < ARRAY_SIZE(mixed); i++) {
		if (runs_as_root(mixed[i]))
			fail_msg("%s", mixed[i]);
	}
	assert_true(runs_as_root("sudo dnf -y update && sudo reboot"));
	assert_true(runs_as_root(" sudo sh -c 'a; b >$x' || sudo c \"d; e\";"));
}

static void an_echoed_script_is_no_prompt(void **state UNUSED)
{
	struct arena *arena = arena_new();
	const char *script =
		loader_argv(LOADER_HAS_PASSWORD, (const char *const[]){ NULL }, 1, arena)[2];
	int64_t pid = 0;
	assert_int_equal(loader_count_prompts(script, &pid), 0);
	assert_int_equal(loader_count_prompts("+ sudo -S -p holter-password-%%71: sh", &pid), 0);
	assert_int_equal(loader_count_prompts("holter-password-%7", &pid), 0);
	assert_int_equal(
		loader_count_prompts("holter-password-%71:Sorry, try again.\nholter-password-%71:",
				     &pid),
		2);
	assert_int_equal(pid, 71);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_of_the_logins_runs_as_root),
		cmocka_unit_test(an_echoed_script_is_no_prompt),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
