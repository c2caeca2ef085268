/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries docker and podman only if they are in use. Any query starts a stopped Docker through its
 * socket unit, and with it the containers. podman's first one sets up its storage and, for a user
 * other than root, leaves a process behind. */

#pragma once

#include <stdbool.h>

struct arena;
struct bytes;

/* Whether "docker" or "podman" can be queried without these effects. */
bool container_engine_is_up(const char *engine, struct arena *arena);

/* As output_run() and output_run_text(). There is no output unless the engine, argv[0], is up. */
bool container_engine_query(const char *const *argv, struct arena *arena, struct bytes *out);
char *container_engine_query_text(const char *const *argv, struct arena *arena);
