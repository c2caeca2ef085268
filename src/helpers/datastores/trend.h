/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a lasting state from a brief one, by comparing polls. Pure: times are monotonic, and each
 * struct begins as zeros. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/datastores/datastore.h"

/* A shorter lock, pause or lag is ordinary. */
#define TREND_LASTING_MS 5000

struct trend_state {
	bool was_absent;
};

/* Whether a state holds, and did at the last poll, if there was one: a single check has none. */
bool trend_lasts(struct trend_state *state, bool holds);

/* Something that clients suffer, such as waiting or being rejected. */
struct trend_symptom {
	uint64_t cause;
	int64_t since_ms;
	bool is_lasting;
	unsigned misses; /* polls in a row without it */
};

enum trend_verdict {
	TREND_ABSENT,
	TREND_YOUNG,
	TREND_LASTING,
	TREND_FADING, /* it was lasting, and this poll has missed it */
};

/* `cause` is 0 if this poll does not show it; with another cause it begins anew. It survives a short
 * gap, in which clients that have timed out are replaced. */
enum trend_verdict trend_follow(struct trend_symptom *symptom, uint64_t cause, int64_t now_ms);

/* For a symptom whose age the server knows. It ends with the first poll that misses it. */
void trend_assume_lasting(struct trend_symptom *symptom, uint64_t cause, int64_t now_ms);

/* A server's count of what it has rejected. */
struct trend_counter {
	bool is_known;
	int64_t total;
	struct trend_symptom rising;
};

struct trend_pauses {
	int64_t polled_ms;
	int64_t total_ms;
	int64_t streak_ms; /* paused, in successive intervals that were mostly pauses */
};

/* Takes a counter of paused time. Returns its share since the last poll, in steps of 10 percent,
 * or 0 unless it has been at least half for a while. */
int64_t trend_measure_pauses(struct trend_pauses *pauses, int64_t total_ms, int64_t now_ms);

/* When a replication log reached which length. Servers tell only the age of the last applied
 * change, which also grows while nothing is written. */
struct trend_growth {
	struct trend_length {
		int64_t end;
		int64_t at_ms;
	} marks[128];
	size_t count;
};

/* `slowest` is the lowest position that any replica has now. */
void trend_extend_log(struct trend_growth *log, int64_t end, int64_t slowest, int64_t now_ms);

/* The lag of a replica that lacks something from before `due_ms`. Its seconds are a lower bound. */
struct datastore_lag trend_measure_lag(const struct trend_growth *log, int64_t position,
				       int64_t due_ms);

/* A server logs each connection that it refuses for lack of slots. */
struct trend_refusal {
	int64_t at_ms;
	size_t connections; /* that it had then */
};

/* Whether the server must still be full, so that another attempt is needless. */
bool trend_refusal_stands(const struct trend_refusal *refusal, size_t connections, int64_t now_ms);
