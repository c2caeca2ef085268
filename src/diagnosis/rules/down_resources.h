/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names the resources that users miss while a node is lost or takes no resources, addresses first. */

#pragma once

#include "diagnosis/rules/context.h"

/* The configured address of a resource, or NULL. */
const char *down_resources_address(const struct rule_context *ctx, size_t resource);

/* Those that return names also add the resources to `entities`, unless that is NULL. */

/* The resources that ran only on a lost node: "web-ip 10.77.0.100", "web-cache". */
struct names down_resources_of_node(struct rule_context *ctx, const struct cluster_node *node,
				    struct entities *entities);

/* The resources that were promoted only there: "database". */
struct names down_resources_primaries_lost_with(struct rule_context *ctx,
						const struct cluster_node *node,
						struct entities *entities);

/* The resources that are moving now: "web-ip 10.77.0.100". */
struct names down_resources_moving(struct rule_context *ctx, struct entities *entities);

/* Adds the names of resources that are down to their root cause. */
void down_resources_name_missed(struct rule_context *ctx);
