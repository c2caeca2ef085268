/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts journal exports and the JSON logs of Docker and Loki to plain log lines. */

#include "parsers/exported.h"

#include <ctype.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/slice.h"

/* The time of an entry is within its first bytes. */
#define HEAD ((size_t)4096)

/* The fields of a log line. FIELD_PROGRAM is preferred to FIELD_FILE. */
enum field {
	FIELD_TIME = 0,
	FIELD_HOST,
	FIELD_PROGRAM,
	FIELD_FILE,
	FIELD_PROCESS,
	FIELD_MESSAGE,
	FIELD_COUNT
};

static const char *const names[FIELD_COUNT] = {
	[FIELD_TIME] = "__REALTIME_TIMESTAMP",
	[FIELD_HOST] = "_HOSTNAME",
	[FIELD_PROGRAM] = "SYSLOG_IDENTIFIER",
	[FIELD_FILE] = "_COMM",
	[FIELD_PROCESS] = "_PID",
	[FIELD_MESSAGE] = "MESSAGE",
};

struct entry {
	struct slice fields[FIELD_COUNT]; /* len 0: missing */
	struct slice head; /* the time in the format of `-o verbose` */
};

/* The time in the line above the fields of `-o verbose`, "Sat 2026-03-21 04:20:31.123456 CET [s=…;i=…]", or nothing. */
static struct slice exported_verbose_time(struct slice line)
{
	const struct slice time = slice_before(line, " [s=");
	return slice_head(time,
			  time.len == line.len || isspace((unsigned char)*line.s) ? 0 : time.len);
}

/* Keys of the time and the line in JSON of collected logs: Docker's files, Fluent Bit, Loki, Grafana, which has the time twice,
 * Elasticsearch, CloudWatch and Vector, and Google's cloud. */
static const struct {
	const char *time;
	const char *line;
} collected[] = {
	{ "time", "log" },
	{ "date", "log" },
	{ "date", "line" },
	{ "timestamp", "line" },
	{ "@timestamp", "message" },
	{ "timestamp", "message" },
	{ "timestamp", "textPayload" },
	{ "stream", "values" }, /* see exported_append_streams() */
};

/* Whether a text is JSON of collected logs. */
static bool exported_is_collected(struct slice text)
{
	char time[16];
	char line[16];
	text = slice_trim_left(text, SLICE_WHITESPACE "[");
	for (size_t i = 0; slice_begins(text, "{") && i < ARRAY_SIZE(collected); i++) {
		snprintf(time, sizeof(time), "\"%s\"", collected[i].time);
		snprintf(line, sizeof(line), "\"%s\"", collected[i].line);
		if (slice_has(text, time) && slice_has(text, line))
			return true;
	}
	return false;
}

bool exported_detect(const char *text, size_t len)
{
	const char *newline = len == 0 ? NULL : memchr(text, '\n', len);
	const struct slice head = slice_head((struct slice){ text, len }, HEAD);
	return slice_has(head, "__REALTIME_TIMESTAMP") || exported_is_collected(head) ||
	       (newline != NULL && exported_verbose_time(slice_between(text, newline)).len > 0 &&
		slice_has(head, "_HOSTNAME="));
}

/* Indents the further lines of a message, as journalctl does. */
static void exported_append_message(struct slice message, struct bytes *out)
{
	for (struct slice line; lines_next(&message, &line);) {
		bytes_append(out, line.s, line.len);
		if (message.len > 0)
			bytes_append_string(out, "\n    ");
	}
	bytes_append_string(out, "\n");
}

