/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes a ban that protects clients: without it, a VIP could return to a node whose HAProxy does not work. */

#pragma once

#include <stdbool.h>

struct cluster;

/* Whether a resource is or contains a VIP that leads to HAProxy, while the HAProxy on an online node hangs or is down. */
bool vip_ban_is_due(const struct cluster *cluster, const char *resource, const char *node);

/* The same, and that VIP is running on another node. */
bool vip_ban_protects(const struct cluster *cluster, const char *resource, const char *node);
