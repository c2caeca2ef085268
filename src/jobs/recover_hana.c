/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Registers an old primary of SAP HANA as secondary of the new one. The cleanup comes only after that, or the agent waits again; starting
 * the old primary by hand would make two primaries. */

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "jobs/list.h"
#include "jobs/recover.h"
#include "jobs/takeover.h"
#include "model/cluster.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that {other} is primary, and that {node} is online",
	  .words = "led {resource}; online {node}" },
	{ .kind = JOB_ASK,
	  .text = "decide that the data of {node} may go",
	  .words =
		  "{why}. It then gets the data of {other}. If it was not in sync at the takeover, "
		  "its last transactions exist only there, and are lost",
	  .sentence = "replace the data of {node}" },
	{ .kind = JOB_RUN,
	  .text = "register {node} as secondary of {other}",
	  .words = "sh -c {register}",
	  .on = "{node}",
	  .limit_ms = JOB_HOUR_MS },
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "online {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is in sync",
	  .words = "copies-in-sync {node}",
	  .limit_ms = 24 * JOB_HOUR_MS,
	  .late = "see SAPHanaSR-showAttr" },
};

static bool recover_hana_prepare(const struct cluster *cluster, const struct recovery *due,
				 struct job_values *values, struct error *err)
{
	struct arena *arena = arena_new();
	const struct application *found =
		FIND_BY(cluster->applications, cluster->application_count, resource, due->resource);
	const char *line =
		takeover_registration(found == NULL ? NULL : found->command, due->node, arena);
	job_value_set(values, "register", line);
	arena_free(arena);
	return line != NULL ||
	       error_set(err,
			 "it is not known how %s is registered: the site or the instance number is "
			 "missing",
			 due->node);
}

static const struct job_recovery recovery = { .kind = RECOVERY_HANA,
					      .prepare = recover_hana_prepare };

const struct job job_recover_hana = {
	.name = "recover-hana",
	.help = "Register an old primary of SAP HANA as secondary",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
