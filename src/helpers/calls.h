/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out which services of this node use which frontends of HAProxy and which other units, by their established connections. */
#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

/* Calls that were not seen for so long are forgotten. */
#define CALLS_KEPT_DAYS 7

/* Adds the present calls to a list of struct network_call, or renews their day there. New texts live in `arena`. */
void calls_sample(const struct network_facts *facts, struct arena *arena, struct vec *calls);
