/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The output of `holter doctor`; doc/formats/holter-doctor-1.md describes its JSON. */

#pragma once

#include <stdio.h>

#include "cli/doctor/checks.h"

void results_print(const struct doctor_host *hosts, size_t count, FILE *out);
void results_write_json(const struct doctor_host *hosts, size_t count, FILE *out);
