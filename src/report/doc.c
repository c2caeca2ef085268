/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Renders a report of titled sections and lines as text, Markdown or HTML. */

#include "report/doc.h"

#include <stdarg.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/short_names.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/day.h"
#include "report/html.h"
#include "report/html_parts.h"
#include "report/markdown.h"
#include "report/report.h"
#include "report/tables/trend_plot.h"

#define LABEL_WIDTH 8 /* in a text */

struct part {
	const char *title;
	const char *none;
	const char *more;
	struct grid table;
	struct day_trends trends;
	size_t first; /* index in `lines` */
	size_t end; /* the index after its last line */
	size_t unfolded; /* see report_doc_fold(); 0: all */
	int64_t day_ms; /* of the document */
	bool is_day; /* all lines are of one day */
};

static struct part *report_doc_last_part(struct report_doc *doc)
{
	return vec_last(&doc->parts, sizeof(struct part));
}

const char *report_doc_zone(struct arena *arena)
{
	return (clock_shown_zone() != NULL ? clock_shown_zone() : zone_of_user(arena))->name;
}

void report_doc_span(struct report_doc *doc, int64_t from_ms, int64_t to_ms)
{
	doc->span = report_doc_text(doc, "from %s to %s", CLOCK_LOCAL(from_ms, CLOCK_STAMP),
				    CLOCK_LOCAL(to_ms, CLOCK_STAMP));
}

void report_doc_part(struct report_doc *doc, const char *title, const char *none)
{
	VEC_ADD(&doc->parts, struct part, .title = title, .none = none, .first = doc->lines.count,
		.end = doc->lines.count, .day_ms = doc->day_ms);
}

void report_doc_list(struct report_doc *doc, const char *title, const char *const *sentences,
		     size_t count)
{
	report_doc_part(doc, title, NULL);
	for (size_t i = 0; i < count; i++)
		report_doc_line(doc, 0, "%s", sentences[i]);
}

void report_doc_day(struct report_doc *doc, const char *title)
{
	report_doc_part(doc, report_doc_text(doc, "%s", title), NULL);
	report_doc_last_part(doc)->is_day = true;
}

static const char *PRINTF_LIKE(2, 0)
	report_doc_format_text(struct report_doc *doc, const char *fmt, va_list args)
{
	char text[REPORT_TEXT_SIZE];
	vsnprintf(text, sizeof(text), fmt, args);
	return arena_strdup(doc->arena, text);
}

const char *report_doc_text(struct report_doc *doc, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	const char *text = report_doc_format_text(doc, fmt, args);
	va_end(args);
	return text;
}

struct report_doc_line *report_doc_line(struct report_doc *doc, int64_t at_ms, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	struct report_doc_line *line = vec_add(&doc->lines, sizeof(*line));
	if (doc->parts.count > 0)
		report_doc_last_part(doc)->end++;
	line->at_ms = at_ms;
	line->text = report_doc_format_text(doc, fmt, args);
	va_end(args);
	return line;
}

void report_doc_table(struct report_doc *doc, struct grid grid)
{
	report_doc_last_part(doc)->table = grid;
}

void report_doc_plot(struct report_doc *doc, const struct day_trends *trends)
{
	report_doc_last_part(doc)->trends = *trends;
}

void report_doc_fold(struct report_doc *doc, size_t unfolded)
{
	report_doc_last_part(doc)->unfolded = unfolded;
}

static bool report_doc_has_content(const struct part *part)
{
	return part->first < part->end || part->table.rows.count + part->trends.count > 0;
}

void report_doc_more(struct report_doc *doc, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	report_doc_last_part(doc)->more = report_doc_format_text(doc, fmt, args);
	va_end(args);
}

/* "08:38:43", or with the day in front. */
static const char *report_doc_time(const struct part *part, const struct report_doc_line *line,
				   char out[32])
{
	char day[32] = "";
	if (line->at_ms == CLOCK_UNKNOWN)
		return "-";
	if (part->is_day)
		return clock_local(line->at_ms, CLOCK_TIME, out, 32);
	clock_local(line->at_ms, CLOCK_STAMP, out, 32);
	if (part->day_ms != 0)
		clock_local(part->day_ms, CLOCK_STAMP, day, sizeof(day));
	const char *time = strchr(out, ' ');
	return time != NULL && strncmp(out, day, (size_t)(time - out)) == 0 ? time + 1 : out;
}

