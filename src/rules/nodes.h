/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Functions that several rules on nodes use. */

#pragma once

#include "rules/context.h"

/* The container or connection of a guest or remote node, or CLUSTER_NONE. */
size_t nodes_carrier(const struct rule_context *ctx, size_t i);

/* Adds the effect of a node that takes no resources: it is lost, stopped or in standby. */
void nodes_add_effect(struct rule_context *ctx, struct problem *p, const struct cluster_node *node);

/* Whether or not the stop of a node was planned, clients fail until HAProxy stops using its unchecked servers: puts that step before
 * the start of the node. It is called after all rules, since other problems copy the start. */
void nodes_protect_clients(struct rule_context *ctx);
