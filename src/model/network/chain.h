/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the hosts' calls from one daemon to the next, as from a web server to its application, a
 * connection pool and the database. A chain ends at HAProxy, which reports no calls, and at a
 * database, which calls only its peers. Pure. */

#pragma once

#include "model/network/network.h"

#define CHAIN_MAX 256

struct chain_link {
	const struct network_host *host; /* of the caller */
	const struct network_call *call;
};

/* Each call once, the nearest first. */
struct chain {
	struct chain_link links[CHAIN_MAX];
	size_t count;
};

#define CHAIN_FOREACH(link, chain) \
	for (const struct chain_link *link = (chain)->links; \
	     link < (chain)->links + (chain)->count; link++)

/* The calls that a request to an endpoint of a host can lead to. `host` may be NULL. */
void chain_follow(const struct network *network, const struct network_host *host,
		  const struct network_endpoint *at, struct chain *out);

/* The same for the server or unit at "ADDRESS:PORT" on a named host. Both may be NULL. */
void chain_follow_address(const struct network *network, const char *host, const char *address,
			  struct chain *out);

/* A call, and all that can lead to it. */
void chain_trace(const struct network *network, struct chain_link last, struct chain *out);

/* Whether a call goes to this host, at least while that has its present addresses. */
bool chain_arrives(const struct chain_link *link, const struct network_host *host);

/* Whether it goes to a database or broker. */
bool chain_is_to_datastore(const struct network *network, const struct chain_link *link);

/* The daemon that listens at an endpoint of a host, or NULL. */
const struct network_daemon *chain_find_daemon(const struct network_host *host,
					       const struct network_endpoint *at);

/* How many calls a request takes up to this one of a followed chain, which counts. */
size_t chain_depth(const struct chain *chain, const struct chain_link *link);
