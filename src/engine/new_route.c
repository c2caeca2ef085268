/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/new_route.h"

#include <sys/param.h>

#include "base/arena.h"
#include "config/settings.h"
#include "engine/read_once.h"
#include "engine/stored/owners.h"

/* The cluster is not watched meanwhile. */
#define READING_MS 10000

void new_route_claim(const struct settings *settings, const struct owners_slot *slots, size_t count)
{
	if (settings->cluster_count != 1)
		return;
	struct site_id site = owners_recall(settings->clusters);
	bool is_new = false;
	for (size_t i = 0; i < count; i++)
		is_new = is_new || owners_is_new_route(&slots[i], &site);
	if (!is_new)
		return;
	struct error err;
	const struct read_once_options options = {
		.timeout_ms = MAX(settings_ms(settings, OPT_TIMEOUT, 0), READING_MS),
	};
	struct read_once *reading = read_once_run(settings, &options, &err);
	if (reading != NULL)
		site_update(&site, read_once_world(reading).clusters[0].site);
	read_once_free(reading);
	struct arena *arena = arena_new();
	for (size_t i = 0; i < count; i++)
		owners_claim(&slots[i], &site, arena);
	arena_free(arena);
}
