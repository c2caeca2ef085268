/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/units/log_select.h"

#include <regex.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "model/logged_request.h"
#include "model/units/error_text.h"

/* So many of the last matches are ranked. */
#define RANKED_MAX 2000

/* Pacemaker's file has the most words before a process ID: the time, the node and the daemon. */
#define WRITER_WORDS_MAX 5

struct log_pick {
	size_t index;
	enum error_rank rank;
	const char *text;
};

struct log_selection {
	const struct log_search *search;
	struct arena *arena;
	regex_t patterns[LOG_SEARCH_LIST_MAX];
	size_t pattern_count;
	struct log_pick picks[EXCERPT_LINES_MAX]; /* the newest first */
	size_t count;
};

/* Leaves out invalid patterns, which then match nothing. */
static void log_select_compile(struct log_selection *s)
{
	const struct log_search *search = s->search;
	const int flags = REG_NOSUB | (search->ignores_case ? REG_ICASE : 0) |
			  (search->syntax == LOG_SYNTAX_EXTENDED ? REG_EXTENDED : 0);
	for (size_t i = 0; search->syntax != LOG_SYNTAX_FIXED && i < search->patterns.count; i++) {
		if (regcomp(&s->patterns[s->pattern_count], search->patterns.items[i], flags) == 0)
			s->pattern_count++;
	}
}

static bool log_select_matches(const struct log_selection *s, const char *line)
{
	const struct log_search *search = s->search;
	for (size_t i = 0; search->syntax == LOG_SYNTAX_FIXED && i < search->patterns.count; i++) {
		const char *pattern = search->patterns.items[i];
		if ((search->ignores_case ? strcasestr(line, pattern) : strstr(line, pattern)) !=
		    NULL)
			return true;
	}
	for (size_t i = 0; i < s->pattern_count; i++) {
		if (regexec(&s->patterns[i], line, 0, NULL, 0) == 0)
			return true;
	}
	return search->patterns.count == 0;
}

/* The "[812]" in "… PROGRAM[812]: MESSAGE" or "… PROGRAM [812] (FUNCTION) MESSAGE", or NULL. */
static const char *log_select_find_writer(const char *line)
{
	const char *open = strchr(line, '[');
	size_t words = 0;
	for (const char *c = line; open != NULL && c < open; c++)
		words += *c != ' ' && (c == line || c[-1] == ' ');
	if (open == NULL || words > WRITER_WORDS_MAX)
		return NULL;
	const size_t digits = strspn(open + 1, "0123456789");
	return digits > 0 && text_has_prefix_of("]:|] (", open + 1 + digits) ? open : NULL;
}

static const char *log_select_skip_writer(const char *line)
{
	const char *writer = log_select_find_writer(line);
	if (writer == NULL)
		return line;
	const char *rest = writer + strcspn(writer, "]") + 1;
	/* The frames of a traceback are known by their indentation, but agents pad every line. */
	if (text_has_prefix(rest, ":   ") && writer > line && writer[-1] != ')')
		return rest + 2;
	rest += *rest == ':' ? 1 : 1 + strcspn(rest + 1, " \t");
	return rest + strspn(rest, " \t");
}

static bool log_select_has_same_writer(const char *a, const char *b)
{
	a = text_or(log_select_find_writer(a), "]");
	b = text_or(log_select_find_writer(b), "]");
	return strncmp(a, b, strcspn(a, "]") + 1) == 0;
}

/* Shortens a line in HAProxy's HTTP or TCP format to "web/node1 503 SC-- GET /path", so that
 * requests which failed alike are one line. NULL for another format; "" if it did not fail. */
static const char *log_select_shorten_request(const char *message, struct arena *arena)
{
	struct logged_request request;
	if (!logged_request_split(arena_strdup(arena, message), &request))
		return NULL;
	if (!logged_request_has_failed(&request))
		return "";
	if (request.status == 0)
		return arena_printf(arena, "%s/%s %s", request.backend, request.server,
				    request.termination);
	return arena_printf(arena, "%s/%s %d %s %s", request.backend, request.server,
			    (int)request.status, request.termination,
			    logged_request_mask(&request, arena));
}

