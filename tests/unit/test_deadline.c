/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/attr.h"
#include "helpers/proc/deadline.h"

static void limits_only_grow_and_are_bounded(UNUSED void **state)
{
	deadline_set_timeout("70000");
	deadline_set_timeout("-1");
	assert_int_equal(deadline_scale_ms(2000), 20000);
	assert_int_equal(deadline_half_ms(8000), 35000);
	deadline_set_timeout("9223372036854775807");
	assert_int_equal(deadline_half_ms(8000), 300000);
	deadline_set_timeout("100");
	assert_int_equal(deadline_scale_ms(2000), 2000);
	assert_int_equal(deadline_half_ms(8000), 8000);
}

static bool survives(int alarms, bool has_reader)
{
	int status;
	const pid_t pid = fork();
	if (pid == 0) {
		int ends[2];
		if (pipe(ends) == -1 || dup2(ends[1], STDOUT_FILENO) == -1)
			_exit(1);
		if (!has_reader)
			close(ends[0]);
		deadline_end_when_abandoned(60);
		while (alarms-- > 0)
			raise(SIGALRM);
		raise(SIGKILL);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFSIGNALED(status));
	return WTERMSIG(status) == SIGKILL;
}

static void a_query_lasts_while_it_is_awaited(UNUSED void **state)
{
	assert_true(survives(500, true));
	assert_false(survives(600, true));
	assert_false(survives(1, false));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(limits_only_grow_and_are_bounded),
		cmocka_unit_test(a_query_lasts_while_it_is_awaited),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
