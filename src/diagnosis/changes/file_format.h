/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The format that file_save.c and file_read.c share. The history file has for each cluster a line
 * "holter-history 1 NAME", lines of fields with a tab between them, the first being the kind of the
 * line, and a line "end COUNT" with their number. Characters that would end a field are written as
 * %XX. Lines of unknown kinds are from a later version, and are kept unchanged. */

#pragma once

#include "base/attr.h"
#include "diagnosis/changes/history.h"

#define TITLE   "holter-history"
#define VERSION "1"

/* Prefix of the key of a finding that was only held back: a program that does not know the prefix reads a problem that
 * is over. */
#define HELD "held:"

/* A state and its word. Version 0.1.0 wrote its index in this table instead, so the order must never change. */
struct word {
	const char *word;
	int value;
};

static const struct word types[] = {
	{ "frontend", HAP_FRONTEND },
	{ "backend", HAP_BACKEND },
	{ "server", HAP_SERVER },
	{ "listener", HAP_LISTENER },
};
_Static_assert(ARRAY_SIZE(types) == HAP_TYPE_COUNT, "each type has its word");

static const struct word states[] = {
	{ "unknown", HAP_STATE_UNKNOWN },   { "up", HAP_STATE_UP },
	{ "down", HAP_STATE_DOWN },         { "maint", HAP_STATE_MAINT },
	{ "drain", HAP_STATE_DRAIN },       { "nolb", HAP_STATE_NOLB },
	{ "no-check", HAP_STATE_NO_CHECK }, { "open", HAP_STATE_OPEN },
	{ "full", HAP_STATE_FULL },         { "paused", HAP_STATE_PAUSED },
	{ "stopped", HAP_STATE_STOPPED },   { "waiting", HAP_STATE_WAITING },
};
_Static_assert(ARRAY_SIZE(states) == HAP_STATE_COUNT, "each state has its word");

static const struct word lefts[] = {
	{ "unseen", HISTORY_UNSEEN },
	{ "here", HISTORY_HERE },
	{ "stopped", HISTORY_STOPPED },
	{ "lost", HISTORY_LOST },
	{ "without-pacemaker", HISTORY_WITHOUT_PACEMAKER },
};
_Static_assert(ARRAY_SIZE(lefts) == HISTORY_LEFT_COUNT, "each way to leave has its word");

static const struct word levels[] = {
	{ "ok", SEVERITY_OK },
	{ "info", SEVERITY_INFO },
	{ "warning", SEVERITY_WARNING },
	{ "critical", SEVERITY_CRITICAL },
};

/* The numbers of each kind of line, as members of `item`: PUT writes them, and SET gives them the numbers that were read from `n` on. */
#define SEEN(X)       X(observed_ms) X(judged_ms)
#define CLOCKS(X)     X(boot) X(uptime_ms) X(wall_ms)
#define FAILS(X)      X(first) X(count) X(begun_ms) X(last_ms)
#define INSTANCE(X)   X(pid) X(uptime_s) X(confirmed_ms) X(reloaded_ms) X(process)
#define TALLY(X, of)  X(of.count) X(of.grown_ms)
#define TALLIES(X)    TALLY(X, full) TALLY(X, unresolved)
#define PERIOD(X, of) X(of.from_ms) X(of.to_ms)
#define STRAIN(X)     TALLY(X, memory) PERIOD(X, busy) PERIOD(X, apart)
#define COUNTERS(X)   X(read_ms) X(sessions_total) X(bytes_in) X(bytes_out) X(check_downs)
#define ROW(X)        COUNTERS(X) X(queue) X(queue_rising) X(drain_lost_ms)
#define DRAINED(X)    X(drained_ms) X(readied_ms)
#define TRAIL(X)      X(trail.failures) X(trail.lost) X(trail.served)
#define METER(X)      X(seen_ms) X(series.alarm_ms) X(series.response_ms) X(series.was_brief)
#define RECORD(X)     X(is_total) X(past_age_ms) X(idle_ms) X(recent.good) X(recent.ms)
#define SILENCE(X)    X(silence.ms) X(silence.begun) X(silence.answered) X(silence.all)

#define PEER_BAD(X)        X(last.bad[0]) X(last.bad[1]) X(last.bad[2]) X(last.bad[3])
#define PEER_TIMES(X)      X(last.mean_ms) X(slow_ms)
#define PEER(X)            X(last.requests) PEER_BAD(X) PEER_TIMES(X) X(last.bytes_in) X(last.bytes_out)
#define DELAY(X)           X(requests) X(ms) X(before_ms) X(span_ms)
#define SESSION_SUM(X, of) X(of.open_ms) X(of.ended) X(of.ms)
#define SESSIONS(X)        SESSION_SUM(X, usual) SESSION_SUM(X, recent) X(changed_ms)
#define PEER_NUMBERS       25
