/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stages for a planned takeover of SAP HANA, for jobs in which the node of its primary leaves. The other site takes over when the primary
 * is stopped, which a ban does and standby does not. The old primary is then registered as secondary before it starts again, or its agent
 * would wait for a person, or for hours. Source: SUSE/SAPHanaSR, man/SAPHanaSR_maintenance_examples.7. */

#pragma once

#include "actions/jobs/job.h"

struct cluster;
struct job_values;

/* A value: the clone; unset: the node has no primary that is in sync with another. */
#define TAKEOVER "hana"

/* Before the node is emptied, once its copies are in sync. */
/* clang-format off */
#define TAKEOVER_BEGINS \
	{ .kind = JOB_DO, \
	  .text = "if {node} is primary for {" TAKEOVER "}, stop it there so that {takes} takes over", \
	  .words = "ban {" TAKEOVER "} {node}", \
	  .until = "online {takes}", \
	  .given = TAKEOVER }, \
	{ .kind = JOB_WAIT, \
	  .text = "wait until {takes} is primary for {" TAKEOVER "}", \
	  .words = "on {" TAKEOVER "}@{takes}; idle", \
	  .given = TAKEOVER, \
	  .limit_ms = 2 * CLOCK_HOUR_MS, \
	  .late = "see SAPHanaSR-showAttr" }

/* While the node is empty. */
#define TAKEOVER_ENDS \
	{ .kind = JOB_DO, \
	  .text = "allow {" TAKEOVER "} on {node} again", \
	  .words = "clear {" TAKEOVER "} {node}", \
	  .until = "online {takes}", \
	  .given = TAKEOVER }, \
	TAKEOVER_FOLLOWS

#define TAKEOVER_FOLLOWS \
	{ .kind = JOB_ASK, \
	  .text = "confirm replacing the data on the former primary", \
	  .words = "{takes} has taken over {" TAKEOVER "}, but replication was asynchronous: the last transactions on {node} may exist nowhere else. They will be lost when it resyncs from {takes}", \
	  .sentence = "replace the data of {node}", \
	  .given = "asynchronous" }, \
	TAKEOVER_REGISTERS("{takes}")

/* A secondary overwrites its data with the primary's, and holter cannot keep a copy of it. */
#define TAKEOVER_REGISTERS(primary) \
	{ .kind = JOB_ASK, \
	  .text = "manual step: register the former primary on {node} as secondary of " primary, \
	  .words = "Registering {node} replaces its data with that of " primary ". Back up what only {node} has, then run this command in another terminal. Done?", \
	  .on = "{node}", \
	  .shows = "{register}", \
	  .sentence = "{node} is registered", \
	  .given = "register" }
/* clang-format on */

/* Sets the values of these stages, for `begin_round` of a job. */
void takeover_set_values(const struct cluster *cluster, struct job_values *values);

struct remedy_step;

/* The command line on a node of the step that registers it; NULL: the step is another one. */
const char *takeover_registration(const struct remedy_step *step, const char *node,
				  struct arena *arena);
