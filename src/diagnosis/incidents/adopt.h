/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes over the incidents that another process has tracked. */

#pragma once

#include "model/live_incident.h"

struct history;

/* Puts `recorded` in the place of the incidents of `problems`, and takes its reference. Of those,
 * only the ones remain whose cause the recorder did not have. */
void adopt_recorded(struct problems *problems, struct problem *items,
		    struct live_incidents *recorded, const struct history *history, int64_t now_ms);

/* Prepares incidents from a recorder that stopped at `stopped_ms` for tracker_update(). Those that
 * are gone have ended then, and the time since counts for no service. */
void adopt_after_restart(struct live_incidents *all, int64_t written_ms, int64_t stopped_ms,
			 int64_t now_ms);
