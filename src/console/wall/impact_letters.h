/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The impact on users in a few words, for block letters. */

#pragma once

#include <stdbool.h>

#include "model/problem.h"

struct arena;

struct impact_letters {
	const char *narrow; /* for 80 columns: "SERVICES DOWN"; or NULL */
	const char *wide; /* for 120 columns, if that says more; or NULL */
	const char *cause; /* the first headline, if these two name the services; or NULL */
};

struct impact_letters impact_letters_choose(const struct impact *impact, struct arena *arena);
