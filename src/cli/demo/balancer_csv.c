/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What HAProxy 2.6 answers to "show info;show stat". */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/bytes.h"
#include "cli/demo/balancer.h"

#define F 1 /* rows in which HAProxy 2.6 fills a column: frontends */
#define B 2 /* backends */
#define S 4 /* servers */
#define H 8 /* only in mode http */

/* The columns of HAProxy 2.6.12 as Debian builds it, in its order, and where it fills them: X(symbol, name,
 * rows). Observed on such a HAProxy with the listeners of balancer.c. */
#define COLUMNS(X) \
	X(PXNAME, "pxname", F | B | S) \
	X(SVNAME, "svname", F | B | S) \
	X(QCUR, "qcur", B | S) \
	X(QMAX, "qmax", B | S) \
	X(SCUR, "scur", F | B | S) \
	X(SMAX, "smax", F | B | S) \
	X(SLIM, "slim", F | B) \
	X(STOT, "stot", F | B | S) \
	X(BIN, "bin", F | B | S) \
	X(BOUT, "bout", F | B | S) \
	X(DREQ, "dreq", F | B) \
	X(DRESP, "dresp", F | B | S) \
	X(EREQ, "ereq", F) \
	X(ECON, "econ", B | S) \
	X(ERESP, "eresp", B | S) \
	X(WRETR, "wretr", B | S) \
	X(WREDIS, "wredis", B | S) \
	X(STATUS, "status", F | B | S) \
	X(WEIGHT, "weight", B | S) \
	X(ACT, "act", B | S) \
	X(BCK, "bck", B | S) \
	X(CHKFAIL, "chkfail", S) \
	X(CHKDOWN, "chkdown", B | S) \
	X(LASTCHG, "lastchg", B | S) \
	X(DOWNTIME, "downtime", B | S) \
	X(QLIMIT, "qlimit", 0) \
	X(PID, "pid", F | B | S) \
	X(IID, "iid", F | B | S) \
	X(SID, "sid", F | B | S) \
	X(THROTTLE, "throttle", 0) \
	X(LBTOT, "lbtot", B | S) \
	X(TRACKED, "tracked", 0) \
	X(TYPE, "type", F | B | S) \
	X(RATE, "rate", F | B | S) \
	X(RATE_LIM, "rate_lim", F) \
	X(RATE_MAX, "rate_max", F | B | S) \
	X(CHECK_STATUS, "check_status", S) \
	X(CHECK_CODE, "check_code", 0) \
	X(CHECK_DURATION, "check_duration", S) \
	X(HRSP_1XX, "hrsp_1xx", F | B | S | H) \
	X(HRSP_2XX, "hrsp_2xx", F | B | S | H) \
	X(HRSP_3XX, "hrsp_3xx", F | B | S | H) \
	X(HRSP_4XX, "hrsp_4xx", F | B | S | H) \
	X(HRSP_5XX, "hrsp_5xx", F | B | S | H) \
	X(HRSP_OTHER, "hrsp_other", F | B | S | H) \
	X(HANAFAIL, "hanafail", 0) \
	X(REQ_RATE, "req_rate", F) \
	X(REQ_RATE_MAX, "req_rate_max", F) \
	X(REQ_TOT, "req_tot", F | B | S) /* tcp: frontends only */ \
	X(CLI_ABRT, "cli_abrt", B | S) \
	X(SRV_ABRT, "srv_abrt", B | S) \
	X(COMP_IN, "comp_in", F | B) \
	X(COMP_OUT, "comp_out", F | B) \
	X(COMP_BYP, "comp_byp", F | B) \
	X(COMP_RSP, "comp_rsp", F | B) \
	X(LASTSESS, "lastsess", B | S) \
	X(LAST_CHK, "last_chk", S) \
	X(LAST_AGT, "last_agt", 0) \
	X(QTIME, "qtime", B | S) \
	X(CTIME, "ctime", B | S) \
	X(RTIME, "rtime", B | S) \
	X(TTIME, "ttime", B | S) \
	X(AGENT_STATUS, "agent_status", 0) \
	X(AGENT_CODE, "agent_code", 0) \
	X(AGENT_DURATION, "agent_duration", 0) \
	X(CHECK_DESC, "check_desc", S) \
	X(AGENT_DESC, "agent_desc", 0) \
	X(CHECK_RISE, "check_rise", S) \
	X(CHECK_FALL, "check_fall", S) \
	X(CHECK_HEALTH, "check_health", S) \
	X(AGENT_RISE, "agent_rise", 0) \
	X(AGENT_FALL, "agent_fall", 0) \
	X(AGENT_HEALTH, "agent_health", 0) \
	X(ADDR, "addr", S) \
	X(COOKIE, "cookie", 0) \
	X(MODE, "mode", F | B | S) \
	X(ALGO, "algo", B) \
	X(CONN_RATE, "conn_rate", F) \
	X(CONN_RATE_MAX, "conn_rate_max", F) \
	X(CONN_TOT, "conn_tot", F) \
	X(INTERCEPTED, "intercepted", F | H) \
	X(DCON, "dcon", F) \
	X(DSES, "dses", F) \
	X(WREW, "wrew", F | B | S) \
	X(CONNECT, "connect", B | S) \
	X(REUSE, "reuse", B | S) \
	X(CACHE_LOOKUPS, "cache_lookups", F | B | H) \
	X(CACHE_HITS, "cache_hits", F | B | H) \
	X(SRV_ICUR, "srv_icur", S) \
	X(SRC_ILIM, "src_ilim", 0) \
	X(QTIME_MAX, "qtime_max", B | S) \
	X(CTIME_MAX, "ctime_max", B | S) \
	X(RTIME_MAX, "rtime_max", B | S) \
	X(TTIME_MAX, "ttime_max", B | S) \
	X(EINT, "eint", F | B | S) \
	X(IDLE_CONN_CUR, "idle_conn_cur", S) \
	X(SAFE_CONN_CUR, "safe_conn_cur", S) \
	X(USED_CONN_CUR, "used_conn_cur", S) \
	X(NEED_CONN_EST, "need_conn_est", S) \
	X(UWEIGHT, "uweight", B | S) \
	X(AGG_SERVER_STATUS, "agg_server_status", B) \
	X(AGG_SERVER_CHECK_STATUS, "agg_server_check_status", B) \
	X(AGG_CHECK_STATUS, "agg_check_status", B) \
	X(MODULES, "-", F | B | S) \
	X(SSL_SESS, "ssl_sess", F | B | S) \
	X(SSL_REUSED_SESS, "ssl_reused_sess", F | B | S) \
	X(SSL_FAILED_HANDSHAKE, "ssl_failed_handshake", F | B | S) \
	X(H2_HEADERS_RCVD, "h2_headers_rcvd", F | B) \
	X(H2_DATA_RCVD, "h2_data_rcvd", F | B) \
	X(H2_SETTINGS_RCVD, "h2_settings_rcvd", F | B) \
	X(H2_RST_STREAM_RCVD, "h2_rst_stream_rcvd", F | B) \
	X(H2_GOAWAY_RCVD, "h2_goaway_rcvd", F | B) \
	X(H2_CONN_PROTOCOL_ERRORS, "h2_detected_conn_protocol_errors", F | B) \
	X(H2_STRM_PROTOCOL_ERRORS, "h2_detected_strm_protocol_errors", F | B) \
	X(H2_RST_STREAM_RESP, "h2_rst_stream_resp", F | B) \
	X(H2_GOAWAY_RESP, "h2_goaway_resp", F | B) \
	X(H2_OPEN_CONNECTIONS, "h2_open_connections", F | B) \
	X(H2_BACKEND_OPEN_STREAMS, "h2_backend_open_streams", F | B) \
	X(H2_TOTAL_CONNECTIONS, "h2_total_connections", F | B) \
	X(H2_BACKEND_TOTAL_STREAMS, "h2_backend_total_streams", F | B) \
	X(H1_OPEN_CONNECTIONS, "h1_open_connections", F | B) \
	X(H1_OPEN_STREAMS, "h1_open_streams", F | B) \
	X(H1_TOTAL_CONNECTIONS, "h1_total_connections", F | B) \
	X(H1_TOTAL_STREAMS, "h1_total_streams", F | B) \
	X(H1_BYTES_IN, "h1_bytes_in", F | B) \
	X(H1_BYTES_OUT, "h1_bytes_out", F | B) \
	X(H1_SPLICED_BYTES_IN, "h1_spliced_bytes_in", F | B) \
	X(H1_SPLICED_BYTES_OUT, "h1_spliced_bytes_out", F | B)

