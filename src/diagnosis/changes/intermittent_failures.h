/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the intermittent failures of a server: failed or slow checks, and failed connections,
 * between which it works. Packet loss or a starved host causes them, and retries hide them from the
 * share of failed requests. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/flapping.h"
#include "model/haproxy.h"

struct intermittent_counts {
	int64_t failed_checks;
	int64_t check_ms;
	int64_t connect_ms; /* HAProxy's mean of the last 512 */
	int64_t begun;
	int64_t ended;
	int64_t answered;
	int64_t failed; /* connections; a missing response is left to the share of failures */
	int64_t retried;
};

enum intermittent_symptom {
	SYMPTOM_FAILED_CONNECT = 1 << 0,
	SYMPTOM_LATE_CONNECT = 1 << 1,
	SYMPTOM_LATE_RESPONSE = 1 << 2,
};

/* Zero-initialize it. Its times count from the first poll. */
struct intermittent_failures {
	struct intermittent_counts last;
	bool has_last;
	bool was_bad; /* at the last poll */
	uint8_t symptoms; /* of the current series, which a quiet period ends */
	size_t count; /* likewise */
	struct flapping downs; /* likewise */
	struct flapping times;
	int64_t now_ms;
	int64_t series_ms; /* the age of the current series */
	int64_t clean_ms; /* since a connection last failed or was retried, at least */
};

/* Adds a poll. Since the last one, failed checks took the server down `downs` times. `elapsed_ms` is
 * negative if that poll was of another process. */
void intermittent_add(struct intermittent_failures *failures, const struct hap_row *server,
		      int64_t downs, int64_t elapsed_ms);

/* Counts the failures so far as one, because a single fault explains them. */
void intermittent_merge(struct intermittent_failures *failures);

bool intermittent_failures_are_flapping(const struct intermittent_failures *failures);

/* The time since the last one; INT64_MAX if there was none. */
int64_t intermittent_quiet_ms(const struct intermittent_failures *failures);

/* Whether another server of the backend has had none during the series of `own`. */
bool intermittent_is_steadier(const struct intermittent_failures *peer,
			      const struct intermittent_failures *own);
