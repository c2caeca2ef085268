/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Caches the host's network interfaces, and refreshes them when the kernel reports a change. */

#include "helpers/interface_watch.h"

#include <errno.h>
#include <ifaddrs.h>
#include <linux/rtnetlink.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/clock.h"

/* In case a change goes unreported, as a tentative IPv6 address does in older kernels. */
#define MAX_AGE_MS 10000

void interface_watch_begin(struct interface_watch *watch)
{
	const struct sockaddr_nl changes = {
		.nl_family = AF_NETLINK,
		.nl_groups = RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR,
	};
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE);
	if (fd != -1 && bind(fd, (const struct sockaddr *)&changes, sizeof(changes)) == -1) {
		close(fd);
		fd = -1;
	}
	*watch = (struct interface_watch){ .fd = fd };
}

/* Discards the notifications. An error counts as a change, since it can mean that some were lost. */
static bool interface_watch_has_changed(int fd)
{
	char byte;
	bool has_changed = false;
	while (recv(fd, &byte, sizeof(byte), 0) > 0)
		has_changed = true;
	return has_changed || errno != EAGAIN;
}

const struct ifaddrs *interface_watch_read(struct interface_watch *watch)
{
	const bool has_changed = watch->fd == -1 || interface_watch_has_changed(watch->fd);
	if (watch->all != NULL) {
		if (!has_changed && clock_mono_ms() - watch->read_ms < MAX_AGE_MS)
			return watch->all;
		freeifaddrs(watch->all);
	}
	if (getifaddrs(&watch->all) == -1)
		watch->all = NULL;
	watch->read_ms = clock_mono_ms();
	return watch->all;
}
