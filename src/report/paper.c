/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/paper.h"

#include <stdarg.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/short_names.h"
#include "base/text.h"
#include "base/zone.h"
#include "report/html.h"
#include "report/markdown.h"
#include "report/report.h"

#define LABEL_WIDTH 8 /* in a text */

struct part {
	const char *title;
	const char *none;
	const char *more;
	struct grid table;
	size_t first; /* index in `lines` */
	size_t end; /* the index after its last line */
	int64_t day_ms; /* of the paper */
	bool is_day; /* all lines are of one day */
};

static struct part *paper_last_part(struct paper *paper)
{
	return vec_last(&paper->parts, sizeof(struct part));
}

void paper_span(struct paper *paper, int64_t from_ms, int64_t to_ms)
{
	paper->span = paper_text(paper, "from %s to %s", CLOCK_LOCAL(from_ms, CLOCK_STAMP),
				 CLOCK_LOCAL(to_ms, CLOCK_STAMP));
}

void paper_part(struct paper *paper, const char *title, const char *none)
{
	VEC_ADD(&paper->parts, struct part, .title = title, .none = none,
		.first = paper->lines.count, .end = paper->lines.count, .day_ms = paper->day_ms);
}

void paper_list(struct paper *paper, const char *title, const char *const *sentences, size_t count)
{
	paper_part(paper, title, NULL);
	for (size_t i = 0; i < count; i++)
		paper_line(paper, 0, "%s", sentences[i]);
}

void paper_day(struct paper *paper, const char *title)
{
	paper_part(paper, paper_text(paper, "%s", title), NULL);
	paper_last_part(paper)->is_day = true;
}

static const char *PRINTF_LIKE(2, 0)
	paper_format_text(struct paper *paper, const char *fmt, va_list args)
{
	char text[REPORT_TEXT_SIZE];
	vsnprintf(text, sizeof(text), fmt, args);
	return arena_strdup(paper->arena, text);
}

const char *paper_text(struct paper *paper, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	const char *text = paper_format_text(paper, fmt, args);
	va_end(args);
	return text;
}

struct paper_line *paper_line(struct paper *paper, int64_t at_ms, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	struct paper_line *line = vec_add(&paper->lines, sizeof(*line));
	if (paper->parts.count > 0)
		paper_last_part(paper)->end++;
	line->at_ms = at_ms;
	line->text = paper_format_text(paper, fmt, args);
	va_end(args);
	return line;
}

void paper_table(struct paper *paper, struct grid grid)
{
	paper_last_part(paper)->table = grid;
}

static bool paper_has_content(const struct part *part)
{
	return part->first < part->end || part->table.rows.count > 0;
}

void paper_more(struct paper *paper, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	paper_last_part(paper)->more = paper_format_text(paper, fmt, args);
	va_end(args);
}

/* "08:38:43", or with the day in front. */
static const char *paper_time(const struct part *part, const struct paper_line *line, char out[32])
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

/* Fills a paper with the content, and writes it. Readers of a mail or a ticket may be elsewhere, so only a text keeps the zone. */
static void paper_write(const struct report_content *content, bool is_text,
			void (*write)(const struct paper *paper, FILE *out), FILE *out)
{
	const struct zone *shown = clock_show_zone(is_text ? clock_shown_zone() : &zone_utc);
	struct paper paper = { .is_text = is_text, .arena = arena_new() };
	content->paper(&paper, content->data);
	write(&paper, out);
	VEC_FOREACH (struct part, part, &paper.parts)
		grid_done(&part->table);
	vec_done(&paper.parts);
	vec_done(&paper.lines);
	arena_free(paper.arena);
	clock_show_zone(shown);
}

/* Text */

static void paper_text_line(FILE *out, const struct part *part, const struct paper_line *line)
{
	char time[32];
	if (line->at_ms != 0)
		fprintf(out, "%-*s  ", part->day_ms == 0 && !part->is_day ? 19 : 8,
			paper_time(part, line, time));
	if (line->label != NULL)
		fprintf(out, "%-*s ", LABEL_WIDTH, line->label);
	report_put(out, line->follows ? "  " : "", line->text, "");
	report_put(out, "  [", line->source, "]");
	report_put(out, line->text[0] == '\0' ? "" : "\n      ", line->code, "");
	fputc('\n', out);
}

static void paper_text_table(FILE *out, const struct grid *table)
{
	if (table->rows.count == 0)
		return;
	const char *const *lines = grid_format_lines(table, false);
	for (size_t i = 0; i <= table->rows.count; i++)
		report_put(out, "", lines[i], "\n");
	report_put(out, "", table->note, "\n");
}

static void paper_put_text(const struct paper *paper, FILE *out)
{
	const struct paper_line *lines = paper->lines.items;
	const char *gap = "";
	if (paper->title != NULL) {
		report_put(out, "", paper->title, "");
		report_put(out, " ", paper->span, "");
		fputc('\n', out);
		gap = "\n";
	}
	if (paper->lead != NULL) {
		report_put(out, gap, paper->lead, "\n");
		gap = "\n";
	}
	VEC_FOREACH (const struct part, part, &paper->parts) {
		const bool any = paper_has_content(part);
		if (!any && part->none == NULL && part->title != NULL)
			continue;
		fputs(gap, out);
		report_put(out, "", part->title, "\n");
		gap = "\n";
		paper_text_table(out, &part->table);
		for (size_t k = part->first; k < part->end; k++) {
			if (!paper->no_marks)
				fprintf(out, "%s ", mark_glyph(lines[k].mark, false));
			paper_text_line(out, part, &lines[k]);
		}
		report_put(out, "  ", any ? NULL : part->none, "\n");
		report_put(out, "  ", part->more, "\n");
	}
}

