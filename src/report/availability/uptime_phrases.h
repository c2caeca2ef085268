/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The phrases that the text and the page of an availability report share. All live in the arena,
 * and are not cleaned. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "report/availability/uptime_figures.h"

#define UPTIME_ESTIMATE \
	"These figures are estimates from logs and saved states, which can miss outages."
#define UPTIME_NO_OUTCOME "no outcome recorded"

/* "November 2026", or "2026-11-03 08:00 to 2026-11-06 08:00" */
const char *uptime_phrase_period(const struct uptime_report *report, struct arena *arena);

/* One paragraph: the target, availability, incidents, planned downtime, and what was not recorded. */
const char *uptime_phrase_summary(const struct uptime_report *report, struct arena *arena);

/* "99.987%", "100%"; "no data" */
const char *uptime_phrase_available(const struct availability_entity *entity, struct arena *arena);

/* The same for the share of requests served; "-" if none were counted. */
const char *uptime_phrase_served(const struct availability_entity *entity, struct arena *arena);

/* "99.9%" */
const char *uptime_phrase_target(int64_t target_ppm, struct arena *arena);

/* "4m 5s"; "-" for none. */
const char *uptime_phrase_duration(int64_t ms, struct arena *arena);

/* "met", "missed", "no data" */
const char *uptime_phrase_met(struct uptime_budget budget);

/* "4m 5s left (94%)", "2m over", "31 requests over"; "-" if unknown. */
const char *uptime_phrase_budget(struct uptime_budget budget, struct arena *arena);

/* What no source can show. */
extern const char uptime_phrase_limits[];
