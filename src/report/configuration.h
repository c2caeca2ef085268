/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the output of `holter config`. The schema holter-config/1 is in doc/formats/holter-config-1.md. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "diagnosis/listing/selection.h"

struct configuration_report {
	const char *cluster; /* its name, or the path of a file */
	int64_t at_ms; /* or CLOCK_UNKNOWN */
	struct selection selection;
	struct arena *arena; /* for what is computed meanwhile */
};

/* `format` is "text" or "json". False with `err` if writing fails. */
bool configuration_write(const struct configuration_report *report, const char *format, FILE *out,
			 struct error *err);
