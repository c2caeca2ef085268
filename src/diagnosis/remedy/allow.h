/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The allow list of `holter fix --yes`. An action runs unattended only if
 *
 *   - its command is listed, and interrupts nothing that works;
 *   - what it restarts was seen to crash or hang;
 *   - what it starts or restarts is known to hold no data (model/units/stateful.h);
 *   - it reverts nobody's decision; and
 *   - its preview confirms all this (cli/fix_guard.h). */

#pragma once

#include "model/remedy.h"

struct problem;
struct remedy_finder;

/* Judges an action of the finder's current problem, whose root cause is `root`. */
enum remedy_allow allow_judge(const struct remedy_finder *f, const struct problem *root,
			      const struct remedy_step *step);

/* Why an action needs an operator; NULL for ALLOW_YES. */
const char *allow_reason(enum remedy_allow allow);
