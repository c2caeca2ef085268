/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Points commands at what the hosts really run. A rule or the catalog names a program as a package
 * installs it, and a node as Pacemaker or HAProxy knows it. Here they get their host, container,
 * unit, file and port. Pure. */

#pragma once

#include "model/problem.h"

struct arena;
struct cluster;

/* Rewrites one step. False: its target is unknown, and it must not be shown. */
bool destination_resolve(const struct cluster *cluster, struct remedy_step *step,
			 struct arena *arena);

/* The same for a problem's steps and advice; removes those without a target. */
void destination_resolve_all(const struct cluster *cluster, struct problem *problem,
			     struct arena *arena);
