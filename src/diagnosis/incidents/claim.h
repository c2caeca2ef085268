/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what an incident may take: only what its location can explain. The rules have already
 * tied together what one moment proves (diagnosis/rules/causality.h). This adds what takes a
 * memory: a symptom that comes before its cause is seen, or outlasts it. */

#pragma once

#include "model/live_incident.h"

/* Whether a fault at the incident's location accounts for a root cause at another one. `is_timely`:
 * the incident has just begun, changed or done harm, so its effects can still spread. */
bool claim_explains(const struct path *path, const struct live_incident *incident,
		    const struct fault_location *other, bool is_timely);

/* Whether both are the same fault, as it can be seen under different codes. */
bool claim_is_same_location(const struct fault_location *a, const struct fault_location *b);

/* Whether both are one resource, unit or HAProxy, on any nodes. A deployment breaks a daemon
 * everywhere within seconds, and Pacemaker tries a broken resource on one node after another. */
bool claim_is_same_daemon(const struct entity *a, const struct entity *b);

/* Whether a problem is only a lost node's own view: it has no quorum until it has rejoined. */
bool claim_is_own_view(const struct fault_location *lost, const struct problem *p);

/* Whether the rules have traced a problem of this entity to the incident's cause. */
bool claim_has_touched(const struct live_incident *incident, const struct entity *at);
