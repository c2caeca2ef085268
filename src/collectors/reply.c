/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "collectors/reply.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/intern.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "parsers/pacemaker_value.h"

/* A line of a tool's is a sentence; what is longer is none of ours, and its rest is left out. */
#define LINE_MAX_BYTES ((size_t)4096)
#define LINES_MAX      ((size_t)1000)
#define SAID_MAX       ((size_t)1024)

#define X(id, name) name,
static const char *const words[] = { REPLY_WORDS(X) };
#undef X

static bool on_start(void *user, int word, UNUSED const char *name, UNUSED struct error *err)
{
	struct reply *reply = user;
	reply->in_error = word == REPLY_ERROR;
	xml_reader_want_text(reply->reader, reply->in_error);
	if (word != XML_WORD_UNKNOWN && reply->kind->element(reply, word))
		reply->known = true;
	return true;
}

static bool on_end(void *user, UNUSED int word, UNUSED struct error *err)
{
	struct reply *reply = user;
	if (reply->in_error)
		bytes_append_string(&reply->said, "\n");
	reply->in_error = false;
	xml_reader_want_text(reply->reader, false);
	return true;
}

static void on_text(void *user, struct slice text)
{
	struct reply *reply = user;
	size_t room = reply->said.len < SAID_MAX ? SAID_MAX - reply->said.len : 0;
	bytes_append(&reply->said, text.s, text.len < room ? text.len : room);
}

void reply_init(struct reply *reply, const struct reply_kind *kind, void *user,
		const struct source *source, const char *tool)
{
	static const struct xml_handler handler = {
		.start = on_start,
		.end = on_end,
		.text = on_text,
	};
	_Static_assert(ARRAY_SIZE(words) == REPLY_WORD_COUNT, "each word has its name");
	*reply = (struct reply){ .kind = kind, .user = user, .source = source, .tool = tool };
	reply->arena = arena_new();
	reply->intern = intern_new(reply->arena);
	reply->reader = xml_reader_new(words, REPLY_WORD_COUNT, &handler, reply);
}

void reply_done(struct reply *reply)
{
	xml_reader_free(reply->reader);
	intern_free(reply->intern);
	arena_free(reply->arena);
	bytes_done(&reply->line);
	bytes_done(&reply->said);
	vec_done(&reply->lines);
}

static void end_line(struct reply *reply)
{
	if (reply->line.len == 0)
		return;
	bytes_replace_nul(&reply->line);
	if (reply->kind->line(reply, reply->line.data))
		reply->known = true;
	bytes_reset(&reply->line);
}

static void feed_text(struct reply *reply, const char *data, size_t len)
{
	while (bytes_take_line(&reply->line, LINE_MAX_BYTES, &data, &len))
		end_line(reply);
}

int reply_next_dialect(const struct source *source, const struct outcome *outcomes, size_t count)
{
	bool refused = count == 1 && source->dialect == REPLY_XML &&
		       collector_option_refused(&outcomes[0]);
	return refused ? REPLY_LINES : -1;
}

bool reply_feed(void *parser, const char *data, size_t len, UNUSED struct error *err)
{
	struct reply *reply = parser;
	while (len > 0 && !reply->begun) {
		reply->begun = !isspace((unsigned char)*data);
		reply->is_text = reply->begun && *data != '<';
		if (reply->begun)
			break;
		data++;
		len--;
	}
	if (len == 0 || reply->failed)
		return true;
	if (reply->is_text)
		feed_text(reply, data, len);
	else if (!xml_reader_feed(reply->reader, data, len, &reply->error))
		reply->failed = true;
	return true;
}

/* What the tool says itself, in its XML or on its standard error, else how it ended. */
static bool fail(const struct reply *reply, const struct outcome *outcome, struct error *err)
{
	char said[400];
	if (reply->said.len == 0)
		return error_prefix(err, "%s", reply->tool);
	text_one_line(reply->said.data, reply->said.len, said, sizeof(said));
	return error_set(err, "%s: %s (exit status %d)", reply->tool, said, outcome->exit_status);
}

bool reply_end(struct reply *reply, const struct outcome *outcome, struct error *err)
{
	if (collector_tool_is_missing(reply->tool, outcome, err))
		return false;
	if (!collector_outcome_check(outcome, 0, err))
		return fail(reply, outcome, err);
	if (reply->is_text)
		end_line(reply);
	else if (reply->begun && !reply->failed && !xml_reader_end(reply->reader, &reply->error))
		reply->failed = true;
	if (reply->failed)
		return error_set(err, "%s: %s", reply->tool, reply->error.text);
	if (reply->known)
		return true;
	bool text = reply->is_text || reply->source->dialect > 0;
	if (text && reply->kind->may_be_empty && !reply->begun)
		return true;
	if (!reply->begun)
		return error_set(err, "%s printed nothing", reply->tool);
	error_set(err, "the response has no data for this request");
	return fail(reply, outcome, err);
}

struct slice reply_slice(const struct reply *reply, enum reply_word word)
{
	return xml_attribute(xml_reader_attributes(reply->reader), (int)word);
}

const char *reply_text(struct reply *reply, enum reply_word word)
{
	struct slice value = reply_slice(reply, word);
	return value.s == NULL ? NULL : intern_bytes(reply->intern, value.s, value.len);
}

int8_t reply_tri(const struct reply *reply, enum reply_word word)
{
	struct slice value = reply_slice(reply, word);
	return pcmk_tri_read(value.s, value.len);
}

void reply_keep(struct reply *reply, const char *line)
{
	if (reply->lines.count == LINES_MAX)
		return;
	const char **kept = vec_push(&reply->lines, sizeof(*kept));
	*kept = arena_strdup(reply->arena, line);
}

struct why_lines reply_lines(struct reply *reply)
{
	size_t count = reply->lines.count;
	return (struct why_lines){
		.items = vec_move(&reply->lines, sizeof(const char *), reply->arena),
		.count = count,
	};
}
