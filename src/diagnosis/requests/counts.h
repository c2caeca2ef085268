/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The counters of a HAProxy frontend or backend since its process began, with the sums of its servers. Two readings of one
 * process show what clients got in between (diagnosis/requests/lost_requests.h). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/param.h>

#include "model/cluster.h"
#include "model/severity.h"

/* X(enumerator, whose, column). Files keep this order: add new ones at the end. */
#define SERVED_COUNTS(X) \
	X(SERVED_REQUESTS, OWN, HAP_REQ_TOT) /* for TCP: sessions */ \
	X(SERVED_ERRORS, OWN, HAP_HRSP_5XX) \
	X(SERVED_DENIED, OWN, HAP_DREQ) \
	X(SERVED_WITHHELD, OWN, HAP_DRESP) \
	X(SERVED_UNCONNECTED, OWN, HAP_ECON) \
	X(SERVED_UNANSWERED, OWN, HAP_ERESP) \
	X(SERVED_CUT, OWN, HAP_SRV_ABRT) \
	X(SERVED_LEFT, OWN, HAP_CLI_ABRT) \
	X(SERVED_OWN_PAGES, OWN, HAP_INTERCEPTED) \
	X(SERVED_INTERNAL, OWN, HAP_EINT) \
	X(SERVED_SESSIONS_PEAK, OWN, HAP_SMAX) \
	X(SERVED_RATE_PEAK, OWN, HAP_RATE_MAX) \
	X(SERVED_SERVERS_ERRORS, SERVERS, HAP_HRSP_5XX) \
	X(SERVED_SERVERS_UNCONNECTED, SERVERS, HAP_ECON) \
	X(SERVED_SERVERS_LEFT, SERVERS, HAP_CLI_ABRT) \
	X(SERVED_QUEUES_FULL, FULL_SERVERS, HAP_ECON) /* refused, since maxqueue others waited */ \
	X(SERVED_SILENT, SILENT_SERVERS, HAP_STOT) /* TCP sessions that ended unanswered */ \
	X(SERVED_TLS, OWN, HAP_TLS_SESSIONS) \
	X(SERVED_TLS_FAILED, OWN, HAP_TLS_FAILURES) \
	X(SERVED_USUAL_MS, OWN, \
	  HAP_RTIME) /* requests_add() makes it the mean of a day; -1: not known */ \
	X(SERVED_BEGUN, OWN, HAP_STOT) /* also those that have no answer yet */ \
	X(SERVED_OPEN, OWN, HAP_SCUR) \
	X(SERVED_BYTES_IN, OWN, HAP_BIN) /* of those that have ended */ \
	X(SERVED_BYTES_OUT, OWN, HAP_BOUT) \
	X(SERVED_GOOD, OWN, HAP_HRSP_2XX) \
	X(SERVED_USUAL_GOOD, OWN, \
	  HAP_HRSP_2XX) /* requests_add() makes it the mean of an hour, per 1000 s */ \
	X(SERVED_BLAMED, OWN, HAP_HRSP_4XX) \
	X(SERVED_BROKEN, OWN, HAP_EREQ) \
	X(SERVED_RETRIED, OWN, HAP_WRETR) \
	X(SERVED_ANSWERED, SERVERS, HAP_REQ_TOT) /* HTTP: whose answers have begun */ \
	X(SERVED_REDIRECTED, OWN, HAP_HRSP_3XX) \
	/* From here on they are not among the requests. */ \
	X(SERVED_TURNED_AWAY, OWN, HAP_DCON) /* connections, by a rule */ \
	X(SERVED_TURNED_AWAY_LATER, OWN, HAP_DSES) /* the same after the handshake */ \
	X(SERVED_HTTP2_CONNECTIONS, OWN, HAP_HTTP2_CONNECTIONS) \
	X(SERVED_HTTP2_REQUESTS, OWN, HAP_HTTP2_REQUESTS) \
	X(SERVED_MEAN_MS, OWN, HAP_RTIME) /* as HAProxy reports it */ \
	X(SERVED_DROPPED, OWN, HAP_CONN_TOT) /* requests_count() leaves those that vanished */ \
	X(SERVED_CONNECT_MS, OWN, HAP_CTIME) \
	X(SERVED_QUICKEST_MS, OWN, HAP_RTIME) /* requests_add() keeps the lowest; -1: unknown */ \
	X(SERVED_SESSION_MS, OWN, HAP_TTIME) \
	X(SERVED_UPGRADED, SERVERS, HAP_HRSP_1XX) /* when they begin; also "100 Continue" */ \
	X(SERVED_UPGRADES_ENDED, OWN, HAP_HRSP_1XX) \
	X(SERVED_SERVERS_BEGUN, SERVERS, HAP_STOT)

