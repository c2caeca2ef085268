/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries systemd's journal or a container engine for the last stops on request. None are found without the right to read them, or if that takes over a second. */

#pragma once

#include "model/units/stops.h"

struct arena;

struct stops stop_requests_of_unit(const char *unit, struct arena *arena);

/* `engine` is "podman" or "docker". */
struct stops stop_requests_of_container(const char *engine, const char *name, struct arena *arena);
