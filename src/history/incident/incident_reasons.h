/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why an incident happened. Pure. */

#pragma once

struct incident;
struct incidents;

/* Sets `why` of an incident whose events are assigned. If a typed command is the only trouble, it
 * also sets `planned`. */
void incident_reasons_find(const struct incidents *incidents, struct incident *incident);
