/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is wrong, grave first, each with what says so and the next command; consequences are folded under
 * their cause, and what is alike is told by one line, as in the console. Of very many the first are told whole and the others counted by
 * rule. */

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "diagnosis/wording/counted.h"
#include "report/problems/author.h"
#include "report/problems/followed.h"
#include "report/problems/problem_card.h"
#include "report/problems/recovery.h"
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
	sheet_label(sheet, indent, label, indent + LABEL_WIDTH);
	sheet_line(sheet, indent + LABEL_WIDTH, "%s", text);
}

/* "✗ critical  ctl3 is unclean … (for 3 min) · ack by ann until 21:15". No line is broken within the age. */
static void put_line(struct sheet *sheet, const struct problem *problem, int indent, int64_t now_ms)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	char age[48];
	const char *known = problem_card_known(problem, now_ms, arena);
	problem_card_age(problem, now_ms, age, sizeof(age));
	bytes_append_string(&text, problem->text);
	for (const char *p = age; *p != '\0'; p++)
		bytes_append(&text, p > age && *p == ' ' ? "\u00A0" : p,
			     p > age && *p == ' ' ? 2 : 1);
	if (known != NULL)
		bytes_printf(&text, " %s %s", sheet->ascii ? "-" : "·", known);
	sheet_severity(sheet, indent, problem->severity);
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

static void text_put_next(struct sheet *sheet, const struct problem *problem,
			  const struct problem_card *card, struct arena *arena)
{
	text_put_command(sheet, card->step, card->command);
	if (card->otherwise == NULL)
		return;
	put_labelled(sheet, TEXT_MARGIN + 11, card->command == NULL ? card->step : "",
		     problem_otherwise_command(problem) == NULL
			     ? card->otherwise
			     : arena_printf(arena, "%s:", card->otherwise));
	text_put_command(sheet, "", problem_otherwise_command(problem));
}

static void put_whole(struct sheet *sheet, const struct world_cluster *wc, size_t cause,
		      int64_t now_ms, struct arena *arena)
{
	const struct problem *problem = &wc->problems->items[cause];
	const struct problem_card card = problem_card(wc, cause, now_ms, arena);
	const char *recovery = recovery_words(wc, cause, now_ms, arena);
	put_line(sheet, problem, TEXT_MARGIN, now_ms);
	if (card.users != NULL)
		put_labelled(sheet, TEXT_MARGIN + 11, "impact", card.users);
	if (recovery != NULL)
		put_labelled(sheet, TEXT_MARGIN + 11, "now", recovery);
	if (card.why != NULL)
		put_labelled(sheet, TEXT_MARGIN + 11, "why", card.why);
	if (card.differs != NULL)
		put_labelled(sheet, TEXT_MARGIN + 11, "differs", card.differs);
	if (problem->severity < SEVERITY_UNKNOWN)
		return; /* worth knowing, and no more */
	put_labelled(sheet, TEXT_MARGIN + 11, "evidence",
		     arena_printf(arena, "%s [%s]",
				  problem->evidence == NULL ? "" : problem->evidence,
				  problem->code));
	if (card.by != NULL)
		text_put_author(sheet, author_find(wc, cause, arena), arena);
	text_put_next(sheet, problem, &card, arena);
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

static void put_heading(struct sheet *sheet, const struct problems *problems)
{
	struct bytes text = { 0 };
	counted_problems(&text, problems, NULL);
	if (text.len == 0 && problems->count > 0)
		sheet_heading(sheet, "Notices: %zu", problems->lines[SEVERITY_INFO]);
	else
		sheet_heading(sheet, "Problems: %s", text.len > 0 ? text.data : "none");
	bytes_done(&text);
}

/* A problem with its consequences, from `cause` up to `end`. */
static void put_family(struct sheet *sheet, const struct world_cluster *wc, size_t cause,
		       size_t end, int64_t now_ms, struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct code_counts more = { 0 };
	put_whole(sheet, wc, cause, now_ms, arena);
	for (size_t i = cause + 1, shown = 0; i < end; i++) {
		if (followed_is_folded(problems, i))
			continue;
		if (shown++ < CONSEQUENCES_WHOLE)
			put_line(sheet, &problems->items[i], TEXT_MARGIN + 11, now_ms);
		else
			count_code(&more, problems->items[i].code);
	}
	put_counts(sheet, &more, TEXT_MARGIN + 13);
}

/* What was not looked for, so that nobody takes it for absent. */
static void put_skipped(struct sheet *sheet, const struct problems *problems)
{
	struct bytes text = { 0 };
	if (problems->skipped_count == 0)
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

/* Prints one line for a group of similar problems, with their subjects, since a report cannot be expanded. Marks them in `told`. */
static void text_problems_put_group(struct sheet *sheet, const struct problems *problems,
				    size_t cause, const char *words, bool *told)
{
	const struct problem *problem = &problems->items[cause];
	size_t count = problem_group_size(problems, cause);
	size_t at = cause;
	struct code_counts follow = { 0 };
	struct bytes names = { 0 };
	for (size_t i = 0; i < count; i++, at = problem_group_next(problems, at)) {
		told[at] = true;
		if (i < GROUP_LISTED_MAX)
			bytes_printf(&names, "%s%s", i > 0 ? " " : "", problems->items[at].subject);
		count_family(problems, at + 1, problem_effects_end(problems, at), &follow);
	}
	if (count > GROUP_LISTED_MAX)
		bytes_printf(&names, " and %zu more", count - GROUP_LISTED_MAX);
	bytes_printf(&names, " [%s]", problem->code);
	sheet_severity(sheet, TEXT_MARGIN, problem->severity);
	sheet_line(sheet, TEXT_MARGIN + 11, "%s", words);
	put_labelled(sheet, TEXT_MARGIN + 11, "affects", names.data);
	if (cause == 0 && problems->users != NULL)
		put_labelled(sheet, TEXT_MARGIN + 11, "impact", problems->users);
	text_put_command(sheet, "next", problem_command(problem));
	put_counts(sheet, &follow, TEXT_MARGIN + 13);
	bytes_done(&names);
}

static void put_all(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms,
		    struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct code_counts causes = { 0 };
	struct code_counts more = { 0 };
	bool *told = arena_array(arena, problems->count, sizeof(*told));
	size_t whole = 0;
	size_t end;
	for (size_t i = 0; i < problems->count; i = end) {
		end = problem_effects_end(problems, i);
		if (told[i])
			continue;
		const char *words = whole < CAUSES_WHOLE ? problem_group_words(problems, i) : NULL;
		if (words != NULL) {
			text_problems_put_group(sheet, problems, i, words, told);
			whole++;
		} else if (whole < CAUSES_WHOLE &&
			   count_code(&causes, problems->items[i].code) <= SAME_RULE_WHOLE) {
			put_family(sheet, wc, i, end, now_ms, arena);
			whole++;
		} else {
			count_family(problems, i, end, &more);
		}
	}
	put_counts(sheet, &more, TEXT_MARGIN);
}

void text_problems(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms)
{
	if (wc->problems == NULL)
		return;
	struct arena *arena = arena_new();
	put_heading(sheet, wc->problems);
	put_all(sheet, wc, now_ms, arena);
	put_skipped(sheet, wc->problems);
	arena_free(arena);
}
