/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/front.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "console/wall/impact_letters.h"
#include "console/wall/service_letters.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"
#include "model/day.h"
#include "report/problems/followed.h"
#include "report/problems/problem_card.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"
#include "ui/bigtext.h"
#include "ui/page.h"
#include "ui/spacing.h"

#define AGE_WIDTH  17 /* "at least 59m 59s" and a gap */
#define AGE_NARROW 10 /* "for 59s" and a gap, where the sentence needs the columns more */
#define STEP_WIDTH 7 /* "impact", "next" or "undo", and a gap */
#define BIG_LEAST  4 /* lines of the smallest block letters */
#define BIG_SHARE  5 /* block letters take at most two such parts of the height */
#define BIG_FIRST  5 /* … but the first one may always have so many lines */
#define BIG_LINES  2
#define BIG_BOTH \
	(BIG_LINES * BIG_LEAST + 1) /* lines of a headline that needs two in the smallest letters */
#define REST_LINES 3
#define NAME_MOST  12 /* letters of a name in a short form */
#define SHORT_MOST 16 /* letters of the whole */
#define WIDE_ROOM  110 /* columns for 19 block letters */
#define LINES_EACH 2 /* of plain text, where there is room */
#define AIRY_LINES 3 /* of capitals between empty lines */

struct trouble {
	struct item item;
	const struct statement *said; /* of it, or of all that its line tells */
	size_t follow; /* effects that it has */
	struct bigtext big; /* height 0: no block letters */
	/* The second headline in block letters: what people lose, or the rest of the sentence. */
	struct bigtext rest;
	/* What people lose, as the second headline says it: in capitals if block letters find no room. NULL: it does not. */
	const char *users;
	bool users_whole; /* … in all words, and not in short */
	const char *text;
	int lines; /* of plain text */
	bool is_sentence; /* `text` begins with the whole sentence of `said` */
	const char *cost; /* what people lose, in plain lines of its own; or NULL */
	int cost_lines;
	const char *step; /* "next" or "undo" … */
	const char *next; /* … and what to do, in a line below; NULL: no room, or nobody knows */
	const char *note; /* behind a command: "(if unintended)"; or NULL */
	bool is_command; /* `next` is one */
	int next_lines;
	const char *advice; /* below a command: what to look for, or to do then; or NULL */
	const char *advice_command; /* that it leads up to, or NULL */
	int advice_lines;
	bool is_tight; /* what people lose has taken the empty line behind it */
	bool whole; /* the block letters say all of the headline */
};

/* All of them, and the lines that each takes of a place. */
struct plan {
	struct trouble *items;
	int count;
	int shown; /* so many find room; the others are counted in one more line */
	int height;
};

static const struct problems *problems_of(const struct picture *picture)
{
	const struct world_cluster *wc = picture_cluster(picture);
	return wc == NULL ? NULL : wc->problems;
}

int troubles_count(const struct picture *picture)
{
	int count = 0;
	ITEM_FOREACH (item, problems_of(picture))
		count++;
	return count;
}

/* Adds the items that are acknowledged, or those that are not. */
static size_t collect(const struct problems *problems, bool acked, struct trouble *out,
		      struct arena *arena)
{
	size_t count = 0;
	ITEM_FOREACH (item, problems) {
		if (item.is_acked != acked)
			continue;
		const struct statement said = item_statement(&item);
		out[count].said = arena_copy(arena, &said, 1, sizeof(said));
		out[count].follow = followed_count(&item);
		out[count++].item = item;
	}
	return count;
}

static int big_lines(const struct trouble *trouble)
{
	int lines = trouble->big.height + trouble->rest.height;
	if (trouble->rest.height > 0)
		lines++; /* between the two */
	else if (trouble->users != NULL)
		lines += AIRY_LINES;
	return lines > 0 ? lines + !trouble->is_tight : 0; /* and behind them */
}

/* The lines that the first one in block letters may take: its name matters more than how many others there are. */
static int first_room(int height)
{
	int room = height * 2 / BIG_SHARE;
	return room < BIG_FIRST ? BIG_FIRST : room;
}

