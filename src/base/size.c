/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats a byte count in readable units. */

#include "base/size.h"

#include <stdbool.h>
#include <stdio.h>

#define MIB ((size_t)1 << 20)

const char *size_text(size_t bytes, char *out, size_t size)
{
	bool whole = bytes > 0 && bytes % MIB == 0;
	snprintf(out, size, "%zu %s", whole ? bytes / MIB : bytes, whole ? "MiB" : "bytes");
	return out;
}
