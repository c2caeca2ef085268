/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the files of a support archive in memory; also files that were collected from other hosts. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct archive_state;
struct bytes;
struct saved_list;

struct archive_state *archive_state_new(void);
void archive_state_free(void *state);

/* Whether a file is named like an archive: ".tar.xz", ".tgz" and the like. */
bool archive_is_named(const char *path);

/* Keeps a file, unless it is empty or a duplicate. Takes ownership of `data`. */
void archive_keep(struct archive_state *state, const char *path, int64_t modified_ms,
		  struct bytes *data);

/* Keeps the useful files of a tar, with `prefix` in front of each name. False with `err` if `data` is no archive. */
bool archive_keep_tar(struct archive_state *state, struct saved_list *list, const char *prefix,
		      const char *data, size_t len, struct error *err);

/* The same for a tar in a file, packed or not. */
bool archive_keep_file(struct archive_state *state, struct saved_list *list, const char *prefix,
		       const char *path, struct error *err);

/* Length of the top directory's name with its "/" if all files are in one, else 0: that directory
 * is no node's. */
size_t archive_top_length(const struct archive_state *state);

/* Adds the documents of all files; ignores the first `top` bytes of each path. Call it only once. */
void archive_add_documents(struct archive_state *state, struct saved_list *list, size_t top);

/* `read` and `read_packed` of struct saved_store. */
bool archive_read_document(void *state, size_t number, struct bytes *out, struct error *err);
bool archive_read_packed(void *state, size_t number, struct bytes *out, struct error *err);
