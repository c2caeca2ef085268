/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats a notification for the on-problem command, as environment variables and as JSON. */

#include "cli/serve/message.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "report/json.h"
#include "report/tables/verdict.h"

/* Longer texts are cut. */
#define VALUE_SIZE 4096

/* Both forms have the same names: HOLTER_CLUSTER, "cluster". */
static const struct {
	const char *variable;
	const char *key;
} names[] = {
	[MESSAGE_CLUSTER] = { "HOLTER_CLUSTER", "cluster" },
	[MESSAGE_CODE] = { "HOLTER_CODE", "code" },
	[MESSAGE_SUBJECT] = { "HOLTER_SUBJECT", "subject" },
	[MESSAGE_TEXT] = { "HOLTER_TEXT", "text" },
	[MESSAGE_EVIDENCE] = { "HOLTER_EVIDENCE", "evidence" },
	[MESSAGE_COMMAND] = { "HOLTER_COMMAND", "command" },
	[MESSAGE_USERS] = { "HOLTER_USERS", "users" },
	[MESSAGE_NOW] = { "HOLTER_NOW", "now" },
	[MESSAGE_NEXT] = { "HOLTER_NEXT", "next" },
	[MESSAGE_INCIDENT] = { "HOLTER_INCIDENT", "incident" },
	[MESSAGE_CAUSE] = { "HOLTER_CAUSE", "cause" },
	[MESSAGE_PROBLEMS] = { "HOLTER_PROBLEMS", "problems" },
	[MESSAGE_SERVICES] = { "HOLTER_SERVICES", "services" },
};
_Static_assert(ARRAY_SIZE(names) == MESSAGE_TEXT_COUNT, "each text has its names");

const char *message_kind_name(enum message_kind kind)
{
	static const char *const words[] = {
		[MESSAGE_BEGIN] = "begin",
		[MESSAGE_WORSE] = "worse",
		[MESSAGE_END] = "end",
	};
	_Static_assert(ARRAY_SIZE(words) == MESSAGE_KIND_COUNT, "each kind has its word");
	return words[kind];
}

struct message message_copy(const struct message *message)
{
	struct message copy = *message;
	for (size_t i = 0; i < MESSAGE_TEXT_COUNT; i++)
		copy.texts[i] = xstrdup(message->texts[i]);
	return copy;
}

void message_done(struct message *message)
{
	for (size_t i = 0; i < MESSAGE_TEXT_COUNT; i++)
		free(message->texts[i]);
	*message = (struct message){ 0 };
}

void message_set(struct message *message, enum message_text which, const char *text)
{
	char *old = message->texts[which];
	text = text_or(text, "");
	if (same_text(old, text))
		return;
	message->texts[which] = xstrdup(text);
	free(old);
}

void message_set_list(struct message *message, enum message_text which, const char *const *items,
		      size_t count)
{
	struct bytes list = { 0 };
	for (size_t i = 0; i < count; i++)
		bytes_printf(&list, "%s%s", i == 0 ? "" : "\n", items[i]);
	message_set(message, which, list.data);
	bytes_done(&list);
}

bool message_has_same_problem(const struct message *a, const struct message *b)
{
	return strcmp(a->texts[MESSAGE_CODE], b->texts[MESSAGE_CODE]) == 0 &&
	       strcmp(a->texts[MESSAGE_SUBJECT], b->texts[MESSAGE_SUBJECT]) == 0;
}

static const char *message_variable(struct arena *arena, const char *name, const char *value)
{
	char clean[VALUE_SIZE];
	return arena_printf(arena, "%s=%s", name, text_clean(value, clean, sizeof(clean)));
}

/* Returns one line, for a mail's subject or a phone. */
static const char *message_title(const struct message *message, struct arena *arena)
{
	const char *grade =
		message->severity == SEVERITY_INFO ? "INFO" : verdict_word(message->severity);
	const char *begin = message->kind == MESSAGE_END ? "RESOLVED" : grade;
	const char *more = message->kind == MESSAGE_WORSE ? " (worsened)"
			   : message->again               ? " (flapping)"
							  : "";
	return arena_printf(arena, "%s: %s: %s%s", begin, message->texts[MESSAGE_CLUSTER],
			    message->texts[MESSAGE_TEXT], more);
}

const char *const *message_environment(const struct message *message, struct arena *arena)
{
	const char **list = arena_array(arena, MESSAGE_TEXT_COUNT + 7, sizeof(*list));
	size_t count = 0;
	for (size_t i = 0; i < MESSAGE_TEXT_COUNT; i++)
		list[count++] = message_variable(arena, names[i].variable, message->texts[i]);
	list[count++] = message_variable(arena, "HOLTER_WHAT", message_kind_name(message->kind));
	list[count++] =
		message_variable(arena, "HOLTER_SEVERITY", severity_name(message->severity));
	list[count++] = message_variable(arena, "HOLTER_AGAIN", message->again ? "yes" : "no");
	list[count++] =
		message_variable(arena, "HOLTER_SINCE",
				 message->since_ms < 0 ? "" : CLOCK_RFC3339(message->since_ms));
	list[count++] = message_variable(arena, "HOLTER_TIME", CLOCK_RFC3339(message->at_ms));
	list[count++] = message_variable(arena, "HOLTER_TITLE", message_title(message, arena));
	return list;
}

static void message_emit_list(struct emitter *e, const char *key, char *list)
{
	emit_open(e, key, '[', true);
	while (!text_is_empty(list))
		emit_text(e, NULL, strsep(&list, "\n"));
	emit_close(e);
}

void message_write_json(const struct message *message, FILE *out)
{
	struct arena *arena = arena_new();
	struct emitter e = { .out = out };
	emit_open(&e, NULL, '{', true);
	emit_text(&e, "schema", "holter-message/1");
	emit_text(&e, "what", message_kind_name(message->kind));
	emit_text(&e, "title", message_title(message, arena));
	emit_text(&e, "severity", severity_name(message->severity));
	for (size_t i = 0; i < MESSAGE_PROBLEMS; i++)
		emit_text(&e, names[i].key,
			  message->texts[i][0] == '\0' && i != MESSAGE_SUBJECT ? NULL
									       : message->texts[i]);
	for (size_t i = MESSAGE_PROBLEMS; i < MESSAGE_TEXT_COUNT; i++)
		message_emit_list(&e, names[i].key, arena_strdup(arena, message->texts[i]));
	emit_truth(&e, "again", message->again);
	emit_time(&e, "since", message->since_ms < 0 ? CLOCK_UNKNOWN : message->since_ms);
	emit_time(&e, "time", message->at_ms);
	emit_close(&e);
	arena_free(arena);
}
