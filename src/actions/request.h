/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of a plan as a request that acts, and what its answer means. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/commands/plan.h"
#include "actions/dialect/equivalent.h"
#include "base/error.h"
#include "base/io/request.h"
#include "collectors/source.h"

struct engine;
struct simulation;

/* How long a step may take before a person is told that it is waited for. */
#define RUN_DEADLINE_MS ((int64_t)30000)

/* The request of a step (TOOL or SOCKET) to the cluster's source, NULL where there is none; what is `killable` is ended at
 * its deadline. `gate` is the cluster's. Strings live in `arena` or in the step. False with `err` where nothing can be done there. */
bool action_request(const struct step *step, const struct source *source, struct io_gate *gate,
		    bool killable, struct arena *arena, struct request *out, struct error *err);

/* Whether a command for this HAProxy needs the sudo password, which only a request with a gate gets. */
bool action_needs_password(const struct source *haproxy);

/* The node on which a step runs its command, or NULL if it runs here or where Pacemaker is queried. */
const char *action_node(const struct step *step);

/* Whether a plan stops Pacemaker where its status is read: then nothing here tells what comes of it. */
bool action_ends_reading(const struct plan *plan, const struct source *source);

/* Whom a step (TOOL or SOCKET) is for, or NULL. */
const struct source *action_source(const struct step *step, const struct engine *engine);

/* Whether a plan can be carried out on its cluster, or on the simulation in the place of one (or NULL). False with `err` where
 * that is only read. */
bool action_is_possible(const struct plan *plan, const struct engine *engine,
			const struct simulation *simulation, struct error *err);

/* False with `err` if the plan needs the socket of an HAProxy that is read from its stats page.
 * Unlike action_is_possible(), this accepts saved files, on which a preview is still of use. */
bool action_check_pages(const struct plan *plan, const struct engine *engine, struct error *err);

/* Whether the step worked. False with `err`: the words of the tool or of HAProxy, with what is missing where it was not
 * permitted. True with words in `err`, which is "" otherwise: what a person should know nevertheless. Of a step with a
 * question `*number` is what it tells that is to hold. */
bool action_answer(const struct step *step, const struct outcome *outcome, const char *answer,
		   size_t len, int64_t *number, struct error *err);

/* Whether each source was read, or failed, in a reading that began after `since_mono_ms`, and the cluster was built
 * from that. This includes the CIB and the server states, which undo steps need. Check it before planning an action.
 * A HAProxy whose last reading timed out is not waited for again. */
bool action_is_read_since(const struct engine *engine, int64_t since_mono_ms);

/* How to show steps for this engine's cluster; valid until the loop runs again. */
struct equivalents action_equivalents(const struct engine *engine);
