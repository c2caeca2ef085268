/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Nodes that a resource carries: guests, bundle replicas and remote nodes. Such a node is offline
 * while its container or connection is down. `i` is an index into cluster.nodes. */

#pragma once

#include "diagnosis/rules/context.h"

/* The container or connection of a node, or CLUSTER_NONE. */
size_t guests_carrier(const struct rule_context *ctx, size_t i);

/* Whether it is a problem that a node is offline. */
bool guests_is_missed(struct rule_context *ctx, size_t i);

void guests_describe_unclean(struct rule_context *ctx, struct problem *p, size_t i);
void guests_describe_offline(struct rule_context *ctx, struct problem *p, size_t i);

/* Relates the nodes to what they run in. Runs after all rules. */
void guests_relate(struct rule_context *ctx);
