/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The services of the service path, with or without HAProxy: one row each, however many HAProxys
 * have their backends. */

#pragma once

#include "diagnosis/path/graph.h"
#include "report/tables/table.h"

extern const struct table paths_table;

/* The VIP of a route, or PATH_NONE if it has none. Any other hop stands for itself. */
uint32_t paths_entrance(const struct path *path, uint32_t hop);

/* The backend that a row shows; NULL if the service has none. */
const struct cluster_service *paths_backend_at(const struct world_cluster *wc, size_t row);

/* In these, `service` and `hop` are hops of wc->problems->path. */

/* What has the details and the actions of a hop; SUBJECT_NONE if nothing does. */
struct subject paths_hop_subject(const struct world_cluster *wc, uint32_t hop);

/* A service's probe or VIP by its name, or PATH_NONE. */
uint32_t paths_find_hop(const struct path *path, uint32_t service, const char *name);

/* The service of a SUBJECT_PATH, or the first one that has a SUBJECT_HOP; or PATH_NONE. */
uint32_t paths_find_service(const struct world_cluster *wc, const struct subject *subject);
