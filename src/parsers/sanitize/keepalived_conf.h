/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares an untrusted keepalived.conf for `keepalived -t`, which would read the files that it
 * includes, and stop at an interface, user or namespace of another host. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

/* The copy has this many lines above those of the file. */
#define KEEPALIVED_CONF_ADDED_LINES 2

enum keepalived_copy {
	KEEPALIVED_WHOLE,
	KEEPALIVED_PARTIAL, /* included files may complete its blocks or define its parameters */
	KEEPALIVED_UNSAFE, /* its parameters could expand to an include: keepalived must not get it */
};

/* Appends the file with blanks in place of such statements. */
enum keepalived_copy keepalived_conf_copy(const char *text, size_t len, struct bytes *copy);

/* Whether a line begins like a statement that is valid outside of any block. */
bool keepalived_conf_is_top_level(const char *line);
