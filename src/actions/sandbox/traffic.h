/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which clients' services fail during an action, or after it. Each service is tried at every tick
 * that concerns it, along its routes: VIP, the holder's HAProxy, backend, servers. Pure. */

#pragma once

#include "actions/sandbox/preview.h"

/* Sets the preview's `traffic`, `backends` and `dependents`, after its `forecast`. */
void traffic_judge(struct preview *preview, const struct plan *plan, const struct path *path,
		   const struct forecast_input *input);

/* Replaces the outages with those that begin and end in the last transition of `input`. */
void traffic_replace_outages(struct traffic_impact *traffic, const struct path *path,
			     const struct forecast_input *input, struct arena *arena);
