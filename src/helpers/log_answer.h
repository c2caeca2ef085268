/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Answers a question for the lines of a log (model/units/service_wire.h). */

#pragma once

#include <stdint.h>

struct arena;

/* `command` is from log_search_encode(). `until_ms` 0: until now. Prints nothing if the command is
 * invalid, or the user may not read that log. */
void log_answer_print(const char *command, int64_t from_ms, int64_t until_ms, struct arena *arena);
