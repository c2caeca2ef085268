/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of the index with the incidents of each diagnosis. */

#pragma once

#include "history/index/index.h"

struct incident_log;

struct bytes index_incidents_write(const struct saved_history *saved,
				   const struct index_period *period);

/* Notes each diagnosis in the incident log, which then borrows from the index. */
void index_incidents_read(const struct recording_index *index, struct incident_log *incident_log);
