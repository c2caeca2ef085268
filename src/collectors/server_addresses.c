/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the addresses of `show servers state` to statistics that lack them. */

#include "base/arena.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "model/server_state.h"
#include "model/snapshot.h"

bool server_addresses_are_missing(const struct section *statistics)
{
	const struct haproxy *haproxy = statistics->data.haproxy;
	bool has_servers = false;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		if (haproxy->rows[i].texts[HAP_ADDR] != NULL)
			return false;
		has_servers = has_servers || haproxy->rows[i].type == HAP_SERVER;
	}
	return has_servers;
}

struct section *server_addresses_add(struct section *statistics, const struct section *states)
{
	const struct server_states *known = states->data.server_states;
	struct arena *arena = arena_new();
	struct haproxy *haproxy = arena_copy(arena, statistics->data.haproxy, 1, sizeof(*haproxy));
	struct hap_row *rows = arena_copy(arena, haproxy->rows, haproxy->row_count, sizeof(*rows));
	struct hap_finder finder = { .rows = rows, .count = haproxy->row_count };
	for (size_t i = 0; i < known->count; i++) {
		const struct server_state *state = &known->rows[i];
		const struct hap_row *found =
			hap_find(&finder, &(struct hap_row){ .type = HAP_SERVER,
							     .proxy = state->proxy,
							     .name = state->name });
		if (found == NULL)
			continue;
		rows[found - rows].texts[HAP_ADDR] = arena_strdup(arena, state->address);
		/* Statistics that are too old for the mode have no address at any level. */
		if (state->address != NULL && found->texts[HAP_MODE] != NULL)
			haproxy->is_level_user = true;
	}
	hap_finder_done(&finder);
	haproxy->rows = rows;

	/* A published section never changes, so this is a copy with the same times and source. It
	 * has its own references and memory, and holds the original, whose strings its rows use. */
	struct section *section = section_new(SECTION_HAPROXY, arena);
	*section = *statistics;
	section->refs = 1;
	section->arena = arena;
	section->data.haproxy = haproxy;
	section->whole = NULL;
	section->earlier = NULL;
	section->beside = section_ref(statistics);
	return section;
}
