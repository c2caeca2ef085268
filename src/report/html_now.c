/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The top of the page: the problem, its effect on users, and the next step. */

#include "report/html_parts.h"

#include <limits.h>

#include "base/bytes.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/item_impact.h"
#include "model/problem.h"
#include "report/html.h"
#include "report/html_links.h"
#include "report/problems/answers.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"

/* Most problems on the first screen besides the worst. */
#define OTHERS_MOST 3

static void html_now_put_row(FILE *out, const struct html_links *links, const char *label,
			     const char *text)
{
	if (text == NULL)
		return;
	fprintf(out, "<dt>%s</dt><dd>", label);
	html_linked(out, links, text);
	fputs("</dd>\n", out);
}

/* Writes the head in large type, to be read from afar, and the rest of the sentence below it. */
static void html_now_put_sentence(FILE *out, const struct html_links *links, const char *head,
				  const char *rest, const char *age)
{
	fputs("<p class=\"what\" role=\"heading\" aria-level=\"2\"><strong>", out);
	html_linked(out, links, head);
	fputs("</strong>", out);
	if (rest[0] != '\0')
		fputs("<span class=\"joint\">: </span> ", out);
	html_linked(out, links, rest);
	if (age[0] != '\0')
		html_between(out, "<span class=\"dim\">", age, "</span>");
	fputs("</p>\n", out);
}

/* "✗ CRITICAL" */
static void html_now_put_verdict(FILE *out, const struct verdict *verdict, struct arena *arena)
{
	fprintf(out, "<p class=\"overall %s\"><strong>%s ", html_class(verdict->mark),
		mark_glyph(verdict->mark, false));
	html_between(out, "", verdict_state(verdict, arena), "</strong>");
	fputs("</p>\n", out);
}

/* Writes the items from one on that are at least as severe. Returns how many had no room. */
static size_t html_now_put_others(FILE *out, struct item item, enum severity least,
				  const struct html_links *links, struct arena *arena)
{
	size_t count = 0;
	for (; item.cause != NULL; item = item_next(&item)) {
		if (item.severity < least || count++ >= OTHERS_MOST)
			continue;
		fputs(count == 1 ? "<ul class=\"others\">\n<li>" : "<li>", out);
		html_mark(out, mark_of_severity(item.severity));
		html_linked(out, html_links_of_problem(links, &item, arena),
			    item_text(&item, arena));
		fputs("</li>\n", out);
	}
	fputs(count > 0 ? "</ul>\n" : "", out);
	return count > OTHERS_MOST ? count - OTHERS_MOST : 0;
}

static void html_now_put_last_incident(FILE *out, const struct problems *problems,
				       struct arena *arena)
{
	const struct live_incident *last = item_last_incident(problems);
	LIVE_INCIDENT_FOREACH_ENDED (ended, last, problems)
		html_between(out, ended == last ? "<p>Last incident: " : "<p>Before that: ",
			     item_summary(ended, arena), "</p>\n");
}

/* If nothing is wrong: writes what is worth knowing, and how many things are OK. */
static void html_now_put_calm(FILE *out, const struct verdict *verdict,
			      const struct world_cluster *wc, const struct html_links *links,
			      struct arena *arena)
{
	struct bytes counts = { 0 };
	html_now_put_sentence(out, NULL, verdict->text, "", "");
	html_now_put_last_incident(out, wc->problems, arena);
	html_now_put_others(out, item_first(wc->problems), SEVERITY_INFO, links, arena);
	if (!snapshot_has_source(wc->snapshot))
		bytes_append_string(&counts, VERDICT_NO_SOURCE);
	else if (wc->cluster != NULL)
		counted_cluster(&counts, wc->cluster);
	if (counts.len > 0)
		html_between(out, "<p>", counts.data, "</p>\n");
	bytes_done(&counts);
}

/* Writes the next step: a command, words, or both. For a change that may be a colleague's planned work, that is the
 * author and the way to undo it. */
static void html_now_put_next(FILE *out, const struct problem_card *card)
{
	html_now_put_row(out, NULL, "By", card->by);
	if (card->command == NULL && card->otherwise == NULL)
		return;
	fprintf(out, "<dt>%s</dt><dd>", card->undoes ? "Undo" : "Next");
	if (card->command != NULL)
		html_command(out, card->command);
	if (card->note != NULL)
		html_between(out, " <span class=\"dim\">(", card->note, ")</span>");
	if (card->otherwise != NULL) {
		const char *command = card->otherwise_command;
		html_between(out, "<div>", card->otherwise, command == NULL ? "" : ": ");
		if (command != NULL)
			html_command(out, command);
		fputs("</div>", out);
	}
	fputs("</dd>\n", out);
}

