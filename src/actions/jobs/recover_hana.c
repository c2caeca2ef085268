/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Registers an old primary of SAP HANA as secondary of the new one. The cleanup comes only after that, or the agent waits again; starting
 * the old primary by hand would make two primaries. */

#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "actions/jobs/takeover.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "model/cluster.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that {other} is primary and {node} is online",
	  .words = "led {resource}; online {node}" },
	{ .kind = JOB_ASK,
	  .text = "confirm replacing the data on {node}",
	  .words = "{why}. It will then resync from {other}. If it was not in sync at the "
		   "takeover, its last transactions exist nowhere else and will be lost",
	  .sentence = "replace the data of {node}" },
	TAKEOVER_REGISTERS("{other}"),
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "online {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is in sync",
	  .words = "copies-in-sync {node}",
	  .limit_ms = 24 * CLOCK_HOUR_MS,
	  .late = "see SAPHanaSR-showAttr" },
};

static bool recover_hana_prepare(const struct cluster *cluster, const struct recovery *due,
				 struct job_values *values, struct error *err)
{
	struct arena *arena = arena_new();
	const struct application *found =
		FIND_BY(cluster->applications, cluster->application_count, resource, due->resource);
	const char *line =
		takeover_registration(found == NULL ? NULL : found->advice.first, due->node, arena);
	job_value_set(values, "register", line);
	arena_free(arena);
	return line != NULL || error_set(err,
					 "cannot determine how to register %s: the site or "
					 "instance number is missing",
					 due->node);
}

static const struct job_recovery recovery = { .kind = RECOVERY_HANA,
					      .prepare = recover_hana_prepare };

const struct job job_recover_hana = {
	.name = "recover-hana",
	.help = "Register a former SAP HANA primary as secondary",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
