/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a process's name, state, parent and start time. */

#include "base/process_stat.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/contents.h"

/* Fields 5 to 21, as proc_pid_stat(5) numbers them. */
#define SKIPPED_FIELDS " %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s "

bool process_stat_read_at(int dir, const char *proc, int64_t pid, struct process_stat *out)
{
	char path[PATH_MAX];
	char text[1024];

	*out = (struct process_stat){ .state = 0 };
	snprintf(path, sizeof(path), "%s/%" PRId64 "/stat", proc, pid);
	contents_read_start(dir, path, text, sizeof(text));

	/* "PID (NAME) STATE PARENT ...", where the name can have blanks and parentheses. */
	const char *open = strchr(text, '(');
	char *close = strrchr(text, ')');
	if (open == NULL || close == NULL)
		return false;
	*close = '\0';
	snprintf(out->name, sizeof(out->name), "%.63s", open + 1);
	return sscanf(close + 1, " %c %" SCNd64 SKIPPED_FIELDS "%" SCNd64, &out->state,
		      &out->parent, &out->started) >= 2;
}

bool process_stat_read(int64_t pid, struct process_stat *out)
{
	return process_stat_read_at(AT_FDCWD, "/proc", pid, out);
}
