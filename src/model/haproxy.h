/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What one HAProxy said: `show info` and `show stat` (or the CSV page). Versions from 1.4 on.
 * Columns are found by name; a number is -1 and a string NULL where the cell was empty or the
 * column is not there: "not applicable" is not 0. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "model/severity.h"

enum hap_type { HAP_FRONTEND = 0, HAP_BACKEND, HAP_SERVER, HAP_LISTENER, HAP_TYPE_COUNT };

/* Normalised states; the words of the status stay beside them. */
enum hap_state {
	HAP_STATE_UNKNOWN = 0,
	HAP_STATE_UP,
	HAP_STATE_DOWN,
	HAP_STATE_MAINT,
	HAP_STATE_DRAIN,
	HAP_STATE_NOLB,
	HAP_STATE_NO_CHECK,
	HAP_STATE_OPEN,
	HAP_STATE_FULL,
	HAP_STATE_PAUSED,
	HAP_STATE_STOPPED,
	HAP_STATE_WAITING,
	HAP_STATE_COUNT
};

/* The numbers of a row: X(enumerator, column of the CSV, name in JSON). */
#define HAP_NUMBERS(X) \
	X(HAP_QCUR, "qcur", "queue") \
	X(HAP_QMAX, "qmax", "queue_max") \
	X(HAP_QLIMIT, "qlimit", "queue_limit") \
	X(HAP_SCUR, "scur", "sessions") \
	X(HAP_SMAX, "smax", "sessions_max") \
	X(HAP_SLIM, "slim", "session_limit") \
	X(HAP_STOT, "stot", "sessions_total") \
	X(HAP_BIN, "bin", "bytes_in") \
	X(HAP_BOUT, "bout", "bytes_out") \
	X(HAP_DREQ, "dreq", "denied_requests") \
	X(HAP_DRESP, "dresp", "denied_responses") \
	X(HAP_EREQ, "ereq", "errors_request") \
	X(HAP_ECON, "econ", "errors_connection") \
	X(HAP_ERESP, "eresp", "errors_response") \
	X(HAP_WRETR, "wretr", "retries") \
	X(HAP_WREDIS, "wredis", "redispatches") \
	X(HAP_WEIGHT, "weight", "weight") \
	X(HAP_UWEIGHT, "uweight", "user_weight") \
	X(HAP_ACT, "act", "active_servers") \
	X(HAP_BCK, "bck", "backup_servers") \
	X(HAP_CHKFAIL, "chkfail", "check_failures") \
	X(HAP_CHKDOWN, "chkdown", "check_downs") \
	X(HAP_LASTCHG, "lastchg", "status_s") \
	X(HAP_DOWNTIME, "downtime", "downtime_s") \
	X(HAP_PID, "pid", "process") \
	X(HAP_IID, "iid", "proxy_id") \
	X(HAP_SID, "sid", "server_id") \
	X(HAP_THROTTLE, "throttle", "throttle") \
	X(HAP_LBTOT, "lbtot", "selected_total") \
	X(HAP_RATE, "rate", "rate") \
	X(HAP_RATE_LIM, "rate_lim", "rate_limit") \
	X(HAP_RATE_MAX, "rate_max", "rate_max") \
	X(HAP_CHECK_CODE, "check_code", "check_code") \
	X(HAP_CHECK_DURATION, "check_duration", "check_ms") \
	X(HAP_CHECK_RISE, "check_rise", "check_rise") \
	X(HAP_CHECK_FALL, "check_fall", "check_fall") \
	X(HAP_CHECK_HEALTH, "check_health", "check_health") \
	X(HAP_AGENT_CODE, "agent_code", "agent_code") \
	X(HAP_HRSP_1XX, "hrsp_1xx", "responses_1xx") \
	X(HAP_HRSP_2XX, "hrsp_2xx", "responses_2xx") \
	X(HAP_HRSP_3XX, "hrsp_3xx", "responses_3xx") \
	X(HAP_HRSP_4XX, "hrsp_4xx", "responses_4xx") \
	X(HAP_HRSP_5XX, "hrsp_5xx", "responses_5xx") \
	X(HAP_HRSP_OTHER, "hrsp_other", "responses_other") \
	X(HAP_REQ_RATE, "req_rate", "request_rate") \
	X(HAP_REQ_RATE_MAX, "req_rate_max", "request_rate_max") \
	X(HAP_REQ_TOT, "req_tot", "requests_total") \
	X(HAP_CLI_ABRT, "cli_abrt", "client_aborts") \
	X(HAP_SRV_ABRT, "srv_abrt", "server_aborts") \
	X(HAP_LASTSESS, "lastsess", "last_session_s") \
	X(HAP_QTIME, "qtime", "queue_ms") \
	X(HAP_CTIME, "ctime", "connect_ms") \
	X(HAP_RTIME, "rtime", "response_ms") \
	X(HAP_TTIME, "ttime", "total_ms") \
	X(HAP_CONN_RATE, "conn_rate", "connection_rate") \
	X(HAP_CONN_TOT, "conn_tot", "connections_total") \
	X(HAP_INTERCEPTED, "intercepted", "own_answers") \
	X(HAP_EINT, "eint", "errors_internal") \
	X(HAP_TLS_SESSIONS, "ssl_sess", "tls_sessions") \
	X(HAP_TLS_FAILURES, "ssl_failed_handshake", "tls_failures") \
	X(HAP_DCON, "dcon", "denied_connections") \
	X(HAP_DSES, "dses", "denied_sessions") \
	X(HAP_HTTP2_CONNECTIONS, "h2_goaway_resp", "errors_http2_connections") \
	X(HAP_HTTP2_REQUESTS, "h2_rst_stream_resp", "errors_http2_requests")

