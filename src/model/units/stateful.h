/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether starting or restarting something can harm data. Whatever is unknown may hold data. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct cluster_proxy;

/* From harmless to dangerous. */
enum stateful {
	STATEFUL_NO = 0, /* declared so, or a profile without data */
	STATEFUL_UNKNOWN,
	STATEFUL_YES,
	STATEFUL_SECOND_PRIMARY, /* it may return as a primary beside its successor */
	STATEFUL_OVERWRITES, /* it may return as the primary with old data, which replicas then copy */
};

/* Whether safe-to-restart has this name, which may be NULL. ".service" is optional. */
bool stateful_is_declared_safe(const struct cluster *cluster, const char *name);

/* For the unit or container behind a server, considering all backends that it serves. */
enum stateful stateful_judge_server(const struct cluster *cluster,
				    const struct cluster_proxy *server);

/* Whether a primitive is known to hold no data. `leaf` may be CLUSTER_NONE. */
bool stateful_is_safe_resource(const struct cluster *cluster, size_t leaf);
