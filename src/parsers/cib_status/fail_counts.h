/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How often a resource has failed on a node, according to the node's attributes, and whether that has expired. */

#pragma once

#include "parsers/cib_status/status.h"

struct fail_count {
	int32_t count;
	int64_t last_s; /* 0: unknown */
};

/* Side effect: sets the resource's failure-timeout to 0 if `operation` (NULL: any of its history) has failed with on-fail=block, since
 * such a failure never expires. */
struct fail_count fail_counts_get(struct st_cluster *cluster, struct st_node *node,
				  struct st_resource *resource,
				  const struct status_operation *operation);

/* Whether the result of an operation has expired. */
bool fail_counts_is_expired(struct st_cluster *cluster, struct st_node *node,
			    struct st_resource *resource, const struct status_operation *operation);
