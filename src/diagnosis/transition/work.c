/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries on a resource's part in the running transition. */

#include "diagnosis/transition/work.h"

bool work_includes(const struct pacemaker_work *work, int64_t at_ms)
{
	return at_ms >= 0 && work->now_ms >= 0 && at_ms <= work->now_ms + WORK_GAP_MS &&
	       at_ms >= work->transition->began_ms - WORK_GAP_MS;
}

const struct unit_work *work_unfinished(const struct pacemaker_work *work, const char *id)
{
	if (work->transition == NULL)
		return NULL;
	const size_t resource = cluster_resource_first(work->cluster, id);
	if (resource == CLUSTER_NONE || !work_is_left(work_unit(work, resource)))
		return NULL;
	return work_unit(work, resource);
}
