/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers DRBD from a split brain: two nodes have written alone, and the data of one of them is discarded. Only a person can decide which,
 * so the command line names the node. holter cannot keep a copy of a disk, so that person also runs the command. DRBD refuses to discard
 * the data of a primary, or of a device in use. */

#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "base/attr.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that both nodes are online",
	  .words = "online {node}; online {other}" },
	{ .kind = JOB_ASK,
	  .text = "confirm discarding the changes on {node}",
	  .words = "{why}. Everything written on {node} since then will be lost permanently: back "
		   "it up first. {node} will then resync from {other}",
	  .on = "{node}",
	  .shows = "drbdadm status {drbd_resource}",
	  .sentence = "discard the data of {node}" },
	{ .kind = JOB_ASK,
	  .text = "manual step: reconnect {node}, discarding its changes",
	  .words = "Once {node} is backed up, run this command in another terminal. Done?",
	  .on = "{node}",
	  .shows =
		  "sh -c 'drbdadm disconnect {drbd_resource}; drbdadm secondary {drbd_resource} && "
		  "drbdadm connect --discard-my-data {drbd_resource}'",
	  .sentence = "{node} is reconnected" },
	{ .kind = JOB_RUN,
	  .text = "reconnect {other}, if it is StandAlone",
	  .words = "sh -c 'if drbdadm cstate \"$1\" | grep -q StandAlone; then "
		   "drbdadm connect \"$1\"; fi' holter {drbd_resource}",
	  .on = "{other}",
	  .limit_ms = CLOCK_MINUTE_MS },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} has resynced from {other}",
	  .words = "copies-in-sync {node}",
	  .limit_ms = 48 * CLOCK_HOUR_MS },
};

static const struct recover_parameter parameters[] = { { "drbd_resource", NULL } };

static const struct job_recovery recovery = {
	.kind = RECOVERY_DRBD,
	.parameters = parameters,
	.parameter_count = ARRAY_SIZE(parameters),
	.names_node = true,
};

const struct job job_recover_drbd = {
	.name = "recover-drbd",
	.help = "Resolve a DRBD split brain",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
