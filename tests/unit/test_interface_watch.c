/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Changes the loopback interface of its own network namespace, which needs root. */

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <sched.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "helpers/interface_watch.h"
#include "support/test.h"

static void set_address(int fd, const char *text)
{
	const struct sockaddr_in address = { .sin_family = AF_INET,
					     .sin_addr = { inet_addr(text) } };
	struct ifreq request = { .ifr_name = "lo" };
	memcpy(&request.ifr_addr, &address, sizeof(address));
	assert_int_equal(ioctl(fd, SIOCSIFADDR, &request), 0);
}

static const char *read_address(struct interface_watch *watch)
{
	for (const struct ifaddrs *i = interface_watch_read(watch); i != NULL; i = i->ifa_next) {
		const struct sockaddr_in *address = (const void *)i->ifa_addr;
		if (address != NULL && address->sin_family == AF_INET)
			return inet_ntoa(address->sin_addr);
	}
	return "";
}

static void the_next_read_has_each_change(void **state)
{
	struct interface_watch watch;
	if (unshare(CLONE_NEWNET) == -1)
		skip();
	const int fd = socket(AF_INET, SOCK_DGRAM, 0);
	interface_watch_begin(&watch);
	assert_string_equal(read_address(&watch), "");
	set_address(fd, "192.0.2.1");
	assert_string_equal(read_address(&watch), "192.0.2.1");
	assert_string_equal(read_address(&watch), "192.0.2.1");

	/* More notifications than the socket holds. */
	for (int i = 0; i < 500; i++)
		set_address(fd, i % 2 == 0 ? "192.0.2.2" : "192.0.2.3");
	assert_string_equal(read_address(&watch), "192.0.2.3");
	set_address(fd, "0.0.0.0");
	assert_string_equal(read_address(&watch), "");

	freeifaddrs(watch.all);
	close(watch.fd);
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_next_read_has_each_change),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
