/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Iterates over the records in a segment file, and resynchronizes after damage. */

#include "history/recording/scanner.h"

#include <stdlib.h>

#include "base/mem.h"

/* The heads of records are close together, so many are read at once. */
#define WINDOW ((size_t)64 << 10)

bool scanner_begin(struct scanner *scanner, const struct scanner_input *input, struct error *err)
{
	char head[RECORDING_HEAD_LEN] = "";
	input->read(input->user, 0, head, sizeof(head));
	*scanner = (struct scanner){ .input = *input, .at = sizeof(head) };
	return record_check_segment(head, sizeof(head), err);
}

/* Loads at least `want` bytes from `at` on, or all that there are. Returns their number. */
static size_t scanner_load(struct scanner *scanner, uint64_t at, size_t want,
			   const unsigned char **out)
{
	if (scanner->window == NULL)
		scanner->window = xreallocarray(NULL, WINDOW, 1);
	if (at < scanner->window_at || at + want > scanner->window_at + scanner->window_len) {
		scanner->window_len =
			scanner->input.read(scanner->input.user, at, scanner->window, WINDOW);
		scanner->window_at = at;
	}
	*out = scanner->window + (at - scanner->window_at);
	return scanner->window_len - (size_t)(at - scanner->window_at);
}

/* Skips to the next place where a record may begin, or as far as the window shows that none does. */
static enum scanner_found scanner_skip_damage(struct scanner *scanner)
{
	const unsigned char *data;
	size_t len = scanner_load(scanner, scanner->at, RECORD_HEAD_SIZE, &data);
	size_t next = record_search(data, len, 1);
	scanner->at += next < len || len < RECORD_HEAD_SIZE ? next : len - (RECORD_HEAD_SIZE - 1);
	return len == 0 ? SCANNER_END : SCANNER_DAMAGE;
}

enum scanner_found scanner_next(struct scanner *scanner, struct record *record)
{
	const unsigned char *data;
	if (scanner_load(scanner, scanner->at, RECORD_HEAD_SIZE, &data) >= RECORD_HEAD_SIZE) {
		if (!record_decode(data, record) || record->number <= scanner->number ||
		    record->base >= record->number || !record_check(record, RECORD_RAW_MAX, NULL))
			return scanner_skip_damage(scanner);
		const uint64_t end = scanner->at + RECORD_HEAD_SIZE + record->stored;
		if (scanner_load(scanner, end - 1, 1, &data) > 0) {
			scanner->at = end;
			scanner->number = record->number;
			return SCANNER_RECORD;
		}
	}
	return scanner->grows ? SCANNER_END : scanner_skip_damage(scanner);
}

void scanner_trim(struct scanner *scanner)
{
	free(scanner->window);
	scanner->window = NULL;
	scanner->window_len = 0;
}
