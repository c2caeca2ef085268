/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For programs that run `holter serve` inside themselves, without its HTTP server. They are linked
 * with $(headless_wraps), and provide the main loop. */

#pragma once

#include <stdio.h>

#include "model/world.h"

int holter_main(int argc, char **argv);

/* Creates a temporary directory, and points the XDG variables at subdirectories with their names. */
const char *headless_make_home(struct arena *arena);
void headless_remove_home(const char *home);

/* Lets the next `serve` keep what it watches, and start with that, as a console does. */
void headless_keep_history(void);

/* Returns the standard output, and discards what holter prints from now on. */
FILE *headless_take_output(void);

/* Gets what holter shows. Returns false until each source has responded or failed once. */
bool headless_look(struct world *world);
