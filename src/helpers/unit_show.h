/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries systemd about many units at once. A unit is then the text of its properties, with a newline
 * before each.
 *
 * `systemctl show` gets patterns that no health check mistakes for a daemon (base/hidden_args.h). They
 * match only the loaded units: those that run, have failed, or are enabled or needed. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;

/* `names`: units or patterns, as const char *. `properties`: with commas; Id and Names are added. */
struct names unit_show_loaded(const char *properties, const struct vec *names, struct arena *arena);

/* The same, and then queries the other units over D-Bus or, without that, by their plain names. */
struct names unit_show_run(const char *properties, const struct vec *names, struct arena *arena);

/* The same for one unit; "" if systemctl fails. */
const char *unit_show_one(const char *properties, const char *name, struct arena *arena);

/* The unit with this name or alias, or NULL. `name` may be NULL. */
const char *unit_show_find(const struct names *units, const char *name, struct arena *arena);

/* A property; "" or 0 if it is missing. */
char *unit_show_text(const char *unit, const char *property, struct arena *arena);
int64_t unit_show_number(const char *unit, const char *property, struct arena *arena);

/* From TriggeredBy: the other names and the socket units, sorted. */
struct names unit_show_aliases(const char *unit, struct arena *arena);

/* From ActiveState and SubState: LISTENER_UNKNOWN unless it is down. */
enum listener_state unit_show_state(const char *unit, struct arena *arena);

/* From LoadState and UnitFileState. */
enum daemon_setup unit_show_setup(const char *unit, struct arena *arena);

/* From DropInPaths: whether Pacemaker has started it. */
bool unit_show_is_controlled(const char *unit);

/* From Environment and EnvironmentFiles: NAME=VALUE. */
struct names unit_show_environment(const char *unit, struct arena *arena);

/* From ExecStart: the program without its directory, or ""; and the expanded command line. */
const char *unit_show_program(const char *unit, struct arena *arena);
struct names unit_show_command(const char *unit, const struct names *environment,
			       struct arena *arena);
