/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The journal stores a step as its command line, because all releases share and rewrite the same file. This recovers the step's change
 * when the journal is read. It is the only code that parses holter's own command lines. */

#pragma once

#include "actions/commands/plan.h"
#include "base/arena.h"

/* The change that a TOOL or SOCKET step makes, with strings in `arena` or borrowed from the step. CHANGE_OTHER if no release writes
 * such a step. */
struct step_change journal_change_parse(const struct step *step, struct arena *arena);
