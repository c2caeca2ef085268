/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Services: a backend of HAProxy with the resource behind it and the nodes that its servers are on. */

#pragma once

#include <stddef.h>

#include "report/tables/table.h"

/* The services with their servers below them, which are hidden until a person opens them. Its name and columns are those of services_table
 * (report/tables/list.h). */
extern const struct table served_table;

/* The index into cluster.proxies of a row; for a service, that of its backend. */
size_t served_proxy(const struct world_cluster *wc, size_t row);
