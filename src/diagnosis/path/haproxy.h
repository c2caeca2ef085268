/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a path says about a server, for jobs and previews. `row` is an index into cluster.proxies.
 * These also work in a healthy idle HAProxy, whose servers have no hops. */

#pragma once

#include "diagnosis/path/graph.h"

enum hop_fault path_server_fault(const struct path *path, size_t row);

/* Whether it is in rotation and would serve clients. TRI_UNKNOWN: it passes its check, but looks
 * like a sorry page. */
int8_t path_does_serve(const struct path *path, size_t row);
