/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter explain`: explains the lines of a log, and suggests fixes. */

#include "cli/list.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/files/decode.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/catalogue_mistakes.h"
#include "cli/inputs.h"
#include "cli/pasted_status.h"
#include "config/settings.h"
#include "history/archives/input_detect.h"
#include "history/archives/saved_history.h"
#include "history/explain/digest.h"
#include "history/explain/paste.h"
#include "parsers/catalogue/catalogue.h"
#include "parsers/catalogue/row.h"
#include "report/report.h"
#include "report/sheet.h"

/* After this time without input, the explanations so far are printed: the log may still be growing. */
#define IDLE_MS 500

/* Longer lines are cut. */
#define LINE_MAX_BYTES (64 << 10)

/* Where the text after a label begins. */
#define TEXT_COLUMN 11

#define NOT_A_LOG "not a log file; pass an archive by its file name"

struct explain {
	struct digest *digest;
	struct paste paste;
	struct pasted_status status;
	struct bytes line; /* an incomplete line */
	size_t cut_lines;
	bool has_begun; /* the current input has had text */
	bool has_saved_status; /* that of an archive was printed */
	struct sheet sheet;
};

static void explain_take(void *user, const struct paste_line *line)
{
	const struct explain *explain = user;
	digest_add(explain->digest, line);
}

static void explain_end_line(struct explain *explain)
{
	const struct slice line = { text_or(explain->line.data, ""), explain->line.len };
	explain->cut_lines += line.len >= LINE_MAX_BYTES;
	bool is_status = pasted_status_line(&explain->status, line.s, line.len);
	/* The first line of a status can also be a message, but not the rest of one. */
	if (explain->status.entries.is_inside)
		paste_flush(&explain->paste);
	if (!is_status)
		paste_add(&explain->paste, line);
	bytes_reset(&explain->line);
}

/* Callback of decode_new(): gets a piece of the log. */
static bool explain_text(void *user, const char *data, size_t len, struct error *err)
{
	struct explain *explain = user;
	if (!explain->has_begun &&
	    detect_text(data, MIN(len, DETECT_TEXT_HEAD)).kinds == FILE_ARCHIVE)
		return error_set(err, NOT_A_LOG);
	if (!explain->has_begun)
		explain->paste.wrap = log_wrap_find(data, len);
	explain->has_begun = true;
	while (bytes_take_line(&explain->line, LINE_MAX_BYTES, &data, &len))
		explain_end_line(explain);
	return true;
}

static void explain_end_input(struct explain *explain)
{
	explain_end_line(explain);
	paste_flush(&explain->paste);
	explain->has_begun = false;
}

static void explain_print_line(struct sheet *sheet, const char *line)
{
	sheet_wrap(sheet, 4, line);
	sheet_end(sheet);
}

/* Prints the text if there is one, and the number of lines if there are several. */
static void explain_print_field(struct sheet *sheet, const char *label, const char *text,
				size_t count)
{
	if (text == NULL) {
		if (count > 1)
			sheet_line(sheet, 2, "(%zu similar lines)", count);
		return;
	}
	sheet_label(sheet, 2, label, TEXT_COLUMN);
	if (count > 1)
		sheet_line(sheet, TEXT_COLUMN, "%s (%zu similar lines)", text, count);
	else
		sheet_line(sheet, TEXT_COLUMN, "%s", text);
}

static void explain_print_steps(struct sheet *sheet, const struct digest_help *help)
{
	for (size_t i = 0; i < help->step_count; i++) {
		const struct catalogue_step *step = &help->steps[i];
		sheet_label(sheet, 2, i == 0 ? "Next:" : "", TEXT_COLUMN);
		if (step->kind == CATALOGUE_ADVICE)
			sheet_line(sheet, TEXT_COLUMN, "%s", step->words);
		else
			sheet_command(sheet, step->words);
	}
}

static void explain_print_recovery(struct sheet *sheet, const struct digest_entry *entry)
{
	if (entry->ended == 0)
		return;
	const char *last = entry->ended < entry->count ? ", but not after every failure" : "";
	sheet_label(sheet, 2, "Then:", TEXT_COLUMN);
	if (entry->returns > 1)
		sheet_line(sheet, TEXT_COLUMN, "it is flapping: it came back %zu times%s",
			   entry->returns, last);
	else
		sheet_line(sheet, TEXT_COLUMN, "it came back%s", last);
}

/* Prints what the other lines of a summary add to it. */
static void explain_print_parts(struct explain *explain, const struct digest_entry *summary)
{
	VEC_FOREACH (struct digest_entry *, at, &explain->digest->entries) {
		struct digest_entry *part = *at;
		if (part->summary != summary)
			continue;
		part->is_printed = true;
		if (part->kind == DIGEST_UNKNOWN && part->line != summary->reason_line)
			explain_print_field(&explain->sheet, "Unknown:", part->line, part->count);
		else if (!same_text(part->help.means, summary->cause.means))
			explain_print_field(&explain->sheet, "Also:", part->help.means, 1);
	}
}

static void explain_print_summary(struct explain *explain, const struct digest_entry *summary)
{
	struct sheet *sheet = &explain->sheet;
	if (summary->reason_line != NULL)
		explain_print_line(sheet, summary->reason_line);
	explain_print_line(sheet, summary->line);
	explain_print_field(sheet, "Means:", summary->help.means, summary->count);
	explain_print_field(sheet, "Reason:", text_or(summary->reason, "not in these lines"), 1);
	const struct digest_help *cause =
		summary->cause.means != NULL || summary->cause.step_count > 0 ? &summary->cause
									      : &summary->usual;
	if (summary->reason != NULL || cause->means != NULL)
		explain_print_field(
			sheet, "Cause:",
			text_or(cause->means, "unknown: holter does not know this reason"), 1);
	explain_print_parts(explain, summary);
	explain_print_steps(sheet, cause->step_count > 0 ? cause : &summary->help);
}

/* Prints the unknown lines together, after the others. */
static void explain_print_unknown(struct explain *explain, const struct vec *entries,
				  enum digest_kind kind, const char *heading)
{
	bool has_heading = false;
	VEC_FOREACH (struct digest_entry *, at, entries) {
		struct digest_entry *entry = *at;
		if (entry->is_printed || entry->kind != kind)
			continue;
		if (!has_heading)
			sheet_line(&explain->sheet, 0, "%s", heading);
		has_heading = entry->is_printed = true;
		sheet_to(&explain->sheet, 2);
		explain_print_line(&explain->sheet, entry->line);
		if (entry->count > 1)
			sheet_line(&explain->sheet, 4, "(%zu similar lines)", entry->count);
	}
	if (has_heading)
		sheet_end(&explain->sheet);
}

static void explain_print(struct explain *explain)
{
	paste_flush(&explain->paste);
	VEC_FOREACH (struct digest_entry *, at, &explain->digest->entries) {
		struct digest_entry *entry = *at;
		/* A single line is explained even if it is harmless. */
		if (entry->is_printed || entry->kind == DIGEST_UNKNOWN ||
		    (entry->summary != NULL && !entry->summary->is_printed) ||
		    (entry->kind == DIGEST_HARMLESS && explain->digest->counts.lines > 1))
			continue;
		entry->is_printed = true;
		if (entry->kind == DIGEST_SUMMARY) {
			explain_print_summary(explain, entry);
		} else {
			explain_print_line(&explain->sheet, entry->line);
			explain_print_field(&explain->sheet, "Means:", entry->help.means,
					    entry->count);
			explain_print_recovery(&explain->sheet, entry);
			explain_print_steps(&explain->sheet, &entry->help);
		}
		sheet_end(&explain->sheet);
	}
	const struct digest *digest = explain->digest;
	explain_print_unknown(explain, &digest->entries, DIGEST_UNKNOWN,
			      "Unknown warnings and errors:");
	if (digest->counts.lines > 1)
		explain_print_unknown(explain, &digest->unmarked, DIGEST_UNMARKED,
				      "Unknown lines without a log level:");
	fflush(stdout);
}

/* Reads more of a log. Prints the explanations so far if there is no input for a while. */
static ssize_t explain_read(struct explain *explain, int fd, char *buffer, size_t size)
{
	struct pollfd ready = { .fd = fd, .events = POLLIN };
	if (poll(&ready, 1, IDLE_MS) == 0)
		explain_print(explain);
	ssize_t len;
	do {
		len = read(fd, buffer, size);
	} while (len == -1 && errno == EINTR);
	return len;
}

static bool explain_file(struct explain *explain, int fd, const char *name, struct error *err)
{
	struct decode *decode = decode_new(SIZE_MAX, explain_text, explain);
	char buffer[64 << 10];
	ssize_t len = explain_read(explain, fd, buffer, sizeof(buffer));
	/* A person may begin with an empty line. */
	bool ok = len <= 0 || buffer[0] == '\n' || detect_is_text(buffer, (size_t)len) ||
		  error_set(err, NOT_A_LOG);
	while (ok && len > 0) {
		ok = decode_feed(decode, buffer, (size_t)len, err);
		len = ok ? explain_read(explain, fd, buffer, sizeof(buffer)) : 0;
	}
	if (ok && len == -1)
		ok = error_set(err, "%s", strerror(errno));
	ok = ok && decode_end(decode, err);
	decode_free(decode);
	explain_end_input(explain);
	return ok || error_prefix(err, "%s", name);
}

/* Reads the logs of a support archive, and its last status. */
static bool explain_archive(struct explain *explain, const char *path, struct error *err)
{
	struct saved_history *saved = saved_history_open(path, err);
	if (saved == NULL)
		return false;
	for (size_t i = 0; i < saved->note_count; i++)
		sheet_line(&explain->sheet, 0, "Missing data: %s", saved->notes[i]);
	for (size_t i = 0; i < saved->document_count; i++) {
		struct bytes text = { 0 };
		struct error why;
		if (!document_is_log(saved->documents[i].form))
			continue;
		if (!saved_history_read(saved, i, &text, &why))
			sheet_line(&explain->sheet, 0, "Not read completely: %s", why.text);
		if (text.len > 0 && explain_text(explain, text.data, text.len, &why))
			explain_end_input(explain);
		bytes_done(&text);
	}
	explain_print(explain);
	explain->has_saved_status |= pasted_status_print_saved(saved, &explain->sheet);
	saved_history_free(saved);
	return true;
}

/* Messages without times may be pasted with them, so they are read all the same. */
static void explain_name_other_kinds(const char *path)
{
	struct error err;
	struct inputs inputs = { .count = 0 };
	inputs_add(&inputs, path, &err);
	for (const struct input *input = inputs.items; input < inputs.items + inputs.count;
	     input++) {
		const unsigned kinds = input->detected.kinds;
		if (kinds == FILE_UNKNOWN || (kinds & (FILE_LOG | FILE_STATUS_TEXT)) != 0)
			continue;
		detect_refuse_part(&input->detected, input->name, path, &err);
		error_tell(&err, 0);
	}
	inputs_done(&inputs);
}

/* A word is the name of a file, "-" for standard input, or a line of a log. */
static bool explain_word(struct explain *explain, const char *word, struct error *err)
{
	if (strcmp(word, "-") == 0)
		return explain_file(explain, STDIN_FILENO, "standard input", err);
	if (strpbrk(word, " \t") != NULL && access(word, F_OK) != 0) {
		explain_text(explain, word, strlen(word), err);
		explain_end_input(explain);
		return true;
	}
	/* This leaves a pipe unread. */
	struct detected detected = { .kinds = FILE_UNKNOWN };
	if (input_detect(word, &detected, NULL) && (detected.kinds & FILES_SAVED_HISTORY) != 0)
		return explain_archive(explain, word, err);
	if (detected.kinds != FILE_UNKNOWN)
		explain_name_other_kinds(word);
	int fd = open(word, O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		return error_set(err, "%s: %s", word, strerror(errno));
	bool ok = explain_file(explain, fd, word, err);
	close(fd);
	return ok;
}

/* Says what the lack of findings is worth. */
static void explain_print_nothing(struct sheet *sheet, const struct digest_counts *counts)
{
	if (counts->lines == 0)
		sheet_line(sheet, 0, "No lines to explain.");
	else if (counts->logged == 0 && counts->lines > 1)
		sheet_line(sheet, 0,
			   "This does not look like a log: no line has a time, a program or a "
			   "level. Nothing was explained.");
	else if (counts->unmarked > 0 && counts->lines == 1)
		sheet_line(sheet, 0, "This message is unknown, and it has no log level.");
	else if (counts->unmarked > 0)
		sheet_line(sheet, 0,
			   "No line was explained. %zu of %zu have no log level, so errors among "
			   "them can go unnoticed.",
			   counts->unmarked, counts->lines);
	else if (counts->harmless == 0 || counts->lines > 1)
		sheet_line(sheet, 0, "No known problem matches %s.",
			   counts->lines == 1 ? "this line" : "these lines");
}

static void explain_print_sum(struct explain *explain)
{
	struct sheet *sheet = &explain->sheet;
	const struct digest_counts *counts = &explain->digest->counts;
	const bool is_empty = counts->explained == 0 &&
			      (counts->unknown == 0 || (counts->logged == 0 && counts->lines > 1));
	if (is_empty)
		explain_print_nothing(sheet, counts);
	else if (counts->lines > 1)
		sheet_line(sheet, 0, "%zu of %zu lines explained.", counts->explained,
			   counts->lines);
	if (counts->unknown > 0)
		sheet_line(sheet, 0, "%zu %s unknown, and may matter.", counts->unknown,
			   counts->unknown == 1 ? "warning or error is" : "warnings or errors are");
	if (counts->harmless > 0 && counts->lines > 1)
		sheet_line(sheet, 0, "%zu %s harmless.", counts->harmless,
			   counts->harmless == 1 ? "other looks like an error but is"
						 : "others look like errors but are");
	if (counts->left_out > 0)
		sheet_line(sheet, 0, "%zu of them are omitted: too many distinct messages.",
			   counts->left_out);
	if (!is_empty && counts->unmarked > 0)
		sheet_line(sheet, 0, "%zu %s no log level, so errors can go unnoticed.",
			   counts->unmarked,
			   counts->unmarked == 1 ? "unknown line has" : "unknown lines have");
	if (counts->unlisted > 0 && counts->unlisted < counts->unmarked)
		sheet_line(sheet, 0, "%zu without a level %s not listed.", counts->unlisted,
			   counts->unlisted == 1 ? "is" : "are");
}

int explain_run(const struct settings *settings)
{
	struct error err;
	if (settings->arg_count == 0 && isatty(STDIN_FILENO) == 1) {
		error_set(&err, "explain what? holter explain FILE, or journalctl -u pacemaker | "
				"holter explain");
		return error_tell(&err, EXIT_USAGE);
	}
	struct explain explain = {
		.digest = digest_new(catalogue_shared()),
		.paste = { .take = explain_take, .user = &explain },
		.sheet = { .out = stdout, .ascii = settings_bool(settings, OPT_ASCII) },
	};
	bool ok = settings->arg_count > 0 || explain_word(&explain, "-", &err);
	for (size_t i = 0; ok && i < settings->arg_count; i++)
		ok = explain_word(&explain, settings->args[i], &err);
	explain_print(&explain);
	const struct digest_counts *counts = &explain.digest->counts;
	bool has_status =
		pasted_status_print(&explain.status, &explain.sheet) || explain.has_saved_status;
	bool is_only_status = has_status && counts->logged == 0 && counts->unknown == 0;
	/* A file that cannot be read has no lines, and only an error. */
	if (!is_only_status && (ok || counts->lines > 0))
		explain_print_sum(&explain);
	if (explain.cut_lines > 0)
		sheet_line(&explain.sheet, 0, "%zu %s cut at %d KiB.", explain.cut_lines,
			   explain.cut_lines == 1 ? "line was" : "lines were",
			   LINE_MAX_BYTES >> 10);
	/* Authors of rows test them with this command. */
	catalogue_mistakes_print(catalogue_shared(), stderr);
	int status =
		ok && report_flush(stdout, &err) ? EXIT_SUCCESS : error_tell(&err, EXIT_NOT_READ);
	bytes_done(&explain.line);
	pasted_status_done(&explain.status);
	digest_free(explain.digest);
	return status;
}
