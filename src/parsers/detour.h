/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Frontends that switch to another backend when one has no server left:
 *
 *     use_backend writers if { nbsrv(readers) eq 0 }
 *     default_backend readers */

#pragma once

#include <stdbool.h>

struct arena;
struct haproxy_proxy;

struct detour {
	const char *from;
	const char *to;
};

/* False unless the frontend has one use_backend rule, which depends on nothing but nbsrv(). */
bool detour_read(const struct haproxy_proxy *frontend, struct arena *arena, struct detour *out);
