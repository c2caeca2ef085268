/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stands in for the outside world: answers each request from a tape, and never with anything that
 * the taped holter got later than now. The linker puts it in front of base/io, so there is one. */

#pragma once

#include <stdio.h>

#include "tapes/tape.h"

/* The on-problem command. It always succeeds. */
#define PLAYER_NOTIFY "notify"

/* The tape is borrowed. `notify` gets that command's input. `trace` gets a line for each request,
 * and may be NULL. */
void player_begin(const struct tape *tape, void (*notify)(const char *input, size_t len),
		  FILE *trace);
void player_end(void);
