/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The console's back and forward navigation history. */

#include "console/trail.h"

#include <stdlib.h>
#include <string.h>

void trail_init(struct trail *trail, size_t view)
{
	*trail = (struct trail){ .count = 1 };
	trail->items[0].view = view;
}

static void trail_forget(struct trail *trail, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++)
		free(trail->items[i].row);
}

void trail_done(struct trail *trail)
{
	trail_forget(trail, 0, trail->count);
	*trail = (struct trail){ 0 };
}

struct trail_entry *trail_here(struct trail *trail)
{
	return &trail->items[trail->at];
}

bool trail_go(struct trail *trail, size_t view, const struct subject *subject)
{
	const struct trail_entry *here = trail_here(trail);
	if (here->view == view && subject_is_same(&here->subject, subject))
		return false;
	trail_forget(trail, trail->at + 1, trail->count);
	trail->count = trail->at + 1;
	if (trail->count == TRAIL_MAX) {
		trail_forget(trail, 0, 1);
		trail->count--;
		memmove(trail->items, trail->items + 1, trail->count * sizeof(trail->items[0]));
	}
	trail->at = trail->count++;
	trail->items[trail->at] = (struct trail_entry){ .view = view, .subject = *subject };
	trail->opened++;
	return true;
}

bool trail_back(struct trail *trail)
{
	if (trail->at == 0)
		return false;
	trail->at--;
	trail->opened++;
	return true;
}

bool trail_forward(struct trail *trail)
{
	if (trail->at + 1 == trail->count)
		return false;
	trail->at++;
	trail->opened++;
	return true;
}
