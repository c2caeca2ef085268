/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the error messages of other programs, from a log, a health check or a probe. Pure. */

#pragma once

#include <stdbool.h>

#include "model/reason.h"

/* How well a log line explains a failure. */
enum error_rank {
	ERROR_RANK_NONE = 0, /* it is no error */
	ERROR_RANK_WEAK, /* it has no level, and says that something failed */
	ERROR_RANK_STRONG, /* it has the level of an error, or names an exception */
	ERROR_RANK_KNOWN, /* error_text_kind() knows it */
};

enum error_rank error_text_rank(const char *line);

/* What a message means. REASON_UNKNOWN for NULL and for any that is not well known. */
enum reason_kind error_text_kind(const char *message);

/* Whether a message, which may be NULL, says that a connection to another program has failed. */
bool error_text_is_failed_connection(const char *message);

/* Whether a line names an exception after a prefix. */
bool error_text_has_exception(const char *line);

/* Returns the rest of a log line after its time, level and module. */
const char *error_text_message(const char *line);
