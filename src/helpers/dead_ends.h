/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the entries of HAProxy's use_backend maps that name no backend. */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;

/* Appends a struct network_dead_end for each of the first few, and adds all other entries to their
 * backend's `routing`. `root` precedes each map's path. */
void dead_ends_find(struct network_proxy *proxies, size_t count, const char *root,
		    struct arena *arena, struct vec *out);
