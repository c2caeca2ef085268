/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the rule that blocks a port in the output of `iptables-save --counters`. Pure. */

#pragma once

struct arena;

enum firewall_direction { FIREWALL_IN, FIREWALL_OUT };

/* The first rule that has dropped or rejected packets for the TCP port of a local address, as
 * `iptables -D` takes it. NULL if there is none, or an earlier one has let such packets pass. The
 * other end's address is unknown, so the blocked packets may be anybody's. */
const char *firewall_find_rule(const char *saved, enum firewall_direction direction,
			       const char *address, struct arena *arena);
