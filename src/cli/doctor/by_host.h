/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits a cluster's settings by host, so that no host can answer in place of another. Pure. */

#pragma once

#include "base/vec.h"
#include "config/cluster.h"

/* The cluster's logins (const char *), once each. NULL stands for this machine. Never empty. */
struct vec by_host_logins(const struct cluster_settings *cluster);

/* The settings with only the sources of that login, and without probes. `login` must outlive them. */
struct cluster_settings by_host_settings(const struct cluster_settings *cluster,
					 const char *const *login, struct arena *arena);
