/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Attaches the event groups of a timeline to the recorded incidents, by what both are about.
 * Pure. */

#pragma once

#include "history/outages/incident_log.h"

struct event_groups;
struct timeline;

#define ATTACH_NONE ((size_t)-1)

/* The index of each service that an entry hit; empty for NULL. The caller calls map_done(). */
struct map attach_index_services(const struct incident_log_entry *entry);

/* By the root of each event group: its entry in the incident log, or ATTACH_NONE. The caller frees
 * it. */
size_t *attach_groups(const struct timeline *timeline, const struct event_groups *groups,
		      const struct incident_log *incident_log);

/* Adds an event for each entry that has no event group, at `since_ms` at the earliest. */
void attach_add_events(struct timeline *timeline, const struct incident_log *incident_log,
		       int64_t since_ms);
