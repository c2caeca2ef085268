/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Narrows events and incidents to those that involve one resource or node. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct incident;
struct incidents;

struct focus {
	const char *resource; /* also a group or clone, with its members; NULL: any */
	const char *node; /* NULL: any */
};

/* For each event, whether to show it: it involves both, or is a cause of one that does. NULL without a focus: all are shown. */
const bool *focus_events(const struct focus *focus, const struct incidents *incidents,
			 struct arena *arena);

/* Whether the incident involves the resource, and the node. */
bool focus_has_incident(const struct focus *focus, const struct incidents *incidents,
			const struct incident *incident);

/* If no event has the name of the resource or of the node, the nearest name that one has; else NULL. */
const char *focus_suggest(const struct focus *focus, const struct incidents *incidents,
			  struct arena *arena);
