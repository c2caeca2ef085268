/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A confined process can read, but change nothing. */

#include "support/test.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/socket.h>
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

static bool cannot_reach(const struct sockaddr *address, socklen_t len)
{
	const int fd = socket(AF_INET, SOCK_DGRAM, 0);
	if (fd == -1)
		return false;
	const bool holds = connect(fd, address, len) == 0 && write(fd, "a", 1) == -1 &&
			   IS_DENIED(sendto(fd, "a", 1, 0, address, len));
	close(fd);
	return holds;
}

static void an_isolated_process_has_no_network_or_children(UNUSED void **state)
{
	struct sockaddr_in own = { .sin_family = AF_INET,
				   .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	struct sockaddr *address = (struct sockaddr *)&own;
	socklen_t len = sizeof(own);
	const int fd = socket(AF_INET, SOCK_DGRAM, 0);
	assert_true(fd != -1 && bind(fd, address, len) == 0 && getsockname(fd, address, &len) == 0);
	int status;
	const pid_t child = fork();
	if (child == 0)
		_exit(!(confine_isolate() && IS_DENIED(open("/dev/null", O_WRONLY)) &&
			IS_DENIED(socket(AF_UNIX, SOCK_DGRAM, 0)) && cannot_reach(address, len) &&
			IS_DENIED(fork())));
	assert_int_equal(waitpid(child, &status, 0), child);
	close(fd);
	assert_int_equal(status, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_reading_works),
		cmocka_unit_test(an_isolated_process_has_no_network_or_children),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
