/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Measures how long fencings take, since neither the CIB nor Pacemaker's history has their start. A recording keeps
 * that with the operations. The time runs from the first status in which the node is unclean and offline, to the first
 * in which it is neither unclean nor to be fenced. Fencings of an online node are not measured: their end is only
 * noticed when corosync has lost the node. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "base/vec.h"
#include "history/recording/writer.h"

/* Zero-initialise one for each source of a status. */
struct fencings_memory {
	struct vec awaited; /* of struct awaited_fencing */
	bool begun; /* there was a status before: a fencing that is new in the next one has just begun */
	struct bytes fresh; /* text to record with the last status; empty: no fencing has ended */
};

void fencings_memory_done(struct fencings_memory *memory);

/* Sets `fresh` to the fencings that have succeeded by this status, which is crm_mon's XML. */
void fencings_keep(struct fencings_memory *memory, struct record_time now, const char *status,
		   size_t len);
