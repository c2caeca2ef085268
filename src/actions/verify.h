/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches a cluster after an action, until the expected conditions hold or it is clear that they will not. Only
 * readings that began after the action count. If they do not decide it, Pacemaker's scheduler is asked whether it has
 * anything left to do. Nothing is decided while an operation is under way, because the scheduler counts that as done,
 * or while a node has yet to join or leave. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/condition.h"
#include "actions/commands/plan.h"

struct engine;
struct io;
struct preview;
struct snapshot;
struct verification;
struct would_move;

enum verify_verdict {
	VERIFY_HOLDS = 0,
	VERIFY_DIFFERENT, /* the cluster is idle, but a condition does not hold */
	VERIFY_LATE, /* at the time limit, a condition does not hold, or it has not settled */
	VERIFY_UNSEEN, /* only sources that are out of reach could decide */
};

struct verify_options {
	struct io *io;
	struct engine *engine;
	const struct condition *const *conditions;
	size_t count;
	int64_t since_mono_ms; /* a reading that began before does not count */
	int64_t since_ms; /* the same by the wall clock, for documents with their own times */
	int64_t acted_ms; /* wall clock; earlier failures are not the reason */
	int64_t limit_ms;
	/* The conditions count only once the scheduler is idle, too. With a `preview`, that is after
	 * its dampening, and its bystanders can be busy. */
	bool settles;
	const struct preview *preview; /* or NULL */
	bool is_outcome; /* no step depends on it, so it can end with VERIFY_UNSEEN */
	/* If not NULL, an operation that is under way at the time limit is waited for, and reported here. Pacemaker
	 * ends each operation by its timeout. The limit then also begins anew with any progress (actions/progress.h). */
	void (*waits)(void *user, const char *what);
	/* Returns further conditions that must hold, in words, or NULL. May be NULL: only `conditions` count. */
	const char *(*owed)(void *user);
	/* Called once from the loop. `why` lists the text of `owed`, each condition that does not hold, the state found
	 * instead, and failures since the action; "" if all hold. The verification may be freed inside. */
	void (*done)(void *user, enum verify_verdict verdict, const char *why);
	void *user;
};

/* Whether the data for a condition is from a reading that began after these times, by both clocks. Older data proves nothing. */
bool action_has_data_since(const struct snapshot *snapshot, const struct condition *condition,
			   int64_t since_mono_ms, int64_t since_ms);

/* Whether such data shows that the condition holds. */
bool verify_is_proven(const struct cluster *cluster, const struct condition *condition,
		      int64_t since_mono_ms, int64_t since_ms);

/* Options are copied, conditions borrowed. */
struct verification *verify_new(const struct verify_options *options);

/* Call this after each reading of the cluster. */
void verify_update(struct verification *verification);

void verify_free(struct verification *verification); /* NULL is fine */

/* Tests whether a step would make a resource move away again, such as the removal of the constraint that keeps it on
 * its node. Runs previews on a copy of the current CIB until the cluster has finished its work on that resource. */
struct would_move_options {
	struct io *io;
	struct engine *engine;
	const struct step *step; /* with `stay`; borrowed */
	int64_t limit_ms; /* time for the cluster to settle */
	/* Called once from the loop. `why`: the resource that would move, or the reason why that is unknown; NULL:
	 * nothing moves, so the step can be done. The test may be freed inside. */
	void (*done)(void *user, const char *why);
	void *user;
};

struct would_move *would_move_new(const struct would_move_options *options);
void would_move_free(struct would_move *would_move); /* NULL is fine */
