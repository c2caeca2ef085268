/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The name of another host, as it is handed to ssh. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct arena;

/* Checks "[USER@]HOST" of `len` bytes: neither part is empty or begins with "-", which would be an option to a
 * tool, and nothing in it means anything to a shell, since a person's ssh configuration may hand the name to one
 * (ProxyCommand, Match exec). What is left is ssh's business: an alias, a name, an address. */
bool host_check(const char *host, size_t len, struct error *err);

/* The same, as ssh takes it and in `arena`: without the brackets in which a person may write an IPv6 address. NULL with
 * `err` where the check fails. */
const char *host_read(const char *host, size_t len, struct arena *arena, struct error *err);

/* Whether a node of this name is the machine on which holter runs. */
bool host_is_here(const char *node);

/* Whether an address, or "localhost", never leaves this machine. */
bool host_is_loopback(const char *host);

/* The host without its user. */
const char *host_name(const char *host);

/* Whether two names are of one host, which may call itself by its name with the domain, and others without it.
 * `a` may be NULL, which is no host. */
bool host_is_same(const char *a, const char *b);
