/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stages that let an old primary of PostgreSQL (ocf:heartbeat:pgsql) start again. Its agent creates a lock file at each promotion, and
 * refuses to start while it exists. These stages remove the lock once the data can follow the new primary: for the recovery job, and for
 * jobs in which a primary leaves as planned, so that its start does not fail. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/jobs/job.h"

struct cluster;
struct job_values;

#define OLD_PRIMARY   "postgresql" /* a value: the resource; unset: the node led none */
#define OLD_PRIMARIES "postgresql-next" /* a value: the resources still to do */

/* Programs of the stages. */
extern const char old_primary_compare[];
extern const char old_primary_copy[];

/* `where` is appended to the texts: ", if it has led {postgresql}", or "". */
/* clang-format off */
#define OLD_PRIMARY_FOLLOWS(where) \
	{ .kind = JOB_WAIT, \
	  .text = "wait until {other} is promoted" where, \
	  .words = "led {" OLD_PRIMARY "}", \
	  .given = OLD_PRIMARY, \
	  .limit_ms = 10 * CLOCK_MINUTE_MS }, \
	{ .kind = JOB_RUN, \
	  .text = "compare the data on {node} with {other}" where, \
	  .words = old_primary_compare, \
	  .on = "{node}", \
	  .outputs = "follows rewinds diverged at fork", \
	  .given = OLD_PRIMARY, \
	  .limit_ms = CLOCK_MINUTE_MS }, \
	{ .kind = JOB_RUN, \
	  .text = "copy the data from {other} to {node} and keep its old data, if only the end of its WAL differs", \
	  .words = old_primary_copy, \
	  .on = "{node}", \
	  .outputs = "", \
	  .given = "rewinds", \
	  .limit_ms = 24 * CLOCK_HOUR_MS }, \
	{ .kind = JOB_ASK, \
	  .text = "confirm replacing the data on {node}, if it has diverged", \
	  .words = "{node} wrote up to {at}, but {other} diverged at {fork}: anything {node} wrote after that exists on no other node. It will get a fresh copy of the data from {other}. Its old data directory will be renamed and kept", \
	  .sentence = "replace the data of {node}", \
	  .given = "diverged" }, \
	{ .kind = JOB_RUN, \
	  .text = "copy the data from {other} to {node}, if it has diverged", \
	  .words = old_primary_copy, \
	  .on = "{node}", \
	  .outputs = "", \
	  .given = "diverged", \
	  .limit_ms = 24 * CLOCK_HOUR_MS }, \
	{ .kind = JOB_RUN, \
	  .text = "remove the lock file on {node}" where, \
	  .words = "rm -f -- {tmpdir}/PGSQL.lock", \
	  .on = "{node}", \
	  .given = "at", /* set if there is a lock and the data was compared */ \
	  .limit_ms = CLOCK_MINUTE_MS, \
	  .next = old_primary_next, \
	  .again = 5 }
/* clang-format on */

/* Sets the values of these stages if the node of the round leads PostgreSQL and holter can log in there; else its recovery comes
 * afterwards. Before the first round they are set if any node leads it. For `begin_round` of a job. */
void old_primary_set_values(const struct cluster *cluster, struct job_values *values);

/* Sets the values for the next resource that the node has led. False: there is none. */
bool old_primary_next(const struct cluster *cluster, struct job_values *values);

/* Whether an old primary of this outermost resource does not start again by itself. */
bool old_primary_is_barred(const struct cluster *cluster, size_t resource);
