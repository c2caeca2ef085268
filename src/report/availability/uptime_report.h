/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability of each entity, as text, JSON (schema holter-report/1,
 * doc/formats/holter-report-1.md), CSV and HTML. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/error.h"
#include "report/availability/uptime_figures.h"

/* Writes the report as report_write() does. `table` selects one table: "availability" (the default of TABLE_FORMATS) or "interruptions". */
bool uptime_report_write(const struct uptime_report *report, const char *format, const char *table,
			 FILE *out, struct error *err);
