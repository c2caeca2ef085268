/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches the files that a live HAProxy loads, with one command. They may be in a container, while
 * the host's own /etc/haproxy has only the package's sample. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct bytes;
struct network_facts;
struct vec;

struct loaded_file {
	const char *node;
	const char *name; /* as HAProxy knows it, but without "/etc/haproxy/" */
	const char *data;
	size_t len;
};

/* Prints each file in HAProxy's order, after "SIZE NAME" and a NUL. It fails at an unreadable one.
 * `facts` must have a haproxy_conf. */
const char *const *loaded_files_command(const struct network_facts *facts, struct arena *arena);

/* Appends copies of the non-empty files in that output. False, and appends nothing, if there is
 * none, the output is cut short, or a file has changed its size meanwhile. */
bool loaded_files_split(const struct bytes *output, const char *node, struct arena *arena,
			struct vec *files);
