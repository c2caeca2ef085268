/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what a new search of a host means for the HAProxy sources that earlier ones have found.
 *
 * A search cannot see a stopped HAProxy whose files are not in the default place, so a source that
 * is merely missing stays, and keeps failing. Only its own configuration ends it. Pure. */

#pragma once

#include "engine/haproxy_here.h"

struct rediscovery_source {
	const char *spec; /* as in struct haproxy_here; NULL: it is retired */
	struct haproxy_origin origin;
	bool is_failing;
	bool is_file_removed;
};

/* `known` is an index into the sources. */
struct rediscovery_ops {
	void (*add)(void *user, const struct haproxy_here *found);
	void (*replace)(void *user, size_t known, const struct haproxy_here *found);
	void (*retire)(void *user, size_t known);
};

struct rediscovery {
	const struct rediscovery_source *known;
	size_t known_count;
	const struct haproxy_here *found;
	size_t found_count;
	bool keeps_one; /* the host can hold a VIP, which needs an HAProxy */
};

#define REDISCOVERY_RETIRED "its stats socket was removed from the configuration"

/* Sockets that cannot be read are left to the caller. A page is used only for lack of any socket. */
void rediscovery_run(const struct rediscovery *s, const struct rediscovery_ops *ops, void *user);
