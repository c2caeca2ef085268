/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter explain`: what the lines of a log mean, and what helps. */

#include "cli/list.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "archives/intake.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "catalogue/catalogue.h"
#include "catalogue/row.h"
#include "cli/catalogue_mistakes.h"
#include "config/settings.h"
#include "files/decode.h"
#include "report/report.h"
#include "report/sheet.h"
#include "timeline/log_meaning.h"

/* After this time without input, the explanations so far are printed: the log may still be growing. */
#define IDLE_MS 500

/* Longer lines are cut. */
#define LINE_MAX_BYTES (64 << 10)

/* Where the text after a label begins. */
#define TEXT_COLUMN 11

/* Maximum scratch memory for lines before it is freed. */
#define SCRATCH_MAX_BYTES (1 << 20)

/* Maximum number and size of different items: a hostile log could contain any number. */
#define ITEMS_MAX       1000
#define ITEMS_MAX_BYTES (32 << 20)

/* Lines with the same meaning. */
struct item {
	const char *line; /* the first of them, masked */
	struct log_meaning meaning;
	const struct catalogue_step *steps;
	size_t step_count;
	size_t count;
	bool is_printed;
};

struct explain {
	struct arena *arena; /* for the items */
	struct arena *scratch; /* for the current line */
	struct vec items;
	struct map known; /* index of an item, by its row and meaning */
	struct bytes line; /* an incomplete line */
	size_t lines;
	size_t explained;
	size_t harmless; /* lines that only look like trouble */
	size_t left_out; /* lines beyond the limits for items */
	struct sheet sheet;
};

/* What distinguishes lines of the same row: the meaning, or else the first step. NULL if the line yields neither. */
static const char *explain_gist(const struct log_meaning *meaning, struct arena *arena)
{
	if (meaning->means != NULL)
		return meaning->means;
	size_t count;
	const struct catalogue_step *steps = log_meaning_steps(meaning, arena, &count);
	return count == 0 ? NULL : steps[0].words;
}

static void explain_add(struct explain *explain, const char *line, size_t len,
			const struct log_meaning *meaning)
{
	const char *gist = explain_gist(meaning, explain->scratch);
	if (gist == NULL)
		return;
	explain->explained += !meaning->is_harmless;
	explain->harmless += meaning->is_harmless;
	const char *key = arena_printf(explain->scratch, "%s %s", meaning->row->origin, gist);
	struct item *items = explain->items.items;
	size_t at = map_get(&explain->known, key);
	if (items != NULL && at != MAP_NONE) {
		items[at].count++;
		return;
	}
	if (explain->items.count == ITEMS_MAX || arena_size(explain->arena) > ITEMS_MAX_BYTES) {
		explain->left_out++;
		return;
	}
	char masked[SHEET_TEXT_SIZE];
	secret_mask_line(line, len, masked, sizeof(masked));
	map_add(&explain->known, arena_strdup(explain->arena, key), explain->items.count);
	struct item *item = vec_push(&explain->items, sizeof(*item));
	*item = (struct item){ .line = arena_strdup(explain->arena, masked), .count = 1 };
	log_meaning_find(catalogue_shared(), line, len, explain->arena, &item->meaning);
	item->steps = log_meaning_steps(&item->meaning, explain->arena, &item->step_count);
}

static void explain_line(struct explain *explain, const char *line, size_t len)
{
	struct log_meaning meaning;
	if (len == 0)
		return;
	explain->lines++;
	if (log_meaning_find(catalogue_shared(), line, len, explain->scratch, &meaning))
		explain_add(explain, line, len, &meaning);
	if (arena_size(explain->scratch) < SCRATCH_MAX_BYTES)
		return;
	arena_free(explain->scratch);
	explain->scratch = arena_new();
}

static void explain_end_line(struct explain *explain)
{
	explain_line(explain, text_or(explain->line.data, ""), explain->line.len);
	bytes_reset(&explain->line);
}

/* Callback of decode_new(): gets a piece of the log. */
static bool explain_text(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct explain *explain = user;
	while (bytes_take_line(&explain->line, LINE_MAX_BYTES, &data, &len))
		explain_end_line(explain);
	return true;
}

static void explain_print_steps(struct sheet *sheet, const struct item *item)
{
	for (size_t i = 0; i < item->step_count; i++) {
		const struct catalogue_step *step = &item->steps[i];
		sheet_label(sheet, 2, i == 0 ? "Next:" : "", TEXT_COLUMN);
		if (step->kind == CATALOGUE_ADVICE)
			sheet_line(sheet, TEXT_COLUMN, "%s", step->words);
		else
			sheet_command(sheet, step->words);
	}
}

static void explain_print_meaning(struct sheet *sheet, const struct item *item)
{
	if (item->meaning.means == NULL) {
		if (item->count > 1)
			sheet_line(sheet, 2, "(%zu similar lines)", item->count);
		return;
	}
	sheet_label(sheet, 2, "Meaning:", TEXT_COLUMN);
	if (item->count > 1)
		sheet_line(sheet, TEXT_COLUMN, "%s (%zu similar lines)", item->meaning.means,
			   item->count);
	else
		sheet_line(sheet, TEXT_COLUMN, "%s", item->meaning.means);
}

static void explain_print_item(struct sheet *sheet, const struct item *item)
{
	sheet_wrap(sheet, 4, item->line);
	sheet_end(sheet);
	explain_print_meaning(sheet, item);
	explain_print_steps(sheet, item);
	sheet_end(sheet);
}

static void explain_print(struct explain *explain)
{
	VEC_FOREACH (struct item, item, &explain->items) {
		/* A single line is explained even if it is harmless. */
		if (item->is_printed || (item->meaning.is_harmless && explain->lines > 1))
			continue;
		explain_print_item(&explain->sheet, item);
		item->is_printed = true;
	}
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
	bool ok = len <= 0 || buffer[0] == '\n' || intake_is_text(buffer, (size_t)len) ||
		  error_set(err, "not a log file; use holter events for archives");
	while (ok && len > 0) {
		ok = decode_feed(decode, buffer, (size_t)len, err);
		len = ok ? explain_read(explain, fd, buffer, sizeof(buffer)) : 0;
	}
	if (ok && len == -1)
		ok = error_set(err, "%s", strerror(errno));
	ok = ok && decode_end(decode, err);
	decode_free(decode);
	if (explain->line.len > 0)
		explain_end_line(explain);
	return ok || error_prefix(err, "%s", name);
}

/* A word is the name of a file, "-" for standard input, or a line of a log. */
static bool explain_word(struct explain *explain, const char *word, struct error *err)
{
	if (strcmp(word, "-") == 0)
		return explain_file(explain, STDIN_FILENO, "standard input", err);
	if (strpbrk(word, " \t") != NULL && access(word, F_OK) != 0) {
		explain_line(explain, word, strlen(word));
		return true;
	}
	int fd = open(word, O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		return error_set(err, "%s: %s", word, strerror(errno));
	bool ok = explain_file(explain, fd, word, err);
	close(fd);
	return ok;
}

static void explain_print_sum(struct explain *explain)
{
	struct sheet *sheet = &explain->sheet;
	if (explain->lines == 0)
		sheet_line(sheet, 0, "No lines to explain.");
	else if (explain->explained == 0 && (explain->harmless == 0 || explain->lines > 1))
		sheet_line(sheet, 0, "No known problem matches %s.",
			   explain->lines == 1 ? "this line" : "these lines");
	else if (explain->lines > 1)
		sheet_line(sheet, 0, "%zu of %zu lines explained.", explain->explained,
			   explain->lines);
	if (explain->harmless > 0 && explain->lines > 1)
		sheet_line(sheet, 0, "%zu others look like errors but are harmless.",
			   explain->harmless);
	if (explain->left_out > 0)
		sheet_line(sheet, 0, "%zu of them are omitted: too many distinct messages.",
			   explain->left_out);
}

int explain_run(const struct settings *settings)
{
	struct error err;
	if (settings->word_count == 0 && isatty(STDIN_FILENO) == 1) {
		error_set(&err, "explain what? holter explain FILE, or journalctl -u pacemaker | "
				"holter explain");
		return error_tell(&err, EXIT_USAGE);
	}
	struct explain explain = {
		.arena = arena_new(),
		.scratch = arena_new(),
		.sheet = { .out = stdout },
	};
	bool ok = settings->word_count > 0 || explain_word(&explain, "-", &err);
	for (size_t i = 0; ok && i < settings->word_count; i++)
		ok = explain_word(&explain, settings->words[i], &err);
	explain_print(&explain);
	/* A file that cannot be read has no lines, and only an error. */
	if (ok || explain.lines > 0)
		explain_print_sum(&explain);
	/* Authors of rows test them with this command. */
	catalogue_mistakes_print(catalogue_shared(), stderr);
	int status =
		ok && report_flush(stdout, &err) ? EXIT_SUCCESS : error_tell(&err, EXIT_NOT_READ);
	vec_done(&explain.items);
	map_done(&explain.known);
	bytes_done(&explain.line);
	arena_free(explain.scratch);
	arena_free(explain.arena);
	return status;
}
