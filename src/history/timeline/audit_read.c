/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/timeline/audit_read.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/vec.h"
#include "history/timeline/log_line.h"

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
			if (log_is(log_span(name, name + len), names[i]))
				values[i] = value;
		}
	}
	return *s == '\0';
}

/* Changes `line`. */
static void audit_read_line(char *line, struct vec *actions)
{
	const char *values[PAIR_COUNT] = { NULL };
	struct audit_action *items = actions->items;
	int64_t at_ms;
	char *rest = line + strcspn(line, " ");
	if (*rest == '\0' || !audit_read_pairs(rest, values) || values[USER] == NULL ||
	    values[CLUSTER] == NULL || values[COMMAND] == NULL || values[OUTCOME] == NULL ||
	    values[STEP] != NULL)
		return;
	*rest = '\0';
	if (!clock_parse(line, NULL, &at_ms))
		return;
	if (strcmp(values[OUTCOME], "begun") != 0) {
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
		.outcome = strcmp(values[OUTCOME], "begun") == 0 ? NULL : values[OUTCOME]);
}

void audit_read(const char *text, size_t len, struct arena *arena, struct vec *actions)
{
	if (len == 0)
		return;
	for (const char *end = text + len; text < end;) {
		const struct log_piece line = log_next_line(&text, end);
		audit_read_line(arena_strndup(arena, line.s, line.len), actions);
	}
}