/* Rarely needed ones, which only hap_number() can read: X(enumerator, column). */
#define HAP_COUNTS(X) \
	X(HAP_COMP_IN, "comp_in") \
	X(HAP_COMP_OUT, "comp_out") \
	X(HAP_COMP_BYP, "comp_byp") \
	X(HAP_COMP_RSP, "comp_rsp") \
	X(HAP_AGENT_DURATION, "agent_duration") \
	X(HAP_CONN_RATE_MAX, "conn_rate_max") \
	X(HAP_WREW, "wrew") \
	X(HAP_CONNECT, "connect") \
	X(HAP_REUSE, "reuse") \
	X(HAP_CACHE_LOOKUPS, "cache_lookups") \
	X(HAP_CACHE_HITS, "cache_hits") \
	X(HAP_CACHE_HINT_HITS, "cache_hint_hits") \
	X(HAP_SRV_ICUR, "srv_icur") \
	X(HAP_SRC_ILIM, "src_ilim") \
	X(HAP_QTIME_MAX, "qtime_max") \
	X(HAP_CTIME_MAX, "ctime_max") \
	X(HAP_RTIME_MAX, "rtime_max") \
	X(HAP_TTIME_MAX, "ttime_max") \
	X(HAP_IDLE_CONN_CUR, "idle_conn_cur") \
	X(HAP_SAFE_CONN_CUR, "safe_conn_cur") \
	X(HAP_PRIV_IDLE_CUR, "priv_idle_cur") \
	X(HAP_USED_CONN_CUR, "used_conn_cur") \
	X(HAP_NEED_CONN_EST, "need_conn_est") \
	X(HAP_REQBIN, "reqbin") \
	X(HAP_REQBOUT, "reqbout") \
	X(HAP_RESBIN, "resbin") \
	X(HAP_RESBOUT, "resbout")

#define X(id, column, json) id,
#define Y(id, column)       id,
enum hap_number { HAP_NUMBERS(X) HAP_COUNTS(Y) HAP_ALL_COUNT };
#undef Y
#undef X

#define HAP_NUMBER_COUNT HAP_COMP_IN /* of those that are told everywhere */

/* A backend's rtime_max or ttime_max of at least this is read even without metrics. */
#define HAP_LONG_MS 2000

