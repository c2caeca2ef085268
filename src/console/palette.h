/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The palette: a line for commands, views and entities by name, with the matches above it. */

#pragma once

struct screen;

/* Opens the palette with the beginning of a line. */
void palette_open(struct screen *screen, const char *line);
