/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries systemd about a unit that no pattern matches because it is not loaded. systemctl would
 * need its plain name, while busctl takes an escaped one. Both make the same call. */

#pragma once

struct arena;

/* Returns these properties, which have commas between them, in the form of helpers/unit_show.h.
 * NULL if the host has no system bus, or systemd does not respond on it. */
const char *unit_bus_show(const char *properties, const char *name, struct arena *arena);
