/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for an incident's fencings (incidents/incident_facts.h) in its summary. */

#pragma once

#include "model/live_incident.h"

/* Adds the fencings to what happened: "n1 was lost and fenced", or "db failed on n1; n1 was fenced".
 * `past` is in hindsight. */
struct statement incident_chain_add_fencings(const struct live_incident *past,
					     struct statement statement, struct arena *arena);
