/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests of src/diagnosis/remedy without the rules: a problem is made by hand, and the test looks at its steps. */

#pragma once

#include "model/problem.h"

struct cluster;
struct snapshot;

/* Adds what a node reports of its services: the lines of model/units/service_wire.h, without the first and the last. Call it once. */
void remedies_add_units(struct snapshot *snapshot, const char *node, const char *lines);

/* Adds a network document: the lines of model/network/facts.h, without the first and the last. */
void remedies_add_network(struct snapshot *snapshot, const char *source, const char *lines);

/* Finds the steps of a problem. `expected` has the beginnings of steps that must come in this order, and after "!" of those that must not
 * come at all: "inspect; fix-file web on node1; cleanup web (unattended); !wait". "!" alone: there is no step. */
void assert_remedy(const struct cluster *cluster, struct problem problem, const char *expected);

/* The same for a problem that `root` explains. */
void assert_remedy_below(const struct cluster *cluster, struct problem root, struct problem problem,
			 const char *expected);
