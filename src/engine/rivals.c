/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a second HAProxy of this machine that listens on the same port as one that is read. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/files/listeners.h"
#include "base/mem.h"
#include "diagnosis/changes/history.h"
#include "engine/joiner.h"
#include "model/network/tcp_table.h"

#define AGAIN_MS ((int64_t)30000)

struct rivals {
	struct joiner *joiner;
	bool single;
	int64_t looked_ms; /* monotonic; 0: never */
};

struct rivals *rivals_new(struct joiner *joiner, bool single)
{
	struct rivals *rivals = xcalloc(1, sizeof(*rivals));
	rivals->joiner = joiner;
	rivals->single = single;
	return rivals;
}

/* Returns the process of a HAProxy with a UNIX socket of this machine; -1 for other sources, or if it is not known. */
static int64_t rivals_pid(const struct snapshot_source *source)
{
	if (source->section_kind != SECTION_HAPROXY || source->section == NULL ||
	    source->status.state != FETCH_OK || strcmp(source->kind, "unix") != 0)
		return -1;
	const struct hap_info *info = source->section->data.haproxy->info;
	return info == NULL ? -1 : info->pid;
}

static void rivals_publish(void *user, struct snapshot *snapshot)
{
	struct rivals *rivals = user;
	struct history *history = joiner_history(rivals->joiner);
	int64_t now_ms = clock_mono_ms();
	if (history == NULL ||
	    (!rivals->single && rivals->looked_ms != 0 && now_ms - rivals->looked_ms < AGAIN_MS))
		return;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		struct listeners_rival rival = { -1, 0 };
		int64_t pid = rivals_pid(source);
		if (pid <= 0)
			continue;
		rivals->looked_ms = now_ms;
		bool found =
			tcp_table_may_share_address() && listeners_find_rival("/proc", pid, &rival);
		history_rival(history, source->instance, found ? rival.pid : -1, rival.port);
	}
}

const struct follow_up_kind rivals_follow_up = {
	.publish = rivals_publish,
	.free = free,
};
