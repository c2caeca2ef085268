/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability of each thing, as text, JSON (schema holter-report/1, doc/holter-report-1.md), CSV and HTML. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/error.h"
#include "base/vec.h"

struct incidents;
struct account;
struct timeline;

struct uptime_report {
	const char *cluster;
	/* the path of the data, quoted for a shell; NULL: the cluster's recording */
	const char *path;
	int64_t from_ms;
	int64_t to_ms;
	const struct account *account; /* after account_end() */
	const struct incidents *incidents; /* of this time; NULL: not searched for */
	const struct timeline *timeline; /* tells when many requests failed; or NULL */
	struct vec actions; /* struct audit_action: the actions with holter in this time */
	struct vec sessions; /* struct day_sessions, for JSON */
	const char *const *notes; /* sentences on data that could not be read */
	size_t note_count;
};

/* Writes the report as report_write() does. `table` is for TABLE_FORMATS: "availability" (also NULL) or "interruptions". */
bool uptime_report_write(const struct uptime_report *report, const char *format, const char *table,
			 FILE *out, struct error *err);
