/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Work that takes longer than a turn of the loop may. It is done in slices, each of which has the place of a piece
 * of data in a turn (base/io/wait.h), so that a key waits for one turn of both together. */

#pragma once

#include <stdint.h>

struct io;
struct work;

/* For io_new() and io_free(): one descriptor that is ready while there is work, so that none is wanted later, when
 * there may be none. */
void work_init(struct io *io);
void work_done(struct io *io);

/* Calls `slice` from the loop again and again, each time to work for about so long, until it is ended. All works take
 * turns. */
struct work *work_begin(struct io *io, void (*slice)(void *user, int64_t budget_us), void *user);

/* Calls no further slice; one may call this itself. NULL is fine. Before io_free(). */
void work_end(struct work *work);
