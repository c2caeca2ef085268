/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the top of the HTML report: the problem, its impact on users, and the next step. */

#include "report/html_parts.h"

#include "base/bytes.h"
#include "base/text.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/counted.h"
#include "model/problem.h"
#include "report/html.h"
#include "report/html_links.h"
#include "report/problems/card_rows.h"
#include "report/problems/planned.h"
#include "report/problems/status_head.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"

/* Most problems on the first screen besides the worst. */
#define OTHERS_MOST 3

static void html_now_put_row(FILE *out, const struct html_links *links, const struct card_row *row)
{
	fprintf(out, "<dt>%s</dt><dd>", row->label);
	html_linked(out, row->is_answer ? links : NULL, row->text);
	if (row->command != NULL) {
		fputs(row->text != NULL ? " " : "", out);
		html_command(out, row->command);
	}
	html_optional(out, " <span class=\"dim\">(", row->note, ")</span>");
	fputs("</dd>\n", out);
}

/* Writes the head in large type, to be read from afar, and the rest of the sentence below it. */
static void html_now_put_sentence(FILE *out, const struct html_links *links,
				  const struct status_head *head, const char *rest)
{
	fputs("<p class=\"what\" role=\"heading\" aria-level=\"2\"><strong>", out);
	html_linked(out, links, head->subject);
	if (head->age[0] != '\0')
		html_between(out, "<span class=\"dim\">", head->age, "</span>");
	html_linked(out, links, head->impact);
	if (rest[0] != '\0')
		fputs("</strong><span class=\"joint\">: </span> ", out);
	html_linked(out, links, rest);
	fputs(rest[0] != '\0' ? "</p>\n" : "</strong></p>\n", out);
}

/* Begins the section with "✗ CRITICAL". */
static void html_now_begin(FILE *out, enum mark mark, const char *state)
{
	/* A notice leaves the status green, and work in progress does not. */
	const char *class = mark == MARK_BUSY ? "busy" : html_class(mark);
	fprintf(out, "<section class=\"now %s\">\n<p class=\"overall %s\"><strong>%s ", class,
		class, mark_glyph(mark, false));
	html_between(out, "", state, "</strong></p>\n");
}

/* Writes the items besides the card's. Returns how many had no room. */
static size_t html_now_put_others(FILE *out, const struct world_cluster *wc,
				  const struct status_head *head, const struct html_links *links,
				  struct arena *arena)
{
	size_t count = 0;
	ITEM_FOREACH (item, wc->problems) {
		if (!status_head_lists(head, &item) || count++ >= OTHERS_MOST)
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

static void html_now_put_last_incident(FILE *out, const struct world_cluster *wc,
				       struct arena *arena)
{
	const struct live_incident *last = item_last_incident(wc->problems);
	LIVE_INCIDENT_FOREACH_ENDED (ended, last, wc->problems)
		html_between(out, ended == last ? "<p>Last incident: " : "<p>Before that: ",
			     item_summary(ended, arena), "</p>\n");
}

static void html_now_put_counts(FILE *out, const struct world_cluster *wc)
{
	struct bytes counts = { 0 };
	if (!snapshot_has_source(wc->snapshot))
		bytes_append_string(&counts, VERDICT_NO_SOURCE);
	else if (wc->cluster != NULL)
		counted_cluster(&counts, wc->cluster, true);
	if (counts.len > 0)
		html_between(out, "<p>", counts.data, "</p>\n");
	bytes_done(&counts);
}

static void html_now_put_card(FILE *out, const struct world_cluster *wc,
			      const struct status_head *head, const struct html_links *links,
			      int64_t now_ms, struct arena *arena)
{
	const struct card_rows rows = card_rows_find(wc, &head->first, true, now_ms, arena);
	const struct html_links *named = html_links_of_problem(links, &head->first, arena);
	html_now_put_sentence(out, named, head, rows.title);
	fputs("<dl>\n", out);
	for (size_t i = 0; i < rows.causes; i++)
		html_now_put_row(out, named, &rows.items[i]);
	html_path_of_outages(out, wc, arena);
	for (size_t i = rows.causes; i < rows.count; i++)
		html_now_put_row(out, named, &rows.items[i]);
	fputs("</dl>\n", out);
}

/* Writes the headline with its card, and then which data is late or missing: old data must not look
 * current. `rest` follows a headline that has no card. */
static void html_now_put_answer(FILE *out, const struct world_cluster *wc,
				const struct status_head *head, const char *rest,
				const struct html_links *links, int64_t now_ms, struct arena *arena)
{
	if (head->first.cause != NULL)
		html_now_put_card(out, wc, head, links, now_ms, arena);
	else
		html_now_put_sentence(out, NULL, head, rest);
	for (size_t i = 0; i < head->caveat_count; i++) {
		fprintf(out, "<p class=\"lost %s\">", html_class(head->caveats[i].mark));
		html_mark(out, head->caveats[i].mark);
		html_between(out, "", head->caveats[i].text, "</p>\n");
	}
}

static void html_now_put_planned(FILE *out, const char *line)
{
	if (line == NULL)
		return;
	fputs("<p>", out);
	html_mark(out, MARK_BUSY);
	html_between(out, "", line, "</p>\n");
}

static void html_now_put_details_link(FILE *out, const struct problems *problems, size_t more,
				      const char *details)
{
	fprintf(out, "<p class=\"all\"><a href=\"#%s\">", details);
	if (more > 0)
		fprintf(out, "%zu more problem%s, evidence and effects", more, text_plural(more));
	else
		fputs(problems->count > 1 ? "Evidence and effects" : "Evidence", out);
	fputs("</a></p>\n", out);
}

void html_now(FILE *out, const struct world_cluster *wc, const struct html_links *links,
	      int64_t now_ms, const char *details, struct arena *arena)
{
	const struct status_head head = status_head_find(wc, now_ms, arena);
	html_now_begin(out, head.mark, head.state);
	html_now_put_answer(out, wc, &head, "", links, now_ms, arena);
	if (head.first.cause == NULL)
		html_now_put_counts(out, wc);
	const size_t more = html_now_put_others(out, wc, &head, links, arena);
	html_now_put_planned(out, planned_line("Planned", wc, now_ms, arena));
	html_now_put_last_incident(out, wc, arena);
	if ((head.first.cause != NULL || more > 0) && wc->problems->count > 0)
		html_now_put_details_link(out, wc->problems, more, details);
	fputs("</section>\n", out);
}

void html_now_several(FILE *out, const struct world *world, size_t worst, const char *href,
		      struct arena *arena)
{
	const struct world_cluster *wc = &world->clusters[worst];
	const struct status_head head = status_head_find(wc, world->now_ms, arena);
	const struct verdict all = verdict_of_all(world, arena);
	const struct verdict own = verdict_of(wc, arena);
	const bool is_sum = own.first.cause == NULL && all.mark == own.mark;
	html_now_begin(out, is_sum ? all.mark : head.mark, is_sum ? all.word : head.state);
	if (!is_sum) {
		fprintf(out, "<p class=\"whose\">Cluster <a href=\"%s\">", href);
		html_between(out, "", wc->name, "</a></p>\n");
	}
	html_now_put_answer(out, wc, &head, is_sum ? all.text : "", NULL, world->now_ms, arena);
	html_now_put_planned(out, planned_line_of_all("Planned", world, arena));
	fputs("</section>\n", out);
}
