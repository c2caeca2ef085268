/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/simulate.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/reader.h"
#include "parsers/simulate_text.h"

enum word {
	W_RESULT = 0,
	W_ACTIONS,
	W_RSC_ACTION,
	W_NODE_ACTION,
	W_ACTION,
	W_RESOURCE,
	W_ROLE,
	W_NEXT_ROLE,
	W_NODE,
	W_SOURCE,
	W_DEST,
	W_REASON,
	W_BLOCKED,
	W_TASK,
	W_COUNT
};

static const char *const words[] = {
	[W_RESULT] = "pacemaker-result",
	[W_ACTIONS] = "actions",
	[W_RSC_ACTION] = "rsc_action",
	[W_NODE_ACTION] = "node_action",
	[W_ACTION] = "action",
	[W_RESOURCE] = "resource",
	[W_ROLE] = "role",
	[W_NEXT_ROLE] = "next-role",
	[W_NODE] = "node",
	[W_SOURCE] = "source",
	[W_DEST] = "dest",
	[W_REASON] = "reason",
	[W_BLOCKED] = "blocked",
	[W_TASK] = "task",
};
_Static_assert(sizeof(words) / sizeof(words[0]) == W_COUNT, "one text for each word");

struct parser {
	struct xml_reader *reader;
	const struct xml_attributes *attributes;
	struct arena *arena;
	struct vec actions; /* of struct simulated_action */
	struct vec fencing; /* of struct simulated_fencing */
	bool root; /* the document is Pacemaker's */
	bool listed; /* it has <actions> */
};

static const char *text(const struct parser *p, int word)
{
	struct slice slice = xml_attribute(p->attributes, word);
	return arena_strndup(p->arena, slice.s, slice.len);
}

static void take_fencing(struct parser *p)
{
	const char *task = text(p, W_TASK);
	const char *node = text(p, W_NODE);
	if (task == NULL || node == NULL)
		return;
	struct simulated_fencing *f = vec_add(&p->fencing, sizeof(*f));
	f->task = task;
	f->node = arena_strndup(p->arena, node, simulate_text_node_length(node));
	f->reason = text(p, W_REASON);
}

static void take_action(struct parser *p)
{
	struct simulated_action *a = vec_add(&p->actions, sizeof(*a));
	const char *node = text(p, W_NODE);
	a->action = text(p, W_ACTION);
	a->resource = text(p, W_RESOURCE);
	a->role = text(p, W_ROLE);
	a->next_role = text(p, W_NEXT_ROLE);
	a->from = text(p, W_SOURCE);
	a->to = text(p, W_DEST);
	a->reason = text(p, W_REASON);
	a->blocked = same_text(text(p, W_BLOCKED), "true");
	if (a->action == NULL || a->resource == NULL) {
		p->actions.count--;
		return;
	}
	/* What starts or stops has one node; what changes its role where it is has a source only. */
	if (same_text(a->action, "stop"))
		a->from = text_or(a->from, node);
	else if (a->to == NULL)
		a->to = same_text(a->action, "start") && node != NULL ? node
			: a->from != NULL                             ? a->from
								      : node;
	if (a->from == NULL && !same_text(a->action, "start"))
		a->from = node;
}

static bool start(void *user, int word, const char *name, struct error *err)
{
	struct parser *p = user;
	if (!p->root && word != W_RESULT)
		return error_set(err, "not crm_simulate output: the root element is <%.40s>", name);
	p->root = true;
	if (word == W_ACTIONS)
		p->listed = true;
	else if (word == W_RSC_ACTION)
		take_action(p);
	else if (word == W_NODE_ACTION)
		take_fencing(p);
	return true;
}

bool simulate_parse(const char *data, size_t len, struct arena *arena, struct simulated *out,
		    struct error *err)
{
	static const struct xml_handler handler = { .start = start };
	if (memmem(data, len, "<pacemaker-result", strlen("<pacemaker-result")) == NULL)
		return simulate_text_parse(data, len, arena, out, err);
	struct parser p = { .arena = arena };
	p.reader = xml_reader_new(words, W_COUNT, &handler, &p);
	p.attributes = xml_reader_attributes(p.reader);
	bool ok = xml_reader_feed(p.reader, data, len, err) && xml_reader_end(p.reader, err);
	if (ok && !p.listed)
		ok = error_set(err, "the crm_simulate output has no actions");
	if (ok) {
		out->action_count = p.actions.count;
		out->actions = vec_give(&p.actions, sizeof(struct simulated_action), arena);
		out->fencing_count = p.fencing.count;
		out->fencing = vec_give(&p.fencing, sizeof(struct simulated_fencing), arena);
	}
	xml_reader_free(p.reader);
	vec_done(&p.actions);
	vec_done(&p.fencing);
	return ok;
}
