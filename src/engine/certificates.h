/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks HAProxy through its stats socket for the list of its certificates, then for the details of each. Never reads a private key. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"

struct certificates;
struct io;
struct source;

/* Starts to ask; NULL if that fails. `source` must be a socket (ask_is_socket()), and its strings must stay valid until
 * the end. Calls `done` once, from the loop. */
struct certificates *certificates_query(struct io *io, const struct source *source,
					int64_t timeout_ms, void (*done)(void *user), void *user);

/* HAProxy's descriptions of its certificates, one after the other; empty if it has none or does not report them. */
struct bytes *certificates_text(struct certificates *certificates);

/* False if HAProxy did not answer in time, or the connection broke: then the text lacks something. */
bool certificates_are_whole(const struct certificates *certificates);

/* Why HAProxy refused to list its certificates; NULL if it did not. HAProxy before 2.2 has no such command, which is no refusal. */
const char *certificates_refusal(const struct certificates *certificates);

/* Cancels the request without calling `done`. NULL is fine. */
void certificates_free(struct certificates *certificates);

/* Whether the last query has timed out. */
bool certificates_are_late(const struct certificates *certificates);
