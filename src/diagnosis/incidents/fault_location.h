/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates a root cause on the path, whatever its code. */

#pragma once

#include "model/live_incident.h"

struct cluster;

/* The location of problems->items[root]. Its effects can narrow that down to a node. */
struct fault_location fault_location_of(const struct problems *problems, size_t root);

/* The whole that an entity is part of: a server's service, or an instance's clone, group or bundle.
 * An HAProxy that Pacemaker runs is such an instance. */
struct entity fault_location_whole(const struct path *path, const struct entity *entity);

/* The same for what a problem is about, which is its unit if it has one. */
struct entity fault_location_subject(const struct path *path, const struct problem *p);

/* Whether they are the same entity, and not on different nodes. */
bool fault_location_overlaps(const struct entity *a, const struct entity *b);

/* The higher, the better an explanation. */
unsigned fault_location_strength(const struct fault_location *location);
