/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The console's list of services as a page of the wall. */

#include "console/wall/list.h"
#include "console/wall/page.h"
#include "report/tables/paths.h"
#include "ui/spacing.h"
#include "views/service_list.h"

static bool wall_services_is_wanted(const struct picture *picture)
{
	const struct world_cluster *wc = picture_cluster(picture);
	return wc != NULL && paths_table.count(wc) > 0;
}

static void wall_services_draw(const struct picture *picture, struct surface *surface,
			       struct rect rect)
{
	const struct world_cluster *wc = picture_cluster(picture);
	struct table_pane pane;
	if (wc == NULL || rect.height <= 2)
		return;
	const size_t count = paths_table.count(wc);
	if (count >= (size_t)rect.height) {
		surface_printf(surface, rect, rect.x + SPACE_SIGN, rect.y + rect.height - 1,
			       ROLE_DIM, "and %zu more, none worse",
			       count - (size_t)(rect.height - 2));
		rect.height--;
	}
	service_list_init(&pane);
	service_list_draw(&pane, wc, picture->world->now_ms, surface, rect, false);
	table_pane_done(&pane);
}

const struct wall_page services_page = {
	.name = "services",
	.title = "Services",
	.help = "A cluster's services, worst first: VIP, servers, traffic and the last 24 hours.",
	.is_wanted = wall_services_is_wanted,
	.draw = wall_services_draw,
};
