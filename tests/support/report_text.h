/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports in memory, and what holds for each of them. */

#pragma once

#include <stdbool.h>

#include "model/world.h"

/* What a format writes; the caller frees. */
char *report_text(const struct world *world, const char *format);

/* Fails the running cmocka test where a text report has a line of more than 80 columns that is no command, or one with blanks at
 * its end, or what must not reach a terminal, or with `ascii` anything else than ASCII. */
void report_check_lines(const char *text, bool ascii);
