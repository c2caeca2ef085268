/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Disk space that an action sets aside before its first step. If the disk fills up meanwhile, the
 * journal still gets the action's end, and with it the right undo. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/files/whole_file.h"

/* All zeros: there is none. */
struct journal_reserve {
	struct whole_file file;
	char path[PATH_MAX];
};

/* Sets aside room for a cluster's journal with an entry of so many steps, unless that is done.
 * False with `err` if the disk lacks it. */
bool journal_reserve_take(struct journal_reserve *reserve, const char *cluster, size_t steps,
			  struct error *err);

/* Writes `text` into the reserve, which then replaces the file at `path` and is used up. False if
 * there is none (NULL is fine), or with `err`. */
bool journal_reserve_spend(struct journal_reserve *reserve, const char *path, const char *text,
			   size_t len, struct error *err);

void journal_reserve_drop(struct journal_reserve *reserve);
