/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes the current problems, services and incidents for a recording. */

#include "base/bytes.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/schema.h"
#include "diagnosis/recorded/stored.h"
#include "model/application.h"

static void diagnosis_write_add_service(const struct path *path, const struct hop *hop,
					struct vec *services)
{
	if (hop->name == NULL || (hop->state == HOP_OK && hop->mark == MARK_OK))
		return;
	const struct hop *root = path_hop(path, hop->root);
	const struct diagnosed_service service = {
		.name = hop->name,
		.state = hop->state,
		.severity = mark_severity(hop->mark),
		.losing = hop->losing,
		.reach = hop->reach,
		.probable = hop->probable,
		.root_kind = root->kind,
		.root_name = root->name,
		.root_fault = root->fault,
		.cause = map_get(&path->service_causes, hop->name),
	};
	VEC_PUSH(services, struct diagnosed_service, service);
}

void diagnosis_write(const struct problems *problems, enum diagnosis_detail detail,
		     struct bytes *out)
{
	struct diagnosis cluster = { .verdict = problems->verdict, .impact = problems->impact };
	/* An incident outlives its problems, but every release refuses an alarm without one. */
	if (problems->count == 0 && cluster.verdict >= SEVERITY_WARNING)
		cluster.verdict = SEVERITY_OK;
	if (problems->impact.application != NULL)
		cluster.application = problems->impact.application->title;
	for (size_t i = 0; i < problems->count; i++) {
		struct diagnosed_problem item = { .problem = problems->items[i] };
		if (item.problem.reason != NULL)
			item.reason = *item.problem.reason;
		if (item.problem.cause != PROBLEM_NO_CAUSE)
			item.below = i - item.problem.cause;
		VEC_PUSH(&cluster.problems, struct diagnosed_problem, item);
	}
	VEC_FOREACH (const uint32_t, service, &problems->path->services)
		diagnosis_write_add_service(problems->path, path_hop(problems->path, *service),
					    &cluster.services);

	struct schema schema = schema_diagnosis;
	schema.is_brief = detail == DIAGNOSIS_FACTS;
	bytes_append_string(out, SCHEMA_HEAD);
	schema_write(&schema, &cluster, out);
	stored_write(problems->incidents, schema.is_brief ? STORED_FACTS : STORED_SHOWN, out);
	diagnosis_done(&cluster);
}
