/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Carries a step of a plan out on a sandbox: the tool that a person would run works on its CIB, and Pacemaker's
 * scheduler acts until it has nothing left to do. */

#pragma once

#include "actions/commands/plan.h"
#include "base/error.h"

struct carry;
struct sandbox;

/* Called once from the loop: `err` NULL: done, and the CIB is the new one. The carry is gone. */
typedef void (*carry_done_fn)(void *user, const struct error *err);

/* Begins; the step is borrowed until `done`. NULL with `err` where it cannot: a step that is none of Pacemaker's. One at
 * a time, and none beside another step of the sandbox. */
struct carry *carry_start(struct sandbox *sandbox, const struct step *step, carry_done_fn done,
			  void *user, struct error *err);

/* What is at work ends with the sandbox, which is to be freed next. NULL is fine. */
void carry_cancel(struct carry *carry);
