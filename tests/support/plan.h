/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Planning a command as a person types it, and the plan as text. */

#pragma once

#include "actions/commands/command.h"
#include "support/builder.h"
#include "support/built.h"

/* The plan of "COMMAND ARG…" (words separated by single blanks; "\001" in a word stands for a blank), with
 * "--lifetime=X" and "--off" wherever they stand. NULL with `err` where it is refused. */
struct plan *plan_words(const struct built *built, const char *line, struct error *err);

/* The text of a plan, which the caller frees: a line for its summary, each note and warning, each step, the reason why
 * one cannot be undone, and the expected conditions. */
char *plan_words_of(const struct plan *plan);

/* A line, and a sentence of its plan; NULL: another line checks the sentences. */
struct planned {
	const char *line;
	const char *says;
};

/* Plans each line for the cluster of the builder, frees the builder, and compares the steps, without their texts, with the
 * golden file:
 *
 *   $ LINE [RISK TARGET]    where "+" stands for \001
 *   run WORD|WORD…          one for each step, an argument between bars
 *   say INSTANCE|LINE
 *   wait LIMIT[ go on] CONDITION
 *   undo WORD|WORD… or no undo
 *   expect CONDITION
 */
void plan_check(struct builder *b, const char *golden, const struct planned *rows, size_t count);

/* The same for lines that must be refused, each with its reason. */
struct plan_refusal {
	const char *line;
	const char *reason;
};
void plan_check_refused(struct builder *b, const struct plan_refusal *rows, size_t count);
