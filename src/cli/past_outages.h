/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability record of a saved history, from its states, logs and recordings, for all
 * commands that report outages. */

#pragma once

#include <stdint.h>

#include "history/incident/focus.h"
#include "history/incident/incidents.h"
#include "history/index/index.h"
#include "history/outages/availability.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"

struct cluster_settings;
struct saved_history;
struct settings;

struct past_outages {
	struct recording_index index; /* empty without a recording */
	struct incident_log incident_log; /* likewise */
	struct timeline *timeline;
	struct incidents incidents;
	struct availability
		availability; /* of everything that the states show, with the outages of the incidents */
	struct availability recorded; /* see past_outages_read_live() */
	int64_t from_ms; /* the begin and end of the availability record */
	int64_t to_ms;
};

/* Reads a span of a saved history. `now_ms`: the present if the saved history is that of a live
 * cluster; CLOCK_UNKNOWN: the availability record ends with the data, or with the span. Ends with
 * past_outages_done(). */
struct past_outages past_outages_read(struct saved_history *saved,
				      const struct cluster_settings *cluster,
				      const struct timeline_span *span, int64_t now_ms);

/* The same for the logs and scheduler inputs of a live cluster. They lack what only the service path shows, such as a hung HAProxy: the
 * incidents take that from its `recording`, which may be NULL. */
struct past_outages past_outages_read_live(struct saved_history *saved,
					   struct saved_history *recording,
					   const struct cluster_settings *cluster,
					   const struct timeline_span *span, int64_t now_ms);

/* past_outages_read() for a caller that uses only the events and their groups. It does not compute the status of each scheduler input. */
struct past_outages past_outages_read_events(struct saved_history *saved,
					     const struct cluster_settings *cluster,
					     const struct timeline_span *span, int64_t now_ms);

/* Adds each service's requests to the availability record, if they were recorded. */
void past_outages_count_requests(struct past_outages *outages,
				 const struct cluster_settings *cluster);

void past_outages_done(struct past_outages *outages);

/* --resource and --node. Points out a likely typo on standard error. */
struct focus past_outages_focus(const struct past_outages *outages,
				const struct settings *settings);
