/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Logs have no states, only changes. So whatever they name counts as up between its outages. Pure. */

#pragma once

#include <stdint.h>

struct availability;
struct timeline;

/* Fills an empty availability record with the entities of `events`, as up in the part of a span that
 * a log covers. availability_correct() then adds their outages. */
void logged_uptime_assume(struct availability *availability, const struct availability *events,
			  const struct timeline *timeline, int64_t from_ms, int64_t to_ms);
