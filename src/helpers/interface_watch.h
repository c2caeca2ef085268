/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* This host's network interfaces, read again when the kernel reports a change. */

#pragma once

#include <stdint.h>

struct ifaddrs;

/* It lives until the process exits. */
struct interface_watch {
	int fd; /* for the kernel's notifications; -1: there are none, so each call reads */
	struct ifaddrs *all; /* NULL: not read */
	int64_t read_ms; /* monotonic */
};

void interface_watch_begin(struct interface_watch *watch);

/* As getifaddrs(3), valid until the next call. NULL if that fails. */
const struct ifaddrs *interface_watch_read(struct interface_watch *watch);
