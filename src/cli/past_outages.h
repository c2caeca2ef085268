/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The account of a past, from its states, logs and recordings, for all commands that report outages. */

#pragma once

#include <stdint.h>

#include "incident/focus.h"
#include "incident/incidents.h"
#include "outages/account.h"
#include "timeline/timeline.h"

struct cluster_settings;
struct past;
struct settings;

struct past_outages {
	struct timeline *timeline;
	struct incidents incidents;
	struct account
		account; /* of everything that the states show, with the outages of the incidents */
	int64_t from_ms; /* the begin and end of the account */
	int64_t to_ms;
};

/* Reads a span of a past. `now_ms`: the present if the past is that of a live cluster; CLOCK_UNKNOWN: the account ends with the
 * data, or with the span. Ends with past_outages_done(). */
struct past_outages past_outages_read(struct past *past, const struct cluster_settings *cluster,
				      const struct timeline_span *span, int64_t now_ms);
void past_outages_done(struct past_outages *outages);

/* --resource and --node. Points out a likely typo on standard error. */
struct focus past_outages_focus(const struct past_outages *outages,
				const struct settings *settings);