/* A query string may have tokens under any name. */
static const char *log_select_drop_queries(const char *text, struct arena *arena)
{
	struct bytes kept = { 0 };
	while (*text != '\0') {
		const size_t len = strcspn(text, " \"");
		const size_t path_len = strcspn(text, "? \"");
		bytes_append(&kept, text, memchr(text, '/', path_len) == NULL ? len : path_len);
		bytes_append(&kept, text + len, text[len] != '\0');
		text += len + (text[len] != '\0');
	}
	return arena_take(arena, &kept);
}

/* Without a pattern, a log's last lines are worth showing only if they are more than chatter. */
static bool log_select_is_chatter(const struct log_selection *s, const char *message)
{
	return s->search->patterns.count == 0 && error_text_is_chatter(message);
}

/* Takes a line that is older than all picks. Errors displace the lines of a lower rank. */
static void log_select_offer(struct log_selection *s, struct log_pick pick)
{
	size_t worst = 0;
	if (s->count > 0 &&
	    (pick.rank == ERROR_RANK_NONE) != (s->picks[0].rank == ERROR_RANK_NONE)) {
		if (pick.rank == ERROR_RANK_NONE)
			return;
		s->count = 0;
	}
	for (size_t i = 0; i < s->count; i++) {
		if (same_text(s->picks[i].text, pick.text))
			return;
		if (s->picks[i].rank <= s->picks[worst].rank)
			worst = i;
	}
	if (s->count == EXCERPT_LINES_MAX) {
		if (pick.rank <= s->picks[worst].rank)
			return;
		s->count--;
		memmove(&s->picks[worst], &s->picks[worst + 1], (s->count - worst) * sizeof(pick));
	}
	s->picks[s->count++] = pick;
}

/* What the next line adds to this one, or NULL. */
static const char *log_select_find_continuation(const char *line, const char *next)
{
	if (!log_select_has_same_writer(line, next))
		return NULL;
	return error_text_continuation(line, log_select_skip_writer(next));
}

static void log_select_consider(struct log_selection *s, const struct excerpt_line *lines,
				size_t count, size_t i)
{
	const char *message = log_select_skip_writer(lines[i].text);
	struct log_pick pick = { .index = i,
				 .text = log_select_shorten_request(message, s->arena) };
	if (pick.text == NULL) {
		pick.rank = error_text_rank(message);
		if (pick.rank == ERROR_RANK_NONE && log_select_is_chatter(s, message))
			return;
		const bool has_prefix = pick.rank != ERROR_RANK_NONE || message == lines[i].text;
		const char *more = i + 1 < count ? log_select_find_continuation(lines[i].text,
										lines[i + 1].text)
						 : NULL;
		pick.text = has_prefix ? error_text_message(message) : message;
		if (more != NULL)
			pick.text = arena_printf(s->arena, "%s %s", pick.text, more);
	}
	pick.text = log_select_drop_queries(pick.text, s->arena);
	if (*pick.text != '\0')
		log_select_offer(s, pick);
}

size_t log_select(const struct log_search *search, const struct excerpt_line *lines, size_t count,
		  struct arena *arena, struct excerpt_line out[static EXCERPT_LINES_MAX])
{
	struct log_selection s = { .search = search, .arena = arena };
	size_t ranked = 0;
	log_select_compile(&s);
	for (size_t i = count; i-- > 0 && ranked < RANKED_MAX;) {
		if (!log_select_matches(&s, lines[i].text))
			continue;
		ranked++;
		if (i == 0 ||
		    log_select_find_continuation(lines[i - 1].text, lines[i].text) == NULL ||
		    !log_select_matches(&s, lines[i - 1].text))
			log_select_consider(&s, lines, count, i);
	}
	for (size_t i = 0; i < s.pattern_count; i++)
		regfree(&s.patterns[i]);
	for (size_t i = 0; i < s.count; i++) {
		const struct log_pick *pick = &s.picks[s.count - 1 - i];
		out[i] = (struct excerpt_line){ lines[pick->index].at_ms, pick->text };
	}
	return s.count;
}
