/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests of src/diagnosis/remedy without the rules: a problem is made by hand, and the test looks at its steps. */

#pragma once

#include "model/advice.h"
#include "model/problem.h"

struct cluster;
struct snapshot;

/* Adds what a node reports of its services: the lines of model/units/service_wire.h, without the first and the last. Once for each node. */
void remedies_add_units(struct snapshot *snapshot, const char *node, const char *lines);

/* Adds a network document: the lines of model/network/facts.h, without the first and the last. */
void remedies_add_network(struct snapshot *snapshot, const char *source, const char *lines);

/* Finds the steps of a problem. `expected` has the beginnings of steps that must come in this order, and after "!" of those that must not
 * come at all: "inspect; fix-file web on node1; cleanup web (unattended); !wait". "!" alone: there is no step. After "=", it has exactly all steps. */
void assert_remedy(const struct cluster *cluster, struct problem problem, const char *expected);

/* The same for a problem that `root` explains. */
void assert_remedy_below(const struct cluster *cluster, struct problem root, struct problem problem,
			 const char *expected);

/* The advice of a made-up problem, which lives until the program exits. */
struct arena *remedies_arena(void);
#define STEP_DO(action, ...) \
	advice_keep(remedies_arena(), REMEDY_DO(remedies_arena(), (action), __VA_ARGS__))
#define STEP_LOOK(node, ...) advice_look(remedies_arena(), (node), REMEDY_WORDS(__VA_ARGS__))
#define STEP_RUN(node, ...) \
	advice_run(remedies_arena(), REMEDY_RISK_DATA, (node), REMEDY_WORDS(__VA_ARGS__))
#define STEP_AFTER(task, step) advice_after(remedies_arena(), (task), (step))

/* Reads HAProxy's request log. */
const struct remedy_step *remedies_request_log(const char *node);

/* Initializes a finished step that outputs show as this command line. */
#define STEP_SHOWN(line) \
	.kind = REMEDY_INSPECT, .words = { (const char *const[]){ line, NULL }, 1 }, \
	.text = "look", .command = (line)
