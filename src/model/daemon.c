/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells from a failed poll whether the daemon is stopped, or merely unreachable. */

#include "model/daemon.h"

#include "base/text.h"
#include "model/visibility.h"

bool daemon_is_not_running(const struct snapshot_source *source)
{
	return visibility_has_failed(source) && snapshot_may_be_stopped(source->status.failure);
}

const struct snapshot_source *daemon_find_stopped_pacemaker(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER && daemon_is_not_running(source) &&
		    text_is_choice("local|ssh", source->kind))
			return source;
	}
	return NULL;
}
