/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job `patch`: patches and reboots the nodes, one after the other, in the order of order_next.h. */

#include "actions/jobs/conditions.h"
#include "actions/jobs/job.h"
#include "actions/jobs/list.h"
#include "actions/jobs/old_primary.h"
#include "actions/jobs/takeover.h"
#include "base/attr.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_EACH, .words = "node" },
	{ .kind = JOB_REQUIRE,
	  .text = "check that {node} can be taken out of service",
	  .words = JOB_MAY_LEAVE("{node}") },
	TAKEOVER_BEGINS,
	{ .kind = JOB_DO, .words = "evacuate {node}", .until = "away {node}" },
	TAKEOVER_ENDS,
	OLD_PRIMARY_FOLLOWS(", if it was primary for {postgresql}"),
	{ .kind = JOB_RUN,
	  .words = "sh -c {run}",
	  .on = "{node}",
	  .given = "run",
	  .limit_ms = 120 * CLOCK_MINUTE_MS },
	{ .kind = JOB_ASK,
	  .words = "patch and reboot {node}",
	  .on = "{node}",
	  .given = "!run !no-reboot",
	  .until = "rebooted {node}" },
	{ .kind = JOB_ASK,
	  .words = "patch {node}. Done?",
	  .on = "{node}",
	  .given = "!run no-reboot" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} has rebooted and rejoined",
	  .words = "rebooted {node}",
	  .given = "!no-reboot",
	  .limit_ms = 30 * CLOCK_MINUTE_MS,
	  .late = "are the cluster services enabled at boot on {node}?" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is online",
	  .words = "online {node}; not-fenced {node}",
	  .given = "no-reboot",
	  .limit_ms = 10 * CLOCK_MINUTE_MS,
	  .late = "are the cluster services running on {node}?" },
	{ .kind = JOB_DO, .words = "restore {node}", .until = "active {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} has been healthy for 20s",
	  .words = "active {node}; well {node}; instances-run {node}; copies-in-sync {node}; "
		   "servers-up {node}; idle",
	  .steady_ms = 20000,
	  .limit_ms = 120 * CLOCK_MINUTE_MS },
};

const struct job job_patch = {
	.name = "patch",
	.synonyms = "reboot|upgrade|update|rolling reboot|rolling upgrade|rolling "
		    "update|kernel|restart",
	.targets = JOB_ON_NODE,
	.help = "Patch and reboot the nodes, one at a time",
	.usage = "[NODE]...",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.begin_round = { old_primary_set_values, takeover_set_values },
};
