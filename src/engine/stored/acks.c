/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a problem's acknowledgment to the state file that all of the user's holters share. */

#include "engine/stored/acks.h"

#include <limits.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "model/cluster.h"

/* Keeps a damaged file under another name, and sets `notice`. */
static bool acks_keep_damaged(const char *path, const struct error *why, struct arena *arena,
			      const char **notice, struct error *err)
{
	char aside[PATH_MAX];
	char shown[sizeof(why->text)];
	if (!state_set_aside(path, aside, err))
		return false;
	*notice = arena_printf(arena,
			       "%s; the readable part is used, and the damaged file is kept as %s",
			       text_clean(why->text, shown, sizeof(shown)), aside);
	return true;
}

/* An acknowledgment counts under each name of a node, so the new one must replace them all. */
static void acks_withdraw_aliases(struct history *known, const struct ack_request *ack)
{
	const struct cluster_node *node = cluster_node_find(ack->cluster, ack->subject);
	if (node == NULL || node->alias_count == 0)
		return;
	/* An acknowledgment that ends now withdraws the earlier one. */
	const int64_t now_ms = clock_wall_ms();
	history_acknowledge(known, ack->code, node->name, now_ms, ack->by, now_ms);
	for (size_t i = 0; i < node->alias_count; i++)
		history_acknowledge(known, ack->code, node->aliases[i], now_ms, ack->by, now_ms);
}

const char *acks_claim_name(const struct site_id *site, const char *name, struct arena *arena)
{
	/* No cluster is known yet (owners_resolve()), so it is for whichever has that name. */
	if (site->is_implied)
		return owners_find(OWNERS_ACKS(name), site, arena);
	return owners_claim(OWNERS_ACKS(name), site, arena);
}

bool acks_write(const char *cluster, const struct ack_request *ack, struct arena *arena,
		struct history **known, const char **notice, struct error *err)
{
	const char *path = state_path("acknowledged-", cluster, arena, err);
	int lock = path == NULL ? -1 : state_lock(path, err);
	*notice = NULL;
	if (lock == -1)
		return false;
	struct error damage;
	bool ok = state_read(path, cluster, known, &damage) ||
		  acks_keep_damaged(path, &damage, arena, notice, err);
	/* The file has no field for the reason, and every version shows the name. */
	const char *by = ack->reason == NULL ? ack->by
					     : arena_printf(arena, "%s (%s)", ack->by, ack->reason);
	acks_withdraw_aliases(*known, ack);
	history_acknowledge(*known, ack->code, ack->subject, ack->until_ms, by, clock_wall_ms());
	const struct state_part part = { .cluster = cluster, .history = *known };
	ok = ok && state_write(path, &part, 1, false, err);
	state_unlock(lock);
	return ok;
}
