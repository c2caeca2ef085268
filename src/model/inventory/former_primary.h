/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a database that is down may come back as a primary beside its successor. Only its own
 * configuration decides that, so no step or job starts it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct cluster_proxy;

bool former_primary_is_server(const struct cluster *cluster, const struct cluster_proxy *server);

/* The same for a unit that clients reach without HAProxy. */
bool former_primary_is_unit(const struct cluster *cluster, const char *host, const char *unit);

/* Whether a leaf is a primary whose other instances pass HAProxy's role check while they start. */
bool former_primary_has_rivals(const struct cluster *cluster, size_t leaf);

/* The resource or backend of which a returning node may start a second primary, or NULL. */
const char *former_primary_on_node(const struct cluster *cluster, const char *node);