static void exported_append_line(const struct entry *entry, struct bytes *out)
{
	const struct slice *f = entry->fields;
	const struct slice program = f[f[FIELD_PROGRAM].len > 0 ? FIELD_PROGRAM : FIELD_FILE];
	char at[CLOCK_MOMENT_SIZE];
	struct slice time = entry->head;
	int64_t us;
	if (num_i64_bytes(f[FIELD_TIME].s, f[FIELD_TIME].len, 0, INT64_MAX, &us))
		time = slice_of(clock_moment(us / 1000, at));
	const struct slice host = f[FIELD_HOST];
	if (time.len == 0 || f[FIELD_MESSAGE].len == 0 || (program.len == 0 && host.len > 0))
		return;
	bytes_append(out, time.s, time.len);
	/* With --output-fields, the host and the program can be missing. */
	if (host.len > 0)
		bytes_printf(out, " %.*s", (int)host.len, host.s);
	if (program.len > 0)
		bytes_printf(out, " %.*s", (int)program.len, program.s);
	if (program.len > 0 && f[FIELD_PROCESS].len > 0)
		bytes_printf(out, "[%.*s]", (int)f[FIELD_PROCESS].len, f[FIELD_PROCESS].s);
	bytes_append_string(out, program.len > 0 ? ": " : " {} ");
	exported_append_message(f[FIELD_MESSAGE], out);
}

/* In JSON a field is a string, an array of bytes if it is not UTF-8, or an array of these if the entry has several. */
static struct slice exported_field_text(const json_t *value, struct bytes *room)
{
	if (json_is_array(value) && !json_is_integer(json_array_get(value, 0)))
		value = json_array_get(value, 0);
	if (json_is_string(value))
		return (struct slice){ json_string_value(value), json_string_length(value) };
	bytes_reset(room);
	for (size_t i = 0; i < json_array_size(value); i++) {
		char byte = (char)json_integer_value(json_array_get(value, i));
		bytes_append(room, &byte, 1);
	}
	return (struct slice){ room->data, room->len };
}

/* Appends a line of a collected log with its time, in the format that Loki prints to a terminal. */
static bool exported_append_collected(const json_t *object, struct bytes *out)
{
	for (size_t i = 0; i < ARRAY_SIZE(collected); i++) {
		const json_t *at = json_object_get(object, collected[i].time);
		const char *time = json_string_value(at);
		const char *line = json_string_value(json_object_get(object, collected[i].line));
		char moment[CLOCK_MOMENT_SIZE];
		/* Seconds or milliseconds since 1970 */
		double number = json_number_value(at);
		if (number > 0 && number < CLOCK_END_MS)
			time = clock_moment((int64_t)(number < 1e11 ? number * 1000 : number),
					    moment);
		/* A time without "-" is a number of nanoseconds. */
		if (time == NULL || line == NULL || strchr(time, '-') == NULL)
			continue;
		bytes_printf(out, "%s {} %.*s\n", time, (int)strcspn(line, "\n"), line);
		return true;
	}
	return false;
}

/* Appends the lines of an answer of Loki itself: each stream has pairs of a time in nanoseconds and a line. */
static bool exported_append_streams(const json_t *object, struct bytes *out)
{
	const json_t *streams = json_object_get(json_object_get(object, "data"), "result");
	const json_t *stream;
	const json_t *pair;
	size_t i;
	size_t k;
	json_array_foreach(streams, i, stream)
	{
		json_array_foreach(json_object_get(stream, "values"), k, pair)
		{
			const char *time = json_string_value(json_array_get(pair, 0));
			const char *line = json_string_value(json_array_get(pair, 1));
			char at[CLOCK_MOMENT_SIZE];
			int64_t ns;
			if (time != NULL && line != NULL && num_i64(time, 0, INT64_MAX, &ns))
				bytes_printf(out, "%s {} %.*s\n", clock_moment(ns / 1000000, at),
					     (int)strcspn(line, "\n"), line);
		}
	}
	return streams != NULL;
}

