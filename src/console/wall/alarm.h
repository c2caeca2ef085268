/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When the wall rings: each time that an incident turns critical, that a service's outage begins, or
 * that their acknowledgment ends. What was there when a cluster was first seen does not ring. */

#pragma once

#include <stddef.h>

#include "model/world.h"

#define ALARM_NONE ((size_t)-1)

struct alarm;

struct alarm *alarm_new(void);
void alarm_free(struct alarm *alarm); /* NULL is fine */

/* Call it for each new picture. Returns the cluster in
 * which something critical is new, the first of several, or ALARM_NONE. */
size_t alarm_look(struct alarm *alarm, const struct world *world, int64_t now_ms);
