/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All collectors: X(symbol of the descriptor). */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#define COLLECTORS(X) \
	X(pacemaker_collector) \
	X(corosync_collector) \
	X(haproxy_collector) \
	X(cib_collector) \
	X(why_collector) \
	X(constraints_collector) \
	X(scores_collector) \
	X(log_collector) \
	X(journal_collector) \
	X(log_window_collector) \
	X(loss_collector) \
	X(opinion_collector) \
	X(server_states_collector) \
	X(network_collector) \
	X(addresses_collector) \
	X(tools_collector) \
	X(haproxy_tables_collector) \
	X(mounts_collector) \
	X(services_collector)

struct collector;

#define COLLECTOR_DECLARE(symbol) extern const struct collector symbol;
COLLECTORS(COLLECTOR_DECLARE)
#undef COLLECTOR_DECLARE

struct section;

/* A socket of the level "user" leaves the servers' addresses out of its statistics, but not out of `show servers state`. */
bool server_addresses_are_missing(const struct section *statistics);

/* Returns a copy of the statistics with these addresses, which keeps a reference to them as `beside`. */
struct section *server_addresses_add(struct section *statistics, const struct section *states);

/* For a tool that prints more after a CIB: the number of bytes of the last piece that follow it. `parser` is one of cib_collector. */
size_t cib_take_rest(void *parser);
