/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/cell.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "report/tables/table.h"

struct field cell_stamp(const struct stamp *stamp, char *scratch)
{
	if (stamp->ms == CLOCK_UNKNOWN)
		return cell_text(stamp->text);
	/* Whose zone it is, a screen's title or a report says once. */
	return cell_text(clock_local(stamp->ms, CLOCK_STAMP, scratch, SCRATCH_SIZE));
}

bool cell_shorten_time(const char *text, int64_t now_ms, char *out, size_t size)
{
	char weekday[4];
	char month[4];
	char year[5];
	char now[32];
	int day;
	int hour;
	int minute;
	int end = 0;
	if (sscanf(text, "%3s %3s %2d %2d:%2d:%*2d %4[0-9]%n", weekday, month, &day, &hour, &minute,
		   year, &end) != 6 ||
	    end == 0 || text[end] != '\0')
		return false;
	const bool recent = strstr(clock_ctime(now_ms, now, sizeof(now)), year) != NULL;
	snprintf(out, size, "%s %d %s%s%s %02d:%02d", weekday, day, month, recent ? "" : " ",
		 recent ? "" : year, hour, minute);
	return true;
}

char *stamp_words(const struct stamp *stamp, int64_t now_ms, char *out, size_t size)
{
	char when[64];
	char ago[32];
	int64_t age_ms = now_ms - stamp->ms;
	out[0] = '\0';
	if (stamp->ms == CLOCK_UNKNOWN) {
		if (stamp->text != NULL && !cell_shorten_time(stamp->text, now_ms, out, size))
			snprintf(out, size, "%s", stamp->text);
		text_trim_partial(out);
		return out;
	}
	clock_local(stamp->ms, CLOCK_DAY, when, sizeof(when));
	if (age_ms < 0)
		snprintf(out, size, "%s", when);
	else if (age_ms < 1000)
		snprintf(out, size, "%s (%s)", clock_stands() ? "then" : "now", when);
	else
		snprintf(out, size, "%s %s (%s)", clock_ago(age_ms, ago, sizeof(ago)),
			 clock_ago_word(), when);
	return out;
}

struct field cell_age(const struct stamp *stamp, int64_t now_ms)
{
	if (stamp->ms == CLOCK_UNKNOWN || stamp->ms > now_ms)
		return cell_none();
	return cell_number(FIELD_DURATION, now_ms - stamp->ms);
}

struct field cell_age_or_stamp(const struct stamp *stamp, int64_t now_ms, char *scratch)
{
	const struct field age = cell_age(stamp, now_ms);
	return age.type == FIELD_NONE ? cell_stamp(stamp, scratch) : age;
}

struct field cell_list(const char *const *words, size_t count, char *scratch)
{
	size_t len = 0;
	size_t i = 0;
	scratch[0] = '\0';
	/* Room is kept for the count. */
	for (; i < count && len + strlen(words[i]) + 16 < SCRATCH_SIZE; i++)
		len += (size_t)snprintf(scratch + len, SCRATCH_SIZE - len, "%s%s", i > 0 ? " " : "",
					words[i]);
	if (i < count)
		snprintf(scratch + len, SCRATCH_SIZE - len, " +%zu", count - i);
	return cell_text(scratch);
}

void cell_append(char *out, size_t size, const char *between, const char *piece)
{
	size_t len = strlen(out);
	/* printf would be felt in a filter that looks at all cells of twenty thousand rows. */
	const char *const pieces[] = { len > 0 ? between : "", piece };
	for (size_t i = 0; i < ARRAY_SIZE(pieces); i++) {
		size_t more = strnlen(pieces[i], size - len - 1);
		memcpy(out + len, pieces[i], more);
		len += more;
	}
	out[len] = '\0';
	text_trim_partial(out);
}