/* The short form of a problem, with a short name of its thing in place of the first word: "BATCH FAILED" for "PART FAILED". Several
 * things make it plural, with their number where that fits on a line of `width` columns: "3 SERVICES DOWN". */
static const char *troubles_short_form(const struct trouble *trouble,
				       const struct problem_rule *rule, int width,
				       struct arena *arena)
{
	const char *name = trouble->said->name;

	size_t others = trouble->said->also.count;
	if (rule->brief_state == NULL || name == NULL)
		return rule->brief;
	if (others > 0) {
		struct bigtext big;
		const char *plural = rule->brief_plural;
		const char *counted = arena_printf(arena, "%zu %s", others + 1, plural);
		return bigtext_fit(&big, counted, width, BIG_LEAST, 1, false) ? counted : plural;
	}
	if (text_width(name) > NAME_MOST ||
	    text_width(name) + 1 + text_width(rule->brief_state) > SHORT_MOST)
		return rule->brief;
	return arena_printf(arena, "%s %s", name, rule->brief_state);
}

/* The short form with its age, which shows that a problem was forgotten: "BATCH FAILED 31 DAYS". NULL: it is not that old. */
static const char *troubles_aged_form(const struct trouble *trouble,
				      const struct problem_rule *rule,
				      const struct picture *picture, int width)
{
	const struct problem *problem = trouble->item.cause;
	const int64_t now_ms = picture->world->now_ms;
	const int64_t age_ms =
		trouble->item.age.since_ms != CLOCK_UNKNOWN
			? now_ms - trouble->item.age.since_ms
			: verdict_least_age(picture_cluster(picture), problem, now_ms);
	/* Others on its line may be new, and a status without operations dates a resource that is down by a failure that it may have
	 * survived. */
	if (age_ms < 2 * CLOCK_DAY_MS || problem->over || trouble->said->also.count > 0 ||
	    problem->id == PROBLEM_RESOURCE_STOPPED)
		return NULL;
	const int days = (int)(age_ms / CLOCK_DAY_MS);
	if (problem->id != PROBLEM_MAINTENANCE_MODE)
		return arena_printf(picture->arena, "%s %d DAYS",
				    troubles_short_form(trouble, rule, width, picture->arena),
				    days);
	/* "MAINTENANCE 30 DAYS" would be read as a plan, and "MAINT" alone as the state of a server. */
	return width < WIDE_ROOM ? arena_printf(picture->arena, "CLUSTER MAINT %dD", days)
				 : arena_printf(picture->arena, "IN MAINTENANCE %d DAYS", days);
}

/* A short form that says more than that of the rule; or NULL. That of one problem would hide the others of its line. */
static const char *troubles_own_form(const struct trouble *trouble, const struct picture *picture,
				     int width)
{
	const struct impact *impact = item_impact(&trouble->item);
	/* Only the second headline of a wide wall has room to say that the services are down. */
	if (impact != NULL && width >= WIDE_ROOM) {
		const char *cause = impact_letters_choose(impact, picture->arena).cause;
		if (cause != NULL)
			return cause;
	}
	return trouble->said->also.count == 0 ? trouble->item.cause->brief : NULL;
}

/* The short forms of the rules would say that it is still broken. */
static bool troubles_enlarge_recovery(struct trouble *trouble, const struct picture *picture,
				      int width, int lines)
{
	const char *named =
		trouble->said->also.count > 0
			? NULL
			: arena_printf(picture->arena, "%s RECOVERING", trouble->said->name);
	return bigtext_squeeze(&trouble->big, named, width, lines, picture->ascii) ||
	       bigtext_squeeze(&trouble->big, "RECOVERING", width, lines, picture->ascii);
}

