/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Chooses the one name that a node has in a picture: the shortest that tells it from the others. It
 * loses its domain, and the words that all members begin with: "lb02" for
 * "ams-ops-lb02.dc1.example.com". */

#pragma once

#include "base/short_names.h"
#include "model/world.h"

/* Shows the names for a picture of these clusters, until short_names_end(). */
void node_names_begin(const struct world_cluster *clusters, size_t count);
