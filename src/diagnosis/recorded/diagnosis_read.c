/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses and validates a diagnosis from a recording. */

#include "base/bytes.h"
#include "base/error.h"
#include "base/text.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/schema.h"

/* Whether an impact has what its sentences need. */
static bool diagnosis_read_is_complete(const struct impact *impact)
{
	switch (impact->kind) {
	case IMPACT_PARTITIONED:
	case IMPACT_PARTITION_STOPPING:
	case IMPACT_PARTITION_STOPPED: return impact->node != NULL && impact->others.count > 0;
	case IMPACT_BACKEND_DOWN:
		if (impact->address != NULL)
			return impact->hit.count > 0 && impact->node != NULL;
		return impact->hit.count > 0 && impact->certainty != IMPACT_CERTAIN;
	case IMPACT_UNREACHABLE:
	case IMPACT_DEPENDENTS:
	case IMPACT_REQUESTS_FAIL:
	case IMPACT_UNCHECKED:
	case IMPACT_AT_LEAST:
	case IMPACT_ONLY: return impact->hit.count > 0;
	case IMPACT_LISTED:
		return impact->hit.count > 0 && impact->others.count <= impact->hit.count;
	case IMPACT_PRIMARY_UP: return impact->node != NULL;
	default: return true;
	}
}

/* False unless each effect follows its root cause, with no other root in between. */
static bool diagnosis_read_link_causes(struct diagnosis *diagnosis)
{
	struct diagnosed_problem *all = diagnosis->problems.items;
	size_t root = 0;
	for (size_t i = 0; i < diagnosis->problems.count; i++) {
		if (all[i].below > i - root)
			return false;
		if (all[i].below == 0)
			root = i;
		else
			all[i].problem.cause = i - all[i].below;
	}
	return true;
}

static bool diagnosis_read_is_valid(const struct diagnosis *diagnosis)
{
	const size_t count = diagnosis->problems.count;
	for (size_t i = 0; i < count; i++) {
		const struct problem *p = diagnosis_problem(diagnosis, i);
		if (p->subject == NULL || p->about.name == NULL)
			return false;
	}
	VEC_FOREACH (const struct diagnosed_service, service, &diagnosis->services) {
		if (service->cause != PROBLEM_NO_CAUSE && service->cause >= count)
			return false;
	}
	if (count == 0)
		return diagnosis->verdict < SEVERITY_WARNING &&
		       diagnosis->impact.kind == IMPACT_UNKNOWN;
	return diagnosis_read_is_complete(&diagnosis->impact);
}

bool diagnosis_read(const struct bytes *text, struct arena *arena, struct diagnosis *out)
{
	struct error err;
	*out = (struct diagnosis){ .verdict = SEVERITY_UNKNOWN };
	const bool ok = text->len > 0 && text_has_prefix(text->data, SCHEMA_HEAD) &&
			schema_read(&schema_diagnosis, text->data, text->len, arena, out, &err);
	VEC_FOREACH (struct diagnosed_problem, item, &out->problems) {
		schema_complete_problem(item, arena);
		item->problem.also.cap = item->problem.also.count;
		item->problem.down.cap = item->problem.down.count;
	}
	if (ok && diagnosis_read_link_causes(out) && diagnosis_read_is_valid(out))
		return true;
	diagnosis_done(out);
	return false;
}

void diagnosis_done(struct diagnosis *diagnosis)
{
	vec_done(&diagnosis->problems);
	vec_done(&diagnosis->services);
}
