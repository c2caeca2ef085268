/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether the data of a past moment is enough to call it OK. Pure. */

#pragma once

#include <stdbool.h>

struct cluster;

/* Whether a moment without problems may still have been an outage, because a whole layer was not
 * covered. `was_watched`: holter diagnosed it at the time; Pacemaker's own states show a fault only
 * once it has acted. */
bool past_coverage_may_hide_outage(const struct cluster *cluster, bool was_watched);
