/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins multiline log messages, such as tracebacks, into single records. */

#include "model/units/log_record.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/json_member.h"
#include "base/text.h"
#include "model/units/error_text.h"

/* Pacemaker's file has the most words before a process ID: the time, the node and the daemon. */
#define WRITER_WORDS_MAX 5
/* A longer record gets no more lines. */
#define RECORD_LEN_MAX 1000

#define TRACEBACK "Traceback (most recent call last):"
/* Of Python, Java, Go and core dumps. */
#define FRAMES "File \"|at |... |/|#"
/* Between the tracebacks of chained exceptions. */
#define CHAINS "During handling of the above|The above exception was"

struct log_splitter {
	struct arena *arena;
	struct vec *out;
	bool is_open; /* the last record can be continued */
	bool has_indented; /* it has been, by an indented line */
	const char *traceback; /* the line that began it, until its exception; else NULL */
	size_t prefix_len; /* of that line; oslo.log and mod_wsgi repeat it before each frame */
};

/* The "[812]" in "… PROGRAM[812]: MESSAGE" or "… PROGRAM [812] (FUNCTION) MESSAGE", or NULL. */
static const char *log_record_find_writer(const char *line)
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

static const char *log_record_skip_blanks(const char *text)
{
	return text + strspn(text, " \t");
}

static const char *log_record_skip_writer(const char *line)
{
	const char *writer = log_record_find_writer(line);
	if (writer == NULL)
		return line;
	const char *rest = writer + strcspn(writer, "]") + 1;
	/* Indentation has a meaning, except that agents pad every line. */
	if (text_has_prefix(rest, ": ") && writer > line && writer[-1] != ')')
		return rest + 2;
	return log_record_skip_blanks(rest + 1 + (*rest == ':' ? 0 : strcspn(rest + 1, " \t")));
}

/* A line without a writer is a further line of the same entry. */
static bool log_record_has_same_writer(const char *line, const char *next)
{
	const char *first = text_or(log_record_find_writer(line), "]");
	const char *second = text_or(log_record_find_writer(next), first);
	return strncmp(first, second, strcspn(first, "]") + 1) == 0;
}

static bool log_record_is_indented(const char *text)
{
	return text_has_prefix_of("  |\t", text);
}

/* Whether a text has a level or a tag of its own. corosync and Pacemaker 1.1 indent those. */
static bool log_record_has_label(const char *text)
{
	return text_has_prefix_of("[|crit:|error:|warning:|notice:|info:|debug:", text);
}

/* Returns the message after the prefix that a traceback's first line had, if it has that too. */
static const char *log_record_skip_prefix(const struct log_splitter *s, const char *text)
{
	for (size_t i = 0; i < s->prefix_len; i++) {
		if (text[i] != s->traceback[i] && !isdigit((unsigned char)text[i]))
			return text;
	}
	return text + s->prefix_len;
}

/* Of a text whose newlines are escaped. */
static const char *log_record_find_last_line(const char *text)
{
	const char *last = text;
	for (const char *at = text; *at != '\0'; at++) {
		if (!text_has_prefix_of("\\n|#012", at))
			continue;
		const char *next = at + strlen(*at == '#' ? "#012" : "\\n");
		if (isalpha((unsigned char)*next))
			last = next;
	}
	return last;
}

/* Returns NULL for a traceback's heading and frames, the bare exception for its last line, and any
 * other text as it is. */
static const char *log_record_follow_traceback(struct log_splitter *s, const char *text)
{
	const char *heading = strstr(text, TRACEBACK);
	/* JSON and syslog put all of it on one line. */
	if (heading != NULL && heading[strlen(TRACEBACK)] != '\0')
		return log_record_find_last_line(heading);
	/* The log can begin in the middle of one. */
	if (heading == NULL && s->traceback == NULL)
		heading = strstr(text, "  File \"");
	if (heading != NULL) {
		s->traceback = text;
		s->prefix_len = (size_t)(heading - text);
		return NULL;
	}
	if (s->traceback == NULL)
		return text;
	text = log_record_skip_prefix(s, text);
	if (log_record_is_indented(text))
		return NULL;
	s->traceback = NULL;
	return text;
}

/* Returns the part of a line that belongs to the last record, or NULL if it begins a new one. */
static const char *log_record_find_continuation(struct log_splitter *s,
						const struct log_record *last, const char *text)
{
	const char *words = log_record_skip_blanks(text);
	const char *detail = text_or(strstr(text, "DETAIL:  "), strstr(text, "HINT:  "));
	if (detail != NULL)
		return detail;
	if (last->text[strlen(last->text) - 1] == ':' && !isdigit((unsigned char)*words) &&
	    !error_text_has_low_level(words))
		return words;
	if (!log_record_is_indented(text) || log_record_has_label(words))
		return NULL;
	const bool is_telling = !s->has_indented && !text_has_prefix_of(FRAMES, words);
	s->has_indented = true;
	return is_telling ? words : "";
}

