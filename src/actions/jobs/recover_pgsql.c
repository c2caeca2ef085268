/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recovers an old primary of PostgreSQL (ocf:heartbeat:pgsql) that its agent does not start because of the lock PGSQL.lock. */

#include "actions/jobs/list.h"
#include "actions/jobs/old_primary.h"
#include "actions/jobs/recover.h"
#include "base/attr.h"

static const struct job_stage stages[] = {
	{ .kind = JOB_REQUIRE,
	  .text = "check that another node is primary and {node} is online",
	  .words = "led {resource}; online {node}" },
	OLD_PRIMARY_FOLLOWS(""),
	{ .kind = JOB_DO, .words = "cleanup {resource} {node}", .until = "online {node}" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} is replicating from the primary",
	  .words = "copies-in-sync {node}",
	  .limit_ms = 2 * CLOCK_HOUR_MS,
	  .late = "see the PostgreSQL log on {node}" },
};

static const struct recover_parameter parameters[] = {
	{ "pgdata", "/var/lib/pgsql/data" }, { "tmpdir", "/var/lib/pgsql/tmp" },
	{ "pgctl", "/usr/bin/pg_ctl" },      { "pgdba", "postgres" },
	{ "repuser", "postgres" },           { "master_ip", NULL },
};

static bool recover_pgsql_prepare(UNUSED const struct cluster *cluster, const struct recovery *due,
				  struct job_values *values, UNUSED struct error *err)
{
	job_value_set(values, OLD_PRIMARY, due->resource);
	return true;
}

static const struct job_recovery recovery = {
	.kind = RECOVERY_PGSQL,
	.parameters = parameters,
	.parameter_count = ARRAY_SIZE(parameters),
	.prepare = recover_pgsql_prepare,
};

const struct job job_recover_pgsql = {
	.name = "recover-pgsql",
	.help = "Rejoin a former PostgreSQL primary as a standby (PGSQL.lock)",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.recovery = &recovery,
};
