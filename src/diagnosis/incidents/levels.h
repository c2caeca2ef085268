/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Symptoms raise the alarm. Each service has a state and a level, which come from its path and its
 * requests alone. A higher level shows at once. A lower one must be seen, and must last.
 *
 * The levels are the floor of the status, `check`, metrics, notifications and the bell. Incidents
 * group and explain them, but cannot lower, delay or end one. Pure. */

#pragma once

#include "base/map.h"
#include "model/live_incident.h"
#include "model/snapshot.h"

/* How long an improvement must last while holter keeps polling: at least until the next poll. */
int64_t levels_hold_ms(const struct snapshot *snapshot);

/* Whether there are sources of this kind, and none of them responds. */
bool levels_is_blind(const struct snapshot *snapshot, enum section_kind kind);

/* The name that a service's hop has among the levels. Backends that share their servers have one. */
const char *levels_name(const struct path *path, uint32_t service);

/* Whether a service is seen to work. One that was removed or is out of sight is not. */
bool levels_is_served(const struct path *path, const char *name);

/* Maps each group or VIP that is a service of its own to the hop of a backend that it serves. The
 * caller frees the map. */
struct map levels_find_aliases(const struct path *path);

struct incident_update;

/* Sets the levels of `update->after`. */
void levels_update(const struct incident_update *update);

/* Pacemaker also shows a resource as stopped while it probes it, and clients do not notice a quick
 * move. So its status alone is no symptom during the seconds in which the rules wait for it. */
bool levels_is_unconfirmed(const struct problems *problems, uint32_t service);
