/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies the command lines that rules, applications and the catalog advise. They stay as operators know them, such as
 * `crm_resource --cleanup`, and the step has the operator command that does the same with a preview. */

#pragma once

#include <stddef.h>

#include "diagnosis/remedy/step.h"

/* The step for `holter do WORDS`, with the usual text and risk of that command. */
struct remedy_step advice_command(struct arena *arena, const char *const *words, size_t count);

/* The `command`, `otherwise` and `otherwise_command` of a problem as steps. */
struct remedy advice_steps(const struct problem *problem, struct arena *arena);

/* What `holter do` takes as the name of the target of these arguments; `cluster` if the command has none. */
const char *advice_target(const struct names *words, const char *cluster, struct arena *arena);
