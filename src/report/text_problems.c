/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The incidents and notices, each with what says so and the next command; consequences are folded under
 * their cause, and what is alike is told by one line, as in the console. Of very many the first are told whole and the others counted by
 * rule. */

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/login.h"
#include "diagnosis/wording/sentence.h"
#include "report/problems/answers.h"
#include "report/problems/author.h"
#include "report/problems/effect_lines.h"
#include "report/problems/problem_card.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"
#include "report/text_sections.h"
#include "report/text_table.h"

#define CAUSES_WHOLE       40
#define SAME_RULE_WHOLE    4
#define CONSEQUENCES_WHOLE 8
#define GROUP_LISTED_MAX   60 /* subjects of a group of problems */

#define LABEL_WIDTH 9

static void put_labelled(struct sheet *sheet, int indent, const char *label, const char *text)
{
	if (text == NULL)
		return;
	sheet_label(sheet, indent, label, indent + LABEL_WIDTH);
	sheet_line(sheet, indent + LABEL_WIDTH, "%s", text);
}

/* "✗ critical  ctl3 is unclean … (for 3 min) · ack by ann until 21:15". No line is broken within the age. */
static void put_line(struct sheet *sheet, const struct item *item, const char *words, int indent,
		     int64_t now_ms)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	char age[48];
	const char *known = problem_card_known(item, now_ms, arena);
	age_note(item->age, now_ms, age, sizeof(age));
	bytes_append_string(&text, words);
	for (const char *p = age; *p != '\0'; p++)
		bytes_append(&text, p > age && *p == ' ' ? "\u00A0" : p,
			     p > age && *p == ' ' ? 2 : 1);
	if (known != NULL)
		bytes_printf(&text, " %s %s", sheet->ascii ? "-" : "·", known);
	sheet_severity(sheet, indent, item->severity);
	sheet_line(sheet, indent + 11, "%s", text.data);
	bytes_done(&text);
	arena_free(arena);
}

/* A command has a line of its own, so that it can be copied. */
static void text_put_command(struct sheet *sheet, const char *label, const char *command)
{
	if (command == NULL)
		return;
	sheet_label(sheet, TEXT_MARGIN + 11, label, TEXT_MARGIN + 11 + LABEL_WIDTH);
	sheet_command(sheet, command);
}

static void text_put_author(struct sheet *sheet, struct author author, struct arena *arena)
{
	put_labelled(sheet, TEXT_MARGIN + 11, "by",
		     author.command == NULL ? author.words
					    : arena_printf(arena, "%s:", author.words));
	text_put_command(sheet, "", author.command);
}

static void text_put_next(struct sheet *sheet, const struct problem_card *card, struct arena *arena)
{
	text_put_command(sheet, card->step, card->command);
	if (card->otherwise == NULL)
		return;
	put_labelled(sheet, TEXT_MARGIN + 11, card->command == NULL ? card->step : "",
		     card->otherwise_command == NULL ? card->otherwise
						     : arena_printf(arena, "%s:", card->otherwise));
	text_put_command(sheet, "", card->otherwise_command);
}

/* Lists the subjects of a line for several problems, since a report cannot be expanded. */
static void text_problems_put_group(struct sheet *sheet, const struct item *item)
{
	struct bytes names = { 0 };
	size_t count = 0;
	ITEM_FOREACH_ROOT (root, item) {
		if (item_covers(item, root) && count++ < GROUP_LISTED_MAX)
			bytes_printf(&names, "%s ", item->problems->items[root].subject);
	}
	if (count > GROUP_LISTED_MAX)
		bytes_printf(&names, "and %zu more ", count - GROUP_LISTED_MAX);
	bytes_printf(&names, "[%s]", item->cause->code);
	put_labelled(sheet, TEXT_MARGIN + 11, "affects", names.data);
	bytes_done(&names);
}

static void put_whole(struct sheet *sheet, const struct world_cluster *wc, const struct item *item,
		      int64_t now_ms, struct arena *arena)
{
	const struct problem_card card = problem_card_brief(wc, item, now_ms, arena);
	const struct answers answers =
		answers_find(item, &card, &card.statement, card.users, arena);
	put_line(sheet, item, sentence_head(&card.statement, arena), TEXT_MARGIN, now_ms);
	if (item_is_group(item))
		text_problems_put_group(sheet, item);
	for (size_t i = 0; i < answers.count; i++)
		put_labelled(sheet, TEXT_MARGIN + 11, answers_label(&answers, i),
			     answers.items[i].text);
	for (size_t i = 0; i < card.observed.count; i++)
		put_labelled(sheet, TEXT_MARGIN + 11, observations_label(&card.observed, i),
			     card.observed.items[i].text);
	put_labelled(sheet, TEXT_MARGIN + 11, "cluster", card.cluster);
	if (item->severity < SEVERITY_UNKNOWN) {
		/* It is worth knowing, but needs no step. */
		put_labelled(sheet, TEXT_MARGIN + 11, "by", author_owner(wc, item->lead, arena));
		return;
	}
	if (card.by != NULL)
		text_put_author(sheet, author_find(wc, item->lead, arena), arena);
	text_put_next(sheet, &card, arena);
	if (item->is_current && !item_is_group(item))
		put_labelled(sheet, TEXT_MARGIN + 11, "evidence",
			     arena_printf(arena, "%s [%s]", text_or(item->cause->evidence, ""),
					  item->cause->code));
}

