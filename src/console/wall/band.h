/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The colored band on top of the wall: the status in a plain line, then the cluster, its status and
 * the age in block letters, and then the cause in the largest ones. */

#pragma once

#include "console/wall/page.h"

/* For the picture's cluster, or for all. Each of them draws from line `y` on, and returns the first
 * line below the band. */
int band_draw(const struct picture *picture, bool flash, struct surface *surface, int y);
int band_draw_of_all(const struct picture *picture, bool flash, struct surface *surface, int y);
