/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps what a preview expects: where the changed resources end up, and what is in doubt. */

#include "actions/sandbox/preview.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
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

void preview_add_doubt(struct preview *preview, const char *subject, const char *fmt, ...)
{
	const struct preview_doubt *doubts = preview->doubts.items;
	char reason[512];
	if (FIND_BY(doubts, preview->doubts.count, subject, subject) != NULL)
		return;
	TEXT_FORMAT(reason, fmt);
	VEC_ADD(&preview->doubts, struct preview_doubt, arena_strdup(preview->arena, subject),
		arena_strdup(preview->arena, reason));
}

bool preview_is_bystander(const struct preview *preview, const char *id)
{
	return preview != NULL && name_find_instance(&preview->bystanders, id) != MAP_NONE;
}

bool preview_loses_node(const struct preview *preview, const struct plan *plan, const char *node)
{
	const struct preview_fencing *fencing = preview->fencing.items;
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (plan_step_fences(step) && same_text(step->simulate_node, node))
			return true;
	}
	return FIND_BY(fencing, preview->fencing.count, fencing.node, node) != NULL;
}

bool preview_starts_haproxy(const struct preview *preview, const struct cluster *c,
			    const char *node)
{
	for (size_t i = 0; i < c->balancer_count; i++) {
		const struct condition *end =
			preview_find_expected(preview, c->resources[c->balancers[i]].pcmk->id);
		if (end == NULL || !place_set_has(&end->nodes, node))
			continue;
		VEC_FOREACH (const struct preview_change, change, &preview->changes) {
			const struct simulated_action *action = &change->action;
			if (!action->blocked && name_is_of(action->resource, end->name) &&
			    same_text(text_or(change->to_host, action->to), node) &&
			    text_is_choice("start|move|restart|recover", action->action))
				return true;
		}
	}
	return false;
}
