/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out which state and weight a person or a command has set for a server of HAProxy. The server's row only has
 * the combined result of that, checks, tracking and slow starts. For src/actions/commands only. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/cluster.h"

/* Returns the server whose state this one follows ("track"), or NULL. That server may follow another. */
const struct cluster_proxy *server_followed(const struct cluster *cluster,
					    const struct cluster_proxy *proxy);

/* Returns the state that was set for the server itself. UP: none, even if it is out of use because of the server that
 * it follows, its weight, or a missing address. If it is down, only `proxy->state` has whether it is drained. */
enum hap_state server_settings_state(const struct cluster *cluster,
				     const struct cluster_proxy *proxy);

/* Whether no check and no agent ever changes the server's health, so that a command's effect lasts. */
bool server_is_unchecked(const struct cluster *cluster, const struct cluster_proxy *proxy);

/* The weight that was set, not the current one during a slow start; -1: not known. */
int64_t server_weight(const struct cluster_proxy *proxy);

/* Whether this HAProxy reports even a paused frontend as "OPEN": 2.3 to 2.6.5 do. */
bool server_settings_hides_pause(const struct cluster *cluster, const char *instance);
