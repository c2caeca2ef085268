/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* SHA-1 (RFC 3174), which MySQL's login needs. The reader cannot use a library for it. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#define SHA1_SIZE 20

void sha1_digest(const void *data, size_t len, uint8_t out[static SHA1_SIZE]);
