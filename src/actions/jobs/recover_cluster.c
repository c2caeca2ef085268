/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recoveries of the cluster itself: from a node that stays away after its fencing, a stop that failed, a node that cannot be fenced, and a
 * wait for quorum. Pacemaker takes a confirmation as proof, so a person has to type a sentence for each. */

#include <string.h>

#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "base/attr.h"
#include "base/host.h"
#include "model/cluster.h"
#include "model/network/liveness.h"
#include "model/tri.h"

/* $1: the nodes. Fails if one answers, or cannot be asked. Confirms them to Pacemaker before corosync stops waiting, or Pacemaker would
 * fence them as soon as there is quorum. */
#define UNBLOCK \
	"if ! command -v ping >/dev/null; then echo \"ping is not installed here\"; exit 1; fi; " \
	"for node in $1; do ping -c 1 -W 2 \"$node\" >/dev/null 2>&1; case $? in 0) echo \"$node " \
	"responds to ping: it is not powered off\"; exit 1 ;; 1) ;; *) echo \"ping failed, so " \
	"the state of " \
	"$node is unknown\"; exit 1 ;; esac; done; for node in $1; do stonith_admin " \
	"--confirm=\"$node\" || " \
	"exit; done; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"

static const struct job_stage quorum_stages[] = {
	{ .kind = JOB_ASK,
	  .words = "start the cluster services on the missing nodes ({other}). If they will stay "
		   "powered off and the cluster is waiting for them at startup, stop this job and "
		   "run: holter job recover off",
	  .shows = "systemctl start pacemaker",
	  .until = "quorum",
	  .given = "!chosen" },
	{ .kind = JOB_ASK,
	  .text = "confirm starting the cluster without {other}",
	  .words = "The cluster will start all resources without {other}. VERIFY that those nodes "
		   "are powered off: anything still running there would run twice and destroy its "
		   "data",
	  .sentence = "switched off: {other}",
	  .given = "chosen" },
	{ .kind = JOB_RUN,
	  .text = "stop waiting for {other}",
	  .words = "sh -c '" UNBLOCK "' holter {off}",
	  .on = "{here}",
	  .given = "chosen",
	  .limit_ms = 5 * CLOCK_MINUTE_MS },
	/* Resources start a moment after the cluster has quorum. */
	{ .kind = JOB_WAIT,
	  .words = "quorum; idle",
	  .steady_ms = 5000,
	  .limit_ms = 30 * CLOCK_MINUTE_MS },
};

/* Without the missing nodes, only a wait after a start (wait_for_all) can be ended. A node that is heard is not off, whatever
 * Pacemaker reports. */
static bool recover_prepare_quorum(const struct cluster *cluster, UNUSED const struct recovery *due,
				   struct job_values *values, struct error *err)
{
	const char *off = "";
	if (job_value(values, "chosen") == NULL)
		return true;
	if (cluster->corosync == NULL)
		return error_set(err, "corosync status is unavailable");
	if (!corosync_waits_for_all(cluster->corosync))
		return error_set(err, "corosync is not waiting for nodes at startup "
				      "(wait_for_all): quorum requires more nodes");
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *n = &cluster->nodes[i];
		if (!pacemaker_node_is_member(n->pcmk))
			continue;
		const enum liveness_witness witness = liveness_of(cluster, n->name).witness;
		if (n->pcmk->online == TRI_TRUE)
			job_value_set(values, "here", n->name);
		else if (liveness_is_certain(witness))
			return error_set(err, "%s is not powered off: %s", n->name,
					 liveness_text(witness));
		else if (!host_check(n->name, strlen(n->name), err))
			return false;
		else
			off = job_words_add(off, n->name, values->arena);
	}
	job_value_set(values, "off", off);
	return job_value(values, "here") != NULL || error_set(err, "no node is online");
}

static const struct job_stage node_stages[] = {
	{ .kind = JOB_ASK,
	  .words = "find out why {node} was fenced (holter events), power it on if it is off, and "
		   "start its cluster services. They may be disabled at boot or blocked by "
		   "SBD_STARTMODE=clean",
	  .on = "{node}",
	  .shows = "systemctl start pacemaker",
	  .until = "online {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is healthy",
	  .words = "active {node}; instances-run {node}; copies-in-sync {node}; idle",
	  .limit_ms = 120 * CLOCK_MINUTE_MS },
};

static const struct job_stage stop_stages[] = {
	{ .kind = JOB_REQUIRE, .text = "check that {node} is online", .words = "online {node}" },
	{ .kind = JOB_ASK,
	  .text = "stop {resource} on {node} manually",
	  .words = "{why}. On {node}, fix the cause (such as a busy mount or a hung process), stop "
		   "the service manually and verify that it is down. If it is still running, it "
		   "could be started a second time on another node",
	  .on = "{node}",
	  .sentence = "{resource} is down on {node}" },
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "runs {resource}" },
	{ .kind = JOB_WAIT, .words = "runs {resource}", .limit_ms = 10 * CLOCK_MINUTE_MS },
};

static const struct job_stage fencing_stages[] = {
	{ .kind = JOB_ASK,
	  .text = "power off {node}",
	  .words = "{why}. Repair the fence device so that the cluster can fence {node}, then stop "
		   "this job. Or power off {node} and VERIFY that it is off. A lack of response is "
		   "not proof: if it is still running, its data will be destroyed",
	  .sentence = "{node} is off" },
	{ .kind = JOB_DO, .words = "confirm-fenced {node}", .until = "clean {node}" },
	{ .kind = JOB_WAIT, .words = "clean {node}", .limit_ms = 10 * CLOCK_MINUTE_MS },
};

static const struct job_recovery quorum = {
	.kind = RECOVERY_QUORUM,
	.choice = "off",
	.prepare = recover_prepare_quorum,
};
static const struct job_recovery node = { .kind = RECOVERY_NODE };
static const struct job_recovery stop = { .kind = RECOVERY_STOP };
static const struct job_recovery fencing = { .kind = RECOVERY_FENCING };

const struct job job_recover_quorum = {
	.name = "recover-quorum",
	.help = "Bring back the nodes needed for quorum, or start without them",
	.stages = quorum_stages,
	.stage_count = ARRAY_SIZE(quorum_stages),
	.recovery = &quorum,
};

const struct job job_recover_node = {
	.name = "recover-node",
	.help = "Bring back a fenced node that has not rejoined",
	.stages = node_stages,
	.stage_count = ARRAY_SIZE(node_stages),
	.recovery = &node,
};

const struct job job_recover_stop = {
	.name = "recover-stop",
	.help = "Recover a resource after a failed stop",
	.stages = stop_stages,
	.stage_count = ARRAY_SIZE(stop_stages),
	.recovery = &stop,
};

const struct job job_recover_fencing = {
	.name = "recover-fencing",
	.help = "Unblock the cluster when a lost node cannot be fenced",
	.stages = fencing_stages,
	.stage_count = ARRAY_SIZE(fencing_stages),
	.recovery = &fencing,
};
