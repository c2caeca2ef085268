/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a host lacks for the inspections that holter may suggest. */
#pragma once

#include <stdbool.h>

#include "model/statement.h"

struct arena;

/* The programs and log files that are not on this host, of those that not every host has. */
struct names host_tools_find_missing(struct arena *arena);

/* The units that Pacemaker has started and that are no longer active, sorted. `run` is systemd's directory, /run/systemd. */
struct names host_tools_find_dead_units(const char *run, struct arena *arena);
