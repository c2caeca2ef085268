/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of systemd units. */

#pragma once

#include <stdbool.h>

/* Whether `name` means this unit, which may be NULL. ".service" is optional, as for systemctl. */
bool unit_name_means(const char *name, const char *unit);

/* Whether a text is NULL, or can name a unit or container. A sudo rule may allow a helper with any
 * arguments. */
bool unit_name_is_valid(const char *text);

/* Whether a name, which may be NULL, is that of a socket unit. */
bool unit_name_is_socket(const char *name);
