/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives the next inventory. What was there and is gone is missing while something expects it,
 * and retired once nothing does; what is on a silent host stays as it was. Pure: a result is in the
 * arena, and borrows strings from the other arguments. */

#pragma once

#include "model/inventory/inventory.h"

struct cluster;
struct node_services;

struct inventory inventory_update(const struct inventory *last, const struct cluster *cluster,
				  int64_t now_ms, struct arena *arena);

/* Adds a host's response to a query about its ports. */
struct inventory inventory_update_services(const struct inventory *last, const char *host,
					   const struct node_services *services, int64_t now_ms,
					   struct arena *arena);

/* The presence of an item that was just updated with this cluster. */
enum presence inventory_update_presence(const struct inventory_item *item,
					const struct cluster *cluster);
