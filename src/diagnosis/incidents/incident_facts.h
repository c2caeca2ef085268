/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The facts of an incident, which are read and never inferred from its problems. */

#pragma once

struct incident_update;

/* Gives each fencing in the history to one incident, and notes the action during which an incident
 * began, and the services that its count of requests leaves out. Call it once the causes are chosen. */
void incident_facts_follow(struct incident_update *update);
