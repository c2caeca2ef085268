/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates the same step with other target nodes, to find one with less downtime. */

#include "actions/sandbox/alternatives.h"

#include <stdlib.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/vec.h"

struct others {
	struct alternatives_options options;
	struct sandbox *sandbox;
	struct bytes cib;
	size_t next; /* of the step's other nodes */
	bool asks; /* the scheduler runs, after the step */
	bool done;
};

static void alternatives_try_next(struct others *o);

static const struct plan_alternative *alternatives_current(const struct others *o)
{
	return &o->options.step->others[o->next - 1];
}

/* After the step, asks the scheduler; after the scheduler, keeps its transition. */
static void alternatives_tool_ended(void *user, const struct outcome *outcome)
{
	struct others *o = user;
	struct error err;
	struct tool *tool = sandbox_tool(o->sandbox);
	bool ok = tool_check(tool, outcome, &err);
	if (ok && o->asks) {
		const struct transition *transition =
			tool_graph_take(sandbox_folder(o->sandbox), o->options.arena);
		if (transition != NULL)
			VEC_ADD(o->options.found, struct other_node, alternatives_current(o)->node,
				transition);
	} else if (ok) {
		o->asks = true;
		if (tool_run(tool, tool_graph_words(tool, false, o->options.arena), TOOL_GRAPH,
			     alternatives_tool_ended, o, &err))
			return;
	}
	alternatives_try_next(o);
}

/* Tries the step for the next node. Nodes for which it fails are left out. */
static void alternatives_try_next(struct others *o)
{
	struct error err;
	o->asks = false;
	while (o->next < o->options.step->other_count) {
		o->next++;
		if (sandbox_load(o->sandbox, o->cib.data, o->cib.len, &err) &&
		    tool_run(sandbox_tool(o->sandbox), alternatives_current(o)->argv, TOOL_CIB,
			     alternatives_tool_ended, o, &err))
			return;
	}
	o->done = true;
	o->options.done(o->options.user);
}

struct others *alternatives_new(const struct alternatives_options *options)
{
	struct error err;
	struct sandbox *sandbox = sandbox_new(options->io, options->host, &err);
	if (sandbox == NULL)
		return NULL;
	struct others *o = xcalloc(1, sizeof(*o));
	o->options = *options;
	o->sandbox = sandbox;
	bytes_append(&o->cib, options->cib, options->len);
	alternatives_try_next(o);
	return o;
}

bool alternatives_are_done(const struct others *others)
{
	return others->done;
}

void alternatives_free(struct others *others)
{
	if (others == NULL)
		return;
	sandbox_free(others->sandbox);
	bytes_done(&others->cib);
	free(others);
}
