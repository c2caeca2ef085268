/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Guided recoveries for replicas that an operator has to rebuild: a former PostgreSQL primary under
 * PAF, and a broken MySQL or MariaDB replica. holter shows the known facts, waits, and lets the
 * agent start the replica. It never skips a replication event just to make an error disappear. */

#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "base/attr.h"

#define WAIT_FOR_REPLICATION \
	{ \
		.kind = JOB_WAIT, .text = "wait until {node} is replicating from {other}", \
		.words = "copies-in-sync {node}", .limit_ms = 24 * CLOCK_HOUR_MS, \
		.late = "see the database log on {node}" \
	}

#define START_AGAIN \
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "online {node}" }, \
		WAIT_FOR_REPLICATION

#define REBUILD_PAF(situation) \
	{ \
		.kind = JOB_ASK, .text = "copy the data from {other} to {node}", \
		.words = situation \
			" With PostgreSQL stopped on {node}, back up its data and resync " \
			"it from {other} (pg_basebackup or pg_rewind). Keep the node's own " \
			"pg_hba.conf and recovery.conf.pcmk, and create standby.signal " \
			"(PostgreSQL 12 and later). Do not start it. Done?", \
		.sentence = "the data of {node} is copied" \
	}

static const struct job_stage paf_stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that another node is primary",
	  .words = "led {resource}; online {node}" },
	REBUILD_PAF("{title} on {node} cannot replicate from {other}."),
	START_AGAIN,
};

static const struct job_stage paf_crashed_stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that another node is primary",
	  .words = "led {resource}" },
	REBUILD_PAF("{node} was fenced as the primary of {title}, and may have transactions that "
		    "{other} lacks. Power it on without starting Pacemaker, or it will be fenced "
		    "again."),
	{ .kind = JOB_DO, .words = "pacemaker-start {node}", .until = "online {node}" },
	WAIT_FOR_REPLICATION,
};

static const struct job_stage mysql_stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that another node is primary",
	  .words = "led {resource}; online {node}" },
	{ .kind = JOB_RUN,
	  .text = "show the replication status of {node}",
	  .words =
		  "sh -c 'mysql -e \"SHOW SLAVE STATUS\\\\G\" | grep -E \"Running|Error\" || true'",
	  .on = "{node}",
	  .outputs = "",
	  .limit_ms = CLOCK_MINUTE_MS },
	{ .kind = JOB_ASK,
	  .text = "copy the data from {other} to {node}",
	  .words = "{title} on {node} is not replicating from {other}. Fix the cause, or back it "
		   "up and copy the data from {other} again. Do not skip events: the replica would "
		   "diverge. Done?",
	  .sentence = "the data of {node} is good" },
	START_AGAIN,
};

static const struct job_recovery paf = { .kind = RECOVERY_PAF };
static const struct job_recovery paf_crashed = { .kind = RECOVERY_PAF_CRASHED };
static const struct job_recovery mysql = { .kind = RECOVERY_MYSQL };

const struct job job_recover_paf = {
	.name = "recover-paf",
	.help = "Rejoin a former PostgreSQL primary as a standby (PAF)",
	.stages = paf_stages,
	.stage_count = ARRAY_SIZE(paf_stages),
	.recovery = &paf,
};

const struct job job_recover_paf_crashed = {
	.name = "recover-paf-crashed",
	.help = "Rebuild a fenced PostgreSQL primary before its node rejoins (PAF)",
	.stages = paf_crashed_stages,
	.stage_count = ARRAY_SIZE(paf_crashed_stages),
	.recovery = &paf_crashed,
};

const struct job job_recover_mysql = {
	.name = "recover-mysql",
	.help = "Repair a broken MySQL or MariaDB replica",
	.stages = mysql_stages,
	.stage_count = ARRAY_SIZE(mysql_stages),
	.recovery = &mysql,
};
