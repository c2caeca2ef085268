/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares the servers of a backend with each other. In TCP mode, a session counts as a request. Pure.
 *
 * The counters are compared since a common baseline. It follows the readings while no server has many bad responses, and stays where it is
 * once one has: so a fault is not diluted by the healthy time before it. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/cluster.h"

/* Larger backends are not compared: that takes time for each pair of servers. */
#define PEERS_MAX 256

/* The ways in which a response is bad. Files keep this order. */
enum peer_fault {
	PEER_ERRORS = 0, /* 5xx, or none */
	PEER_SLOW,
	PEER_REJECTED, /* 4xx */
	PEER_ABORTED, /* by the client */
	PEER_FAULT_COUNT
};

struct peer_counts {
	int64_t ms; /* wall clock */
	int64_t requests;
	int64_t bad[PEER_FAULT_COUNT];
	int64_t slow_ms; /* for how long responses were slow */
};

/* The readings of one server. Zero-initialize it. */
struct peer_readings {
	struct peer_counts base;
	struct peer_counts next; /* replaces a baseline that has become too old */
	struct peer_counts last;
	int64_t base_sessions; /* that were open at the baseline */
	int64_t mean_ms; /* HAProxy's average response time at the last reading */
	int64_t recent_ms; /* that of the last slow responses */
	/* When a reading last had new bad responses, and the number of requests then; 0: none had. */
	int64_t bad_ms;
	int64_t bad_requests;
	/* In TCP mode, at the last reading; not kept in files. */
	int64_t bytes_in;
	int64_t bytes_out;
};

/* A backend's servers with their readings, which have the same order. */
struct peer_group {
	const struct cluster_proxy *servers;
	struct peer_readings *const *readings;
	size_t count;
	double usual; /* the share of errors that is usual or tolerated in the backend */
};

/* Whether the `count` servers in front of a backend's row can be compared. */
bool peers_are_comparable(const struct cluster_proxy *backend, size_t count);

/* Adds a reading. `comparable`: it is of the same process as the last one. */
void peers_add(const struct peer_group *group, int64_t ms, bool comparable);

/* Forgets a server's errors and aborts so far; with `is_unused`, all of its requests. */
void peers_write_off(struct peer_readings *readings, bool is_unused);

/* Adjusts the times after the wall clock was set. */
void peers_shift(struct peer_readings *readings, int64_t by_ms);

/* With a hash or a cookie each server has its own clients or pages, which may well be slower or get more 4xx. */
bool peers_has_own_clients(const struct peer_group *group, size_t server);

enum peer_verdict {
	PEER_ALIKE = 0,
	PEER_UNDECIDED, /* it stands out, but more requests are needed to be sure */
	PEER_OUTLIER,
};

struct peer_finding {
	enum peer_verdict verdict;
	enum peer_fault fault;
	int64_t bad; /* of its requests */
	int64_t requests;
	int64_t peers_bad; /* the same of its healthy peers together */
	int64_t peers_requests;
};

struct peer_finding peers_judge(const struct peer_group *group, size_t server);

/* The mean of the requests between two readings of one of HAProxy's averages, which is of the last 512 requests; -1: there were none. */
int64_t peers_recent_mean(int64_t mean_before, int64_t requests_before, int64_t mean,
			  int64_t requests);
