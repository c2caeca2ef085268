/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes on what only root can read, with secrets masked. Both functions return an exit status. */

#pragma once

#include <stddef.h>

/* Runs a command (NULL-terminated), and masks its standard output and standard error. With an
 * `identifier`, the output is the journal, and only that program's lines are passed on. */
int masked_run(char *const *argv, const char *identifier);

/* Prints the whole lines among the last `most` bytes of a log. Refuses links: other users can write to the log directory. */
int masked_tail(const char *path, size_t most);
