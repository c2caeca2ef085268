/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds why an operation failed in the lines that its agent has logged. */

#include "timeline/log_reader.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "model/operation_key.h"

/* An agent may run on for this long after it has logged what is wrong … */
#define BEFORE_MS ((int64_t)120000)
/* … and its output is logged this long after its result. */
#define BEHIND_MS ((int64_t)2000)

/* "1 (unknown error)" is "unknown error". */
static struct log_piece agent_words_plain(struct log_piece result)
{
	size_t digits = log_digits(result);
	if (digits == 0 || result.len < digits + 4 || result.s[digits + 1] != '(' ||
	    result.s[result.len - 1] != ')')
		return result;
	return (struct log_piece){ result.s + digits + 2, result.len - digits - 3 };
}

/* The length of the level before the reason in an agent's line: "ERROR: no such file", but also "INFO: RabbitMQ is a minority partition,
 * failing monitor". 0: the line has no reason. */
static size_t agent_words_level_len(struct log_piece text)
{
	static const char *const levels[] = { "ERROR: ", "WARNING: ", "INFO: " };
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		if (log_begins(text, levels[i]))
			return i == 0 || log_has(text, ", failing ") ? strlen(levels[i]) : 0;
	}
	return 0;
}

/* Finds the resource in the program's name, "apache(web)". */
static bool agent_words_find_own(const struct log_line *line, struct log_piece *resource,
				 struct log_piece *text)
{
	const struct log_piece *program = &line->program;
	const char *open = memchr(program->s, '(', program->len);
	size_t level = agent_words_level_len(line->text);
	if (open == NULL || program->s[program->len - 1] != ')' || level == 0 ||
	    line->text.len <= level)
		return false;
	*resource = log_span(open + 1, program->s + program->len - 1);
	*text = log_skip(line->text, level);
	return true;
}

/* Cuts the end of quoted output: " ]", and before it a line end, which is written as two characters. False if nothing is left. */
static bool agent_words_trim(struct log_piece *text)
{
	static const char *const ends[] = { " ]", "\\n" };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		if (text->len > 2 && log_ends(*text, ends[i]))
			text->len -= 2;
	}
	return text->len > 0;
}

/* The length of a key without the number and the channel after it: "web:1_start_0:812:stderr" */
static size_t agent_words_key_len(const char *s, size_t len)
{
	for (;;) {
		const char *colon = memrchr(s, ':', len);
		if (colon == NULL || memchr(colon, '_', (size_t)(s + len - colon)) != NULL)
			return len;
		len = (size_t)(colon - s);
	}
}

/* Pacemaker logs the output of an agent with the key of its operation: "web_start_0:812:stderr [ ocf-exit-reason:… ]",
 * "web_start_0[812] error output [ … ]", and in the controller "node1-web_start_0:44 [ … ]". */
static bool agent_words_find_printed(const struct log_line *line, struct log_piece *resource,
				     struct log_piece *text)
{
	struct pcmk_key key;
	*text = log_after(line->text, " [ ocf-exit-reason:");
	if (text->s == NULL)
		return false;
	const char *own = line->text.s;
	size_t len = agent_words_key_len(own, strcspn(own, " ["));
	/* The controller writes the name of its node in front. */
	if (len > line->host.len && own[line->host.len] == '-' &&
	    memcmp(own, line->host.s, line->host.len) == 0) {
		own += line->host.len + 1;
		len -= line->host.len + 1;
	}
	if (!operation_key_split(own, len, &key))
		return false;
	*resource = (struct log_piece){ own, key.resource_len };
	return agent_words_trim(text);
}

/* HAProxy prints an error in its configuration before it gives up: "haproxy_start_0[812] error output [ [ALERT] (814) :
 * config : parsing [/etc/haproxy/haproxy.cfg:69] : unknown keyword 'bimd' ]". Further alerts only sum that up. */
