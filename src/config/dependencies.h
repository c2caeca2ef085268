/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The cluster options `needs` and `backend`. */
#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/vec.h"
#include "model/network/facts.h"
#include "model/purpose.h"

struct arena;

/* Takes a backend's name and the blanks around it from the start of a text. NULL: there is none. */
const char *dependencies_take_name(const char **text, struct arena *arena);

/* Parses "BACKEND=PURPOSE" or "BACKEND=NUMBER". */
bool dependencies_read_purpose(const char *text, struct arena *arena,
			       struct purpose_declaration *out, struct error *err);

/* Parses "BACKEND=BACKEND[,BACKEND]…", and appends a struct network_need for each. */
bool dependencies_read_needs(const char *text, struct arena *arena, struct vec *needs,
			     struct error *err);
