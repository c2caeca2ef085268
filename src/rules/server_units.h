/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The unit or container behind a server that is down: HAProxy knows that nothing answers, and the node knows why. */

#pragma once

#include "rules/context.h"

/* Adds the unit or container of this server to a problem, with its state and last message. Does nothing if its node has not
 * reported it, or if Pacemaker manages it, whose problems have more. */
void rules_add_service(struct rule_context *ctx, struct problem *problem, size_t row);
