/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Flattens a problem card into label and text rows for HTML and Markdown. */

#include "report/problems/card_rows.h"

#include "base/same.h"
#include "base/vec.h"
#include "diagnosis/wording/item_impact.h"
#include "report/problems/answers.h"

static void card_rows_add(struct vec *rows, struct card_row row)
{
	if (row.text != NULL || row.command != NULL)
		VEC_PUSH(rows, struct card_row, row);
}

static void card_rows_add_causes(struct vec *rows, const struct answers *answers,
				 const struct observations *observed)
{
	for (size_t i = 0; i < answers->count; i++) {
		const struct answer *answer = &answers->items[i];
		card_rows_add(rows, (struct card_row){ .label = answers_heading(answer->kind),
						       .text = answer->text,
						       .is_answer = true,
						       .is_log = answer->kind == ANSWER_LOG });
	}
	for (size_t i = 0; i < observed->count; i++) {
		const struct observation *one = &observed->items[i];
		card_rows_add(rows, (struct card_row){ .label = one->is_log ? "Log" : "Differs",
						       .text = one->text,
						       .is_log = one->is_log });
	}
}

/* What may be a colleague's planned work says whose, before how to undo it. */
static void card_rows_add_steps(struct vec *rows, const struct problem_card *card,
				struct arena *arena)
{
	const char *step = card->undoes ? "Undo" : "Next";
	const bool leads_on = card->otherwise != NULL && card->otherwise_command != NULL;
	card_rows_add(rows, (struct card_row){ .label = "Cluster", .text = card->cluster });
	card_rows_add(rows, (struct card_row){ .label = "Acknowledged", .text = card->known });
	card_rows_add(rows, (struct card_row){ .label = "By", .text = card->by });
	card_rows_add(rows, (struct card_row){
				    .label = step, .command = card->command, .note = card->note });
	card_rows_add(rows, (struct card_row){
				    .label = step,
				    .text = leads_on ? arena_printf(arena, "%s:", card->otherwise)
						     : card->otherwise,
				    .command = leads_on ? card->otherwise_command : NULL });
}

struct card_rows card_rows_find(const struct world_cluster *wc, const struct item *item,
				bool has_path, int64_t now_ms, struct arena *arena)
{
	struct vec rows = { 0 };
	const struct problem_card card = problem_card_brief(wc, item, now_ms, arena);
	const struct answers answers =
		answers_find(item, &card, &card.statement,
			     has_path ? item_impact_beside_path(item, arena) : card.users, arena);
	struct card_rows all = { .title = item_title_below_headline(item, &card.statement, arena) };
	card_rows_add_causes(&rows, &answers, &card.observed);
	all.causes = rows.count;
	card_rows_add_steps(&rows, &card, arena);
	all.count = rows.count;
	struct card_row *items = vec_give(&rows, sizeof(*items), arena);
	for (size_t i = all.count; i-- > 1;) {
		if (same_text(items[i].label, items[i - 1].label))
			items[i].label = "";
	}
	all.items = items;
	return all;
}
