/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where an HAProxy configuration offers statistics: its stats sockets and stats pages. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/map.h"
#include "base/vec.h"

struct arena;

/* One address of a stats page. */
struct haproxy_page {
	const char *address; /* an IP address or "*"; NULL: a host name */
	int64_t port;
	const char *uri;
	const char *login; /* "USER:PASSWORD", or NULL */
	bool is_tls;
	bool is_transparent;
	bool accepts_proxy;
	bool is_scoped; /* it omits some proxies */
	bool is_conditional; /* a use_backend rule may send the request to a server instead */
};

struct haproxy_stats {
	struct vec sockets; /* const char *: paths as written, those at level admin first */
	/* struct haproxy_page. Those of proxies with clients come last: polls skew their counters. */
	struct vec pages;
	struct map servers; /* "BACKEND,SERVER" to an index into `addresses` */
	struct vec addresses; /* const char *: as in the column addr of `show stat` */
};

/* Accepts any text. `environment` is as in /proc/PID/environ. Strings live in `arena`. */
struct haproxy_stats haproxy_stats_read(const char *text, const struct bytes *environment,
					struct arena *arena);
void haproxy_stats_done(struct haproxy_stats *stats);

/* Appends the body of an HTTP response, which may be chunked. False if it is truncated. */
bool haproxy_stats_read_body(const char *response, struct bytes *out);

/* Appends a page's CSV with the configured server addresses, which it omits without `stats
 * show-legends`. False if it is not HAProxy's CSV, or is truncated. */
bool haproxy_stats_add_addresses(const struct haproxy_stats *stats, const char *csv,
				 struct bytes *out);