/* Tries narrow letters for a name that is too long for the short form: "CONTROLLER-1 LOST". */
static bool troubles_squeeze_name(struct trouble *trouble, const struct problem_rule *rule,
				  const struct picture *picture, int width, int lines)
{
	const char *name = trouble->said->name;
	if (rule->brief_state == NULL || name == NULL || trouble->said->also.count > 0 ||
	    text_width(name) > NAME_MOST)
		return false;
	/* "CONTROLLER-2 OFFLINE" is too long for 80 columns. */
	const char *const states[] = { rule->brief_state,
				       rule->id == PROBLEM_NODE_OFFLINE ? "DOWN" : NULL };
	for (size_t i = 0; i < ARRAY_SIZE(states) && states[i] != NULL; i++) {
		const char *form = arena_printf(picture->arena, "%s %s", name, states[i]);
		if (bigtext_squeeze(&trouble->big, form, width, lines, picture->ascii))
			return true;
	}
	return false;
}

/* Gives a trouble block letters: its headline where that fits on a line, else the short form, for which it may take `most` lines.
 * Never a name alone: that of a node which is well would be read as broken. */
static bool make_big(struct trouble *trouble, const struct picture *picture, int width, int lines,
		     int most)
{
	const struct statement subject = item_subject(&trouble->item);
	const char *head = sentence_head(&subject, picture->arena);
	const struct problem_rule *rule = problem_rule_of(trouble->item.cause->id);
	int room = width - SPACE_SIGN;
	if (trouble->item.is_recovering)
		return troubles_enlarge_recovery(trouble, picture, room, lines);
	const char *aged = rule == NULL ? NULL : troubles_aged_form(trouble, rule, picture, room);
	if (bigtext_squeeze(&trouble->big, aged, room, lines, picture->ascii))
		return true;
	trouble->whole = bigtext_fit(&trouble->big, head, room, lines, 1, picture->ascii);
	if (trouble->whole || rule == NULL)
		return trouble->whole;
	if (bigtext_squeeze(&trouble->big, troubles_own_form(trouble, picture, room), room, lines,
			    picture->ascii))
		return true;
	if (bigtext_squeeze(
		    &trouble->big,
		    service_letters_choose(&trouble->item, room, picture->ascii, picture->arena),
		    room, lines, picture->ascii))
		return true;
	const char *plain = troubles_short_form(trouble, rule, room, picture->arena);
	if (plain == rule->brief && troubles_squeeze_name(trouble, rule, picture, room, lines))
		return true;
	const char *const forms[] = { plain, rule->brief };
	for (size_t i = 0; i < 2 * ARRAY_SIZE(forms); i++) {
		if (bigtext_fit(&trouble->big, forms[i / 2], room, i % 2 == 0 ? lines : most,
				BIG_LINES, picture->ascii))
			return true;
	}
	return false;
}

/* Whether a problem is grave enough for block letters, and nobody has acknowledged it. */
static bool troubles_is_loud(const struct item *item)
{
	return !item->is_acked && item->severity >= SEVERITY_UNKNOWN;
}

/* Gives block letters to the first problem. Returns the lines that are left to spare. */
static int troubles_enlarge_first(const struct plan *plan, const struct picture *picture, int width,
				  int height, int spare)
{
	struct trouble *first = &plan->items[0];
	int lines = MIN(spare - 1, first_room(height));
	/* Below it there is to be a line for the next step. */
	int most = spare - 2 >= BIG_BOTH ? MAX(lines, BIG_BOTH) : lines;
	if (spare > BIG_LEAST && troubles_is_loud(&first->item))
		make_big(first, picture, width, lines, most);
	return spare - big_lines(first);
}

/* The same for the others, while there are lines to spare; none is larger than the one before. */
static int troubles_enlarge_others(const struct plan *plan, const struct picture *picture,
				   int width, int spare)
{
	for (int i = 1; i < plan->count && spare > BIG_LEAST; i++) {
		struct trouble *trouble = &plan->items[i];
		int lines = MIN(spare - 1, plan->items[i - 1].big.height);
		if (!troubles_is_loud(&trouble->item) ||
		    !make_big(trouble, picture, width, lines, lines))
			break;
		spare -= big_lines(trouble);
	}
	return spare;
}

