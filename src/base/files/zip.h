/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a zip file, also to a pipe. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/error.h"

struct zip_file {
	const char *name;
	const char *text;
};

/* The same files always give the same bytes. False with `err` if libarchive is missing or fails. */
bool zip_write(FILE *out, const struct zip_file *files, size_t count, struct error *err);
