/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers log lines from pasted text that was quoted, wrapped or stripped of timestamps. */

#include "history/explain/paste.h"

#include <ctype.h>
#include <stdint.h>
#include <string.h>

#include "base/text.h"

/* Mail programs wrap lines at a width between these. */
#define MAIL_WIDTH_MIN 70
#define MAIL_WIDTH_MAX 80

/* No message is wrapped into more text than this. */
#define JOINED_MAX 4096

/* The time or the program is among the first words of a line. */
#define FRONT_WORDS_MAX 10

/* The text from its second word on. */
static struct slice paste_next_word(struct slice text)
{
	size_t len = 0;
	while (len < text.len && !isblank((unsigned char)text.s[len]))
		len++;
	return slice_trim_left(slice_skip(text, len), " \t");
}

/* The length of the run of letters, digits and these characters at the beginning. */
static size_t paste_name_len(struct slice text, const char *others)
{
	size_t len = 0;
	while (len < text.len && text.s[len] != '\0' &&
	       (isalnum((unsigned char)text.s[len]) || strchr(others, text.s[len]) != NULL))
		len++;
	return len;
}

static bool paste_begins_with_level(struct slice text)
{
	text = slice_trim_left(text, " \t");
	return log_level_named((struct slice){ text.s, paste_name_len(text, "") }) != LOG_UNMARKED;
}

/* The text after a process id, which may be masked: "[812]", " [XXXX]". The same text if there is none. */
static struct slice paste_skip_pid(struct slice text)
{
	const struct slice open = slice_trim_left(text, " ");
	if (!slice_begins(open, "["))
		return text;
	const struct slice close = slice_trim_left(slice_skip(open, 1), "0123456789xX*.PIDpid");
	return slice_begins(close, "]") ? slice_skip(close, 1) : text;
}

/* Whether a text begins with the name of a program as logs have it, and not as messages mention it. */
static bool paste_begins_with_program(struct slice text, bool is_first)
{
	static const char *const known[] = {
		"corosync", "kernel", "sbd", "systemd", "haproxy", NULL
	};
	const struct slice name = { text.s, paste_name_len(text, "-_.") };
	struct slice rest = slice_skip(text, name.len);
	if (name.len == 0 || !isalpha((unsigned char)*name.s))
		return false;
	if (slice_begins(rest, "(")) {
		rest = slice_skip(rest, 1 + paste_name_len(slice_skip(rest, 1), "-_.:"));
		if (!slice_begins(rest, ")"))
			return false;
		rest = slice_skip(rest, 1);
		return slice_begins(paste_skip_pid(rest), ":") &&
		       paste_begins_with_level(slice_after(rest, ":"));
	}
	const bool is_known =
		slice_begins(log_daemon(name), "pacemaker") || slice_is_one_of(name, known);
	const struct slice behind = paste_skip_pid(rest);
	if (behind.s != rest.s)
		return slice_begins(behind, ": ") || (is_known && slice_begins(behind, " ("));
	if (slice_begins(rest, ": "))
		return is_known && (is_first || paste_begins_with_level(slice_skip(rest, 1)));
	return slice_is(name, "corosync") && paste_begins_with_level(rest) && slice_has(rest, " [");
}

/* Finds the program among the first words, and splits the line from there. */
static bool paste_find_program(struct slice text, size_t words, struct log_line *parts)
{
	for (size_t i = 0; i < words && text.len > 0; i++, text = paste_next_word(text)) {
		if (paste_begins_with_program(text, i == 0))
			return log_line_split_message(text, true, parts);
	}
	return false;
}

/* The program that a message shows by its own beginning: "[TOTEM ]", "[ 812.4]" of dmesg, "[ALERT] (9) :". NULL: none. */
static const char *paste_tag_program(struct slice text)
{
	static const char *const corosync[] = { "TOTEM", "KNET", "QUORUM", "VOTEQ", "MAIN", "SERV",
						"CPG",   "CFG",  "CMAP",   "QB",    "WD",   NULL };
	static const char *const haproxy[] = { "ALERT", "WARNING", "NOTICE", NULL };
	if (!slice_begins(text, "["))
		return NULL;
	const struct slice tag =
		slice_trim_right(slice_trim_left(slice_before(text, "]"), "[ "), " ");
	if (slice_is_one_of(tag, corosync))
		return "corosync";
	if (slice_is_one_of(tag, haproxy) && slice_has(text, ") : "))
		return "haproxy";
	const bool is_uptime = slice_has(tag, ".") && slice_trim_left(tag, "0123456789.").len == 0;
	/* dmesg --ctime: "[Mon Mar  2 10:00:01 2026]". Apache has parts of a second there. */
	const bool is_date = tag.len == strlen("Mon Mar  2 10:00:01 2026") && tag.s[13] == ':' &&
			     !slice_begins(slice_after(text, "] "), "[");
	return is_uptime || is_date ? "kernel" : NULL;
}

/* Splits a line that has no time. */
static void paste_split_untimed(struct slice line, struct log_line *parts)
{
	const char *tagged = paste_tag_program(line);
	*parts = (struct log_line){ .text = line };
	if (tagged == NULL && paste_find_program(line, FRONT_WORDS_MAX, parts))
		return;
	/* "(unpack_rsc_op) warning: …" */
	if (slice_begins(line, "(") && paste_begins_with_level(paste_next_word(line)))
		line = paste_next_word(line);
	log_line_split_message(line, false, parts);
	tagged = text_or(tagged, paste_tag_program(parts->text));
	if (tagged != NULL)
		parts->program = slice_of(tagged);
}

