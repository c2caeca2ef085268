/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Flushes files to the disk. If it is busy that takes up to some tenths of a second, so a thread does it while the sources are read. */

#pragma once

#include <stdbool.h>

struct syncer;

struct syncer *syncer_new(void);

/* Waits until all is done. NULL is fine. */
void syncer_free(struct syncer *syncer);

/* Flushes the present content of a file or directory; `fd` may be closed after the call. False if
 * the disk is too far behind: try again later. */
bool syncer_flush(struct syncer *syncer, int fd);

/* Returns the errno of a failed flush, once; 0: there was none. */
int syncer_failure(struct syncer *syncer);
