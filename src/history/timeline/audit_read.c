/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses holter's audit log into the actions that operators ran. */

#include "history/timeline/audit_read.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/timeline/log_line.h"
#include "model/action_note.h"

enum pair { USER = 0, CLUSTER, COMMAND, STEP, OUTCOME, PAIR_COUNT };
static const char *const names[PAIR_COUNT] = {
	[USER] = "user", [CLUSTER] = "cluster", [COMMAND] = "command",
	[STEP] = "step", [OUTCOME] = "outcome",
};

/* Reads a value that begins after its first quote. Returns its end, or NULL if it has none. */
static char *audit_read_value(char *s, const char **value)
{
	char *out = s;
	*value = s;
	for (; *s != '"'; s++) {
		if (*s == '\\')
			s++;
		if (*s == '\0')
			return NULL;
		*out++ = *s;
	}
	*out = '\0';
	return s + 1;
}

/* Reads any number of ' NAME="VALUE"'. False if the line is something else, or was cut. */
static bool audit_read_pairs(char *s, const char *values[static PAIR_COUNT])
{
	while (*s == ' ') {
		const char *value;
		const char *name = s + 1;
		size_t len = strcspn(name, "=");
		s += 1 + len;
		if (s[0] != '=' || s[1] != '"' || (s = audit_read_value(s + 2, &value)) == NULL)
			return false;
		for (size_t i = 0; i < PAIR_COUNT; i++) {
			if (slice_is(slice_between(name, name + len), names[i]))
				values[i] = value;
		}
	}
	return *s == '\0';
}

/* Changes `line`. False if it is no record. */
static bool audit_read_record(char *line, const char *values[static PAIR_COUNT], int64_t *at_ms)
{
	char *rest = line + strcspn(line, " ");
	if (*rest == '\0' || !audit_read_pairs(rest, values) || values[USER] == NULL ||
	    values[CLUSTER] == NULL || values[COMMAND] == NULL || values[OUTCOME] == NULL)
		return false;
	*rest = '\0';
	return clock_parse(line, NULL, at_ms);
}

static void audit_read_line(char *line, struct vec *actions)
{
	const char *values[PAIR_COUNT] = { NULL };
	struct audit_action *items = actions->items;
	int64_t at_ms;
	if (!audit_read_record(line, values, &at_ms) || values[STEP] != NULL)
		return;
	const bool is_end = action_note_parse_audit(values[OUTCOME]) != NOTE_OPEN;
	if (is_end) {
		for (size_t i = actions->count; i-- > 0;) {
			if (strcmp(items[i].user, values[USER]) != 0 ||
			    strcmp(items[i].cluster, values[CLUSTER]) != 0 ||
			    strcmp(items[i].command, values[COMMAND]) != 0)
				continue;
			if (items[i].outcome == NULL)
				items[i].outcome = values[OUTCOME];
			return;
		}
	}
	VEC_ADD(actions, struct audit_action, .at_ms = at_ms, .user = values[USER],
		.cluster = values[CLUSTER], .command = values[COMMAND],
		.outcome = is_end ? values[OUTCOME] : NULL);
}

void audit_read(const char *text, size_t len, struct arena *arena, struct vec *actions)
{
	LINES_FOREACH (line, (struct slice){ text, len })
		audit_read_line(arena_strndup(arena, line.s, line.len), actions);
}

/* A server that an action is making ready. */
struct readying {
	const char *command;
	const char *server; /* NULL: the action has ended, or set another state since */
};

/* Reads each "set server BACKEND/SERVER state STATE" that a step has sent to HAProxy. */
static void audit_read_states(const char *const *values, struct arena *arena, struct vec *pending,
			      struct map *servers)
{
	static const char verb[] = "set server ";
	for (const char *s = values[STEP]; (s = strstr(s, verb)) != NULL;) {
		s += strlen(verb);
		const size_t len = strcspn(s, " ");
		if (!text_has_prefix(s + len, " state "))
			continue;
		const char *server = arena_strndup(arena, s, len);
		map_set(servers, server, 0);
		VEC_FOREACH (struct readying, earlier, pending) {
			if (same_text(earlier->server, server))
				earlier->server = NULL;
		}
		if (text_has_prefix(s + len, " state ready"))
			VEC_ADD(pending, struct readying, values[COMMAND], server);
	}
}

static void audit_read_end(const char *const *values, struct vec *pending, struct map *servers)
{
	VEC_FOREACH (struct readying, item, pending) {
		if (item->server == NULL || strcmp(item->command, values[COMMAND]) != 0)
			continue;
		map_set(servers, item->server,
			action_note_parse_audit(values[OUTCOME]) == NOTE_DONE);
		item->server = NULL;
	}
}

void audit_read_readied(const char *text, size_t len, const char *cluster, int64_t since_ms,
			struct arena *arena, struct map *servers)
{
	struct vec pending = { 0 };
	LINES_FOREACH (line, (struct slice){ text, len }) {
		const char *values[PAIR_COUNT] = { NULL };
		int64_t at_ms;
		/* A record's time is in whole seconds. */
		if (!audit_read_record(arena_strndup(arena, line.s, line.len), values, &at_ms) ||
		    at_ms + CLOCK_SECOND_MS <= since_ms || strcmp(values[CLUSTER], cluster) != 0)
			continue;
		if (values[STEP] != NULL)
			audit_read_states(values, arena, &pending, servers);
		else if (action_note_parse_audit(values[OUTCOME]) != NOTE_OPEN)
			audit_read_end(values, &pending, servers);
	}
	vec_done(&pending);
}
