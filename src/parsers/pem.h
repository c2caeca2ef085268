/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The validity of an X.509 certificate (RFC 5280) in a PEM file (RFC 7468). The node reader has no
 * TLS library. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pem_validity {
	int64_t from_ms;
	int64_t until_ms;
};

/* Reads the first certificate, which HAProxy takes for the server's. False if there is none. */
bool pem_read_validity(const char *text, size_t len, struct pem_validity *out);