/* What the first one costs people, where that is known. */
static const char *users_of(const struct plan *plan)
{
	const struct item *item = &plan->items[0].item;
	return item_impact(item) != NULL && !item->is_acked ? item->problems->users : NULL;
}

/* It is read from afar, too, below the headline and no larger: in all words, else in short, else in capitals. Needs a line for the next
 * step. */
static int choose_users(const struct plan *plan, const struct picture *picture, int width,
			int spare)
{
	struct trouble *trouble = &plan->items[0];
	const char *users = users_of(plan);
	int room = spare - 1;
	const struct problems *problems = problems_of(picture);
	if (problems == NULL || users == NULL || trouble->big.height == 0 || room < AIRY_LINES)
		return spare;
	const struct impact_letters letters =
		impact_letters_choose(&problems->impact, picture->arena);
	const char *const forms[] = { letters.warns ? NULL : users, letters.wide, letters.brief };
	int columns = width - SPACE_SIGN;
	int most = MIN(room - 1, trouble->big.height);
	/* More words are worth smaller letters, down to half the size. */
	for (size_t i = 0; i < ARRAY_SIZE(forms) && 2 * trouble->rest.height < most; i++) {
		struct bigtext big;
		if (!bigtext_squeeze(&big, forms[i], columns, most, picture->ascii) ||
		    big.height <= trouble->rest.height)
			continue;
		trouble->rest = big;
		trouble->users = forms[i];
		trouble->users_whole = i == 0 || letters.warns;
	}
	if (trouble->rest.height > 0)
		return spare - trouble->rest.height - 1;
	trouble->users_whole =
		trouble->whole && text_width(users) <= columns && spare > BIG_LEAST + LINES_EACH;
	if (!trouble->users_whole)
		return spare;
	trouble->users = wall_capitals(users, picture->arena);
	return spare - AIRY_LINES;
}

/* The rest of the sentences, smaller, where there is still room. */
static int choose_rest(const struct plan *plan, const struct picture *picture, int width, int spare)
{
	for (int i = 0; i < plan->count && spare > BIG_LEAST; i++) {
		struct trouble *trouble = &plan->items[i];
		int most = trouble->big.height * 2 / 3;
		const char *rest = item_detail(&trouble->item, trouble->said, picture->arena);
		if (trouble->big.height > 0 && trouble->whole && trouble->users == NULL &&
		    bigtext_fit(&trouble->rest, rest, width - SPACE_SIGN,
				spare - 1 < most ? spare - 1 : most, REST_LINES, picture->ascii))
			spare -= trouble->rest.height + 1;
	}
	return spare;
}

/* "for 3 min"; "": its beginning is not known. */
static const char *troubles_age(const struct trouble *trouble, const struct picture *picture)
{
	int64_t least_ms = verdict_least_age(picture_cluster(picture), trouble->item.cause,
					     picture->world->now_ms);
	if (least_ms >= 0)
		return arena_printf(picture->arena, "at least %s", CLOCK_AGO(least_ms));
	const char *age = AGE_WORDS(trouble->item.age, picture->world->now_ms);
	return age[0] != '\0' ? arena_strdup(picture->arena, age)
			      : wall_age(trouble->item.age.since_ms, picture->world->now_ms,
					 picture->arena);
}

/* The columns of a problem's plain text, beside its age. */
static int troubles_text_width(const struct trouble *trouble, const struct picture *picture,
			       int width)
{
	int age = text_width(troubles_age(trouble, picture));
	return width - SPACE_SIGN -
	       (age == 0 ? 0 : MAX(age + 2, width < WIDE_ROOM ? AGE_NARROW : AGE_WIDTH));
}

/* Adds the number of effects to a text, unless that takes another line: it is worth less than the end of the sentence. */
static const char *troubles_add_effects(const struct trouble *trouble, const char *text,
					const struct picture *picture, int width)
{
	const char *note = followed_note(trouble->follow, picture->arena);
	int room = troubles_text_width(trouble, picture, width);
	bool overflows = text_width(text) <= room && text_width(text) + text_width(note) > room;
	return overflows ? text : arena_printf(picture->arena, "%s%s", text, note);
}

