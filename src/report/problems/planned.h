/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An action that is running with holter, as a console shows it: the effects that its preview has
 * predicted are no separate problems. Only screens ask this, so alarms do not depend on it. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/world.h"

struct action_note;

/* The action that is running as predicted, or whose services are just recovering. NULL if there is
 * none, it has overrun its preview, or something else has failed or is critical. */
const struct action_note *planned_find(const struct world_cluster *wc, int64_t now_ms,
				       struct arena *arena);

/* Whether an item is an expected effect of what planned_find() has returned, which may be NULL. */
bool planned_covers(const struct action_note *note, const struct world_cluster *wc,
		    const struct item *item);

/* Whether that action explains each source that is lost. */
bool planned_covers_sources(const struct action_note *note, const struct world_cluster *wc,
			    int64_t now_ms);

#define PLANNED_STATE "PLANNED"

/* "oper is moving web to node2: shop and wiki down 6s of about 12s" */
const char *planned_sentence(const struct action_note *note, const struct world_cluster *wc,
			     int64_t now_ms, struct arena *arena);

/* The same after the state, with the number of other problems, and shortened to fit. */
const char *planned_line(const struct action_note *note, const struct world_cluster *wc,
			 int64_t now_ms, int columns, struct arena *arena);

/* As item_summary(), but names the action if the incident was its predicted downtime. */
const char *planned_summary(const struct world_cluster *wc, const struct live_incident *incident,
			    struct arena *arena);
