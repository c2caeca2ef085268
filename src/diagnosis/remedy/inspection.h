/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Leaves out inspections that would print nothing, going by what each host reports (model/network/facts.h). */

#pragma once

#include "model/problem.h"

struct cluster;

/* Whether the step's node has its program and the log that it reads, or has not reported. True for all other kinds of steps. */
bool inspection_is_useful(const struct cluster *cluster, const struct remedy_step *step);

/* Removes the other inspections from the steps of a problem, and from its command. */
void inspection_drop_useless(const struct cluster *cluster, struct problem *problem);
