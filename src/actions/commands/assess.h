/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives a plan's risk, warnings and expected outcome from what its steps change. Commands and undos both end here, so the same change
 * is confirmed and verified in the same way whichever of them makes it. For src/actions/commands only. */

#pragma once

#include "actions/commands/plan.h"
#include "model/cluster.h"

/* Assesses the steps from `first` on, which act on plan->target. On entry plan->risk is the risk of a step with CHANGE_OTHER; on return
 * it is the highest risk of these steps. A condition that the plan already expects of the same thing is kept. */
void assess_steps(struct plan *plan, size_t first, const struct cluster *cluster);
