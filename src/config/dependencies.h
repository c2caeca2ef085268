/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The cluster options `probe` and `needs`. */
#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/vec.h"
#include "network/facts.h"

struct arena;

#define PROBE_TCP "tcp://"

/* Parses "[BACKEND=]URL". */
bool dependencies_read_probe(const char *text, struct arena *arena, struct network_probe *out,
			     struct error *err);

/* Parses "BACKEND=BACKEND[,BACKEND]…", and appends a struct network_need for each. */
bool dependencies_read_needs(const char *text, struct arena *arena, struct vec *needs,
			     struct error *err);
