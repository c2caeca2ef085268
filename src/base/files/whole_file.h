/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes files completely or not at all: a part beside the file takes its name when it is complete, and the next writer
 * removes the part of a killed program. A symbolic link is kept, unless it belongs to another user, who could choose
 * which file is overwritten, or no file can be created where it leads. Also reads whole files. */

#pragma once

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#include "base/error.h"

struct bytes;

struct whole_file {
	FILE *out;
	const char *path; /* borrowed */
	char target[PATH_MAX]; /* `path`, or where that leads as a link */
	char part[PATH_MAX];
	int lock; /* locks the part, until it has its name */
};

enum whole_file_end {
	WHOLE_FILE_DROP = 0, /* discards the part */
	WHOLE_FILE_REPLACE, /* replaces a file of this name */
	WHOLE_FILE_REPLACE_NO_SYNC, /* the same, without waiting for the disk: after a power failure, there may be the old file or none */
	WHOLE_FILE_NEW, /* fails if the name exists */
	WHOLE_FILE_NEW_NO_SYNC, /* the same, without waiting for the disk */
};

/* False with `err` if the file cannot be written, or is not a regular one. */
bool whole_file_begin(struct whole_file *file, const char *path, struct error *err);

/* Completes the file. `mode` is for a new one: a replaced file keeps its mode, owner, group and ACL, or gets less access where
 * that is not possible. Until then, only the writer can read the part. False with `err` if it was not written; always true for DROP. */
bool whole_file_end(struct whole_file *file, mode_t mode, enum whole_file_end how,
		    struct error *err);

/* Appends a regular file to `out`; more than `max` bytes are an error. Refuses anything else, since reading it could block. */
bool whole_file_read(const char *path, size_t max, struct bytes *out, struct error *err);

/* A hash that changes when the file changes or disappears. */
uint64_t whole_file_stamp(const char *path);

/* whole_file_read() for a file in an open directory. False with errno. */
bool whole_file_read_at(int dir, const char *name, size_t max, struct bytes *out);
