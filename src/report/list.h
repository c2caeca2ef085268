/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

/* The formats besides text, which is the default: X(name), in the order of --help. A format is a `struct report_format` that is
 * called NAME_report. config/option.h takes the choices of --format from here. */

/* Formats with one table; they have `write_table`. */
#define TABLE_FORMATS(X) \
	X(csv) \
	X(xlsx)

/* `holter snapshot`; the formats that are no table have `write`. */
#define SNAPSHOT_FORMATS(X) \
	X(json) \
	X(html) \
	X(markdown) \
	TABLE_FORMATS(X) \
	X(prometheus) \
	X(openmetrics)

/* `holter events`, `handover`, `review` and `diff`; the formats that are no table have `write_content`. */
#define REPORT_FORMATS(X) \
	X(json) \
	TABLE_FORMATS(X) \
	X(html)

/* `holter report` */
#define AVAILABILITY_FORMATS(X) REPORT_FORMATS(X) X(markdown)

/* `holter incident`, which has no table; they have `write_content`. */
#define INCIDENT_FORMATS(X) \
	X(markdown) \
	X(html) \
	X(json)

#define ALL_FORMATS(X) X(text) SNAPSHOT_FORMATS(X) REPORT_FORMATS(X) INCIDENT_FORMATS(X)

/* "text|json|…" */
#define FORMAT_CHOICES(list) "text" list(FORMAT_CHOICE)
#define FORMAT_CHOICE(name)  "|" #name

#define X(name) extern const struct report_format name##_report;
ALL_FORMATS(X)
#undef X
