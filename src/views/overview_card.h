/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lays out one incident or notice of the overview, as a line or as a card. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/world.h"
#include "ui/page.h"

#define OVERVIEW_CARD_INDENT 2 /* of a title, which has its sign in front */
#define OVERVIEW_CARD_LINES \
	9 /* at most, unless its title, impact, reason and first step need more */

struct overview_card {
	const struct world_cluster *wc;
	struct item item;
	int64_t now_ms;
	enum role title_role;
	bool is_selected;
	bool ascii;
};

/* "✗ ctl3 is UNCLEAN (for 3m) (+2 effects)", where `folded` is the number of effects. */
void overview_card_add_line(struct page *page, const struct overview_card *card, int indent,
			    size_t folded);

/* What is wrong, who is affected, why, and what to do. It gives up its extras to fit in `lines`. */
void overview_card_add(struct page *page, const struct overview_card *card, int lines);

/* The line of a notice, and below it the action that owns it, if there is one. */
void overview_card_add_notice(struct page *page, const struct overview_card *card, size_t folded);
