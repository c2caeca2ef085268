/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns when a plan needs a sudo command that the packaged sudoers rules do not allow. */

#include "actions/sudo_note.h"

#include "actions/request.h"
#include "base/arena.h"
#include "base/io/host_access.h"
#include "base/same.h"
#include "engine/engine.h"
#include "engine/node_hosts.h"
#include "helpers/rights/rights.h"
#include "model/cluster.h"

/* Whether the login has unrestricted sudo on a node. NULL, or a node without an HAProxy source:
 * the first host stands in. */
static bool sudo_note_is_sudoer(const struct engine *engine, const char *name)
{
	const struct cluster *c = engine_cluster(engine);
	const struct cluster_node *node = name == NULL ? NULL : cluster_node_find(c, name);
	const char *instance = NULL;
	for (size_t i = 0; node != NULL && i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->instance != NULL &&
		    cluster_source_node(c, source) == (size_t)(node - c->nodes))
			instance = source->instance;
	}
	const struct source *haproxy = engine_source(engine, SECTION_HAPROXY, instance);
	if (haproxy == NULL)
		haproxy = engine_source(engine, SECTION_HAPROXY, NULL);
	return haproxy != NULL && haproxy->is_sudoer;
}

/* Returns the program that a step runs through sudo without a role that allows it, or NULL. */
static const char *sudo_note_uncovered(const struct step *step, const struct engine *engine,
				       struct arena *arena)
{
	struct request request;
	struct error err;
	if (step->kind != STEP_TOOL || sudo_note_is_sudoer(engine, action_node(step)) ||
	    !action_request(step, action_source(step, engine), engine_gate(engine), false, arena,
			    &request, &err))
		return NULL;
	const char *const *argv = request.argv;
	if (!same_text(argv[0], "sudo") || !same_text(argv[1], "-n"))
		return NULL;
	const char *host = request.host;
	if (request.node != NULL)
		node_hosts_find(request.gate, request.node, &host);
	const bool is_covered =
		rights_for(argv + 2) != RIGHTS_NONE || host_access_acts_by_password(host);
	return is_covered ? NULL : argv[2];
}

void sudo_note_add(struct plan *plan, const struct engine *engine)
{
	struct arena *arena = arena_new();
	const char *program = NULL;
	for (size_t i = 0; program == NULL && i < plan->steps.count; i++)
		program = sudo_note_uncovered(plan_step(plan, i), engine, arena);
	if (program != NULL)
		plan_warn(plan,
			  "HOLTER_ACT does not cover this %s command; it needs a separate NOPASSWD "
			  "rule in sudoers",
			  program);
	arena_free(arena);
}
