/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first screen of the help: keys in columns, with two or three words each. */

#pragma once

#include <stdbool.h>

#include "model/world.h"
#include "ui/binding.h"
#include "ui/page.h"

/* Whether the help lists a binding: it has a key, and a read-only console does not refuse it. */
bool help_grid_offers(const struct world *world, enum binding binding);

/* Adds the grid, in as few lines as the page's width allows. The common keys are at the top left. */
void help_grid_add(struct page *page, const struct world *world);
