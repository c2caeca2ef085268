/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* If HOLTER_CARDS names a file, appends the cards of all that the rules find in this program. The
 * linker puts these functions in front of the real ones. See tests/cli/test_gallery.py. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/headline.h"
#include "support/surface_dump.h"
#include "views/overview_card.h"

#define CARD_COLUMNS 76 /* inside its frame, on a terminal of 80 */
#define CARD_ROOM    40 /* lines, so that a card that is too long shows */
#define CARDS_MOST   50 /* of one judgment */

__typeof__(problems_judge) __real_problems_judge, __wrap_problems_judge;
__typeof__(problems_end) __real_problems_end, __wrap_problems_end;

static void cards_print_page(FILE *out, struct page *page)
{
	struct surface surface = { 0 };
	struct bytes dump = { 0 };
	surface_resize(&surface, CARD_COLUMNS, (int)MIN(page->count, CARD_ROOM));
	page_draw(page, &surface, surface_rect(&surface));
	surface_dump(&surface, &dump);
	*strstr(dump.data, " roles\n") = '\0';
	fputs(dump.data, out);
	bytes_done(&dump);
	surface_done(&surface);
}

static const char *cards_name_phase(const struct item *item)
{
	if (item->incident == NULL)
		return item->is_alone ? "unfolded" : "notice";
	return live_incident_phase_word(item->incident->phase);
}

/* Few tests follow a fault to its end, so these phases are worded from the open incident. */
static void cards_print_later(FILE *out, const struct item *item, struct arena *arena)
{
	struct live_incident later = *item->incident;
	later.phase = LIVE_RECOVERING;
	later.is_recovering = true;
	later.down.count = later.failing.count = later.services.count = 0;
	fprintf(out, "recovering: %s\n", headline_text(item->problems->incidents, &later, arena));
	later.phase = LIVE_OVER;
	later.ended_ms = MAX(later.began_ms, 1);
	fprintf(out, "over: %s\n", headline_summary(&later, arena));
}

static void cards_print(FILE *out, const struct world_cluster *wc, const struct item *item,
			int64_t now_ms)
{
	const struct overview_card card = { .wc = wc, .item = *item, .now_ms = now_ms };
	struct arena *arena = arena_new();
	struct page page = { 0 };
	fprintf(out, "== %s, %s\n", item->cause->code, cards_name_phase(item));
	if (item->incident != NULL)
		fprintf(out, "headline: %s\n", item_headline(item, CARD_COLUMNS, arena));
	page_begin(&page, CARD_COLUMNS);
	overview_card_add(&page, &card, OVERVIEW_CARD_LINES);
	cards_print_page(out, &page);
	fprintf(out, "text: %s\n", item_text(item, arena));
	if (item->incident != NULL && !item->is_standing && !headline_is_recovery(item->incident))
		cards_print_later(out, item, arena);
	page_done(&page);
	arena_free(arena);
}

static struct problems *cards_collect(struct problems *problems, const struct cluster *cluster,
				      const struct history *history, int64_t now_ms)
{
	const char *file = getenv("HOLTER_CARDS");
	if (file == NULL || problems->count > CARDS_MOST)
		return problems;
	FILE *out = fopen(file, "a");
	if (out == NULL)
		die("cannot open %s", file);
	const struct world_cluster wc = { .name = "cluster",
					  .snapshot = cluster->snapshot,
					  .cluster = cluster,
					  .problems = problems,
					  .history = history };
	ITEM_FOREACH (item, problems)
		cards_print(out, &wc, &item, now_ms);
	for (size_t i = 0; i < problems->count; i++) {
		const struct item effect = item_of_problem(problems, i);
		if (effect.cause->cause != PROBLEM_NO_CAUSE)
			cards_print(out, &wc, &effect, now_ms);
	}
	fclose(out);
	return problems;
}

struct problems *__wrap_problems_judge(const struct cluster *cluster, const struct history *history,
				       int64_t now_ms, const struct problem_limits *limits)
{
	return cards_collect(__real_problems_judge(cluster, history, now_ms, limits), cluster,
			     history, now_ms);
}

struct problems *__wrap_problems_end(struct rule_context *context)
{
	const struct cluster *cluster = context->cluster;
	const struct history *history = context->history;
	const int64_t now_ms = context->now_ms;
	return cards_collect(__real_problems_end(context), cluster, history, now_ms);
}
