/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include <stdbool.h>
#include <sys/stat.h>

static inline bool same_file(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/* Whether two paths lead to one file or directory. False if either cannot be reached. */
static inline bool same_file_at(const char *path, const char *other)
{
	struct stat a;
	struct stat b;
	return stat(path, &a) == 0 && stat(other, &b) == 0 && same_file(&a, &b);
}
