/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of applications: each database and storage with its nodes, and details of the selected row. */

#include "model/inventory/datastore_list.h"
#include "report/tables/list.h"
#include "views/details.h"
#include "views/list.h"
#include "views/parts.h"

static void applications_init(void *state)
{
	table_pane_init(state, &applications_table);
}

static void applications_draw(const struct world *world, void *state, struct surface *surface,
			      struct rect rect)
{
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL ||
	    (wc->cluster->pacemaker == NULL && !datastore_list_has_any(wc->cluster))) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	struct rect table = parts_table_place_wide(state, wc, world->now_ms, rect);
	table_pane_draw(state, wc, world->now_ms, surface, table, true);
	details_beside(state, wc, world->now_ms, surface, rect, table);
}

const struct view applications_view = {
	.name = "applications",
	.title = "Applications",
	.brief = "Apps",
	.digit = '8',
	.of_applications = true,
	.help = "Databases and storage: the primary node, whether the replicas are in sync, and "
		"whether one of them could take over.",
	.state_size = sizeof(struct table_pane),
	.init = applications_init,
	.draw = applications_draw,
	.key = parts_pane_key,
	.pane = parts_pane,
	.done = parts_pane_done,
};
