/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* MD5 (RFC 1321), only for the protocols that demand it. The node reader has no crypto library. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#define MD5_SIZE 16

void md5_digest(const void *data, size_t len, uint8_t out[static MD5_SIZE]);
