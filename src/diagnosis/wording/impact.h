/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes the impact on users in prose. The wall has its own words for block letters. */

#pragma once

#include "model/problem.h"

struct arena;

/* "only batch is affected"; NULL for IMPACT_UNKNOWN. */
const char *impact_sentence(const struct impact *impact, struct arena *arena);

/* The same for a line without room for the sentence; NULL: there is no shorter form. */
const char *impact_short(const struct impact *impact, struct arena *arena);

/* What is gone while clients are served: "no spare node"; NULL if that is unknown. */
const char *impact_risk(enum impact_risk risk);

/* IMPACT_UNREACHABLE and IMPACT_DEPENDENTS without their cause: "web and api are failing". */
const char *impact_without_cause(const struct impact *impact, struct arena *arena);

/* IMPACT_BACKEND_DOWN, with `who` for the services that are hit. */
const char *impact_backend_down(const struct impact *impact, const char *who, struct arena *arena);

/* As many names as fit into a line of 80 columns, and the number of the others. */
const char *impact_names(const struct names *names, struct arena *arena);

/* "all 4 services", "2 services" */
const char *impact_count_services(const struct impact *impact, struct arena *arena);

/* "galera is not accepting writes"; NULL without names. */
const char *impact_unwritable(const struct names *names, struct arena *arena);
