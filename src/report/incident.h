/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Incidents as a list, or one of them as a page for readers who were not there: as text, Markdown, HTML and JSON (schema
 * holter-incidents/1, doc/formats/holter-incidents-1.md). */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/error.h"
#include "base/vec.h"
#include "history/incident/focus.h"
#include "model/day.h"
#include "model/logins.h"

struct incident;
struct incidents;
struct report_doc;

/* What shows up to this long after an incident still belongs to it: copies of data notice only when all are back that they differ. */
#define INCIDENT_BEHIND_MS ((int64_t)60 * 1000)

/* Something that is left to do. */
struct incident_open {
	const char *text;
	const char *command; /* or NULL */
};

/* The data of a report, for every format. */
struct incident_report {
	const char *cluster;
	const char *path; /* the path of the data, quoted for a shell; NULL: the live cluster */
	bool live; /* now_ms is the present, not the end of saved data */
	const struct incidents *incidents;
	const struct incident *incident; /* the one for the page; NULL: the list */
	struct focus focus; /* of the list */
	int64_t from_ms; /* start of the list */
	int64_t now_ms; /* end of the data */
	struct vec failed; /* struct client_errors of `incident`, if they are recorded */
	struct vec
		open; /* struct incident_open: problems and leftovers at the end, except later ones */
	struct day_trends trends; /* around `incident`, of the services that it hit hardest */
	struct logins logins;
	const char *not_open; /* why `open` is not known, or NULL */
};

/* What to type for an incident that began in the same second as the one before; else "". */
const char *incident_own_time(struct report_doc *doc, const struct incidents *incidents,
			      const struct incident *incident);

/* Writes the list or the page, as report_write() does. */
bool incident_write(const struct incident_report *report, const char *format, FILE *out,
		    struct error *err);
