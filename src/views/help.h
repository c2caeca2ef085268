/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the console passes to the help view. */

#pragma once

struct view;

/* Shows the first line again, with the keys of the view that the user comes from. */
void help_open_from(void *state, const struct view *view);
