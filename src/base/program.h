/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds this program's own directory, and other programs. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct bytes;

/* Finds out whether this is a copy that brings its own libraries. Call it first. */
void program_begin(void);

/* The file by which this program is started again, or NULL where nothing tells. */
const char *program_self(void);

/* The same for a child of this process, and still this version after an upgrade. */
const char *program_running_file(void);

/* How the user starts holter with sudo, whose PATH may lack its directory. It is "sudo holter" until
 * the first function has been called. */
void program_note_sudo_command(void);
const char *program_sudo_command(void);

/* For holter-reader, which runs from memory or a temporary file: nothing beside that file can be
 * trusted, so program_self() is NULL from now on. */
void program_set_standalone(void);
bool program_is_standalone(void);

/* The path of holter-reader for a node whose `uname -m` is `machine`, or NULL if there is none.
 * The file can be compressed. */
const char *program_find_reader(const char *machine, struct arena *arena);

/* Copies `count` words and a list that ends with NULL into one such list. */
const char *const *program_join_arguments(const char *const *first, size_t count,
					  const char *const *more, struct arena *arena);

/* The directory of a copy that brings its own libraries, themes and tools (scripts/package static);
 * NULL: it is installed as usual. */
const char *program_bundle(void);

/* Appends the path of a directory of holter's own data, such as "themes". It stands beside a
 * program that is not installed. */
void program_data_folder(struct bytes *path, const char *name);

/* Adds /usr/local/sbin, /usr/sbin and /sbin to the end of PATH where they are missing: a cluster's
 * tools are there, and an ordinary user's PATH on Debian is without them. Behind them come the
 * tools that a copy brings itself. First comes the directory that has holter-sudo under the name of
 * sudo, if the helpers are installed. Call it once, before anything is started. */
void program_search_sbin(void);

/* The path of the first executable file of this name on PATH, or NULL. */
const char *program_find(const char *name, struct arena *arena);

/* Whether an executable file of this name is on PATH. */
bool program_is_installed(const char *name);
