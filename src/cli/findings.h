/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the findings of a review. The schema holter-review/1 is in doc/formats/holter-review-1.md. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/error.h"

struct findings;

struct review_report {
	const char *cluster; /* its name, or the path of the data */
	const char *acks_name; /* its name, for accepted findings; NULL: unknown */
	const char *tools_host; /* the node whose scheduler simulates; NULL: this host */
	int64_t at_ms; /* time of the configuration; CLOCK_UNKNOWN */
	const struct findings *findings;
	bool ascii;
	bool is_unfolded; /* the text has every finding in full */
};

/* Writes them as report_write() does. */
bool findings_write(const struct review_report *report, const char *format, FILE *out,
		    struct error *err);
