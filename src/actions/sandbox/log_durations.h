/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the durations in Pacemaker's log (actions/interruption/logged.h) on the host of a source. */

#pragma once

#include <stdbool.h>

struct durations;
struct io;
struct log_durations;
struct source;

/* Reads nothing yet. NULL if the source has no log. `durations` is borrowed. */
struct log_durations *log_durations_new(struct io *io, const struct source *source,
					struct durations *durations);

/* The first call begins to read. True until that is over, successfully or not: then `done` is called. False for NULL. */
bool log_durations_await(struct log_durations *log, void (*done)(void *user), void *user);

void log_durations_free(struct log_durations *log); /* NULL is fine */
