/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the line of a log that explains why a service is down. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "model/units/error_text.h"

struct failure_reason {
	enum error_rank rank;
	const char *tag; /* in a shared log, only lines with "TAG…]:" count; or NULL */
	int64_t until_ms; /* later lines are left out; 0: none are */
	struct bytes text; /* the line, and the next one if it ends with a colon */
};

/* Searches a log, which is cut into its lines, for the last line of the highest rank. Keeps it unless `words` has a line of a
 * higher rank. Leaves out lines with a time before `since_ms`. */
void failure_reason_read(struct failure_reason *words, char *log, int64_t since_ms);
