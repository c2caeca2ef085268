/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects and formats the evidence shown with a problem: log lines and differences from peers. */

#include "diagnosis/wording/observations.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/excerpt.h"
#include "model/trait.h"

#define BEST_MAX  3
#define HOSTS_MAX 3
/* A record that is this far below the best one would only distract. */
#define SCORE_GAP_MAX ((size_t)4 * QUOTE_SCORE_STEP)

struct observer {
	const struct problem *problem;
	int64_t now_ms;
	struct arena *arena;
	bool wants_all;
	struct vec lines; /* struct observation */
};

static const char *observations_time(const struct observer *o, int64_t at_ms)
{
	const bool is_recent = o->now_ms - at_ms < CLOCK_DAY_MS / 2;
	return arena_strdup(o->arena, CLOCK_LOCAL(at_ms, is_recent ? CLOCK_TIME : CLOCK_STAMP));
}

static bool observations_is_stated(const struct statement *statement, const char *text)
{
	const char *reason = text_or(statement->reason, "");
	/* A rule may have left out a prefix or a period. */
	const bool is_most = 4 * strlen(reason) > 3 * strlen(text) && strstr(text, reason) != NULL;
	return is_most || strstr(reason, text) != NULL ||
	       strstr(text_or(statement->why, ""), text) != NULL ||
	       strstr(text_or(statement->then, ""), text) != NULL;
}

/* An unrelated quote has no score (diagnosis/causes/relevance.h). */
static bool observations_is_telling(const struct problem *p, const struct quote *quote)
{
	return quote->score > 0 && quote->score + SCORE_GAP_MAX > p->quotes.items[0].score &&
	       !observations_is_stated(&p->statement, quote->text);
}

/* `same`: one record on several hosts. */
static void observations_add_quote(struct observer *o, const struct quote *same, size_t count)
{
	const char **hosts = arena_array(o->arena, count, sizeof(*hosts));
	struct bytes text = { 0 };
	int64_t first_ms = same->first_ms;
	size_t times = 0;
	for (size_t i = 0; i < count; i++) {
		hosts[i] = text_or(same[i].host, "");
		first_ms = MIN(first_ms, same[i].first_ms);
		times += same[i].count;
	}
	bytes_printf(&text, "%s %s: %s", observations_time(o, first_ms),
		     statement_list_names(&(struct names){ hosts, count },
					  o->wants_all ? count : HOSTS_MAX, o->arena),
		     same->text);
	if (o->wants_all && times > count)
		bytes_printf(&text, " (%zu times in %s)", times, same->source);
	else if (o->wants_all)
		bytes_printf(&text, " (in %s)", same->source);
	VEC_ADD(&o->lines, struct observation, true, arena_take(o->arena, &text));
}

static void observations_add_quotes(struct observer *o)
{
	const struct quotes *quotes = &o->problem->quotes;
	for (size_t i = 0, end = 0; i < quotes->count; i = end) {
		const struct quote *quote = &quotes->items[i];
		while (end < quotes->count && quotes->items[end].kind == quote->kind &&
		       quotes->items[end].score == quote->score)
			end++;
		if (o->wants_all || observations_is_telling(o->problem, quote))
			observations_add_quote(o, quote, end - i);
	}
}

static bool observations_is_quoted(const struct quotes *quotes, const char *text)
{
	for (size_t i = 0; i < quotes->count; i++) {
		if (quotes->items[i].score > 0 && strstr(text, quotes->items[i].text) != NULL)
			return true;
	}
	return false;
}

static const char *observations_describe_empty(const struct observer *o,
					       const struct excerpt *excerpt)
{
	const char *when = "at the time of the failure";
	if (excerpt->until_ms == 0)
		when = arena_printf(o->arena, "since %s", observations_time(o, excerpt->from_ms));
	return arena_printf(o->arena, "nothing relevant from %s on %s %s",
			    basename(excerpt->source), text_or(excerpt->node, "this host"), when);
}

static void observations_add_excerpt(struct observer *o, const struct excerpt *excerpt)
{
	if (excerpt->is_empty && o->wants_all)
		VEC_ADD(&o->lines, struct observation, true,
			observations_describe_empty(o, excerpt));
	for (size_t i = 0; i < (o->wants_all ? excerpt->count : excerpt->related_count); i++) {
		const struct excerpt_line *line = &excerpt->lines[i];
		if (!observations_is_quoted(&o->problem->quotes, line->text))
			VEC_ADD(&o->lines, struct observation, true,
				arena_printf(o->arena, "%s %s: %s",
					     observations_time(o, line->at_ms),
					     text_or(excerpt->node, excerpt->source), line->text));
	}
}

/* A card has no room for one that may be unrelated. A problem's differences are all of one rank. */
static size_t observations_count_differences(const struct observer *o)
{
	const struct problem *p = o->problem;
	const struct difference *first = p->differences;
	const bool is_mere_time =
		p->difference_count > 0 && first->before == NULL && first->on_peers == NULL;
	return is_mere_time && !o->wants_all ? 0 : p->difference_count;
}

static struct observations observations_find(struct observer o)
{
	const struct problem *p = o.problem;
	const size_t most = o.wants_all ? SIZE_MAX : BEST_MAX;
	const size_t differences = observations_count_differences(&o);
	observations_add_quotes(&o);
	for (size_t i = 0; i < p->excerpt_count; i++)
		observations_add_excerpt(&o, &p->excerpts[i]);
	o.lines.count = MIN(o.lines.count, most - (differences > 0));
	for (size_t i = 0; i < differences && o.lines.count < most; i++)
		VEC_ADD(&o.lines, struct observation, false,
			trait_describe_differences(&p->differences[i], 1, o.arena));
	const size_t count = o.lines.count;
	return (struct observations){ vec_give(&o.lines, sizeof(struct observation), o.arena),
				      count };
}

bool observations_has_quote(const struct problem *problem)
{
	return problem->quotes.count > 0 && problem->quotes.items[0].score > 0;
}

struct observations observations_best(const struct problem *problem, int64_t now_ms,
				      struct arena *arena)
{
	return observations_find((struct observer){ problem, now_ms, arena, .wants_all = false });
}

struct observations observations_all(const struct problem *problem, int64_t now_ms,
				     struct arena *arena)
{
	return observations_find((struct observer){ problem, now_ms, arena, .wants_all = true });
}

const char *observations_label(const struct observations *all, size_t index)
{
	const bool is_log = all->items[index].is_log;
	if (index > 0 && all->items[index - 1].is_log == is_log)
		return "";
	return is_log ? "log" : "differs";
}

const char *observations_append(const char *lead, const struct problem *problem, int64_t now_ms,
				struct arena *arena)
{
	const struct observations best = observations_best(problem, now_ms, arena);
	struct bytes text = { 0 };
	bytes_append_string(&text, text_or(lead, ""));
	for (size_t i = 0; i < best.count; i++)
		bytes_join(&text, "; ", "%s", best.items[i].text);
	return arena_take(arena, &text);
}
