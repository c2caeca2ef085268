/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The proxies in the configuration of a HAProxy, with the data for finding missing settings, and differences between
 * two files. Source: configuration.txt of HAProxy; its warnings are in src/proxy.c and src/cfgparse.c. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;

enum haproxy_timeout {
	HAPROXY_TIMEOUT_CLIENT = 1,
	HAPROXY_TIMEOUT_CONNECT = 2,
	HAPROXY_TIMEOUT_SERVER = 4,
	HAPROXY_TIMEOUT_TUNNEL = 8,
};

/* An address that a proxy listens on. */
struct haproxy_bind {
	const char *address; /* "192.0.2.10:443" */
	bool transparent; /* the host need not have the address */
};

struct haproxy_proxy {
	const char *kind; /* "frontend", "backend", "listen"; "defaults": inherited by others */
	const char *name; /* "": none */
	size_t defaults; /* the section that it inherits from: its index plus 1; 0: none */
	unsigned timeouts; /* enum haproxy_timeout, with those of its defaults */
	bool is_http;
	bool forwards; /* for HTTP or TCP, and not for logs and the like */
	size_t servers;
	const struct haproxy_bind *binds;
	size_t bind_count;
	const char *const *lines; /* its settings, with one blank between two words */
	size_t line_count;
};

struct haproxy_proxies {
	const struct haproxy_proxy *items; /* in the order of the file */
	size_t count;
};

/* Whether a word begins a section that is no proxy. */
bool haproxy_proxies_is_section(const char *word);

/* Skips all other sections. Accepts any text. */
struct haproxy_proxies haproxy_proxies_read(const char *text, size_t len, struct arena *arena);

/* The timeouts whose absence HAProxy warns of when it starts: without them, dead connections stay. */
unsigned haproxy_timeouts_missing(const struct haproxy_proxy *proxy);

/* A frontend's switch to another backend when one has no server left:
 *
 *     use_backend writers if { nbsrv(readers) eq 0 }
 *     default_backend readers */
struct haproxy_detour {
	const char *from;
	const char *to;
};

/* False unless the frontend has one use_backend rule, which depends on nothing but nbsrv(). */
bool haproxy_proxies_find_detour(const struct haproxy_proxy *frontend, struct arena *arena,
				 struct haproxy_detour *out);
