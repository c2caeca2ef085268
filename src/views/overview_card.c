/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lays out a problem on the overview, and trims its card to the available lines. */

#include "views/overview_card.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"
#include "report/problems/answers.h"
#include "report/problems/author.h"
#include "report/problems/effect_lines.h"
#include "report/problems/problem_card.h"
#include "report/tables/words.h"
#include "views/parts.h"
#include "views/path_row.h"

#define LABEL_INDENT 2
#define TEXT_INDENT  11
/* The point of a log record is often at its end, so it wraps. */
#define FIRST_OBSERVED_LINES 3
#define OBSERVED_LINES       2

/* What a card leaves out to fit. Each includes the ones before it. */
enum overview_saving {
	SAVING_NONE = 0,
	SAVING_THIRD_OBSERVED,
	SAVING_PATH,
	SAVING_SECOND_OBSERVED,
	SAVING_SECOND_STEP,
	SAVING_ACTIVITY,
	SAVING_PAST_OUTAGE,
	SAVING_LONG_OBSERVED, /* the first one gets no more lines than the others did */
	SAVING_LONG_ANSWER,
	SAVING_OBSERVED, /* only if the log line that explains it is among the answers */
	SAVING_COUNT
};

/* Returns whether the line has all of the statement. If answers follow, they have the reason. */
static bool overview_card_add_title(struct page *page, const struct overview_card *card,
				    const struct statement *statement, int indent, size_t folded,
				    bool has_answers)
{
	const struct item *item = &card->item;
	const enum mark mark = mark_of_severity(item->severity);
	struct arena *arena = arena_new();
	const char *age = AGE_NOTE(item->age, card->now_ms);
	const char *follow = effect_lines_note(folded, arena);
	const char *known = problem_card_known(item, card->now_ms, arena);
	const char *whole = sentence_whole(statement, arena);
	const int room = page->width - indent - text_width(follow) - text_width(age);
	/* What is critical stands out alone. Only an incident must show its age. */
	const int spare = item->incident == NULL ? text_width(age) : 0;
	const bool is_whole = text_width(whole) <= room + spare &&
			      item->severity < SEVERITY_CRITICAL &&
			      !(has_answers && text_or(statement->reason, "")[0] != '\0');
	const char *text = is_whole ? whole : sentence_head_within(statement, room, arena);
	/* The line would end in "(for 17", or break there. */
	const bool has_age =
		text_width(text) <= room || (!page->cut && text_width(text) > page->width - indent);
	page_pair(page, role_of_sign(mark), indent - 2, mark_glyph(mark, card->ascii),
		  card->title_role, indent,
		  arena_printf(arena, "%s%s%s%s", text, has_age ? age : "", follow,
			       arena_prefixed(arena, " · ", known)));
	arena_free(arena);
	return is_whole;
}

void overview_card_add_line(struct page *page, const struct overview_card *card, int indent,
			    size_t folded)
{
	const struct statement statement = item_statement(&card->item);
	overview_card_add_title(page, card, &statement, indent, folded, false);
}

/* A command that wraps gets the shell's backslashes, so that it can be copied. */
static void overview_card_put_command(struct page *page, const char *label, enum role role,
				      const char *command)
{
	const bool cut = page->cut;
	page_cut(page, true);
	page_pair(page, ROLE_DIM, LABEL_INDENT, label, role, TEXT_INDENT, command);
	page_cut(page, cut);
}

/* A note without room behind the command stands above it, so that a condition is read in time. */
static void overview_card_add_command(struct page *page, const struct problem_card *card,
				      enum role role, struct arena *arena)
{
	const size_t line = page->count;
	overview_card_put_command(page, card->step, role, card->command);
	const size_t end = page->count;
	if (card->note != NULL)
		page_tail(page, ROLE_DIM, arena_printf(arena, "(%s)", card->note));
	if (page->count == end)
		return;
	page_drop(page, line);
	page_pair(page, ROLE_DIM, LABEL_INDENT, card->step, ROLE_TEXT, TEXT_INDENT,
		  arena_printf(arena, card->undoes ? "%s:" : "(%s)", card->note));
	overview_card_put_command(page, "", role, card->command);
}

/* What else an operator can do, or all that there is to do. */
static void overview_card_add_otherwise(struct page *page, const struct problem_card *card,
					struct arena *arena)
{
	const char *command = card->otherwise_command;
	const char *whole = command == NULL
				    ? card->otherwise
				    : arena_printf(arena, "%s: %s", card->otherwise, command);
	const bool fits = command == NULL || text_width(whole) <= page->width - TEXT_INDENT;
	const bool cut = page->cut;
	/* Below half of its condition, the command would look like the first step. */
	page_cut(page, cut && (fits || card->command != NULL));
	page_pair(page, ROLE_DIM, LABEL_INDENT, card->command == NULL ? card->step : "", ROLE_TEXT,
		  TEXT_INDENT, fits ? whole : arena_printf(arena, "%s:", card->otherwise));
	page_cut(page, cut);
	if (!fits)
		overview_card_put_command(page, "", ROLE_KEY, command);
}