#define X(symbol, name, rows) COLUMN_##symbol,
enum column { COLUMNS(X) COLUMN_COUNT };
#undef X

#define X(symbol, name, rows) name,
static const char *const column_names[COLUMN_COUNT] = { COLUMNS(X) };
#undef X

#define X(symbol, name, rows) (rows),
static const unsigned char column_rows[COLUMN_COUNT] = { COLUMNS(X) };
#undef X

#define CELL_SIZE 80

struct row {
	char cells[COLUMN_COUNT][CELL_SIZE]; /* "": empty */
};

static void put_text(struct row *row, enum column column, const char *text)
{
	snprintf(row->cells[column], CELL_SIZE, "%s", text);
}

static void put(struct row *row, enum column column, int64_t number)
{
	snprintf(row->cells[column], CELL_SIZE, "%" PRId64, number);
}

/* A row in which every cell that HAProxy fills is 0. */
static void begin_row(struct row *row, unsigned kind, const struct balancer_proxy *proxy)
{
	for (size_t i = 0; i < COLUMN_COUNT; i++) {
		unsigned rows = column_rows[i];
		bool filled = (rows & kind) != 0 && ((rows & H) == 0 || proxy->spec->http);
		row->cells[i][0] = filled ? '0' : '\0';
		row->cells[i][1] = '\0';
	}
	put_text(row, COLUMN_PXNAME, proxy->spec->service.name);
	put_text(row, COLUMN_MODE, proxy->spec->http ? "http" : "tcp");
	put_text(row, COLUMN_MODULES, "-");
	put(row, COLUMN_PID, 1);
}

