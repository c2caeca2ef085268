/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds an event for each item that the inventory has retired, such as a removed daemon. */

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/changes/diff_common.h"
#include "model/inventory/inventory.h"

static void diff_inventory_add(struct diff *d, const struct inventory_item *item)
{
	const char *daemon = text_or(inventory_daemon_name(&item->daemon), "a daemon");
	if (item->kind == INVENTORY_HOST)
		event_list_add(d->out, EVENT_NODE, SEVERITY_INFO, item->host, "host %s was retired",
			       item->host);
	else if (item->kind == INVENTORY_VIP)
		event_list_add(d->out, EVENT_CLUSTER, SEVERITY_INFO, item->name,
			       "VIP %s was retired%s%s", item->name,
			       item->host[0] == '\0' ? "" : " on ", item->host);
	else if (item->kind == INVENTORY_DAEMON)
		event_list_add(d->out, EVENT_NODE, SEVERITY_INFO, item->host,
			       "%s was retired on %s", daemon, item->host);
	else if (item->kind == INVENTORY_LISTENER)
		event_list_add(d->out, EVENT_NODE, SEVERITY_INFO, item->host,
			       "%s at %s was retired on %s", daemon, item->name, item->host);
}

void diff_inventory(struct diff *d)
{
	const struct inventory *now = inventory_of(d->now->snapshot);
	if (now == inventory_of(d->before->snapshot))
		return;
	struct inventory_draft before =
		inventory_begin(inventory_of(d->before->snapshot), d->arena);
	struct map hosts = { 0 }; /* retired ones, whose event stands for all of their items */
	INVENTORY_FOREACH(item, now)
	{
		if (item->presence != PRESENCE_RETIRED || !item->is_used ||
		    map_get(&hosts, item->host) != MAP_NONE)
			continue;
		const struct inventory_item *was = inventory_find(&before, item);
		if (was != NULL && was->presence != PRESENCE_RETIRED)
			diff_inventory_add(d, item);
		if (item->kind == INVENTORY_HOST)
			map_add(&hosts, item->host, 0);
	}
	map_done(&hosts);
	inventory_end(&before, 0);
}
