/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies the operations in a resource's history, one after the other. */

#pragma once

#include "parsers/cib_status/status.h"

/* The history of one resource on one node, while it is applied. */
struct operations {
	struct st_cluster *cluster;
	struct st_resource *resource;
	struct st_node *node;
	enum on_fail on_fail; /* the strongest reaction that is still due */
	const struct status_operation *last_failure; /* NULL: none yet */
};

void operations_apply(struct operations *ops, const struct status_operation *operation);

/* Whether a failed probe is ignored: its agent is not installed, or the resource cannot run on that node. */
bool operations_is_masked(const struct status_operation *operation);