/* A blank in a masked host name, or a column in front, makes an ordinary word the program. */
static void paste_correct_program(struct slice line, struct log_line *parts)
{
	const struct slice program = parts->program;
	const char *end = line.s + line.len;
	if (program.len == 0) {
		const char *tagged = paste_tag_program(parts->text);
		/* Up to HAProxy 2.3, the time follows the tag: "[ALERT] 083/124408 (9) :". */
		if (tagged == NULL && slice_has(line, ") : "))
			tagged = paste_tag_program(line);
		if (tagged != NULL)
			parts->program = slice_of(tagged);
		return;
	}
	if ((uintptr_t)program.s < (uintptr_t)line.s || (uintptr_t)program.s >= (uintptr_t)end)
		return;
	const struct slice rest = slice_between(program.s + program.len, end);
	if (!slice_begins(rest, " "))
		return;
	struct log_line other = *parts;
	other.host.len = 0;
	if (paste_skip_pid(rest).s == rest.s && !paste_begins_with_level(rest) &&
	    paste_find_program(paste_next_word(rest), 3, &other))
		*parts = other;
}

/* Skips a container's name: "lb-1  | " of Compose, or "[pod/lb-0/haproxy] " of kubectl. */
static struct slice paste_skip_container(struct slice line)
{
	const struct slice rest = paste_next_word(line);
	if (slice_begins(line, "[pod/"))
		return rest;
	const bool is_name = slice_begins(slice_skip(line, paste_name_len(line, "-_.@")), " ");
	return is_name && slice_begins(rest, "| ") ? paste_next_word(rest) : line;
}

void paste_split(struct slice line, struct paste_line *out)
{
	out->whole = line;
	line = paste_skip_container(line);
	out->has_time = log_line_split(line.s, line.len, &out->parts);
	line = out->has_time ? line : slice_trim_right(slice_trim_left(line, " \t`"), " \t`");
	struct slice rest = line;
	for (size_t i = 0; !out->has_time && i < FRONT_WORDS_MAX / 2 && rest.len > 0; i++) {
		/* A message can mention a time, too. */
		if (paste_begins_with_program(rest, i == 0))
			break;
		rest = paste_next_word(rest);
		out->has_time = log_line_split(rest.s, rest.len, &out->parts) &&
				out->parts.program.len > 0 && slice_has(rest, "]: ");
	}
	if (out->has_time)
		paste_correct_program(line, &out->parts);
	else
		paste_split_untimed(line, &out->parts);
}

/* A line without the marks of a quoted mail, "> > ", and without blanks at its end. */
static struct slice paste_unquote(struct slice line)
{
	line = slice_trim_right(line, SLICE_WHITESPACE);
	return slice_begins(line, ">") ? slice_trim_left(line, "> ") : line;
}

void paste_flush(struct paste *paste)
{
	struct paste_line line;
	if (paste->held.len > 0) {
		paste_split((struct slice){ paste->held.data, paste->held.len }, &line);
		paste->take(paste->user, &line);
	}
	bytes_done(&paste->held);
}

/* Whether a line begins an entry of a log. The first part of a wrapped one may end before its message. */
static bool paste_is_entry(const struct paste_line *line)
{
	struct log_line head = { .has_year = false };
	if (line->has_time || line->parts.program.len > 0 || line->parts.level != LOG_UNMARKED)
		return true;
	log_line_split(line->whole.s, line->whole.len, &head);
	return head.host.len > 0;
}

static bool paste_is_rest(const struct paste *paste, const struct paste_line *line)
{
	const struct log_wrap mail = { .width = MAIL_WIDTH_MIN };
	const struct slice held = { paste->held.data, paste->held.len };
	if (held.len == 0 || held.len > JOINED_MAX || line->has_time)
		return false;
	/* A line can be wrapped before its level, or before its program. */
	if (paste_is_entry(line)) {
		struct log_line head = { .has_year = false };
		if (log_line_split(held.s, held.len, &head) ||
		    !(head.host.len > 0 || slice_ends(held, ":")))
			return false;
	}
	return log_wrap_continues(paste->wrap.within_words ? &paste->wrap : &mail, held,
				  paste->last_len, line->whole);
}

void paste_add(struct paste *paste, struct slice text)
{
	struct paste_line line;
	const size_t width =
		paste->wrap.width > MAIL_WIDTH_MAX ? paste->wrap.width : MAIL_WIDTH_MAX;
	const struct slice own = paste_unquote(text);
	if (own.len == 0 || slice_is(own, "WARNINGS:")) {
		paste_flush(paste);
		paste->is_in_warnings = own.len > 0;
		return;
	}
	paste_split(own, &line);
	if (paste->is_in_warnings && !paste_is_entry(&line)) {
		line.parts.level = LOG_WARNS;
		paste->take(paste->user, &line);
		return;
	}
	const bool is_rest = paste_is_rest(paste, &line);
	if (is_rest && !paste->wrap.within_words)
		bytes_append(&paste->held, " ", 1);
	if (!is_rest)
		paste_flush(paste);
	if (!is_rest && (own.len > width || !paste_is_entry(&line))) {
		paste->take(paste->user, &line);
		return;
	}
	/* Where a terminal wraps, a blank at the end belongs to the line. */
	const struct slice part = paste->wrap.within_words ? slice_trim_right(text, "\r") : own;
	bytes_append(&paste->held, part.s, part.len);
	paste->last_len = part.len + (size_t)(paste->wrap.within_words ? 0 : own.s - text.s);
}
