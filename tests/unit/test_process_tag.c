/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When the process behind a tag counts as dead. */

#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/io/process_tag.h"
#include "support/test.h"

static void a_process_is_dead_before_its_parent_has_waited_for_it(void **state)
{
	siginfo_t info;
	const pid_t child = fork();
	if (child == 0) {
		execlp("true", "true", (char *)NULL);
		_exit(1);
	}
	assert_true(child > 0);
	struct arena *arena = arena_new();
	const char *own = process_tag_make(arena);
	const char *tag = arena_printf(arena, "1.%d%s", (int)child, strrchr(own, '.'));
	assert_false(process_tag_is_dead(own));
	assert_int_equal(waitid(P_PID, (id_t)child, &info, WEXITED | WNOWAIT), 0);
	assert_true(process_tag_is_dead(tag));
	assert_int_equal(waitpid(child, NULL, 0), child);
	assert_true(process_tag_is_dead(tag));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_process_is_dead_before_its_parent_has_waited_for_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