static void overview_card_add_answer(struct page *page, const char *label, enum role role,
				     const char *text)
{
	if (text != NULL)
		page_pair(page, ROLE_DIM, LABEL_INDENT, label, role, TEXT_INDENT, text);
}

/* Who is affected, and why. These wrap even on a page that cuts its lines. */
static void overview_card_add_why(struct page *page, const struct answers *answers,
				  const struct observations *observed, enum overview_saving saving)
{
	const bool cut = page->cut;
	enum answer_kind last = ANSWER_IMPACT;
	page_cut(page, false);
	for (size_t i = 0; i < answers->count; i++) {
		const size_t end = page->count + FIRST_OBSERVED_LINES;
		last = answers->items[i].kind;
		overview_card_add_answer(page, answers_label(answers, i),
					 last == ANSWER_IMPACT ? ROLE_STRONG : ROLE_TEXT,
					 answers->items[i].text);
		if (saving >= SAVING_LONG_ANSWER)
			page_limit(page, end);
	}
	const size_t count = saving >= SAVING_OBSERVED && last == ANSWER_LOG ? 0 : observed->count;
	for (size_t i = 0; i < count; i++) {
		const bool is_long = i == 0 && saving < SAVING_LONG_OBSERVED;
		const size_t end = page->count + (is_long ? FIRST_OBSERVED_LINES : OBSERVED_LINES);
		const bool continues_log =
			i == 0 && last == ANSWER_LOG && observed->items[0].is_log;
		overview_card_add_answer(page, continues_log ? "" : observations_label(observed, i),
					 ROLE_TEXT, observed->items[i].text);
		page_limit(page, end);
	}
	page_cut(page, cut);
}

/* Of two observations, one stays a difference if there is any. */
static struct observations overview_card_trim(struct observations all, enum overview_saving saving,
					      struct arena *arena)
{
	if (saving >= SAVING_SECOND_OBSERVED)
		all.count = MIN(all.count, 1);
	if (saving < SAVING_THIRD_OBSERVED || all.count < 3)
		return all;
	const bool has_difference_last = all.items[1].is_log && !all.items[2].is_log;
	const struct observation kept[] = { all.items[0], all.items[has_difference_last ? 2 : 1] };
	return (struct observations){ arena_copy(arena, kept, 2, sizeof(*kept)), 2 };
}

/* What may be a colleague's planned work says whose, before how to undo it. */
static void overview_card_add_answers(struct page *page, const struct overview_card *card,
				      struct problem_card words, enum overview_saving saving)
{
	struct arena *arena = arena_new();
	const struct item *item = &card->item;
	words.observed = overview_card_trim(words.observed, saving, arena);
	if (saving >= SAVING_PAST_OUTAGE)
		words.past_outage = NULL;
	const bool is_whole = overview_card_add_title(page, card, &words.statement,
						      OVERVIEW_CARD_INDENT, 0, true);
	const struct answers answers =
		answers_find(item, &words, is_whole ? &(struct statement){ 0 } : &words.statement,
			     item_impact_beside_path(item, arena), arena);
	overview_card_add_why(page, &answers, &words.observed, saving);
	if (item->is_first && saving < SAVING_PATH)
		path_row_add(page, card->wc,
			     &(struct path_row){ .service = item_impact_service(item),
						 .label_indent = LABEL_INDENT,
						 .indent = TEXT_INDENT,
						 .one_line = true,
						 .ascii = card->ascii });
	if (saving < SAVING_ACTIVITY)
		overview_card_add_answer(page, "cluster", ROLE_TEXT, words.cluster);
	overview_card_add_answer(page, "by", ROLE_TEXT, words.by);
	if (words.command != NULL)
		overview_card_add_command(page, &words, card->is_selected ? ROLE_COMMAND : ROLE_KEY,
					  arena);
	if (words.otherwise != NULL && (words.command == NULL || saving < SAVING_SECOND_STEP))
		overview_card_add_otherwise(page, &words, arena);
	arena_free(arena);
}

void overview_card_add_notice(struct page *page, const struct overview_card *card, size_t folded)
{
	struct arena *arena = arena_new();
	overview_card_add_line(page, card, OVERVIEW_CARD_INDENT, folded);
	overview_card_add_answer(page, "by", ROLE_TEXT,
				 author_owner(card->wc, card->item.lead, arena));
	arena_free(arena);
}

void overview_card_add(struct page *page, const struct overview_card *card, int lines)
{
	struct arena *arena = arena_new();
	const size_t first = page->count;
	const struct problem_card words =
		problem_card_brief(card->wc, &card->item, card->now_ms, arena);
	for (enum overview_saving saving = SAVING_NONE; saving < SAVING_COUNT; saving++) {
		page_drop(page, first);
		overview_card_add_answers(page, card, words, saving);
		/* For the grid's sake, it loses neither a step nor the end of its best log record. */
		if ((int)(page->count - first) <=
		    (saving < SAVING_SECOND_OBSERVED ? lines : OVERVIEW_CARD_LINES))
			break;
	}
	arena_free(arena);
}
