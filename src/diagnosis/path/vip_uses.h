/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each VIP serves: the path's links from services to VIPs, reversed. */

#pragma once

#include "diagnosis/path/graph.h"

/* Fills path.vip_uses, once all services are linked. */
void vip_uses_find(struct path *path);

/* What clients reach through a VIP, given by its address: its services, or else the resources that
 * run with it. Only "HAProxy" if its backends are unknown. Services that have no other VIP
 * come first, since they tell it from the others. `path` and `address` may be NULL. */
struct names vip_uses_list(const struct path *path, const char *address);

/* The address of a VIP's resource, an index into cluster.resources; NULL for other resources. */
const char *vip_uses_address(const struct path *path, size_t resource);

/* That list in at most `width` columns, where possible: "redis", "keystone, nova +7", "9 services".
 * "" if it is empty. Returns `out`. */
const char *vip_uses_label(const struct path *path, const char *address, int width, char *out,
			   size_t size);