/* The texts of a row, the same way. */
#define HAP_TEXTS(X) \
	X(HAP_CHECK_STATUS, "check_status", "check_status") \
	X(HAP_LAST_CHK, "last_chk", "last_check") \
	X(HAP_CHECK_DESC, "check_desc", "check_desc") \
	X(HAP_AGENT_STATUS, "agent_status", "agent_status") \
	X(HAP_LAST_AGT, "last_agt", "last_agent") \
	X(HAP_TRACKED, "tracked", "tracked") \
	X(HAP_ADDR, "addr", "address") \
	X(HAP_COOKIE, "cookie", "cookie") \
	X(HAP_MODE, "mode", "mode") \
	X(HAP_ALGO, "algo", "algorithm")

#define X(id, column, json) id,
enum hap_text { HAP_TEXTS(X) HAP_TEXT_COUNT };
#undef X

struct hap_row {
	const char *proxy; /* pxname */
	const char *name; /* svname */
	const char *status; /* as written: "UP 1/3", "MAINT (via b/s)" */
	enum hap_type type;
	enum hap_state state;
	int8_t check_running; /* check_status began with "* ", which is taken away; what the last check
				* said is then of an earlier reading, or not known */
	const char *texts[HAP_TEXT_COUNT];
	int64_t numbers[HAP_NUMBER_COUNT];
	int64_t *counts; /* HAP_COUNTS, apart since nobody else needs them; NULL: none is told */
};

/* A row whose number of cells is not the header's, or that lacks a name or its state: shown, counted, used for nothing. */
struct hap_malformed {
	size_t line; /* of the answer, from 1 */
	const char *text; /* its start */
};

/* What only metrics tell of a process: X(enumerator, key of "show info"). */
#define HAP_PROCESS_NUMBERS(X) \
	X(HAP_PROCESS_HARD_MAXCONN, "Hard_maxconn") \
	X(HAP_PROCESS_MAXSOCK, "Maxsock") \
	X(HAP_PROCESS_ULIMIT_N, "Ulimit-n") \
	X(HAP_PROCESS_CUMCONNS, "CumConns") \
	X(HAP_PROCESS_CUMREQ, "CumReq") \
	X(HAP_PROCESS_MAXSSLCONNS, "MaxSslConns") \
	X(HAP_PROCESS_CURRSSLCONNS, "CurrSslConns") \
	X(HAP_PROCESS_CUMSSLCONNS, "CumSslConns") \
	X(HAP_PROCESS_MAXPIPES, "Maxpipes") \
	X(HAP_PROCESS_PIPESUSED, "PipesUsed") \
	X(HAP_PROCESS_PIPESFREE, "PipesFree") \
	X(HAP_PROCESS_CONNRATELIMIT, "ConnRateLimit") \
	X(HAP_PROCESS_MAXCONNRATE, "MaxConnRate") \
	X(HAP_PROCESS_SESSRATELIMIT, "SessRateLimit") \
	X(HAP_PROCESS_MAXSESSRATE, "MaxSessRate") \
	X(HAP_PROCESS_SSLRATE, "SslRate") \
	X(HAP_PROCESS_SSLRATELIMIT, "SslRateLimit") \
	X(HAP_PROCESS_MAXSSLRATE, "MaxSslRate") \
	X(HAP_PROCESS_SSLFRONTKEYS, "SslFrontendKeyRate") \
	X(HAP_PROCESS_MAXSSLFRONTKEYS, "SslFrontendMaxKeyRate") \
	X(HAP_PROCESS_SSLREUSE, "SslFrontendSessionReuse_pct") \
	X(HAP_PROCESS_SSLBACKKEYS, "SslBackendKeyRate") \
	X(HAP_PROCESS_MAXSSLBACKKEYS, "SslBackendMaxKeyRate") \
	X(HAP_PROCESS_SSLLOOKUPS, "SslCacheLookups") \
	X(HAP_PROCESS_SSLMISSES, "SslCacheMisses") \
	X(HAP_PROCESS_COMPIN, "CompressBpsIn") \
	X(HAP_PROCESS_COMPOUT, "CompressBpsOut") \
	X(HAP_PROCESS_COMPLIMIT, "CompressBpsRateLim") \
	X(HAP_PROCESS_ZLIB, "ZlibMemUsage") \
	X(HAP_PROCESS_MAXZLIB, "MaxZlibMemUsage") \
	X(HAP_PROCESS_TASKS, "Tasks") \
	X(HAP_PROCESS_RUN_QUEUE, "Run_queue") \
	X(HAP_PROCESS_JOBS, "Jobs") \
	X(HAP_PROCESS_UNSTOPPABLE, "Unstoppable Jobs") \
	X(HAP_PROCESS_LISTENERS, "Listeners") \
	X(HAP_PROCESS_ACTIVEPEERS, "ActivePeers") \
	X(HAP_PROCESS_CONNECTEDPEERS, "ConnectedPeers") \
	X(HAP_PROCESS_DROPPEDLOGS, "DroppedLogs") \
	X(HAP_PROCESS_BUSYPOLLING, "BusyPolling") \
	X(HAP_PROCESS_FAILEDRESOLUTIONS, "FailedResolutions") \
	X(HAP_PROCESS_BYTESOUT, "TotalBytesOut") \
	X(HAP_PROCESS_SPLICED, "TotalSplicedBytesOut") \
	X(HAP_PROCESS_BYTESOUTRATE, "BytesOutRate") \
	X(HAP_PROCESS_CUMRECVLOGS, "CumRecvLogs") \
	X(HAP_PROCESS_POOLFAILED, "PoolFailed") \
	X(HAP_PROCESS_MEMMAX, "Memmax_bytes") \
	X(HAP_PROCESS_POOLALLOC, "PoolAlloc_bytes") \
	X(HAP_PROCESS_POOLUSED, "PoolUsed_bytes") \
	X(HAP_PROCESS_WARNINGS, "TotalWarnings") \
	X(HAP_PROCESS_PATTERNSADDED, "PatternsAdded") \
	X(HAP_PROCESS_PATTERNSFREED, "PatternsFreed") \
	X(HAP_PROCESS_THREADGROUPS, "NbThreadGroups") \
	X(HAP_PROCESS_MAXCONN_REACHED, "MaxconnReached")

