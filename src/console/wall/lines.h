/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The plain lines of a cluster's front page. A sentence that lacks room loses whole parts, and a
 * command is shown whole or not at all. */

#pragma once

#include "console/wall/page.h"
#include "console/wall/state.h"
#include "ui/page.h"

/* What the band is about: the problem with its age, impact and next step, and
 * what holter cannot read. The next step and the longer forms need `lines` to spare. */
void wall_lines_add_lead(struct page *page, const struct wall_state *state,
			 const struct picture *picture, int lines);

/* The other problems, or else the incidents that are over, in at most so many more lines. Those
 * that do not fit have the picture's next round. */
void wall_lines_add_others(struct page *page, const struct wall_state *state,
			   const struct picture *picture, int lines);
