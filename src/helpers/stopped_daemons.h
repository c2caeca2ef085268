/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports daemons that are down, and what is left of each: its unit, its container or its file. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;

/* Changes when a unit or a container starts, stops or is removed. Runs no program. */
uint64_t stopped_daemons_stamp(void);

/* Both lists have struct network_daemon, and `daemons` the running ones. Appends those of
 * `remembered` that are gone, then other units and containers that have stopped or failed. Returns
 * how many of `daemons` come before those others. */
size_t stopped_daemons_add(const struct vec *remembered, struct arena *arena, struct vec *daemons);
