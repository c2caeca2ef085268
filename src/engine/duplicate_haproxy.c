/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a second HAProxy on this host that listens on the same port as a monitored one. */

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

struct duplicate_haproxy {
	struct joiner *joiner;
	bool single;
	int64_t looked_ms; /* monotonic; 0: never */
};

struct duplicate_haproxy *duplicate_haproxy_new(struct joiner *joiner, bool single)
{
	struct duplicate_haproxy *duplicates = xcalloc(1, sizeof(*duplicates));
	duplicates->joiner = joiner;
	duplicates->single = single;
	return duplicates;
}

/* Returns the process of a HAProxy with a UNIX socket of this machine; -1 for other sources, or if it is not known. */
static int64_t duplicate_haproxy_pid(const struct snapshot_source *source)
{
	if (!snapshot_source_has(source, SECTION_HAPROXY) || source->status.state != FETCH_OK ||
	    strcmp(source->kind, "unix") != 0)
		return -1;
	const struct hap_info *info = source->section->data.haproxy->info;
	return info == NULL ? -1 : info->pid;
}

static void duplicate_haproxy_publish(void *user, struct snapshot *snapshot)
{
	struct duplicate_haproxy *duplicates = user;
	struct history *history = joiner_history(duplicates->joiner);
	int64_t now_ms = clock_mono_ms();
	if (history == NULL || (!duplicates->single && duplicates->looked_ms != 0 &&
				now_ms - duplicates->looked_ms < AGAIN_MS))
		return;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		struct listeners_rival rival = { -1, 0 };
		int64_t pid = duplicate_haproxy_pid(source);
		if (pid <= 0)
			continue;
		duplicates->looked_ms = now_ms;
		bool found =
			tcp_table_may_share_address() && listeners_find_rival("/proc", pid, &rival);
		history_duplicate_haproxy(history, source->instance, found ? rival.pid : -1,
					  rival.port);
	}
}

const struct follow_up_kind duplicate_haproxy_follow_up = {
	.publish = duplicate_haproxy_publish,
	.free = free,
};
