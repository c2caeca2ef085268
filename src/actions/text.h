/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The text that a person reads before confirming an action: one sentence on whether something stops, the warnings, the
 * steps, how to undo them, and the effects. `holter do` prints these lines and dialogs show them; on a small screen
 * only the first may be visible. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "actions/commands/plan.h"
#include "base/vec.h"
#include "model/severity.h"

struct action_result;
struct arena;
struct cluster;
struct equivalents;
struct preview;

/* The parts of the text, in order. */
enum action_part {
	ACTION_VERDICT = 0,
	ACTION_SERVICES, /* all that fail */
	ACTION_TIMES, /* the interruptions, which a dialog draws */
	ACTION_WARNINGS,
	ACTION_ADVICE, /* a way that costs clients less */
	ACTION_REST, /* each step, its undo and all effects */
};

struct action_line {
	enum action_part part;
	/* UNKNOWN: a heading; OK: an undo, or that nothing stops; INFO: plain text; WARNING, CRITICAL: a warning */
	enum severity severity;
	const char *text; /* cleaned; indented by two blanks below a heading */
};

/* Adds the lines of a plan and its preview (NULL: none yet) to `lines` (of struct action_line). Strings are in the
 * plan's arena. */
void action_lines(const struct plan *plan, const struct preview *preview, struct vec *lines);

/* The same with commands in a dialect. */
void action_lines_in(const struct plan *plan, const struct preview *preview,
		     const struct equivalents *in, struct vec *lines);

/* Adds the differences between the confirmed lines and the current ones to `lines`. */
void action_difference(const struct plan *plan, const struct vec *confirmed, const struct vec *now,
		       struct vec *lines);

/* "Based on data that is at most 3 s old (haproxy:lb)", cleaned; "" if that is not known. Returns `out`. */
char *action_age_text(const struct plan *plan, int64_t now_ms, char *out, size_t size);

/* The start of a sentence about the changes since the confirmed preview: of the configuration, with its last author, or
 * only of the running resources. Returns `out`. */
char *action_changed_text(const struct preview *confirmed, const struct preview *now,
			  const struct cluster *cluster, char *out, size_t size);

/* The last author of the configuration: "root (cibadmin on ctl1)", cleaned. Returns `out`. */
char *action_changed_by(const struct cluster *cluster, char *out, size_t size);

/* The outcome and its reason: "done, but the result is different: …", in the arena. */
const char *action_outcome_text(const struct action_result *result, struct arena *arena);

/* The confirmation that the action needs. If the preview failed or the plan has warnings, even an action that stops nothing
 * needs the target's name. `preview` may be NULL: none yet. */
enum risk action_risk(const struct plan *plan, const struct preview *preview);

/* The sentence that the person types besides the name if data may be lost. */
const char *action_sentence(const struct plan *plan);
