/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job `patch`: patches and reboots the nodes, one after the other, in the order of order_next.h. */

#include "base/attr.h"
#include "jobs/conditions.h"
#include "jobs/job.h"
#include "jobs/list.h"
#include "jobs/old_primary.h"
#include "jobs/takeover.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_EACH, .words = "node" },
	{ .kind = JOB_REQUIRE,
	  .text = "check that {node} may leave",
	  .words = JOB_MAY_LEAVE("{node}") },
	TAKEOVER_BEGINS,
	{ .kind = JOB_DO, .words = "evacuate {node}", .until = "away {node}" },
	TAKEOVER_ENDS,
	OLD_PRIMARY_FOLLOWS(", if it has led {postgresql}"),
	{ .kind = JOB_RUN,
	  .words = "sh -c {run}",
	  .on = "{node}",
	  .given = "run",
	  .limit_ms = 120 * JOB_MINUTE_MS },
	{ .kind = JOB_ASK,
	  .words = "patch {node}, and reboot it",
	  .shows = "ssh {node}",
	  .given = "!run !no-reboot",
	  .until = "rebooted {node}" },
	{ .kind = JOB_ASK,
	  .words = "patch {node}; is it done?",
	  .shows = "ssh {node}",
	  .given = "!run no-reboot" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} was rebooted, and is back",
	  .words = "rebooted {node}",
	  .given = "!no-reboot",
	  .limit_ms = 30 * JOB_MINUTE_MS,
	  .late = "does the cluster start at boot on {node}?" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is in the cluster",
	  .words = "online {node}; not-fenced {node}",
	  .given = "no-reboot",
	  .limit_ms = 10 * JOB_MINUTE_MS,
	  .late = "does the cluster run on {node}?" },
	{ .kind = JOB_DO, .words = "restore {node}", .until = "active {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until all is well with {node}, for 20 s",
	  .words = "active {node}; well {node}; instances-run {node}; copies-in-sync {node}; "
		   "servers-up {node}; idle",
	  .steady_ms = 20000,
	  .limit_ms = 120 * JOB_MINUTE_MS },
};

const struct job job_patch = {
	.name = "patch",
	.help = "Patch and reboot the nodes, one after the other",
	.usage = "[NODE]...",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.begin_round = { old_primary_set_values, takeover_set_values },
};
