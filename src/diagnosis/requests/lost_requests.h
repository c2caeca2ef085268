/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The failure modes: how clients of HAProxy lose requests or wait, as data. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "diagnosis/requests/counts.h"
#include "diagnosis/requests/shortfall_detector.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/severity.h"

struct request_series;

#define REQUESTS_QUEUE_ADVICE \
	"raise the servers' maxconn if they have capacity, or find out why they are slow"

/* The longest list of counters. SERVED_REQUESTS ends a shorter one. */
#define SERVED_TERMS 4

/* The frontends or backends to which a failure mode applies. */
enum served_of {
	SERVED_ANY = 0,
	SERVED_OF_HTTP,
	SERVED_WITH_SERVERS, /* some of which were up all the time */
	SERVED_AFTER_DOWN, /* all of its servers were down for a moment */
	SERVED_WITHOUT_SERVERS, /* it has none */
	SERVED_ASTRAY, /* frontends: no rule gave the requests to a backend */
	SERVED_MUTE, /* TCP: sessions ended without a byte from a server */
	SERVED_HANGING, /* requests wait much longer than usual */
};

enum served_fate {
	SERVED_REFUSED = 0,
	SERVED_FAILED,
	SERVED_WAITING,
	SERVED_CUT_OFF,
	SERVED_CLOSED,
	SERVED_BLAMED_CLIENT,
	SERVED_GIVEN_UP,
	SERVED_SENT_ELSEWHERE,
	SERVED_DELAYED
};

/* "refused" */
const char *requests_fate_text(enum served_fate fate);

struct failure_mode {
	enum problem_code code;
	enum hap_type type; /* frontend or backend */
	enum served_of of;
	/* Counted between two readings: the sum of the first counters, less the sum of the others. */
	enum requests_count lost[SERVED_TERMS];
	enum requests_count but[SERVED_TERMS];
	enum served_fate fate; /* of these requests */
	bool is_of_server; /* HAProxy also counts them for the server that had them */
	bool can_be_late; /* they may be counted at a timeout, after the fault has ended */
	struct refusal refusal; /* of an outcome that is no failure in itself */
	/* Or seen in one reading: a number has reached a limit. `level` 0: this failure mode is
	 * counted. */
	enum hap_number level;
	enum hap_number limit; /* 0: the limit is `most` */
	int64_t most;
	enum requests_count usual; /* a level below twice this is no problem; 0: any is */
	const char *around[2]; /* the text before and after the number */
	const char *past; /* the same for a summary, without the number */
	const char *why; /* why clients get no answer */
	const char *step; /* what follows from these counters alone, or NULL */
};

/* The number of failure modes that are counted. They come first, and the failures before the
 * refusals. */
#define FAILURE_MODE_COUNT 25

const struct failure_mode *requests_mode_find(enum problem_code code); /* or NULL */
const struct failure_mode *requests_mode_at(size_t index); /* NULL after the last one */

/* A frontend or backend with its readings. */
struct served_proxy {
	const struct cluster_proxy *proxy;
	size_t servers; /* of a backend: their rows come before it */
	const struct served_readings *readings; /* NULL: there are none */
	const struct request_series *series; /* of its name; NULL: there is none */
	enum severity level; /* of the failures in that */
	double usual; /* their usual share */
	struct served_delay delay; /* in that series */
	bool is_current; /* its rates leave out what came before the last change of level */
};

/* The requests lost in one failure mode between a reading and the last one. A frontend's include
 * those that its backends lost. */
int64_t requests_count_lost(const struct failure_mode *mode, const struct served_proxy *served,
			    const struct served_counts *before);

/* The 5xx of a backend's "http-request return" between two readings. They have no counter. */
int64_t requests_count_returned(const struct served_counts *before,
				const struct served_counts *now);

/* How TCP sessions have ended since the previous reading. */
enum served_ending {
	SERVED_ENDED_WELL, /* bytes went out, or they were as brief as port checks; also for HTTP */
	SERVED_NONE_ENDED,
	SERVED_ENDED_SILENT, /* after seconds, and without a byte out */
};
enum served_ending requests_find_ending(const struct served_proxy *served);

/* The new value of `is_timing_out` in the readings. */
bool requests_are_timing_out(const struct served_proxy *served, bool was_hanging);

/* The new value of `output` in the readings. */
enum served_output requests_find_output(const struct served_proxy *served);

/* The requests that are waiting for silent servers, if a response usually takes far less time. */
struct served_loss requests_count_hanging(const struct served_proxy *served);

/* The 5xx between two readings, except those of the proxy's own rules and pages. */
int64_t requests_count_errors(const struct served_counts *before, const struct served_counts *now);

/* Whether requests are failing, waiting or slow, but too few so far to be sure: another reading will decide. */
bool requests_are_undecided(const struct served_proxy *served);

/* Counts the requests that have not had to wait. Call it before requests_add(). */
void requests_note_delay(struct served_readings *readings, const struct served_counts *now,
			 bool has_queue, bool comparable);

/* The level of a loss. One that belongs to no series is judged alone. */
enum severity requests_loss_severity(const struct served_loss *loss);

/* For a failure mode that one reading shows: the number that has reached its limit, or -1. */
int64_t requests_level(const struct failure_mode *mode, const struct served_proxy *served);

/* The lowest rate that counts as being at this limit. HAProxy's rates are estimates, and are often
 * one short while clients wait. Below 10 per second, one is too large a share to allow. */
int64_t requests_saturated_rate(int64_t limit);

/* The mean time of a backend's responses between its first and last reading, if that is seconds; else -1. */
int64_t requests_slow_mean_ms(const struct served_proxy *served);
