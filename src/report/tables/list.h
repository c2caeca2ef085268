/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

struct table;

/* The tables that reports can print by name: X(symbol of the descriptor). */

#define TABLES(X) \
	X(clusters_table) \
	X(nodes_table) \
	X(layers_table) \
	X(resources_table) \
	X(applications_table) \
	X(services_table) \
	X(proxies_table) \
	X(votes_table) \
	X(links_table) \
	X(opinions_table) \
	X(problems_table) \
	X(sources_table) \
	X(failures_table) \
	X(fencing_table) \
	X(bans_table) \
	X(tickets_table) \
	X(events_table) \
	X(leftovers_table) \
	X(placed_table)

#define X(symbol) extern const struct table symbol;
TABLES(X)
#undef X
