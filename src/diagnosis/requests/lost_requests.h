/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The ways in which clients of HAProxy lose requests or wait, as data. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "diagnosis/requests/counts.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/severity.h"

struct episode;

#define REQUESTS_ASK_QUEUE \
	"raise the servers' maxconn if they have capacity, or find out why they are slow"

/* The longest list of counters. SERVED_REQUESTS ends a shorter one. */
#define SERVED_TERMS 4

/* The frontends or backends to which a way applies. */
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
const char *requests_fate_words(enum served_fate fate);

struct served_way {
	enum problem_code code;
	enum hap_type type; /* frontend or backend */
	enum served_of of;
	/* Counted between two readings: the sum of the first counters, less the sum of the others. */
	enum requests_count lost[SERVED_TERMS];
	enum requests_count but[SERVED_TERMS];
	enum served_fate fate; /* of these requests */
	bool is_of_server; /* HAProxy also counts them for the server that had them */
	bool can_be_late; /* they may be counted at a timeout, after the fault has ended */
	/* Or ordinary up to a point: fewer, a smaller share, or a share that is not so many times the usual one. None of these
	 * is among the requests of requests_account() that got no answer. */
	int64_t least;
	int64_t percent;
	int64_t times;
	/* Or seen in one reading: a number has reached a limit. `level` 0: this way is counted. */
	enum hap_number level;
	enum hap_number limit; /* 0: the limit is `most` */
	int64_t most;
	enum requests_count usual; /* a level below twice this is no problem; 0: any is */
	const char *around[2]; /* the text before and after the number */
	const char *past; /* the same for a summary, without the number */
	const char *why; /* why clients get no answer */
	const char *step; /* what follows from these counters alone, or NULL */
};

const struct served_way *requests_way_find(enum problem_code code); /* or NULL */
const struct served_way *requests_way_at(size_t index); /* NULL after the last one */

/* A frontend or backend with its readings. */
struct served_side {
	const struct cluster_proxy *proxy;
	size_t servers; /* of a backend: their rows come before it */
	const struct served_readings *readings; /* NULL: there are none */
	int64_t astray; /* requests_astray() of its HAProxy */
	const struct vec *episodes; /* struct episode; NULL: no running holter follows them */
};

/* NULL if the side has lost no request in this way, or is not followed. */
struct episode *requests_find_episode(const struct served_side *side, const struct served_way *way);

/* The growth of a way's counters from the first to the last reading. A TCP session is counted
 * before it fails, so `lost` can exceed `all`. */
struct served_loss requests_count_between(const struct served_way *way,
					  const struct served_side *side);

/* The loss in a way that is counted: since the last success if that is all requests, else in the
 * last minute or two. Episodes that are over do not count. */
struct served_loss requests_count_loss(const struct served_way *way,
				       const struct served_side *side);

/* When a loss stopped, even if requests now fail in another way; CLOCK_UNKNOWN: it may continue. */
int64_t requests_loss_stopped_ms(const struct served_way *way,
				 const struct served_readings *readings,
				 const struct served_loss *loss);

/* Whether requests are failing, waiting or slow, but too few so far to be sure: another reading will decide. */
bool requests_are_undecided(const struct served_side *side);

/* Notes whether the responses since the last reading were far slower than before. Call it before requests_add(). */
void requests_note_delay(struct served_readings *readings, const struct served_counts *now,
			 bool has_queue, bool comparable);

/* Adds the loss of clients of the same name in another HAProxy. */
void requests_loss_add(struct served_loss *loss, const struct served_loss *other);

/* SEVERITY_OK if the loss is small, or little more than usual. */
enum severity requests_loss_severity(const struct served_loss *loss);

/* For a way that one reading shows: the number that has reached its limit, or -1. */
int64_t requests_level(const struct served_way *way, const struct served_side *side);

/* The lowest rate that counts as being at this limit. HAProxy's rates are estimates, and are often
 * one short while clients wait. Below 10 per second, one is too large a share to allow. */
int64_t requests_saturated_rate(int64_t limit);

/* The recent results of the requests to a frontend or backend. */
struct requests_account {
	int64_t span_ms; /* -1: there are no two readings yet */
	int64_t all; /* requests; for TCP, sessions */
	int64_t refused; /* HAProxy gave them to no server */
	int64_t failed; /* by a server, or by HAProxy itself */
	int64_t cut; /* an answer began, and did not end */
	int64_t usual; /* the loss per 1000 requests before that */
	const char *why; /* for most of the lost ones; NULL: none was lost */
};

struct requests_account requests_account(const struct served_side *side);

/* How many of 1000 requests were answered completely, rounded, and 1000 only if all were; -1: there
 * were none, or that is unknown. */
int64_t requests_account_answered(const struct requests_account *account);

/* Requests that no rule gave to a backend, in all frontends of one HAProxy: their errors, less those of their backends and
 * of their own pages and rules. */
int64_t requests_astray(const struct served_side *sides, size_t count);

/* The mean time of a backend's responses between its first and last reading, if that is seconds; else -1. */
int64_t requests_slow_mean_ms(const struct served_side *side);
