/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The empty columns between things on a screen, for views and the wall; doc/dev/look.md says when to use which. Between
 * lines it is simpler: one empty line between panes. */

#pragma once

#define SPACE_SIGN    2 /* a sign and the blank after it; texts without a sign begin there, too */
#define SPACE_COLUMNS 2 /* between the columns of a table */
#define SPACE_TILES   1 /* between two tiles */
#define SPACE_BESIDE  3 /* between panes side by side, and short texts in a row */
#define SPACE_MARGIN  2 /* at both sides of the wall, and between its halves */