static const char *trouble_text(const struct trouble *trouble, const struct picture *picture,
				int width)
{
	struct arena *arena = picture->arena;
	const char *text = sentence_whole(trouble->said, arena);
	if (trouble->item.is_acked)
		text = arena_printf(
			arena, "%s: %s",
			problem_card_known(&trouble->item, picture->world->now_ms, arena), text);
	return troubles_add_effects(trouble, text, picture, width);
}

/* Right below block letters that say the headline stands what they do not. Below a second headline "it" would be read as that. */
static void choose_text(const struct plan *plan, const struct picture *picture, int width)
{
	for (int i = 0; i < plan->count; i++) {
		struct trouble *trouble = &plan->items[i];
		const char *rest = item_detail(&trouble->item, trouble->said, picture->arena);
		bool has_second = trouble->rest.height > 0 || trouble->users != NULL;
		if (trouble->big.height == 0 || !trouble->whole || has_second || rest[0] == '\0')
			continue;
		trouble->text = troubles_add_effects(trouble, rest, picture, width);
		trouble->is_sentence = false;
	}
}

/* The lines that a text takes behind the label of a step. */
static int troubles_step_lines(const char *text, const char *note, int width)
{
	struct page page = { 0 };
	page_begin(&page, width);
	page_add(&page, ROLE_TEXT, SPACE_SIGN + STEP_WIDTH, text);
	if (note != NULL)
		page_tail(&page, ROLE_DIM, note);
	const int lines = (int)page.count;
	page_done(&page);
	return lines;
}

/* Gives the effect on people a line of its own, as the console does, or two if there are lines to spare. Returns the lines that it
 * takes. */
static int troubles_add_cost(const struct plan *plan, const struct picture *picture, int width,
			     int spare)
{
	struct trouble *trouble = &plan->items[0];
	const char *users = users_of(plan);
	const struct problems *problems = problems_of(picture);
	if (spare <= 0 || problems == NULL || users == NULL || trouble->users_whole)
		return 0;
	const int lines = troubles_step_lines(users, NULL, width);
	/* The sentence above may need a second line, too. */
	spare -= text_width(trouble->text) > troubles_text_width(trouble, picture, width);
	const bool fits = lines == 1 || (lines == LINES_EACH && spare >= LINES_EACH);
	trouble->cost =
		fits ? users : text_or(impact_short(&problems->impact, picture->arena), users);
	trouble->cost_lines = fits ? lines : 1;
	return trouble->cost_lines;
}

/* Without a line for it, the effect on people stands behind the sentence. */
static void troubles_append_cost(const struct plan *plan, const struct picture *picture, int width)
{
	struct trouble *trouble = &plan->items[0];
	struct arena *arena = picture->arena;
	const char *users = users_of(plan);
	const struct problems *problems = problems_of(picture);
	if (problems == NULL || users == NULL || trouble->users_whole || trouble->cost != NULL)
		return;
	const char *dot = picture->ascii ? " - impact: " : " · impact: ";
	int room = troubles_text_width(trouble, picture, width) - text_width(dot);
	int left = room - text_width(sentence_head(trouble->said, arena));
	users = text_width(users) > left
			? text_or(impact_short(&problems->impact, picture->arena), users)
			: users;
	if (text_width(users) > left && trouble->users != NULL)
		return; /* block letters say it, and no name is cut for it */
	/* The impact loses its end before a name loses its middle. */
	const char *said =
		sentence_within(trouble->said, room - MIN(text_width(users), MAX(left, 0)), arena);
	trouble->text = arena_printf(arena, "%s%s%s", said, dot, users);
	trouble->is_sentence = false;
}

