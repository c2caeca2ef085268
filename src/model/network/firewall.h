/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the rule that blocks a port or a VIP in the output of `iptables-save --counters`. Pure. */

#pragma once

#include <stdbool.h>

struct arena;

enum firewall_direction { FIREWALL_IN, FIREWALL_OUT };

/* The first rule that has dropped or rejected packets for the TCP port of a local address, as
 * `iptables -D` takes it. NULL if there is none, or an earlier one has let such packets pass. The
 * other end's address is unknown, so the blocked packets may be anybody's. */
const char *firewall_find_rule(const char *saved, enum firewall_direction direction,
			       const char *address, struct arena *arena);

/* Whether the output, without counters, has keepalived's rule that drops all packets for a VIP,
 * and no earlier one that may accept a connection. */
bool firewall_drops_vip(const char *saved, const char *address, struct arena *arena);
