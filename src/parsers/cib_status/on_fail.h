/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Pacemaker's reaction to a failed operation: its on-fail, or the default for it. */

#pragma once

#include "parsers/cib_status/status.h"

struct failure_reaction {
	enum on_fail policy;
	enum pcmk_role role; /* the role that the resource may have afterwards */
};

struct failure_reaction on_fail_reaction(struct st_cluster *cluster, struct st_resource *resource,
					 const struct status_operation *operation);

/* Whether an operation with on-fail=block has failed: `operation`, or with NULL any in the history of the resource on the node. */
bool on_fail_has_blocked(struct st_cluster *cluster, struct st_node *node,
			 struct st_resource *resource, const struct status_operation *operation);
