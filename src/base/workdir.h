/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A process in a directory keeps its file system busy, and the Filesystem agent kills it to unmount.
 * So a lasting holter moves to "/", and remembers where the user's relative paths lead. */

#pragma once

struct arena;

/* Does nothing on the root file system. */
void workdir_leave(void);

/* These go back, as for the start of a user's command, and leave again. Both do nothing unless
 * workdir_leave() has moved. The first stays in "/" if the directory is gone. Visits can nest. */
void workdir_visit(void);
void workdir_end_visit(void);

/* Makes a relative path absolute after workdir_leave(). "" and "-" stay as they are. */
const char *workdir_resolve(const char *path, struct arena *arena);