void paper_write_text(const struct report_content *content, FILE *out)
{
	if (content->text != NULL)
		content->text(out, content->data);
	else
		paper_write(content, true, paper_put_text, out);
}

/* Markdown */

static void paper_mark_line(FILE *out, const struct part *part, const struct paper_line *line,
			    bool is_first)
{
	char time[32];
	if (line->label != NULL && line->label[0] == '\0' && !is_first)
		fputs("  \n  ", out);
	else
		fprintf(out, "%s%s- ", is_first ? "" : "\n", line->follows ? "  " : "");
	if (line->label != NULL && line->label[0] != '\0')
		markdown_text(out, "**", line->label, ":** ");
	if (line->at_ms != 0)
		fprintf(out, "%s ",
			line->at_ms == CLOCK_UNKNOWN ? "\\-" : paper_time(part, line, time));
	markdown_text(out, "", line->text, "");
	markdown_code(out, " ", line->source, "");
	const char *before_code = line->label != NULL ? " " : "  \n  ";
	markdown_code(out, line->text[0] == '\0' ? "" : before_code, line->code, "");
}

static void paper_mark_part(FILE *out, const struct paper *paper, const struct part *part)
{
	const struct paper_line *lines = paper->lines.items;
	markdown_text(out, "\n## ", part->title, "\n");
	if (part->table.rows.count > 0) {
		fputc('\n', out);
		markdown_table(out, &part->table);
	}
	if (part->first < part->end) {
		fputc('\n', out);
		for (size_t k = part->first; k < part->end; k++)
			paper_mark_line(out, part, &lines[k], k == part->first);
		fputc('\n', out);
	}
	markdown_text(out, "\n", paper_has_content(part) ? NULL : part->none, "\n");
	markdown_text(out, "\n", part->more, "\n");
}

static void paper_put_markdown(const struct paper *paper, FILE *out)
{
	markdown_text(out, "# ", paper->title, "\n");
	markdown_text(out, "\n", paper->span, ", all times in UTC\n");
	markdown_text(out, "\n", paper->lead, "\n");
	VEC_FOREACH (const struct part, part, &paper->parts) {
		if (paper_has_content(part) || part->none != NULL)
			paper_mark_part(out, paper, part);
	}
}

void paper_write_markdown(const struct report_content *content, FILE *out)
{
	paper_write(content, false, paper_put_markdown, out);
}

/* HTML */

/* The lines that follow from another one are a list in its item. */
static void paper_page_line(FILE *out, const struct part *part, const struct paper_line *line,
			    bool is_followed)
{
	char time[32];
	fputs("<li>", out);
	html_mark(out, line->mark);
	if (line->at_ms > 0)
		fprintf(out, "<span class=\"dim\">%s</span> ", paper_time(part, line, time));
	if (line->label != NULL && line->label[0] != '\0')
		html_between(out, "<b>", line->label, ":</b> ");
	html_text(out, line->text);
	if (line->source != NULL)
		html_between(out, " [", line->source, "]");
	if (line->code != NULL) {
		struct short_names *names = short_names_suspend();
		html_between(out, line->text[0] == '\0' ? "<code>" : "<br><code>", line->code,
			     "</code>");
		short_names_resume(names);
	}
	fputs(is_followed && !line->follows ? "<ul>\n" : "</li>\n", out);
	fputs(line->follows && !is_followed ? "</ul></li>\n" : "", out);
}

static void paper_put_html(const struct paper *paper, FILE *out)
{
	const struct paper_line *lines = paper->lines.items;
	html_begin(out, paper->title);
	if (!paper->has_days)
		html_between(out, "<p class=\"dim\">", paper->span,
			     paper->span == NULL ? "all times in UTC</p>\n"
						 : ", all times in UTC</p>\n");
	if (paper->lead != NULL)
		html_between(out, "<p>", paper->lead, "</p>\n");
	VEC_FOREACH (const struct part, part, &paper->parts) {
		const bool any = part->first < part->end;
		if (!paper_has_content(part) && part->none == NULL)
			continue;
		if (part->title != NULL)
			html_between(out, "<h2>", part->title, "</h2>\n");
		grid_html_table(out, &part->table);
		fputs(any ? "<ul>" : "", out);
		for (size_t k = part->first; k < part->end; k++)
			paper_page_line(out, part, &lines[k],
					k + 1 < part->end && lines[k + 1].follows);
		if (any)
			fputs("</ul>\n", out);
		else if (!paper_has_content(part))
			html_between(out, "<p class=\"dim\">", part->none, "</p>\n");
		if (part->more != NULL)
			html_between(out, "<p class=\"dim\">", part->more, "</p>\n");
	}
	html_end(out);
}

void paper_write_html(const struct report_content *content, FILE *out)
{
	if (content->html != NULL)
		content->html(out, content->data);
	else
		paper_write(content, false, paper_put_html, out);
}