/* What to do about the gravest one, where there is a line for it; a command that is cut cannot be typed. Returns the lines that it takes. */
static int add_next(const struct plan *plan, const struct picture *picture, int width, int spare)
{
	const struct world_cluster *wc = picture_cluster(picture);
	struct trouble *trouble = &plan->items[0];
	if (spare <= 0 || trouble->item.is_acked)
		return 0;
	const struct problem_card card =
		problem_card_brief(wc, &trouble->item, picture->world->now_ms, picture->arena);
	trouble->step = card.step;
	trouble->advice_command = card.otherwise_command;
	trouble->is_command = card.command != NULL;
	trouble->next = text_or(card.command, card.otherwise);
	if (trouble->next == NULL)
		return 0;
	const int most = trouble->is_command ? spare : MIN(spare, LINES_EACH);
	if (trouble->is_command && troubles_step_lines(trouble->next, NULL, width) > most) {
		trouble->is_command = false;
		trouble->next = "see the console for the command";
		trouble->step = "next";
		trouble->next_lines = 1;
		return 1;
	}
	trouble->next_lines = MIN(troubles_step_lines(trouble->next, NULL, width), most);
	/* A note gets no line of its own: the sentence above needs it more. */
	const char *note = arena_printf(picture->arena, "(%s)", text_or(card.note, ""));
	if (card.command != NULL && card.note != NULL &&
	    troubles_step_lines(trouble->next, note, width) == trouble->next_lines)
		trouble->note = note;
	else if (card.undoes)
		trouble->step = "undo?"; /* without its condition it would be read as an order */
	return trouble->next_lines;
}

/* Puts the advice below a command, whole or not at all. Returns the lines that it takes. */
static int troubles_add_advice(const struct plan *plan, const struct picture *picture, int width,
			       int spare)
{
	struct trouble *trouble = &plan->items[0];
	if (!trouble->is_command)
		return 0;
	const struct problem *lead = &trouble->item.problems->items[trouble->item.lead];
	if (PROBLEM_OTHERWISE(lead) == NULL)
		return 0;
	const char *advice = problem_otherwise_words(lead, trouble->advice_command, picture->arena);
	const int lines = troubles_step_lines(advice, NULL, width);
	if (lines > MIN(spare, LINES_EACH))
		return 0;
	trouble->advice = advice;
	trouble->advice_lines = lines;
	return lines;
}

/* Makes its plain text into a page: glyph, age, words. */
static void make_page(struct page *page, const struct trouble *trouble,
		      const struct picture *picture, enum role role, int width)
{
	page_begin(page, width);
	if (trouble->lines == 1)
		page_cut(page, true);
	page_pair(page, role, SPACE_SIGN, troubles_age(trouble, picture), role,
		  width - troubles_text_width(trouble, picture, width), trouble->text);
}

/* Wraps plain texts while there are lines to spare. */
static void choose_wrapped(const struct plan *plan, const struct picture *picture, int width,
			   int spare)
{
	for (int i = 0; i < plan->count && spare > 0; i++) {
		struct trouble *trouble = &plan->items[i];
		struct page page = { 0 };
		trouble->lines = 0;
		make_page(&page, trouble, picture, ROLE_TEXT, width);
		trouble->lines = page.count > 1 ? LINES_EACH : 1;
		spare -= trouble->lines - 1;
		page_done(&page);
	}
}

/* A sentence that has one line loses whole parts, and is not cut in the middle of one. */
static void troubles_shorten(const struct plan *plan, const struct picture *picture, int width)
{
	for (int i = 0; i < plan->count; i++) {
		struct trouble *trouble = &plan->items[i];
		const int room = troubles_text_width(trouble, picture, width);
		if (trouble->lines == 1 && text_width(trouble->text) > room && trouble->is_sentence)
			trouble->text = sentence_within(trouble->said, room, picture->arena);
	}
}

/* The first one in block letters all the same, where one line at least is left beside it; the others get what it leaves. */
static void plan_crowded(struct plan *plan, const struct picture *picture, int width, int height)
{
	struct plan first = { .items = plan->items, .count = 1 };
	troubles_enlarge_first(plan, picture, width, height,
			       MIN(first_room(height) + 1, height - 2));
	choose_text(&first, picture, width);
	troubles_append_cost(plan, picture, width);
	int taken = big_lines(&plan->items[0]);
	int left = height - taken;
	plan->shown = plan->count <= left ? plan->count : left > 1 ? left - 1 : 0;
	plan->height = plan->count <= left ? taken + plan->count : height;
	plan->height += add_next(plan, picture, width, height - plan->height);
}

