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

/* Whether a line has a level below "notice". */
bool error_text_has_low_level(const char *line);

/* The same, or it is a frame of a traceback, or has no message. */
bool error_text_is_chatter(const char *line);

/* What a message means. REASON_UNKNOWN for NULL and for any that is not well known. */
enum reason_kind error_text_kind(const char *message);

/* Why a connection failed, by a message that is known to be about one: REASON_NO_SOCKETS,
 * REASON_FORBIDDEN, REASON_UNREACHABLE, REASON_NO_LISTENER or REASON_UNKNOWN. */
enum reason_kind error_text_connection_kind(const char *message);

/* Whether a message, which may be NULL, says that a connection to another program has failed. */
bool error_text_is_failed_connection(const char *message);

/* Whether a message says that, or mentions a database. */
bool error_text_may_be_of_database(const char *message);

/* Whether a message, which may be NULL, is about what a restart of its program leaves as it is:
 * permissions, code, configured limits, or what another program sends. */
bool error_text_outlasts_restart(const char *message);

/* Whether it is about a missing or outdated file. That may be in order by now, while the process
 * still uses a deleted release or the certificate that it has started with. */
bool error_text_may_be_stale(const char *message);

/* Whether a message, which may be NULL, says that a certificate has expired. */
bool error_text_is_of_expiry(const char *message);

/* Whether a message, which may be NULL, has a meaning that an agent's summary of it lacks. */
bool error_text_overrules(const char *message, const char *summary);

/* Whether a line names an exception. */
bool error_text_has_exception(const char *line);

/* Whether a line has the text of an errno value about this host, such as "Permission denied". */
bool error_text_has_system_error(const char *line);

/* Whether a line says that a client gave a wrong name or password, as bots do all day. A database's
 * refusal does not count, because its clients are the site's own programs. */
bool error_text_is_failed_login(const char *line);

/* Whether a line has a negative word, whatever its level. That is enough only to rank it. */
bool error_text_is_complaint(const char *line);

bool error_text_is_warning(const char *line);

/* Returns the rest of a log line after its time, level and module. */
const char *error_text_message(const char *line);
