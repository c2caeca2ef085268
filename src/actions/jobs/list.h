/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holter's own jobs: X(symbol of the job). The list of `holter job` has this order. */

#pragma once

#define JOBS(X) \
	X(job_patch) \
	X(job_drill) \
	X(job_restart) \
	X(job_recover_quorum) \
	X(job_recover_fencing) \
	X(job_recover_node) \
	X(job_recover_stop) \
	X(job_recover_galera) \
	X(job_recover_drbd) \
	X(job_recover_hana) \
	X(job_recover_pgsql) \
	X(job_recover_paf) \
	X(job_recover_paf_crashed) \
	X(job_recover_mysql)

struct job;

#define JOB_DECLARE(symbol) extern const struct job symbol;
JOBS(JOB_DECLARE)
#undef JOB_DECLARE