#define X(id, whose, column) id,
enum requests_count { SERVED_COUNTS(X) SERVED_COUNT };
#undef X

/* Whether as many requests have waited for a server as its maxqueue allows: HAProxy itself refuses the others, not the
 * server. */
static inline bool requests_queue_was_full(const struct hap_row *server)
{
	return server->numbers[HAP_QLIMIT] > 0 &&
	       server->numbers[HAP_QMAX] >= server->numbers[HAP_QLIMIT];
}

struct served_counts {
	int64_t ms; /* wall clock; -1: never read */
	int64_t of[SERVED_COUNT]; /* -1: not counted */
};

/* The number of a backend's servers: their rows come directly before its own. `in_front`: the rows of the same HAProxy
 * before this one. */
size_t requests_count_servers(const struct cluster_proxy *proxy, size_t in_front);

struct served_counts requests_count(const struct cluster_proxy *proxy, size_t in_front, int64_t ms);

/* More requests than a HAProxy can have had. */
#define SERVED_MOST ((int64_t)100000000000000)

static inline int64_t requests_clamp(int64_t count)
{
	return MIN(MAX(count, 0), SERVED_MOST);
}

/* Bounds counts that somebody may have made up, so that sums and shares of them do not overflow. */
void requests_bound(struct served_counts *counts);

/* A shorter pause can have its reasons, such as a collection of garbage. */
#define SERVED_PAUSE_MS 5000

/* An older reading is from another time of the day. */
#define SERVED_OLD_MS ((int64_t)900000)

/* The shortest request over TCP is PostgreSQL's for TLS. A goodbye, such as MySQL's, is shorter. */
#define SERVED_QUESTION_BYTES 8

struct served_loss {
	int64_t lost; /* 0: nothing */
	int64_t all; /* requests; for TCP, sessions */
	int64_t span_ms;
	int64_t usual; /* the loss per 1000 requests before that */
	bool is_total; /* no request has succeeded in this time */
	enum severity level; /* by the verdict of its series; SEVERITY_OK: it has none */
};

/* The responses since they became far slower than before. */
struct served_delay {
	int64_t requests; /* 0: they are not */
	int64_t ms; /* the mean of the last ones */
	int64_t before_ms; /* 0: unknown */
	int64_t span_ms;
};

/* A shorter response time is never a delay. */
#define SERVED_DELAY_MS 2000

/* What this run has seen of a TCP service's responses. */
enum served_output {
	SERVED_OUTPUT_UNSEEN,
	SERVED_OUTPUT_DOUBTED, /* still unseen, although sessions have lasted for seconds and ended */
	SERVED_OUTPUT_SEEN,
};

/* Readings of one row. The detectors get the increase from `previous` to `last`. Tables and metrics
 * show rates, which they take from `first`. */
