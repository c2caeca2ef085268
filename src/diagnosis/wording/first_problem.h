/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first problem is shown together with the impact. These two halves name nothing twice. There must be a problem. */

#pragma once

#include "model/saying.h"

struct arena;
struct problems;

/* Its statement, without the affected services that the impact names. */
struct statement first_problem_statement(const struct problems *problems, struct arena *arena);

/* The service whose path shows it best, or NULL. */
const char *first_problem_service(const struct problems *problems);

/* The impact, without what the headline and the path of the problem show; NULL: unknown. */
const char *first_problem_impact(const struct problems *problems, struct arena *arena);
