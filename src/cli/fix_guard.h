/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The checks that `holter fix` makes of an action beyond those of `holter do`. */

#pragma once

#include <stdbool.h>

#include "base/error.h"

struct remedy_step;
struct task;

/* Whether the preview of the task for a step shows that it interrupts nothing that works; else `err` says what it would do. */
bool fix_guard_is_harmless(const struct task *task, const struct remedy_step *step,
			   struct error *err);

/* Whether the journal of a cluster shows no reason against taking a step again; else `err` has the reason. */
bool fix_guard_may_repeat(const char *cluster, const struct remedy_step *step, struct error *err);
