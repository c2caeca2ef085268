/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Filters log lines by a search's patterns, and picks the most relevant ones. */

#include "model/units/log_select.h"

#include <regex.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/logged_request.h"
#include "model/units/log_ranking.h"

struct log_selection {
	const struct log_search *search;
	regex_t patterns[LOG_SEARCH_LIST_MAX];
	size_t pattern_count;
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

/* The records that match, as struct log_record. */
static struct vec log_select_filter(const struct log_search *search, const struct vec *lines,
				    struct arena *arena)
{
	struct log_selection s = { .search = search };
	struct vec records = { 0 };
	size_t count = 0;
	log_select_compile(&s);
	log_record_split(lines, NULL, arena, &records);
	VEC_FOREACH (const struct log_record, record, &records) {
		if (log_select_matches(&s, record->line))
			((struct log_record *)records.items)[count++] = *record;
	}
	records.count = count;
	for (size_t i = 0; i < s.pattern_count; i++)
		regfree(&s.patterns[i]);
	return records;
}

static void log_select_pick(struct log_picks *picks, int64_t at_ms, const char *text)
{
	for (size_t i = 0; i < picks->count; i++) {
		if (same_text(picks->lines[i].text, text))
			return;
	}
	if (picks->count < EXCERPT_LINES_MAX)
		picks->lines[picks->count++] = (struct excerpt_line){ at_ms, text };
}

static void log_select_pick_kinds(const struct log_search *search,
				  const struct log_ranking *ranking, struct log_picks *picks)
{
	const bool has_error = log_ranking_find_reason(ranking, LOG_SENDER_SYSTEMD, false) != NULL;
	VEC_FOREACH (const struct log_ranking_kind, kind, &ranking->kinds) {
		/* A pattern can ask for chatter. */
		if (kind->count == 0 || (kind->score == 0 && search->patterns.count == 0) ||
		    (has_error && kind->rank == ERROR_RANK_NONE))
			continue;
		picks->has_usual |= kind->is_usual;
		if (!kind->is_usual)
			log_select_pick(picks, kind->record.at_ms,
					error_text_message(kind->record.text));
	}
}

/* Failed requests are no evidence of a cause, but a step can ask which they are. */
static void log_select_pick_requests(const struct vec *records, const struct log_ranking *ranking,
				     struct log_picks *picks)
{
	const struct log_record *all = records->items;
	for (size_t i = records->count; i-- > 0 && picks->count < EXCERPT_LINES_MAX;) {
		if (all[i].at_ms < ranking->from_ms || all[i].at_ms > ranking->until_ms)
			continue;
		const char *text = log_select_shorten_request(all[i].text, ranking->arena);
		if (!text_is_empty(text))
			log_select_pick(picks, all[i].at_ms, text);
	}
}

void log_select(const struct log_search *search, const struct vec *lines, int64_t from_ms,
		int64_t until_ms, struct arena *arena, struct log_picks *picks)
{
	*picks = (struct log_picks){ .count = 0 };
	struct log_ranking ranking = {
		.arena = arena, .healthy_ms = from_ms, .from_ms = from_ms, .until_ms = until_ms
	};
	struct vec records = log_select_filter(search, lines, arena);
	log_ranking_add(&ranking, log_search_source(search), &records);
	log_ranking_finish(&ranking);
	log_select_pick_kinds(search, &ranking, picks);
	log_select_pick_requests(&records, &ranking, picks);
	vec_done(&records);
}
