/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds processes by name. This reads a file of every process, so it makes few system calls. */

#pragma once

#include "base/vec.h"

struct arena;

/* Lists "PROC/PID", as const char *, for each process that has one of `names` ("a|b"). `proc` is
 * usually "/proc". The kernel cuts a name to 15 characters. Free the list with vec_done(). */
struct vec process_names_find(const char *proc, const char *names, struct arena *arena);
