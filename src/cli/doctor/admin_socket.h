/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where HAProxy can have a stats socket at level admin. It does not start if it cannot bind one,
 * and `haproxy -c` does not notice, so only a directory in which it has a socket is safe. Pure. */

#pragma once

#include <stdbool.h>

struct arena;

struct admin_socket {
	const char *path; /* as HAProxy sees it; NULL: no safe one is known */
	bool exists;
};

/* `listing` is the response to "show cli sockets". `polled` is holter's address of one of them,
 * which has another directory if HAProxy is in a container. */
struct admin_socket admin_socket_choose(const char *listing, const char *polled,
					struct arena *arena);
