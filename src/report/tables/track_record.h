/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a healthy site has been: its last outage and today's availability, from the incident record
 * that `holter report` reads. Pure. */

#pragma once

#include "model/world.h"

struct arena;

/* " · last outage 12m ago · availability today 99.912% (wiki)", for the end of an OK headline. It
 * has only the parts that are known and fit in the columns, and is "" unless the site is OK. */
const char *track_record_text(const struct world_cluster *wc, int64_t now_ms, int columns,
			      struct arena *arena);
