/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the open incidents and the levels say about each service, resource and node. Headlines are
 * made from the same two, so a row that is never milder than its state cannot contradict them. */

#pragma once

#include "model/live_incident.h"

/* Whether screens show an incident as recovering, in place of its severity. */
bool live_states_is_recovering(const struct problems *problems,
			       const struct live_incident *incident);

/* Sets the states of `all`, and what screens show of each incident, once its incidents and levels
 * are final. The incidents' roots are indices into `problems`. */
void live_states_update(struct live_incidents *all, const struct problems *problems);
