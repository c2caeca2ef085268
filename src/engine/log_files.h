/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The log files of a host, for the time that its journal lacks. RHEL's journal does not survive a
 * reboot, and so loses what led to a fencing. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;

enum log_files_kind {
	LOG_FILES_PACEMAKER,
	LOG_FILES_COROSYNC, /* only its first line, because it comes with the scheduler inputs */
	LOG_FILES_SYSLOG, /* the lines of the cluster, of HAProxy and of the kernel, and errors */
	LOG_FILES_HAPROXY, /* without requests */
};

/* Prints one log with its rotations since a time, unpacked and in order. Its first line shows how
 * far back that reaches. */
const char *const *log_files_command(enum log_files_kind kind, int64_t since_ms,
				     struct arena *arena);

/* A script that prints the host's offset from UTC and the time of its journal's first entry. */
#define LOG_FILES_JOURNAL_SCRIPT \
	"date +%z; journalctl --system --no-pager --quiet --output=short-unix 2>/dev/null | " \
	"sed 's/[. ].*//;q'"

struct log_files_journal {
	int64_t offset_ms;
	int64_t start_ms; /* CLOCK_UNKNOWN: it is empty, or closed to this user */
};

/* Parses that script's output, which may be NULL. */
struct log_files_journal log_files_parse_journal(const char *text);

/* The time of a log's first entry, or CLOCK_UNKNOWN. `offset_ms` is for lines without a zone. */
int64_t log_files_find_start(const char *text, size_t len, int64_t offset_ms, int64_t now_ms);
