/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The TCP services whose OK says nothing about the responses that clients get: HAProxy counts every
 * session as served, and a log shows only the errors that a daemon writes down. */

#pragma once

#include "base/vec.h"
#include "model/cluster.h"
#include "model/statement.h"

/* Whether no probe speaks a backend's protocol, and no host reports on a database behind it. */
bool unprobed_is_service(const struct cluster *cluster, const struct cluster_service *service);

/* All of them, as const struct cluster_service *, each once. The caller frees it. */
struct vec unprobed_find(const struct cluster *cluster);

/* The line that follows an OK; NULL if there are none. `cluster` may be NULL. */
const char *unprobed_caveat(const struct cluster *cluster, struct arena *arena);
