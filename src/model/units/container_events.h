/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the events of podman and Docker. Pure. */

#pragma once

#include "model/units/stops.h"

struct arena;

/* Returns the lines about the containers that have had this name. */
const char *container_events_select(const char *text, const char *name, struct arena *arena);

/* Finds the stops on request among start, stop (podman: died) and restart events, each a line of JSON. Other lines are skipped. */
struct stops container_events_read_stops(const char *text);
