/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is wrong in a few words, for one line of block letters. */

#pragma once

#include "ui/bigtext.h"

struct arena;
struct item;

/* Chooses the tallest form that names what is broken ("CONTROLLER-1 LOST"), or else one that does
 * not ("NODE LOST"). Never a name alone, and never part of one. False if none fits. */
bool cause_letters_fit(struct bigtext *big, const struct item *item, int width, int height,
		       bool ascii, struct arena *arena);
