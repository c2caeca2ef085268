/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the findings of `holter review` as text, JSON, a table or HTML. */

#include "cli/findings.h"

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "diagnosis/review/finding.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/report.h"
#include "report/sheet.h"

/* The first findings of a check are printed in full, the next ones only by name. */
#define WHOLE_MOST 3
#define NAMED_MOST 5

#define MARGIN      2
#define TEXT_COLUMN (MARGIN + 11)
#define LABEL_WIDTH 10

static void findings_put_labelled(struct sheet *sheet, const char *label, const char *text)
{
	if (text == NULL)
		return;
	sheet_label(sheet, TEXT_COLUMN, label, TEXT_COLUMN + LABEL_WIDTH);
	sheet_line(sheet, TEXT_COLUMN + LABEL_WIDTH, "%s", text);
}

static void findings_put_remedy(struct sheet *sheet, const struct finding *finding)
{
	const char *command = finding->remedy_command;
	if (command == NULL) {
		findings_put_labelled(sheet, "fix", finding->remedy);
		return;
	}
	sheet_label(sheet, TEXT_COLUMN, "fix", TEXT_COLUMN + LABEL_WIDTH);
	sheet_line(sheet, TEXT_COLUMN + LABEL_WIDTH, "%.*s", (int)(command - finding->remedy),
		   finding->remedy);
	sheet_to(sheet, TEXT_COLUMN + LABEL_WIDTH);
	sheet_command(sheet, command);
}

static void findings_put_finding(struct sheet *sheet, const struct finding *finding)
{
	struct bytes seen = { 0 };
	sheet_severity(sheet, MARGIN, finding->severity);
	sheet_line(sheet, TEXT_COLUMN, "%s", finding->text);
	bytes_printf(&seen, "%s [%s]", finding->evidence, finding->code);
	findings_put_labelled(sheet, "evidence", seen.data);
	findings_put_labelled(sheet, "risk", finding->effect);
	findings_put_remedy(sheet, finding);
	if (finding->command != NULL) {
		sheet_label(sheet, TEXT_COLUMN, finding->remedy == NULL ? "fix" : "",
			    TEXT_COLUMN + LABEL_WIDTH);
		sheet_command(sheet, finding->command);
	}
	if (finding->equivalent != NULL) {
		sheet_label(sheet, TEXT_COLUMN, "or", TEXT_COLUMN + LABEL_WIDTH);
		sheet_command(sheet, finding->equivalent);
	}
	findings_put_labelled(sheet, "source", finding->source);
	bytes_done(&seen);
}

/* Index after the last finding of the same check and severity. */
static size_t findings_same_end(const struct findings *findings, size_t first)
{
	size_t end = first + 1;
	while (end < findings->count &&
	       findings->items[end].severity == findings->items[first].severity &&
	       strcmp(findings->items[end].code, findings->items[first].code) == 0)
		end++;
	return end;
}

static void findings_put_others(struct sheet *sheet, const struct findings *findings, size_t first,
				size_t end)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "and %zu more [%s]:", end - first, findings->items[first].code);
	for (size_t i = first; i < end && i < first + NAMED_MOST; i++)
		bytes_printf(&text, "%s %s", i == first ? "" : ",", findings->items[i].subject);
	if (end - first > NAMED_MOST)
		bytes_append_string(&text, " …");
	sheet_line(sheet, TEXT_COLUMN, "%s", text.data);
	bytes_done(&text);
}

/* "2 critical, 3 warnings; partly checked", "no risks found". */
static void findings_put_counts(struct bytes *out, const struct findings *findings)
{
	static const char *const words[SEVERITY_COUNT][2] = {
		[SEVERITY_CRITICAL] = { "critical", "critical" },
		[SEVERITY_WARNING] = { "warning", "warnings" },
		[SEVERITY_INFO] = { "informational", "informational" },
	};
	size_t counts[SEVERITY_COUNT] = { 0 };
	const char *sep = "";
	for (size_t i = 0; i < findings->count; i++)
		counts[findings->items[i].severity]++;
	for (size_t severity = SEVERITY_COUNT; severity-- > 0;) {
		if (counts[severity] == 0)
			continue;
		bytes_printf(out, "%s%zu %s", sep, counts[severity],
			     words[severity][counts[severity] > 1]);
		sep = ", ";
	}
	if (findings->refuser != NULL)
		bytes_printf(out, "%srefused by %s", findings->count > 0 ? "; " : "",
			     findings->refuser);
	else if (findings->is_partial)
		bytes_printf(out, "%s; partly checked", findings->count > 0 ? "" : "no findings");
	else if (findings->count == 0)
		bytes_append_string(out, "no risks found");
}

static const char *findings_coverage(const struct findings *findings)
{
	if (findings->refuser != NULL)
		return "refused";
	return findings->is_partial ? "partial" : "complete";
}

/* "no-monitor vip: it is watched elsewhere (ann, for good)" */
static const char *findings_accepted_text(const struct finding *finding, struct bytes *out)
{
	bytes_reset(out);
	bytes_printf(out, "%s %s: %s (%s, ", finding->code, finding->subject,
		     finding->accepted_reason, finding->accepted_by);
	if (finding->accepted_until_ms == 0)
		bytes_append_string(out, "permanently)");
	else
		bytes_printf(out, "until %s)",
			     CLOCK_LOCAL(finding->accepted_until_ms, CLOCK_STAMP));
	return out->data;
}

