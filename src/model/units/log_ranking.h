/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the records of a daemon's logs that are most likely to explain a fault, without a rule for
 * it. Records that differ only in numbers and IDs are of one kind. A kind that the daemon logged
 * while it worked is usual, and the others are ranked. All choices of a log line use this. Pure. */

#pragma once

#include "base/map.h"
#include "model/units/error_text.h"
#include "model/units/log_record.h"

#define LOG_RANKING_RELOADS_MAX 16

struct log_ranking_kind {
	size_t id; /* the same on each host */
	const char *source;
	/* The rest is about the time of the fault. */
	size_t count;
	struct log_record record; /* the last one, masked */
	int64_t first_ms;
	enum error_rank rank;
	size_t score; /* 0: it is not worth showing */
	bool is_usual;
	bool is_last_error; /* before a failed exit; then it is never usual */

	/* Private: */
	size_t order; /* of its first record in the fault, or in the burst */
	int64_t burst_ms; /* when the errors around it began */
	bool follows_error;
	bool is_last; /* the daemon then exited with an error */
	bool is_survived; /* the daemon went on after it, before the fault */
	bool is_of_stop; /* it came only while systemd was stopping the daemon */
	bool is_at_stop; /* it came only in the second before that */
	size_t earlier; /* records before the fault */
	size_t occasions; /* the same, with those of a few seconds as one */
	int64_t occasion_ms;
	int64_t log_start_ms;
};

/* The caller sets the first members, and zeroes the rest. */
struct log_ranking {
	struct arena *arena;
	int64_t healthy_ms; /* until then, the daemon worked */
	int64_t from_ms; /* from then on, a record can explain the fault */
	int64_t until_ms;
	int64_t onset_ms; /* when the fault showed; 0: the latest errors are wanted */

	bool has_failed_to_start; /* at the last attempt that systemd has logged */
	int64_t exited_ms; /* the last failed exit that systemd has logged; 0: none */
	int64_t reloads_s[LOG_RANKING_RELOADS_MAX]; /* the latest ones, in any order */
	size_t reload_count;
	struct vec kinds; /* struct log_ranking_kind */
	struct map indices; /* of the kinds */
	struct map variants; /* for a shape: how many kinds of it preceded the fault */
	size_t records;
};

/* Call this first, with the lines of the daemon's journal. If it has been started anew and has
 * worked before the fault, moves `from_ms` to that start: earlier records are of an earlier fault.
 * If the onset is unknown, a crash right before that start may be the fault, and is kept. */
void log_ranking_skip_earlier_runs(struct log_ranking *ranking, const struct vec *lines);

/* Adds one log's struct log_record, the oldest first. Those without a time belong to the fault. */
void log_ranking_add(struct log_ranking *ranking, const char *source, const struct vec *records);

/* The same for its lines, as log_record_split() takes them. */
void log_ranking_add_lines(struct log_ranking *ranking, const char *source, const struct vec *lines,
			   const struct log_agent *agent);

/* Ends the search. Sorts `kinds`, the best first, and moves them into the arena. */
void log_ranking_finish(struct log_ranking *ranking);

/* After that: the clearest error up to this sender, or NULL. A daemon that has ended may have done
 * so before, so if it has only usual errors, those count. */
const struct log_ranking_kind *log_ranking_find_reason(const struct log_ranking *ranking,
						       enum log_sender farthest, bool has_ended);
