/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What servers connect to without HAProxy, such as a cache, and when an action takes that away. A
 * connection does not show whether its client can do without it. Pure. */

#pragma once

#include "actions/sandbox/traffic_model.h"

struct callee_loss {
	const struct network_call *call;
	size_t tick;
	const char *resource; /* its ID or its host; NULL if a stopping resource only may run it */
	bool is_move; /* it comes back with its VIP, whose downtime is predicted */
	const struct callee_loss *next;
};

/* Returns a list for each of links.hosts, of the calls that it makes. `stopping` has the names of
 * the hosts on which a resource stops. */
const struct callee_loss **callees_find_losses(const struct traffic_model *w,
					       const struct map *stopping);

/* Whether a server with a listener on that host makes the call, and has clients at that time. */
bool callees_affects(const struct traffic_model *w, const struct callee_loss *loss,
		     const struct modeled_server *server);
