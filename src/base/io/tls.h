/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A TLS client on buffers, for a probe that begins TLS within its protocol. It verifies no
 * certificate, so it must carry no secret. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "base/error.h"

struct tls_client;

/* `request` is sent after the handshake; it is borrowed. NULL with `err` without GnuTLS. */
struct tls_client *tls_new(const char *request, size_t len, struct error *err);
void tls_free(struct tls_client *client); /* NULL is fine */

/* Takes what has arrived, at first nothing. Appends what to send to `reply`, and the decrypted data
 * to `response`. False with `err` if the session has failed. */
bool tls_advance(struct tls_client *client, const char *data, size_t len, struct bytes *reply,
		 struct bytes *response, struct error *err);

/* Appends the closing alert. A server logs a client that leaves without it. */
void tls_close(struct tls_client *client, struct bytes *reply);
