/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses keepalived's log for VRRP state changes and the results of track scripts. */

#include "model/network/keepalived.h"

#include <string.h>
#include <time.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

/* What a log has said until one of its lines. */
struct log_reader {
	struct arena *arena;
	struct vrrp_instance *instances;
	size_t count;
	const char *failed_script; /* or NULL */
};

static void keepalived_forget(struct log_reader *r)
{
	r->failed_script = NULL;
	for (size_t i = 0; i < r->count; i++) {
		r->instances[i].state = VRRP_UNKNOWN;
		r->instances[i].fault_reason = VRRP_NO_FAULT_REASON;
	}
}

/* "VRRP_Script(alive) failed (exited with status 1)", "… timed_out", "… succeeded" */
static void keepalived_read_script(struct log_reader *r, const char *name, const char *rest)
{
	if (text_has_prefix_of(" failed| timed", rest))
		r->failed_script = name;
	else if (text_has_prefix(rest, " succeeded") && same_text(r->failed_script, name))
		r->failed_script = NULL;
}

static void keepalived_read_event(struct vrrp_instance *instance, const char *rest)
{
	enum vrrp_state state = VRRP_UNKNOWN;
	if (strcasestr(rest, "Entering MASTER STATE") != NULL)
		state = VRRP_MASTER;
	else if (strcasestr(rest, "Entering BACKUP STATE") != NULL)
		state = VRRP_BACKUP;
	else if (strcasestr(rest, "Entering FAULT STATE") != NULL ||
		 strstr(rest, "Now in FAULT state") != NULL)
		state = VRRP_FAULT;

	if (state != VRRP_UNKNOWN)
		instance->state = state;
	if (state == VRRP_MASTER || state == VRRP_BACKUP)
		instance->fault_reason = VRRP_NO_FAULT_REASON;
	else if (strstr(rest, "invalid passwd") != NULL)
		instance->fault_reason = VRRP_WRONG_PASSWORD;
	else if (strstr(rest, "with lower priority") != NULL)
		instance->fault_reason = VRRP_NOT_HEARD;
}

/* "VRRP_Group(all) Syncing instances to FAULT state". A backup logs no line of its own for that. */
static void keepalived_read_sync(struct log_reader *r, const char *group, const char *state)
{
	for (size_t i = 0; i < r->count; i++) {
		if (same_text(r->instances[i].group, group))
			keepalived_read_event(&r->instances[i],
					      arena_printf(r->arena, "Entering %s", state));
	}
}

/* Instances and scripts are named in parentheses: "(shop) Entering FAULT STATE", before 2.0 "VRRP_Instance(shop) …". */
static void keepalived_read_log_line(struct log_reader *r, const char *line)
{
	static const char script[] = "VRRP_Script";
	static const char syncing[] = ") Syncing instances to ";
	if (strstr(line, "Starting Keepalived") != NULL)
		keepalived_forget(r);
	const char *open = strchr(line, '(');
	const char *close = open == NULL ? NULL : strchr(open, ')');
	if (close == NULL)
		return;
	const char *name = arena_strndup(r->arena, open + 1, (size_t)(close - open - 1));
	if ((size_t)(open - line) >= strlen(script) &&
	    text_has_prefix(open - strlen(script), script)) {
		keepalived_read_script(r, name, close + 1);
		return;
	}
	struct vrrp_instance *instance = FIND_BY(r->instances, r->count, name, name);
	if (text_has_prefix(close, syncing))
		keepalived_read_sync(r, name, close + strlen(syncing));
	else if (instance != NULL)
		keepalived_read_event(instance, close + 1);
}

void keepalived_read_log(const char *text, struct vrrp_instance *instances, size_t count,
			 struct arena *arena)
{
	struct log_reader r = { .arena = arena, .instances = instances, .count = count };
	keepalived_forget(&r);
	for (char *rest = arena_strdup(arena, text); rest != NULL;)
		keepalived_read_log_line(&r, strsep(&rest, "\n"));

	for (size_t i = 0; i < count; i++) {
		struct vrrp_instance *instance = &instances[i];
		instance->script = NULL;
		if (r.failed_script == NULL || instance->tracked <= 0)
			continue;
		/* If a script fails from the start, keepalived logs no state. */
		if (instance->state == VRRP_UNKNOWN && instance->weight == 0)
			instance->state = VRRP_FAULT;
		if (instance->state == VRRP_FAULT ||
		    instance->fault_reason == VRRP_NO_FAULT_REASON) {
			instance->fault_reason = VRRP_SCRIPT_FAILED;
			instance->script = r.failed_script;
		}
	}
}

int64_t keepalived_find_reload_ms(const char *text)
{
	const char *line = NULL;
	for (const char *at = text; (at = strstr(at, ": Reloading")) != NULL; at++)
		line = at;
	if (line == NULL)
		return 0;
	while (line > text && line[-1] != '\n')
		line--;
	struct tm local = { .tm_isdst = -1 };
	int64_t seconds;
	if (strptime(line, "%a %b %d %T %Y", &local) != NULL)
		seconds = mktime(&local);
	else if (!num_i64_bytes(line, strcspn(line, "."), 0, CLOCK_END_MS / 1000, &seconds))
		return 0;
	return (seconds + 1) * 1000;
}
