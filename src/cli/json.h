/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* JSON of previews and jobs: the schemas holter-preview/1 (doc/formats/holter-preview-1.md) and holter-job/1. */

#pragma once

#include <stdint.h>
#include <stdio.h>

struct checkup_test;
struct cluster;
struct dry_run_result;
struct job;
struct job_state;
struct task;

void do_write_json(const struct task *task, FILE *out);

/* Writes the plan or the progress of a job. `cluster` is NULL if unreadable; `job` is NULL if there is none, or if this version
 * of holter does not know its stages. */
void job_write_json(const struct cluster *cluster, const struct job *job,
		    const struct job_state *state, FILE *out);

/* Writes one line: whether a node may leave now, at what cost, or why not. */
void job_write_answer(const char *node, const struct dry_run_result *result, FILE *out);

/* Writes the result of one test of `holter job check` as a line. */
void job_write_test(const struct checkup_test *test, int8_t passed, const char *why, FILE *out);
