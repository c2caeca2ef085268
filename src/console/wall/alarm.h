/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When something critical is new, and so worth a bell. It is not where somebody has acknowledged it, where it
 * follows from another problem, or where it was there a short while ago: a problem that comes and goes rings
 * once. What was there when a cluster was first seen does not ring either. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/world.h"

#define ALARM_QUIET_MS 600000 /* so long a problem has to be away to ring again */
#define ALARM_NONE     ((size_t)-1)

struct alarm;

struct alarm *alarm_new(void);
void alarm_free(struct alarm *alarm); /* NULL is fine */

/* Looks at the world at a time of a clock that never steps; call it for each new picture. Returns the cluster in
 * which something critical is new, the first of several, or ALARM_NONE. */
size_t alarm_look(struct alarm *alarm, const struct world *world, int64_t now_ms);

/* Problems that are remembered: those that are there, and those that were within ALARM_QUIET_MS. */
size_t alarm_count(const struct alarm *alarm);
