/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Health checks, a token and a hung poll all take many seconds to time out, so an outage is older
 * than its alarm. Pure. */

#pragma once

#include "model/downtime.h"

struct incident_update;

/* When a service went down that this update is the first to see failing. */
struct downtime_edge outage_start_find(const struct incident_update *update, const char *service);
