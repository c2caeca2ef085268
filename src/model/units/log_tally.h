/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the new errors in a running daemon's log. A kind of error (log_kind.h) is new if the log
 * went without it for a while. A failed session often logs several kinds, so only the most frequent
 * one counts. Priorities are ignored, since many daemons log real failures as "info". Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "model/units/log_record.h"

/* Beyond this, the kind that was logged longest ago is forgotten. */
#define LOG_TALLY_KINDS 256

/* What is usual is learned from the log's records this long ago. */
#define LOG_TALLY_PAST_MS INT64_C(3600000)

enum log_tally_grade {
	LOG_TALLY_HARMLESS = 0, /* or usual */
	LOG_TALLY_COMPLAINT,
	LOG_TALLY_WARNING,
	LOG_TALLY_ERROR,
	LOG_TALLY_KNOWN, /* to error_text_kind() */
};

/* A run is a series of records without a long pause. */
struct log_tally_kind {
	uint64_t hash;
	enum log_tally_grade grade;
	int64_t last_ms;
	int64_t run_ms; /* when the last run began */
	int64_t run_count;
	int64_t brief_runs;
	double recent; /* its records at `last_ms`, of which older ones weigh less */
	char *text; /* the first of the last run, masked; NULL for a harmless kind */
};

/* Set `start_ms` to the current time, and zero the rest. */
struct log_tally {
	int64_t start_ms; /* since when the log is known */
	int64_t records;
	int64_t count;
	size_t leader; /* the index of the kind that counts */
	struct log_tally_kind kinds[LOG_TALLY_KINDS];
	struct bytes shape;
};

struct log_tally_result {
	int64_t count; /* it never falls */
	int64_t rate; /* of the last seconds, per 1000s */
	const char
		*text; /* the clearest new error, until the next record; NULL: none is repeating */
};

/* Add the oldest record first. Each must have a time. */
void log_tally_add(struct log_tally *tally, const struct log_record *record, struct arena *scratch);

struct log_tally_result log_tally_read(const struct log_tally *tally, int64_t now_ms);

void log_tally_done(struct log_tally *tally);
