/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All resources as a tree: groups, clones and bundles with what is in them; or by the node that they are on. */

#include "base/attr.h"
#include "report/tables/list.h"
#include "views/details.h"
#include "views/list.h"
#include "views/parts.h"

static void init(void *state)
{
	static const struct table *const shown[] = { &resources_table, &placed_table };
	parts_panes_init(state, shown, ARRAY_SIZE(shown));
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct table_pane *pane = parts_panes_focused(state);
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL || wc->cluster->pacemaker == NULL ||
	    (wc->cluster->pacemaker->is_text && wc->cluster->pacemaker->resource_count == 0)) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	struct rect table = parts_table_place_wide(pane, wc, world->now_ms, rect);
	table_pane_draw(pane, wc, world->now_ms, surface, table, true);
	details_beside(pane, wc, world->now_ms, surface, rect, table);
}

static const struct view_key keys[] = { { .binding = BINDING_BY_NODE,
					  .label_back = "by resource" } };

const struct view resources_view = {
	.name = "resources",
	.title = "Resources",
	.brief = "Res",
	.digit = '3',
	.of_pacemaker = true,
	.help = "Pacemaker resources: location, state and failures.",
	.keys = keys,
	.key_count = ARRAY_SIZE(keys),
	.state_size = sizeof(struct parts_panes),
	.init = init,
	.draw = draw,
	.key = parts_panes_key,
	.pane = parts_panes_focused,
	.pane_at = parts_panes_at,
	.focus = parts_panes_focus,
	.done = parts_panes_done,
};
