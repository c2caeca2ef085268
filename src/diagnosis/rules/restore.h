/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* In a replay or a follower, the recorded diagnosis replaces what the rules have found, since the
 * recorder had counters, logs and history that the documents lack. The rules supply only what is
 * not recorded: the steps, and the simulated loss of a node. */

#pragma once

#include "diagnosis/rules/context.h"

/* Sets the items, verdict and impact, and the path's services. False if no diagnosis is recorded. */
bool restore_diagnosis(struct rule_context *ctx, struct problems *problems);

/* Then replaces the incidents of a first look, if the recorder has stored its own. */
void restore_incidents(struct rule_context *ctx, struct problems *problems);
