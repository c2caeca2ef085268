/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of intervals, timeouts and priorities for each kind of follow-up query. */

#include "engine/query_kinds.h"

#include <stddef.h>

#define SECONDS(count) ((count)*INT64_C(1000))
#define MINUTES(count) SECONDS((count)*INT64_C(60))

/* clang-format off */
const struct query_kind query_kinds[QUERY_COUNT] = {
	[QUERY_CIB] = { NULL, QUERY_FACTS, .once_runs = 1,
		.retry_ms = SECONDS(1), .retry_max_ms = MINUTES(1) },
	[QUERY_DISCOVERY] = { "discovery", QUERY_FACTS, .once_runs = 1, .timeout_ms = SECONDS(20),
		.interval_ms = MINUTES(1), .retry_ms = SECONDS(10) },
	/* The gate runs it whenever a request needs a proof. */
	[QUERY_IDENTITY] = { NULL, QUERY_BACKGROUND, .timeout_ms = SECONDS(18) },
	/* After the login, the helper may listen for VRRP adverts for 3.5s. */
	[QUERY_NETWORK] = { "VIPs and daemons", QUERY_FACTS, .is_polled = true,
		.timeout_ms = SECONDS(9) },
	[QUERY_TOOLS] = { "storage and fencing", QUERY_FACTS, .is_polled = true,
		.timeout_ms = SECONDS(30), .once_timeout_ms = SECONDS(5),
		.patience_ms = SECONDS(3), .is_refreshed = true },
	[QUERY_NODE_POLL] = { NULL, QUERY_BACKGROUND, .is_polled = true, .is_refreshed = true },
	/* The same in a one-shot command, which has to wait for it. */
	[QUERY_NODE_POLL_ROUND] = { "membership", QUERY_FACTS, .once_runs = 1,
		.timeout_ms = SECONDS(3) },
	/* Each query of a blocked mount takes 4s, and may leave a process behind. */
	[QUERY_MOUNTS] = { "file systems", QUERY_FACTS, .once_runs = 1, .obeys_interval = true,
		.is_refreshed = true,
		.timeout_ms = SECONDS(20), .once_timeout_ms = SECONDS(8), .patience_ms = SECONDS(3),
		.interval_ms = SECONDS(30), .retry_ms = SECONDS(30), .retry_max_ms = MINUTES(2) },
	/* A one-shot command repeats it when it learns a check port, or counts failed requests. */
	[QUERY_SERVICES] = { "units and containers", QUERY_FACTS, .once_runs = 3, .running_max = 4,
		.timeout_ms = SECONDS(15), .once_timeout_ms = SECONDS(5),
		.interval_ms = MINUTES(10), .retry_ms = SECONDS(30), .retry_max_ms = MINUTES(10) },
	/* In an outage, the query above takes longer with each server that is down. This one is
	 * about the cause, so it must neither wait for that nor time out with it. */
	[QUERY_EVIDENCE_QUERIES] = { "failure reasons", QUERY_FACTS, .once_runs = 3, .running_max = 4,
		.timeout_ms = SECONDS(15), .once_timeout_ms = SECONDS(5),
		.interval_ms = SECONDS(30), .retry_ms = SECONDS(30), .retry_max_ms = MINUTES(10) },
	[QUERY_LISTENERS] = { NULL, QUERY_BACKGROUND, .running_max = 4,
		.interval_ms = MINUTES(10), .retry_ms = SECONDS(30), .retry_max_ms = MINUTES(10) },
	[QUERY_ADDRESSES] = { "addresses", QUERY_FACTS, .once_runs = 1, .running_max = 4,
		.timeout_ms = SECONDS(5), .once_timeout_ms = SECONDS(3),
		.interval_ms = MINUTES(10), .retry_ms = MINUTES(10) },
	/* HAProxy takes 19ms to list 20,000 servers. */
	[QUERY_SERVER_STATES] = { "server states", QUERY_FACTS, .once_runs = 1, .cost = 20,
		.interval_ms = SECONDS(30), .retry_ms = SECONDS(30), .is_refreshed = true },
	/* A usual scrape interval. */
	[QUERY_TABLES] = { "stick tables", QUERY_FACTS, .once_runs = 1,
		.interval_ms = SECONDS(15), .retry_ms = SECONDS(15), .is_refreshed = true },
	[QUERY_CERTIFICATES] = { "certificates", QUERY_FACTS, .once_runs = 1,
		.timeout_ms = SECONDS(5), .interval_ms = MINUTES(10), .retry_ms = SECONDS(5) },
	/* engine/note_watch.c sets the interval. */
	[QUERY_NOTES] = { NULL, QUERY_BACKGROUND, .is_refreshed = true,
		.timeout_ms = SECONDS(5),
		.retry_ms = SECONDS(2), .retry_max_ms = MINUTES(1) },
	/* The same in a one-shot command, which has to wait for it. */
	[QUERY_NOTES_ROUND] = { NULL, QUERY_FACTS, .once_runs = 1, .timeout_ms = SECONDS(3) },
	/* A probe has its own timeout, which is the measurement. */
	[QUERY_PROBE] = { NULL, QUERY_BACKGROUND, .interval_ms = SECONDS(1) },
	/* These two run Pacemaker's scheduler, which fails while a DC is being elected. */
	[QUERY_LOSS] = { NULL, QUERY_BACKGROUND, .running_max = 2, .shares_backoff = true,
		.retry_ms = SECONDS(1), .retry_max_ms = MINUTES(1) },
	[QUERY_DETAILS] = { NULL, QUERY_BACKGROUND, .running_max = 2, .cost = 2,
		.retry_ms = SECONDS(10), .retry_max_ms = MINUTES(1), .is_refreshed = true },
	/* QUERY_LOSS in a one-shot command. The timeout also limits when the last run may begin. */
	[QUERY_LOSS_ROUND] = { NULL, QUERY_HISTORY, .once_runs = 1, .running_max = 3,
		.timeout_ms = SECONDS(3) },
	/* A dump that reaches the size limit backs off like a failure. */
	[QUERY_CLIENTS] = { NULL, QUERY_BACKGROUND, .running_max = 4, .cost = 10,
		.timeout_ms = SECONDS(10), .is_refreshed = true,
		.interval_ms = SECONDS(5), .retry_ms = SECONDS(15), .retry_max_ms = MINUTES(1) },

	[QUERY_SAVED_CIBS] = { "earlier configurations", QUERY_HISTORY, .timeout_ms = SECONDS(3) },
	/* The host waits 2s for its files. Without a response, a problem only lacks differences. */
	[QUERY_TRAITS] = { NULL, QUERY_HISTORY, .once_runs = 3, .running_max = 4, .cost = 5,
		.timeout_ms = SECONDS(15), .once_timeout_ms = SECONDS(5),
		.interval_ms = MINUTES(10), .retry_ms = SECONDS(30), .retry_max_ms = MINUTES(10) },
	/* For each host, in `holter events`, which the next five run. */
	[QUERY_HOST_LOGS] = { NULL, QUERY_HISTORY, .timeout_ms = SECONDS(20) },
	[QUERY_EVENTS] = { NULL, QUERY_HISTORY,
		.timeout_ms = MINUTES(1), .once_timeout_ms = SECONDS(15) },
	[QUERY_EVENTS_OF_DAYS] = { NULL, QUERY_HISTORY, .timeout_ms = MINUTES(3) },
	[QUERY_CHANGES] = { "recent changes", QUERY_HISTORY, .timeout_ms = SECONDS(4) },
	[QUERY_FENCING] = { "logs", QUERY_HISTORY, .timeout_ms = SECONDS(6) },
	[QUERY_REASONS] = { "logs", QUERY_HISTORY, .timeout_ms = MINUTES(1),
		.spacing_ms = SECONDS(30) },
	/* A report may have to index the recording first. */
	[QUERY_DAY] = { NULL, QUERY_HISTORY, .cost = 10, .running_max = 2, .spans_clusters = true,
		.timeout_ms = MINUTES(3), .once_timeout_ms = SECONDS(15),
		.interval_ms = MINUTES(5) },
	[QUERY_MONTH] = { NULL, QUERY_HISTORY, .cost = 10,
		.timeout_ms = MINUTES(3), .once_timeout_ms = SECONDS(15),
		.interval_ms = MINUTES(5) },
	[QUERY_REPLAYED_DAY] = { NULL, QUERY_HISTORY, .timeout_ms = MINUTES(2),
		.interval_ms = MINUTES(5) },
};
/* clang-format on */
