/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/daemon.h"

#include <string.h>

#include "base/text.h"

static bool daemon_has_any(const char *text, const char *const *words)
{
	for (; *words != NULL; words++) {
		if (strcasestr(text, *words) != NULL)
			return true;
	}
	return false;
}

bool daemon_is_not_running(const struct snapshot_source *source)
{
	/* crm_mon's exit status 102 and its messages in several versions; those of corosync's tools and libraries. */
	static const char *const pacemaker[] = { "not connected", "status 102", "status 107",
						 "cluster is not available", NULL };
	static const char *const corosync[] = { "CS_ERR_LIBRARY",
						"Cannot initialize CMAP service",
						"Cannot initialize QUORUM service",
						"configuration API error 2",
						"not running",
						NULL };
	if (source->status.state != FETCH_FAILED || snapshot_was_denied(&source->status) ||
	    strcmp(source->kind, "file") == 0)
		return false;
	return daemon_has_any(source->status.reason,
			      source->section_kind == SECTION_PACEMAKER ? pacemaker : corosync);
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
