/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Operations that the CIB records as pending, but that never end: if a monitor is deleted or disabled during its first run, Pacemaker
 * cancels it and leaves its record (call-id -1) until the resource is refreshed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;

/* Whether the pending operation of a leaf is such a record. False without the configuration. */
bool pending_is_abandoned(const struct cluster *cluster, size_t leaf);
