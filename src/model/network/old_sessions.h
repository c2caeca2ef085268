/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sessions that old HAProxy processes still have after a reload. HAProxy's statistics omit
 * them, so its host counts their TCP connections. Servers with the same address and port get the
 * same count. Pure. */

#pragma once

#include <stdint.h>

struct cluster;
struct cluster_proxy;

/* Whether an HAProxy has an old process. TRI_UNKNOWN: it has just started, and its host has not
 * looked. TRI_FALSE: nothing suggests one. */
int8_t old_sessions_have_process(const struct cluster *cluster, const char *instance);

/* Those of a server; -1: unknown, or the row is no server. */
int64_t old_sessions_count(const struct cluster *cluster, const struct cluster_proxy *server);

/* What to add to the current sessions of a server or backend: 0 without a sign of an old process,
 * and -1 if one may have sessions that were not counted. */
int64_t old_sessions_to_add(const struct cluster *cluster, const struct cluster_proxy *proxy);

/* The same for a table: only an old process that a host has reported counts. */
int32_t old_sessions_to_show(const struct cluster *cluster, const struct cluster_proxy *proxy);
