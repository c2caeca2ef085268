/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Services: a backend of HAProxy with the resource behind it and the nodes that its servers are on. */

#pragma once

#include "report/tables/table.h"

/* The rows of cluster.merged: each backend once, with its servers below it until they are unfolded.
 * Its name and columns are those of services_table (report/tables/list.h). */
extern const struct table served_table;
