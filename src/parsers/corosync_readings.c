/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the newest of several readings of corosync in one text (corosync_text.h). */

#include "parsers/corosync_text.h"

#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"
#include "base/zone.h"
#include "parsers/corosync_word.h"

/* The id of the node that printed the text, if this line has it, or -1. */
static int64_t corosync_readings_local_id(const char *line)
{
	static const char *const words[] = { "Node ID:", "Local node ID " };
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (!text_has_prefix(line, words[i]))
			continue;
		const char *value = line + strlen(words[i]);
		int64_t id;
		value += strspn(value, COROSYNC_BLANKS);
		return num_i64_bytes(value, strspn(value, "0123456789"), 1, UINT32_MAX, &id) ? id
											     : -1;
	}
	return -1;
}

/* The time when quorumtool ran, read as UTC; -1: the line has none. */
static int64_t corosync_readings_date_ms(const char *line)
{
	char date[64];
	int64_t ms;
	if (!text_has_prefix(line, "Date:"))
		return -1;
	line += strlen("Date:");
	line += strspn(line, COROSYNC_BLANKS);
	size_t len = strcspn(line, "\r\n");
	if (len >= sizeof(date))
		return -1;
	memcpy(date, line, len);
	date[len] = '\0';
	return clock_parse(date, &zone_utc, &ms) ? ms : -1;
}

struct reading {
	char *text; /* NULL: none */
	char *end; /* NULL: the end of the text */
	int64_t ms;
};

/* Keeps the newer reading; if the times are not known, the later one in the text. */
static void corosync_readings_close(struct reading *newest, struct reading *last, char *end)
{
	last->end = end;
	if (newest->text == NULL || last->ms >= newest->ms)
		*newest = *last;
}

char *corosync_newest_reading(char *text, size_t *count, struct error *err)
{
	struct reading newest = { .text = NULL };
	struct reading last = { .text = text, .ms = -1 };
	int64_t node = -1;
	*count = 0;
	LINES_FOREACH (row, slice_of(text)) {
		char *line = text + (row.s - text); /* writable */
		const char *words = line + strspn(line, COROSYNC_BLANKS);
		int64_t id = corosync_readings_local_id(words);
		if (id >= 0 && node >= 0 && id != node)
			return error_null(err,
					  "this is output from two nodes (%lld and %lld): put each "
					  "in its own file",
					  (long long)node, (long long)id);
		node = id >= 0 ? id : node;
		/* Lines before the first reading belong to it. */
		if (text_has_prefix(words, "Quorum information") && (*count)++ > 0) {
			corosync_readings_close(&newest, &last, line);
			last = (struct reading){ .text = line, .ms = -1 };
		}
		int64_t ms = corosync_readings_date_ms(words);
		last.ms = ms >= 0 ? ms : last.ms;
	}
	corosync_readings_close(&newest, &last, NULL);
	if (newest.end != NULL)
		*newest.end = '\0';
	return newest.text;
}
