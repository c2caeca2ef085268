/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The step that reverts a change. */

#pragma once

#include "diagnosis/changes/old_values.h"
#include "model/remedy.h"

/* Adds an action if holter has one for the setting, else a manual step. Adds nothing if the former value is masked. */
void revert_add_step(struct remedy *steps, const struct cluster *cluster,
		     const struct old_value *change, struct arena *arena);