static void end_row(const struct row *row, struct bytes *out)
{
	char line[COLUMN_COUNT * CELL_SIZE + 1];
	char *end = line;
	for (size_t i = 0; i < COLUMN_COUNT; i++) {
		/* No cell of ours holds what CSV would have to quote. */
		end = stpcpy(end, row->cells[i]);
		*end++ = ',';
	}
	*end++ = '\n';
	bytes_append(out, line, (size_t)(end - line));
}

static void put_counts(struct row *row, const struct balancer *balancer,
		       const struct balancer_proxy *proxy, const struct balancer_counts *counts,
		       bool frontend)
{
	put(row, COLUMN_SCUR, counts->scur_milli / 1000);
	put(row, COLUMN_SMAX, counts->smax);
	put(row, COLUMN_STOT, counts->stot);
	put(row, COLUMN_BIN, counts->bin);
	put(row, COLUMN_BOUT, counts->bout);
	put(row, COLUMN_RATE, counts->rate);
	put(row, COLUMN_RATE_MAX, counts->rate_max);
	if (proxy->spec->http) {
		put(row, COLUMN_REQ_TOT, counts->stot);
		for (int i = 0; i < 5; i++)
			put(row, COLUMN_HRSP_1XX + i, counts->responses[i]);
	} else if (!frontend) {
		put_text(row, COLUMN_REQ_TOT, "");
	}
	if (frontend)
		return;
	put(row, COLUMN_ECON, counts->econ);
	put(row, COLUMN_WRETR, counts->wretr);
	put(row, COLUMN_WREDIS, 0);
	put(row, COLUMN_LBTOT, counts->stot);
	put(row, COLUMN_CLI_ABRT, counts->aborts);
	put(row, COLUMN_CONNECT, counts->connect);
	put(row, COLUMN_LASTSESS,
	    counts->last_session_s < 0 ? -1 : balancer->uptime_s - counts->last_session_s);
	if (counts->last_session_s < 0 || !proxy->spec->servers)
		return;
	const int64_t response = counts->response_us / 1000;
	put(row, COLUMN_RTIME, response);
	put(row, COLUMN_TTIME, proxy->spec->http ? response + 1 : proxy->spec->duration_ms);
	put(row, COLUMN_CTIME_MAX, 3);
	put(row, COLUMN_RTIME_MAX, (int64_t)proxy->spec->response_ms * 9);
	put(row, COLUMN_TTIME_MAX, (int64_t)proxy->spec->duration_ms * 9);
}