static bool log_record_continue(struct log_splitter *s, const struct log_record *next)
{
	if (!s->is_open)
		return false;
	struct log_record *last = vec_last(s->out, sizeof(*last));
	if (last->sender != next->sender || !log_record_has_same_writer(last->line, next->line))
		return false;
	const char *more = log_record_find_continuation(s, last, next->text);
	if (!text_is_empty(more) && strlen(last->text) < RECORD_LEN_MAX)
		last->text = arena_printf(s->arena, "%s %s", last->text, more);
	return more != NULL;
}

/* {"level":"fatal","msg":"cannot start","error":"no key"} is "[fatal] cannot start: no key". */
static const char *log_record_flatten_json(const char *text, struct arena *arena)
{
	/* Any other member may be a client's. */
	static const char *const details[] = { "error", "err", "reason", "alarm", "file" };
	if (!text_has_prefix(text, "{\""))
		return text;
	const size_t len = strlen(text);
	const char *level = text_or(json_member(text, len, "level", arena), "");
	const char *message = text_or(json_member(text, len, "msg", arena),
				      json_member(text, len, "message", arena));
	if (message == NULL)
		return text;
	for (size_t i = 0; i < ARRAY_SIZE(details); i++) {
		const char *detail = json_member(text, len, details[i], arena);
		if (detail != NULL)
			return arena_printf(arena, "[%s] %s: %s", level, message, detail);
	}
	return arena_printf(arena, "[%s] %s", level, message);
}

static void log_record_add(struct log_splitter *s, struct log_record record)
{
	if (*log_record_skip_blanks(record.text) == '\0' || text_has_prefix_of(CHAINS, record.text))
		return;
	record.text = log_record_follow_traceback(s, record.text);
	if (record.text == NULL || *log_record_skip_blanks(record.text) == '\0') {
		s->is_open = false;
		return;
	}
	if (log_record_continue(s, &record))
		return;
	record.text = log_record_flatten_json(log_record_skip_blanks(record.text), s->arena);
	VEC_PUSH(s->out, struct log_record, record);
	s->is_open = true;
	s->has_indented = false;
}

/* A copy of what Pacemaker has relayed of an action's output, or NULL. By version, the key is
 * followed by "[812] error output [ TEXT ]", "@node1 output [ TEXT ]" or ":812:stderr [ TEXT ]",
 * and a fence agent by "[812] stderr: [ TEXT ]". */
static char *log_record_find_relayed(const char *line, const char *key, struct arena *arena)
{
	const char *at = strstr(line, key);
	if (at == NULL)
		return NULL;
	at += 1 + strcspn(at + 1, " ");
	if (!text_has_prefix_of(" error output [ | output [ | stderr: [ | [ ", at))
		return NULL;
	char *text = arena_strdup(arena, at + strcspn(at, "[") + 2);
	char *end = strrchr(text, ']');
	if (end != NULL && end[1] == '\0')
		end[end > text ? -1 : 0] = '\0';
	return text;
}

static void log_record_add_relayed(struct log_splitter *s, const struct excerpt_line *line,
				   char *text)
{
	/* The exit reason is known, and agents expect their queries of the cluster to fail. */
	static const char noise[] = "ocf-exit-reason:|crm_|Error performing operation";
	while (text != NULL) {
		char *end = strstr(text, "\\n");
		if (end != NULL)
			*end = '\0';
		if (!text_has_prefix_of(noise, text))
			log_record_add(s, (struct log_record){ line->at_ms, line->text, text,
							       LOG_SENDER_RELAYED });
		text = end == NULL ? NULL : end + 2;
	}
}

/* An agent logs "apache(RESOURCE)[812]: MESSAGE". */
static void log_record_split_agent(struct log_splitter *s, const struct vec *lines,
				   const struct log_agent *agent)
{
	const char *tag = arena_printf(s->arena, "(%s)[", agent->resource);
	const char *key =
		arena_printf(s->arena, " %s_%s", agent->resource, text_or(agent->action, ""));
	if (agent->fence_agent != NULL)
		key = arena_printf(s->arena, " %s", agent->fence_agent);
	VEC_FOREACH (const struct excerpt_line, line, lines) {
		const char *end = strstr(text_or(strstr(line->text, tag), ""), "]:");
		if (end == NULL)
			log_record_add_relayed(s, line,
					       log_record_find_relayed(line->text, key, s->arena));
		else
			log_record_add(s, (struct log_record){ line->at_ms, line->text,
							       log_record_skip_blanks(end + 2),
							       LOG_SENDER_AGENT });
	}
}

void log_record_split(const struct vec *lines, const struct log_agent *agent, struct arena *arena,
		      struct vec *out)
{
	struct log_splitter s = { .arena = arena, .out = out };
	enum log_sender sender = LOG_SENDER_DAEMON;
	if (agent != NULL) {
		log_record_split_agent(&s, lines, agent);
		return;
	}
	VEC_FOREACH (const struct excerpt_line, line, lines) {
		const char *text = log_record_skip_writer(line->text);
		if (text_has_prefix_of("systemd[1]:|systemd-coredump[", line->text))
			sender = LOG_SENDER_SYSTEMD;
		else if (text != line->text)
			sender = LOG_SENDER_DAEMON;
		log_record_add(&s, (struct log_record){ line->at_ms, line->text, text, sender });
	}
}
