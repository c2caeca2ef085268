/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the backends of haproxy.cfg that only get ACME's HTTP challenges (RFC 8555, 8.3). */

#pragma once

#include "base/map.h"

struct haproxy_proxy;

/* Bits: what the rules that name a backend send to it. */
enum { ACME_CHALLENGES = 1, ACME_OTHER_REQUESTS = 2 };

/* Adds the bits for a proxy's rules to `backends`, which borrows their names. */
void acme_routes_add(const struct haproxy_proxy *proxy, struct map *backends);
