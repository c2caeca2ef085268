/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A confined process can read, but change nothing. */

#include "support/test.h"

#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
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

static bool writes_are_dropped(const char *path)
{
	const int fd = open(path, O_RDWR | O_CLOEXEC);
	return fd != -1 && write(fd, "a", 1) == 1 && close(fd) == 0;
}

static void a_check_has_dev_null_and_its_addresses_but_no_log(UNUSED void **state)
{
	char path[64];
	struct ifaddrs *addresses;
	struct stat info;
	int status;
	const int file = memfd_create("log", 0);
	snprintf(path, sizeof(path), "/proc/self/fd/%d", file);
	const pid_t child = fork();
	if (child == 0)
		_exit(!(confine_check() && writes_are_dropped("/dev/null") &&
			writes_are_dropped(path) && IS_DENIED(open(path, O_WRONLY | O_TRUNC)) &&
			socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0) == -1 &&
			socket(AF_UNIX, SOCK_STREAM, 0) != -1 && getifaddrs(&addresses) == 0));
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
	assert_int_equal(fstat(file, &info), 0);
	assert_int_equal(info.st_size, 0);
	close(file);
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
		_exit(!(confine_isolate() &&
			IS_DENIED(open("/dev/null", O_WRONLY | O_CREAT, 0600)) &&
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
		cmocka_unit_test(a_check_has_dev_null_and_its_addresses_but_no_log),
		cmocka_unit_test(an_isolated_process_has_no_network_or_children),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
