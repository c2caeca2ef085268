/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is on the wall: pages in turn, the alarm, the keys. Knows no terminal and no loop: it draws a surface and
 * says what the program has to do. Nothing of it can act on a cluster. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/attr.h"
#include "model/world.h"
#include "ui/key.h"
#include "ui/surface.h"

/* Below this size only a line that says so is drawn. */
#define BOARD_MIN_WIDTH  60
#define BOARD_MIN_HEIGHT 16

struct board;

struct board_options {
	int64_t page_ms; /* how long each page is shown; 0: until a key */
	bool flash; /* the verdict flashes for something critical that is new */
	bool ascii;
};

/* What a key asks of the program. The board is to be drawn again after each. */
enum board_action {
	BOARD_NOTHING = 0,
	BOARD_QUIT,
	BOARD_REFRESH, /* read all sources now */
	BOARD_NEXT_THEME,
};

/* The caller frees it. */
struct board *board_new(const struct board_options *options, int width, int height);
void board_free(struct board *board); /* NULL is fine */

void board_resize(struct board *board, int width, int height);

/* Draws the world; `now_ms` is a clock that never steps. The surface is the board's. `rings` is set where something
 * critical is new since the last frame. */
const struct surface *board_draw(struct board *board, const struct world *world, int64_t now_ms,
				 bool *rings);

enum board_action board_key(struct board *board, const struct world *world, const struct key *key,
			    int64_t now_ms);

/* Says something on the key line for some seconds, or until a key. */
void board_message(struct board *board, int64_t now_ms, const char *fmt, ...) PRINTF_LIKE(3, 4);