static void write_frontend(const struct balancer *balancer, const struct balancer_proxy *proxy,
			   size_t index, struct bytes *out)
{
	const struct balancer_counts *counts = &proxy->front;
	struct row row;
	begin_row(&row, F, proxy);
	put_counts(&row, balancer, proxy, counts, true);
	put_text(&row, COLUMN_SVNAME, "FRONTEND");
	put_text(&row, COLUMN_STATUS, "OPEN");
	put(&row, COLUMN_TYPE, 0);
	put(&row, COLUMN_IID, (int64_t)index + 2);
	put(&row, COLUMN_SLIM, BALANCER_MAXCONN);
	put(&row, COLUMN_CONN_RATE, counts->rate);
	put(&row, COLUMN_CONN_RATE_MAX, counts->rate_max);
	put(&row, COLUMN_CONN_TOT, counts->stot);
	if (proxy->spec->http) {
		put(&row, COLUMN_REQ_RATE, counts->rate);
		put(&row, COLUMN_REQ_RATE_MAX, counts->rate_max);
		put(&row, COLUMN_H1_OPEN_CONNECTIONS, counts->scur_milli / 1000);
		put(&row, COLUMN_H1_TOTAL_CONNECTIONS, counts->stot);
		put(&row, COLUMN_H1_TOTAL_STREAMS, counts->stot);
		put(&row, COLUMN_H1_BYTES_IN, counts->bin);
		put(&row, COLUMN_H1_BYTES_OUT, counts->bout);
	}
	if (!proxy->spec->servers)
		put(&row, COLUMN_INTERCEPTED, counts->stot);
	end_row(&row, out);
}

static void put_check(struct row *row, const struct balancer_spec *spec,
		      const struct balancer_server *server)
{
	bool conversation = spec->check == CHECK_CONVERSATION;
	const char *problem =
		server->seen == FAULT_NO_ROUTE ? "No route to host" : "Connection refused";
	put(row, COLUMN_CHECK_DURATION, server->check_ms);
	put_text(row, COLUMN_LAST_CHK, "");
	switch (server->seen) {
	case FAULT_REFUSED:
	case FAULT_NO_ROUTE:
		put_text(row, COLUMN_CHECK_STATUS, "L4CON");
		put_text(row, COLUMN_CHECK_DESC, "Layer4 connection problem");
		snprintf(row->cells[COLUMN_LAST_CHK], CELL_SIZE, "%s%s", problem,
			 conversation ? " at initial connection step of tcp-check" : "");
		break;
	case FAULT_UNAVAILABLE:
		put_text(row, COLUMN_CHECK_STATUS, "L7STS");
		put(row, COLUMN_CHECK_CODE, 503);
		put_text(row, COLUMN_CHECK_DESC, "Layer7 wrong status");
		put_text(row, COLUMN_LAST_CHK, "Service Unavailable");
		break;
	case FAULT_REPLICA:
		put_text(row, COLUMN_CHECK_STATUS, "L7TOUT");
		put(row, COLUMN_CHECK_DURATION, 10001); /* timeout check 10s */
		put_text(row, COLUMN_CHECK_DESC, "Layer7 timeout");
		put_text(row, COLUMN_LAST_CHK,
			 " at step 5 of tcp-check (expect string 'role:master')");
		break;
	case FAULT_NONE:
		put_text(row, COLUMN_CHECK_STATUS, spec->check == CHECK_TCP ? "L4OK" : "L7OK");
		put_text(row, COLUMN_CHECK_DESC,
			 spec->check == CHECK_TCP ? "Layer4 check passed" : "Layer7 check passed");
		if (spec->check != CHECK_TCP)
			put(row, COLUMN_CHECK_CODE, conversation ? 0 : 200);
		if (conversation)
			put_text(row, COLUMN_LAST_CHK, "(tcp-check)");
		break;
	}
}