static void html_now_put_worst(FILE *out, const struct world_cluster *wc,
			       const struct html_links *links, int64_t now_ms, struct arena *arena)
{
	const struct item first = item_first(wc->problems);
	const struct problem_card card = problem_card_brief(wc, &first, now_ms, arena);
	const struct html_links *named = html_links_of_problem(links, &first, arena);
	const struct answers answers = answers_find(&first, &card, &card.said,
						    item_impact_beside_path(&first, arena), arena);
	html_now_put_sentence(out, named, item_headline(&first, INT_MAX, arena),
			      item_title_below_headline(&first, &card.said, arena),
			      AGE_NOTE(first.age, now_ms));
	fputs("<dl>\n", out);
	for (size_t i = 0; i < answers.count; i++)
		html_now_put_row(out, named,
				 answers_label(&answers, i)[0] == '\0'
					 ? ""
					 : answers_heading(answers.items[i].kind),
				 answers.items[i].text);
	for (size_t i = 0; i < card.observed.count; i++)
		html_now_put_row(out, NULL, card.observed.items[i].is_log ? "Log" : "Differs",
				 card.observed.items[i].text);
	html_path_of_outages(out, wc, arena);
	html_now_put_row(out, NULL, "Cluster", card.cluster);
	html_now_put_row(out, NULL, "Acknowledged", card.known);
	html_now_put_next(out, &card);
	fputs("</dl>\n", out);
}

static void html_now_put_details_link(FILE *out, const struct problems *problems, size_t more,
				      const char *details)
{
	fprintf(out, "<p class=\"all\"><a href=\"#%s\">", details);
	if (more > 0)
		fprintf(out, "%zu more problem%s, evidence and effects", more,
			more == 1 ? "" : "s");
	else
		fputs(problems->count > 1 ? "Evidence and effects" : "Evidence", out);
	fputs("</a></p>\n", out);
}

/* Writes which data is late or missing: old data must not look current. */
static void html_now_put_lost_sources(FILE *out, const struct world_cluster *wc, int64_t now_ms,
				      struct arena *arena)
{
	enum mark mark = MARK_NONE;
	const char *lost = verdict_lost(wc, now_ms, arena, &mark);
	if (lost == NULL)
		return;
	fprintf(out, "<p class=\"lost %s\">", html_class(mark));
	html_mark(out, mark);
	html_between(out, "", lost, "</p>\n");
}

void html_now(FILE *out, const struct world_cluster *wc, const struct html_links *links,
	      int64_t now_ms, const char *details, struct arena *arena)
{
	const struct verdict verdict = verdict_of(wc, arena);
	html_now_put_lost_sources(out, wc, now_ms, arena);
	fprintf(out, "<section class=\"now %s\">\n", html_class(verdict.mark));
	html_now_put_verdict(out, &verdict, arena);
	if (verdict.first.cause == NULL) {
		html_now_put_calm(out, &verdict, wc, links, arena);
	} else {
		html_now_put_worst(out, wc, links, now_ms, arena);
		size_t more = html_now_put_others(out, item_next(&verdict.first), SEVERITY_UNKNOWN,
						  links, arena);
		html_now_put_last_incident(out, wc->problems, arena);
		if (wc->problems->count > 0)
			html_now_put_details_link(out, wc->problems, more, details);
	}
	fputs("</section>\n", out);
}

void html_now_several(FILE *out, const struct world *world, size_t worst, const char *place,
		      struct arena *arena)
{
	const struct world_cluster *wc = &world->clusters[worst];
	const struct verdict verdict = verdict_of(wc, arena);
	const struct verdict all = verdict_of_all(world, arena);
	const bool calm = verdict.first.cause == NULL && all.mark == verdict.mark;
	fprintf(out, "<section class=\"now %s\">\n", html_class(verdict.mark));
	html_now_put_verdict(out, calm ? &all : &verdict, arena);
	if (!calm) {
		fprintf(out, "<p class=\"whose\">Cluster <a href=\"%s\">", place);
		html_between(out, "", wc->name, "</a></p>\n");
	}
	html_now_put_lost_sources(out, wc, world->now_ms, arena);
	if (verdict.first.cause != NULL)
		html_now_put_worst(out, wc, NULL, world->now_ms, arena);
	else
		html_now_put_sentence(out, NULL, verdict.text, calm ? all.text : "", "");
	fputs("</section>\n", out);
}