#define X(id, key) id,
enum hap_process_number { HAP_PROCESS_NUMBERS(X) HAP_PROCESS_COUNT };
#undef X

struct hap_info {
	const char *version;
	const char *node;
	const char *description;
	int64_t pid;
	int64_t process_num;
	int64_t processes; /* nbproc, up to 2.4: each has counters and states of its own */
	int64_t uptime_s;
	int64_t start_time_s;
	int64_t max_connections;
	int64_t connections;
	int64_t connection_rate;
	int64_t session_rate;
	int64_t idle_percent;
	int64_t threads;
	int64_t stopping;
	int64_t numbers[HAP_PROCESS_COUNT];
};

struct haproxy {
	const struct hap_info *info; /* NULL: HTTP, a file without it */
	const struct hap_row *rows; /* in the order of the answer */
	size_t row_count;
	uint64_t idle_key; /* of the servers that are out of use or down, and how; 0: none is */
	const struct hap_malformed *malformed;
	size_t malformed_count;
	bool is_level_user; /* its socket withholds addresses from the statistics, and so refuses all changes */
};

/* The most sessions that a row takes, or -1. A backend has no limit: its slim is fullconn, which refuses nobody. */
int64_t haproxy_session_limit(const struct hap_row *row);

/* Whether the sessions are at nine tenths of that limit. */
bool hap_is_near_limit(const struct hap_row *row);

/* Whether a server waits for an address that its name has not: a slot of "server-template" that is free, mostly. */
bool hap_has_no_address(const struct hap_row *row);

/* Whether use_backend and default_backend skip a backend: "UP (UNPUB)", from 3.4 on. */
bool haproxy_is_unpublished(const struct hap_row *row);

/* Whether a process has begun to stop, or has stopped a frontend, since the poll `before`, which
 * may be NULL. A reload looks like that to a connection that the old process has accepted. */
bool haproxy_has_begun_to_stop(const struct haproxy *haproxy, const struct haproxy *before);

/* Whether the process takes no more connections; NULL does not tell. */
bool hap_is_full(const struct hap_info *info);