static void findings_text(FILE *out, const void *data)
{
	const struct review_report *report = data;
	const struct findings *findings = report->findings;
	struct sheet sheet = { .out = out, .ascii = report->ascii };
	struct bytes words = { 0 };
	bytes_append_string(&words, report->cluster);
	if (report->at_ms != CLOCK_UNKNOWN)
		bytes_printf(&words, " (%s)", CLOCK_LOCAL(report->at_ms, CLOCK_STAMP));
	bytes_append_string(&words, ": ");
	findings_put_counts(&words, findings);
	sheet_line(&sheet, 0, "%s", words.data);
	for (size_t i = 0; i < findings->count;) {
		size_t end = findings_same_end(findings, i);
		size_t whole =
			!report->is_unfolded && end - i > WHOLE_MOST + 1 ? i + WHOLE_MOST : end;
		for (; i < whole; i++) {
			sheet_end(&sheet);
			findings_put_finding(&sheet, &findings->items[i]);
		}
		if (whole < end)
			findings_put_others(&sheet, findings, whole, end);
		i = end;
	}
	if (findings->accepted_count > 0)
		sheet_heading(&sheet, "Accepted");
	for (size_t i = 0; i < findings->accepted_count; i++)
		sheet_line(&sheet, MARGIN, "%s",
			   findings_accepted_text(&findings->accepted[i], &words));
	if (findings->untried_count > 0)
		sheet_heading(&sheet, "Not checked");
	for (size_t i = 0; i < findings->untried_count; i++)
		sheet_line(&sheet, MARGIN, "%s", findings->untried[i]);
	bytes_done(&words);
}

static void findings_emit(struct emitter *e, const char *key, const struct finding *items,
			  size_t count)
{
	emit_open(e, key, '[', false);
	for (size_t i = 0; i < count; i++) {
		const struct finding *finding = &items[i];
		emit_open(e, NULL, '{', false);
		emit_text(e, "code", finding->code);
		emit_text(e, "subject", finding->subject);
		emit_text(e, "severity", severity_name(finding->severity));
		emit_text(e, "problem", problem_code_name(finding->problem));
		emit_text(e, "text", finding->text);
		emit_text(e, "evidence", finding->evidence);
		emit_text(e, "effect", finding->effect);
		emit_text(e, "remedy", finding->remedy);
		emit_text(e, "command", finding->command);
		emit_text(e, "equivalent", finding->equivalent);
		emit_text(e, "source", finding->source);
		if (finding->accepted_by != NULL) {
			emit_text(e, "accepted_by", finding->accepted_by);
			emit_text(e, "reason", finding->accepted_reason);
			emit_time(e, "until",
				  finding->accepted_until_ms == 0 ? CLOCK_UNKNOWN
								  : finding->accepted_until_ms);
		}
		emit_close(e);
	}
	emit_close(e);
}

static void findings_json(struct emitter *e, const void *data)
{
	const struct review_report *report = data;
	const struct findings *findings = report->findings;
	emit_text(e, "cluster", report->cluster);
	emit_time(e, "time", report->at_ms);
	emit_text(e, "coverage", findings_coverage(findings));
	findings_emit(e, "findings", findings->items, findings->count);
	findings_emit(e, "accepted", findings->accepted, findings->accepted_count);
	emit_texts(e, "not_checked", findings->untried, findings->untried_count);
}

static const struct grid_column columns[] = {
	{ "severity", "Severity", false }, { "code", "Code", false },
	{ "subject", "Subject", false },   { "text", "Finding", false },
	{ "evidence", "Evidence", false }, { "effect", "Risk", false },
	{ "remedy", "Fix", false },        { "command", "Command", false },
	{ "source", "Source", false },
};

static struct grid findings_table(const void *data)
{
	const struct review_report *report = data;
	struct grid grid = GRID("findings", "Findings", columns);
	for (size_t i = 0; i < report->findings->count; i++) {
		const struct finding *finding = &report->findings->items[i];
		grid_row(&grid, mark_of_severity(finding->severity));
		grid_put(&grid, severity_name(finding->severity));
		grid_put(&grid, finding->code);
		grid_put(&grid, finding->subject);
		grid_put(&grid, finding->text);
		grid_put(&grid, finding->evidence);
		grid_put(&grid, finding->effect);
		grid_put(&grid, finding->remedy);
		grid_put(&grid, finding->command);
		grid_put(&grid, finding->source);
	}
	return grid;
}

static void findings_html(FILE *out, const void *data)
{
	const struct review_report *report = data;
	const struct findings *findings = report->findings;
	struct bytes words = { 0 };
	bytes_printf(&words, "%s: ", report->cluster);
	findings_put_counts(&words, findings);
	html_begin(out, "Configuration review");
	html_between(out, "<p>", words.data, "</p>\n");
	grid_html(out, findings_table(report));
	for (size_t i = 0; i < findings->accepted_count; i++)
		html_between(out, i == 0 ? "<h2>Accepted</h2>\n<ul><li>" : "<li>",
			     findings_accepted_text(&findings->accepted[i], &words), "</li>\n");
	fputs(findings->accepted_count > 0 ? "</ul>\n" : "", out);
	for (size_t i = 0; i < findings->untried_count; i++)
		html_between(out, i == 0 ? "<h2>Not checked</h2>\n<ul><li>" : "<li>",
			     findings->untried[i], "</li>\n");
	fputs(findings->untried_count > 0 ? "</ul>\n" : "", out);
	html_end(out);
	bytes_done(&words);
}

bool findings_write(const struct review_report *report, const char *format, FILE *out,
		    struct error *err)
{
	const struct report_content content = {
		.data = report,
		.schema = "holter-review/1",
		.json = findings_json,
		.table = findings_table,
		.text = findings_text,
		.html = findings_html,
	};
	return report_write(&content, format, out, err);
}
