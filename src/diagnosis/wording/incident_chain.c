/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Says who was fenced in an incident, and whose action it followed. */

#include "diagnosis/wording/incident_chain.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"

#define NAMED_MAX 3

static struct names incident_chain_list_fenced(const struct live_incident *past,
					       struct arena *arena)
{
	const char **nodes = arena_array(arena, past->fencing_count, sizeof(*nodes));
	size_t count = 0;
	for (size_t i = 0; i < past->fencing_count; i++) {
		if (!text_is_among(nodes, count, past->fencings[i].node))
			nodes[count++] = past->fencings[i].node;
	}
	return (struct names){ nodes, count };
}

struct statement incident_chain_add_fencings(const struct live_incident *past,
					     struct statement statement, struct arena *arena)
{
	if (past->fencing_count == 0)
		return statement;
	const char *node = past->fencings[0].node;
	const size_t count = past->fencing_count;
	const struct names nodes = incident_chain_list_fenced(past, arena);
	if (nodes.count > 1) {
		statement.then = arena_printf(arena, "%s were fenced",
					      statement_list_names(&nodes, NAMED_MAX, arena));
		return statement;
	}
	const char *fenced = count == 1 ? "fenced" : arena_printf(arena, "fenced %zu times", count);
	if (!same_text(statement.name, node) || statement.also.count > 0) {
		statement.then = arena_printf(arena, "%s was %s", node, fenced);
		return statement;
	}
	return (struct statement){
		.name = node,
		.verb = VERB_WAS,
		.state = arena_printf(arena, "%s%s", past->location.is_lost_node ? "lost and " : "",
				      fenced),
	};
}

const char *incident_chain_action(const struct live_incident *incident, struct arena *arena)
{
	return incident->actor == NULL ? ""
				       : arena_printf(arena, "; after %s ran \"%s\"",
						      incident->actor, incident->command);
}
