/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The events since holter started, and of the day before if the cluster knows them, in the schema holter-events/1. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/error.h"
#include "model/world.h"

/* Writes the events of all clusters, the oldest first. Returns false with `err` if writing fails. */
bool events_json_write(const struct world *world, FILE *out, struct error *err);