static struct plan make_plan(const struct picture *picture, int width, int height)
{
	const struct problems *problems = problems_of(picture);
	struct plan plan = { .count = troubles_count(picture) };
	if (problems == NULL || plan.count == 0)
		return plan;
	plan.items = arena_array(picture->arena, (size_t)plan.count, sizeof(*plan.items));
	size_t open = collect(problems, false, plan.items, picture->arena);
	collect(problems, true, plan.items + open, picture->arena);
	for (int i = 0; i < plan.count; i++) {
		plan.items[i].lines = 1;
		plan.items[i].text = trouble_text(&plan.items[i], picture, width);
		plan.items[i].is_sentence = !plan.items[i].item.is_acked;
	}
	int spare = height - plan.count;
	if (spare <= first_room(height)) {
		plan_crowded(&plan, picture, width, height);
		return plan;
	}
	plan.shown = plan.count;
	spare = troubles_enlarge_first(&plan, picture, width, height, spare);
	spare += plan.count == 1 && big_lines(plan.items) > 0; /* no gap stands behind the last */
	/* What people lose and what to do are worth more than large letters for the other problems. */
	spare = choose_users(&plan, picture, width, spare);
	plan.height = add_next(&plan, picture, width, spare);
	if (spare == plan.height && plan.count > 1 && big_lines(plan.items) > 0) {
		plan.items[0].is_tight = troubles_add_cost(&plan, picture, width, 1) > 0;
		plan.height += plan.items[0].is_tight;
		spare += plan.items[0].is_tight;
	} else {
		plan.height += troubles_add_cost(&plan, picture, width, spare - plan.height);
	}
	plan.height += troubles_add_advice(&plan, picture, width, spare - plan.height);
	spare = troubles_enlarge_others(&plan, picture, width, spare - plan.height);
	spare = choose_rest(&plan, picture, width, spare);
	choose_text(&plan, picture, width);
	troubles_append_cost(&plan, picture, width);
	choose_wrapped(&plan, picture, width, spare);
	troubles_shorten(&plan, picture, width);
	for (int i = 0; i < plan.count; i++)
		plan.height += plan.items[i].lines + big_lines(&plan.items[i]);
	if (big_lines(&plan.items[plan.count - 1]) > 0)
		plan.height--; /* nothing stands behind the last */
	return plan;
}

int troubles_height(const struct picture *picture, int width, int height)
{
	return make_plan(picture, width, height).height;
}

static int draw_big(const struct bigtext *big, struct surface *surface, struct rect rect, int y,
		    enum role role)
{
	if (big->height == 0)
		return 0;
	/* White letters on a red ground would touch its edge, and merge with a white page. */
	bigtext_draw(big, surface, rect, rect.x + SPACE_SIGN, y,
		     role == ROLE_CRITICAL ? ROLE_CRITICAL_TEXT : role);
	return big->height;
}

/* What stands below the headline in block letters or capitals. What it costs is as plain as that, and less loud. */
static int draw_second(const struct trouble *trouble, struct surface *surface, struct rect rect,
		       int y, enum role role)
{
	enum role second = trouble->users == NULL || role == ROLE_DIM ? role : ROLE_STRONG;
	if (trouble->rest.height > 0)
		return 1 + draw_big(&trouble->rest, surface, rect, y + 1, second);
	if (trouble->users == NULL)
		return 0;
	surface_cut(surface, rect, rect.x + SPACE_SIGN, y + 1, rect.width - SPACE_SIGN, second,
		    trouble->users);
	return AIRY_LINES;
}

