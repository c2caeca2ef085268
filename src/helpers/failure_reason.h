/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the line of a log that explains why a service is down. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "helpers/log_text.h"
#include "model/units/error_text.h"

struct failure_reason {
	int64_t since_ms; /* earlier lines are left out */
	int64_t until_ms; /* later ones, too; 0: none are */
	/* In Pacemaker's log, only what this resource's agent has logged counts, and what the
	 * programs that it ran for the action have printed. NULL for any other log. */
	const char *resource;
	const char *action;
	bool has_ended; /* a program that gives up logs the cause first, and then its consequences */

	enum error_rank rank;
	struct bytes text; /* the line, with its continuation */
};

/* Searches a log, which is cut into its lines, for the last error of the highest rank; with
 * `has_ended`, for the first one of the last burst. Keeps it unless `reason` has a higher rank. */
void failure_reason_read(struct failure_reason *reason, char *text, enum log_form form);
