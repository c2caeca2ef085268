/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The content of the terminal: the frame around the views, the current view, and the handling of keys. It knows neither the terminal nor
 * the loop: it draws a surface, and returns what the program has to do. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "console/screen_state.h"
#include "model/world.h"
#include "ui/key.h"
#include "ui/surface.h"

struct actor;
struct screen;

/* Returns a screen that shows the first view. The caller frees it. */
struct screen *screen_new(int width, int height, bool ascii);
void screen_free(struct screen *screen); /* NULL is fine */

void screen_resize(struct screen *screen, int width, int height);

/* Draws the world. The surface is the screen's. */
const struct surface *screen_draw(struct screen *screen, const struct world *world);

enum screen_action screen_key(struct screen *screen, const struct world *world,
			      const struct key *key);

/* The request of the last key: the name of a theme, the index of a cluster, a text to copy, a moment of the past. */
const char *screen_wanted_theme(const struct screen *screen);
size_t screen_wanted_cluster(const struct screen *screen);
const char *screen_wanted_text(const struct screen *screen);
enum past_seek screen_wanted_moment(const struct screen *screen, int64_t *ms);

/* Sets the actor, which is borrowed; NULL: none, and the keys for actions do nothing. */
void screen_set_actor(struct screen *screen, const struct actor *actor);
