/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The next step for a resource whose agent gave a reason: the catalogue of messages has a command that removes the cause. */

#pragma once

#include "diagnosis/rules/context.h"

/* The exit reason that stands for a probe that found a resource active. It is never shown: it is a key, which rows of the
 * catalog match, also those of a site. So it must not be reworded. */
#define NEXT_STEP_STARTED_OUTSIDE "active outside of the cluster"

/* Explains the reason of a failure, and puts the command that removes the cause before the problem's cleanup: after a
 * cleanup alone it would fail again. If the agent gave no reason, the log comes first. The guided recovery of a resource on a node
 * (NULL: any) replaces both. `failure` can be NULL. */
void next_step_offer_fix(struct rule_context *ctx, struct problem *p, const char *resource,
			 const char *node, const struct pcmk_failure *failure);

/* Puts the command that shows the cause of a past failure before the problem's cleanup: the log, if the agent gave no reason. */
void next_step_offer_look(struct rule_context *ctx, struct problem *p,
			  const struct pcmk_failure *failure);

/* As next_step_offer_fix(), for a command that is no cleanup or refresh: the log need not be read before it. */
void next_step_offer_known(struct rule_context *ctx, struct problem *p, const char *resource,
			   const char *node, const struct pcmk_failure *failure);
