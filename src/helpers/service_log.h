/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the logs of a unit, container or resource: for the reason of a failure, or their end. */

#pragma once

#include <stdint.h>

#include "helpers/service_args.h"
#include "model/units/log_ranking.h"

struct arena;

/* How the caller's claim to a journal was verified. */
enum service_claim {
	CLAIM_NONE, /* the caller has merely named the unit or container */
	CLAIM_FAILED, /* it has failed, which opens the one line with the reason */
	CLAIM_LISTENS, /* it serves a port now */
};

/* Prints the last lines of the newest file in `asked`, or else of the owner's journal. */
void service_log_print(const struct service_args *asked, const struct owner *owner,
		       enum service_claim claim, struct arena *arena);

/* The error that was logged between two times, masked, or NULL. `until_ms` 0: until now. */
const char *service_log_find_reason(const struct service_args *asked, const struct owner *owner,
				    enum service_claim claim, int64_t since_ms, int64_t until_ms,
				    struct arena *arena);

/* Reads and ranks the files in `asked`, the owner's journal and output, and the messages of the
 * resource's agent. */
void service_log_read(const struct service_args *asked, const struct owner *owner,
		      enum service_claim claim, struct log_ranking *ranking);
