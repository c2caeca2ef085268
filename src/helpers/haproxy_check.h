/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Has HAProxy validate its own files, without running or writing anything that they name. */

#pragma once

#include <stdbool.h>

struct arena;
struct daemon_process;

/* Runs a confined `haproxy -c` with the files, directory and environment of a process; pid 0: with
 * ours. `*alert` is HAProxy's first one, or NULL if it accepts the files. False if they were not
 * checked. An alert can quote any file, so root checks none that another user can change.
 * Unless HAProxy is running, a check that would show its name in the process list is skipped. */
bool haproxy_check_run(const struct daemon_process *process, bool is_running, struct arena *arena,
		       const char **alert);

/* The first alert in HAProxy's output, with secrets masked; or NULL. */
const char *haproxy_check_find_alert(const char *output, struct arena *arena);
