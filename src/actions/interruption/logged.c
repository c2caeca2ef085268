/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts the durations of past operations and fencings from Pacemaker's log. */

#include "actions/interruption/logged.h"

#include <string.h>

#include "actions/interruption/durations.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"

/* Lines that are further apart are not of one fencing. */
#define FENCING_MAX_MS ((int64_t)15 * 60 * 1000)

/* What has begun, of a resource on a node or of the fencing of a node. */
struct begun {
	const char *key; /* of its transition; NULL: nothing has begun */
	enum work work;
	int64_t at_ms; /* an operation: wall clock; a fencing: time of day */
};

struct logged {
	struct durations *durations;
	struct arena *arena;
	struct map indexes; /* "NODE RESOURCE" and "NODE" to indices of `begun` */
	struct vec begun;
	int64_t latest_ms; /* of all operations so far */
};

/* The text between `before` and the first of `ends`, or NULL. */
static const char *logged_find(const struct logged *log, const char *line, const char *before,
			       const char *ends)
{
	const char *at = strstr(line, before);
	if (at == NULL)
		return NULL;
	at += strlen(before);
	return arena_strndup(log->arena, at, strcspn(at, ends));
}

static int64_t logged_number(const struct logged *log, const char *line, const char *before)
{
	int64_t number;
	return num_i64(logged_find(log, line, before, ", "), 0, UINT32_MAX, &number) ? number : -1;
}

static struct begun *logged_get_begun(struct logged *log, const char *name)
{
	size_t index = map_add_or_get(&log->indexes, name, log->begun.count);
	if (index == log->begun.count)
		vec_add(&log->begun, sizeof(struct begun));
	return (struct begun *)log->begun.items + index;
}

/* A line has only the attributes that changed: the operation comes with the line that records it as pending, and its duration with
 * the next one. "…/node_state[@id='2']/…/lrm_resource[@id='db']/lrm_rsc_op[@id='db_last_0']:  @transition-magic=0:0;KEY, @exec-time=224" */
static void logged_read_operation(struct logged *log, const char *line)
{
	const char *node = logged_find(log, line, "/node_state[@id='", "'");
	const char *resource = logged_find(log, line, "/lrm_resource[@id='", "'");
	const char *magic = logged_find(log, line, "@transition-magic=", ", ");
	const char *key = magic == NULL ? NULL : strchr(magic, ';');
	if (node == NULL || resource == NULL || key == NULL)
		return;
	struct begun *begun =
		logged_get_begun(log, arena_printf(log->arena, "%s %s", node, resource));
	const char *operation = logged_find(log, line, "@operation=", ", ");
	int64_t changed_s = logged_number(log, line, "@last-rc-change=");
	if (operation != NULL) {
		begun->key = key;
		begun->work = transition_work_of(operation, strlen(operation), false);
	}
	if (changed_s >= 0)
		log->latest_ms = begun->at_ms = changed_s * 1000;
	if (!text_has_prefix(magic, "0:0;") || !same_text(begun->key, key) ||
	    begun->work == WORK_OTHER)
		return;
	const struct done_operation done = { .resource = resource,
					     .node = node,
					     .work = begun->work,
					     .at_ms = begun->at_ms,
					     .took_ms = logged_number(log, line, "@exec-time=") };
	durations_add(log->durations, &done);
}

/* The time of day in "Dec 26 19:05:16.627 …"; old versions have no milliseconds. -1: there is none. */
static int64_t logged_time_ms(const char *line)
{
	const size_t at = strlen("Dec 26 ");
	if (strnlen(line, at + strlen("19:05:16.627")) < at + strlen("19:05:16.627"))
		return -1;
	int64_t hours = num_digits(line + at, 2);
	int64_t minutes = num_digits(line + at + 3, 2);
	int64_t seconds = num_digits(line + at + 6, 2);
	int64_t ms = line[at + 8] == '.' ? num_digits(line + at + 9, 3) : 0;
	if (hours < 0 || minutes < 0 || seconds < 0 || ms < 0)
		return -1;
	return ((hours * 60 + minutes) * 60 + seconds) * 1000 + ms;
}

/* Each node with a device logs "DEVICE is eligible to fence (reboot) node3: static-list" when a fencing begins, and
 * "Operation 'reboot' targeting node3 by node1 for CLIENT: OK" when it ends. */
static void logged_read_fencing(struct logged *log, const char *line)
{
	const char *begins = strstr(line, " is eligible to fence (");
	const char *node = begins != NULL ? logged_find(log, begins, ") ", ": ")
					  : logged_find(log, line, "' targeting ", " ");
	int64_t now_ms = logged_time_ms(line);
	if (node == NULL || now_ms < 0)
		return;
	struct begun *begun = logged_get_begun(log, node);
	const struct done_operation done = { .resource = node,
					     .agent = DURATIONS_FENCER,
					     .work = WORK_FENCE,
					     .at_ms = log->latest_ms + now_ms / 1000,
					     .took_ms = (now_ms - begun->at_ms + CLOCK_DAY_MS) %
							CLOCK_DAY_MS };
	if (begins != NULL) {
		*begun = (struct begun){ .key = node, .work = WORK_FENCE, .at_ms = now_ms };
		return;
	}
	bool took_down = strstr(line, "'on' targeting") == NULL && strstr(line, ": OK") != NULL;
	if (begun->key != NULL && took_down && done.took_ms <= FENCING_MAX_MS)
		durations_add(log->durations, &done);
	begun->key = NULL;
}

void logged_learn(struct durations *durations, char *text)
{
	struct logged log = { .durations = durations, .arena = arena_new() };
	struct span span;
	const bool knows_fencing = durations_fencing(durations, "", &span) > 0;
	for (const char *line; (line = strsep(&text, "\n")) != NULL;) {
		if (strstr(line, "_last_0']:") != NULL)
			logged_read_operation(&log, line);
		else if (!knows_fencing)
			logged_read_fencing(&log, line);
	}
	vec_done(&log.begun);
	map_done(&log.indexes);
	arena_free(log.arena);
}
