/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A problem's card as labeled rows, for a web page or a ticket. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/world.h"

struct card_row {
	const char *label; /* "Impact"; "" if the row continues the one before */
	const char *text; /* or NULL */
	const char *command; /* follows the text; or NULL */
	const char *note; /* on the command: "if unintended"; or NULL */
	bool is_answer; /* holter's own sentence about the problem's subjects */
	bool is_log; /* a daemon's words */
};

struct card_rows {
	const char *title; /* what the problem's own statement adds to its headline, or "" */
	const struct card_row *items;
	size_t count;
	size_t causes; /* the first so many say who is affected and why; the others, what is done */
};

/* With `has_path`, the impact leaves out what the path of the item's service shows. */
struct card_rows card_rows_find(const struct world_cluster *wc, const struct item *item,
				bool has_path, int64_t now_ms, struct arena *arena);
