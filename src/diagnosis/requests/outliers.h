/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the bad server among its peers. A share detector decides when a server's bad responses
 * begin and end, and its test compares them with the peers'. A TCP session counts as a request. */

#pragma once

#include "diagnosis/requests/share_detector.h"
#include "model/cluster.h"

/* Larger backends are not compared, because the cost is quadratic. */
#define PEERS_MAX 256

/* The ways in which a response is bad. Files keep this order. */
enum outlier_fault {
	OUTLIER_ERRORS = 0, /* 5xx, or no response */
	OUTLIER_SLOW,
	OUTLIER_REJECTED, /* 4xx */
	OUTLIER_ABORTED, /* by the client */
	OUTLIER_FAULTS
};

struct outlier_counters {
	int64_t requests;
	int64_t bad[OUTLIER_FAULTS];
	int64_t mean_ms;
	int64_t bytes_in, bytes_out;
};

struct outlier_track {
	struct share_detector *detector; /* NULL unless the server is a suspect */
	struct request_sum shared; /* over the same time as its peers': since there is a suspect */
	bool is_proven;
};

/* Zero-initialize it. */
struct outlier_server {
	bool is_read;
	struct outlier_counters last;
	int64_t slow_ms; /* the mean of its last slow responses */
	struct outlier_track tracks[OUTLIER_FAULTS];
};

struct outlier_group {
	const struct cluster_proxy *servers; /* their backend follows them */
	struct outlier_server *const *kept;
	size_t count;
	double usual; /* the share of errors that is usual or tolerated in the backend */
};

enum outlier_verdict { OUTLIER_NONE = 0, OUTLIER_UNDECIDED, OUTLIER_PROVEN };

struct outlier_finding {
	enum outlier_verdict verdict;
	enum outlier_fault fault;
	struct request_sum own;
	struct request_sum peers; /* the healthy ones together */
};

/* Whether the `count` servers in front of a backend's row can be compared. */
bool outliers_are_comparable(const struct cluster_proxy *backend, size_t count);

/* Adds a poll. If `elapsed_ms` is negative, it continues no other, and its totals only raise a
 * suspicion. `is_from_zero`: the counters have all been zero since the last poll. */
void outliers_add(const struct outlier_group *group, int64_t elapsed_ms, bool is_from_zero);

struct outlier_finding outliers_find(const struct outlier_group *group, size_t server);

/* Forgets a server's errors and aborts, or all of its faults, which frees its judges. NULL is fine. */
void outliers_clear(struct outlier_server *server, bool is_all);

/* With a hash or a cookie, each server has its own clients, which may be slower or get more 4xx. */
bool outliers_has_own_clients(const struct outlier_group *group, size_t server);
