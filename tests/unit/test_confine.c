/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A confined process can read, but change nothing. */

#include "support/test.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/confine.h"

#define IS_DENIED(call) ((call) == -1 && errno == EROFS)

static void only_reading_works(UNUSED void **state)
{
	int status;
	const pid_t child = fork();
	if (child == 0) {
		const bool holds = confine_self() && close(open("/dev/null", O_RDONLY)) == 0 &&
				   IS_DENIED(open("/dev/null", O_WRONLY)) &&
				   IS_DENIED(mkdir("/dev/null/a", 0700)) &&
				   IS_DENIED(unlink("/dev/null/a")) &&
				   IS_DENIED(kill(getppid(), 0));
		_exit(!holds);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(only_reading_works) };
	return cmocka_run_group_tests(tests, NULL, NULL);
}
