/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/paper.h"

#include <stdarg.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/zone.h"
#include "report/html.h"
#include "report/report.h"

#define TEXT_SIZE 2048

struct part {
	const char *title;
	const char *none;
	const char *more;
	size_t first; /* index in `lines` */
	int64_t day_ms; /* lines of this day have times without the day; 0: all have it */
	bool is_day; /* all lines are of one day */
};

const struct zone *paper_zone(const char *format)
{
	return clock_show_zone(strcmp(format, "text") == 0 ? clock_shown_zone() : &zone_utc);
}

void paper_done(struct paper *paper)
{
	vec_done(&paper->parts);
	vec_done(&paper->lines);
	arena_free(paper->arena);
}

static struct arena *paper_arena(struct paper *paper)
{
	if (paper->arena == NULL)
		paper->arena = arena_new();
	return paper->arena;
}

void paper_part(struct paper *paper, const char *title, const char *none)
{
	VEC_ADD(&paper->parts, struct part, title, none, NULL, paper->lines.count, paper->day_ms,
		false);
}

void paper_day(struct paper *paper, const char *title)
{
	paper_part(paper, paper_text(paper, "%s", title), NULL);
	((struct part *)vec_last(&paper->parts, sizeof(struct part)))->is_day = true;
}

static const char *PRINTF_LIKE(2, 0)
	paper_format_text(struct paper *paper, const char *fmt, va_list args)
{
	char text[TEXT_SIZE];
	vsnprintf(text, sizeof(text), fmt, args);
	return arena_strdup(paper_arena(paper), text);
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
	line->at_ms = at_ms;
	line->text = paper_format_text(paper, fmt, args);
	va_end(args);
	return line;
}

void paper_more(struct paper *paper, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	((struct part *)vec_last(&paper->parts, sizeof(struct part)))->more =
		paper_format_text(paper, fmt, args);
	va_end(args);
}

/* Returns the index after the last line of a part. */
static size_t paper_part_end(const struct paper *paper, size_t part)
{
	const struct part *parts = paper->parts.items;
	return part + 1 < paper->parts.count ? parts[part + 1].first : paper->lines.count;
}

