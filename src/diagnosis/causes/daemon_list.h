/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The daemons on the service path: which work, which are behind a problem, and which do the same
 * job as another. Only hosts that report their daemons have any. Pure. */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

struct cluster;
struct link_listener;
struct problems;

enum daemon_list_job {
	DAEMON_LIST_SERVER,
	DAEMON_LIST_CHECKER,
	DAEMON_LIST_RESOURCE,
	DAEMON_LIST_HAPROXY,
	DAEMON_LIST_UNIT
};

/* A daemon in one of its jobs. */
struct daemon_list_member {
	const char *host;
	const char *login; /* if that is not among the network's hosts; else NULL */
	const char *key; /* identifies the daemon on its host; NULL: it is unknown */
	struct network_daemon daemon; /* with a unit only if that is its own */
	enum daemon_list_job job;
	const char *group; /* its backend, resource or unit */
	const struct cluster_proxy *server; /* or NULL */
	int64_t port; /* of that, its check, or a unit that is called; else 0 */
	const struct link_listener *called; /* of such a unit, else NULL */
	bool is_guessed; /* it may be another daemon, so it has no differences */
	bool is_unlinked; /* it is guessed only because nothing else on its host has failed */
	bool is_down; /* in this job */
	bool works; /* in all of its jobs, and no problem is about it */
	uint32_t problems; /* a bit for each of daemon_list.problems that is about it */
	uint32_t neighbors; /* likewise, about a daemon that talks to it */
	size_t leaf; /* of a DAEMON_LIST_RESOURCE: its index in cluster.resources */
	int64_t failed_ms; /* wall clock: when it went down; 0: unknown */
};

#define DAEMON_LIST_PROBLEMS_MAX 32

struct daemon_list {
	struct vec members; /* struct daemon_list_member, in the arena */
	const struct problem *problems[DAEMON_LIST_PROBLEMS_MAX]; /* those that want differences */
	size_t problem_count;
};

/* The result borrows from all arguments. */
struct daemon_list daemon_list_find(const struct cluster *cluster, const struct problems *problems,
				    int64_t now_ms, struct arena *arena);

/* When the fault behind one of daemon_list.problems showed; 0: unknown. */
int64_t daemon_list_onset_ms(const struct daemon_list *list, size_t index);

/* Whether `other` is a healthy peer of `member`. */
bool daemon_list_is_peer(const struct daemon_list_member *member,
			 const struct daemon_list_member *other);
