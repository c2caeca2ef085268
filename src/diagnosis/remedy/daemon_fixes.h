/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for a daemon's fault. All are for an operator: holter changes no database. Pure. */

#pragma once

#include <stdbool.h>

struct cluster;
struct daemon_fault;
struct arena;
struct remedy;

/* `is_idle`: Pacemaker is not known to be running a transition. */
void daemon_fixes_add(const struct cluster *cluster, const struct daemon_fault *fault, bool is_idle,
		      struct remedy *steps, struct arena *arena);
