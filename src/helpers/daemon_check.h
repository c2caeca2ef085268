/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a daemon on this node only to check its configuration, under confine_check(). */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

struct arena;

/* Returns as fork(). The child must end in daemon_check_exec() or _exit(127), and the parent must
 * pass `fd` to daemon_check_wait(). */
pid_t daemon_check_fork(int *fd);

/* In the child: makes DAEMON_CHECK_FILE a file in memory that has this text. */
#define DAEMON_CHECK_FILE "/proc/self/fd/499"
void daemon_check_make_file(const char *text);

/* In the child: runs a copy of the program (base/hidden_args.h). If a policy forbids that, it runs the
 * original only with `may_show_name`. Exits with 127 if it cannot. */
_Noreturn void daemon_check_exec(const char *name, char **argv, bool may_show_name,
				 struct arena *arena);

/* Returns the child's exit status, or -1 if it has none. `*output` includes its errors. */
int daemon_check_wait(pid_t child, int fd, struct arena *arena, const char **output);