static bool agent_words_find_alert(const struct agent_words *words, const struct log_line *line,
				   int64_t at_ms, struct log_piece *resource,
				   struct log_piece *text)
{
	struct pcmk_key key;
	*text = log_after(log_after(line->text, "] error output [ [ALERT]"), ") : ");
	if (text->s == NULL || !operation_key_split(line->text.s, strcspn(line->text.s, "["), &key))
		return false;
	*resource = (struct log_piece){ line->text.s, key.resource_len };
	const struct agent_word *last = &words->last[(words->count - 1) % AGENT_WORDS_MAX];
	if (words->count > 0 && !last->is_printed && at_ms - last->at_ms < BEHIND_MS &&
	    log_is(*resource, last->resource))
		return false;
	return agent_words_trim(text);
}

/* Finds the output of an agent that fails: "batch_start_0[298] error output [ touch: cannot touch … ]", and in the
 * controller "batch_start_0@node1 output [ … ]". */
static bool agent_words_find_error(const struct log_line *line, struct log_piece *resource,
				   struct log_piece *text)
{
	const char *own = line->text.s;
	size_t len = strcspn(own, " [@");
	struct pcmk_key key;
	*text = log_after(line->text, " output [ ");
	if (text->s == NULL || !operation_key_split(own, len, &key) ||
	    (own[len] != '@' && !log_has(log_before(line->text, " output [ "), "] error")))
		return false;
	*resource = (struct log_piece){ own, key.resource_len };
	agent_words_trim(text);
	/* The last of several lines is the most useful. */
	while (log_has(*text, "\\n"))
		*text = log_after(*text, "\\n");
	return text->len > 0;
}

static const char *agent_words_join(struct reported *said, struct log_piece result,
				    const char *text)
{
	return reported_text(
		said, arena_printf(said->arena, "%.*s: %s", (int)result.len, result.s, text));
}

/* Whether a result has no reason: "unknown error", but not "error (no answer on port 9000)". */
static bool agent_words_lacks_reason(struct log_piece result)
{
	return !log_has(result, "(") && !log_has(result, ":");
}

/* Adds the agent's reason to an operation whose result was logged just before it. */
static void agent_words_complete(struct reported *said, const char *resource, const char *text,
				 int64_t at_ms)
{
	struct reported_operation *operations = said->operations.items;
	size_t end = said->operations.count;
	for (size_t i = end; i > 0 && end - i < AGENT_WORDS_MAX; i--) {
		struct reported_operation *o = &operations[i - 1];
		if (o->resource != resource || at_ms - o->ended_ms > BEHIND_MS)
			continue;
		const struct log_piece result = log_piece_of(text_or(o->reason, ""));
		if (o->result > 0 && result.len > 0 && agent_words_lacks_reason(result))
			o->reason = agent_words_join(said, result, text);
		return;
	}
}

void agent_words_read(struct agent_words *words, struct reported *said, const struct log_line *line,
		      int64_t at_ms, bool behind)
{
	struct log_piece resource;
	struct log_piece text;
	bool is_reason = agent_words_find_own(line, &resource, &text) ||
			 agent_words_find_printed(line, &resource, &text) ||
			 agent_words_find_alert(words, line, at_ms, &resource, &text);
	if (!is_reason && !agent_words_find_error(line, &resource, &text))
		return;
	const char *name = reported_name(said, resource.s, resource.len);
	const char *copy = reported_name(said, text.s, text.len);
	const struct agent_word *last = &words->last[(words->count - 1) % AGENT_WORDS_MAX];
	if (!is_reason && words->count > 0 && last->resource == name &&
	    at_ms - last->at_ms < BEHIND_MS) {
		if (!last->is_printed)
			return;
		words->count--;
	}
	words->last[words->count++ % AGENT_WORDS_MAX] =
		(struct agent_word){ name, copy, at_ms, !is_reason };
	if (behind)
		agent_words_complete(said, name, copy, at_ms);
}

const char *agent_words_reason(const struct agent_words *words, struct reported *said,
			       const char *resource, struct log_piece result, int64_t at_ms)
{
	result = agent_words_plain(result);
	size_t known = MIN(words->count, AGENT_WORDS_MAX);
	for (size_t i = 1; i <= known && agent_words_lacks_reason(result); i++) {
		const struct agent_word *word = &words->last[(words->count - i) % AGENT_WORDS_MAX];
		if (word->resource == resource &&
		    at_ms - word->at_ms <= (word->is_printed ? BEHIND_MS : BEFORE_MS))
			return agent_words_join(said, result, word->text);
	}
	return reported_name(said, result.s, result.len);
}
