/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* From a host's name to its addresses, by a child: the resolver of libc has no deadline that we could
 * set and cannot be cancelled. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/error.h"

struct io;
struct resolve;

#define ADDRESSES_MAX 16

struct address {
	char text[64]; /* as getent prints it: "127.0.0.1", "fe80::1%eth0" */
	struct sockaddr_storage socket;
	socklen_t socket_len;
};

/* Reads a numeric address, without brackets; an interface may follow an IPv6 one. False for all else. */
bool address_parse(const char *text, uint16_t port, struct address *out);

/* True where a host may be looked up: letters of any script, digits, ".", "-", "_", and no option. */
bool resolve_check(const char *host, struct error *err);

/* Looks up a name by "getent ahosts". `done` is called from the loop, with at least one address, or with
 * none and `why`; its arrays are valid until resolve_free(), which it may call. NULL with `err`. */
struct resolve *resolve_start(struct io *io, const char *host, uint16_t port,
			      void (*done)(void *owner, const struct address *addresses,
					   size_t count, const char *why),
			      void *owner, struct error *err);

/* Ends the look-up where it still runs. NULL is fine. */
void resolve_free(struct resolve *resolve);
