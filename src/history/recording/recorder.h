/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records the sources of one cluster: each new document, and marks that the recorder is running. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/recording/normalize.h"
#include "history/recording/writer.h"

struct request_meter;
struct recorder;
struct server_states;

struct recorder_options {
	const char *dir; /* of the cluster */
	const char *about; /* text of a segment's BEGIN: the recorder and its cluster */
	uint64_t max_bytes;
	int64_t max_age_ms;
};

/* Begins to record. NULL with `err` if that fails, or another process records there. */
struct recorder *recorder_open(const struct recorder_options *options, struct record_time now,
			       struct error *err);

/* Ends the recording, and writes the reason unless that is NULL. NULL is fine. */
void recorder_close(struct recorder *recorder, struct record_time now, const char *reason);

/* Takes the answer of a source. True if it is new. An empty CIB means that it is not known. */
bool recorder_document(struct recorder *recorder, struct record_time now, enum recording_form form,
		       const char *name, const char *text, size_t len);

/* Takes a judged round of requests. A recorder that calls this has RECORD_BEGIN_SERIES. */
void recorder_round(struct recorder *recorder, struct record_time now,
		    const struct request_meter *meter);

/* See request_log_forget(). */
void recorder_forget_meter(struct recorder *recorder, const struct request_meter *meter);

/* A source does not answer, for this reason. */
void recorder_lost(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name, const char *reason);

/* The same for a source that has not responded for this long. */
void recorder_late(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name, int64_t silent_ms);

/* An HAProxy is off. One that was never recorded cannot be retired. */
void recorder_off(struct recorder *recorder, struct record_time now, const char *name,
		  enum record_off off, const char *reason);

/* A lost source answers again, with the same document. */
void recorder_back(struct recorder *recorder, struct record_time now, enum recording_form form,
		   const char *name);

/* The wall clock was set. */
void recorder_clock_set(struct recorder *recorder, struct record_time now, int64_t by_ms);

/* The process has not run for this long, so it has seen nothing. After a suspend, call it right
 * after recorder_clock_set(), with at least the length of the step. */
void recorder_paused(struct recorder *recorder, struct record_time now, int64_t for_ms);

/* Writes a mark each minute, recovers from a failed write or removed files, and
 * flushes new records to the disk. Call this each second. */
void recorder_tick(struct recorder *recorder, struct record_time now);

/* Writes such a mark now. */
void recorder_mark(struct recorder *recorder, struct record_time now);

/* Why the last record could not be written; NULL: it was. */
const char *recorder_error(const struct recorder *recorder);

/* Sets the addresses of the servers of a HAProxy whose statistics lack them. */
void recorder_set_addresses(struct recorder *recorder, const char *name,
			    const struct server_states *states);
