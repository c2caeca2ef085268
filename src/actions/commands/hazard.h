/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns of changes to the configuration that do nothing now, so that no preview shows them, but take away a safeguard. For assess.h. */

#pragma once

#include <stdbool.h>

#include "actions/commands/plan.h"
#include "model/cluster.h"

/* Whether the change lets two nodes or sites use data that only one may. */
bool hazard_risks_data(const struct cluster *cluster, const struct step_change *change);

/* Adds the warnings and notes for a change. */
void hazard_warn(struct plan *plan, const struct cluster *cluster,
		 const struct step_change *change);
