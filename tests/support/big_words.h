/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the block letters of a surface back, dot by dot. */

#pragma once

#include "base/arena.h"
#include "ui/surface.h"

/* One line for each row of block letters: "\nLAB | CRITICAL\nNODE3 LOST\n". A gap that is wider than
 * a blank is " | ", and what is no whole letter is "~". */
const char *big_words_read(const struct surface *surface, struct arena *arena);