/* Whether a frontend or listener has reached its session limit. */
bool haproxy_is_at_limit(const struct hap_row *row);

/* Finds the rows of one reading in another, which mostly has them in the same order. Begin with `rows` and `count`, the rest zeroed. */
struct hap_finder {
	const struct hap_row *rows;
	size_t count;
	size_t next; /* is behind the last one that was found */
	struct map indexes; /* by what names a row; made when one is not the next */
	struct arena *arena; /* has these names */
};

/* The row of the same thing, or NULL. */
const struct hap_row *hap_find(struct hap_finder *finder, const struct hap_row *row);
void hap_finder_done(struct hap_finder *finder);

/* Whether this is the name of a server's row: "web/node1". */
bool hap_is_called(const struct hap_row *row, const char *name);

static inline bool haproxy_is_maint_or_drain(const struct hap_row *row)
{
	return row->state == HAP_STATE_MAINT || row->state == HAP_STATE_DRAIN;
}

/* Whether a server is up (or nobody checks it) and has a weight: of weight 0 it gets only clients that are bound to it. */
static inline bool hap_gets_clients(const struct hap_row *row)
{
	return (row->state == HAP_STATE_UP || row->state == HAP_STATE_NO_CHECK) &&
	       row->numbers[HAP_WEIGHT] != 0;
}

/* The answers by HTTP that a row has given, whatever they say. */
static inline int64_t hap_answered(const struct hap_row *row)
{
	int64_t answered = 0;
	for (int i = HAP_HRSP_1XX; i <= HAP_HRSP_5XX; i++)
		answered += row->numbers[i] > 0 ? row->numbers[i] : 0;
	return answered;
}

/* Requests that a server refused or did not answer. HAProxy answers them itself with a 5xx, which it counts for the backend alone. Many
 * servers end a connection with a reset behind a good answer, which is an error and an abort for HAProxy. */
static inline int64_t hap_unanswered(const struct hap_row *row)
{
	int64_t aborts = row->numbers[HAP_SRV_ABRT] > 0 ? row->numbers[HAP_SRV_ABRT] : 0;
	int64_t errors = row->numbers[HAP_ERESP] > aborts ? row->numbers[HAP_ERESP] - aborts : 0;
	return errors + (row->numbers[HAP_ECON] > 0 ? row->numbers[HAP_ECON] : 0);
}

/* Whether a server gets requests only where no other server of its backend does. */
static inline bool hap_is_backup(const struct hap_row *row)
{
	return row->type == HAP_SERVER && row->numbers[HAP_BCK] == 1;
}

/* Whether a server has a part of its weight only, since it came up a short time ago (slowstart). */
bool hap_is_starting_slowly(const struct hap_row *row);

/* Whether a server has been up and then failed. One that never passed goes down at its first
 * failed check, and others take several. */
static inline bool haproxy_has_fallen(const struct hap_row *row)
{
	return row->numbers[HAP_CHKFAIL] > row->numbers[HAP_CHKDOWN];
}

/* Whether its last checks say the other thing than its state: "UP 2/5", "DOWN 1/2". */
bool hap_is_turning(const struct hap_row *row);

/* How a row stands. A server that is up and whose checks fail is about to go down. */
enum mark hap_mark(const struct hap_row *row);

/* Whether there is more to say of a row than that it is up. */
bool hap_is_odd(const struct hap_row *row);

const char *hap_type_name(enum hap_type type);
const char *hap_state_name(enum hap_state state); /* the JSON word: "up", "no_check" … */

/* Any number of a row; -1: not told. */
static inline int64_t hap_number(const struct hap_row *row, enum hap_number number)
{
	return number < HAP_NUMBER_COUNT ? row->numbers[number]
	       : row->counts == NULL     ? -1
					 : row->counts[number - HAP_NUMBER_COUNT];
}

/* Names of a number or text: the column of the CSV, the key in JSON. */
const char *hap_number_column(enum hap_number number);
const char *hap_number_json(enum hap_number number);
const char *hap_text_column(enum hap_text text);
const char *hap_text_json(enum hap_text text);