/* "UP", "UP 3/5" while it loses health, "DOWN", "DOWN 1/2" while it gains health. */
static void put_status(struct row *row, const struct balancer_server *server)
{
	char *cell = row->cells[COLUMN_STATUS];
	if (server->order == ORDER_MAINT || (server->order == ORDER_DRAIN && server->up)) {
		put_text(row, COLUMN_STATUS, server->order == ORDER_MAINT ? "MAINT" : "DRAIN");
		return;
	}
	if (server->up && server->health < BALANCER_FULL)
		snprintf(cell, CELL_SIZE, "UP %d/%d", server->health - BALANCER_RISE + 1,
			 BALANCER_FALL);
	else if (!server->up && server->health > 0)
		snprintf(cell, CELL_SIZE, "DOWN %d/%d", server->health, BALANCER_RISE);
	else
		put_text(row, COLUMN_STATUS, server->up ? "UP" : "DOWN");
}

static void write_server(const struct balancer *balancer, const struct balancer_proxy *proxy,
			 size_t index, size_t node, struct bytes *out)
{
	const struct balancer_server *server = &proxy->servers[node];
	const struct balancer_spec *spec = proxy->spec;
	struct row row;
	begin_row(&row, S, proxy);
	put_counts(&row, balancer, proxy, &server->counts, false);
	put_text(&row, COLUMN_SVNAME, balancer->names[node]);
	put_status(&row, server);
	put_check(&row, spec, server);
	put(&row, COLUMN_TYPE, 2);
	put(&row, COLUMN_IID, (int64_t)index + 2);
	put(&row, COLUMN_SID, (int64_t)node + 1);
	put(&row, COLUMN_WEIGHT, 1);
	put(&row, COLUMN_UWEIGHT, 1);
	put(&row, COLUMN_ACT, spec->backup ? 0 : 1);
	put(&row, COLUMN_BCK, spec->backup ? 1 : 0);
	put(&row, COLUMN_CHKFAIL, server->check_failures);
	put(&row, COLUMN_CHKDOWN, server->downs);
	put(&row, COLUMN_LASTCHG, balancer->uptime_s - server->changed_s);
	put(&row, COLUMN_DOWNTIME, server->downtime_s);
	put(&row, COLUMN_CHECK_RISE, BALANCER_RISE);
	put(&row, COLUMN_CHECK_FALL, BALANCER_FALL);
	put(&row, COLUMN_CHECK_HEALTH, server->health);
	put(&row, COLUMN_USED_CONN_CUR, server->counts.scur_milli / 1000);
	put(&row, COLUMN_NEED_CONN_EST, server->counts.scur_milli / 1000 + 1);
	snprintf(row.cells[COLUMN_ADDR], CELL_SIZE, "%s:%d", balancer->addresses[node], spec->port);
	end_row(&row, out);
}

static void write_backend(const struct balancer *balancer, const struct balancer_proxy *proxy,
			  size_t index, struct bytes *out)
{
	const struct balancer_spec *spec = proxy->spec;
	int up = 0;
	for (size_t i = 0; i < BALANCER_NODES && spec->servers; i++)
		up += balancer_in_use(&proxy->servers[i]);
	/* Of backup servers only the first is used, and so has weight. */
	int weight = spec->backup && up > 0 ? 1 : up;

	struct row row;
	begin_row(&row, B, proxy);
	put_counts(&row, balancer, proxy, &proxy->back, false);
	put_text(&row, COLUMN_SVNAME, "BACKEND");
	put_text(&row, COLUMN_STATUS, proxy->up ? "UP" : "DOWN");
	put_text(&row, COLUMN_ALGO, spec->algorithm);
	put(&row, COLUMN_TYPE, 1);
	put(&row, COLUMN_IID, (int64_t)index + 2);
	put(&row, COLUMN_SLIM, BALANCER_MAXCONN / 10);
	put(&row, COLUMN_WEIGHT, weight);
	put(&row, COLUMN_UWEIGHT, weight);
	put(&row, COLUMN_ACT, spec->backup ? 0 : up);
	put(&row, COLUMN_BCK, spec->backup ? up : 0);
	put(&row, COLUMN_CHKDOWN, proxy->downs);
	put(&row, COLUMN_LASTCHG, balancer->uptime_s - proxy->changed_s);
	if (spec->servers)
		put(&row, COLUMN_DOWNTIME, proxy->downtime_s);
	else
		put_text(&row, COLUMN_DOWNTIME, "");
	if (!spec->servers) {
		put(&row, COLUMN_BIN, proxy->front.bin);
		put(&row, COLUMN_BOUT, proxy->front.bout);
		put(&row, COLUMN_LASTSESS, balancer->uptime_s - proxy->front.last_session_s);
	}
	end_row(&row, out);
}

