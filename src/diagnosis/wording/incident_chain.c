/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Says who was fenced in an incident. */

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

/* The nodes that a statement is not about. */
static struct names incident_chain_list_others(struct names nodes,
					       const struct statement *statement,
					       struct arena *arena)
{
	const char **others = arena_array(arena, nodes.count, sizeof(*others));
	size_t count = 0;
	for (size_t i = 0; i < nodes.count; i++) {
		if (!same_text(nodes.items[i], statement->name) &&
		    !text_is_among(statement->also.items, statement->also.count, nodes.items[i]))
			others[count++] = nodes.items[i];
	}
	return (struct names){ others, count };
}

struct statement incident_chain_add_fencings(const struct live_incident *past,
					     struct statement statement, struct arena *arena)
{
	if (past->fencing_count == 0)
		return statement;
	struct names nodes = incident_chain_list_fenced(past, arena);
	const struct names others = incident_chain_list_others(nodes, &statement, arena);
	const char *fenced = nodes.count == 1 && past->fencing_count > 1
				     ? arena_printf(arena, "fenced %zu times", past->fencing_count)
				     : "fenced";
	const bool is_of_fenced = nodes.count - others.count == 1 + statement.also.count;
	if (is_of_fenced) {
		statement = (struct statement){
			.name = statement.name,
			.also = statement.also,
			.verb = VERB_WAS,
			.state = arena_printf(arena, "%s%s",
					      past->location.is_lost_node ? "lost and " : "",
					      fenced),
		};
		nodes = others;
	}
	if (nodes.count > 0)
		statement.then = arena_printf(arena, "%s %s %s",
					      statement_list_names(&nodes, NAMED_MAX, arena),
					      nodes.count == 1 ? "was" : "were", fenced);
	return statement;
}