struct served_readings {
	struct served_counts first; /* one or two minutes old */
	struct served_counts next; /* becomes the first when a minute has passed */
	struct served_counts previous; /* all zero, and never read, if it is not comparable */
	struct served_counts last;
	struct served_counts changed; /* when the level of its series last did */
	struct served_loss silent; /* the requests that wait for servers which are silent */
	int64_t joining; /* those that wait for the other servers, while none of them responds */
	uint32_t quiet_ms[SERVED_COUNT]; /* since each counter last changed */
	/* The last reading with new successful responses. */
	struct served_counts success;
	int64_t success_rate; /* until then, per 1000 s; -1: not known */
	bool never_succeeded; /* `success` is the start of the process */
	bool is_stalled; /* a server keeps taking requests, and has not responded for a while */
	bool is_waiting; /* a server has responded to none of its latest requests, however few */
	bool was_sending; /* bytes went out between two of the latest readings in quick succession */
	bool is_timing_out; /* since the last byte out, TCP sessions have waited in vain and ended */
	enum served_output output;
	int64_t timeouts; /* TCP sessions that have left a hang since the previous reading */
	int64_t quick_connects; /* since the last poll at which connecting was slow */
	int64_t quick_responses; /* likewise */
	int64_t unqueued; /* requests since the last poll that saw a queue */
};

/* The last moment at which a server answered well, or had nothing to answer. */
struct served_silence {
	int64_t ms; /* -1: never read */
	int64_t begun; /* requests until then */
	int64_t answered; /* of them, those that had got the begin of an answer; for TCP, ended sessions */
	int64_t all; /* requests to its backend until then */
};

struct served_readings requests_readings_none(void);

/* The usual time of an answer, by a first reading; -1: there were too few. */
int64_t requests_first_usual(const struct served_counts *counts);

/* Whether responses have taken about this long in every reading, and clients wait for them. */
bool requests_were_always_slow(const struct served_counts *counts);

/* Adds a reading. `comparable`: it is of the same process as the last one. */
void requests_add(struct served_readings *readings, const struct served_counts *now,
		  bool comparable);

/* Call it after the first reading of a process. If that is young and has had no success yet, its outage is counted from its start. */
void requests_note_start(struct served_readings *readings, int64_t uptime_ms);

/* Whether HTTP requests have succeeded in the last seconds, with no failure then or since. `readings` may be NULL. */
bool requests_are_succeeding(const struct served_readings *readings);

/* Whether a new process may have carried on a row's counters, as with a `stats-file`: none is lower. */
bool requests_are_continued(const struct served_counts *before, const struct served_counts *now);

/* Whether a process can have counted all of this itself. `accepted`: its own connections or
 * requests, whichever are more, which no `stats-file` keeps; 0: unknown. */
bool requests_are_own(const struct served_counts *counts, int64_t accepted, int64_t uptime_ms);

/* Makes HAProxy's start the first reading, for a saved answer that nothing follows. */
void requests_count_from_start(struct served_readings *readings, int64_t uptime_ms);

/* The time between the first and the last reading; -1: there are no two. */
int64_t requests_span_ms(const struct served_readings *readings);

/* The increase of a counter; 0 if it is not counted, or has restarted. */
static inline int64_t requests_increase(const struct served_counts *before,
					const struct served_counts *now, enum requests_count count)
{
	const int64_t from = before->of[count];
	return from < 0 || now->of[count] < from ? 0 : now->of[count] - from;
}

/* The same from the first to the last reading. */
int64_t requests_more(const struct served_readings *readings, enum requests_count count);

/* How many requests had got the begin of an answer; for TCP, how many sessions had ended. */
int64_t requests_count_answered(const struct served_counts *counts);

/* Adds a reading of a server to the last one of its backend. */
void requests_add_server(struct served_readings *backend, struct served_silence *silence,
			 const struct hap_row *server, bool comparable);

/* The mean of the requests between two readings of one of HAProxy's averages; -1: there were none. */
int64_t requests_recent_mean(int64_t mean_before, int64_t requests_before, int64_t mean,
			     int64_t requests);
int64_t requests_response_ms(const struct served_counts *before, const struct served_counts *now);
