/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the rule that blocks a port in the output of `iptables-save --counters`. Pure. */

#pragma once

struct arena;

enum firewall_direction { FIREWALL_IN, FIREWALL_OUT };

/* The first rule that names this TCP port and has dropped or rejected packets, as `iptables -D`
 * takes it; or NULL. Its other conditions are not evaluated, so it is only a suspect. */
const char *firewall_find_rule(const char *saved, enum firewall_direction direction, int port,
			       struct arena *arena);