static void write_info(const struct balancer *balancer, int64_t now_ms, struct bytes *out)
{
	int64_t connections = 0, total = 0, rate = 0, rate_max = 0, bytes = 0;
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		const struct balancer_counts *counts = &balancer->proxies[i].front;
		connections += counts->scur_milli / 1000;
		total += counts->stot;
		rate += counts->rate;
		rate_max += counts->rate_max;
		bytes += counts->bout;
	}
	int64_t up = balancer->uptime_s;
	bytes_printf(out,
		     "Name: HAProxy\nVersion: 2.6.12-1+deb12u4\nRelease_date: 2023/02/14\n"
		     "Nbthread: 4\nNbproc: 1\nProcess_num: 1\nPid: %d\n"
		     "Uptime: %" PRId64 "d %" PRId64 "h%02" PRId64 "m%02" PRId64 "s\n"
		     "Uptime_sec: %" PRId64 "\nMaxconn: %d\nHard_maxconn: %d\n",
		     balancer->pid, up / 86400, up / 3600 % 24, up / 60 % 60, up % 60, up,
		     BALANCER_GLOBAL_MAX, BALANCER_GLOBAL_MAX);
	bytes_printf(out,
		     "CurrConns: %" PRId64 "\nCumConns: %" PRId64 "\nCumReq: %" PRId64
		     "\nConnRate: %" PRId64 "\nConnRateLimit: 0\nMaxConnRate: %" PRId64
		     "\nSessRate: %" PRId64 "\nSessRateLimit: 0\nMaxSessRate: %" PRId64 "\n",
		     connections, total, total, rate, rate_max, rate, rate_max);
	bytes_printf(out,
		     "Tasks: %" PRId64 "\nRun_queue: 0\nIdle_pct: %" PRId64 "\nnode: %s\n"
		     "Stopping: 0\nJobs: %" PRId64 "\nUnstoppable Jobs: 0\nListeners: %zu\n"
		     "DroppedLogs: 0\nFailedResolutions: 0\nTotalBytesOut: %" PRId64
		     "\nBytesOutRate: %" PRId64 "\nStart_time_sec: %" PRId64 "\nTainted: 0\n\n",
		     connections + 61, rate > 900 ? 1 : 99 - rate / 10,
		     balancer->names[balancer->node], connections + 15, balancer->proxy_count,
		     bytes, balancer->bytes_out_rate, now_ms / 1000 - up);
}

void balancer_write(const struct balancer *balancer, int64_t now_ms, struct bytes *out)
{
	write_info(balancer, now_ms, out);
	bytes_append_string(out, "# ");
	for (size_t i = 0; i < COLUMN_COUNT; i++)
		bytes_printf(out, "%s,", column_names[i]);
	bytes_append_string(out, "\n");
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		const struct balancer_proxy *proxy = &balancer->proxies[i];
		write_frontend(balancer, proxy, i, out);
		for (size_t node = 0; node < BALANCER_NODES && proxy->spec->servers; node++)
			write_server(balancer, proxy, i, node, out);
		write_backend(balancer, proxy, i, out);
	}
	bytes_append_string(out, "\n");
}
