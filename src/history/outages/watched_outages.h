/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where a recorder or a console has watched an outage, reports show the one that its card showed.
 * Pure. */

#pragma once

struct availability;
struct incident_log;
struct vec;

/* Puts the recorded outages of services in place of the estimated ones. An estimate stays only for
 * what the recorder could not see. `gaps` is the `blind` of the recording. */
void watched_outages_apply(struct availability *availability, const struct vec *gaps,
			   const struct incident_log *incident_log);
