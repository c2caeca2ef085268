/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What Pacemaker is doing, in words. */

#pragma once

#include "model/live_incident.h"
#include "model/running_transition.h"

/* "Pacemaker is starting galera on node1 (40s, usually 55s)" */
struct statement activity_statement(const struct running_transition *transition,
				    struct arena *arena);

/* That sentence, if Pacemaker is working on an incident or a root cause; else NULL. */
const char *activity_of_incident(const struct problems *problems,
				 const struct live_incident *incident, struct arena *arena);
const char *activity_of_problem(const struct problems *problems, size_t root, struct arena *arena);

/* "the start of galera", "the fencing of node1"; NULL for AWAITED_NOTHING. */
const char *activity_action_name(const struct awaited_action *action, struct arena *arena);

/* "galera failed on node1"; NULL if it is unknown. */
const char *activity_trigger(const struct transition_trigger *trigger, struct arena *arena);
