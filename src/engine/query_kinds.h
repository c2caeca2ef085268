/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The timing of each kind of query (query.h). holter-sources(7) lists the timeouts. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

enum query_id {
	QUERY_CIB,
	QUERY_DISCOVERY,
	QUERY_IDENTITY,
	QUERY_NETWORK,
	QUERY_TOOLS,
	QUERY_NODE_POLL,
	QUERY_NODE_POLL_ROUND,
	QUERY_MOUNTS,
	QUERY_SERVICES,
	QUERY_EVIDENCE_QUERIES,
	QUERY_LISTENERS,
	QUERY_ADDRESSES,
	QUERY_SERVER_STATES,
	QUERY_TABLES,
	QUERY_CERTIFICATES,
	QUERY_NOTES,
	QUERY_NOTES_ROUND,
	QUERY_PROBE,
	QUERY_LOSS,
	QUERY_LOSS_ROUND,
	QUERY_DETAILS,
	QUERY_CLIENTS,
	QUERY_SAVED_CIBS,
	QUERY_TRAITS,
	QUERY_HOST_LOGS,
	QUERY_EVENTS,
	QUERY_EVENTS_OF_DAYS,
	QUERY_CHANGES,
	QUERY_FENCING,
	QUERY_REASONS,
	QUERY_DAY,
	QUERY_MONTH,
	QUERY_REPLAYED_DAY,
	QUERY_COUNT
};

/* Who waits for an answer. */
enum query_role {
	QUERY_BACKGROUND,
	QUERY_FACTS, /* a one-shot command before it joins, and whoever needs a settled engine */
	QUERY_HISTORY, /* a one-shot command before it ends */
};

struct query_kind {
	const char *name; /* in the list of unanswered queries; NULL: its owner shows failures */
	enum query_role role;

	/* --timeout replaces these. It only extends those of history, which is read in bulk. */
	int64_t timeout_ms; /* 0: as for polls */
	int64_t once_timeout_ms; /* in a one-shot command; 0: the same */
	int64_t patience_ms; /* how long actions and startup wait; 0: until the timeout */

	int64_t interval_ms; /* after an answer; 0: it runs again only for a new key */
	int64_t retry_ms; /* after a failure; 0: the interval */
	int64_t retry_max_ms; /* further failures double `retry_ms` up to this */
	bool obeys_interval; /* --interval replaces `interval_ms` and `retry_ms` */
	int cost; /* it rests this many times as long as its last answer took, even for a new key */
	unsigned once_runs; /* the limit in a one-shot command, each for a new key; 0: none */
	bool is_refreshed; /* it runs whenever everything is read again */
	bool is_polled; /* after its first run, its poller keeps going like that of a source */

	/* For all queries of the kind together: */
	unsigned running_max; /* 0: no limit */
	int64_t spacing_ms; /* between two starts */
	bool shares_backoff; /* they fail for the same reason */
	bool spans_clusters; /* the limits apply to the whole process */
};

extern const struct query_kind query_kinds[QUERY_COUNT];