/* Appends the lines in a value, which may be several levels deep in an answer. */
static void exported_append_object(json_t *object, struct bytes *out)
{
	const char *key;
	json_t *member;
	for (size_t i = 0; i < json_array_size(object); i++)
		exported_append_object(json_array_get(object, i), out);
	if (!json_is_object(object) || exported_append_collected(object, out) ||
	    exported_append_streams(object, out))
		return;
	if (json_object_get(object, names[FIELD_TIME]) == NULL) {
		json_object_foreach(object, key, member) exported_append_object(member, out);
		return;
	}
	struct bytes rooms[FIELD_COUNT] = { 0 };
	struct entry entry = { .head = { NULL, 0 } };
	for (size_t i = 0; i < FIELD_COUNT; i++)
		entry.fields[i] = exported_field_text(json_object_get(object, names[i]), &rooms[i]);
	exported_append_line(&entry, out);
	for (size_t i = 0; i < FIELD_COUNT; i++)
		bytes_done(&rooms[i]);
}

/* Objects follow one another, with newlines, commas or marks between them. Returns the number of
 * damaged ones. */
static size_t exported_append_json(const char *text, const char *end, struct bytes *out)
{
	size_t damaged = 0;
	while (text < end && (text = memchr(text, '{', (size_t)(end - text))) != NULL) {
		json_error_t at;
		json_t *object = json_loadb(text, (size_t)(end - text),
					    JSON_DISABLE_EOF_CHECK | JSON_ALLOW_NUL, &at);
		if (object != NULL) {
			exported_append_object(object, out);
			json_decref(object);
			text += at.position;
			continue;
		}
		damaged++;
		text = memchr(text, '\n', (size_t)(end - text));
		if (text == NULL)
			break;
	}
	return damaged;
}

static void exported_set_field(struct entry *entry, struct slice name, struct slice value)
{
	for (size_t i = 0; i < FIELD_COUNT; i++) {
		if (slice_is(name, names[i]))
			entry->fields[i] = value;
	}
}

/* Reads a binary field: a line with its name, its length in eight bytes, and the value, which may contain newlines. */
static void exported_read_binary(struct entry *entry, struct slice name, struct slice *rest)
{
	const uint64_t len = bytes_word(rest->s, rest->len);
	const struct slice value = slice_skip(*rest, slice_head(*rest, sizeof(len)).len);
	if (rest->len >= sizeof(len) && len <= value.len)
		exported_set_field(entry, name, slice_head(value, (size_t)len));
	*rest = slice_skip(value, len < value.len ? (size_t)len + 1 : value.len);
}

/* Reads lines "NAME=value". An entry ends at an empty line or at the time line of the next one. */
static void exported_append_fields(struct slice rest, struct bytes *out)
{
	struct entry entry = { .head = { NULL, 0 } };
	for (struct slice line; lines_next(&rest, &line);) {
		const struct slice time = exported_verbose_time(line);
		if (line.len == 0 || time.len > 0) {
			exported_append_line(&entry, out);
			entry = (struct entry){ .head = time };
			continue;
		}
		line = slice_trim_left(line, " ");
		const struct slice value = slice_after(line, "=");
		if (value.s == NULL)
			exported_read_binary(&entry, line, &rest);
		else
			exported_set_field(&entry, slice_before(line, "="), value);
	}
	exported_append_line(&entry, out);
}

bool exported_convert(struct bytes *text, size_t from, struct error *err)
{
	if (text->len == from || !exported_detect(text->data + from, text->len - from))
		return true;
	size_t damaged = 0;
	struct bytes lines = { 0 };
	const char *begin = text->data + from;
	const char *end = text->data + text->len;
	/* json-sse begins entries with "data: ", json-seq with \x1e. */
	while (begin < end && (isspace((unsigned char)*begin) || *begin == '\x1e' || *begin == '['))
		begin++;
	if (begin < end &&
	    (*begin == '{' || ((size_t)(end - begin) > 6 && memcmp(begin, "data: ", 6) == 0)))
		damaged = exported_append_json(begin, end, &lines);
	else
		exported_append_fields(slice_between(text->data + from, end), &lines);
	bytes_truncate(text, from);
	bytes_append(text, lines.data, lines.len);
	bytes_done(&lines);
	return damaged == 0 || error_set(err, "%zu JSON %s damaged", damaged,
					 damaged == 1 ? "entry is" : "entries are");
}
