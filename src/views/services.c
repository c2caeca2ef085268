/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of services: one row each, and the path of the selected one. */

#include "report/tables/paths.h"
#include "views/details.h"
#include "views/list.h"
#include "views/parts.h"
#include "views/service_list.h"

static void services_view_init(void *state)
{
	service_list_init(state);
}

static void services_view_draw(const struct world *world, void *state, struct surface *surface,
			       struct rect rect)
{
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL ||
	    (paths_table.count(wc) == 0 && wc->cluster->pacemaker == NULL &&
	     wc->cluster->proxy_count == 0)) {
		const bool is_haproxy_only = wc != NULL && snapshot_is_haproxy_only(wc->snapshot);
		parts_missing(wc, is_haproxy_only ? SECTION_HAPROXY : SECTION_PACEMAKER, surface,
			      rect);
		return;
	}
	if (paths_table.count(wc) == 0) {
		surface_cut(
			surface, rect, rect.x + 2, rect.y + 1, rect.width - 2, ROLE_DIM,
			"No known services: a service is an HAProxy backend, a VIP or a probe.");
		return;
	}
	const struct rect table = parts_table_place(state, wc, world->now_ms, rect);
	service_list_draw(state, wc, world->now_ms, surface, table, true);
	details_beside(state, wc, world->now_ms, surface, rect, table);
}

static size_t services_view_needs(UNUSED const struct world *world, UNUSED void *state,
				  struct need needs[NEEDS_MAX])
{
	needs[0] = (struct need){ .kind = SECTION_HAPROXY, .subject = "" };
	return 1;
}

const struct view services_view = {
	.name = "services",
	.title = "Services",
	.digit = '9',
	.help = "Every service, worst first: its VIP, servers, traffic and last 24 hours (█ "
		"outage, ▄ planned, ▁ up, · no data). Enter shows its path.",
	.state_size = sizeof(struct table_pane),
	.init = services_view_init,
	.draw = services_view_draw,
	.key = parts_pane_key,
	.pane = parts_pane,
	.needs = services_view_needs,
	.done = parts_pane_done,
};
