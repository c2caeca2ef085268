/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws a messy story: chapters of faults and actions, with healthy time between them. */

#pragma once

#include "stories/story.h"

/* With PLOT_COUNT, the seed picks the plots. Otherwise there is one chapter, of that plot. */
struct story plot_make_story(uint64_t seed, enum story_plot plot);

const char *plot_word(enum story_plot plot);
bool plot_parse(const char *word, enum story_plot *plot);
