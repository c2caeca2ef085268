/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Identifies a cluster that is reached in a new way, so that its existing state files are
 * reused. */

#include "engine/new_route.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/arena.h"
#include "config/settings.h"
#include "engine/read_once.h"
#include "engine/stored/owners.h"
#include "engine/stored/requests_file.h"

/* The cluster is not watched meanwhile. */
#define READING_MS 10000

static void new_route_warn(const struct owners_slot *slot, const struct site_id *site)
{
	struct arena *arena = arena_new();
	const char *name = owners_find(slot, site, arena);
	const char *others = owners_list_others(slot, site, name, arena);
	if (others != NULL)
		fprintf(stderr,
			"holter: %s: using %s and leaving %s, which may be of the same cluster\n",
			slot->kind, name, others);
	arena_free(arena);
}

struct site_id new_route_identify(const struct settings *settings, const struct owners_slot *slots,
				  size_t count)
{
	struct site_id site = owners_recall(settings->clusters);
	const struct owners_slot requests = requests_file_slot(settings->clusters, settings->arena);
	bool is_new = settings->cluster_count == 1 && owners_is_new_route(&requests, &site);
	for (size_t i = 0; settings->cluster_count == 1 && i < count; i++)
		is_new = is_new || owners_is_new_route(&slots[i], &site);
	if (!is_new)
		return site;
	struct error err;
	const struct read_once_options options = {
		.timeout_ms = MIN(settings_ms(settings, OPT_TIMEOUT, READING_MS), READING_MS),
		.is_service = true,
	};
	struct read_once *reading = read_once_run(settings, &options, &err);
	if (reading != NULL)
		site_update(&site, read_once_world(reading).clusters[0].site);
	read_once_free(reading);
	/* The engine knows only the route when it loads them. */
	if (site_has_parts(&site))
		owners_claim(&requests, &site, settings->arena);
	for (size_t i = 0; i < count; i++)
		new_route_warn(&slots[i], &site);
	return site;
}