/* More rules than there are; what is beyond counts with the last. */
#define CODES_MAX 128

/* Problems by rule. */
struct code_counts {
	struct {
		const char *code;
		size_t count;
	} of[CODES_MAX];
	size_t used;
	size_t total;
};

/* Counts a problem; returns how many of its rule there are now. */
static size_t count_code(struct code_counts *counts, const char *code)
{
	size_t i = 0;
	while (i < counts->used && strcmp(counts->of[i].code, code) != 0)
		i++;
	if (i == CODES_MAX)
		i--;
	else if (i == counts->used)
		counts->of[counts->used++].code = code;
	counts->total++;
	return ++counts->of[i].count;
}

/* A line that says how many more there are. */
static void put_counts(struct sheet *sheet, const struct code_counts *counts, int indent)
{
	struct bytes text = { 0 };
	if (counts->total == 0)
		return;
	bytes_printf(&text, "and %zu more:", counts->total);
	for (size_t i = 0; i < counts->used; i++)
		bytes_printf(&text, "%s %zu %s", i > 0 ? "," : "", counts->of[i].count,
			     counts->of[i].code);
	sheet_line(sheet, indent, "%s", text.data);
	bytes_done(&text);
}

static void put_heading(struct sheet *sheet, const struct problems *problems, struct arena *arena)
{
	const char *counts = item_counts(problems, NULL, arena);
	if (counts[0] == '\0' && item_first(problems).cause != NULL)
		sheet_heading(sheet, "Notices: %zu", problems->lines[SEVERITY_INFO]);
	else
		sheet_heading(sheet, "Problems: %s", text_if_empty(counts, "none"));
}

/* An item with its other roots and all effects. Those of a line for several are only counted. */
static void put_family(struct sheet *sheet, const struct world_cluster *wc, const struct item *item,
		       int64_t now_ms, struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct code_counts more = { 0 };
	size_t shown = 0;
	put_whole(sheet, wc, item, now_ms, arena);
	ITEM_FOREACH_ROOT (root, item) {
		const bool is_counted = item_is_group(item) && item_covers(item, root);
		const size_t end = problem_effects_end(problems, root);
		for (size_t i = effect_lines_begin(item, root); i < end; i++) {
			const struct item effect = item_of_problem(problems, i);
			if (effect_lines_is_folded(problems, i))
				continue;
			if (!is_counted && shown++ < CONSEQUENCES_WHOLE)
				put_line(sheet, &effect,
					 sentence_alert(&effect.cause->statement, NULL, arena),
					 TEXT_MARGIN + 11, now_ms);
			else
				count_code(&more, effect.cause->code);
		}
	}
	put_counts(sheet, &more, TEXT_MARGIN + 13);
}

void text_problems_put_skipped(struct sheet *sheet, const struct problems *problems)
{
	struct bytes text = { 0 };
	if (problems == NULL || problems->skipped_count == 0)
		return;
	bytes_append_string(&text, "checks skipped in this snapshot:");
	for (size_t i = 0; i < problems->skipped_count; i++) {
		const char *sep = i > 0 ? "," : "";
		if (problems->uncounted == 0 || i != problems->uncounted_first) {
			bytes_printf(&text, "%s %s", sep, problems->skipped[i]);
			continue;
		}
		bytes_printf(&text, "%s HAProxy client errors (needs two samples)", sep);
		i += problems->uncounted - 1;
	}
	sheet_line(sheet, TEXT_MARGIN, "%s", text.data);
	bytes_done(&text);
}

/* Counts what is told by no line of its own. */
static void count_family(const struct problems *problems, size_t first, size_t end,
			 struct code_counts *more)
{
	for (size_t i = first; i < end; i++)
		count_code(more, problems->items[i].code);
}

static void put_all(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms,
		    struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct code_counts causes = { 0 };
	struct code_counts more = { 0 };
	size_t whole = 0;
	ITEM_FOREACH (item, problems) {
		if (whole < CAUSES_WHOLE &&
		    (item_is_group(&item) ||
		     count_code(&causes, item.cause->code) <= SAME_RULE_WHOLE)) {
			put_family(sheet, wc, &item, now_ms, arena);
			whole++;
			continue;
		}
		ITEM_FOREACH_ROOT (root, &item)
			count_family(problems, root, problem_effects_end(problems, root), &more);
	}
	put_counts(sheet, &more, TEXT_MARGIN);
}

void text_problems(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms)
{
	if (wc->problems == NULL)
		return;
	struct arena *arena = arena_new();
	const struct item first = item_first(wc->problems);
	if (first.cause != NULL || login_find_gap(wc->problems, NULL).total == NULL)
		put_heading(sheet, wc->problems, arena);
	if (verdict_sole_cause(wc) == NULL)
		put_all(sheet, wc, now_ms, arena);
	else if (first.cause != NULL)
		put_whole(sheet, wc, &first, now_ms, arena);
	arena_free(arena);
}
