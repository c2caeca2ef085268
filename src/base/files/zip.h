/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a zip file, also to a pipe. */

#pragma once

#include <stddef.h>
#include <stdio.h>

#include "base/bytes.h"

/* Zero-initialise all but `out`. At the end, ferror() shows whether all was written. */
struct zip {
	FILE *out;
	size_t written;
	size_t count;
	struct bytes directory;
};

/* Adds a file, compressed. No file may have 4 GB or more. */
void zip_add(struct zip *zip, const char *name, const char *data, size_t len);

/* Writes the directory, and frees the memory. */
void zip_end(struct zip *zip);
