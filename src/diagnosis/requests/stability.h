/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a server that works only intermittently, or lags, while it stays in rotation: as with packet loss or a starved host. Too few of
 * its responses are bad for a comparison of shares (peers.h), and they come too late. Pure. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/haproxy.h"

struct stability_counts {
	int64_t failed_checks;
	int64_t downs;
	int64_t check_ms;
	int64_t connect_ms; /* HAProxy's mean of the last 512 */
	int64_t begun;
	int64_t ended;
	int64_t answered;
	int64_t failed; /* requests without a response */
	int64_t retried;
};

/* How a server's lapses have shown. */
enum stability_symptom {
	SYMPTOM_FAILED_CONNECT = 1 << 0,
	SYMPTOM_LATE_CONNECT = 1 << 1,
	SYMPTOM_LATE_RESPONSE = 1 << 2,
};

/* The readings of one server. Zero-initialize it. A lapse is a failed or slow check, or failed connections, after which it worked again. */
struct stability {
	struct stability_counts last;
	bool has_last;
	bool was_bad; /* at the last reading */
	bool lags;
	uint8_t lapses; /* in the current series */
	uint8_t downs;
	uint8_t symptoms;
	int32_t series_ms; /* since its first lapse */
	int32_t calm_ms; /* since the last bad reading */
	int32_t clean_ms; /* since a connection to it last failed or was retried, at least */
	bool was_ever_bad;

	/* The requests since it last kept up. */
	int32_t behind_ms;
	int64_t begun;
	int64_t waiting;
};

/* Adds a reading. `elapsed_ms`: since the last one; negative if that was of another process. */
void stability_add(struct stability *stability, const struct hap_row *server, int64_t elapsed_ms);

enum stability_verdict {
	STABILITY_STEADY = 0,
	STABILITY_LAPSED, /* once, and recently */
	STABILITY_SUSPECT, /* twice, which a restart may look like */
	STABILITY_UNSTABLE,
};

enum stability_verdict stability_judge(const struct stability *stability);

/* Whether another server of the backend has been free of lapses while `own` had its series. */
bool stability_is_steadier(const struct stability *peer, const struct stability *own);

/* Whether another server responds at once, while `own` lags. */
bool stability_is_quicker(const struct stability *peer, const struct hap_row *row,
			  const struct stability *own);
