/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the transition summary that older versions of crm_simulate print only as text. */

#include "parsers/simulate_text.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"

#define HEADING "Transition Summary:\n"
#define ROLES   "Unknown|Stopped|Started|Slave|Master|Unpromoted|Promoted"

/* Ends `text` at the separator. Returns what follows that, or NULL if there is none. */
static char *simulate_text_cut(char *text, const char *separator)
{
	char *at = strstr(text, separator);
	if (at == NULL)
		return NULL;
	*at = '\0';
	return at + strlen(separator);
}

size_t simulate_text_node_length(const char *node)
{
	return slice_before(slice_of(node), " (resource: ").len;
}

/* "Fence (reboot) n1 'peer is gone'", "Shutdown n1" */
static bool simulate_text_read_fencing(char *line, struct simulated_fencing *fencing)
{
	char *reason = simulate_text_cut(line, " '");
	if (reason != NULL && strrchr(reason, '\'') != NULL)
		*strrchr(reason, '\'') = '\0';
	line[simulate_text_node_length(line)] = '\0';
	char *space = strrchr(line, ' ');
	if (space == NULL)
		return false;
	*space = '\0';
	*fencing = (struct simulated_fencing){ line, space + 1, reason };
	return true;
}

/* Roles and nodes mix in several ways, but the old one of each always comes first:
 * "n1 -> n2 Slave", "Slave -> Master n1", "Master n1 -> Slave n2". */
static bool simulate_text_read_places(char *places, struct simulated_action *action)
{
	for (const char *word; (word = strtok_r(places, " ", &places)) != NULL;) {
		if (same_text(word, "->"))
			continue;
		const char **slot = action->from == NULL ? &action->from : &action->to;
		if (text_is_choice(ROLES, word))
			slot = action->role == NULL ? &action->role : &action->next_role;
		if (*slot != NULL)
			return false;
		*slot = word;
	}
	if (action->from == NULL)
		return false;
	if (action->to != NULL || same_text(action->action, "stop"))
		return true;
	action->to = action->from;
	if (same_text(action->action, "start") || same_text(action->role, "Stopped"))
		action->from = NULL;
	return true;
}

/* "Stop  db:1  ( Slave n1 )  due to no quorum (blocked)" */
static bool simulate_text_read_action(char *line, struct simulated_action *action)
{
	char *places = simulate_text_cut(line, " ( ");
	char *rest = places == NULL ? NULL : simulate_text_cut(places, " )");
	if (rest == NULL)
		return false;
	line[0] = (char)tolower((unsigned char)line[0]);
	*action = (struct simulated_action){ .action = strtok_r(line, " ", &line) };
	action->resource = strtok_r(line, " ", &line);
	rest += strspn(rest, " ");
	action->blocked =
		text_has_prefix(rest, "blocked") || simulate_text_cut(rest, " (blocked)") != NULL;
	action->reason = simulate_text_cut(rest, "due to ");
	return action->resource != NULL && simulate_text_read_places(places, action);
}

static bool simulate_text_read_line(char *line, struct vec *actions, struct vec *fencing)
{
	line += strspn(line, " *");
	if (text_has_prefix_of("Fence |Shutdown ", line))
		return simulate_text_read_fencing(
			line, vec_add(fencing, sizeof(struct simulated_fencing)));
	return simulate_text_read_action(line, vec_add(actions, sizeof(struct simulated_action)));
}

bool simulate_text_parse(const char *data, size_t len, struct arena *arena, struct simulated *out,
			 struct error *err)
{
	const char *start = memmem(data, len, HEADING, strlen(HEADING));
	if (start == NULL)
		return error_set(err, "the crm_simulate output has no actions");
	if (memchr(data, '\0', len) != NULL)
		return error_set(err, "the crm_simulate output contains a NUL byte");
	start += strlen(HEADING);
	char *rest = arena_strndup(arena, start, len - (size_t)(start - data));
	struct vec actions = { 0 };
	struct vec fencing = { 0 };
	bool ok = true;
	for (char *line; ok && (line = strsep(&rest, "\n")) != NULL && line[0] == ' ';)
		ok = simulate_text_read_line(line, &actions, &fencing);
	if (ok) {
		out->action_count = actions.count;
		out->actions = vec_give(&actions, sizeof(*out->actions), arena);
		out->fencing_count = fencing.count;
		out->fencing = vec_give(&fencing, sizeof(*out->fencing), arena);
	} else {
		error_set(err, "cannot parse line %zu of the transition summary",
			  actions.count + fencing.count);
	}
	vec_done(&actions);
	vec_done(&fencing);
	return ok;
}