static void draw_plain(const struct trouble *trouble, const struct picture *picture, enum role role,
		       struct surface *surface, struct rect rect)
{
	struct page page = { 0 };
	/* What stands in block letters above it need not be loud. */
	bool is_said = trouble->big.height > 0 && role == ROLE_CRITICAL;
	rect.height = trouble->lines;
	make_page(&page, trouble, picture, is_said ? ROLE_STRONG : role, rect.width);
	page_limit(&page, (size_t)trouble->lines);
	page_draw(&page, surface, rect);
	if (trouble->big.height == 0)
		surface_text(surface, rect, rect.x, rect.y, 1, role,
			     mark_glyph(mark_of_severity(trouble->item.severity), surface->ascii));
	page_done(&page);
}

/* Draws the effect on people and the next step. Returns the lines that they take. */
static int troubles_draw_steps(const struct trouble *trouble, enum role role,
			       struct surface *surface, struct rect rect)
{
	struct page page = { 0 };
	page_begin(&page, rect.width);
	page_cut(&page, trouble->cost_lines == 1);
	if (trouble->cost != NULL)
		page_pair(&page, ROLE_DIM, SPACE_SIGN, "impact",
			  role == ROLE_DIM ? role : ROLE_STRONG, SPACE_SIGN + STEP_WIDTH,
			  trouble->cost);
	rect.height = (int)page.count + trouble->next_lines;
	page_cut(&page, trouble->next_lines == 1);
	if (trouble->next != NULL)
		page_pair(&page, ROLE_DIM, SPACE_SIGN, trouble->step,
			  trouble->is_command ? ROLE_COMMAND : ROLE_TEXT, SPACE_SIGN + STEP_WIDTH,
			  trouble->next);
	if (trouble->note != NULL)
		page_tail(&page, ROLE_DIM, trouble->note);
	page_limit(&page, (size_t)rect.height);
	page_cut(&page, false);
	if (trouble->advice != NULL)
		page_add(&page, ROLE_TEXT, SPACE_SIGN + STEP_WIDTH, trouble->advice);
	rect.height += trouble->advice_lines;
	page_draw(&page, surface, rect);
	page_done(&page);
	return rect.height;
}

static void draw_more(const struct plan *plan, struct surface *surface, struct rect rect, int y)
{
	int more = plan->count - plan->shown;
	int critical = 0;
	for (int i = plan->shown; i < plan->count; i++)
		critical += plan->items[i].item.severity == SEVERITY_CRITICAL;
	if (critical > 0)
		surface_printf(surface, rect, rect.x + SPACE_SIGN, y, ROLE_CRITICAL,
			       "+%d more, %d critical", more, critical);
	else if (more > 0)
		surface_printf(surface, rect, rect.x + SPACE_SIGN, y, ROLE_DIM, "+%d more", more);
}

/* Whether all of the picture is the last that was read. */
static bool is_gone(const struct picture *picture)
{
	enum mark lost = MARK_NONE;
	return verdict_lost(picture_cluster(picture), picture->world->now_ms, picture->arena,
			    &lost) != NULL &&
	       lost == MARK_CRITICAL;
}

/* What somebody knows of is dimmed, and what is old; not that it is old. */
static enum role trouble_role(const struct item *item, bool gone)
{
	bool old = gone && item->cause->id != PROBLEM_CLUSTER_UNREACHABLE;
	return old || item->is_acked ? ROLE_DIM : role_of_sign(mark_of_severity(item->severity));
}

void troubles_draw(const struct picture *picture, struct surface *surface, struct rect rect)
{
	const struct plan plan = make_plan(picture, rect.width, rect.height);
	bool gone = is_gone(picture);
	int y = rect.y;
	for (int i = 0; i < plan.shown; i++) {
		const struct trouble *trouble = &plan.items[i];
		enum role role = trouble_role(&trouble->item, gone);
		y += draw_big(&trouble->big, surface, rect, y, role);
		y += draw_second(trouble, surface, rect, y, role);
		draw_plain(trouble, picture, role, surface,
			   (struct rect){ rect.x, y, rect.width, 1 });
		y += trouble->lines;
		y += troubles_draw_steps(trouble, role, surface,
					 (struct rect){ rect.x, y, rect.width, 0 });
		y += big_lines(trouble) > 0 && !trouble->is_tight;
	}
	draw_more(&plan, surface, rect, y);
}
