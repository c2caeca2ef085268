/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The addresses on which `holter serve` listens, and the checks of its requests. Pure. */

#pragma once

#include <stdbool.h>
#include <sys/socket.h>

#include "base/error.h"

struct arena;

struct listen_address {
	struct sockaddr_storage address;
	socklen_t len;
	bool loopback; /* only this host can connect */
};

/* Reads "ADDRESS:PORT" with a numeric address or "localhost"; IPv6 is in brackets. Port 0 stands for any free port. */
bool access_listen_address_read(const char *text, struct listen_address *out, struct error *err);

/* Writes the address as in a URL. */
#define LISTEN_ADDRESS_SIZE 64
const char *access_address_text(const struct sockaddr_storage *address,
				char out[LISTEN_ADDRESS_SIZE]);

/* Whether a request's Host header names this host itself. This refuses foreign pages with a name that was made to point
 * at 127.0.0.1. NULL, which no browser sends, is fine. */
bool access_host_is_local(const char *host);

/* Returns the header Authorization for "USER:PASSWORD" (Basic, RFC 7617). NULL with `err` if the ":", the user or the password
 * is missing. */
const char *access_login(const char *user_and_password, struct arena *arena, struct error *err);

/* Whether a header is this login. The time that it takes does not reveal how much is right. `header` may be NULL. */
bool access_is_allowed(const char *login, const char *header);

/* Whether the header Accept-Encoding of a client accepts gzip (RFC 9110); NULL does not. */
bool access_accepts_gzip(const char *header);