/* Fills a document with the content, and writes it. */
static void report_doc_write(const struct report_content *content, bool is_text,
			     void (*write)(const struct report_doc *doc, FILE *out), FILE *out)
{
	struct report_doc doc = { .is_text = is_text, .arena = arena_new() };
	content->fill_doc(&doc, content->data);
	if (doc.span != NULL)
		doc.span = report_doc_text(&doc, "%s, all times in %s", doc.span,
					   report_doc_zone(doc.arena));
	write(&doc, out);
	VEC_FOREACH (struct part, part, &doc.parts)
		grid_done(&part->table);
	vec_done(&doc.parts);
	vec_done(&doc.lines);
	arena_free(doc.arena);
}

/* Text */

static void report_doc_text_line(FILE *out, const struct part *part,
				 const struct report_doc_line *line)
{
	char time[32];
	if (line->at_ms != 0)
		fprintf(out, "%-*s  ", part->day_ms == 0 && !part->is_day ? 19 : 8,
			report_doc_time(part, line, time));
	if (line->label != NULL)
		fprintf(out, "%-*s ", LABEL_WIDTH, line->label);
	report_put(out, line->follows ? "  " : "", line->text, "");
	report_put(out, "  [", line->source, "]");
	report_put(out, line->text[0] == '\0' ? "" : "\n      ", line->code, "");
	fputc('\n', out);
}

static void report_doc_text_table(FILE *out, const struct grid *table)
{
	if (table->rows.count == 0)
		return;
	const char *const *lines = grid_format_lines(table, false);
	for (size_t i = 0; i <= table->rows.count; i++)
		report_put(out, "", lines[i], "\n");
	report_put(out, "", table->note, "\n");
}

/* In Markdown, the indent makes it a block of code. */
static void report_doc_put_plot(FILE *out, const struct trend *trend, struct arena *arena)
{
	struct trend_plot_line lines[TREND_PLOT_LINES];
	const int count = trend_plot_lines(trend, false, arena, lines);
	for (int i = 0; i < count; i++)
		fprintf(out, "    %-*s  %s%s%s\n", LABEL_WIDTH, lines[i].label, lines[i].cells,
			text_is_empty(lines[i].note) ? "" : "  ", lines[i].note);
}

static void report_doc_put_text(const struct report_doc *doc, FILE *out)
{
	const struct report_doc_line *lines = doc->lines.items;
	const char *gap = "";
	if (doc->title != NULL) {
		report_put(out, "", doc->title, "");
		report_put(out, " ", doc->span, "");
		fputc('\n', out);
		gap = "\n";
	}
	if (doc->lead != NULL) {
		report_put(out, gap, doc->lead, "\n");
		gap = "\n";
	}
	VEC_FOREACH (const struct part, part, &doc->parts) {
		const bool any = report_doc_has_content(part);
		if (!any && part->none == NULL && part->title != NULL)
			continue;
		fputs(gap, out);
		report_put(out, "", part->title, "\n");
		gap = "\n";
		report_doc_text_table(out, &part->table);
		for (size_t i = 0; i < part->trends.count; i++) {
			report_put(out, "  ", part->trends.items[i].service, "\n");
			report_doc_put_plot(out, &part->trends.items[i].trend, doc->arena);
		}
		for (size_t k = part->first; k < part->end; k++) {
			if (!doc->no_marks)
				fprintf(out, "%s ", mark_glyph(lines[k].mark, false));
			report_doc_text_line(out, part, &lines[k]);
		}
		report_put(out, "  ", any ? NULL : part->none, "\n");
		report_put(out, "  ", part->more, "\n");
	}
}

void report_doc_write_text(const struct report_content *content, FILE *out)
{
	if (content->text != NULL)
		content->text(out, content->data);
	else
		report_doc_write(content, true, report_doc_put_text, out);
}

/* Markdown */

static void report_doc_mark_line(FILE *out, const struct part *part,
				 const struct report_doc_line *line, bool is_first)
{
	char time[32];
	if (same_text(line->label, "") && !is_first)
		fputs("  \n  ", out);
	else
		fprintf(out, "%s%s- ", is_first ? "" : "\n", line->follows ? "  " : "");
	if (!text_is_empty(line->label))
		markdown_text(out, "**", line->label, ":** ");
	if (line->at_ms != 0)
		fprintf(out, "%s ",
			line->at_ms == CLOCK_UNKNOWN ? "\\-" : report_doc_time(part, line, time));
	markdown_text(out, "", line->text, "");
	markdown_code(out, " ", line->source, "");
	const char *before_code = line->label != NULL ? " " : "  \n  ";
	markdown_code(out, line->text[0] == '\0' ? "" : before_code, line->code, "");
}

