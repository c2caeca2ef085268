/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is to be known of a cluster at a glance: the facts, a line or more each. */

#include "base/arena.h"
#include "report/tables/facts.h"
#include "report/text_sections.h"
#include "report/text_table.h"

#define LABEL_WIDTH 12

void text_overview(struct sheet *sheet, const struct world_cluster *wc)
{
	struct fact facts[FACTS_MAX];
	struct arena *arena = arena_new();
	size_t count = facts_make(wc, arena, facts);
	if (count > 0)
		sheet_end(sheet);
	for (size_t i = 0; i < count; i++) {
		sheet_to(sheet, TEXT_MARGIN);
		sheet_cell(sheet, facts[i].label, LABEL_WIDTH, ALIGN_LEFT);
		sheet_line(sheet, TEXT_MARGIN + LABEL_WIDTH, "%s", facts[i].text);
	}
	arena_free(arena);
}
