/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What has set Pacemaker to work. */

#pragma once

#include "diagnosis/transition/work.h"

/* Sets the trigger if a node has changed its state. */
void trigger_find_node(struct pacemaker_work *work);

/* Otherwise, once the backlog is known: a failure that it follows from, or a change. */
void trigger_find_other(struct pacemaker_work *work);

/* When a node that is online or joining came back to a running cluster, or -1. */
int64_t trigger_rejoined_ms(const struct pacemaker_work *work, const struct cluster_node *node);
