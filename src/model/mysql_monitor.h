/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the configuration of an ocf:heartbeat:mysql resource lets its agent detect. */

#pragma once

#include <stdbool.h>

struct cib_resource;

/* False: no monitor checks a replica's replication, and its attribute for readers stays 0. */
bool mysql_monitor_checks_replication(const struct cib_resource *resource);
