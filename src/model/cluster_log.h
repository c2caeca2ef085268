/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The log lines about one entity, and how lines are matched. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct intern;

#define LOG_LINES_MAX 50

/* The last lines of a log that name a subject, oldest first, without pieces of the CIB. Secrets are masked. */
struct log {
	const char *where; /* the file's path, "the journal" */
	const char *const *lines;
	size_t count;
	size_t found; /* all lines that name it */
	size_t bytes; /* searched */
	bool cut; /* only the end of the log was searched */
};

/* Whether a log line names an entity. Longer names that contain its name do not count, except those
 * that Pacemaker derives from it ("vip_monitor_10000", "fail-count-vip", "vip:0",
 * "cli-ban-vip-on-ctl1"). */
bool log_names(const char *line, size_t len, const char *name);

/* Whether Pacemaker logs a piece of its CIB in this line. It writes several such lines for each change, which the CIB
 * itself shows. */
bool log_is_cib(const char *line, size_t len);

/* Copies a text by an agent or a person, such as why an operation failed, with secrets masked. NULL for NULL. */
const char *log_plain(const char *text, size_t len, struct intern *intern);
