/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects what a recording stores of the request series (diagnosis/changes/request_meters.h): each
 * backend's counts, and the times in which a detector had an alarm. It judges nothing itself. Pure,
 * and all times are monotonic. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/clock.h"
#include "diagnosis/changes/keyed.h"

struct bytes;
struct request_meter;

/* A request is recorded within this time. */
#define REQUEST_LOG_LATE_MS (15 * CLOCK_MINUTE_MS)

/* Zero-initialize it, and set `begun_ms`. */
struct request_log {
	int64_t begun_ms;
	int64_t counted_ms; /* when the counts were last written */
	int64_t overdue_ms; /* how far some of the unwritten counts reach back before that */
	int64_t pause_ms; /* until they are written again */
	int64_t save_ms; /* when the outages that go on are written again, at the latest */
	/* Set it after writing any other record. Readers take the time up to the last record for
	 * watched, so the outages must follow at once, in case the recorder is killed. */
	bool is_overtaken;
	struct keyed proxies;
};

/* `haproxy`: a hash of the one that it is about, as in struct request_meter; 0: all of them. */
typedef void request_log_write_fn(void *user, uint64_t haproxy, const struct bytes *text);

/* `read_ms`: when the round's counters were read, which is the time that the detectors go by. */
void request_log_add(struct request_log *log, const struct request_meter *meter, int64_t read_ms);

/* For a meter that is dropped. The next tick writes all that is left of it, so the log is no
 * larger than the list of meters. */
void request_log_forget(struct request_log *log, const struct request_meter *meter);

/* Writes the records that are due. Call it each second. */
void request_log_tick(struct request_log *log, int64_t now_ms, request_log_write_fn *write,
		      void *user);

/* Writes the rest, and frees the log. */
void request_log_end(struct request_log *log, int64_t now_ms, request_log_write_fn *write,
		     void *user);
