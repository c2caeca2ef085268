/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the monitor with which the mysql agent checks a replica. Source:
 * ClusterLabs/resource-agents, heartbeat/mysql. */

#include "model/mysql_monitor.h"

#include "base/num.h"
#include "base/same.h"
#include "model/cib.h"
#include "model/pacemaker.h"

bool mysql_monitor_checks_replication(const struct cib_resource *resource)
{
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		int64_t level;
		if (same_text(op->name, "monitor") && op->interval_ms > 0 &&
		    op->enabled != TRI_FALSE && !value_is_promoted(op->role) &&
		    num_i64(op->check_level, 1, INT32_MAX, &level))
			return true;
	}
	return false;
}
