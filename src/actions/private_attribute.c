/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the attrd_updater command that sets or deletes a private node attribute. */

#include "actions/private_attribute.h"

#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "engine/engine.h"

bool private_attribute_request(const struct engine *engine, const char *name, const char *value,
			       const char *node, struct arena *arena, struct request *request,
			       struct error *err)
{
	/* Even a deletion can create it, and only then does Pacemaker decide whether it is private. */
	const char *const argv[] = {
		"attrd_updater",
		"--private",
		arena_printf(arena, "--name=%s", name),
		value == NULL ? "--delete" : arena_printf(arena, "--update=%s", value),
		node == NULL ? NULL : arena_printf(arena, "--node=%s", node),
		NULL,
	};
	const struct step step = {
		.kind = STEP_TOOL,
		.argv = arena_copy(arena, argv, ARRAY_SIZE(argv), sizeof(*argv)),
	};
	if (!action_request(&step, engine_source(engine, SECTION_PACEMAKER, NULL),
			    engine_gate(engine), true, arena, request, err))
		return false;
	request->cluster = engine_io_cluster(engine);
	return true;
}
