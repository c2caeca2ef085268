/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a console shows, summarized for a ticket or a chat: the status, which is the format
 * markdown_report (list.h), or one incident. */

#pragma once

#include <stdio.h>

#include "base/error.h"
#include "model/subject.h"
#include "model/world.h"

struct live_incident;

/* It has a live incident, a row of Events, or both. */
struct summary_incident {
	const struct world_cluster *wc;
	const struct live_incident *live; /* or NULL */
	size_t row; /* event_rows_count(): none */
	int64_t began_ms;
	int64_t now_ms;
};

/* Finds the incident or action that a subject is, or is a part of. False if there is none. */
bool summary_find_incident(const struct world_cluster *wc, const struct subject *subject,
			   int64_t now_ms, struct summary_incident *out);

/* Writes it as text, Markdown or HTML, as report_write() does. */
bool summary_write_incident(const struct summary_incident *incident, const char *format, FILE *out,
			    struct error *err);
