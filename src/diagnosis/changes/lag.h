/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the requests that pile up at an HTTP server. That shows a slow server before HAProxy's
 * response time does, which includes a request only once it has ended. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/haproxy.h"

/* Zero-initialize it. */
struct lag {
	/* HAProxy's counters at the last poll. */
	int64_t total;
	int64_t answered;
	int64_t failed;
	bool has_last;

	/* Since the server last kept up. */
	bool persists; /* although it responds; after a mere pause, the backlog drains */
	int64_t ms;
	int64_t begun;
	int64_t waiting;
};

/* Adds a poll. `elapsed_ms` is negative if the last one was of another process. */
void lag_add(struct lag *lag, const struct hap_row *server, int64_t elapsed_ms);

/* Whether another server, with this row, responds at once while `own` lags. */
bool lag_is_quicker(const struct lag *peer, const struct hap_row *row, const struct lag *own);
