/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers Galera after a full stop. The agent starts it when every member has reported its last commit, so this job brings the missing
 * members back. If one is gone for good, a person has to confirm that it had nothing newer (holter job recover RESOURCE gone). */

#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "base/attr.h"
#include "model/cluster.h"
#include "model/network/liveness.h"
#include "model/tri.h"

#define TOLD "--node={node} --lifetime=reboot --name={resource}-last-committed"

static const struct job_stage stages[] = {
	{ .kind = JOB_DO,
	  .words = "unstandby {node}",
	  .until = "active {node}",
	  .given = "standby !chosen" },
	{ .kind = JOB_ASK,
	  .words = "start {node} and its cluster services. If {node} is permanently lost, stop "
		   "this job and run: holter job recover {resource} gone",
	  .on = "{node}",
	  .shows = "systemctl start pacemaker",
	  .until = "online {node}",
	  .given = "!chosen !standby" },
	{ .kind = JOB_ASK,
	  .text = "confirm starting without {node}",
	  .words = "{title} will start without {node}, using the data on {other} and the other "
		   "members. Any data that exists only on {node} will be lost. Make sure that it "
		   "is down and stopped before the others, and never let it start on its own",
	  .sentence = "{node} has nothing newer",
	  .given = "chosen" },
	{ .kind = JOB_RUN,
	  .text = "set last-committed on behalf of {node}",
	  .words = "crm_attribute " TOLD " --update=0",
	  .on = "{other}",
	  .given = "chosen",
	  .limit_ms = CLOCK_MINUTE_MS },
	{ .kind = JOB_WAIT,
	  .text = "wait until {title} is up on a node",
	  .words = "led {resource}",
	  .limit_ms = 30 * CLOCK_MINUTE_MS,
	  .late = "check in the node attributes which node the agent is waiting for" },
	/* A probe on that node would take the instance for running as long as the report exists. */
	{ .kind = JOB_RUN,
	  .text = "remove the last-committed value set for {node}",
	  .words = "crm_attribute " TOLD " --delete",
	  .on = "{other}",
	  .given = "chosen",
	  .limit_ms = CLOCK_MINUTE_MS },
	{ .kind = JOB_WAIT,
	  .text = "wait until {other} is in sync",
	  .words = "copies-in-sync {other}",
	  .limit_ms = 120 * CLOCK_MINUTE_MS },
};

/* Sets "standby" if the member is online, and only its standby keeps Galera off it. A member that
 * is out of Pacemaker's sight but alive may be the Primary component. */
static bool recover_galera_prepare(const struct cluster *cluster, const struct recovery *due,
				   struct job_values *values, struct error *err)
{
	const struct pcmk_node *node = pcmk_node_find(cluster->pacemaker, due->node);
	const enum liveness_witness witness = liveness_of(cluster, due->node).witness;
	if (pacemaker_node_is_online(node))
		job_value_set(values, "standby", node->standby == TRI_TRUE ? "yes" : NULL);
	else if (job_value(values, "chosen") != NULL && liveness_is_certain(witness))
		return error_set(err,
				 "%s may still be running Galera: %s; power it off, or start its "
				 "cluster services",
				 due->node, liveness_text(witness));
	return true;
}

static const struct job_recovery recovery = {
	.kind = RECOVERY_GALERA,
	.choice = "gone",
	.prepare = recover_galera_prepare,
};

const struct job job_recover_galera = {
	.name = "recover-galera",
	.help = "Bootstrap Galera after a full stop, even if a member is permanently lost",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
