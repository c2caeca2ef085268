/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A private directory for copies of a CIB, which hold fencing passwords, and for sockets of ssh's: mode 0700, in
 * $XDG_RUNTIME_DIR where that is usable, else /dev/shm, else /tmp. Its owner holds a lock on it for its life, so that what
 * a killed process left behind is known by its missing lock, whatever became of its process id. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;
struct folder;

/* Removes what dead processes of this user left behind, then makes a new directory. */
struct folder *folder_new(struct error *err);

/* Whether its path still leads to it, and it is still private. logind removes the runtime directory
 * when the user's last session ends. False for NULL. */
bool private_folder_is_intact(const struct folder *folder);

/* Unless `*folder` is intact, replaces it with an empty one, which has another path. */
bool private_folder_renew(struct folder **folder, struct error *err);

/* Removes the directory with the files in it. NULL is fine. */
void folder_free(struct folder *folder);

/* Removes all directories of this process, which ends: safe in a signal handler. */
void folder_abandon_all(void);

/* Its absolute path, valid until folder_free(). */
const char *folder_path(const struct folder *folder);

/* The path of a file in it. The caller frees. */
char *folder_file(const struct folder *folder, const char *name);

/* Replaces a file whole (mode 0600): a reader sees the old one or the new one. */
bool folder_write(const struct folder *folder, const char *name, const char *data, size_t len,
		  struct error *err);

/* Appends a file's bytes to `out`; more than `max` is an error. */
bool folder_read(const struct folder *folder, const char *name, size_t max, struct bytes *out,
		 struct error *err);

/* Removes a file; one that is not there is fine. */
void folder_remove(const struct folder *folder, const char *name);

/* Removes the directories of dead processes of this user in `base`. Returns how many. */
size_t folder_sweep(const char *base);