static bool paper_is_left_out(const struct paper *paper, size_t part)
{
	const struct part *parts = paper->parts.items;
	return parts[part].none == NULL && parts[part].first == paper_part_end(paper, part);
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

/* Text */

/* Writes a cleaned text between two unchanged ones; nothing if it is NULL. */
static void paper_put_clean(FILE *out, const char *before, const char *text, const char *after)
{
	char clean[TEXT_SIZE];
	if (text != NULL)
		fprintf(out, "%s%s%s", before, text_clean(text, clean, sizeof(clean)), after);
}

static void paper_text_line(FILE *out, const struct part *part, const struct paper_line *line)
{
	char time[32];
	fprintf(out, "%s ", mark_glyph(line->mark, false));
	if (line->at_ms != 0)
		fprintf(out, "%-*s  ", part->day_ms == 0 && !part->is_day ? 19 : 8,
			paper_time(part, line, time));
	paper_put_clean(out, line->follows ? "  " : "", line->text, "");
	paper_put_clean(out, "  [", line->source, "]");
	fputc('\n', out);
	paper_put_clean(out, "      ", line->code, "\n");
}

static void paper_write_text(const struct paper *paper, FILE *out)
{
	const struct part *parts = paper->parts.items;
	const struct paper_line *lines = paper->lines.items;
	const char *gap = "";
	if (paper->title != NULL) {
		paper_put_clean(out, "", paper->title, "");
		paper_put_clean(out, " ", paper->span, "");
		fputc('\n', out);
		gap = "\n";
	}
	if (paper->lead != NULL) {
		paper_put_clean(out, gap, paper->lead, "\n");
		gap = "\n";
	}
	for (size_t i = 0; i < paper->parts.count; i++) {
		size_t end = paper_part_end(paper, i);
		if (paper_is_left_out(paper, i))
			continue;
		fprintf(out, "%s%s\n", gap, parts[i].title);
		gap = "\n";
		for (size_t k = parts[i].first; k < end; k++)
			paper_text_line(out, &parts[i], &lines[k]);
		if (parts[i].first == end)
			fprintf(out, "  %s\n", parts[i].none);
		paper_put_clean(out, "  ", parts[i].more, "\n");
	}
}

/* Markdown: text from a source becomes no link, element or list. */

/* Writes an escaped text between two pieces of Markdown; nothing if it is NULL. */
static void paper_mark_text(FILE *out, const char *before, const char *text, const char *after)
{
	char clean[TEXT_SIZE];
	if (text == NULL)
		return;
	fputs(before, out);
	text_clean(text, clean, sizeof(clean));
	size_t digits = strspn(clean, "0123456789");
	for (const char *s = clean; *s != '\0'; s++) {
		bool begins_list = (s == clean && strchr("-+=", *s) != NULL) ||
				   (digits > 0 && s == clean + digits && strchr(".)", *s) != NULL);
		bool begins_link = (*s == ':' && s[1] == '/') ||
				   (*s == '.' && s >= clean + 3 && memcmp(s - 3, "www", 3) == 0);
		if (begins_list || begins_link || strchr("\\`*_[]<>&#|~!@$", *s) != NULL)
			fputc('\\', out);
		fputc(*s, out);
	}
	fputs(after, out);
}

/* Writes code between more backticks than there are in a row in it. */
static void paper_mark_code(FILE *out, const char *text)
{
	char clean[TEXT_SIZE];
	size_t longest = 0;
	text_clean(text, clean, sizeof(clean));
	for (const char *s = clean; *s != '\0'; s += *s != '\0') {
		size_t run = strspn(s, "`");
		longest = MAX(run, longest);
		s += run;
	}
	for (size_t i = 0; i <= longest; i++)
		fputc('`', out);
	fprintf(out, " %s ", clean);
	for (size_t i = 0; i <= longest; i++)
		fputc('`', out);
}

static void paper_mark_line(FILE *out, const struct part *part, const struct paper_line *line)
{
	char time[32];
	fputs(line->follows ? "  - " : "- ", out);
	if (line->at_ms != 0)
		fprintf(out, "%s ", paper_time(part, line, time));
	paper_mark_text(out, "", line->text, "");
	if (line->source != NULL) {
		fputc(' ', out);
		paper_mark_code(out, line->source);
	}
	if (line->code != NULL) {
		fputs("  \n  ", out);
		paper_mark_code(out, line->code);
	}
	fputc('\n', out);
}

static void paper_write_markdown(const struct paper *paper, FILE *out)
{
	const struct part *parts = paper->parts.items;
	const struct paper_line *lines = paper->lines.items;
	paper_mark_text(out, "# ", paper->title, "\n\n");
	paper_mark_text(out, "", paper->span, ", all times in UTC\n\n");
	paper_mark_text(out, "", paper->lead, "\n\n");
	for (size_t i = 0; i < paper->parts.count; i++) {
		size_t end = paper_part_end(paper, i);
		if (paper_is_left_out(paper, i))
			continue;
		fprintf(out, "## %s\n\n", parts[i].title);
		for (size_t k = parts[i].first; k < end; k++)
			paper_mark_line(out, &parts[i], &lines[k]);
		if (parts[i].first == end)
			fprintf(out, "%s\n", parts[i].none);
		paper_mark_text(out, "\n", parts[i].more, "\n");
		fputs(i + 1 < paper->parts.count ? "\n" : "", out);
	}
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
	html_text(out, line->text);
	if (line->source != NULL)
		html_between(out, " [", line->source, "]");
	if (line->code != NULL)
		html_between(out, "<br><code>", line->code, "</code>");
	fputs(is_followed && !line->follows ? "<ul>\n" : "</li>\n", out);
	fputs(line->follows && !is_followed ? "</ul></li>\n" : "", out);
}

static void paper_write_html(const struct paper *paper, FILE *out)
{
	const struct part *parts = paper->parts.items;
	const struct paper_line *lines = paper->lines.items;
	html_begin(out, paper->title);
	if (!paper->has_days)
		html_between(out, "<p class=\"dim\">", paper->span,
			     paper->span == NULL ? "all times in UTC</p>\n"
						 : ", all times in UTC</p>\n");
	if (paper->lead != NULL)
		html_between(out, "<p>", paper->lead, "</p>\n");
	for (size_t i = 0; i < paper->parts.count; i++) {
		size_t end = paper_part_end(paper, i);
		bool any = parts[i].first < end;
		if (paper_is_left_out(paper, i))
			continue;
		fprintf(out, "<h2>%s</h2>\n%s", parts[i].title, any ? "<ul>" : "");
		for (size_t k = parts[i].first; k < end; k++)
			paper_page_line(out, &parts[i], &lines[k],
					k + 1 < end && lines[k + 1].follows);
		if (any)
			fputs("</ul>\n", out);
		else
			fprintf(out, "<p class=\"dim\">%s</p>\n", parts[i].none);
		if (parts[i].more != NULL)
			html_between(out, "<p class=\"dim\">", parts[i].more, "</p>\n");
	}
	html_end(out);
}

bool paper_write(const struct paper *paper, const char *format, FILE *out, struct error *err)
{
	if (strcmp(format, "text") == 0)
		paper_write_text(paper, out);
	else if (strcmp(format, "markdown") == 0)
		paper_write_markdown(paper, out);
	else
		paper_write_html(paper, out);
	return report_flush(out, err);
}
