/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `record` and `serve` open their files before the first poll, when only the route is known. If that
 * is new, the cluster is read once beforehand, to find the files that it has by another route. */

#pragma once

#include <stddef.h>

struct owners_slot;
struct settings;

/* Claims these kinds of state for an unnamed cluster, if its route is new to one of them. It runs a
 * loop of its own for some seconds, so call it before the command's. */
void new_route_claim(const struct settings *settings, const struct owners_slot *slots,
		     size_t count);
