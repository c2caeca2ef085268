/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `record` and `serve` open their files before the first poll, when only the route is known. If that
 * is new, the cluster is read once beforehand, to find the files that it has by another route. */

#pragma once

#include <stddef.h>

#include "engine/stored/site.h"

struct owners_slot;
struct settings;

/* What is known of the first cluster, for claiming these kinds of state. If it is the only one and
 * its route is new to one of them, this runs a loop of its own for some seconds, so call it before
 * the service's. After a signal, the process ends when it creates that loop. */
struct site_id new_route_identify(const struct settings *settings, const struct owners_slot *slots,
				  size_t count);
