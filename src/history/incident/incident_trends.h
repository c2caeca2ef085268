/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The traffic around an incident of a recording. Pure. */

#pragma once

#include "base/vec.h"
#include "model/day.h"

struct arena;
struct incident;
struct incidents;
struct saved_history;

/* The trends of the few services that it hit hardest, over half an hour to a day, with its outages and
 * the operators' actions. `failed`: struct client_errors. `now_ms`: the end of the data. */
struct day_trends incident_trends_read(const struct saved_history *saved,
				       const struct incidents *incidents,
				       const struct incident *incident, const struct vec *failed,
				       int64_t now_ms, struct arena *arena);
