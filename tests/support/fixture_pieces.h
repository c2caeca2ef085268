/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Documents that are read in pieces give the same result as in one piece. */

#pragma once

#include <stddef.h>

#include "base/bytes.h"
#include "collectors/collector.h"

/* Reads each file of tests/fixtures/FOLDER whole and in pieces of several sizes, and fails the test if the dumps
 * differ. Returns the number of files. */
size_t fixture_pieces(const struct collector *collector, const struct source *source,
		      const char *dir,
		      void (*dump)(const struct section *section, struct bytes *out));
