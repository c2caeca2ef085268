/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes constraints like those of crm_resource (cli-prefer-RESOURCE, cli-ban-RESOURCE-on-NODE) by cibadmin: for an
 * undo, and if crm_resource itself fails. Also has the command that deletes any constraint. */

#pragma once

#include "actions/commands/plan.h"
#include "model/cluster.h"

#define PREFER "cli-prefer-"
#define BAN    "cli-ban-"

/* Whether an id is that of a move or a ban. */
bool constraint_is_override(const char *id);

const struct cib_constraint *constraint_find(const struct cluster *cluster, const char *id);

/* The change that writing this location constraint makes. Borrows its strings. */
struct step_change constraint_change(const struct cib_constraint *constraint);

/* Adds a step that writes a constraint, or atomically replaces the one with the same id (`earlier`, or NULL). Its
 * undo restores that one. */
struct step *constraint_write(struct plan *plan, const char *text,
			      const struct cib_constraint *constraint,
			      const struct cib_constraint *earlier);

/* Adds a step that deletes a constraint. Its undo writes it again. */
struct step *constraint_delete(struct plan *plan, const struct cib_constraint *constraint);

/* Adds to the undo of a step that writes the constraint `id`: restores `earlier`, or removes the constraint if that is NULL. */
void constraint_undo(struct plan *plan, struct step *step, const char *id,
		     const struct cib_constraint *earlier);

/* Adds to the undo of a step that removes a constraint: creates it again. NULL is fine. */
void constraint_undo_clear(struct plan *plan, struct step *step,
			   const struct cib_constraint *constraint);

/* Whether a resource has infinite stickiness, which ties with the preference of a move. */
bool constraint_is_sticky(const struct cluster *cluster, const char *id);

/* Adds a wait until the resource is `there`. A sticky one is banned from its node meanwhile. */
void constraint_await(struct plan *plan, const struct cluster *cluster,
		      const struct condition *there);

/* Adds to the undo of a step: writes a preference, and removes it once the resource has moved. */
void constraint_undo_move(struct plan *plan, struct step *step, const char *text,
			  const struct cib_constraint *preference);

/* Adds constraint_await() and the removal of the constraint `id`, which stays if the
 * resource would move back without it. Returns the last step, which has no undo yet. */
struct step *constraint_clear_when(struct plan *plan, const struct cluster *cluster,
				   const struct condition *there, const char *id);
