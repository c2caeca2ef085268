/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Uses the audit log to tell a drain that an operator ended from one that a reload lost. */

#include "engine/ended_drains.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "diagnosis/changes/history.h"
#include "engine/stored/state.h"
#include "history/timeline/audit_read.h"

static bool ended_drains_is_any_lost(const struct history *history, int64_t since_ms)
{
	for (size_t i = 0; i < history->rows.count; i++) {
		const struct history_row *row = history->rows.items[i];
		if (row->drain_lost_ms > since_ms)
			return true;
	}
	return false;
}

void ended_drains_apply(struct history *history, const char *cluster, int64_t since_ms)
{
	if (!ended_drains_is_any_lost(history, since_ms))
		return;
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct map servers = { 0 };
	struct error ignored;
	const char *path = state_path("audit.log", NULL, arena, &ignored);
	if (path != NULL && state_read_text(path, &text, &ignored))
		audit_read_readied(text.data, text.len, cluster, since_ms, arena, &servers);
	for (size_t i = 0; i < history->rows.count; i++) {
		struct history_row *row = history->rows.items[i];
		if (row->drain_lost_ms <= since_ms ||
		    map_get(&servers, arena_printf(arena, "%s/%s", row->proxy, row->name)) != 1)
			continue;
		row->readied_ms = row->drain_lost_ms;
		row->drain_lost_ms = -1;
	}
	map_done(&servers);
	bytes_done(&text);
	arena_free(arena);
}
