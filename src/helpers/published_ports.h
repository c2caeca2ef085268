/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the TCP ports that containers publish on this host. Only the engine knows them: the host has a forwarder on such a port
 * (docker-proxy, conmon), or just a DNAT rule. */

#pragma once

#include "base/vec.h"

struct arena;

struct published_port {
	const char *address; /* ADDRESS:PORT on the host */
	const char *container;
};

/* Appends the ports of an engine's running containers, as struct published_port; none if the engine does not respond. */
void published_ports_list(const char *engine, struct arena *arena, struct vec *out);
