/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What haproxy.cfg says about the way of a request that HAProxy's statistics lack: where frontends listen, and how servers are checked. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"

struct arena;
struct haproxy_model;

const struct network_proxy *listening_read(const struct haproxy_model *all, struct arena *arena,
					   size_t *count);

/* Whether it has both a log target and a format for requests. */
bool listening_logs_requests(const struct haproxy_model *model);

/* Whether it has a global limit on connections besides maxconn. */
bool listening_limits_more(const struct haproxy_model *model);

/* Adds a rule or a map's key to network_proxy.routing, in any order. The digest is never 0, and too
 * short to reveal a secret. */
int64_t listening_add_to_digest(int64_t digest, const char *rule);
