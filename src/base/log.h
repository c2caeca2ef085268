/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The log: a file, by libqb, and never the terminal. Levels as Pacemaker defines them: error affects
 * what the user sees, warning was recovered from, notice is an important success, info, debug. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include <qb/qblog.h>

#include "base/attr.h"

struct error;

#define log_error(...)   LOG_WRITE(LOG_ERR, __VA_ARGS__)
#define log_warning(...) LOG_WRITE(LOG_WARNING, __VA_ARGS__)
#define log_notice(...)  LOG_WRITE(LOG_NOTICE, __VA_ARGS__)
#define log_info(...)    LOG_WRITE(LOG_INFO, __VA_ARGS__)
#define log_debug(...)   LOG_WRITE(LOG_DEBUG, __VA_ARGS__)

/* Writes one line. What a cluster or a command has said is cleaned here (text_clean()), and by nobody before: it begins no
 * line of its own, and says nothing to the terminal of who reads the log. */
#define LOG_WRITE(level, ...) log_write(__func__, __FILE__, __LINE__, level, __VA_ARGS__)
void log_write(const char *function, const char *file, uint32_t number, uint8_t level,
	       const char *fmt, ...) PRINTF_LIKE(5, 6);

/* Starts logging with no target, so that libqb's own messages go nowhere. Call it once, first. */
void log_init(void);

/* Adds a file that gets everything up to debug, each line with its time. If it is renamed or
 * removed, the log continues under the same path. */
bool log_to_file(const char *path, struct error *err);

/* Has errors on standard error, for a service, whose log that is, and the warnings of one source file, such as
 * "service.c": those of all would say every few seconds that a source cannot be read. */
void log_to_errors(const char *file);

/* Ends logging and closes the file. */
void log_done(void);
