/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers copies that only a person can make again: an old primary of PostgreSQL by PAF, and a broken replica of MySQL
 * or MariaDB. holter shows the known facts, waits, and lets the agent start the copy. It never skips an event only to
 * make an error disappear. */

#include "base/attr.h"
#include "jobs/list.h"
#include "jobs/recover.h"

#define START_AGAIN \
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "online {node}" }, \
	{ \
		.kind = JOB_WAIT, .text = "wait until {node} is replicating from {other}", \
		.words = "copies-in-sync {node}", .limit_ms = 24 * JOB_HOUR_MS, \
		.late = "see the database log on {node}" \
	}

static const struct job_stage paf_stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that another node is primary",
	  .words = "led {resource}; online {node}" },
	{ .kind = JOB_ASK,
	  .text = "copy the data from {other} to {node}",
	  .words = "{title} on {node} cannot replicate from {other}. With PostgreSQL stopped on "
		   "{node}, back up its data and resync it from {other} (pg_basebackup or "
		   "pg_rewind). Keep the node's own pg_hba.conf and recovery.conf.pcmk, and create "
		   "standby.signal (PostgreSQL 12 and later). Do not start it. Done?",
	  .sentence = "the data of {node} is copied" },
	START_AGAIN,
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
	  .tells = "",
	  .limit_ms = JOB_MINUTE_MS },
	{ .kind = JOB_ASK,
	  .text = "copy the data from {other} to {node}",
	  .words = "{title} on {node} is not replicating from {other}. Fix the cause or copy the "
		   "data from {other} again. Do not skip events: the replica would diverge. Done?",
	  .sentence = "the data of {node} is good" },
	START_AGAIN,
};

static const struct job_recovery paf = { .kind = RECOVERY_PAF };
static const struct job_recovery mysql = { .kind = RECOVERY_MYSQL };

const struct job job_recover_paf = {
	.name = "recover-paf",
	.help = "Rejoin a former PostgreSQL primary as a standby (PAF)",
	.stages = paf_stages,
	.stage_count = ARRAY_SIZE(paf_stages),
	.recovery = &paf,
};

const struct job job_recover_mysql = {
	.name = "recover-mysql",
	.help = "Repair a broken MySQL or MariaDB replica",
	.stages = mysql_stages,
	.stage_count = ARRAY_SIZE(mysql_stages),
	.recovery = &mysql,
};
