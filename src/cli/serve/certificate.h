/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains the mistake in a certificate or its key: libmicrohttpd only reports that it cannot start. Uses GnuTLS, which
 * comes with it and is loaded for this alone. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

/* Whether a server can use them; both are PEM. Returns false with `err`. */
bool certificate_check(const char *certificate, const char *key, struct error *err);

/* Reads when the first certificate of a PEM is valid, and its subject ("CN=shop.example"). Returns false if there is none, or
 * it cannot be read. */
#define CERTIFICATE_SUBJECT_SIZE 256
bool certificate_read(const char *certificate, int64_t *from_ms, int64_t *until_ms,
		      char subject[CERTIFICATE_SUBJECT_SIZE]);
