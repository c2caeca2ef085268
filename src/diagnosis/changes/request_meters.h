/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Request meters feed HAProxy's rows to the series of their names
 * (diagnosis/requests/request_series.h), and end an alarm early if the servers show that its cause
 * is gone. */

#pragma once

#include "diagnosis/changes/diversions.h"
#include "diagnosis/requests/logged_errors.h"
#include "diagnosis/requests/lulls.h"
#include "diagnosis/requests/request_series.h"
#include "model/trend.h"

struct history;
struct history_row;

/* Beyond this many meters, those seen longest ago are dropped, but none that HAProxy still has. */
#define REQUEST_METERS_MAX 4096

/* Failed requests, across reloads. */
struct request_meter_tally {
	int64_t total; /* since holter's start */
	int64_t recent; /* of those, the ones beyond the usual since the last long pause */
};

/* What the latest requests suggest, before a detector has enough of them. A time is 0 for never. */
struct request_meter_signs {
	int64_t read_ms; /* of the last round */
	int64_t served_ms; /* of the last round with a success */
	int64_t failed_ms; /* of the last one with an unusual share of failures */
	int64_t reloaded_ms; /* of the first poll after a reload or holter's start */
	struct lulls lulls;
	bool is_waiting; /* a server has responded to none of its latest HTTP requests */
	bool may_be_cut_off; /* it has had no request, while a frontend has begun to refuse all */
};

/* Measures the requests of a frontend or backend in all HAProxys. An error page fails all of its
 * requests, so it is judged by its share of each frontend's. Those strays have a meter of their
 * own, named "FRONTEND/BACKEND". */
struct request_meter {
	char *key; /* "TYPE:NAME" */
	const char *name; /* within the key */
	int64_t seen_ms; /* of its last round; 0: it has had none */
	struct request_meter_signs signs;
	uint64_t turn; /* the last observation that had it */
	uint64_t awaited_turn; /* the last one in which a busy HAProxy was still to be read */
	uint64_t rounds;
	int64_t round_ms; /* of the latest reading in `round`; 0: it is empty */
	struct request_increase round;
	struct request_sum ended; /* in `round`: a request that hangs counts once, by its outcome */
	double cached; /* hits in frontends' caches that are not in `ended` yet */
	uint64_t carrier; /* a hash of the HAProxy that had most of the last requests */
	uint64_t witness; /* a hash of the HAProxy that had the last failure */
	bool has_failed; /* in the last round */
	bool is_hanging; /* likewise */
	int64_t failed; /* as in struct request_meter_tally */
	int64_t diverted; /* more of them, which never reached it */
	int64_t offered; /* of a sink: the failures of its outage that services could count */
	struct diversion_lull lull;
	struct diversion_exit exit;
	int64_t successes; /* of a frontend: its 2xx and 3xx responses */
	int64_t errors; /* of a frontend: its 5xx in the last round */
	bool answers_itself; /* a frontend's successes are its own, as with a monitor-uri */
	double recent;
	int64_t clean_ms;
	struct request_series series;
	struct trend_log log; /* of a backend */
	struct trend_counts timing; /* the response times in `round`, and its longest increase */
	struct request_sum
		relayed; /* a frontend's requests and backend errors; of strays: judged */
	int64_t usual_failed; /* of strays: `failed` of the frontend's default backend, as judged */
	const char *error_page; /* of strays: the end of `name`; else NULL */
};

/* Either function may be NULL. */
struct request_meter_tap {
	void (*round)(void *user, const struct request_meter *meter); /* after it has been judged */
	void (*drop)(void *user, const struct request_meter *meter); /* see REQUEST_METERS_MAX */
	void *user;
};

/* A reading of HAProxy's moving average of response times. */
struct request_meter_mean {
	int64_t ms;
	int64_t requests; /* its counter at that time */
};

/* One HAProxy's part in a meter. Zero-initialize it. */
struct request_meter_part {
	struct request_meter *whole; /* NULL: not read yet */
	uint64_t next_round; /* the first to which it has not added */
	int64_t due_ms; /* a round waits for it until then */
	enum severity level; /* of the meter, when this part last followed it */
	struct request_backlog backlog;
	struct request_meter_mean means[2]; /* the older one first */
	int64_t cache_hits; /* a frontend's counter at the last poll */
	int64_t refill_ms; /* for which new TCP sessions may be those of pools that reconnect */
};

/* A server in one HAProxy. Zero-initialize it. */
struct request_meter_server {
	int64_t failures; /* HAProxy's counters at the last poll */
	int64_t lost; /* `failures` without retries and client aborts */
	int64_t served;
	int64_t begun;
	double failure_score; /* its failures, of which older ones weigh less */
	double losses; /* likewise, of `lost` */
	bool is_read;
	bool has_left; /* the rotation since its last failure, if only for a restart */
	bool is_cleared; /* its failures so far belong to an alarm that is over */
	bool keeps_up; /* in the last poll, it served as many requests as it got */
	struct logged_errors logged;
	struct share_detector *detector; /* NULL until it loses a request */
};

/* A new reading of one HAProxy. */
struct request_meter_reading {
	bool is_comparable; /* its counters continue the last ones */
	bool is_reloaded;
	bool is_file;
	bool has_loaded; /* its frontends have more sessions than its process has accepted */
	int64_t interval_ms; /* of its polls; 0: unknown */
	int64_t uptime_ms; /* negative: unknown */
	int64_t accepted; /* see requests_are_own() */
	int64_t astray; /* see request_series_count() */
	int64_t unrelayed; /* the 5xx of its frontends that no backend has counted */
	int64_t paged; /* the 5xx of its backends that do nothing but return one */
};

/* The meter of a name, or NULL. */
struct request_meter *request_meters_find(const struct history *history, enum hap_type type,
					  const char *name);

/* The meter of a name, which is added if it is missing. */
struct request_meter *request_meters_get(struct history *history, enum hap_type type,
					 const char *name);

/* The steps of an observation, in order. Each is done for all frontends and backends, by their
 * index in cluster.proxies, before the next. `reading` is NULL if there is no new one. */
void request_meters_add(struct history *history, const struct cluster *cluster, size_t index,
			const struct request_meter_reading *reading);
void request_meters_judge(struct history *history, const struct cluster *cluster, size_t index);
void request_meters_judge_strays(struct history *history, const struct cluster *cluster);
void request_meters_sweep(struct history *history);

/* The worst series of an error page's strays; NULL if no frontend can lead to it. */
const struct request_series *request_meters_find_strays(const struct history *history,
							const char *backend);

/* `history` may be NULL; the result never is. */
const struct request_meter_signs *request_meters_find_signs(const struct history *history,
							    const char *backend);

/* The failed requests of a backend in all HAProxys. `history` may be NULL. */
struct request_meter_tally request_meters_count_failed(const struct history *history,
						       const char *backend);
