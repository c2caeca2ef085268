/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What haproxy.cfg says about the way of a request that HAProxy's statistics lack: where frontends listen, and how servers are checked. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"

struct arena;

/* Returns the proxies of a configuration. Accepts any text. */
const struct network_proxy *listening_read(const char *text, size_t len, struct arena *arena,
					   size_t *count);

/* Adds a rule or a map's key to network_proxy.routing, in any order. The digest is never 0, and too
 * short to reveal a secret. */
int64_t listening_add_to_digest(int64_t digest, const char *rule);
