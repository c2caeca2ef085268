/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits a line of a log into its parts: of Pacemaker's own log, corosync's, syslog and the journal, of all versions. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/bytes.h"

struct arena;

struct log_piece {
	const char *s;
	size_t len;
};

static inline struct log_piece log_piece_of(const char *text)
{
	return (struct log_piece){ text, strlen(text) };
}

static inline struct log_piece log_span(const char *begin, const char *end)
{
	return (struct log_piece){ begin, (size_t)(end - begin) };
}

/* The piece without its first `len` bytes. */
static inline struct log_piece log_skip(struct log_piece piece, size_t len)
{
	return (struct log_piece){ piece.s + len, piece.len - len };
}

static inline bool log_is(struct log_piece piece, const char *word)
{
	if (piece.len == 0)
		return word[0] == '\0';
	/* Each line is compared with lists of words, and the first letter rules out most. */
	return piece.s[0] == word[0] && piece.len == strlen(word) &&
	       memcmp(piece.s, word, piece.len) == 0;
}

static inline bool log_begins(struct log_piece piece, const char *words)
{
	return piece.len >= strlen(words) && memcmp(piece.s, words, strlen(words)) == 0;
}

static inline bool log_ends(struct log_piece piece, const char *words)
{
	return piece.len >= strlen(words) &&
	       log_is(log_skip(piece, piece.len - strlen(words)), words);
}

/* As memmem(3), which fills a table for each search: that takes longer than to search a line. */
static inline const char *log_find(struct log_piece piece, const char *words, size_t len)
{
	if (len == 0 || len > piece.len)
		return len == 0 ? piece.s : NULL;
	size_t key = len > 1 && words[0] == ' '; /* a blank is everywhere */
	const char *end = piece.s + (piece.len - len) + key + 1;
	for (const char *s = piece.s + key; (s = memchr(s, words[key], (size_t)(end - s))) != NULL;
	     s++) {
		if (bytes_are_same(s - key, words, len))
			return s - key;
	}
	return NULL;
}

static inline bool log_has(struct log_piece piece, const char *words)
{
	return log_find(piece, words, strlen(words)) != NULL;
}

/* The same tests for any word of a list that ends with NULL. */
bool log_is_one_of(struct log_piece piece, const char *const *words);
bool log_begins_one_of(struct log_piece piece, const char *const *words);
bool log_has_one_of(struct log_piece piece, const char *const *words);

/* The piece without these characters at its beginning, or at its end. */
struct log_piece log_trim_left(struct log_piece piece, const char *characters);
struct log_piece log_trim_right(struct log_piece piece, const char *characters);

/* Returns the line at `*text` without its newline, and moves `*text` to the next line. */
static inline struct log_piece log_next_line(const char **text, const char *end)
{
	const char *newline = *text < end ? memchr(*text, '\n', (size_t)(end - *text)) : NULL;
	const struct log_piece line = log_span(*text, newline == NULL ? end : newline);
	*text += line.len + (newline != NULL);
	return line;
}

/* The part of a text before these words; all of it if it does not have them. */
struct log_piece log_before(struct log_piece text, const char *words);

/* The part behind these words; empty, with `s` NULL, if the text does not have them. */
struct log_piece log_after(struct log_piece text, const char *words);

/* The number of digits at the beginning. */
static inline size_t log_digits(struct log_piece piece)
{
	size_t digits = 0;
	while (digits < piece.len && piece.s[digits] >= '0' && piece.s[digits] <= '9')
		digits++;
	return digits;
}

enum log_level {
	LOG_UNMARKED = 0,
	LOG_ROUTINE, /* debug to notice */
	LOG_WARNS,
	LOG_FAILS, /* error and worse */
};

/* The level with this name, whatever the case of its letters. */
enum log_level log_level_named(struct log_piece word);

struct log_line {
	int64_t local_ms; /* as if it were UTC; in 1972 if the line has no year, and in 1970 if it has the day of the year */
	int64_t croatian_ms; /* local_ms in Croatian, where "lip" is June and not July as in Polish; else the same */
	int64_t offset_ms; /* if has_zone */
	enum log_level level;
	bool has_year;
	bool has_fraction; /* the time has parts of a second */
	bool has_zone;
	bool names_zone; /* … of the machine: UTC may be only the reader's choice */
	struct log_piece host; /* empty: unknown */
	struct log_piece program; /* "crmd", "haproxy" …; "pacemaker": any of its daemons */
	struct log_piece text; /* the message alone */
	struct log_piece details; /* the text that Pacemaker writes after " | " */
};

/* Whether a text begins like a pattern, in which each "{}" or "{-}" stands for any text up to what follows it, or to its end. `parts` gets
 * the texts of "{}". */
bool log_match(struct log_piece text, const char *pattern, struct log_piece *parts);

/* The name that a daemon of Pacemaker has today: "pacemaker-controld" for "crmd". Returns any other program as it is. */
struct log_piece log_daemon(struct log_piece program);

/* The results of operations that are no errors, as Pacemaker logs them. Ends with NULL. */
extern const char *const log_results[];

/* False if the line has no time, or no message. */
bool log_line_split(const char *line, size_t len, struct log_line *out);

/* The same for a line that begins with its program, or else with its level or message. Leaves the time and the host as they are. */
bool log_line_split_message(struct log_piece message, bool has_program, struct log_line *out);

/* Whether a line logs an HTTP request, whose words are the client's. */
static inline bool log_line_is_request(const struct log_line *line)
{
	return log_has(line->text, " HTTP/") || log_has(line->text, "<BADREQ>");
}

/* Finds the year of a time without one: the last year in which it is not later than `until_ms`. Returns the time in that year. */
int64_t log_line_with_year(int64_t local_ms, int64_t until_ms);

/* The number of a month, or 0. Its name is English, or in the language of the person who read the journal. */
int log_month(const char *s, size_t len);

/* The same for Croatian. */
int log_month_croatian(const char *s, size_t len);

/* Removes the place in corosync's source from a message, "[KNET ] totemknet.c:772 link: host: 2 …", so that it reads as without the options
 * fileline and function_name of corosync's section "logging". */
void log_corosync_drop_location(struct log_line *line, struct arena *arena);

/* Joins lines of logs that were wrapped by mail programs, or by terminals from which they were copied. Pure. */
struct log_wrap {
	size_t width; /* 0: not at all */
	bool within_words; /* also within words, as terminals do */
};

struct log_wrap log_wrap_find(const char *text, size_t len);

/* Whether `next` is the rest of a line that was wrapped after `last` bytes. `so_far` is what has been joined. */
bool log_wrap_continues(const struct log_wrap *wrap, struct log_piece so_far, size_t last,
			struct log_piece next);

/* Returns the line that begins at `text`, with its wrapped rest; if it has one, the line is in the arena. `*lines` gets the
 * number of joined lines, and `*next` the begin of the next one. */
struct log_piece log_wrap_join(const struct log_wrap *wrap, const char *text, const char *end,
			       struct arena *arena, size_t *lines, const char **next);
