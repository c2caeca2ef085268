/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps for servers of HAProxy, which commands on servers and on nodes share. Inside of src/actions/commands. */

#pragma once

#include <stdbool.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/commands/server_settings.h"

/* Whether the names of a row can stand in a line to the runtime socket: HAProxy's own configuration takes no
 * other characters, so that any other name is not one. False with `err`. */
bool server_check_names(const struct cluster_proxy *proxy, struct error *err);

/* Adds the step that gives a server which nobody checks a health ("up", "stopping", "down"), its undo and what is
 * expected. */
void server_set_health(struct plan *plan, const struct cluster_proxy *proxy, const char *word);

/* Whether a server can be put into a state. False with `err` where its name cannot be sent, or it follows another server's
 * state. */
bool server_check_state(const struct cluster_proxy *proxy, struct error *err);

/* Adds the step that puts a server into a state (UP: ready, DRAIN, MAINT), its undo and what is expected. False with
 * `err` as above. */
bool server_set_state(struct plan *plan, const struct cluster *cluster,
		      const struct cluster_proxy *proxy, enum hap_state state, struct error *err);

/* A change of this kind to a server, to be completed by the caller. Borrows the row's strings. */
struct step_change server_change(enum step_change_kind kind, const struct cluster_proxy *proxy);

/* The same, with what identifies the server in an HAProxy that has other names for it. */
struct step_change server_portable_change(const struct cluster *cluster, enum step_change_kind kind,
					  const struct cluster_proxy *proxy);

/* The server of such a change in any HAProxy, or NULL. */
const struct cluster_proxy *server_find_changed(const struct cluster *cluster, const char *instance,
						const struct step_change *change);

/* Has a step make its change to this server instead. */
void server_redirect(struct step *step, const struct cluster_proxy *server, struct arena *arena);

/* A condition about this row, with strings of the plan. */
struct condition server_condition(struct plan *plan, enum condition_kind kind,
				  const struct cluster_proxy *proxy);

/* How long a drain waits for sessions to end. */
#define SERVER_SESSIONS_MS ((int64_t)60000)

/* Notes how many it waits for, if any. */
void server_note_awaited(struct plan *plan, int64_t sessions);

/* Notes the sessions that an old HAProxy process has or may have, which no command reaches. */
void server_note_old_sessions(struct plan *plan, const struct cluster *cluster,
			      const struct cluster_proxy *proxy);

/* Whether clients come back to it by its cookie, also while it is drained. */
bool server_has_cookie(const struct cluster_proxy *proxy);

/* Whether its HAProxy does not answer now: one that is a resource runs again when its node does. */
bool server_is_awaited(const struct cluster *cluster, const char *instance);

/* Waits until this HAProxy answers, and goes on where it does not. */
void server_await(struct plan *plan, const char *instance);

/* Whether the socket of a server's HAProxy is known to refuse changes. */
bool server_is_read_only(const struct cluster *cluster, const struct cluster_proxy *proxy);