static void report_doc_mark_part(FILE *out, const struct report_doc *doc, const struct part *part)
{
	const struct report_doc_line *lines = doc->lines.items;
	markdown_text(out, "\n## ", part->title, "\n");
	if (part->table.rows.count > 0) {
		fputc('\n', out);
		markdown_table(out, &part->table);
	}
	for (size_t i = 0; i < part->trends.count; i++) {
		markdown_text(out, "\n### ", part->trends.items[i].service, "\n\n");
		report_doc_put_plot(out, &part->trends.items[i].trend, doc->arena);
	}
	if (part->first < part->end) {
		fputc('\n', out);
		for (size_t k = part->first; k < part->end; k++)
			report_doc_mark_line(out, part, &lines[k], k == part->first);
		fputc('\n', out);
	}
	markdown_text(out, "\n", report_doc_has_content(part) ? NULL : part->none, "\n");
	markdown_text(out, "\n", part->more, "\n");
}

static void report_doc_put_markdown(const struct report_doc *doc, FILE *out)
{
	markdown_text(out, "# ", doc->title, "\n");
	markdown_text(out, "\n", doc->span, "\n");
	markdown_text(out, "\n", doc->lead, "\n");
	VEC_FOREACH (const struct part, part, &doc->parts) {
		if (report_doc_has_content(part) || part->none != NULL)
			report_doc_mark_part(out, doc, part);
	}
}

void report_doc_write_markdown(const struct report_content *content, FILE *out)
{
	report_doc_write(content, false, report_doc_put_markdown, out);
}

/* HTML */

/* The lines that follow from another one are a list in its item. */
static void report_doc_page_line(FILE *out, const struct part *part,
				 const struct report_doc_line *line, bool is_followed)
{
	char time[32];
	fputs("<li>", out);
	html_mark(out, line->mark);
	if (line->at_ms > 0)
		fprintf(out, "<span class=\"dim\">%s</span> ", report_doc_time(part, line, time));
	if (!text_is_empty(line->label))
		html_between(out, "<b>", line->label, ":</b> ");
	html_text(out, line->text);
	html_optional(out, " [", line->source, "]");
	if (line->code != NULL) {
		struct short_names *names = short_names_suspend();
		html_between(out, line->text[0] == '\0' ? "<code>" : "<br><code>", line->code,
			     "</code>");
		short_names_resume(names);
	}
	fputs(is_followed && !line->follows ? "<ul>\n" : "</li>\n", out);
	fputs(line->follows && !is_followed ? "</ul></li>\n" : "", out);
}

static void report_doc_page_lines(FILE *out, const struct part *part,
				  const struct report_doc_line *lines)
{
	const size_t fold = part->first + (part->unfolded == 0 ? part->end : part->unfolded);
	fputs("<ul>", out);
	for (size_t k = part->first; k < part->end; k++) {
		if (k == fold) {
			fputs("</ul>", out);
			html_begin_fold(out, "earlier", part->title, false);
			fprintf(out, "%zu more</summary><ul>", part->end - k);
		}
		report_doc_page_line(out, part, &lines[k],
				     k + 1 < part->end && lines[k + 1].follows);
	}
	fputs(fold < part->end ? "</ul></details>\n" : "</ul>\n", out);
}

static void report_doc_put_html(const struct report_doc *doc, FILE *out)
{
	html_begin(out, doc->title);
	html_optional(out, "<p class=\"dim\">", doc->span, "</p>\n");
	html_optional(out, "<p>", doc->lead, "</p>\n");
	VEC_FOREACH (const struct part, part, &doc->parts) {
		if (!report_doc_has_content(part) && part->none == NULL)
			continue;
		html_optional(out, "<h2>", part->title, "</h2>\n");
		grid_html_table(out, &part->table);
		html_trends_of(out, &part->trends, doc->arena);
		if (part->first < part->end)
			report_doc_page_lines(out, part, doc->lines.items);
		else if (!report_doc_has_content(part))
			html_between(out, "<p class=\"dim\">", part->none, "</p>\n");
		html_optional(out, "<p class=\"dim\">", part->more, "</p>\n");
	}
	html_end(out);
}

void report_doc_write_html(const struct report_content *content, FILE *out)
{
	if (content->html != NULL)
		content->html(out, content->data);
	else
		report_doc_write(content, false, report_doc_put_html, out);
}
