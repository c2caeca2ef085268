/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The wall display: a board with the clusters on a terminal. It cannot act: its I/O engine refuses to, and no code
 * that would is called here. */

#pragma once

struct settings;
struct simulation;

/* holter wall; `simulation` may be NULL. Exit status: 0 left by the person, 1 unusable terminal, 128 + the signal that ended it (SIGHUP
 * where the terminal went away). */
int wall_show(const struct settings *settings, const struct simulation *simulation);
