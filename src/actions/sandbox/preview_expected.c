/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The places that a preview expects for the resources that change, indexed by name. */

#include "actions/sandbox/preview.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/same.h"
#include "model/names.h"

void preview_add_expected(struct preview *preview, const struct condition *condition)
{
	map_add(&preview->expected_ids, condition->name, preview->expected.count);
	VEC_PUSH(&preview->expected, struct condition, *condition);
}

const struct condition *preview_find_expected(const struct preview *preview, const char *id)
{
	const struct condition *conditions = preview->expected.items;
	const size_t at = name_find_instance(&preview->expected_ids, id);
	return at == MAP_NONE ? NULL : &conditions[at];
}

bool preview_loses_node(const struct preview *preview, const struct plan *plan, const char *node)
{
	const struct preview_fencing *fencing = preview->fencing.items;
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if ((step->trial == TRIAL_FENCE || step->trial == TRIAL_REBOOT) &&
		    same_text(step->trial_node, node))
			return true;
	}
	return FIND_BY(fencing, preview->fencing.count, fencing.node, node) != NULL;
}
