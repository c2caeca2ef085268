/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include "base/bytes.h"
#include "ui/surface.h"

/* What the golden screens of the tests hold: the text, a line " roles", then a letter for the role of
 * each cell; blanks at the ends of lines are left out, and so is the role of ordinary text. Where cells are selected or
 * have changed, a line " looks" follows with a line for each row of such cells: ">" or "*" below them. The caller frees `out`. */
void surface_dump(const struct surface *surface, struct bytes *out);
