/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands of a backend's failover manager, addressed to that backend's own members. A host can
 * run several clusters, so a client's defaults are never used. Pure. */

#pragma once

#include "model/cluster.h"

struct remedy;
struct remedy_step;

/* The step that shows the roles. NULL if there is no manager, or the target is unknown. */
const struct remedy_step *manager_steps_status(const struct cluster *cluster,
					       const struct cluster_service *s,
					       struct arena *arena);

/* Adds the steps with which an operator promotes a standby. */
void manager_steps_add_promotion(const struct cluster *cluster, const struct cluster_service *s,
				 struct remedy *steps, struct arena *arena);
