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

/* Appends the file with blanks in place of such statements. False if it uses parameters, which can
 * expand to any statement. */
bool keepalived_conf_copy(const char *text, size_t len, struct bytes *copy);
