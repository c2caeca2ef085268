/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers Galera after a full stop. The agent starts it when every member has reported its last commit, so this job brings the missing
 * members back. If one is gone for good, a person has to confirm that it had nothing newer (holter job recover RESOURCE gone). */

#include "base/attr.h"
#include "jobs/list.h"
#include "jobs/recover.h"
#include "model/cluster.h"
#include "model/tri.h"

#define TOLD "--node={node} --lifetime=reboot --name={resource}-last-committed"

static const struct job_stage stages[] = {
	{ .kind = JOB_DO,
	  .words = "unstandby {node}",
	  .until = "active {node}",
	  .given = "standby !chosen" },
	{ .kind = JOB_ASK,
	  .words =
		  "start {node} and its cluster services; if {node} is gone for good, end this job "
		  "and begin again with the word gone: holter job recover {resource} gone",
	  .shows = "ssh {node} systemctl start pacemaker",
	  .until = "online {node}",
	  .given = "!chosen !standby" },
	{ .kind = JOB_ASK,
	  .text = "decide whether {node} may be left out",
	  .words =
		  "{title} starts without {node}, with what {other} and the others have. What only "
		  "{node} has is lost. Be sure that it stopped before the others, and never let it "
		  "start alone",
	  .sentence = "{node} has nothing newer",
	  .given = "chosen" },
	{ .kind = JOB_RUN,
	  .text = "report a last commit in the place of {node}",
	  .words = "crm_attribute " TOLD " --update=0",
	  .on = "{other}",
	  .given = "chosen",
	  .limit_ms = JOB_MINUTE_MS },
	{ .kind = JOB_WAIT,
	  .text = "wait until a node serves {title}",
	  .words = "led {resource}",
	  .limit_ms = 30 * JOB_MINUTE_MS,
	  .late = "see which node the agent waits for: crm_mon -1 -A" },
	/* A probe on that node would take the instance for running as long as the report exists. */
	{ .kind = JOB_RUN,
	  .text = "remove the report in the place of {node}",
	  .words = "crm_attribute " TOLD " --delete",
	  .on = "{other}",
	  .given = "chosen",
	  .limit_ms = JOB_MINUTE_MS },
	{ .kind = JOB_WAIT,
	  .text = "wait until {other} serves",
	  .words = "copies-in-sync {other}",
	  .limit_ms = 120 * JOB_MINUTE_MS },
};

/* Sets "standby" if the member is online, and only its standby keeps Galera off it. */
static bool recover_galera_prepare(const struct cluster *cluster, const struct recovery *due,
				   struct job_values *values, UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(cluster, due->node);
	if (node != NULL && node->pcmk != NULL && node->pcmk->online == TRI_TRUE &&
	    node->pcmk->standby == TRI_TRUE)
		job_value_set(values, "standby", "yes");
	return true;
}

static const struct job_recovery recovery = {
	.kind = RECOVERY_GALERA,
	.choice = "gone",
	.prepare = recover_galera_prepare,
};

const struct job job_recover_galera = {
	.name = "recover-galera",
	.help = "Start Galera after a full stop, also without a member that is gone for good",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
