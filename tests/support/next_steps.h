/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rules for each next step: it is one program with its arguments, and needs no shell; each name in it exists in the cluster; and if it is
 * an operator command, holter can plan it. */

#pragma once

struct cluster;
struct problems;

void assert_next_steps(const struct cluster *cluster, const struct problems *problems);

struct problem;

/* Compares the steps of a problem with a short form: "inspect; fix-file; do cleanup web (unattended); do fence node1 (data)". */
void assert_steps(const struct problem *problem, const char *expected);
